/**
 * Remembers the outcomes that the replicas have lately sent. With the outcomes of f + 1 replicas, the results that one
 * replica has proved are a receipt. Each replica has its own room here, so none can displace the outcomes of another.
 */
import { ownBytes, type Answers, type Digest, type Outcome, type ReplicaId, type Signed } from "@narses/core";
import { setBounded } from "../support/bounded.ts";

/** A client keeps this many outcomes of each replica. If the results of an older block arrive, it asks for them again. */
export const HEARD_OUTCOMES_MAX = 256;

/** What one replica has first reported about one block. */
export interface Heard extends Pick<Answers, "outcome" | "attestedLeaves"> {
  readonly atMs: number;
  /** The bundles whose results this replica has proved to be in the block. The size of the block bounds them. */
  readonly proven: Set<Digest>;
  /** Whether the outcome is valid. It is undefined until a bundle needs the signature. */
  isValid: boolean | undefined;
}

export class HeardOutcomes {
  readonly #byReplica = new Map<ReplicaId, Map<Digest, Heard>>();

  of(from: ReplicaId, block: Digest): Heard | undefined {
    return this.#byReplica.get(from)?.get(block);
  }

  add(from: ReplicaId, { outcome: { body, bytes }, attestedLeaves }: Answers, atMs: number): Heard {
    // The outcome is a view of its frame, which can have megabytes.
    const outcome: Signed<Outcome> = { body, bytes: ownBytes(bytes) };
    const heard = { outcome, attestedLeaves, atMs, proven: new Set<Digest>(), isValid: undefined };
    const own = this.#byReplica.get(from) ?? new Map<Digest, Heard>();
    this.#byReplica.set(from, own);
    setBounded(own, body.block, heard, HEARD_OUTCOMES_MAX);
    return heard;
  }

  /** Returns what the replicas have reported about a block, in the order of arrival. */
  allOf(block: Digest): readonly Heard[] {
    const all: Heard[] = [];
    for (const own of this.#byReplica.values()) {
      const heard = own.get(block);
      if (heard !== undefined) all.push(heard);
    }
    return all.sort((a, b) => a.atMs - b.atMs);
  }

  clear(): void {
    this.#byReplica.clear();
  }
}
