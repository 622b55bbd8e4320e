/**
 * Answers stale reads with a proof, so that the client need not trust this replica.
 *
 * A proof shows a key's value, or its absence, at the newest stable checkpoint whose state this replica still holds. It
 * is a Merkle path to the state root of a block that f + 1 CHECKPOINT messages certify.
 */
import {
  keyBounds,
  PROVEN_ENTRIES_MAX,
  type BlockHeader,
  type BlockStore,
  type Checkpoint,
  type Hasher,
  type KeyRange,
  type Quorums,
  type SeqNum,
  type Signed,
  type StableCheckpoint,
  type StateReceipt,
} from "@narses/core";
import type { AuthenticatedState, StateCheckpoint } from "@narses/storage";
import { appKey } from "@narses/execution";
import type { Codec } from "../base/port.ts";
import { CallError } from "../base/call-error.ts";
import { PROOFS_AT_ONCE_MAX } from "../limits.ts";
import { proveRange } from "./range-proofs.ts";
import type { Halt } from "../base/halt.ts";

export interface ProvenReadsOptions {
  readonly codec: Pick<Codec, "encodeStateReceipt" | "encodeRangeReceipt">;
  readonly hasher: Hasher;
  /** True if the cluster keeps an ordered index of the application's keys. */
  readonly ordered: boolean;
  readonly state: Pick<AuthenticatedState, "checkpoints" | "anchor">;
  readonly blocks: Pick<BlockStore, "get">;
  readonly quorums: Quorums;
  readonly halted: () => Halt | undefined;
  /** The last stable checkpoint in the vote log at start-up. */
  readonly stable: StableCheckpoint | undefined;
  /** Returns the state with which the epoch began. It serves until the epoch has a checkpoint of its own. */
  readonly epochStart?: () => CertifiedState | undefined;
}

/** A state that is both durable here and certified. */
export interface CertifiedState {
  readonly checkpoint: StateCheckpoint;
  readonly header: BlockHeader;
  /** All available CHECKPOINT messages, in ascending order of sender. */
  readonly checkpoints: readonly Signed<Checkpoint>[];
  /** The weak quorum (f + 1) of the epoch that signed `checkpoints`, if that is not the current epoch. */
  readonly weak?: number;
}

export interface ProvenReads {
  /** Records a stable checkpoint and its proof. The two newest are kept, to match the two states that are kept. */
  certified(stable: StableCheckpoint): void;
  /**
   * Returns an encoded receipt for one key.
   * @throws CallError DIVERGED, UNAVAILABLE or OVERLOADED, and TypeError if `key` is not a valid key.
   */
  prove(key: string): Promise<Uint8Array>;
  /**
   * Returns an encoded receipt for a range of keys. The range's limit is capped at `PROVEN_ENTRIES_MAX`.
   * @throws the errors of `prove`, and CallError NOT_ALLOWED if the cluster keeps no ordered index.
   */
  proveRange(range: KeyRange): Promise<Uint8Array>;
  /**
   * Returns the newest certified state that this replica holds.
   * @throws CallError DIVERGED or UNAVAILABLE.
   */
  newest(): Promise<CertifiedState>;
}

const STABLE_KEPT = 2;

export function createProvenReads(options: ProvenReadsOptions): ProvenReads {
  const known = new Map<SeqNum, StableCheckpoint>();
  let open = 0;

  function certified(stable: StableCheckpoint): void {
    if (stable.proof.length === 0) return; // An epoch's initial checkpoint has no signatures from that epoch.
    known.set(stable.seq, stable);
    const seqs = [...known.keys()].sort((a, b) => b - a);
    for (const old of seqs.slice(STABLE_KEPT)) known.delete(old);
  }
  if (options.stable !== undefined) certified(options.stable);

  async function newest(): Promise<CertifiedState> {
    const halt = options.halted();
    if (halt?.code === "DIVERGED") throw new CallError(halt.code, halt.reason);
    for (const checkpoint of [...options.state.checkpoints].reverse()) {
      const stable = known.get(checkpoint.seq);
      if (stable === undefined) continue;
      const header = await headerAt(checkpoint.seq);
      if (header === undefined)
        throw new CallError("UNAVAILABLE", `block ${checkpoint.seq} is not held here; ask another replica`);
      return { checkpoint, header, checkpoints: [...stable.proof].sort((a, b) => a.body.sender - b.body.sender) };
    }
    const start = options.epochStart?.();
    if (start !== undefined) return start;
    const next =
      "a checkpoint is made every parameters.checkpointInterval slots; a client can fill the remaining slots only " +
      "if its key may submit and a quorum runs; " +
      "archives do not need a checkpoint";
    throw new CallError("UNAVAILABLE", `this replica does not hold the state of a stable checkpoint yet; ${next}`);
  }

  async function headerAt(seq: SeqNum): Promise<BlockHeader | undefined> {
    const anchor = options.state.anchor?.header;
    return anchor?.seq === seq ? anchor : (await options.blocks.get(seq))?.header;
  }

  /** Calls `make` with the newest certified state and its signatures, within the bound on concurrent proofs. */
  async function proving<T>(make: (signedHeader: SignedHeader, checkpoint: StateCheckpoint) => Promise<T>): Promise<T> {
    if (open >= PROOFS_AT_ONCE_MAX)
      throw new CallError("OVERLOADED", `${open} proofs are being made; ask later, or another replica`);
    open++;
    try {
      const { checkpoint, header, checkpoints, weak = options.quorums.weak } = await newest();
      return await make({ version: 1, header, checkpoints: checkpoints.slice(0, weak) }, checkpoint);
    } finally {
      open--;
    }
  }

  return {
    certified,
    newest,
    async prove(key) {
      const full = appKey(key);
      return proving(async (signedHeader, checkpoint) =>
        options.codec.encodeStateReceipt({ ...signedHeader, key, proof: await checkpoint.prove(full) }),
      );
    },
    async proveRange(asked) {
      if (!options.ordered)
        throw new CallError("NOT_ALLOWED", "this cluster keeps no order of its keys (parameters.orderedKeys)");
      const range = { ...asked, limit: Math.min(asked.limit ?? PROVEN_ENTRIES_MAX, PROVEN_ENTRIES_MAX) };
      keyBounds(range);
      return proving(async (signedHeader, checkpoint) =>
        options.codec.encodeRangeReceipt({
          ...signedHeader,
          range,
          proofs: await proveRange(options.hasher, checkpoint, range),
        }),
      );
    },
  };
}

type SignedHeader = Pick<StateReceipt, "version" | "header" | "checkpoints">;
