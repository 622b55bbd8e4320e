/** The ports and settings through which a host and the runtime share what is on the disk. */
import type { BlockHeader, Digest, SeqNum } from "@narses/core";

/** The disk that votes, state and blocks are written to. */
export interface Disk {
  /** The data directory's path, as shown to the operator. */
  readonly directory: string;
  /** The replica freezes when fewer bytes are free. Zero disables freezing. Default: `DISK_RESERVE_BYTES_DEFAULT`. */
  readonly reserveBytes?: number;
  /** Returns the bytes that this process may still write, or undefined if that is unknown. */
  freeBytes(): number | undefined;
}

/** The latest damage that a replica has found on its disk since its process started. */
export interface DamageStatus {
  /** What is damaged: a file, a block or a page. */
  readonly what: string;
  /** When the damage was found, in Unix milliseconds. */
  readonly foundMs: number;
  /** True once the replica has everything again that it had lost. */
  readonly repaired: boolean;
  /** Why the replica cannot repair the damage by itself, and what to do. Absent if it can. */
  readonly obstacle?: string;
}

/** What a replica knows about the health of its files. */
export interface IntegrityStatus {
  /** Absent if no damage was found since the process started. */
  readonly damage?: DamageStatus;
  /** When the replica last finished reading all of its state and blocks, in Unix milliseconds. Absent before that. */
  readonly scrubbedMs?: number;
  /** The space that the stores take on the disk. `garbageBytes` is the part of `stateBytes` that outdated pages take. */
  readonly stored?: {
    readonly stateBytes: number;
    readonly garbageBytes: number;
    /** The part of `stateBytes` that a split would certainly rewrite. */
    readonly oversizedBytes?: number;
    readonly blockBytes: number;
    /** The share of the state, from 0 to 1, whose pages are split when they overflow. */
    readonly splitShare?: number;
  };
}

/**
 * The retention policy: keep the blocks of the last `days` days, or the last `blocks` blocks. With `archive`, the public
 * key of an archive, older blocks are also kept until that archive has them.
 */
export type KeepBlocks = ({ readonly days: number } | { readonly blocks: number }) & {
  readonly archive?: string | undefined;
  /** The replica removes no further block, and does not fetch the removed ones again either. */
  readonly isPaused?: boolean;
};

/** Remembers the hashes of the latest blocks across restarts, even if those blocks never reached the disk. */
export interface RecentBlocks {
  /** The file's path, for error messages. */
  readonly path: string;
  /**
   * Records a block before anybody learns of it. If the slot produced a different block earlier, records nothing and
   * returns a prefix of the earlier block's hash.
   */
  note(header: BlockHeader, hash: Digest): string | undefined;
  /** Returns whether this batch gave a block after this parent before the restart. */
  has?(parent: Digest, batchDigest: Digest): boolean;
  /** Discards the recorded hashes. Called when the state is replaced, because they may have been wrong. */
  forget(): void;
}

export interface SavedSnapshot {
  readonly seq: SeqNum;
  /** The time at which the snapshot was saved, in Unix milliseconds. */
  readonly savedMs: number;
}
