/** The client object that an application holds. It routes the transport's frames to sessions and control calls. */
import {
  InvariantViolation,
  NarsesError,
  replicaId,
  assertNever,
  toHex,
  verdict,
  type ClientId,
  type KeyRange,
  type Operation,
  type Receipt,
  type Rejection,
  type ReplicaId,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { clientIdOf } from "@narses/wire";
import { denialOf } from "./connection/access-proof.ts";
import { Access } from "./connection/access.ts";
import { streamBlocks, type BlocksOptions } from "./blocks/block-stream.ts";
import type { DecodedBlock } from "./blocks/decode-block.ts";
import { FOLLOW_CALL, MARK_CALL } from "./blocks/follow-call.ts";
import type { AppClient } from "./app-client.ts";
import { fastAnswer, type Answered, type OrderedAnswer, type QueryOptions } from "./reads/answer.ts";
import { encodeOperation } from "./submit/bundle-size.ts";
import { Calls, type CallOptions } from "./connection/calls.ts";
import type { Epochs } from "./epochs/epochs.ts";
import { Follower, liveMembership } from "./epochs/live.ts";
import { Links } from "./connection/links.ts";
import type { Membership } from "./cluster/membership.ts";
import { Opening, type OpeningOptions } from "./sessions/opening.ts";
import type { ResolvedOptions } from "./options.ts";
import type { Submitted } from "./submit/unit.ts";
import { FirstResults } from "./submit/idempotency.ts";
import { Submissions } from "./submit/submissions.ts";
import { checkHistory, checkPosition, historyOf } from "./events/position.ts";
import { RejectionCounter } from "./connection/rejections.ts";
import { chooseSession, parseSessionAnswer, randomPart } from "./sessions/session-choice.ts";
import { narrowed } from "./verify/excerpts.ts";
import { ATTEST_CALL, fetchReceipt, type ReceiptPlace } from "./reads/fetch-receipt.ts";
import { verifyInEpochs, type VerifiedReceipt } from "./verify/receipt.ts";
import { refusalIn, type AppRefusal } from "./submit/result.ts";
import { Reads } from "./reads/reads.ts";
import type { ReadOptions, StaleAnswer, StaleRange } from "./reads/stale-read.ts";
import { Session } from "./sessions/session.ts";
import {
  checkSubscribeOptions,
  ReplicaEvents,
  type SubscribeOptions,
  type Subscription,
} from "./events/subscription.ts";
import type { SubmitOptions } from "./submit/submit-options.ts";
import type { ClientStatus } from "./client-api.ts";
import type { ClusterChange } from "@narses/membership";

export class ConnectedClient implements AppClient {
  readonly id: ClientId;
  readonly publicKey: Uint8Array;
  readonly epochs: Epochs;
  readonly #follower: Follower;
  readonly #reads: Reads;
  readonly #submissions: Submissions;
  /** The membership of the latest known epoch. */
  readonly #membership: Membership;
  readonly #options: ResolvedOptions;
  readonly #links: Links;
  readonly #calls: Calls;
  readonly #access: Access;
  readonly #rejections = new RejectionCounter();
  /** The active rounds of asking the replicas for their progress. */
  readonly #openings = new Set<Opening>();
  #session: Session | undefined;
  #closed: Error | undefined;
  #stopped: Promise<void> | undefined;

  constructor(epochs: Epochs, options: ResolvedOptions) {
    const membership = liveMembership(epochs);
    this.epochs = epochs;
    this.id = clientIdOf(hasher, options.key.publicKey);
    this.publicKey = options.key.publicKey;
    this.#membership = membership;
    this.#options = options;
    this.#submissions = new Submissions({
      epochs,
      options,
      firstResults: new FirstResults(epochs, this.publicKey, (place) => this.#bundleReceipt(place)),
      session: () => this.#openSession(),
      onWritten: (seq) => this.#reads.onWritten(seq),
    });
    this.#links = new Links(options.transport, membership);
    this.#access = new Access({
      membership,
      links: this.#links,
      options,
      call: (replica, method, params) => this.#calls.ask(replica, method, params, {}),
      probe: (replica) => this.#askReplica(replica, undefined),
      onProven: (replica) => this.#session?.onConnected(replica),
      onDenied: (error) => this.#abort(error),
    });
    this.#calls = new Calls({
      membership,
      access: this.#access,
      publicKey: toHex(this.publicKey),
      links: this.#links,
      timers: options.timers,
      timeoutMs: options.timeouts.callMs,
      max: options.limits.calls,
    });
    this.#reads = new Reads({
      change: (change, signal) => this.change(change, signal === undefined ? {} : { signal }),
      membership,
      epochs,
      links: this.#links,
      calls: this.#calls,
      options,
      closed: () => this.#closed,
      primary: () => this.#openSession().status().primary,
      onInvalid: (replica, problem) => this.#reject(replica, { code: "CERTIFICATE_INVALID", detail: problem }),
      onAhead: (replica, epoch) => this.#follower.onAhead(replica, epoch),
    });
    this.#follower = new Follower({
      epochs,
      logger: options.logger,
      transport: options.transport,
      timers: options.timers,
      retryMs: options.timeouts.retransmitMs,
      isConnected: (replica) => this.#links.isConnected(replica),
      ask: (replica, method, params) => this.#calls.ask(replica, method, params, {}),
      onUnreadable: (error) => {
        options.logger.error({}, error.message);
        this.#abort(error);
      },
      followed: () => {
        for (const opening of this.#openings) opening.onEpoch();
        this.#session?.onEpoch();
      },
    });
  }

  /** Lends a client's key and transport to `narses/admin`, which also talks to replicas that are not members yet. */
  static partsOf(client: AppClient): Pick<ResolvedOptions, "key" | "transport"> {
    if (#options in client) return client.#options;
    throw new TypeError("the client must be one that `connect` has returned");
  }

  /** Submits an operation that `submit` cannot express. */
  static submitEncoded(client: AppClient, operation: Operation, options: SubmitOptions): Promise<Submitted> {
    if (#options in client) return client.#submissions.submitEncoded(operation, options);
    throw new TypeError("the client must be one that `connect` has returned");
  }

  /** Starts the transport and chooses a session. Call it once, before any other method. A failure closes the client. */
  async open(signal: AbortSignal | undefined): Promise<void> {
    signal?.throwIfAborted();
    const { session: given, timeouts } = this.#options;
    const opening = this.#ask(undefined, { timeoutMs: timeouts.connectMs, signal, connectOnly: given !== undefined });
    try {
      this.#options.transport
        .start({
          onFrame: (from, frame) => this.#onFrame(from, frame),
          onReplica: (replica, connected) => this.#onReplica(replica, connected),
        })
        .catch((error: unknown) => opening.fail(error));
      // The transport may have been created from the first configuration, whose machines may all be gone.
      if (this.epochs.count > 1) this.#options.transport.follow?.(this.epochs.current.cluster);
      const answers = await opening.done;
      await this.#follower.settled();
      if (this.#closed !== undefined) throw this.#closed;
      const session = given ?? chooseSession(answers, this.#membership.quorums, randomPart());
      this.#session = new Session({
        membership: this.#membership,
        links: this.#links,
        options: this.#options,
        session,
        ask: (current, timeoutMs) => {
          const asking = this.#ask(current, { timeoutMs, signal: undefined, connectOnly: false });
          asking.start();
          return asking.done;
        },
        call: (replica, method) => this.#calls.ask(replica, method, {}, {}),
        onForged: (from, reason) => this.#reject(from, reason),
      });
      this.#options.logger.info({ client: this.id, connected: this.#links.connected.length, session }, "connected");
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  submit(operation: unknown, options: SubmitOptions = {}): Promise<Submitted> {
    return this.#submissions.submit(operation, options);
  }

  query(question: unknown, options?: QueryOptions & { readonly consistency?: "ordered" }): Promise<OrderedAnswer>;
  query(question: unknown, options: QueryOptions): Promise<Answered>;
  async query(question: unknown, options: QueryOptions = {}): Promise<Answered> {
    const wrong = this.#submissions.checkSchema("query", question);
    if (wrong !== undefined) throw await wrong;
    const agreed = options.consistency === "fast" ? await this.#reads.fast(question, options.signal) : undefined;
    if (agreed !== undefined && typeof agreed !== "string") return fastAnswer(agreed);
    const submitted = await this.#submissions.submitEncoded(encodeOperation("query", question), options);
    return { ...submitted, consistency: "ordered", ...(agreed !== undefined && { fallback: agreed }) };
  }

  submitMany(
    operations: readonly unknown[],
    options: SubmitOptions = {},
  ): Promise<readonly PromiseSettledResult<Submitted>[]> {
    return this.#submissions.submitMany(operations, options);
  }

  async forward(bundle: Uint8Array, options: SubmitOptions = {}): Promise<readonly PromiseSettledResult<Submitted>[]> {
    return (await this.#openSession().forward(bundle, options)).outcomes;
  }

  async forwardForReceipt(bundle: Uint8Array, options: SubmitOptions = {}): Promise<Receipt> {
    const { receipt, outcomes } = await this.#openSession().forward(bundle, options);
    if (receipt !== undefined) return receipt;
    throw (outcomes[0] as PromiseRejectedResult).reason;
  }

  async call(replica: number, method: string, params: unknown = {}, options: CallOptions = {}): Promise<unknown> {
    const to = this.#membership.replicas[replica];
    if (to === undefined)
      throw new RangeError(`replica must be from 0 to ${this.#membership.quorums.n - 1}, got ${replica}`);
    if (this.#closed !== undefined) throw this.#closed;
    if (![FOLLOW_CALL, MARK_CALL, "events"].includes(method)) return this.#calls.call(to, method, params, options);
    // Readers bound these calls themselves. A client that only follows learns of a new epoch from the answers.
    const answer = await this.#calls.ask(to, method, params, options);
    const { epoch } = (answer ?? {}) as { readonly epoch?: unknown };
    if (typeof epoch === "number") this.#follower.onAhead(to, epoch);
    return answer;
  }

  blocks<Event = unknown>(options: BlocksOptions = {}): AsyncGenerator<DecodedBlock<unknown, Event>, void, undefined> {
    const feed = {
      epochs: this.epochs,
      timers: this.#options.timers,
      call: this.call.bind(this),
      onInvalid: (replica: number, detail: string) =>
        this.#reject(replicaId(replica), { code: "CERTIFICATE_INVALID", detail }),
    };
    return streamBlocks(feed, options) as AsyncGenerator<DecodedBlock<unknown, Event>, void, undefined>;
  }

  async receipt(place: ReceiptPlace): Promise<Receipt> {
    return narrowed(await this.#bundleReceipt(place), this.epochs.current);
  }

  async #bundleReceipt(place: ReceiptPlace): Promise<Receipt> {
    if (this.#closed !== undefined) throw this.#closed;
    if ("index" in place) checkHistory(this.epochs, place);
    const { timers, timeouts } = this.#options;
    const ask = (replica: ReplicaId, params: unknown): Promise<unknown> =>
      this.#calls.ask(replica, ATTEST_CALL, params, {});
    const onAhead = (replica: ReplicaId): void => this.#follower.suspects(replica);
    const onInvalid = (replica: ReplicaId, problem: string): void =>
      this.#reject(replica, { code: "CERTIFICATE_INVALID", detail: `receipt: ${problem}` });
    return fetchReceipt({ epochs: this.epochs, timers, timeoutMs: timeouts.callMs, ask, onAhead, onInvalid }, place);
  }

  verify(receipt: Receipt | Uint8Array): Promise<VerifiedReceipt> {
    return verifyInEpochs(receipt, this.epochs, () => {
      for (const replica of this.#links.connected) this.#follower.suspects(replica);
      return this.#follower.settled();
    });
  }

  refusalOf(error: unknown): AppRefusal | undefined {
    return refusalIn(error);
  }

  async change(change: ClusterChange, options: SubmitOptions = {}): Promise<Submitted> {
    return this.#submissions.submitEncoded(encodeOperation("change", change), options);
  }

  status(): ClientStatus {
    return {
      client: this.id,
      ...this.#openSession().status(),
      connected: this.#links.connected,
      missing: this.#links.missing,
      callsWaiting: this.#calls.size,
      rejected: this.#rejections.snapshot(),
      ...(this.#closed !== undefined && { stopped: this.#closed.message }),
    };
  }

  close(): Promise<void> {
    this.#shut(new NarsesError("CLOSED", "the client was closed; call connect to get a new one"));
    this.#stopped ??= this.#options.transport.stop();
    return this.#stopped;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async subscribe<Event = unknown>(options: SubscribeOptions = {}): Promise<Subscription<Event>> {
    if (this.#closed !== undefined) throw this.#closed;
    const { after, signal } = checkSubscribeOptions(options);
    if (after !== undefined) await checkPosition(this, after, signal, this.#options.timers);
    const subscription = new ReplicaEvents<Event>(
      {
        members: () => this.epochs.current,
        history: historyOf(this.epochs),
        timers: this.#options.timers,
        closed: () => this.#closed,
        ask: async (replica, params, limits) => {
          if (this.#closed !== undefined) throw this.#closed;
          return this.#calls.ask(replica, "events", params, limits);
        },
        onInvalid: (replica, problem) =>
          this.#reject(replica, { code: "CERTIFICATE_INVALID", detail: `events: ${problem}` }),
      },
      options,
    );
    await subscription.begun();
    if (this.#closed !== undefined) throw this.#closed;
    return subscription;
  }

  read(key: string, options: ReadOptions = {}): Promise<StaleAnswer> {
    return this.#reads.read(key, options);
  }

  readRange(range: KeyRange, options: ReadOptions = {}): Promise<StaleRange> {
    return this.#reads.readRange(range, options);
  }

  #openSession(): Session {
    if (this.#session === undefined) throw new InvariantViolation("the client is used before it is open");
    return this.#session;
  }

  #ask(session: number | undefined, how: Pick<OpeningOptions, "timeoutMs" | "signal" | "connectOnly">): Opening {
    const opening = new Opening({
      membership: this.#membership,
      links: this.#links,
      options: this.#options,
      ...how,
      ask: (replica) => this.#askReplica(replica, session),
    });
    this.#openings.add(opening);
    opening.done.catch(() => undefined).finally(() => this.#openings.delete(opening));
    if (this.#closed !== undefined) opening.fail(this.#closed);
    return opening;
  }

  async #askReplica(replica: ReplicaId, session: number | undefined): Promise<unknown> {
    const params = { client: this.id, ...(session !== undefined && { session }) };
    const asked = this.#calls.ask(replica, "session", params, {});
    // A client that is denied access still follows the epochs, because they explain the denial.
    asked.catch((error: unknown) => this.#follower.onAhead(replica, denialOf(error)?.epoch ?? 0));
    const answer = await asked;
    // Connections drop when an epoch ends, so the answer after a reconnection may announce a new epoch.
    const parsed = parseSessionAnswer(answer);
    if (typeof parsed !== "string") this.#follower.onAhead(replica, parsed.epoch ?? 0);
    return answer;
  }

  #onReplica(replica: ReplicaId, connected: boolean): void {
    // The disconnection of a removed replica counts, because a later epoch may fill its position again.
    if (this.#closed !== undefined || (connected && !this.#links.isMember(replica))) return;
    if (!this.#links.change(replica, connected)) return;
    this.#options.logger.debug({ replica, connected }, connected ? "replica connected" : "replica disconnected");
    if (!connected) {
      this.#access.onDisconnected(replica);
      this.#calls.onDisconnected(replica);
      this.#session?.onDisconnected(replica);
      return;
    }
    for (const opening of this.#openings) opening.onConnected(replica);
    // This call also lets the replica learn on which connection to send this client's replies.
    if (this.#openings.size === 0) {
      this.#askReplica(replica, undefined).catch((error: unknown) =>
        this.#options.logger.debug({ replica, error: String(error) }, "replica did not report its progress"),
      );
    }
    this.#session?.onConnected(replica);
  }

  #onFrame(from: ReplicaId, frame: Uint8Array): void {
    if (this.#closed !== undefined || !this.#links.isMember(from)) return;
    this.#links.heard(from);
    const decoded = this.#membership.codec.decodeToClient(frame);
    if (!decoded.ok) {
      // An answer of a later epoch looks malformed. It is the only sign of that epoch if the replica refused `session`.
      this.#follower.suspects(from);
      this.#reject(from, decoded.rejection);
      return;
    }
    const message = decoded.value;
    switch (message.type) {
      case "answers":
        this.#deliverToSession(from, (session) => session.onAnswers(from, message.answers));
        return;
      case "executed":
        this.#deliverToSession(from, (session) =>
          session.onExecuted(from, message.bundleDigest, message.seq, message.leafIndex),
        );
        return;
      case "refused":
        this.#access.onRefused(message.code);
        // A later epoch may have lowered the limits, or removed the key.
        if (message.code === "REQUEST_TOO_LARGE" || message.code === "REQUEST_INVALID") this.#follower.suspects(from);
        this.#session?.onRefused(from, message.bundleDigest, message.code, message.detail);
        return;
      case "call-result":
        if (!this.#calls.onResult(from, message.id, message.ok, message.value)) {
          this.#reject(from, { code: "UNSOLICITED", detail: `result of call ${message.id}, which is not pending` });
        }
        return;
      default:
        assertNever(message);
    }
  }

  /** Passes the session a message that may complete an answer. Conflicting certified blocks stop the client. */
  #deliverToSession(from: ReplicaId, deliver: (session: Session) => Rejection | undefined | void): void {
    if (this.#session === undefined) return;
    try {
      const reason = deliver(this.#session);
      if (reason !== undefined) this.#reject(from, reason);
    } catch (error) {
      if (!(error instanceof InvariantViolation)) throw error;
      this.#options.logger.error(
        { replica: from, error: error.message },
        "the cluster certified conflicting blocks, so the client has stopped",
      );
      this.#abort(error);
    }
  }

  /** Closes the client. Everything that is under way, or is tried later, fails with this error. */
  #abort(error: Error): void {
    this.#shut(error);
    this.close().catch((failure: unknown) =>
      this.#options.logger.warn({ error: String(failure) }, "the transport did not stop"),
    );
  }

  /** Counts a rejected message. It logs only at powers of two, so that a replica cannot flood the log. */
  #reject(from: ReplicaId, reason: Rejection): void {
    const count = this.#rejections.count(from, reason);
    if (!Number.isInteger(Math.log2(count))) return;
    const log = verdict(reason) === "misbehaviour" ? "warn" : "debug";
    this.#options.logger[log](
      { replica: from, code: reason.code, detail: reason.detail, count },
      "rejected a message from a replica",
    );
  }

  #shut(reason: Error): void {
    if (this.#closed !== undefined) return;
    this.#closed = reason;
    for (const opening of this.#openings) opening.fail(reason);
    this.#session?.close(reason);
    this.#access.close();
    this.#calls.close(reason);
    this.#follower.close();
  }
}
