/**
 * Runs the receiving side of state transfer, from the engine's `transfer` effect to the `transferred` input.
 *
 * Only one transfer runs at a time. Meanwhile the replica executes nothing and refuses client bundles. Fetched pages
 * are verified and staged, and then installed atomically. A crash loses at most the latest pages, and the next start
 * fetches the rest.
 */
import {
  faultsTolerated,
  NarsesError,
  replicaId,
  seqNum,
  START_OVER,
  TICK_MS,
  type BlockHeader,
  type BlockStore,
  type Digest,
  type Hasher,
  type Logger,
  type Rejection,
  type ReplicaId,
  type SeqNum,
  type StableCheckpoint,
  type StateMessage,
} from "@narses/core";
import type { AuthenticatedState, FetchPlan, StateStaging } from "@narses/storage";
import { blockHash } from "@narses/wire";
import type { Executor } from "@narses/execution";
import type { Input } from "../base/port.ts";
import { count, type Counters } from "../telemetry/counters.ts";
import type { Incidents } from "../telemetry/incidents.ts";
import type { Execution } from "../loop/execution-queue.ts";
import { FETCH_RETRY_TICKS } from "../limits.ts";
import { createDifference, type Difference } from "./difference.ts";
import { DonorState, type DonorStatus } from "./donors.ts";
import { Fetch } from "./fetch.ts";
import { createRepairPace } from "./repair-pace.ts";
import type { Settled } from "./settled.ts";

/** The messages with which donors answer requests for state. */
export type StateAnswer = Extract<
  StateMessage,
  { type: "state-header" | "state-nodes" | "state-pages" | "state-gone" }
>;

export type TransferReason = "behind" | "diverged";

export interface TransferStatus {
  readonly reason: TransferReason;
  readonly seq: SeqNum;
  readonly root: Digest;
  /** "waiting" means that the state diverged again soon after a repair, so this repair is delayed. */
  readonly phase: "waiting" | "preparing" | "mapping" | "fetching" | "installing";
  /** The number of consecutive repairs, including this one. `waitsMs` is the time left until it begins. */
  readonly repairs: number;
  readonly waitsMs: number;
  /** The number of pages known to differ so far. `pagesHere` counts those that have been fetched. */
  readonly pagesTotal: number;
  readonly pagesHere: number;
  readonly bytes: number;
  readonly donors: readonly DonorStatus[];
  readonly difference: Difference | null;
}

/** A summary of the last completed transfer. */
export interface TransferReport {
  readonly reason: TransferReason;
  readonly seq: SeqNum;
  readonly pages: number;
  readonly bytes: number;
  readonly milliseconds: number;
  /** For a repair, the place where the local state was wrong. */
  readonly difference: Difference | null;
}

export interface TransferOptions {
  readonly self: ReplicaId;
  readonly replicas: number;
  readonly logWindow: number;
  readonly state: AuthenticatedState;
  readonly blocks: BlockStore;
  readonly hasher: Hasher;
  readonly executor: Pick<Executor, "reset">;
  readonly execution: Pick<Execution, "halt" | "resume" | "idle">;
  /** Removes the pending bundles that the installed state has already executed, and returns their digests. */
  readonly obsolete: () => readonly Digest[];
  /**
   * Checks the installed state.
   * @throws if this program must not execute on that state.
   */
  readonly accept: () => void;
  readonly settled: Pick<Settled, "seq">;
  readonly send: (to: ReplicaId, message: StateMessage) => boolean;
  readonly input: (input: Input) => void;
  readonly fatal: (error: unknown) => void;
  readonly stopped: () => boolean;
  readonly nowMs: () => number;
  readonly counters: Counters;
  /** Records for `why` which donors sent wrong data. */
  readonly incidents?: Pick<Incidents, "rejected">;
  readonly logger: Logger;
}

export interface Transfer {
  /** Starts a transfer, or gives the running transfer another target. */
  start(target: StableCheckpoint, reason: TransferReason): void;
  message(from: ReplicaId, message: StateAnswer): void;
  peer(replica: ReplicaId, connected: boolean): void;
  tick(): void;
  readonly status: TransferStatus | undefined;
  readonly last: TransferReport | undefined;
  /** Resolves when nothing is being written. */
  idle(): Promise<void>;
}

export const createTransfer = (options: TransferOptions): Transfer => new StateReceiver(options);

interface Job {
  reason: TransferReason;
  /** The latest target that the engine named. */
  target: StableCheckpoint;
  readonly startedMs: number;
  readonly difference: ReturnType<typeof createDifference>;
  staging: StateStaging | undefined;
  /** The tick before which fetching must not start. */
  readonly notBefore: number;
  /** True once staging is ready, `notBefore` has passed and fetching has started. */
  begun: boolean;
  fetch: Fetch | undefined;
  installing: boolean;
  /** The tick since which no donor has been usable. */
  aloneSince: number | undefined;
}

class StateReceiver implements Transfer {
  readonly #options: TransferOptions;
  readonly #sources: readonly DonorState[];
  #job: Job | undefined;
  /** The slot of the durable state when this replica instance started. */
  readonly #startSeq: SeqNum;
  #swept = false;
  readonly #pace = createRepairPace();
  #tick = 0;
  #work: Promise<void> = Promise.resolve();
  last: TransferReport | undefined;

  constructor(options: TransferOptions) {
    this.#options = options;
    this.#startSeq = options.state.durableSeq;
    const others = Array.from({ length: options.replicas }, (_, id) => replicaId(id)).filter(
      (id) => id !== options.self,
    );
    this.#sources = others.map((id) => new DonorState(id));
  }

  get status(): TransferStatus | undefined {
    const job = this.#job;
    if (job === undefined) return undefined;
    const { fetch } = job;
    const { seq, root } = fetch?.target ?? job.target;
    const plan = fetch?.plan;
    const mapping = plan?.mapped === true ? "fetching" : "mapping";
    const waits = Math.max(0, job.notBefore - this.#tick);
    const idle = waits > 0 ? "waiting" : "preparing";
    const phase = fetch === undefined ? idle : mapping;
    const pagesTotal = plan?.pagesTotal ?? 0;
    return {
      reason: job.reason,
      seq,
      root,
      phase: job.installing ? "installing" : phase,
      repairs: this.#pace.repairs,
      waitsMs: waits * TICK_MS,
      pagesTotal,
      pagesHere: pagesTotal - (plan?.pagesOpen ?? 0),
      bytes: fetch?.bytes ?? 0,
      donors: this.#sources.map((source) => source.status(this.#tick)),
      difference: job.difference.found ?? null,
    };
  }

  start(target: StableCheckpoint, reason: TransferReason): void {
    const { execution, logger, nowMs } = this.#options;
    const job = this.#job;
    if (job !== undefined) {
      job.target = target;
      if (reason === "diverged") job.reason = reason;
      // Nothing has arrived for the old target yet, so switch to the later one.
      if (!job.installing && job.fetch !== undefined && job.fetch.header === undefined)
        this.#later(() => this.#fetchTarget(job));
      return;
    }
    const why =
      reason === "diverged"
        ? `its state differs from the stable checkpoint at slot ${target.seq} and is being repaired`
        : `it is far behind and fetches the state as of slot ${target.seq}`;
    execution.halt({
      code: reason === "diverged" ? "DIVERGED" : "UNAVAILABLE",
      reason: `this replica executes nothing: ${why}`,
    });
    const notBefore = reason === "diverged" ? this.#pace.next(this.#tick) : this.#tick;
    logger.info({ seq: target.seq, root: target.root, reason }, `state transfer begins: ${why}`);
    if (notBefore > this.#tick) this.#onRepeated(notBefore);
    const begun: Job = {
      reason,
      target,
      startedMs: nowMs(),
      difference: createDifference(this.#options),
      staging: undefined,
      notBefore,
      begun: false,
      fetch: undefined,
      installing: false,
      aloneSince: undefined,
    };
    this.#job = begun;
    this.#later(async () => {
      await execution.idle();
      begun.staging = await this.#options.state.stage();
      if (begun.staging.staged.size > 0)
        logger.info({ pages: begun.staging.staged.size }, "reusing the pages of an earlier state transfer");
      if (begun.reason === "diverged") await begun.difference.begin(begun.target);
      await this.#begin(begun);
    });
  }

  /** Starts fetching if staging is ready and `notBefore` has passed. */
  async #begin(job: Job): Promise<void> {
    if (job.begun || job.staging === undefined || this.#tick < job.notBefore) return;
    job.begun = true;
    await this.#fetchTarget(job);
  }

  #onRepeated(notBefore: number): void {
    const { logger } = this.#options;
    const { repairs } = this.#pace;
    const seconds = ((notBefore - this.#tick) * TICK_MS) / 1_000;
    logger.error(
      { repairs, seconds },
      `DIVERGED AGAIN, soon after a repair (${repairs} in a row): the next repair begins in ${seconds} s, ` +
        "and until then this replica counts as faulty. " +
        "Repairs will not fix this: run the application under the determinism guard, " +
        "compare its version with the other replicas', and test this machine's memory and disk",
    );
  }

  message(from: ReplicaId, message: StateAnswer): void {
    const source = this.#sources.find(({ replica }) => replica === from);
    const fetch = this.#job?.fetch;
    if (source === undefined || fetch === undefined) return count(this.#options.counters.rejected, "UNSOLICITED");
    fetch.message(source, message);
  }

  peer(replica: ReplicaId, connected: boolean): void {
    const source = this.#sources.find((one) => one.replica === replica);
    if (source !== undefined) source.connected = connected;
  }

  tick(): void {
    this.#tick++;
    const job = this.#job;
    if (job === undefined) this.#sweep();
    if (job?.begun === false && job.staging !== undefined && this.#tick >= job.notBefore)
      this.#later(() => this.#begin(job));
    if (job?.fetch === undefined || job.installing) return;
    job.fetch.tick();
    this.#reconsider(job, job.fetch);
  }

  idle(): Promise<void> {
    return this.#work.then(() => this.#job?.fetch?.abandon());
  }

  /** Queues a step that waits for the disk. Steps run one at a time, and a failure stops the replica. */
  #later(step: () => Promise<void>): void {
    this.#work = this.#work
      .then(() => (this.#options.stopped() ? undefined : step()))
      .catch((error: unknown) => this.#options.fatal(error));
  }

  /** Discards the pages that an earlier process staged, once this replica has written a checkpoint of its own. */
  #sweep(): void {
    const { state } = this.#options;
    if (this.#swept || state.durableSeq <= this.#startSeq) return;
    this.#swept = true;
    this.#later(() => state.unstage());
  }

  /**
   * Switches to the engine's latest target if the donors no longer serve the current one. That checkpoint is or will be
   * certified.
   *
   * Silent donors do not count, because they could hold the transfer at a target that all others have dropped. Once
   * more than f donors have dropped the target, those that still answer do not count either. They may all be faulty and
   * deliver one page at a time.
   *
   * While no later target is known, the donors that lacked this one are asked again after `FETCH_RETRY_TICKS`.
   */
  #reconsider(job: Job, fetch: Fetch): void {
    const answers = this.#sources.some(({ usable, stalled }) => usable && !stalled);
    const dropped = this.#sources.filter(({ gone }) => gone).length > faultsTolerated(this.#options.replicas);
    if ((!answers || dropped) && job.target.seq !== fetch.target.seq)
      return this.#later(async () => (job.fetch === fetch ? this.#fetchTarget(job) : undefined));
    if (this.#sources.some(({ usable }) => usable)) {
      job.aloneSince = undefined;
      return;
    }
    job.aloneSince ??= this.#tick;
    if (this.#tick - job.aloneSince < FETCH_RETRY_TICKS) return;
    job.aloneSince = undefined;
    for (const source of this.#sources) source.gone = false;
  }

  /** Starts fetching the latest target. Pages that are already staged are reused. */
  async #fetchTarget(job: Job): Promise<void> {
    const { staging, fetch: earlier } = job;
    if (staging === undefined || job.installing || job !== this.#job) return;
    await earlier?.abandon();
    for (const source of this.#sources) source.renew();
    const { hasher, send, fatal, logger } = this.#options;
    const { target } = job;
    if (earlier !== undefined)
      logger.info({ seq: target.seq, root: target.root }, `state transfer goes on for checkpoint ${target.seq}`);
    job.fetch = new Fetch({
      target,
      staging,
      hasher,
      send,
      sources: this.#sources,
      now: () => this.#tick,
      onWrongData: (from, problem) => this.#onWrongData(from, problem),
      onPage: (id, page) => job.difference.compare(target, id, page),
      onDone: (header, plan) => {
        job.installing = true;
        this.#later(() => this.#install(job, target, header, plan));
      },
      onFailed: fatal,
    });
    job.fetch.pump();
  }

  #onWrongData(from: ReplicaId, problem: Rejection): void {
    const { counters, logger } = this.#options;
    count(counters.rejected, problem.code);
    this.#options.incidents?.rejected(from, "state", problem);
    logger.warn(
      { from, code: problem.code },
      `replica ${from} sent wrong data and is not asked again: ${problem.detail}`,
    );
  }

  /**
   * Returns the last of its own blocks that the replica keeps. They may be the only copies, and a replica that missed an
   * epoch or lost its vote log has no certificate for any of them. Backfill replaces those that turn out to be wrong.
   */
  async #lastKept(reason: TransferReason, target: SeqNum): Promise<SeqNum> {
    const { blocks, settled, logWindow } = this.#options;
    const own = Math.min(blocks.head ?? 0, target - 1);
    const certified = Math.min(own, await settled.seq());
    if (blocks.discard === undefined) return seqNum(certified);
    // Blocks this far back were compared with earlier checkpoints.
    return seqNum(reason === "diverged" ? Math.max(certified, own - 2 * logWindow) : own);
  }

  async #install(job: Job, target: StableCheckpoint, header: BlockHeader, plan: FetchPlan): Promise<void> {
    const { state, blocks, executor, execution, input, logger, nowMs, counters, obsolete, accept } = this.#options;
    const { staging, fetch, reason } = job;
    if (staging === undefined || fetch === undefined) return;
    await fetch.abandon();
    const difference = await job.difference.conclude(target, header);
    // A single record switches the state atomically. After a crash, the next start repeats the steps that follow.
    const kept = await this.#lastKept(reason, header.seq);
    await staging.install(plan.tree, header, kept);
    accept();
    await blocks.skip(kept, header.seq);
    executor.reset({ header, hash: target.root });
    execution.resume(header.seq);
    this.#job = undefined;
    this.last = {
      reason,
      seq: header.seq,
      pages: plan.pagesTotal,
      bytes: fetch.bytes,
      milliseconds: Math.round(nowMs() - job.startedMs),
      difference,
    };
    counters.transfers++;
    if (reason === "diverged") counters.repairs++;
    const { pages, bytes, milliseconds } = this.last;
    const what =
      reason === "diverged" ? "REPAIRED: the state matches the stable checkpoint again" : "state transfer done";
    const fields = { seq: header.seq, root: target.root, stateRoot: state.root(), pages, bytes, milliseconds };
    logger.info(fields, `${what}: ${pages} pages differed, and execution resumes after slot ${header.seq}`);
    input({ type: "transferred", stable: target, obsolete: obsolete() });
  }
}

/** Marks the blocks before an installed state as a gap, in case a crash came between installing and marking. */
export async function reconcileBlocks(
  state: Pick<AuthenticatedState, "anchor">,
  blocks: BlockStore,
  hasher: Hasher,
): Promise<void> {
  const { anchor } = state;
  if (anchor === undefined || blocks.gaps.some(({ last }) => last === anchor.header.seq)) return;
  const own = await blocks.get(anchor.header.seq);
  // Backfill has already filled the gap, or at least its upper end.
  if (own !== undefined && blockHash(hasher, own.header) === blockHash(hasher, anchor.header)) return;
  if (blocks.head === undefined) {
    throw new NarsesError(
      "DATA_CORRUPT",
      `the state came from a state transfer, but the block store is empty: ${START_OVER}`,
    );
  }
  await blocks.skip(seqNum(Math.min(anchor.blocksKept, blocks.head)), anchor.header.seq);
}
