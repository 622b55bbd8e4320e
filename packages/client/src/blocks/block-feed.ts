/**
 * Delivers verified blocks in order. One replica, the source, sends the blocks, and all replicas report their hashes. A
 * block counts once enough replicas have named its hash. A commit certificate would not be enough, because it covers
 * neither the results nor the state root.
 *
 * While the reader is behind, `SourceRanking` chooses the source of each answer. At the head of the chain an answer
 * waits for its block, so its time says nothing about the source. The source then stays until it holds a block back.
 */
import { NarsesError, type Block } from "@narses/core";
import { ENDS_READING } from "../connection/access-proof.ts";
import type { CallOptions } from "../connection/calls.ts";
import type { Epochs } from "../epochs/epochs.ts";
import { SourceRanking } from "../sources/ranking.ts";
import { Signal } from "../support/signal.ts";
import type { Timers } from "../support/timers.ts";
import { acceptBlock, type AgreedBlock } from "../verify/verifier.ts";
import { FOLLOW_BLOCKS_MAX, FOLLOW_CALL, followAnswerOf, refusalCodeOf, type FollowQuestion } from "./follow-call.ts";
import { RETRY_MS, Tips, WAIT_MS } from "./tips.ts";

/** A source that holds back an agreed block is replaced after this time. It doubles while no source is fast enough. */
const PATIENCE_MS_MIN = 100;
const PATIENCE_MS_MAX = 10_000;
/** The blocks of a replaced source are still used if they arrive within this time. */
const DELIVERY_MS_MAX = 60_000;
/** A block that seems to be missing counts as gone when too few others have reported it for this long. */
const GONE_MS = 2_000;
/** The reader is behind when at least this many blocks wait for it. */
const BEHIND_BLOCKS = 8;
/** A replica ends an answer when it has this size. */
const FULL_ANSWER_BYTES = 2 << 20;

export interface BlockFeedOptions {
  readonly epochs: Epochs;
  readonly call: (replica: number, method: string, params: unknown, options: CallOptions) => Promise<unknown>;
  readonly timers: Timers;
  /** True if the reader ends at a missing block. A mirror that may go on with a snapshot does not. */
  readonly endsAtGap?: boolean;
  /** Called when the client has closed or may not read, even if nobody waits for a block then. */
  readonly onEnded?: (reason: Error) => void;
  /** Called when a source is replaced because it sent a wrong block. */
  readonly onInvalid?: (replica: number, problem: string) => void;
}

/** What a source has sent. The blocks are not verified yet. */
interface Delivery {
  readonly source: number;
  readonly first: number;
  readonly askedMs: number;
  /** The number of blocks in a full answer, if the reader was behind when it asked. */
  readonly expected: number | undefined;
  blocks: readonly Uint8Array[] | undefined;
}

export class BlockFeed {
  readonly #options: BlockFeedOptions;
  readonly #tips: Tips;
  readonly #changed: Signal;
  readonly #ranking: SourceRanking;
  /** True if the reader was behind when it last asked for blocks. */
  #wasBehind = false;
  #source: number;
  #delivery: Delivery | undefined;
  /** The sources whose answer is on its way. They are not asked again meanwhile. */
  readonly #owing = new Set<number>();
  #patienceMs = PATIENCE_MS_MIN;
  /** The time before which no source is asked again. */
  #pausedUntilMs = 0;
  /** The sources that have answered that they lack block `seq`, and the number of sources that failed to send it. */
  #lacking = { seq: 0, sources: new Set<number>(), failures: 0 };
  #undecodable: { readonly source: number; readonly seq: number; readonly codec: unknown } | undefined;
  #failure: Error | undefined;

  /** `first` is the first block that will be asked for. `source` spreads the load among the replicas. */
  constructor(options: BlockFeedOptions, first: number, source: number) {
    const { epochs, timers } = options;
    this.#options = options;
    this.#source = source;
    this.#changed = new Signal(timers);
    this.#ranking = new SourceRanking(() => timers.now());
    const ask = (replica: number, question: FollowQuestion): Promise<unknown> => this.#ask(replica, question);
    this.#tips = new Tips(
      { members: () => epochs.current, ask, timers, onChange: () => this.#changed.notify() },
      first,
    );
    this.#tips.moveTo(first);
  }

  /** A slot that a correct replica has executed, or undefined while too few replicas have answered. */
  get head(): number | undefined {
    return this.#tips.head;
  }

  /** Returns whether a replica has answered that it lacks block `seq`. */
  lacks(seq: number): boolean {
    return this.#tips.refusals("BLOCKS_MISSING", seq) > 0;
  }

  /**
   * Waits for block `seq`, which must not be lower than in the previous call. Returns undefined if too few replicas
   * still have it.
   * @throws the reason given to `close`, and NarsesError CLOSED or UNAVAILABLE.
   */
  async next(seq: number): Promise<AgreedBlock | undefined> {
    const { timers } = this.#options;
    let agreedMs: number | undefined;
    let lackedMs: number | undefined;
    this.#lacking = { seq, sources: new Set(), failures: 0 };
    for (;;) {
      if (this.#failure !== undefined) throw this.#failure;
      this.#tips.moveTo(seq);
      const nowMs = timers.now();
      const hash = this.#tips.agreed(seq);
      const delivery = this.#delivery;
      const bytes = delivery?.blocks?.[seq - delivery.first];
      if (hash !== undefined && delivery !== undefined && bytes !== undefined) {
        const agreed = this.#verified(delivery, bytes, seq, hash);
        if (agreed !== undefined) return agreed;
        agreedMs = undefined;
      } else if (hash !== undefined) {
        // Replicas remember the hashes of blocks that they have pruned.
        const { n, strong } = this.#options.epochs.current.quorums;
        if (this.#lacking.sources.size >= strong && this.#lacking.failures > n) return undefined;
        agreedMs ??= nowMs;
        if (nowMs >= (this.#lateAtMs() ?? agreedMs + this.#patienceMs)) {
          if (nowMs - agreedMs >= this.#patienceMs) this.#patienceMs = Math.min(PATIENCE_MS_MAX, 2 * this.#patienceMs);
          this.#replaceSource();
          agreedMs = nowMs;
        }
      } else {
        lackedMs = this.#seemsMissing(seq) ? (lackedMs ?? nowMs) : undefined;
        if (this.#isGone(seq, nowMs - (lackedMs ?? nowMs))) return undefined;
      }
      this.#fetch(seq, nowMs);
      const pollMs = Math.min(RETRY_MS / 2, Math.ceil((this.#lateAtMs() ?? Infinity) - nowMs));
      await this.#changed.wait(hash === undefined && this.#delivery !== undefined ? WAIT_MS : Math.max(1, pollMs));
    }
  }

  close(reason: Error): void {
    this.#failure ??= reason;
    this.#tips.close();
    this.#changed.notify();
  }

  /** The word of one replica must never end a reader, nor make a block count as missing that does not exist yet. */
  #seemsMissing(seq: number): boolean {
    const { epochs, endsAtGap = false } = this.#options;
    if (this.#tips.refusals("BLOCKS_MISSING", seq) > epochs.current.quorums.f) return true;
    return !endsAtGap && this.lacks(seq) && (this.head ?? seq) >= seq;
  }

  #isGone(seq: number, lackedForMs: number): boolean {
    const { quorums, replyQuorum } = this.#options.epochs.current;
    const spare = quorums.n - replyQuorum;
    return this.#tips.refusals("BLOCKS_MISSING", seq) > spare || lackedForMs >= GONE_MS;
  }

  async #ask(replica: number, question: FollowQuestion): Promise<unknown> {
    const options = { timeoutMs: question.waitMs + (question.full ? DELIVERY_MS_MAX : PATIENCE_MS_MAX) };
    try {
      return await this.#options.call(replica, FOLLOW_CALL, question, options);
    } catch (error) {
      if (error instanceof NarsesError && ENDS_READING.includes(error.code)) {
        this.close(error);
        this.#options.onEnded?.(error);
      }
      throw error;
    }
  }

  /** Asks the source for the blocks from `seq` on, unless they are here or on their way. */
  #fetch(seq: number, nowMs: number): void {
    const held = this.#delivery;
    if (held !== undefined && (held.blocks === undefined || seq < held.first + held.blocks.length)) return;
    this.#delivery = undefined;
    if (nowMs < this.#pausedUntilMs) return;
    const waiting = (this.head ?? 0) - seq + 1;
    const expected = waiting >= BEHIND_BLOCKS ? Math.min(FOLLOW_BLOCKS_MAX, waiting) : undefined;
    const source = this.#choose(expected !== undefined);
    if (source === undefined) return;
    const delivery: Delivery = { source, first: seq, askedMs: nowMs, expected, blocks: undefined };
    this.#wasBehind = expected !== undefined;
    this.#delivery = delivery;
    this.#source = source;
    this.#owing.add(source);
    const onRefusal = (error: unknown): undefined => {
      if (refusalCodeOf(error) === "BLOCKS_MISSING" && this.#lacking.seq === seq) this.#lacking.sources.add(source);
      return undefined;
    };
    void this.#ask(source, { after: seq - 1, full: true, waitMs: WAIT_MS })
      .then(followAnswerOf, onRefusal)
      .then((answer) => {
        this.#owing.delete(source);
        delivery.blocks = answer?.blocks;
        this.#measure(delivery);
        if (this.#delivery !== delivery) return this.#takeLate(delivery);
        if (answer === undefined) this.#replaceSource();
        if ((answer?.blocks.length ?? 0) === 0) this.#pausedUntilMs = this.#options.timers.now() + RETRY_MS / 10;
        this.#changed.notify();
      });
  }

  /** Returns the replicas that owe no answer, beginning with the source. */
  #free(): readonly number[] {
    const { replicas } = this.#options.epochs.current;
    return replicas.map((_, i) => (this.#source + i) % replicas.length).filter((replica) => !this.#owing.has(replica));
  }

  /** After two failures for one block the replicas take turns, so that each one is asked. */
  #choose(isBehind: boolean): number | undefined {
    const free = this.#free();
    const { failures } = this.#lacking;
    if (failures > 1 || !(isBehind || this.#wasBehind)) return free[0];
    return isBehind && failures === 0 ? this.#ranking.next(free) : this.#ranking.quickest(free);
  }

  /** Returns when the awaited answer is late by the pace of a free source, or undefined if the patience decides. */
  #lateAtMs(): number | undefined {
    const delivery = this.#delivery;
    if (delivery?.expected === undefined || delivery.blocks !== undefined) return undefined;
    const helper = this.#ranking.quickest(this.#free());
    if (helper === undefined) return undefined;
    const lateMs = this.#ranking.lateAfterMs(helper, Math.min(this.#lacking.failures, this.#owing.size - 1));
    return lateMs === Infinity ? undefined : delivery.askedMs + Math.min(DELIVERY_MS_MAX, lateMs);
  }

  #measure({ source, askedMs, expected, blocks = [] }: Delivery): void {
    if (expected === undefined) return;
    const tookMs = this.#options.timers.now() - askedMs;
    if (blocks.length === 0) return this.#ranking.failed(source, tookMs);
    const bytes = blocks.reduce((sum, { length }) => sum + length, 0);
    this.#ranking.delivered(source, tookMs, Math.min(1, Math.max(blocks.length / expected, bytes / FULL_ANSWER_BYTES)));
  }

  /** Uses the answer of a replaced source if it comes first after all. */
  #takeLate(late: Delivery): void {
    if (this.#delivery?.blocks !== undefined || late.blocks?.[this.#lacking.seq - late.first] === undefined) return;
    this.#delivery = late;
    this.#changed.notify();
  }

  #replaceSource(): void {
    this.#source++;
    this.#lacking.failures++;
    this.#delivery = undefined;
  }

  /** Returns the block if it is the agreed one, and otherwise replaces the source. */
  #verified(
    { source, first, askedMs }: Delivery,
    bytes: Uint8Array,
    seq: number,
    hash: string,
  ): AgreedBlock | undefined {
    const { codec } = this.#options.epochs.at(seq);
    let block: Block | undefined;
    try {
      block = codec.decodeBlock(bytes);
      const agreed = acceptBlock(block, { seq, hash });
      // The patience is for a whole answer, so it shrinks once for each answer.
      if (seq === first) this.#patienceMs = Math.max(PATIENCE_MS_MIN, 0.99 * this.#patienceMs);
      this.#reportUndecodable(seq);
      return agreed;
    } catch {
      if (block !== undefined) this.#options.onInvalid?.(source, `its block ${seq} is not the agreed one`);
      else this.#undecodable = { source, seq, codec };
    }
    this.#ranking.failed(source, this.#options.timers.now() - askedMs);
    // The block may belong to an epoch whose link has not arrived yet, so the next source is not asked at once.
    this.#pausedUntilMs = this.#options.timers.now() + RETRY_MS / 10;
    this.#replaceSource();
    return undefined;
  }

  /** The true block has decoded under the same rules, so the earlier source has no excuse. */
  #reportUndecodable(seq: number): void {
    const earlier = this.#undecodable;
    this.#undecodable = undefined;
    if (earlier?.seq === seq && earlier.codec === this.#options.epochs.at(seq).codec)
      this.#options.onInvalid?.(earlier.source, `its block ${seq} cannot be decoded`);
  }
}
