/**
 * The session of a direct client. It passes the replicas' answers to the dispatchers of its own and of forwarded bundles.
 *
 * If the cluster evicts the session, the operations that were sent and not answered fail with IN_DOUBT.
 */
import {
  NarsesError,
  rejection,
  type Answers,
  type Digest,
  type Operation,
  type Rejection,
  type ReplicaId,
  type Reply,
  type SeqNum,
} from "@narses/core";
import { createBlockRegistry } from "../submit/block-registry.ts";
import { Dispatcher, type DispatcherParts } from "../submit/dispatcher.ts";
import { answerMissing } from "../submit/flight.ts";
import { Forwarding, type Forwarded } from "../submit/forwarding.ts";
import { HeardOutcomes, type Heard } from "../submit/heard-outcomes.ts";
import { PresumedPrimary } from "../submit/presumed-primary.ts";
import { Bundler } from "./bundler.ts";
import { chooseSession, isEvicted, randomPart, type SessionAnswer } from "./session-choice.ts";
import { listed } from "../support/text.ts";
import type { Submission, Submitted } from "../submit/unit.ts";
import type { SubmitOptions } from "../submit/submit-options.ts";

export interface SessionOptions extends Pick<DispatcherParts, "membership" | "links" | "options" | "onForged"> {
  /** Number of the first session. */
  readonly session: number;
  /**
   * Asks the replicas for their progress, and whether `session` is open. Rejects on a timeout or when the client is
   * closed.
   */
  readonly ask: (session: number | undefined, timeoutMs: number) => Promise<readonly SessionAnswer[]>;
  /** Makes a control call without parameters. */
  readonly call: (replica: ReplicaId, method: string) => Promise<unknown>;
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

/** The session number in the status while a new session is being chosen. No bundle has this number. */
const NO_SESSION = -1;

export class Session {
  readonly #parts: DispatcherParts;
  readonly #ask: SessionOptions["ask"];
  readonly #bundler: Bundler<Dispatcher>;
  readonly #forwarding: Forwarding;
  readonly #dispatchers: readonly Dispatcher[];

  constructor({ session, ask, call, ...given }: SessionOptions) {
    const { membership, options } = given;
    const primary = new PresumedPrimary(membership, options);
    const parts = { ...given, primary, outcomes: new HeardOutcomes(), blocks: createBlockRegistry() };
    this.#parts = parts;
    this.#ask = ask;
    this.#forwarding = new Forwarding(parts, call);
    this.#bundler = new Bundler({
      membership,
      options,
      session,
      courier: ({ onCompleted, onDeferred }) =>
        new Dispatcher({
          ...parts,
          onDeferred,
          onCompleted: (bundle, evicted) => {
            onCompleted(bundle, evicted);
            this.#bundler.replaceEndedSession();
          },
        }),
      chooseSession: (idle) => (idle === undefined ? this.#replace() : this.#confirm(idle)),
      timeoutError: (submission, timeoutMs) => this.#timeoutError(submission, timeoutMs),
    });
    this.#dispatchers = [this.#bundler.courier, this.#forwarding.dispatcher];
  }

  /** See `Bundler.enqueue`. */
  enqueue(
    operations: readonly Operation[],
    options: SubmitOptions,
  ): Promise<readonly PromiseSettledResult<Submitted>[]> {
    return this.#bundler.enqueue(operations, options);
  }

  /** Submits a bundle that another client signed. */
  forward(bundle: Uint8Array, options: SubmitOptions): Promise<Forwarded> {
    return this.#forwarding.carry(bundle, options);
  }

  /**
   * Handles what a replica has sent about one block. Returns the first reason for which any of it is rejected.
   * @throws InvariantViolation if certified answers contradict each other.
   */
  onAnswers(from: ReplicaId, answers: Answers): Rejection | undefined {
    const { primary, outcomes, options } = this.#parts;
    const { sender, block } = answers.outcome.body;
    if (sender !== from) return rejection("SENDER_MISMATCH", `outcome of replica ${sender}`);
    if (primary.report(from, answers.view)) this.#forwarding.dispatcher.followPrimary();
    if (this.#isIdle) return answers.replies[0] && this.#unlessLate(answers.replies[0]);
    const known = outcomes.of(from, block);
    const heard = known ?? outcomes.add(from, answers, options.timers.now());
    let problem: Rejection | undefined;
    for (const reply of answers.replies) {
      const own = this.#onReply(from, reply, heard);
      problem ??= own;
    }
    const others = known === undefined ? outcomes.allOf(block).filter((other) => other !== heard) : [];
    for (const { proven } of others)
      for (const digest of proven) for (const dispatcher of this.#dispatchers) dispatcher.countAgain(digest);
    if (this.#isIdle) outcomes.clear();
    return problem;
  }

  /**
   * Handles a replica's report that it executed a bundle whose block it does not hold.
   * @throws InvariantViolation if certified answers contradict each other.
   */
  onExecuted(from: ReplicaId, bundleDigest: Digest, seq: SeqNum, leafIndex: number): void {
    for (const dispatcher of this.#dispatchers) dispatcher.onExecuted(from, bundleDigest, seq, leafIndex);
  }

  onRefused(from: ReplicaId, bundleDigest: Digest, code: string, detail: string): void {
    for (const dispatcher of this.#dispatchers) dispatcher.onRefused(from, bundleDigest, code, detail);
  }

  onConnected(replica: ReplicaId): void {
    for (const dispatcher of this.#dispatchers) dispatcher.onConnected(replica);
  }

  onDisconnected(replica: ReplicaId): void {
    this.#bundler.courier.onDisconnected(replica);
    this.#forwarding.onDisconnected(replica);
  }

  onEpoch(): void {
    this.#parts.outcomes.clear();
    this.#bundler.onEpoch();
    for (const dispatcher of this.#dispatchers) dispatcher.onEpoch();
  }

  close(reason: Error): void {
    this.#bundler.close(reason);
    this.#forwarding.close(reason);
  }

  status(): SessionStatus {
    const { primary, options } = this.#parts;
    const { courier, session = NO_SESSION, ids, outbox } = this.#bundler;
    const { flights } = courier;
    const now = options.timers.now();
    return {
      view: primary.view,
      primary: primary.replica,
      session,
      nextRid: ids.next,
      ackLow: ids.ackLow,
      bundlesInFlight: flights.length,
      operationsInFlight: flights.reduce((sum, flight) => sum + flight.submissions.length, 0),
      oldestInFlightMs: flights.reduce((oldest, flight) => Math.max(oldest, now - flight.sentAtMs), 0),
      queuedOperations: outbox.operations,
      queuedBytes: outbox.bytes,
      retransmissions: courier.retransmissions + this.#forwarding.dispatcher.retransmissions,
    };
  }

  get #isIdle(): boolean {
    return this.#dispatchers.every(({ size }) => size === 0);
  }

  #onReply(from: ReplicaId, reply: Reply, heard: Heard): Rejection | undefined {
    const dispatcher = this.#dispatchers.find((each) => each.flightOf(reply.bundleDigest) !== undefined);
    return dispatcher === undefined ? this.#unlessLate(reply) : dispatcher.onReply(from, reply, heard);
  }

  #unlessLate({ bundleDigest }: Reply): Rejection | undefined {
    if (this.#dispatchers.some((dispatcher) => dispatcher.hasSettled(bundleDigest))) return undefined;
    const detail = `reply for bundle ${bundleDigest}, which this client did not send or which was answered long ago`;
    return rejection("UNSOLICITED", detail);
  }

  /** Replaces an evicted session. Its other bundles in flight get their own EVICTED answers. */
  async #replace(): Promise<number> {
    const { membership, options } = this.#parts;
    const answers = await this.#ask(undefined, Number.POSITIVE_INFINITY);
    const session = chooseSession(answers, membership.quorums, randomPart());
    options.logger.warn(
      { session },
      "the cluster has evicted this client's session; the client continues in a new session",
    );
    return session;
  }

  /** Checks that an idle session is still open. If the replicas do not answer in time, the client keeps it. */
  async #confirm(session: number): Promise<number> {
    const { membership, options } = this.#parts;
    try {
      const answers = await this.#ask(session, options.timeouts.retransmitMs);
      return isEvicted(answers, membership.quorums)
        ? chooseSession(answers, membership.quorums, randomPart())
        : session;
    } catch (error) {
      options.logger.debug({ error: String(error) }, "the replicas did not report their progress");
      return session;
    }
  }

  #timeoutError(submission: Submission, timeoutMs: number): NarsesError {
    const { connected } = this.#parts.links;
    const { courier, signing } = this.#bundler;
    const flight = courier.flights.find((candidate) => candidate.submissions.includes(submission));
    if (flight !== undefined)
      return answerMissing(flight, submission, { timeoutMs, needed: this.#parts.membership.replyQuorum, connected });
    if (signing !== undefined) {
      // The bundle still leaves if another of its callers keeps waiting.
      const sent = signing.includes(submission) && signing.length > 1;
      const outcome = sent ? "may still execute" : "was not sent";
      const problem = `the client was waiting for its signer after ${timeoutMs} ms; the operation ${outcome}`;
      return new NarsesError("TIMEOUT", problem, { timeoutMs, sent, connected });
    }
    const text =
      `the operation was not sent${submission.deferrals > 0 ? " again" : ""} within ${timeoutMs} ms, and will not execute: ` +
      `${courier.size} bundles are in flight and unanswered; connected replicas: ${listed(connected)}`;
    return new NarsesError("TIMEOUT", text, { timeoutMs, sent: false, connected });
  }
}
