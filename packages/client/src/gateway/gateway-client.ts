/** Implements a client that trusts only receipts, and hands its signed bundles to an HTTP gateway. */
import {
  conforming,
  KEY_CONFLICT,
  KEY_REPEATED,
  KEYS_FULL,
  NarsesError,
  requestId,
  seqNum,
  sessionNumber,
  toHex,
  type Application,
  type AppTypes,
  type Bundle,
  type ClusterConfig,
  type Operation,
  type SigningKey,
} from "@narses/core";
import { clusterIdOf, parseClusterFile } from "@narses/membership";
import { Epochs } from "../epochs/epochs.ts";
import { cursorText, inHistory, type EventCursor } from "../events/cursor.ts";
import { checkHistory, historyOf } from "../events/position.ts";
import { expiryOf, needsPriority, withDate, withDeferrals } from "../submit/attempts.ts";
import { encodeApply, FirstResults } from "../submit/idempotency.ts";
import { withSignature } from "../support/signing.ts";
import { randomPart } from "../sessions/session-choice.ts";
import { encodeOperation } from "../submit/bundle-size.ts";
import { WORK_DEFERRED } from "../submit/flight.ts";
import { refusalIn, settleWithResult } from "../submit/result.ts";
import type { SubmitOptions } from "../submit/submit-options.ts";
import type { Submitted } from "../submit/unit.ts";
import { Signal } from "../support/signal.ts";
import { systemTimers } from "../support/timers.ts";
import { verifyInEpochs, type VerifiedReceipt } from "../verify/receipt.ts";
import { resultIn } from "../verify/excerpts.ts";
import { acceptReceipt } from "../verify/verifier.ts";
import type { GatewayClient, GatewayClientOptions, GatewayEvent } from "./gateway-api.ts";
import { isTimeout, isTransient } from "./attempt.ts";
import { followEvents } from "./events.ts";
import { Gateways, isOnLoopback } from "./gateways.ts";
import { keyProofs } from "./key-proof.ts";
import { request, requestAnywhere } from "./requests.ts";
import { Streams } from "./streams.ts";
import type { AppClient } from "../app-client.ts";
import { untilAborted } from "../support/abort.ts";
import { deadline, withDeadline } from "../support/deadline.ts";
import { liveSupplyOf } from "./live-supply.ts";
import { LiveAnswers } from "../live/live-answers.ts";
import type { LiveSource, LiveAnswer } from "../live/live-api.ts";

/** A client of a gateway waits this long for a receipt, unless the call has a `timeoutMs`. It then fails with TIMEOUT. */
const TIMEOUT_MS_DEFAULT = 30_000;
/** The most bytes of all live questions of a page. In base64 they then fit a request. A further one gets REQUEST_TOO_LARGE. */
const PAGE_QUESTION_BYTES_MAX = 783_000;
const RETRY_MS = 500;
/** A session that was idle for this long may be evicted, so the client takes a new one. */
const SESSION_IDLE_MS = 60_000;
/** A correct gateway can answer in an epoch that has just ended. The client then asks again, at most this often. */
const LATE_ANSWERS_MAX = 2;
/** An operation that was not executed for one of these reasons has used up its request id. */
const FINAL_CODES: readonly string[] = ["STATE_FULL", KEY_REPEATED, KEY_CONFLICT, KEYS_FULL];
/** With these outcomes a gateway says only that it could not carry the bundle. Another one may. */
const UNCARRIED_CODES: readonly string[] = ["TIMEOUT", "CLOSED", "NOT_CONNECTED", "OVERLOADED"];

type Options = Omit<GatewayClientOptions<unknown, unknown, unknown, unknown, AppTypes>, "url"> & {
  readonly gateways: Gateways;
};

/** One call of `submit` or `query`, which may need several bundles. */
interface Call {
  readonly operation: Operation;
  readonly startedMs: number;
  /** How long one gateway may stay silent. */
  readonly patienceMs: number;
  deferrals: number;
  /** Why the last attempt has failed. */
  problem?: string;
}

interface Forwarded {
  readonly outcomes: readonly { readonly code?: string; readonly message?: string; readonly receipt?: string }[];
}

const asJson = (value: unknown): string =>
  JSON.stringify(value, (_, item: unknown) => (item instanceof Uint8Array ? toHex(item) : item));
const forged = (problem: string): NarsesError => new NarsesError("RECEIPT_INVALID", `the gateway's receipt ${problem}`);
const pause = (): Promise<void> => new Signal(systemTimers).wait(RETRY_MS);

/** The cluster id fixes the first epoch, and the links prove the later ones. */
async function fetchEpochs(options: Options, signal: AbortSignal): Promise<Epochs> {
  const { text } = await requestAnywhere(options.gateways, "/cluster", { signal, field: "replicas" });
  const cluster = parseClusterFile(text);
  const id = clusterIdOf(cluster);
  if (id === options.clusterId) return new Epochs(cluster);
  const problem = `the gateway at ${options.gateways.url} serves cluster ${id}, and not ${options.clusterId}`;
  throw new NarsesError("CONFIG_INVALID", `${problem}; check \`url\` and \`clusterId\``, { field: "clusterId" });
}

/** Adds the links that the gateway knows. A gateway can neither take back nor replace a link that the client has. */
function learn(epochs: Epochs, offered: Epochs): void {
  for (const link of offered.linksAfter(0)) epochs.adopt(link);
}

class HttpClient implements GatewayClient {
  readonly epochs: Epochs;
  readonly refusalOf = refusalIn;
  readonly #options: Options;
  readonly #firstResults: FirstResults;
  readonly #closing = new AbortController();
  readonly #streams: Streams;
  readonly #live: LiveAnswers;
  #session: { readonly number: number; nextRid: number; usedMs: number } | undefined;
  /** Operations are sent one at a time, so each acknowledges the one before it. */
  #previous: Promise<unknown> = Promise.resolve();
  /** How far the client's clock was behind the time of the last block that answered. */
  #clockLagMs = 0;

  constructor(options: Options, epochs: Epochs) {
    this.#options = options;
    this.epochs = epochs;
    this.#streams = new Streams(options.gateways);
    const proofs = keyProofs(options);
    options.gateways.prove = async (signal, isStale) => {
      if (isStale) await this.#fetchLinks(signal);
      const { parameters, reads } = epochs.current.cluster;
      const needsProof =
        parameters.admitsByParty === true || (reads !== undefined && options.gateways.token === undefined);
      return needsProof ? proofs(signal) : undefined;
    };
    const supply = liveSupplyOf({ ...options, streams: this.#streams, closing: this.#closing.signal });
    this.#live = new LiveAnswers(supply, systemTimers, PAGE_QUESTION_BYTES_MAX);
    this.#firstResults = new FirstResults(epochs, options.key.publicKey, async ({ seq, operation }) => {
      const block = this.#idOf({ seq, index: Infinity });
      return (await this.#limited((signal) => this.#fetchReceipt(`${block}?operation=${operation}`, seq, signal)))
        .receipt;
    });
  }

  async submit(operation: unknown, options: SubmitOptions = {}): Promise<Submitted> {
    conforming("operation", this.#options.app?.operation, operation);
    const submitted = await this.#enqueue(encodeApply(this.epochs, operation, options.idempotencyKey), options);
    await this.#live.reach(submitted.seq);
    return submitted;
  }

  async query(question: unknown, options: SubmitOptions = {}): Promise<Submitted> {
    conforming("question", this.#options.app?.question, question);
    return this.#enqueue(encodeOperation("query", question), options);
  }

  live(question: unknown, listener: (answer: LiveAnswer) => unknown): () => void {
    return this.#live.add(question, listener, this.#options.app?.question);
  }

  async *events(options: Parameters<GatewayClient["events"]>[0] = {}): AsyncGenerator<GatewayEvent, void, undefined> {
    const { signal, end } = deadline(Infinity, [this.#closing.signal, options.signal]);
    try {
      const { from, after } = options;
      const start = after === undefined ? (from === undefined ? "" : `from=${from}`) : `after=${this.#idOf(after)}`;
      for await (const event of followEvents(this.#options.gateways, this.#streams, start, signal))
        yield inHistory(event, historyOf(this.epochs));
    } catch (error) {
      if (!this.#closing.signal.aborted) throw error;
    } finally {
      end();
    }
  }

  async verify(what: Submitted["receipt"] | Uint8Array | GatewayEvent): Promise<VerifiedReceipt> {
    if (!("event" in what))
      return verifyInEpochs(what, this.epochs, () => this.#limited((signal) => this.#fetchLinks(signal)));
    const { facts } = await this.#limited((signal) => this.#fetchReceipt(this.#idOf(what), what.seq, signal));
    const events = facts.result.status === "ok" ? (facts.result.events ?? []) : [];
    if (events.some((event) => asJson(event) === asJson(what.event))) return facts;
    throw forged(`does not contain the event ${cursorText(what)}`);
  }

  close(): void {
    this.#closing.abort(new NarsesError("CLOSED", "the client was closed; call connectGateway to get a new one"));
  }

  /** @throws NarsesError POSITION_INVALID if the position belongs to another history. */
  #idOf(cursor: EventCursor): string {
    checkHistory(this.epochs, cursor);
    return cursorText({ seq: cursor.seq, index: cursor.index, history: historyOf(this.epochs) });
  }

  async #fetchReceipt(name: string, seq: number, signal: AbortSignal): Promise<ReturnType<typeof acceptReceipt>> {
    const { value } = await requestAnywhere(this.#options.gateways, `/receipts/${name}`, { signal, field: "receipt" });
    const bytes = Uint8Array.fromBase64((value as { receipt: string }).receipt);
    if (this.epochs.isAhead(bytes)) await this.#fetchLinks(signal);
    return acceptReceipt(this.epochs, bytes, { seq });
  }

  #limited<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    return withDeadline(TIMEOUT_MS_DEFAULT, [this.#closing.signal], work);
  }

  async #fetchLinks(signal: AbortSignal): Promise<void> {
    learn(this.epochs, await fetchEpochs(this.#options, signal));
  }

  #enqueue(operation: Operation, { signal: given, timeoutMs = TIMEOUT_MS_DEFAULT }: SubmitOptions): Promise<Submitted> {
    const { signal, end } = deadline(timeoutMs, [this.#closing.signal, given]);
    const patienceMs = this.#options.gateways.patienceFor(timeoutMs);
    const call: Call = { operation, startedMs: systemTimers.now(), patienceMs, deferrals: 0 };
    const own = this.#previous
      .then(() => this.#send(call, signal))
      .catch((error: unknown) => this.#firstResults.instead(error, operation, signal));
    // The session is dropped before the next operation begins, so that it is not signed for a closed one.
    this.#previous = own.catch((error: unknown) => {
      if (error instanceof NarsesError && ["IN_DOUBT", "NOT_EXECUTED"].includes(error.code)) this.#session = undefined;
    });
    // The deadline also holds while an earlier operation is under way.
    return untilAborted(own, signal)
      .finally(end)
      .catch((error: unknown) => {
        if (!isTimeout(error) || given?.aborted === true) throw error;
        const cause = call.problem === undefined ? "" : ` (${call.problem})`;
        const message = `the gateway gave no receipt within ${timeoutMs} ms${cause}; the operation may still execute`;
        throw withDeferrals(new NarsesError("TIMEOUT", message, { timeoutMs }), call.deferrals);
      });
  }

  async #sign({ operation, startedMs, patienceMs, deferrals }: Call, signal: AbortSignal): Promise<Bundle> {
    const nowMs = systemTimers.now();
    if (this.#session === undefined || nowMs - this.#session.usedMs > SESSION_IDLE_MS) {
      // A false head can only keep the session from opening, which `#settle` reports as IN_DOUBT.
      const { value } = await request(this.#options.gateways, "/status", { signal, patienceMs, field: "head" });
      const { head } = value as { head: number };
      this.#session = { number: sessionNumber(seqNum(head), randomPart()), nextRid: 1, usedMs: nowMs };
    }
    this.#session.usedMs = nowMs;
    const rid = this.#session.nextRid++;
    const parts = { session: this.#session.number, ridFirst: requestId(rid), ackLow: rid - 1 };
    const { cluster, codec } = this.epochs.current;
    const operations = [withDate(cluster, operation, startedMs + this.#clockLagMs)];
    const claimsTurn = needsPriority(cluster, deferrals);
    const make = (key: SigningKey): Bundle => codec.makeBundle({ ...parts, key, claimsTurn, operations });
    return withSignature(this.#options.key, make, { signal });
  }

  async #send(call: Call, signal: AbortSignal): Promise<Submitted> {
    let bundle: Bundle | undefined;
    let lateAnswers = 0;
    for (;;) {
      signal.throwIfAborted();
      try {
        bundle ??= await this.#sign(call, signal);
        const { url } = this.#options.gateways;
        const { outcomes } = await this.#forward(bundle, call, signal);
        const [{ code, message, receipt } = {}] = outcomes;
        if (receipt !== undefined) {
          const submitted = await this.#settle(bundle, Uint8Array.fromBase64(receipt), signal);
          if (submitted !== undefined) return submitted;
          const expired = expiryOf(this.epochs.current.cluster, call.operation, systemTimers.now() - call.startedMs);
          if (expired !== undefined) throw expired;
          call.deferrals++;
          bundle = undefined;
          continue;
        }
        // Without a receipt, nothing proves that the operation did not execute.
        if (!UNCARRIED_CODES.includes(String(code))) {
          const problem = `the gateway has no receipt, and reports ${code}: ${message}`;
          throw new NarsesError("IN_DOUBT", `${problem}; it holds the signed operation, which may yet execute`);
        }
        this.#options.gateways.leave(url);
        call.problem = String(message);
      } catch (error) {
        const isLate = error instanceof NarsesError && error.data["check"] === "epoch";
        if (isLate ? ++lateAnswers > LATE_ANSWERS_MAX : !isTransient(error)) throw error;
        call.problem = (error as Error).message;
      }
      await pause();
    }
  }

  /** A gateway forwards nothing for a client that has not read its epoch, because it might not read the receipt. */
  async #forward(bundle: Bundle, { patienceMs }: Call, signal: AbortSignal): Promise<Forwarded> {
    for (;;) {
      const { epoch } = this.epochs.current.cluster;
      try {
        const sending = { body: { bundle: bundle.bytes.toBase64(), epoch }, signal, patienceMs, field: "outcomes" };
        return (await request(this.#options.gateways, "/forward", sending)).value as Forwarded;
      } catch (error) {
        if (!(error instanceof NarsesError) || error.data["code"] !== "EPOCH_STALE") throw error;
        await this.#fetchLinks(signal);
        // Behind one address, another gateway may not know that epoch yet.
        if (this.epochs.current.cluster.epoch === epoch) await pause();
      }
    }
  }

  /** Returns undefined if the receipt proves that the operation was deferred, so that it is safe to sign it again. */
  async #settle(bundle: Bundle, bytes: Uint8Array, signal: AbortSignal): Promise<Submitted | undefined> {
    if (this.epochs.isAhead(bytes)) await this.#fetchLinks(signal);
    const { receipt, facts } = acceptReceipt(this.epochs, bytes, { bundle: bundle.bytes });
    const { seq, block, result } = facts;
    this.#clockLagMs = Math.max(0, receipt.header.timestampMs - systemTimers.now());
    if (result.status === "not-executed" && result.code === WORK_DEFERRED) return undefined;
    // The gateway holds the signed bundle. Unless this block used up its request id, another block may execute it.
    if (result.status === "not-executed" && !FINAL_CODES.includes(result.code)) {
      const message = `block ${seq} did not execute the operation (${result.code}), but another block may have`;
      const data = { code: result.code, session: bundle.session, seq, block, receipt };
      throw new NarsesError("IN_DOUBT", `${message} or may yet; submit it again only if it is idempotent`, data);
    }
    return new Promise((resolve, reject) =>
      settleWithResult({ resolve, reject }, resultIn(receipt), { seq, block, receipt }, bundle.session),
    );
  }
}

/**
 * Connects to a cluster through a gateway (`narses serve` or `narses dev`), with HTTP and a WebSocket. It suits a
 * browser that cannot reach the replicas, and it loads no libp2p. The client never goes back to an earlier epoch.
 * To keep that knowledge, store `client.epochs.file`, and pass it as `cluster` next time.
 *
 * @throws NarsesError NOT_CONNECTED if the gateway cannot be reached, and CONFIG_INVALID if it serves another cluster.
 * @throws NarsesError CONFIG_INVALID if `cluster` is missing, and a gateway is not on loopback.
 * @throws NarsesError RECEIPT_INVALID if the gateway's reconfigurations contradict those in `cluster`.
 * @example
 * const client = await connectGateway({ url: "http://127.0.0.1:7070", cluster, key });
 * const { result } = await client.submit({ type: "add", amount: 1 });
 */
export async function connectGateway<
  Op = unknown,
  Result = unknown,
  Question = unknown,
  Answer = unknown,
  Types extends AppTypes = AppTypes,
>(
  options:
    | GatewayClientOptions<Op, Result, Question, Answer, Types>
    | (Omit<GatewayClientOptions<Op, Result, Question, Answer, Types>, "clusterId"> & {
        readonly cluster: ClusterConfig;
        readonly clusterId?: undefined;
      })
    | (Omit<GatewayClientOptions<Op, Result, Question, Answer, Types>, "clusterId" | "url"> & {
        /** Several gateways that take the same token. The client moves to the next when one fails. */
        readonly url: string | readonly string[];
      } & ({ readonly clusterId: string } | { readonly cluster: ClusterConfig; readonly clusterId?: undefined })),
): Promise<
  GatewayClient<Op, Result, Question, Answer, Types> &
    Pick<AppClient<Op, Result, Question, Answer, Types>, "epochs" | "refusalOf"> &
    LiveSource<Question, Answer, Types>
> {
  if (options.cluster !== undefined && !Array.isArray(options.cluster.replicas))
    throw new TypeError("connectGateway: `cluster` must be the result of parseClusterFile or loadCluster");
  const trusted = options.cluster && new Epochs(options.cluster);
  const clusterId = options.clusterId ?? trusted?.clusterId;
  if (clusterId === undefined || clusterId !== (trusted?.clusterId ?? clusterId)) {
    const message = "connectGateway needs `cluster` or `clusterId`, and if it gets both, they must name one cluster";
    throw new NarsesError("CONFIG_INVALID", message, { field: "clusterId" });
  }
  const gateways = new Gateways(options.url, options.token);
  const remote = trusted === undefined ? gateways.urls.find((url) => !isOnLoopback(url)) : undefined;
  if (remote !== undefined) {
    const problem = `with only \`clusterId\`, the gateway at ${remote} could hide reconfigurations and forge results`;
    const advice = "pass the newest cluster file as `cluster`, from a source that you trust";
    throw new NarsesError("CONFIG_INVALID", `${problem}; ${advice}`, { field: "cluster" });
  }
  const own = { ...options, gateways, clusterId, app: options.app as Application } satisfies Options;
  const offered = await withDeadline(TIMEOUT_MS_DEFAULT * gateways.urls.length, [], (signal) =>
    fetchEpochs(own, signal),
  );
  if (trusted !== undefined) learn(trusted, offered);
  return new HttpClient(own, trusted ?? offered) as never;
}
