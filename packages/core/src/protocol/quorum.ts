/**
 * Quorum sizes for n replicas of which at most f are Byzantine (PBFT §2, generalised to any n ≥ 3f+1).
 *
 * A strong quorum has Q = ⌊(n+f)/2⌋+1 replicas. Any two strong quorums share a correct replica (2Q − n ≥ f+1), and the
 * n − f correct replicas can form one alone. A weak quorum has W = f+1 replicas, so at least one of them is correct.
 */
import { assert } from "../errors/assert.ts";
import { replicaId, type ReplicaId, type View } from "./ids.ts";

/** The quorum sizes of a cluster. */
export interface Quorums {
  /** The number of replicas. */
  readonly n: number;
  /** The number of Byzantine replicas that are tolerated. */
  readonly f: number;
  /** The size Q, which certificates, view changes and stable checkpoints need. */
  readonly strong: number;
  /** The size W, which guarantees at least one correct replica. */
  readonly weak: number;
}

/**
 * Returns the largest number of Byzantine replicas that a cluster of n replicas tolerates.
 *
 * @example
 * faultsTolerated(7); // 2
 */
export const faultsTolerated = (n: number): number => Math.floor((n - 1) / 3);

/**
 * Returns the quorum sizes for n replicas and f Byzantine faults. By default f is as large as n allows.
 *
 * @throws RangeError unless n ≥ 1 and 0 ≤ f ≤ ⌊(n−1)/3⌋.
 * @example
 * quorums(4); // { n: 4, f: 1, strong: 3, weak: 2 }
 */
export function quorums(n: number, f: number = faultsTolerated(n)): Quorums {
  if (!Number.isSafeInteger(n) || n < 1) throw new RangeError(`a cluster has at least 1 replica, got n = ${n}`);
  if (!Number.isSafeInteger(f) || f < 0 || n < 3 * f + 1) {
    throw new RangeError(`n = ${n} replicas cannot tolerate f = ${f} faults: n must be at least 3f+1 = ${3 * f + 1}`);
  }
  const strong = Math.floor((n + f) / 2) + 1;
  const weak = f + 1;
  assert(2 * strong - n >= f + 1, "two strong quorums share a correct replica");
  assert(strong <= n - f, "the correct replicas alone form a strong quorum");
  return { n, f, strong, weak };
}

export const primaryOf = (v: View, n: number): ReplicaId => replicaId(v % n);
