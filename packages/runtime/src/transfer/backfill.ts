/**
 * Fetches, in the background, the blocks that precede a transferred state.
 *
 * Blocks are fetched from the highest down. The highest block's hash is certified and each block names its parent's
 * hash, so no donor has to be trusted. Backfill is deliberately slow and pauses during state transfer. It is resumable,
 * because blocks are stored as they are checked.
 *
 * The replica does not need these blocks itself. They serve auditors, receipts and replicas that are further behind.
 */
import {
  rejection,
  replicaId,
  seqNum,
  STATE_CHUNK_BYTES_MAX,
  type Block,
  type BlockGap,
  type BlockStore,
  type ClusterConfig,
  type Digest,
  type Hasher,
  type Logger,
  type Rejection,
  type ReplicaId,
  type SeqNum,
  type StateMessage,
} from "@narses/core";
import type { AuthenticatedState } from "@narses/storage";
import { blockHash } from "@narses/wire";
import { count, type Counters } from "../telemetry/counters.ts";
import {
  BACKFILL_BLOCKS_PER_TICK,
  BACKFILL_BYTES_MAX,
  BACKFILL_REST_TICKS,
  BACKFILL_REST_TICKS_MAX,
  BACKFILL_TIMEOUT_TICKS,
  BACKFILL_TIMEOUT_TICKS_MAX,
  BACKFILL_WINDOW,
  DONOR_QUEUE_TICKS,
} from "../limits.ts";
import type { BlockCheck } from "./block-check.ts";
import type { Settled } from "./settled.ts";

export interface BackfillStatus {
  /** The number of missing blocks. `nextSeq` is the highest of them, which is fetched next. */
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
  readonly self: ReplicaId;
  readonly cluster: ClusterConfig;
  readonly state: Pick<AuthenticatedState, "anchor">;
  readonly blocks: BlockStore;
  readonly hasher: Hasher;
  readonly check: BlockCheck;
  readonly settled: Pick<Settled, "seq">;
  /** Returns true while a state transfer or repair may change the block store. */
  readonly paused: () => boolean;
  readonly send: (to: ReplicaId, message: StateMessage) => boolean;
  readonly stopped: () => boolean;
  readonly fatal: (error: unknown) => void;
  readonly counters: Counters;
  readonly logger: Logger;
}

export interface Backfill {
  message(from: ReplicaId, part: Part): void;
  peer(replica: ReplicaId, connected: boolean): void;
  tick(): void;
  /** Returns whether work is under way that ticks pace. */
  needsTicks(): boolean;
  /** Undefined when no block is missing. */
  readonly status: BackfillStatus | undefined;
  /** Resolves when nothing is being read or written. */
  idle(): Promise<void>;
}

type Part = Extract<StateMessage, { type: "block-part" }>;

/** A replica that may have the blocks. */
interface Donor {
  readonly replica: ReplicaId;
  connected: boolean;
  /**
   * The tick before which this donor is not asked, because it lacked a block, timed out or sent a wrong block. The rest
   * period grows each time.
   */
  untilTick: number;
  restTicks: number;
  /** The timeout that this donor seems to need. It doubles with each failure. */
  timeoutTicks: number;
  /** The most blocks that the donor may owe. It grows while answers take little longer than `quickestTicks`. */
  window: number;
  quickestTicks: number;
  /** The highest block that this donor reported missing. It is cleared when the donor delivers a block. */
  lacks: SeqNum | undefined;
}

/** A block that is arriving in parts, or that is complete and not yet checked. */
interface Piece {
  readonly from: Donor;
  readonly parts: Uint8Array[];
  bytes: number;
  whole: boolean;
  sinceTick: number;
}

function resizeWindow(donor: Donor, answerTicks: number): void {
  donor.quickestTicks = Math.min(donor.quickestTicks, answerTicks);
  const isPrompt = answerTicks - donor.quickestTicks <= DONOR_QUEUE_TICKS;
  donor.window = isPrompt ? Math.min(BACKFILL_WINDOW, donor.window + 1) : Math.ceil(donor.window / 2);
}

export const createBackfill = (options: BackfillOptions): Backfill => new GapFiller(options);

class GapFiller implements Backfill {
  readonly #options: BackfillOptions;
  readonly #donors: readonly Donor[];
  readonly #pieces = new Map<SeqNum, Piece>();
  /** The next block that is wanted and its hash. */
  #next: { readonly seq: SeqNum; readonly hash: Digest } | undefined;
  /** The disk operation in progress: reading the block above the gap, or writing fetched blocks. */
  #work: Promise<void> | undefined;
  #tick = 0;
  #turn = 0;
  #gapLogged = false;

  constructor(options: BackfillOptions) {
    this.#options = options;
    const { cluster, self } = options;
    this.#donors = cluster.replicas
      .filter(({ id }) => id !== self)
      .map(({ id }) => ({
        replica: replicaId(id),
        connected: false,
        untilTick: 0,
        restTicks: BACKFILL_REST_TICKS,
        timeoutTicks: BACKFILL_TIMEOUT_TICKS,
        window: 1,
        quickestTicks: Infinity,
        lacks: undefined,
      }));
  }

  get #gap(): BlockGap | undefined {
    return this.#options.blocks.gaps.at(-1);
  }

  get status(): BackfillStatus | undefined {
    const { gaps } = this.#options.blocks;
    const last = gaps.at(-1);
    if (last === undefined) return undefined;
    const blocksLeft = gaps.reduce((sum, gap) => sum + gap.last - gap.first + 1, 0);
    const ids = (donors: readonly Donor[]): readonly ReplicaId[] => donors.map(({ replica }) => replica);
    const nextBytes = this.#pieces.get(last.last)?.bytes ?? 0;
    return {
      blocksLeft,
      nextSeq: last.last,
      ...(nextBytes > 0 && { nextBytes }),
      donors: ids(this.#donors.filter((donor) => this.#mayAsk(donor))),
      lackedBy: ids(this.#donors.filter(({ lacks }) => lacks !== undefined && last.last <= lacks)),
    };
  }

  peer(replica: ReplicaId, connected: boolean): void {
    const donor = this.#donors.find((one) => one.replica === replica);
    if (donor !== undefined) donor.connected = connected;
  }

  needsTicks(): boolean {
    return this.#gap !== undefined;
  }

  tick(): void {
    this.#tick++;
    const gap = this.#gap;
    if (gap === undefined || this.#options.paused()) return this.#forget();
    this.#logGap(gap);
    if (this.#work !== undefined) return;
    if (this.#next === undefined || this.#next.seq !== gap.last) return this.#findNext(gap);
    this.#takeOverdue();
    this.#ask(gap);
    this.#take();
  }

  message(from: ReplicaId, { seq, size, offset, bytes }: Part): void {
    const piece = this.#pieces.get(seq);
    if (piece?.from.replica !== from || piece.whole || offset !== piece.bytes)
      return count(this.#options.counters.rejected, "UNSOLICITED");
    if (size === 0) {
      this.#drop(seq);
      piece.from.lacks = seqNum(Math.max(seq, piece.from.lacks ?? 0));
      // Donors prune old blocks first. One that lacks a lower block may still have the next block, so it does not rest.
      if (seq >= (this.#next?.seq ?? 0)) this.#rest(piece.from);
      return;
    }
    // Each part restarts the timeout, so a donor could drag a block out with short parts.
    if (offset + bytes.length < size && bytes.length < STATE_CHUNK_BYTES_MAX) {
      this.#drop(seq);
      this.#rest(piece.from);
      return count(this.#options.counters.rejected, "STATE_INVALID");
    }
    resizeWindow(piece.from, this.#tick - piece.sinceTick);
    piece.parts.push(bytes.slice());
    piece.bytes += bytes.length;
    piece.sinceTick = this.#tick;
    piece.whole = piece.bytes === size;
    if (piece.whole) return;
    // Too many unchecked bytes are buffered. Drop this block and fetch it again later.
    if (this.#bytes() > BACKFILL_BYTES_MAX && seq !== this.#next?.seq) this.#drop(seq);
    else if (!this.#options.send(from, { type: "fetch-block", seq, offset: piece.bytes })) this.#drop(seq);
  }

  idle(): Promise<void> {
    return this.#work ?? Promise.resolve();
  }

  #logGap({ first, last }: BlockGap): void {
    if (this.#gapLogged) return;
    this.#gapLogged = true;
    this.#options.logger.info(
      { first, last },
      `blocks ${first} to ${last} are missing, and are being fetched from the other replicas in the background`,
    );
  }

  #forget(): void {
    this.#pieces.clear();
    this.#next = undefined;
  }

  #drop(seq: SeqNum): void {
    this.#pieces.delete(seq);
  }

  #bytes(): number {
    let sum = 0;
    for (const { bytes } of this.#pieces.values()) sum += bytes;
    return sum;
  }

  #mayAsk = ({ connected, untilTick }: Donor): boolean => connected && untilTick <= this.#tick;

  /** Stops asking a donor for a while. Several failures within one rest period count as one. */
  #rest(donor: Donor): void {
    if (donor.untilTick > this.#tick) return;
    donor.untilTick = this.#tick + donor.restTicks;
    donor.restTicks = Math.min(BACKFILL_REST_TICKS_MAX, 2 * donor.restTicks);
    donor.timeoutTicks = Math.min(BACKFILL_TIMEOUT_TICKS_MAX, 2 * donor.timeoutTicks);
    donor.window = 1;
  }

  #hasRoom(donor: Donor): boolean {
    let owed = 0;
    for (const { from, whole } of this.#pieces.values()) if (from === donor && !whole) owed++;
    return owed < donor.window;
  }

  /** Returns the timeout that more than f donors need, so that faulty donors cannot earn a longer one. */
  #timeoutTicks(): number {
    const needed = this.#donors.filter(({ connected }) => connected).map(({ timeoutTicks }) => timeoutTicks);
    needed.sort((a, b) => b - a);
    return needed[this.#options.cluster.f] ?? needed.at(-1) ?? BACKFILL_TIMEOUT_TICKS;
  }

  /**
   * Finds the hash of the gap's highest block. It comes from the state's anchor or from the settled block above the
   * gap, both of which are certified.
   */
  #findNext(gap: BlockGap): void {
    this.#forget();
    const { state, blocks, hasher, settled } = this.#options;
    const anchor = state.anchor?.header;
    if (anchor?.seq === gap.last) {
      this.#next = { seq: gap.last, hash: blockHash(hasher, anchor) };
      return;
    }
    const above = seqNum(gap.last + 1);
    this.#later(async () => {
      const block = above <= (await settled.seq()) ? await blocks.get(above) : undefined;
      if (block !== undefined) this.#next = { seq: gap.last, hash: block.header.parent };
    });
  }

  /** Runs one disk operation. A failure stops the replica. */
  #later(step: () => Promise<void>): void {
    this.#work = step()
      .catch((error: unknown) => this.#options.stopped() || this.#options.fatal(error))
      .then(() => void (this.#work = undefined));
  }

  #takeOverdue(): void {
    const late = new Set<Donor>();
    const timeoutTicks = this.#timeoutTicks();
    for (const [seq, { whole, sinceTick, from }] of this.#pieces) {
      if (whole || (from.connected && this.#tick - sinceTick < timeoutTicks)) continue;
      this.#drop(seq);
      late.add(from);
    }
    for (const donor of late) this.#rest(donor);
  }

  #ask({ first }: BlockGap): void {
    const { send } = this.#options;
    const next = this.#next?.seq ?? first;
    const full = this.#bytes() > BACKFILL_BYTES_MAX;
    for (let seq: number = next; seq >= first && seq > next - BACKFILL_WINDOW && (!full || seq === next); seq--) {
      if (this.#pieces.has(seqNum(seq))) continue;
      const able = this.#donors.filter(
        (donor) =>
          this.#mayAsk(donor) &&
          this.#hasRoom(donor) &&
          (donor.lacks === undefined || donor.lacks < seq || donor.lacks >= next),
      );
      const from = able[this.#turn++ % Math.max(1, able.length)];
      if (from === undefined || !send(from.replica, { type: "fetch-block", seq: seqNum(seq), offset: 0 })) return;
      this.#pieces.set(seqNum(seq), { from, parts: [], bytes: 0, whole: false, sinceTick: this.#tick });
    }
  }

  /** Checks the complete blocks from the highest down, and stores the valid ones. */
  #take(): void {
    const { blocks, check, counters, logger } = this.#options;
    const good: Block[] = [];
    for (let i = 0; i < BACKFILL_BLOCKS_PER_TICK && this.#next !== undefined; i++) {
      const { seq, hash } = this.#next;
      const piece = this.#pieces.get(seq);
      if (piece?.whole !== true) break;
      this.#drop(seq);
      const block = check(Buffer.concat(piece.parts), hash);
      if (typeof block === "string") {
        const problem: Rejection = rejection("STATE_INVALID", `block ${seq}: ${block}`);
        count(counters.rejected, problem.code);
        this.#rest(piece.from);
        logger.warn(
          { from: piece.from.replica, code: problem.code },
          `replica ${piece.from.replica} sent a wrong block and is not asked for a while: ${problem.detail}`,
        );
        break;
      }
      piece.from.restTicks = BACKFILL_REST_TICKS;
      piece.from.lacks = undefined;
      good.push(block);
      if (seq === this.#gap?.first) break;
      this.#next = { seq: seqNum(seq - 1), hash: block.header.parent };
    }
    if (good.length === 0) return;
    this.#later(async () => {
      await blocks.fill(good);
      counters.blocksFilled += good.length;
      if (blocks.gaps.length > 0) return;
      this.#gapLogged = false;
      logger.info({ first: good.at(-1)?.header.seq }, "all missing blocks were fetched");
    });
  }
}
