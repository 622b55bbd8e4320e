/**
 * Removes old blocks according to `keepBlocks` in replica.json. Each replica prunes independently, in batches.
 *
 * Pruning keeps what the replica or a client may still need:
 * - the genesis block,
 * - the blocks from the second-last stable checkpoint onwards,
 * - blocks that hold a reply which its client has not acknowledged,
 * - blocks that the archive named in `keepBlocks` has not reported yet.
 *
 * The remaining chain is proven by its own certificates, without the pruned blocks.
 */
import { seqNum, type BlockStore, type Logger, type SeqNum } from "@narses/core";
import { entriesOf, type AuthenticatedState } from "@narses/storage/portable";
import { blocksOfReplies } from "@narses/execution";
import type { DiskSpace } from "../loop/disk-space.ts";
import { PRUNE_BLOCKS_MAX, PRUNE_BYTES, PRUNE_INTERVALS, PRUNE_LOOK_TICKS, PRUNE_RESERVE_SHARE } from "../limits.ts";
import type { Counters } from "../telemetry/counters.ts";
import type { ArchiveMark } from "./archive-mark.ts";
import { heldIn, type Holdings } from "./holdings.ts";
import { firstKept } from "./retention.ts";
import type { Settled } from "./settled.ts";
import type { KeepBlocks } from "../base/stores.ts";

export interface PrunerOptions {
  /** The retention policy. Undefined keeps every block. */
  readonly keep: KeepBlocks | undefined;
  /** The size of a batch, in checkpoint intervals. The default is `PRUNE_INTERVALS`. */
  readonly intervals?: number | undefined;
  readonly archiveMark: Pick<ArchiveMark, "seq">;
  readonly diskSpace: Pick<DiskSpace, "frozen" | "status">;
  readonly wallMs: () => number;
  readonly state: Pick<AuthenticatedState, "checkpoints" | "durableSeq">;
  readonly blocks: Pick<BlockStore, "get" | "head" | "gaps" | "pruned" | "prune" | "bytesOf">;
  readonly settled: Pick<Settled, "seq">;
  /** Slots between two checkpoints. */
  readonly checkpointInterval: number;
  /** Returns true while the state and the blocks are in doubt or are being replaced. */
  readonly paused: () => boolean;
  readonly stopped: () => boolean;
  readonly fatal: (error: unknown) => void;
  readonly counters: Counters;
  readonly logger: Logger;
}

export interface Pruner {
  /** The first block that the policy keeps. It may be a pruned one, which the replica then fetches again. */
  readonly keepsFrom: number;
  readonly holdings: Holdings;
  tick(): void;
  /** Returns whether work is under way that ticks pace. */
  needsTicks(): boolean;
  /** Resolves when nothing is being removed. */
  idle(): Promise<void>;
}

export function createPruner(options: PrunerOptions): Pruner {
  const { keep, state, blocks, archiveMark, diskSpace, checkpointInterval, counters, logger } = options;
  let work: Promise<void> | undefined;
  /** The circumstances under which the pruner last found too little to remove. */
  let doneAt: string | undefined;
  /** The archive's last block when the pruner last logged that it waits for the archive. */
  let waitedAt: number | undefined;
  /** Until the first pass has read the blocks, the replica assumes that it pruned the right ones. */
  let keepsFrom = keep === undefined ? 1 : (blocks.pruned ?? 0) + 1;
  /** The number of fetched blocks, as of the last look. One of them may show that the rest of a gap is old. */
  let filled = 0;
  let ticks = 0;
  const circumstances = (): string => `${state.durableSeq} ${archiveMark.seq} ${diskSpace.frozen} ${filled}`;

  function hasRoom(): boolean {
    const { frozen, status } = diskSpace;
    return !frozen || status === null || status.freeBytes >= PRUNE_RESERVE_SHARE * status.reserveBytes;
  }

  /** Returns the highest block that is safe to remove. */
  async function limit(): Promise<number> {
    const kept = state.checkpoints[0]?.seq ?? 0;
    return Math.min(kept, (await options.settled.seq()) - checkpointInterval) - 1;
  }

  /** Returns the blocks that hold replies which clients may request again. */
  async function needed(): Promise<ReadonlySet<SeqNum>> {
    const found = new Set<SeqNum>();
    const checkpoint = state.checkpoints.at(-1);
    if (checkpoint === undefined) return found;
    const release = checkpoint.hold();
    try {
      for await (const [, record] of entriesOf(checkpoint, "r/"))
        for (const seq of blocksOfReplies(record)) found.add(seq);
    } finally {
      await release();
    }
    return found;
  }

  function noteWaiting(archived: number, old: number): void {
    if (waitedAt === archived) return;
    waitedAt = archived;
    logger.warn(
      { archived, old },
      `blocks ${archived + 1} to ${old} are old enough to remove, but the archive that keepBlocks names has not ` +
        "reported them; check that `archive --follow` runs, and that it prints the key in replica.json",
    );
  }

  async function prune(policy: KeepBlocks): Promise<void> {
    const began = circumstances();
    const before = blocks.pruned ?? seqNum(0);
    const first = await firstKept(policy, blocks, options.wallMs());
    const expendable = policy.isPaused === true ? before : (archiveMark.seq ?? Infinity);
    keepsFrom = Math.min(first, expendable + 1);
    const old = Math.min(first - 1, await limit());
    const wanted = Math.min(old, expendable);
    // An old gap is removed at once, so that the replica stops fetching it.
    const isUrgent = diskSpace.frozen || blocks.gaps.some((gap) => gap.first <= wanted);
    const worthwhile = isUrgent ? 1 : (options.intervals ?? PRUNE_INTERVALS) * checkpointInterval;
    const bytes = wanted > before ? ((await blocks.bytesOf?.(seqNum(before + 1), seqNum(wanted))) ?? 0) : 0;
    if (wanted - before < worthwhile && bytes < PRUNE_BYTES) {
      if (old - wanted >= worthwhile && archiveMark.seq !== undefined) noteWaiting(wanted, old);
      doneAt = began;
      return;
    }
    const last = seqNum(Math.min(wanted, before + PRUNE_BLOCKS_MAX));
    const kept = await needed();
    if (options.stopped() || options.paused()) return;
    await blocks.prune(last, kept);
    counters.blocksPruned += last - before;
    logger.info(
      { first: before + 1, last },
      `blocks ${before + 1} to ${last} were removed, because of keepBlocks in replica.json`,
    );
  }

  return {
    get keepsFrom() {
      return keepsFrom;
    },
    get holdings() {
      return { held: heldIn(blocks), keepsFrom, keepsAll: keep === undefined };
    },
    needsTicks: () => work !== undefined,
    tick() {
      if (++ticks % PRUNE_LOOK_TICKS === 0) filled = counters.blocksFilled;
      if (keep === undefined || work !== undefined || doneAt === circumstances() || options.paused() || !hasRoom())
        return;
      work = prune(keep)
        .catch((error: unknown) => options.stopped() || options.fatal(error))
        .then(() => void (work = undefined));
    },
    idle: () => work ?? Promise.resolve(),
  };
}
