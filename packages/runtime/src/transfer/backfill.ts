/**
 * Fetches, in the background, the blocks that this replica should keep but lacks. They are the gaps of its store, and
 * the pruned blocks that its setting keeps.
 *
 * Blocks are fetched from the highest down. The highest block's hash is certified and each block names its parent's
 * hash, so no donor has to be trusted. Backfill has a share of the time, and pauses during state transfer. It is
 * resumable, because blocks are stored as they are checked.
 *
 * The replica does not need these blocks itself. They serve auditors, receipts and replicas that are further behind.
 */
import {
  seqNum,
  type Block,
  type BlockStore,
  type ClusterConfig,
  type Digest,
  type Hasher,
  type Logger,
  type ReplicaId,
  type SeqNum,
  type StateMessage,
} from "@narses/core";
import type { AuthenticatedState } from "@narses/storage";
import { blockHash } from "@narses/wire";
import { createStallTolerantShare, type TimeShare } from "../base/time-share.ts";
import { count, type Counters } from "../telemetry/counters.ts";
import { BACKFILL_BURST_BYTES, BACKFILL_BUSY_SHARE, BACKFILL_DEBT_MS_MAX } from "../limits.ts";
import type { BlockCheck } from "./block-check.ts";
import { BlockDonors, type BlockPart, type BlockRequest, type DonorName } from "./block-donors.ts";
import { blocksText, sizeOf, unionOf, type Blocks } from "./holdings.ts";
import type { Settled } from "./settled.ts";

export interface BackfillStatus {
  /** The number of missing blocks. `nextSeq` is the one that is fetched next. */
  readonly blocksLeft: number;
  readonly nextSeq: SeqNum;
  /** The bytes of that block that have arrived, if any. They are not checked yet. */
  readonly nextBytes?: number;
  /** Replicas that can be asked now. */
  readonly donors: readonly ReplicaId[];
  /** Replicas that answered that they do not have the next block. */
  readonly lackedBy: readonly ReplicaId[];
}

export interface BackfillOptions {
  readonly cluster: ClusterConfig;
  readonly state: Pick<AuthenticatedState, "anchor">;
  readonly blocks: BlockStore;
  readonly hasher: Hasher;
  readonly check: BlockCheck;
  readonly settled: Pick<Settled, "seq">;
  /** Returns the first block that `keepBlocks` keeps. */
  readonly keepsFrom: () => number;
  /** Returns true while a state transfer or repair may change the block store. */
  readonly paused: () => boolean;
  readonly send: (to: ReplicaId, message: StateMessage) => boolean;
  readonly nowMs: () => number;
  readonly stopped: () => boolean;
  readonly fatal: (error: unknown) => void;
  readonly counters: Counters;
  readonly logger: Logger;
}

export interface Refused {
  readonly count: number;
  readonly problem: string;
}

export interface Backfill {
  message(from: ReplicaId, part: BlockPart): void;
  /** Takes the parts that a leaving replica has sent, and returns what it should send next. */
  exchange(leaver: string, parts: readonly BlockPart[]): readonly BlockRequest[];
  /** Returns the wrong blocks of a donor, so that a command can tell its user. */
  refusedFrom(donor: DonorName): Refused | undefined;
  peer(replica: ReplicaId, connected: boolean): void;
  tick(): void;
  /** Returns whether work is under way that ticks pace. */
  needsTicks(): boolean;
  /** Undefined when no block is missing. */
  readonly status: BackfillStatus | undefined;
  /** Resolves when nothing is being read or written. */
  idle(): Promise<void>;
}

export const createBackfill = (options: BackfillOptions): Backfill => new GapFiller(options);

/** The range that is being fetched. `hash` is that of its last block. */
interface Target extends Blocks {
  readonly hash: Digest;
}

class GapFiller implements Backfill {
  readonly #options: BackfillOptions;
  readonly #donors: BlockDonors;
  #target: Target | undefined;
  /** No donor has supplied this block, so the ranges below it get their turn. */
  #skipped = Infinity;
  /** The disk operation in progress: reading the block above the range, or writing fetched blocks. */
  #work: Promise<void> | undefined;
  readonly #time: TimeShare;
  readonly #refused = new Map<DonorName, Refused>();
  #isLogged = false;

  constructor(options: BackfillOptions) {
    this.#options = options;
    this.#donors = new BlockDonors({ ...options, f: options.cluster.f });
    this.#time = createStallTolerantShare(BACKFILL_BUSY_SHARE, BACKFILL_DEBT_MS_MAX, options.nowMs);
  }

  get #missing(): readonly Blocks[] {
    const { blocks, keepsFrom } = this.#options;
    if (blocks.pruned === undefined || blocks.restore === undefined) return blocks.gaps;
    const first = keepsFrom();
    return first > blocks.pruned ? blocks.gaps : unionOf([{ first, last: blocks.pruned }, ...blocks.gaps]);
  }

  get #range(): Blocks | undefined {
    const missing = this.#missing;
    return missing.findLast(({ last }) => last < this.#skipped) ?? missing.at(-1);
  }

  get status(): BackfillStatus | undefined {
    const next = this.#range?.last;
    if (next === undefined) return undefined;
    const nextBytes = this.#donors.bytesOf(next);
    return {
      blocksLeft: sizeOf(this.#missing),
      nextSeq: seqNum(next),
      ...(nextBytes > 0 && { nextBytes }),
      donors: this.#donors.ready,
      lackedBy: this.#donors.lacking(next),
    };
  }

  peer(replica: ReplicaId, connected: boolean): void {
    this.#donors.peer(replica, connected);
  }

  message(from: ReplicaId, part: BlockPart): void {
    this.#donors.part(from, part);
  }

  exchange(leaver: string, parts: readonly BlockPart[]): readonly BlockRequest[] {
    return this.#donors.exchange(leaver, parts);
  }

  refusedFrom(donor: DonorName): Refused | undefined {
    return this.#refused.get(donor);
  }

  needsTicks(): boolean {
    return this.#missing.length > 0 && !this.#donors.areResting;
  }

  tick(): void {
    this.#donors.tick();
    if (this.#options.paused()) {
      // The gap that this transfer leaves comes first, because the peers may prune it.
      this.#skipped = Infinity;
      return this.#aim(undefined);
    }
    if (this.#work === undefined) this.#advance();
    if (this.#target !== undefined) this.#donors.ask();
  }

  idle(): Promise<void> {
    return this.#work ?? Promise.resolve();
  }

  #advance(): void {
    const target = this.#target;
    if (target !== undefined && this.#donors.haveAllFailed) this.#skipped = target.last;
    const range = this.#range;
    this.#log(range !== undefined);
    if (range === undefined) return this.#aim(undefined);
    if (range.last >= this.#skipped) this.#skipped = Infinity;
    if (target?.last !== range.last || range.first < target.first) return this.#findHash(range);
    this.#take({ ...target, first: range.first });
  }

  #log(isMissing: boolean): void {
    if (this.#isLogged === isMissing) return;
    this.#isLogged = isMissing;
    const { logger } = this.#options;
    if (!isMissing) return logger.info({}, "all missing blocks were fetched");
    const text = `this replica lacks ${blocksText(this.#missing)}, and asks the other replicas in the background`;
    logger.info({ ...this.#range }, text);
  }

  #aim(target: Target | undefined): void {
    if (target === this.#target) return;
    this.#target = target;
    this.#donors.want(target);
  }

  /**
   * Finds the hash of the range's last block. It comes from the state's anchor or from the settled block above the
   * range, both of which are certified.
   */
  #findHash(range: Blocks): void {
    const { state, blocks, hasher, settled } = this.#options;
    const anchor = state.anchor?.header;
    if (anchor?.seq === range.last) return this.#aim({ ...range, hash: blockHash(hasher, anchor) });
    this.#aim(undefined);
    const above = seqNum(range.last + 1);
    this.#later(async () => {
      const block = above <= Math.max(anchor?.seq ?? 0, await settled.seq()) ? await blocks.get(above) : undefined;
      if (block !== undefined) this.#aim({ ...range, hash: block.header.parent });
    });
  }

  /** Runs one disk operation. A failure stops the replica. */
  #later(step: () => Promise<void>): void {
    this.#work = step()
      .catch((error: unknown) => this.#options.stopped() || this.#options.fatal(error))
      .then(() => void (this.#work = undefined));
  }

  /** Checks the complete blocks from the highest down, and stores the valid ones. */
  #take({ first, last, hash }: Target): void {
    const good: Block[] = [];
    let checkedBytes = 0;
    for (let seq = last; seq >= first && this.#time.waitMs === 0 && checkedBytes < BACKFILL_BURST_BYTES; seq--) {
      const piece = this.#donors.take(seq);
      if (piece === undefined) break;
      const bytes = Buffer.concat(piece.parts);
      checkedBytes += bytes.length;
      const block = this.#time.run(() => this.#options.check(bytes, good.at(-1)?.header.parent ?? hash));
      if (typeof block === "string") {
        this.#reject(piece.from, `block ${seq}: ${block}`);
        break;
      }
      this.#donors.verified(piece.from, seq);
      this.#target = { first, last: seq - 1, hash: block.header.parent };
      good.push(block);
    }
    if (good.length > 0) this.#later(() => this.#store(good));
  }

  #reject(from: DonorName, problem: string): void {
    const { counters, logger } = this.#options;
    const code = "STATE_INVALID";
    count(counters.rejected, code);
    this.#donors.sentWrongBytes(from);
    this.#refused.set(from, { count: (this.#refused.get(from)?.count ?? 0) + 1, problem });
    logger.warn({ from, code }, `replica ${from} sent a wrong block and is not asked for a while: ${problem}`);
  }

  async #store(good: readonly Block[]): Promise<void> {
    const { blocks, counters } = this.#options;
    const lowest = good.at(-1)?.header;
    if (lowest === undefined) return;
    // This comes first, because a closed gap would hide the wrong block after a crash.
    if (await this.#hasOtherParent(lowest)) await blocks.discard?.(seqNum(lowest.seq - 1));
    if (good.some(({ header }) => header.seq > (blocks.pruned ?? 0))) await blocks.fill(good);
    const kept = good.filter(({ header }) => header.seq >= this.#options.keepsFrom());
    if (kept.some(({ header }) => header.seq === blocks.pruned)) await blocks.restore?.(kept);
    counters.blocksFilled += good.length;
  }

  /** A transfer keeps the blocks below its gap. They are compared with the certified chain when the gap closes. */
  async #hasOtherParent({ seq, parent }: Block["header"]): Promise<boolean> {
    const { blocks, hasher } = this.#options;
    if (seq === 1 || !blocks.gaps.some(({ first }) => first === seq)) return false;
    const own = await blocks.get(seqNum(seq - 1));
    return own !== undefined && blockHash(hasher, own.header) !== parent;
  }
}
