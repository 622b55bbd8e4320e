/**
 * Executes decided slots in order, a bounded amount per turn. For each slot it stores the block, replies to clients and
 * notifies the engine. At a checkpoint it makes the state durable.
 *
 * Execution waits for the disk when too many bytes are unsynced or unwritten, and when it replays a stored slot. During
 * a long backlog it yields to the rest of the process.
 */
import {
  NarsesError,
  NULL_DIGEST,
  type Block,
  type BlockStore,
  type Digest,
  type Hasher,
  type Logger,
  type SeqNum,
  type StateStore,
} from "@narses/core";
import { blockHash } from "@narses/wire";
import type { ExecutedSlot, Executor, FailedTimer } from "@narses/execution";
import type { Effect, Input } from "../base/port.ts";
import { failedTimerText } from "../base/failed-timer.ts";
import type { AdmissionControl } from "../intake/admission.ts";
import type { Counters } from "../telemetry/counters.ts";
import type { Measures } from "../telemetry/distribution.ts";
import { BLOCKS_UNSYNCED_BYTES_MAX, EXECUTION_MS_MAX, TURN_OPERATIONS_MAX } from "../limits.ts";
import type { PendingBundles } from "../intake/pending.ts";
import type { Probe } from "../telemetry/probe.ts";
import type { Replies } from "../replies/replies.ts";
import type { FairShare } from "../shares/fair-share.ts";
import type { Supervisor } from "../supervision/supervisor.ts";
import { yieldToEventLoop } from "./yield.ts";
import type { Halt, HaltCell } from "../base/halt.ts";
import { payerOfParty } from "../shares/payers.ts";
import type { RecentBlocks } from "../base/stores.ts";

export type ExecuteEffect = Extract<Effect, { type: "execute" }>;

export interface ExecutionOptions {
  /** The cell in which the queue records why it has halted. It makes one of its own by default. */
  readonly halt?: HaltCell;
  readonly executor: Executor;
  readonly supervisor?: Pick<Supervisor, "check" | "slot" | "replay" | "stuck" | "forget"> | undefined;
  readonly state: StateStore;
  readonly blocks: BlockStore;
  readonly recent?: RecentBlocks | undefined;
  readonly hasher: Hasher;
  readonly pending: PendingBundles;
  readonly shares?: Pick<FairShare, "executed" | "forget" | "expectsLongSlot"> | undefined;
  /** Transmits the replies that are queued. */
  readonly flush?: (() => void) | undefined;
  readonly admission: Pick<AdmissionControl, "doneNow">;
  readonly replies: Pick<Replies, "executed">;
  readonly counters: Counters;
  readonly measures: Measures;
  readonly logger: Logger;
  readonly probe: Probe | undefined;
  readonly onExecuted?: ((block: Block) => void) | undefined;
  /** Queues an input for the engine's next turn. */
  readonly input: (input: Input) => void;
  /** Returns when the application next has work due according to the local state, or undefined if it has none. */
  readonly nextDue: () => number | undefined;
  /** Returns the last slot of this epoch according to the local state, or undefined if no end is set. */
  readonly lastSlot?: () => SeqNum | undefined;
  /** Called after state transfer has replaced the local state. */
  readonly replaced: () => void;
  readonly pause?: (() => Promise<void>) | undefined;
  /** Requests a turn, because execution was blocked and can now continue. */
  readonly wake: () => void;
  /** Stops the replica because of an unrecoverable error. */
  readonly fatal: (error: unknown) => void;
}

export interface Execution {
  /** True if queued slots could run in this turn. */
  readonly ready: boolean;
  push(effect: ExecuteEffect): void;
  /** Executes this turn's share. */
  run(): void;
  /**
   * Stops execution and drops the queued slots, because the state is untrustworthy or about to be replaced. If
   * execution has already halted, the first reason is kept.
   */
  halt(why: Halt): void;
  /** Resumes execution after state transfer has installed the state of slot `seq`. */
  resume(seq: SeqNum): void;
  /** Tries the slot again before which the supervisor has stopped execution. */
  retry(): void;
  readonly halted: Halt | undefined;
  readonly lastFailedTimer?: FailedTimer | undefined;
  /** Notifies the engine of the next due time, if that time has changed. */
  tellDue(): void;
  /**
   * Notifies the engine of the epoch's last slot, once. The engine must learn this before it learns that the slot which
   * sets the end was executed, or that a state which contains the end is durable.
   */
  tellLastSlot(): void;
  /** Resolves when no checkpoint and no read of a block is under way. */
  idle(): Promise<void>;
}

export function createExecution(options: ExecutionOptions): Execution {
  return new ExecutionQueue(options);
}

class ExecutionQueue implements Execution {
  lastFailedTimer: FailedTimer | undefined;
  readonly #options: ExecutionOptions;
  /** The last block that was stored before a restart. Re-executing a slot up to this one must give the same block. */
  #storedSeq: number;
  #queue: ExecuteEffect[] = [];
  readonly #halt: HaltCell;
  /** The work that execution currently waits for. */
  #blocked: Promise<void> | undefined;
  /** The checkpoint that is being written. */
  #checkpoint: Promise<void> | undefined;
  #toldDue: number | undefined;
  #toldLastSlot: SeqNum | undefined;
  /** The approximate size of the blocks stored since the last sync. */
  #unsyncedBytes = 0;
  /** The time spent executing since the queue was last empty or execution last yielded. */
  #busyMs = 0;
  #slotStartedMs = 0;

  constructor(options: ExecutionOptions) {
    this.#options = options;
    this.#halt = options.halt ?? { current: undefined };
    this.#storedSeq = options.blocks.head ?? 0;
  }

  get ready(): boolean {
    return this.#queue.length > 0 && this.#blocked === undefined && this.#halt.current === undefined;
  }

  get halted(): Halt | undefined {
    return this.#halt.current;
  }

  push(effect: ExecuteEffect): void {
    this.#queue.push(effect);
  }

  halt(why: Halt): void {
    if (this.#options.supervisor?.stuck !== undefined) this.#halt.current = undefined;
    this.#options.supervisor?.forget();
    this.#halt.current ??= why;
    this.#queue = [];
  }

  retry(): void {
    if (this.#options.supervisor?.stuck === undefined) return;
    this.#options.supervisor.forget();
    this.#halt.current = undefined;
    this.#options.wake();
  }

  resume(seq: SeqNum): void {
    this.#halt.current = undefined;
    this.#storedSeq = seq;
    this.#unsyncedBytes = 0;
    this.#options.recent?.forget();
    this.#options.replaced();
    this.tellLastSlot();
    this.tellDue();
  }

  tellDue(): void {
    const atMs = this.#options.nextDue();
    if (atMs === this.#toldDue) return;
    this.#toldDue = atMs;
    this.#options.input({ type: "due", atMs });
  }

  tellLastSlot(): void {
    if (this.#toldLastSlot !== undefined) return;
    const seq = this.#options.lastSlot?.();
    if (seq === undefined) return;
    this.#toldLastSlot = seq;
    this.#options.input({ type: "last-slot", seq });
  }

  run(): void {
    let operations = 0;
    while (this.ready && operations < TURN_OPERATIONS_MAX) {
      const [effect] = this.#queue;
      if (effect === undefined) return;
      this.#queue.shift();
      if (effect.seq <= this.#storedSeq) {
        this.#waitFor(this.#replay(effect));
        return;
      }
      if (this.#stopsBefore(effect)) return;
      // The clients of the previous slot must not wait for their replies behind a long one.
      if (operations > 0 && this.#options.shares?.expectsLongSlot === true) this.#options.flush?.();
      operations += 1 + this.#execute(effect).operations;
      this.#pause();
    }
  }

  /** Halts and puts the slot back if the supervisor forbids it. */
  #stopsBefore(effect: ExecuteEffect): boolean {
    const reason = this.#isRecent(effect) ? undefined : this.#options.supervisor?.check(effect.seq, effect.batch);
    if (reason === undefined) return false;
    this.#halt.current = { code: "UNAVAILABLE", reason };
    this.#queue.unshift(effect);
    return true;
  }

  #isRecent({ batch }: ExecuteEffect): boolean {
    const { recent, executor } = this.#options;
    return recent?.has?.(executor.head.hash, batch?.digest ?? NULL_DIGEST) === true;
  }

  /** Yields to the event loop if execution has run for `EXECUTION_MS_MAX` and more slots are queued. */
  #pause(): void {
    if (this.#queue.length > 0 && this.#busyMs < EXECUTION_MS_MAX) return;
    if (this.#queue.length > 0) this.#waitFor((this.#options.pause ?? yieldToEventLoop)());
    this.#busyMs = 0;
  }

  async idle(): Promise<void> {
    // A replayed slot may start a checkpoint once its stored block has been read, so wait until nothing new blocks.
    for (let waited: Promise<void> | undefined; this.#blocked !== waited; await waited) waited = this.#blocked;
    await this.#checkpoint;
  }

  #execute(effect: ExecuteEffect): ExecutedSlot {
    const { blocks, recent } = this.#options;
    const slot = this.#apply(effect);
    const earlier = recent?.note(slot.block.header, slot.hash);
    if (earlier !== undefined) throw anotherBlock(slot, `${recent?.path ?? ""} records ${earlier}…`);
    blocks.put(slot.block);
    this.#unsyncedBytes += blockBytes(slot);
    this.#finish(slot, effect.checkpoint);
    return slot;
  }

  #apply(effect: ExecuteEffect, stored?: Block): ExecutedSlot {
    const { seq, batch, certificate } = effect;
    const { executor, supervisor, measures } = this.#options;
    const startedMs = measures.nowMs();
    this.#slotStartedMs = startedMs;
    const execute = (): ExecutedSlot => executor.execute(seq, batch, certificate);
    const hasEndedBefore = stored !== undefined || this.#isRecent(effect);
    const slot =
      (hasEndedBefore ? supervisor?.replay(seq, execute, stored) : supervisor?.slot(seq, execute)) ?? execute();
    const tookMs = measures.nowMs() - startedMs;
    this.#busyMs += tookMs;
    measures.executionSeconds.observe(tookMs / 1_000);
    measures.batchOperations.observe(slot.operations);
    return slot;
  }

  /** Re-executes a slot after a restart. The result must match the stored block, which this replica may have signed. */
  async #replay(effect: ExecuteEffect): Promise<void> {
    const { seq, checkpoint } = effect;
    const { blocks, hasher, logger } = this.#options;
    const stored = await blocks.get(seq);
    // An interrupted state transfer leaves a gap of slots that this replica may never have finished.
    if (stored === undefined && (this.#halt.current !== undefined || this.#stopsBefore(effect))) return;
    const slot = this.#apply(effect, stored);
    if (stored === undefined) blocks.put(slot.block);
    else if (blockHash(hasher, stored.header) !== slot.hash) {
      const headers = { stored: JSON.stringify(stored.header), executed: JSON.stringify(slot.block.header) };
      logger.error({ seq, ...headers }, "replaying a slot produced a different block");
      throw anotherBlock(slot, `the block store holds ${blockHash(hasher, stored.header)}`);
    }
    this.#finish(slot, checkpoint);
    this.#pause();
  }

  #finish(slot: ExecutedSlot, checkpoint: boolean): void {
    const { pending, admission, replies, counters, probe, input, shares, measures } = this.#options;
    const { seq } = slot.block.header;
    probe?.executed(slot.block, slot.hash);
    counters.slotsExecuted++;
    counters.operationsExecuted += slot.operations;
    for (const timer of slot.failedTimers ?? []) {
      counters.timersFailed++;
      this.lastFailedTimer = timer;
      this.#options.logger.warn({ seq, code: timer.code }, failedTimerText(timer));
    }
    const bundles = slot.bundles.map(({ bundle }) => bundle);
    replies.executed(slot);
    const obsolete = pending.executed(bundles, admission.doneNow(), slot.evictions);
    probe?.answered?.(slot.block);
    this.#options.onExecuted?.(slot.block);
    this.tellLastSlot();
    this.tellDue(); // This precedes `executed`, so that the engine acts on the state after this slot.
    input({ type: "executed", seq, obsolete });
    if (checkpoint) this.#checkpointAt(seq, slot.hash);
    else if (this.#unsyncedBytes > BLOCKS_UNSYNCED_BYTES_MAX) this.#waitFor(this.#syncBlocks());
    const written = this.#options.state.writeEarly?.();
    if (written !== undefined) this.#waitFor(written);
    const payers = slot.bundles.map(({ party }) => payerOfParty(party));
    shares?.executed(bundles, measures.nowMs() - this.#slotStartedMs, payers);
    shares?.forget(obsolete);
  }

  async #syncBlocks(): Promise<void> {
    this.#unsyncedBytes = 0;
    await this.#options.blocks.sync();
  }

  /**
   * Starts a checkpoint of the current state. Later slots run while it is written. Only one checkpoint is written at a
   * time, so a second checkpoint blocks execution until the first is done.
   */
  #checkpointAt(seq: SeqNum, root: Digest): void {
    if (this.#checkpoint === undefined) this.#startCheckpoint(seq, root);
    else this.#waitFor(this.#checkpoint.then(() => this.#startCheckpoint(seq, root)));
  }

  /** The blocks become durable before the state, because a replica cannot restart from a state whose block is lost. */
  #startCheckpoint(seq: SeqNum, root: Digest): void {
    const { state, counters, input, fatal } = this.#options;
    const synced = this.#syncBlocks();
    synced.catch(() => undefined); // The checkpoint reports this failure, unless the state failed first.
    this.#checkpoint = state.checkpoint(seq, synced).then(
      () => {
        this.#checkpoint = undefined;
        counters.checkpoints++;
        input({ type: "checkpointed", seq, root });
      },
      (error: unknown) => fatal(error),
    );
  }

  #waitFor(work: Promise<void>): void {
    // A replay can end in a checkpoint that also blocks. Execution then waits for both.
    const previous = this.#blocked;
    const blocked: Promise<void> = Promise.all([previous, work]).then(
      () => {
        if (this.#blocked === blocked) {
          this.#blocked = undefined;
          this.#options.wake();
        }
      },
      (error: unknown) => this.#options.fatal(error),
    );
    this.#blocked = blocked;
  }
}

const anotherBlock = ({ block, hash }: ExecutedSlot, before: string): NarsesError =>
  new NarsesError(
    "APP_VERSION",
    `slot ${block.header.seq} executed again gives block ${hash}, but ${before}: ` +
      "the application was changed or is not deterministic, or the data directory is damaged. " +
      "The new block was not stored. Start the replica with the application that it ran before. " +
      "If that application keeps something in a variable, start it with --replay. " +
      "Changed rules need a higher `version` (see `narses cluster plan --help`), " +
      "or empty data directories if you do not need the data. " +
      "If only this replica ran the wrong rules, move its data directory away and start it with --rejoin",
    { seq: block.header.seq, runbook: "runbooks/diverged-state.md" },
  );

const blockBytes = ({ block, bundles }: ExecutedSlot): number =>
  bundles.reduce(
    (sum, { results }) => sum + results.reduce((own, result) => own + result.length, 0),
    block.batch?.bytes.length ?? 0,
  );
