/**
 * Implements fast reads. The client asks every replica, and accepts a value that a quorum held after the same slot.
 *
 * This is linearizable. In a cluster with fast reads, every accepted write and every read is confirmed by a quorum. Any
 * two quorums share a correct replica, whose state never moves backwards. Agreement on the value alone would not be
 * enough, because the value may have changed and changed back. Each replica therefore reports the range of slots in
 * which the value held.
 *
 * The argument holds within one epoch only, because the quorums of two epochs need not overlap. The client does not
 * count answers from any epoch but its own.
 */
import { toHex, type Quorums, type ReplicaId } from "@narses/core";
import { hasher } from "@narses/crypto";

export interface FastVote {
  readonly from: ReplicaId;
  readonly epoch: number;
  /** The value holds after each slot from `since` to `seq`. */
  readonly since: number;
  readonly seq: number;
  /** SHA-256 of the encoded result, in hex. */
  readonly digest: string;
  readonly result: Uint8Array | undefined;
}

export interface Agreed {
  readonly result: Uint8Array;
  /** The highest slot after which a quorum held this result. */
  readonly seq: number;
  /** The replicas that agree, in ascending order. */
  readonly replicas: readonly ReplicaId[];
}

const isSlot = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

/** Parses a replica's answer. Returns a description of the problem if the answer is invalid. */
export function parseVote(from: ReplicaId, answer: unknown): FastVote | string {
  if (typeof answer !== "object" || answer === null) return "the answer is not an object";
  const { epoch, seq, since, digest, result } = answer as Record<string, unknown>;
  if (!isSlot(seq) || !isSlot(since) || since > seq) return "seq and since are not a valid range of slots";
  if (!isSlot(epoch)) return "epoch is not a number";
  if (!(digest instanceof Uint8Array) || digest.length !== 32) return "digest is not 32 bytes";
  if (result !== undefined && !(result instanceof Uint8Array)) return "result is not bytes";
  const hex = toHex(digest);
  if (result !== undefined && toHex(hasher.sha256(result)) !== hex) return "its result does not hash to its digest";
  return { from, epoch, seq, since, digest: hex, result };
}

/** Returns the result that a quorum agrees on, provided that some vote carries the result's bytes. */
export function findAgreed(votes: readonly FastVote[], { strong }: Quorums): Agreed | undefined {
  for (const { seq, digest } of [...votes].sort((a, b) => b.seq - a.seq)) {
    const behind = votes.filter((vote) => vote.digest === digest && vote.since <= seq && seq <= vote.seq);
    if (behind.length < strong) continue;
    const result = votes.find((vote) => vote.digest === digest && vote.result !== undefined)?.result;
    return result === undefined
      ? undefined
      : { result, seq, replicas: behind.map(({ from }) => from).sort((a, b) => a - b) };
  }
  return undefined;
}

export interface FastReadOptions {
  readonly quorums: Quorums;
  /** The epoch of these quorums, and the slot after which it begins. */
  readonly epoch: { readonly number: number; readonly startSeq: number };
  /** A replica claims to be in a later epoch. */
  readonly onAhead: (replica: ReplicaId, epoch: number) => void;
  readonly connected: readonly ReplicaId[];
  /** A counter that differs for each read, so that replicas take turns in sending the full result. */
  readonly rotation: number;
  /** Asks one replica, for the full result if `full` is true. Rejects if the replica does not answer in time. */
  readonly ask: (replica: ReplicaId, full: boolean) => Promise<unknown>;
  readonly onInvalid: (replica: ReplicaId, problem: string) => void;
}

/** Resolves with the agreed value, or with the reason why the question must be ordered. It never rejects. */
export function fastRead(options: FastReadOptions): Promise<Agreed | string> {
  const { quorums, epoch, connected, rotation, ask, onInvalid, onAhead } = options;
  const { strong, weak } = quorums;
  if (connected.length < strong)
    return Promise.resolve(`${connected.length} replicas are connected, but a quorum of ${strong} is needed`);
  const votes: FastVote[] = [];
  const failures: string[] = [];
  let waiting = connected.length;
  return new Promise((resolve) => {
    const settle = (): void => {
      waiting--;
      const agreed = findAgreed(votes, quorums);
      if (agreed !== undefined) resolve(agreed);
      else if (waiting === 0)
        resolve(
          [
            votes.length === 0
              ? "no replica answered"
              : `${votes.length} replicas answered, but fewer than ${strong} agree`,
            ...failures,
          ].join("; "),
        );
    };
    const count = (vote: FastVote): void => {
      if (vote.epoch > epoch.number) onAhead(vote.from, vote.epoch);
      if (vote.epoch === epoch.number && vote.seq >= epoch.startSeq) votes.push(vote);
      else failures.push(`replica ${vote.from} is not in epoch ${epoch.number}`);
    };
    connected.forEach((replica, i) => {
      // The client asks f + 1 replicas for the full result, so at least one of them is correct.
      const full = (i + rotation) % connected.length < weak;
      ask(replica, full).then(
        (answer) => {
          const vote = parseVote(replica, answer);
          if (typeof vote === "string") onInvalid(replica, vote);
          else count(vote);
          settle();
        },
        (error: unknown) => {
          failures.push(error instanceof Error ? error.message : String(error));
          settle();
        },
      );
    });
  });
}
