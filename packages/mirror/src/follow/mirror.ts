/** A mirror on ports. It opens no files or sockets, so the simulator runs the same code as a real process. */
import { NarsesError, type Application, type Logger, type QueryContext } from "@narses/core";
import {
  LiveAnswers,
  Signal,
  type AppClient,
  type LiveAnswer,
  type SubmitOptions,
  type Submitted,
  type Timers,
} from "@narses/client";
import type { AuthenticatedState } from "@narses/storage/portable";
import { Deliveries, MIRROR_HOLD_MS_MAX, type ListenerScope } from "./deliveries.ts";
import { Follower, type FollowerOptions } from "./follower.ts";
import { Freshness } from "./freshness.ts";
import { bytesOfBlock, CALL_BYTES, lazyBlock } from "./lazy-block.ts";
import type { LocalChain } from "./local-chain.ts";
import type { Mirror, MirrorAnswer, MirrorListeners, MirrorQueryOptions } from "./mirror-api.ts";
import type { TimeLimit } from "../live/answerer.ts";
import { Readers } from "../live/readers.ts";

const TIMEOUT_MS_DEFAULT = 30_000;
/** The most queries and submissions that may wait for the mirror. Further ones fail with OVERLOADED. */
export const MIRROR_WAITS_MAX = 65_536;
/** A closing mirror waits this long for its listeners. It then saves nothing, and the next start repeats their blocks. */
const MIRROR_CLOSE_MS_MAX = 10_000;
/** A starting mirror lets its listeners work through the missed blocks for this long. It then runs ahead of them. */
const MIRROR_START_HOLD_MS_MAX = 300_000;

export interface MirrorParts extends MirrorListeners, Pick<FollowerOptions, "onExecuted"> {
  /** The mirror closes the client and the state. */
  readonly client: AppClient;
  readonly state: AuthenticatedState;
  readonly app: Application;
  readonly timers: Timers;
  readonly logger: Logger;
  /** Rewrites the error that stops the mirror, for example to name its directory. */
  readonly explain?: (error: Error) => Error;
  /** Returns an empty state in place of a damaged one, which is closed. Without this, damage stops the mirror. */
  readonly rebuild?: (damage: NarsesError) => Promise<AuthenticatedState>;
  /** Lets the mirror see that a listener waits for it. Without this, such a listener is delayed. */
  readonly scope?: ListenerScope;
  /** Ends a live question that runs for too long. Without this, only its work is bounded. */
  readonly within?: TimeLimit | undefined;
}

/** A caller that waits for the state to reach `seq`. It is Infinity until the state is known to be fresh. */
interface Waiter {
  seq: number;
  /** A submission has its result already, and has no time limit. */
  readonly isSubmission: boolean;
  /** Whether listeners have held this caller back. Once it is overdue, it no longer waits for them. */
  hold: "none" | "held" | "overdue";
  readonly beginHold: () => void;
  readonly proceed: () => void;
  readonly fail: (error: unknown) => void;
}

type Listener<Name extends keyof MirrorListeners> = NonNullable<MirrorListeners[Name]>;

function checked(options: MirrorQueryOptions): MirrorQueryOptions {
  const { consistency = "linearizable" } = options;
  if (consistency === "linearizable" || consistency === "local") return options;
  throw new TypeError(`consistency must be "linearizable" or "local", got ${JSON.stringify(consistency)}`);
}

/** An application may use this code too, but only a store names a path. */
const isStoreDamage = (error: unknown): error is NarsesError =>
  error instanceof NarsesError && error.code === "DATA_CORRUPT" && error.data["path"] !== undefined;

export class RunningMirror implements Mirror {
  readonly client: AppClient;
  readonly stopped: Promise<Error | undefined>;
  /** Answers live questions, and the questions of a gateway's users. */
  readonly readers: Readers;
  readonly #parts: MirrorParts;
  #state: AuthenticatedState;
  #follower: Follower;
  readonly #freshness: Freshness;
  readonly #deliveries: Deliveries;
  readonly #changed: Signal;
  readonly #waiters = new Set<Waiter>();
  readonly #blockListeners = new Set<Listener<"onBlock">>();
  readonly #resetListeners = new Set<Listener<"onReset">>();
  readonly #closed = new NarsesError("CLOSED", "the mirror was closed; call follow to get a new one");
  #failure: Error | undefined;
  #seq: number;

  constructor(parts: MirrorParts) {
    const { client, timers } = parts;
    this.#parts = parts;
    this.client = client;
    this.#seq = parts.state.durableSeq;
    if (parts.onBlock !== undefined) this.onBlock(parts.onBlock);
    if (parts.onReset !== undefined) this.onReset(parts.onReset);
    this.#changed = new Signal(timers);
    this.#deliveries = new Deliveries({
      timers,
      scope: parts.scope,
      onChange: () => this.#onProgress(),
      onFailure: (error) => this.#stopServing(error instanceof Error ? error : new Error(String(error))),
    });
    this.#freshness = new Freshness({
      client,
      timers,
      executedSeq: () => this.#follower.chain?.head.header.seq ?? -1,
      hasEnded: (epoch) => this.#follower.chain?.hasEnded(epoch) ?? true,
    });
    this.readers = new Readers({
      ...parts,
      epochs: client.epochs,
      mirror: this,
      use: (use) => this.#use(use),
      stop: (reason) => this.#stopServing(reason),
    });
    this.#state = parts.state;
    this.#follower = this.#createFollower(0);
    this.stopped = this.#follow().catch((error: unknown) => this.#end(error));
  }

  async #follow(): Promise<never> {
    const { rebuild } = this.#parts;
    for (;;) {
      const error: unknown = await this.#follower.run().catch((reason: unknown) => reason);
      if (this.#failure !== undefined || rebuild === undefined || !isStoreDamage(error)) throw error;
      this.#follower.abandon(error);
      await this.#state.close().catch(() => undefined);
      this.#state = await rebuild(error);
      if (this.#failure !== undefined) throw error;
      const { progress } = this.#follower;
      this.#follower = this.#createFollower(this.#seq);
      this.#follower.progress = progress;
    }
  }

  #createFollower(seenSeq: number): Follower {
    return new Follower({
      ...this.#parts,
      state: this.#state,
      seenSeq,
      onWrite: (key) => this.readers.onWrite(key),
      onBlock: (agreed) => {
        this.#seq = agreed.block.header.seq;
        this.readers.onBlock(agreed.block);
        if (this.#blockListeners.size === 0) return;
        const [decoded, bytes] = [lazyBlock(agreed), bytesOfBlock(agreed)];
        for (const listener of [...this.#blockListeners]) this.#deliveries.deliver("block", listener, decoded, bytes);
      },
      onReset: (seq) => {
        this.#seq = seq;
        this.readers.onReset();
        for (const listener of [...this.#resetListeners])
          this.#deliveries.deliver("reset", listener, { seq }, CALL_BYTES);
      },
      maySkipBlocks: () => this.#blockListeners.size === 0 || this.#resetListeners.size > 0,
      onProgress: () => this.#onProgress(),
      isDelivered: () => this.#deliveries.isDone,
      waitForListeners: () => this.#waitForListeners(),
    });
  }

  get seq(): number {
    return this.#seq;
  }

  async query(question: unknown, options: MirrorQueryOptions = {}): Promise<MirrorAnswer> {
    const { id: client, publicKey } = this.client;
    const answer = (chain: LocalChain): unknown => chain.query(question, { client, publicKey });
    return this.when(checked(options), () => ({ result: this.#use(answer), seq: this.#seq }));
  }

  live(question: unknown, listener: (answer: LiveAnswer) => unknown): () => void {
    const asker = { publicKey: this.client.publicKey, isForwarded: false };
    // Each question has its own stream, whose questions therefore never change.
    const answers = new LiveAnswers((asking, signal) => {
      const asked = asking.questions();
      const request = { ...asker, questions: asked.map(({ payload }) => payload) };
      return this.readers.stream(request, (update) => asking.take(new Map(asked.entries()), update), signal);
    }, this.#parts.timers);
    return answers.add(question, listener);
  }

  async sync(options: MirrorQueryOptions = {}): Promise<void> {
    return this.when(checked(options), () => undefined);
  }

  read<T>(read: (context: QueryContext) => T): T {
    return this.#use((chain) => chain.read(read));
  }

  /** Like `read`, but with the whole state, which also holds the timers. */
  readState<T>(read: (reading: ReturnType<LocalChain["reading"]>) => T): T {
    return this.#use((chain) => read(chain.reading()));
  }

  hold(): ReturnType<LocalChain["hold"]> {
    const [own, held] = this.#use((chain) => [chain, chain.hold()] as const);
    return {
      ...held,
      read: (read) =>
        this.#use((chain) => {
          if (chain === own) return held.read(read);
          throw new NarsesError("UNAVAILABLE", "a snapshot has replaced the state of this read; read again");
        }),
    };
  }

  /** Reads the state, and gives it up if it turns out to be damaged. */
  #use<T>(use: (chain: LocalChain) => T): T {
    if (this.#failure !== undefined) throw this.#failure;
    const { chain } = this.#follower;
    if (chain === undefined)
      throw new NarsesError("UNAVAILABLE", "the mirror is installing a snapshot; call sync, and then read again");
    try {
      return use(chain);
    } catch (error) {
      if (!(error instanceof NarsesError) || error.code !== "DATA_CORRUPT") throw error;
      if (this.#parts.rebuild !== undefined && isStoreDamage(error)) {
        this.#follower.abandon(error);
        const message = "the mirror's state is damaged, and is being rebuilt; call sync, and then read again";
        throw new NarsesError("UNAVAILABLE", message, {}, { cause: error });
      }
      this.#stopServing(this.#parts.explain?.(error) ?? error);
      throw this.#failure;
    }
  }

  async submit(operation: unknown, options: SubmitOptions = {}): Promise<Submitted> {
    if (this.#failure !== undefined) throw this.#failure;
    const submitted = await this.client.submit(operation, options);
    // The operation has happened, so a timeout now would only hide its result.
    return this.#when<Submitted | Promise<Submitted>>(
      {
        consistency: "local",
        atLeastSeq: submitted.seq,
        timeoutMs: Infinity,
        ...(options.signal && { signal: options.signal }),
      },
      () => this.readers.whenServed()?.then(() => submitted) ?? submitted,
      "submission",
    );
  }

  /** Resolves with the value of `read`, which is called while the state is as the options require. */
  when<T>(options: MirrorQueryOptions, read: () => T): Promise<T> {
    return this.#when(options, read, "read");
  }

  #when<T>(
    { consistency, atLeastSeq = 0, timeoutMs = TIMEOUT_MS_DEFAULT, signal }: MirrorQueryOptions,
    read: () => T,
    purpose: "read" | "submission" | "start",
  ): Promise<T> {
    const { timers } = this.#parts;
    return new Promise<T>((resolve, reject) => {
      signal?.throwIfAborted();
      if (this.#failure !== undefined) throw this.#failure;
      if (this.#waiters.size >= MIRROR_WAITS_MAX) {
        throw new NarsesError("OVERLOADED", `${MIRROR_WAITS_MAX} calls are waiting for the mirror; try again later`);
      }
      const cleanUps: (() => void)[] = [() => this.#waiters.delete(waiter)];
      const settle = (outcome: () => T): void => {
        for (const cleanUp of cleanUps) cleanUp();
        try {
          resolve(outcome());
        } catch (error) {
          reject(error);
        }
      };
      const fail = (error: unknown): void => {
        for (const cleanUp of cleanUps) cleanUp();
        reject(error);
      };
      // Many short calls add up, so each caller has its own limit. It leaves the mirror time to catch up.
      const beginHold = (): void => {
        waiter.hold = "held";
        const holdMs = Math.min(timeoutMs / 2, purpose === "start" ? MIRROR_START_HOLD_MS_MAX : MIRROR_HOLD_MS_MAX);
        const timer = timers.set(holdMs, () => {
          waiter.hold = "overdue";
          this.#serve(waiter);
          this.#changed.notify();
        });
        cleanUps.push(() => timers.clear(timer));
      };
      const waiter: Waiter = {
        seq: consistency === "local" ? atLeastSeq : Infinity,
        isSubmission: purpose === "submission",
        hold: "none",
        beginHold,
        proceed: () => settle(read),
        fail,
      };
      const isListener = this.#deliveries.caller !== undefined;
      if (this.#isReached(waiter, isListener)) return waiter.proceed();
      this.#waiters.add(waiter);
      if (isListener) this.#deliveries.release();
      if (this.#deliveries.isHolding) beginHold();
      this.#changed.notify();
      if (timeoutMs !== Infinity) {
        const timer = timers.set(timeoutMs, () => fail(this.#timedOut(timeoutMs, atLeastSeq)));
        cleanUps.push(() => timers.clear(timer));
      }
      const abort = (): void => fail(signal?.reason);
      signal?.addEventListener("abort", abort);
      cleanUps.push(() => signal?.removeEventListener("abort", abort));
      if (consistency === "local") return;
      const onFresh = (): void => {
        waiter.seq = atLeastSeq;
        if (this.#isReached(waiter)) waiter.proceed();
      };
      cleanUps.push(this.#freshness.whenFresh(onFresh));
    });
  }

  /** Like `when`, but the time limit starts again for as long as the mirror makes progress. */
  async whenCaughtUp<T>(options: MirrorQueryOptions, read: () => T): Promise<T> {
    for (;;) {
      const { progress } = this.#follower;
      try {
        return await this.#when(options, read, "start");
      } catch (error) {
        const isAdvancing = this.#follower.isInstalling || this.#follower.progress > progress;
        if (!isAdvancing || this.#failure !== undefined || options.signal?.aborted === true) throw error;
        if (!(error instanceof NarsesError) || error.code !== "TIMEOUT") throw error;
      }
    }
  }

  onBlock(listener: Listener<"onBlock">): () => void {
    this.#blockListeners.add(listener);
    return () => void this.#blockListeners.delete(listener);
  }

  onReset(listener: Listener<"onReset">): () => void {
    this.#resetListeners.add(listener);
    return () => void this.#resetListeners.delete(listener);
  }

  async close(): Promise<void> {
    this.#deliveries.excuseCaller();
    this.#stopServing(this.#closed);
    await this.client.close(); // This ends the calls of a snapshot that is being fetched.
    await this.stopped;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** The mirror runs ahead of its listeners only for a caller that is overdue, or that one of them may be waiting for. */
  async #waitForListeners(): Promise<void> {
    const deliveries = this.#deliveries;
    const mayRunAhead = (): boolean => !deliveries.isFull && [...this.#waiters].some((waiter) => !this.#isHeld(waiter));
    while (this.#failure === undefined && !deliveries.isDone && !mayRunAhead())
      await this.#changed.wait(TIMEOUT_MS_DEFAULT);
  }

  #isHeld({ hold }: Waiter): boolean {
    return this.#deliveries.isHolding && hold !== "overdue";
  }

  #isReached(waiter: Waiter, isListener = false): boolean {
    if (this.#isHeld(waiter) && !isListener) return false;
    if (this.#deliveries.isFull && waiter.isSubmission) return true;
    return waiter.seq <= (this.#follower.chain?.head.header.seq ?? -1);
  }

  #serve(waiter: Waiter): void {
    if (this.#isReached(waiter)) waiter.proceed();
    else if (this.#deliveries.isHolding && waiter.hold === "none") waiter.beginHold();
  }

  #onProgress(): void {
    for (const waiter of this.#waiters) this.#serve(waiter);
    this.#freshness.onProgress();
    this.#changed.notify();
  }

  #timedOut(timeoutMs: number, atLeastSeq: number): NarsesError {
    const { connected, missing } = this.client.status();
    const reach = `it is at block ${this.#seq} and reaches ${connected.length} of ${connected.length + missing.length} replicas`;
    const goal = atLeastSeq > this.#seq ? `did not reach block ${atLeastSeq}` : "was not up to date";
    const isHeldUp = this.#deliveries.isHolding || this.#deliveries.isFull;
    const cause = isHeldUp ? "a listener has not finished" : (this.#follower.obstacle ?? reach);
    const message = `the mirror ${goal} within ${timeoutMs} ms: ${cause}`;
    return new NarsesError("TIMEOUT", `${message}. Check the cluster with \`status\``, { seq: this.#seq, connected });
  }

  #stopServing(reason: Error): void {
    this.#failure ??= reason;
    this.#follower.stop(this.#failure);
    for (const waiter of this.#waiters) waiter.fail(this.#failure);
    this.readers.failAll(this.#failure);
    this.#freshness.onProgress();
    this.#changed.notify();
  }

  async #end(cause: unknown): Promise<Error | undefined> {
    const { timers, logger, explain = (error: Error): Error => error } = this.#parts;
    this.#stopServing(explain(cause instanceof Error ? cause : new Error(String(cause))));
    let failure = this.#failure === this.#closed ? undefined : this.#failure;
    await this.client.close();
    const deliveries = this.#deliveries;
    const deadlineMs = timers.now() + MIRROR_CLOSE_MS_MAX;
    while (failure === undefined && !deliveries.isDone && !deliveries.hasFailed && timers.now() < deadlineMs)
      await this.#changed.wait(deadlineMs - timers.now());
    const isDelivered = deliveries.isDone;
    deliveries.end();
    if (failure === undefined && !isDelivered)
      logger.warn({}, "a listener did not finish before the mirror closed, so the next start repeats its blocks");
    try {
      if (failure === undefined && isDelivered) await this.#follower.chain?.flush();
    } catch (error) {
      failure = error as Error;
    }
    await this.#state.close().catch(() => undefined); // A store that fails here has already failed the mirror.
    if (failure !== undefined) logger.error({}, `the mirror has stopped: ${failure.message}`);
    return failure;
  }
}
