/**
 * Queues operations, signs them as bundles with consecutive request ids, and passes the bundles to a courier. A direct
 * client and a page differ only in that courier, and in how they choose a session.
 *
 * If a session ends, the unsent operations continue in a new one.
 */
import { NarsesError, type Bundle, type Operation, type SigningKey } from "@narses/core";
import type { Membership } from "../cluster/membership.ts";
import { checkTimeoutMs, type Limits, type ResolvedOptions, type Timeouts } from "../options.ts";
import { expiryOf, needsPriority, withDate, withDeferrals } from "../submit/attempts.ts";
import { BUNDLE_OVERHEAD_BYTES, fitsOneBundle, loweredLimitsText, operationBytes } from "../submit/bundle-size.ts";
import { BundleTiming } from "../submit/bundle-timing.ts";
import { DeferredOperations } from "../submit/deferred.ts";
import { Outbox, type PackLimits } from "../submit/outbox.ts";
import type { SubmitOptions } from "../submit/submit-options.ts";
import { Unit, type Submission, type Submitted } from "../submit/unit.ts";
import { bundleBytesFor, withSignature } from "../support/signing.ts";
import { SessionIds } from "./session-ids.ts";

/** Takes signed bundles to the cluster, and settles their operations. */
export interface Courier {
  /** The number of bundles in flight. */
  readonly size: number;
  /** The time within which most answers have lately arrived. */
  readonly answerMs: number;
  /** How far the client's clock was behind the time of the last block that answered. */
  readonly clockLagMs: number;
  /** True while the oldest bundle in flight is a priority request. */
  readonly awaitsPriority: boolean;
  /** Submission i receives the result of operation i. */
  send(bundle: Bundle, submissions: readonly Submission[]): void;
  /** Called when a timeout or an abort has ended the wait for an operation. */
  onGivenUp?(reason: unknown): void;
  close(reason: Error): void;
}

/** What a courier reports to its bundler. */
export interface CourierEvents {
  /** A bundle is settled. With `endsSession`, no further bundle may use its session. */
  readonly onCompleted: (bundle: Bundle, endsSession: boolean) => void;
  /** A block has deferred these operations, so they are signed again. */
  readonly onDeferred: (bundle: Bundle, submissions: readonly Submission[]) => void;
}

export interface BundlerOptions extends Pick<ResolvedOptions, "key" | "fifo" | "timers" | "tracer"> {
  readonly timeouts: Pick<Timeouts, "operationMs" | "sessionIdleMs" | "signMs">;
  readonly limits: Omit<Limits, "calls">;
}

export interface BundlerParts<Own extends Courier> {
  readonly membership: Pick<Membership, "cluster" | "codec">;
  readonly options: BundlerOptions;
  /** The number of the first session, if it is chosen already. */
  readonly session: number | undefined;
  readonly courier: (events: CourierEvents) => Own;
  /**
   * Returns the session to go on with. `idle` is the current one, unless that has ended. The signal is aborted when no
   * operation waits any more. Any other failure rejects the operations that wait.
   */
  readonly chooseSession: (idle: number | undefined, signal: AbortSignal) => Promise<number>;
  /** Returns up to how many bytes operations may share a bundle. By default only the cluster limits that. */
  readonly sharedBytesMax?: () => number;
  readonly timeoutError: (submission: Submission, timeoutMs: number) => NarsesError;
}

export class Bundler<Own extends Courier> {
  readonly courier: Own;
  readonly outbox: Outbox = new Outbox();
  readonly #parts: BundlerParts<Own>;
  readonly #options: BundlerOptions;
  readonly #deferred = new DeferredOperations();
  readonly #timing: BundleTiming;
  #session: number | undefined;
  #ids = new SessionIds();
  /** Present while a session is being chosen. No new bundle is sent meanwhile. */
  #choosing: AbortController | undefined;
  #lastUseMs: number;
  /** The operations that wait for an asynchronous signer. No other bundle is made meanwhile, so they keep their ids. */
  #signing: readonly Submission[] | undefined;
  #signerWait = new AbortController();
  #closed: Error | undefined;

  constructor(parts: BundlerParts<Own>) {
    this.#parts = parts;
    this.#options = parts.options;
    this.#session = parts.session;
    this.#lastUseMs = parts.options.timers.now();
    this.#timing = new BundleTiming(parts.options.timers, () => this.#flush());
    this.courier = parts.courier({
      onCompleted: (bundle, endsSession) => this.#onCompleted(bundle, endsSession),
      onDeferred: ({ ridFirst }, submissions) => this.#defer(ridFirst, submissions),
    });
  }

  /** The number of the current session. It is undefined until the next one is chosen. */
  get session(): number | undefined {
    return this.#session;
  }

  get ids(): Pick<SessionIds, "next" | "ackLow"> {
    return this.#ids;
  }

  get signing(): readonly Submission[] | undefined {
    return this.#signing;
  }

  /**
   * Queues operations that must travel in one bundle, and resolves with the outcome of each. They must fit one bundle
   * (see `splitIntoUnits`).
   */
  enqueue(
    operations: readonly Operation[],
    { signal, timeoutMs: wanted }: SubmitOptions,
  ): Promise<readonly PromiseSettledResult<Submitted>[]> {
    const { timers, timeouts, tracer } = this.#options;
    const timeoutMs = checkTimeoutMs("timeoutMs", wanted ?? timeouts.operationMs);
    const refusal: unknown = this.#closed ?? (signal?.aborted === true ? signal.reason : this.#overload(operations));
    if (refusal !== undefined) return Promise.resolve(operations.map(() => ({ status: "rejected", reason: refusal })));
    const unit = new Unit({
      operations,
      timers,
      timeoutMs,
      signal,
      timeoutError: (submission) =>
        withDeferrals(this.#parts.timeoutError(submission, timeoutMs), submission.deferrals),
      onGivenUp: (given, submission) => this.#onGivenUp(given, submission),
      submitting: tracer && { atMs: tracer.nowMs(), caller: tracer.caller?.() },
    });
    this.outbox.add(unit);
    this.#timing.flushSoon();
    return unit.settled;
  }

  /** Chooses the next session now, if the last one has ended. Otherwise that waits for the next operation. */
  replaceEndedSession(): void {
    if (this.#session === undefined && this.#choosing === undefined) this.#choose();
  }

  /** Rejects the units that no longer fit a bundle, because they would block the queue. */
  onEpoch(): void {
    const { parameters } = this.#parts.membership.cluster;
    const text = `the operation was not sent, because ${loweredLimitsText(parameters)}; submit it again in smaller parts`;
    const fits = (operations: readonly Operation[]): boolean => fitsOneBundle(operations, parameters);
    const deferred = this.#deferred.groups.filter((group) => !fits(group.map(({ operation }) => operation)));
    for (const submission of [...deferred.flat(), ...this.outbox.removeUnless(fits)])
      submission.reject(new NarsesError("REQUEST_TOO_LARGE", text, { sent: false }));
    this.#timing.flushSoon();
  }

  close(reason: Error): void {
    this.#closed ??= reason;
    this.#rejectWaiting(reason);
    this.#timing.endHold();
    this.#signerWait.abort(reason);
    this.#choosing?.abort(reason);
    this.courier.close(reason);
  }

  get #isAwaited(): boolean {
    return this.outbox.operations > 0 || this.#deferred.groups.some((group) => group.some(({ settled }) => !settled));
  }

  #rejectWaiting(reason: unknown): void {
    for (const submission of [...this.#deferred.groups.flat(), ...this.outbox.drain()]) submission.reject(reason);
  }

  #onGivenUp(unit: Unit, submission: Submission): void {
    this.outbox.forget(unit, submission);
    if (this.#signing?.every(({ settled }) => settled) === true) this.#signerWait.abort();
    const { reason } = submission;
    if (this.#choosing !== undefined && !this.#isAwaited) this.#choosing.abort(reason);
    this.courier.onGivenUp?.(reason);
  }

  #onCompleted({ session, ridFirst, operationCount }: Bundle, endsSession: boolean): void {
    this.#lastUseMs = this.#options.timers.now();
    if (session === this.#session) {
      if (endsSession) this.#session = undefined;
      else this.#ids.answered(ridFirst, operationCount);
    }
    if (this.outbox.operations > 0 || !this.#deferred.isEmpty) this.#timing.flushSoon();
  }

  #defer(ridFirst: number, submissions: readonly Submission[]): void {
    const nowMs = this.#options.timers.now();
    for (const submission of submissions) {
      submission.deferrals++;
      const expired = expiryOf(this.#parts.membership.cluster, submission.operation, nowMs - submission.startedMs);
      if (expired !== undefined) submission.reject(expired);
    }
    this.#deferred.add(ridFirst, submissions);
    this.#timing.flushSoon();
  }

  #overload(operations: readonly Operation[]): NarsesError | undefined {
    const { queuedOperations, queuedBytes } = this.#options.limits;
    const { outbox } = this;
    const bytes = operations.reduce((sum, operation) => sum + operation.payload.length, outbox.bytes);
    if (outbox.operations + operations.length <= queuedOperations && bytes <= queuedBytes) return undefined;
    const message =
      `${outbox.operations} operations with ${outbox.bytes} bytes are queued, and the limits are ` +
      `${queuedOperations} operations and ${queuedBytes} bytes; submit again when some are answered`;
    return new NarsesError("OVERLOADED", message, { queuedOperations, queuedBytes });
  }

  #choose(): void {
    const choosing = new AbortController();
    this.#choosing = choosing;
    const use = (session: number): void => {
      if (session !== this.#session) this.#ids = new SessionIds();
      this.#session = session;
      this.#lastUseMs = this.#options.timers.now();
    };
    void this.#parts
      .chooseSession(this.#session, choosing.signal)
      .then(use, (error: unknown) => choosing.signal.aborted || this.#rejectWaiting(error))
      .finally(() => {
        this.#choosing = undefined;
        this.#timing.flushSoon();
      });
  }

  #flush(): void {
    if (this.#choosing !== undefined || this.#signing !== undefined || this.#closed !== undefined) return;
    if (!this.#isAwaited) return;
    const { size } = this.courier;
    if (this.#deferred.isCollecting) {
      if (size > 0) return;
      this.#deferred.release();
    }
    const { timers, timeouts } = this.#options;
    // Operations that are sent into an evicted session end in doubt.
    const isIdle = size === 0 && timers.now() - this.#lastUseMs > timeouts.sessionIdleMs;
    if (this.#session === undefined || isIdle) this.#choose();
    else this.#sendBundles(this.#session);
  }

  #sendBundles(session: number): void {
    const { membership, sharedBytesMax } = this.#parts;
    const { parameters } = membership.cluster;
    const { key, fifo, limits: own } = this.#options;
    const { courier } = this;
    const bytesMax = bundleBytesFor(key, parameters) - BUNDLE_OVERHEAD_BYTES;
    const window = Math.min(own.outstanding, parameters.sessionWindow);
    while (courier.size < own.bundlesInFlight && this.#signing === undefined) {
      // A later FIFO bundle would pass the priority request in its line, and be refused again and again.
      if (fifo && courier.awaitsPriority) return;
      const limits = {
        operationsMax: Math.min(parameters.bundleOperationsMax, window - this.#ids.outstanding),
        bytesMax,
        sharedBytesMax: Math.min(bytesMax, sharedBytesMax?.() ?? Infinity),
        bytesOf: operationBytes,
      };
      const mayHold = courier.size > 0 && this.#deferred.isEmpty;
      if (mayHold && this.#timing.holds(this.outbox, limits)) return;
      const submissions = this.#deferred.take(limits) ?? this.#takeQueued(limits);
      if (submissions.length === 0) return;
      this.#timing.endHold();
      this.#signAndSend(session, submissions);
    }
  }

  /**
   * In a long queue, operations that would time out before their answer leave only while the client is otherwise idle.
   * An overloaded client would else send nothing but those, and the cluster would work for nobody.
   */
  #takeQueued(limits: PackLimits): readonly Submission[] {
    const { outbox, courier } = this;
    const isLong = outbox.operations > this.#parts.membership.cluster.parameters.bundleOperationsMax;
    if (this.#options.fifo || !isLong) return outbox.take(limits);
    const timely = outbox.take(limits, courier.answerMs);
    return timely.length > 0 || courier.size > 0 ? timely : outbox.take(limits);
  }

  /** Signing can fail, because the key may live outside this process. That uses no request id. */
  #signAndSend(session: number, submissions: readonly Submission[]): void {
    const { key, fifo, timers, timeouts } = this.#options;
    const { signal } = this.#signerWait;
    const { membership } = this.#parts;
    const { cluster } = membership;
    const { clockLagMs, size } = this.courier;
    const operations = submissions.map(({ operation, startedMs }) =>
      withDate(cluster, operation, startedMs + clockLagMs),
    );
    // Only the first bundle after a deferral may ask for priority. It acknowledges all earlier ones, so nothing can
    // hold it back.
    const claimsTurn = size === 0 && needsPriority(cluster, submissions[0]?.deferrals ?? 0);
    const { next: ridFirst, ackLow } = this.#ids;
    const make = (ready: SigningKey): Bundle =>
      membership.codec.makeBundle({ session, ridFirst, ackLow, fifo, claimsTurn, operations, key: ready });
    const fail = (error: unknown): void => {
      for (const submission of submissions) submission.reject(error);
    };
    const send = (bundle: Bundle): void => {
      if (signal.aborted) return fail(signal.reason);
      // The session was evicted meanwhile, so the operations are signed again for the next one.
      if (session !== this.#session) return this.#deferred.add(bundle.ridFirst, submissions);
      this.#ids.take(submissions.length);
      this.courier.send(bundle, submissions);
    };
    let signed: Bundle | Promise<Bundle>;
    try {
      signed = withSignature(key, make, { timers, timeouts, signal });
    } catch (error) {
      return fail(error);
    }
    if (!(signed instanceof Promise)) return send(signed);
    this.#signing = submissions;
    void signed.then(send, fail).finally(() => {
      this.#signing = undefined;
      this.#signerWait = new AbortController();
      this.#timing.flushSoon();
    });
  }
}
