/**
 * Queues operations, signs them as bundles with consecutive request ids, and passes the bundles to the dispatcher.
 *
 * If the cluster evicts the session, the unsent operations continue in a new session. Operations that were sent and not
 * answered fail with IN_DOUBT.
 */
import {
  NarsesError,
  type Bundle,
  type Digest,
  type Operation,
  type Rejection,
  type ReplicaId,
  type Reply,
  type SeqNum,
  type SigningKey,
} from "@narses/core";
import { expiryOf, needsPriority, withDate, withDeferrals } from "../submit/attempts.ts";
import { BUNDLE_OVERHEAD_BYTES, fitsOneBundle, loweredLimitsText, operationBytes } from "../submit/bundle-size.ts";
import { BundleTiming } from "../submit/bundle-timing.ts";
import { DeferredOperations } from "../submit/deferred.ts";
import { Dispatcher } from "../submit/dispatcher.ts";
import { answerMissing } from "../submit/flight.ts";
import { Forwarding } from "../submit/forwarding.ts";
import type { Links } from "../connection/links.ts";
import type { Membership } from "../cluster/membership.ts";
import { checkTimeoutMs, type ResolvedOptions } from "../options.ts";
import { Outbox, type PackLimits } from "../submit/outbox.ts";
import { chooseSession, isEvicted, randomPart, type SessionAnswer } from "./session-choice.ts";
import { SessionIds } from "./session-ids.ts";
import { bundleBytesFor, withSignature } from "../support/signing.ts";
import { listed } from "../support/text.ts";
import { Unit, type Submission, type Submitted } from "../submit/unit.ts";
import type { SubmitOptions } from "../submit/submit-options.ts";

export interface SessionOptions {
  readonly membership: Membership;
  readonly links: Links;
  readonly options: ResolvedOptions;
  /** Number of the first session. */
  readonly session: number;
  /**
   * Asks the replicas for their progress, and whether `session` is open. Rejects on a timeout or when the client is
   * closed.
   */
  readonly ask: (session: number | undefined, timeoutMs: number) => Promise<readonly SessionAnswer[]>;
  readonly onForged: (from: ReplicaId, reason: Rejection) => void;
}

/** The state of a client's session, as part of its status. */
export interface SessionStatus {
  /** The view that f + 1 replicas have reached according to their replies. It is only a hint. */
  readonly view: number;
  /** The primary of `view`, to which the client sends first. */
  readonly primary: ReplicaId;
  /** Number of the current session. */
  readonly session: number;
  /** The request id of the next operation that is sent. */
  readonly nextRid: number;
  /** Every request id up to this one is answered. */
  readonly ackLow: number;
  /** The number of bundles that are sent and unanswered. */
  readonly bundlesInFlight: number;
  /** The number of operations in those bundles. */
  readonly operationsInFlight: number;
  /** The age of the oldest unanswered bundle, or 0 if nothing is in flight. */
  readonly oldestInFlightMs: number;
  /** The number of operations that wait to be sent. */
  readonly queuedOperations: number;
  /** The payload bytes of those operations. */
  readonly queuedBytes: number;
  /** The total number of retransmissions since the client connected. */
  readonly retransmissions: number;
}

/** The session number while a new session is being chosen. No bundle has this number. */
const NO_SESSION = -1;

export class Session {
  readonly #membership: Membership;
  readonly #links: Links;
  readonly #options: ResolvedOptions;
  readonly #ask: SessionOptions["ask"];
  readonly #outbox = new Outbox();
  readonly #deferred = new DeferredOperations();
  readonly #dispatcher: Dispatcher;
  readonly #forwarding: Forwarding;
  readonly #timing: BundleTiming;
  #session: number;
  #ids = new SessionIds();
  /** True while the client asks the replicas which session to use. No new bundle is sent meanwhile. */
  #asking = false;
  #lastUseMs: number;
  /** The operations that wait for an asynchronous signer. No other bundle is made meanwhile, so they keep their ids. */
  #signing: readonly Submission[] | undefined;
  #signerWait = new AbortController();
  #closed: Error | undefined;

  constructor({ membership, links, options, session, ask, onForged }: SessionOptions) {
    this.#membership = membership;
    this.#links = links;
    this.#options = options;
    this.#session = session;
    this.#ask = ask;
    this.#lastUseMs = options.timers.now();
    this.#timing = new BundleTiming(options.timers, () => this.#flush());
    this.#forwarding = new Forwarding({ membership, links, options, onForged });
    this.#dispatcher = new Dispatcher({
      membership,
      links,
      options,
      onForged,
      onDeferred: ({ ridFirst }, submissions) => this.#defer(ridFirst, submissions),
      onCompleted: ({ session: of, ridFirst, operationCount }, evicted) => {
        this.#lastUseMs = options.timers.now();
        if (of === this.#session) {
          if (evicted) this.#replace();
          else this.#ids.answered(ridFirst, operationCount);
        }
        this.#timing.flushSoon();
      },
    });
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
      timeoutError: (submission) => withDeferrals(this.#timeoutError(submission, timeoutMs), submission.deferrals),
      onGivenUp: (given, submission) => {
        this.#outbox.forget(given, submission);
        if (this.#signing?.every(({ settled }) => settled) === true) this.#signerWait.abort();
      },
      submitting: tracer && { atMs: tracer.nowMs(), caller: tracer.caller?.() },
    });
    this.#outbox.add(unit);
    this.#timing.flushSoon();
    return unit.settled;
  }

  /** Submits a bundle that another client signed, and resolves with the outcome of each operation. */
  forward(bundle: Uint8Array, options: SubmitOptions): Promise<readonly PromiseSettledResult<Submitted>[]> {
    return this.#forwarding.carry(bundle, options);
  }

  /** Returns true if the frame is a reply to a settled bundle, so that it need not be decoded. */
  isLate(from: ReplicaId, frame: Uint8Array): boolean {
    return this.#dispatcher.isLate(from, frame) || this.#forwarding.isLate(from, frame);
  }

  /**
   * Handles a reply, and returns the reason if the reply is rejected.
   * @throws InvariantViolation if certified answers contradict each other.
   */
  onReply(from: ReplicaId, reply: Reply): Rejection | undefined {
    return this.#carrierOf(reply.bundleDigest).onReply(from, reply);
  }

  /**
   * Handles a replica's report that it executed a bundle whose block it does not hold.
   * @throws InvariantViolation if certified answers contradict each other.
   */
  onExecuted(from: ReplicaId, bundleDigest: Digest, seq: SeqNum, leafIndex: number): void {
    this.#carrierOf(bundleDigest).onExecuted(from, bundleDigest, seq, leafIndex);
  }

  onRefused(from: ReplicaId, bundleDigest: Digest, code: string, detail: string): void {
    this.#carrierOf(bundleDigest).onRefused(from, bundleDigest, code, detail);
  }

  onConnected(replica: ReplicaId): void {
    this.#dispatcher.onConnected(replica);
    this.#forwarding.onConnected(replica);
  }

  onDisconnected(replica: ReplicaId): void {
    this.#dispatcher.onDisconnected(replica);
  }

  onEpoch(): void {
    // A unit that no longer fits a bundle would block the queue.
    const { parameters } = this.#membership.cluster;
    const text = `the operation was not sent, because ${loweredLimitsText(parameters)}; submit it again in smaller parts`;
    const fits = (operations: readonly Operation[]): boolean => fitsOneBundle(operations, parameters);
    const deferred = this.#deferred.groups.filter((group) => !fits(group.map(({ operation }) => operation)));
    for (const submission of [...deferred.flat(), ...this.#outbox.removeUnless(fits)])
      submission.reject(new NarsesError("REQUEST_TOO_LARGE", text, { sent: false }));
    this.#dispatcher.onEpoch();
    this.#forwarding.onEpoch();
    this.#timing.flushSoon();
  }

  close(reason: Error): void {
    this.#closed ??= reason;
    for (const submission of [...this.#deferred.groups.flat(), ...this.#outbox.drain()]) submission.reject(reason);
    this.#timing.endHold();
    this.#signerWait.abort(reason);
    this.#dispatcher.close(reason);
    this.#forwarding.close(reason);
  }

  status(): SessionStatus {
    const { flights, view, primary, retransmissions } = this.#dispatcher;
    const now = this.#options.timers.now();
    return {
      view,
      primary,
      session: this.#session,
      nextRid: this.#ids.next,
      ackLow: this.#ids.ackLow,
      bundlesInFlight: flights.length,
      operationsInFlight: flights.reduce((sum, flight) => sum + flight.submissions.length, 0),
      oldestInFlightMs: flights.reduce((oldest, flight) => Math.max(oldest, now - flight.sentAtMs), 0),
      queuedOperations: this.#outbox.operations,
      queuedBytes: this.#outbox.bytes,
      retransmissions,
    };
  }

  #defer(ridFirst: number, submissions: readonly Submission[]): void {
    const nowMs = this.#options.timers.now();
    for (const submission of submissions) {
      submission.deferrals++;
      const expired = expiryOf(this.#membership.cluster, submission.operation, nowMs - submission.startedMs);
      if (expired !== undefined) submission.reject(expired);
    }
    this.#deferred.add(ridFirst, submissions);
  }

  #carrierOf(bundleDigest: Digest): Dispatcher | Forwarding {
    return this.#forwarding.knows(bundleDigest) ? this.#forwarding : this.#dispatcher;
  }

  #overload(operations: readonly Operation[]): NarsesError | undefined {
    const { queuedOperations, queuedBytes } = this.#options.limits;
    const bytes = operations.reduce((sum, operation) => sum + operation.payload.length, this.#outbox.bytes);
    if (this.#outbox.operations + operations.length <= queuedOperations && bytes <= queuedBytes) return undefined;
    const waiting = `${this.#outbox.operations} operations with ${this.#outbox.bytes} bytes are queued`;
    return new NarsesError(
      "OVERLOADED",
      `${waiting}, and the limits are ${queuedOperations} operations and ` +
        `${queuedBytes} bytes; submit again when some are answered`,
      {
        queuedOperations,
        queuedBytes,
      },
    );
  }

  /** Replaces the evicted session. Its other bundles in flight get their own EVICTED answers. */
  #replace(): void {
    const evicted = this.#session;
    this.#session = NO_SESSION;
    this.#wait(this.#ask(undefined, Number.POSITIVE_INFINITY), (answers) => {
      this.#use(answers);
      this.#options.logger.warn(
        { evicted, session: this.#session },
        "the cluster has evicted this client's session; the client continues in a new session",
      );
    });
  }

  /**
   * Checks that an idle session is still open, because operations sent into an evicted session end in doubt. If the
   * replicas do not answer in time, the client keeps the session.
   */
  #confirm(): void {
    this.#wait(this.#ask(this.#session, this.#options.timeouts.retransmitMs), (answers) => {
      if (isEvicted(answers, this.#membership.quorums)) this.#use(answers);
    });
  }

  #use(answers: readonly SessionAnswer[]): void {
    this.#session = chooseSession(answers, this.#membership.quorums, randomPart());
    this.#ids = new SessionIds();
  }

  #wait(asked: Promise<readonly SessionAnswer[]>, then: (answers: readonly SessionAnswer[]) => void): void {
    this.#asking = true;
    asked
      .then(then)
      .catch((error: unknown) =>
        this.#options.logger.debug({ error: String(error) }, "the replicas did not report their progress"),
      )
      .finally(() => {
        this.#asking = false;
        this.#lastUseMs = this.#options.timers.now();
        this.#timing.flushSoon();
      });
  }

  #flush(): void {
    if (this.#asking || this.#signing !== undefined || this.#closed !== undefined) return;
    if (this.#outbox.operations === 0 && this.#deferred.isEmpty) return;
    if (this.#deferred.isCollecting) {
      if (this.#dispatcher.size > 0) return;
      this.#deferred.release();
    }
    if (
      this.#dispatcher.size === 0 &&
      this.#options.timers.now() - this.#lastUseMs > this.#options.timeouts.sessionIdleMs
    )
      return this.#confirm();
    this.#sendBundles();
  }

  #sendBundles(): void {
    const { parameters } = this.#membership.cluster;
    const { bundlesInFlight, outstanding } = this.#options.limits;
    while (this.#dispatcher.size < bundlesInFlight && this.#signing === undefined) {
      // A later FIFO bundle would pass the priority request in its line, and be refused again and again.
      if (this.#options.fifo && this.#dispatcher.flights[0]?.bundle.claimsTurn === true) return;
      const limits = {
        operationsMax: Math.min(parameters.bundleOperationsMax, outstanding - this.#ids.outstanding),
        bytesMax: bundleBytesFor(this.#options.key, parameters) - BUNDLE_OVERHEAD_BYTES,
        bytesOf: operationBytes,
      };
      const mayHold = this.#dispatcher.size > 0 && this.#deferred.isEmpty;
      if (mayHold && this.#timing.holds(this.#outbox, limits)) return;
      const submissions = this.#deferred.take(limits) ?? this.#takeQueued(limits);
      if (submissions.length === 0) return;
      this.#timing.endHold();
      this.#signAndSend(submissions);
    }
  }

  /**
   * In a long queue, operations that would time out before their answer leave only while the client is otherwise idle.
   * An overloaded client would else send nothing but those, and the cluster would work for nobody.
   */
  #takeQueued(limits: PackLimits): readonly Submission[] {
    const isLong = this.#outbox.operations > this.#membership.cluster.parameters.bundleOperationsMax;
    if (this.#options.fifo || !isLong) return this.#outbox.take(limits);
    const timely = this.#outbox.take(limits, this.#dispatcher.answerMs);
    return timely.length > 0 || this.#dispatcher.size > 0 ? timely : this.#outbox.take(limits);
  }

  /** Signing can fail, because the key may live outside this process. That uses no request id. */
  #signAndSend(submissions: readonly Submission[]): void {
    const { key, fifo, timers, timeouts } = this.#options;
    const { signal } = this.#signerWait;
    const { cluster } = this.#membership;
    const { clockLagMs, size } = this.#dispatcher;
    const operations = submissions.map(({ operation, startedMs }) =>
      withDate(cluster, operation, startedMs + clockLagMs),
    );
    // Only the first bundle after a deferral may ask for priority. It acknowledges all earlier ones, so nothing can
    // hold it back.
    const claimsTurn = size === 0 && needsPriority(cluster, submissions[0]?.deferrals ?? 0);
    const session = this.#session;
    const { next: ridFirst, ackLow } = this.#ids;
    const make = (ready: SigningKey): Bundle =>
      this.#membership.codec.makeBundle({ session, ridFirst, ackLow, fifo, claimsTurn, operations, key: ready });
    const fail = (error: unknown): void => {
      for (const submission of submissions) submission.reject(error);
    };
    const send = (bundle: Bundle): void => {
      if (signal.aborted) return fail(signal.reason);
      // The session was evicted meanwhile, so the operations are signed again for the next one.
      if (bundle.session !== this.#session) return this.#deferred.add(bundle.ridFirst, submissions);
      this.#ids.take(submissions.length);
      this.#dispatcher.send(bundle, submissions);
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

  #timeoutError(submission: Submission, timeoutMs: number): NarsesError {
    const { connected } = this.#links;
    const flight = this.#dispatcher.flights.find((candidate) => candidate.submissions.includes(submission));
    if (flight !== undefined)
      return answerMissing(flight, submission, { timeoutMs, needed: this.#membership.replyQuorum, connected });
    if (this.#signing !== undefined) {
      // The bundle still leaves if another of its callers keeps waiting.
      const sent = this.#signing.includes(submission) && this.#signing.length > 1;
      const outcome = sent ? "may still execute" : "was not sent";
      const problem = `the client was waiting for its signer after ${timeoutMs} ms; the operation ${outcome}`;
      return new NarsesError("TIMEOUT", problem, { timeoutMs, sent, connected });
    }
    const text =
      `the operation was not sent${submission.deferrals > 0 ? " again" : ""} within ${timeoutMs} ms, and will not execute: ` +
      `${this.#dispatcher.size} bundles are in flight and unanswered; connected replicas: ${listed(connected)}`;
    return new NarsesError("TIMEOUT", text, { timeoutMs, sent: false, connected });
  }
}
