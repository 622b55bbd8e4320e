/**
 * Tracks which local blocks are certified. These are the blocks up to a stable checkpoint whose root equals the hash of
 * the local block at that slot.
 *
 * The low watermark is not enough, so the hashes are compared. After a restart, a checkpoint that the local state has
 * already passed becomes stable without a comparison. If the state diverged before that checkpoint, the blocks below it
 * are wrong.
 */
import { seqNum, type BlockStore, type Hasher, type SeqNum, type StableCheckpoint } from "@narses/core";
import type { AuthenticatedState } from "@narses/storage";
import { blockHash } from "@narses/wire";

export interface SettledOptions {
  readonly state: Pick<AuthenticatedState, "anchor">;
  readonly blocks: Pick<BlockStore, "get" | "head">;
  readonly hasher: Hasher;
  /** The last stable checkpoint in the vote log at start-up. */
  readonly stable: StableCheckpoint | undefined;
}

export interface Settled {
  /** Takes the checkpoint to which the low watermark has moved. */
  certified(stable: StableCheckpoint): void;
  /** Returns the slot up to which the local blocks are certified. */
  seq(): Promise<SeqNum>;
}

export function createSettled({ state, blocks, hasher, stable }: SettledOptions): Settled {
  let known = stable;
  let settled = seqNum(0);
  return {
    certified(later) {
      known = later;
    },
    async seq() {
      if (known === undefined || known.seq <= settled) return settled;
      const { seq, root } = known;
      const anchor = state.anchor?.header;
      const header = anchor?.seq === seq ? anchor : (await blocks.get(seq))?.header;
      if (header !== undefined && blockHash(hasher, header) === root) settled = seqNum(Math.max(settled, seq));
      return settled;
    },
  };
}
