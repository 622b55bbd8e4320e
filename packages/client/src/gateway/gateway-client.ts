/** Implements a client that trusts only receipts, and hands its signed bundles to an HTTP gateway. */
import {
  conforming,
  NarsesError,
  toHex,
  type Application,
  type AppTypes,
  type ClusterConfig,
  type Operation,
} from "@narses/core";
import { clusterIdOf, parseClusterFile } from "@narses/membership";
import { Epochs } from "../epochs/epochs.ts";
import { cursorText, inHistory, type EventCursor } from "../events/cursor.ts";
import { checkHistory, historyOf } from "../events/position.ts";
import { encodeApply, FirstResults } from "../submit/idempotency.ts";
import { encodeOperation } from "../submit/bundle-size.ts";
import { refusalIn } from "../submit/result.ts";
import type { SubmitOptions } from "../submit/submit-options.ts";
import type { Submitted } from "../submit/unit.ts";
import { systemTimers } from "../support/timers.ts";
import { verifyInEpochs, type VerifiedReceipt } from "../verify/receipt.ts";
import { acceptReceipt } from "../verify/verifier.ts";
import type { GatewayClient, GatewayClientOptions, GatewayEvent } from "./gateway-api.ts";
import { followEvents } from "./events.ts";
import { Gateways, isOnLoopback } from "./gateways.ts";
import { keyProofs } from "./key-proof.ts";
import { PageSession, TIMEOUT_MS_DEFAULT } from "./page-session.ts";
import { requestAnywhere } from "./requests.ts";
import { Streams } from "./streams.ts";
import type { AppClient } from "../app-client.ts";
import { deadline, withDeadline } from "../support/deadline.ts";
import { liveSupplyOf } from "./live-supply.ts";
import { LiveAnswers } from "../live/live-answers.ts";
import type { LiveSource, LiveAnswer } from "../live/live-api.ts";

/** The most bytes of all live questions of a page. In base64 they then fit a request. A further one gets REQUEST_TOO_LARGE. */
const PAGE_QUESTION_BYTES_MAX = 783_000;

type Options = Omit<GatewayClientOptions<unknown, unknown, unknown, unknown, AppTypes>, "url"> & {
  readonly gateways: Gateways;
};

const asJson = (value: unknown): string =>
  JSON.stringify(value, (_, item: unknown) => (item instanceof Uint8Array ? toHex(item) : item));
const forged = (problem: string): NarsesError => new NarsesError("RECEIPT_INVALID", `the gateway's receipt ${problem}`);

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
  readonly #session: PageSession;

  constructor(options: Options, epochs: Epochs) {
    this.#options = options;
    this.epochs = epochs;
    this.#streams = new Streams(options.gateways);
    const fetchLinks = (signal: AbortSignal): Promise<void> => this.#fetchLinks(signal);
    this.#session = new PageSession({ ...options, epochs, streams: this.#streams, fetchLinks });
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
    const reason = new NarsesError("CLOSED", "the client was closed; call connectGateway to get a new one");
    this.#closing.abort(reason);
    this.#session.close(reason);
    this.#streams.close();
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
    this.#session.onEpoch();
  }

  async #enqueue(operation: Operation, options: SubmitOptions): Promise<Submitted> {
    const { signal, timeoutMs = TIMEOUT_MS_DEFAULT } = options;
    const limits = { timers: systemTimers, deadlineMs: systemTimers.now() + timeoutMs, signal };
    const outcomes = await this.#session.enqueue(operation, options);
    const [outcome] = await this.#firstResults.replace(outcomes, [operation], limits);
    if (outcome?.status === "fulfilled") return outcome.value;
    throw outcome?.reason;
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
  if (!(options.key?.publicKey instanceof Uint8Array))
    throw new TypeError(
      "connectGateway: `key` must be a signing key, such as signingKeyFromSeed returns, and not a path",
    );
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
