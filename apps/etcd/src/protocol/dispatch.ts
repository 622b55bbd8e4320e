/** Runs calls on the service, in the same way for gRPC and for JSON. It bounds them and applies backpressure. */
import { AnswerBuilder, RequestMetrics } from "@narses/coordination/gateway";
import type { Metric } from "@narses/gateway";
import type { Logger } from "narses";
import { checkSize, type Method, type StreamMethod, type UnaryMethod } from "./methods.ts";
import { EtcdError, type Call, type Outlet } from "./service.ts";

/** The most calls and streams that are open at once, and the most bytes in the requests that wait for an answer. */
const CALLS_MAX = 65_536;
const WAITING_BYTES_MAX = 256 * 2 ** 20;
/** A stream is congested while the socket has not taken this many bytes. */
const UNSENT_BYTES_MAX = 256 * 2 ** 10;

/** Go's names of the status codes, which etcd's dashboards match on. */
const CODE_NAMES = (
  "OK Canceled Unknown InvalidArgument DeadlineExceeded NotFound AlreadyExists PermissionDenied ResourceExhausted " +
  "FailedPrecondition Aborted OutOfRange Unimplemented Internal Unavailable DataLoss Unauthenticated"
).split(" ");

/** What all calls of one connection share. */
export type Peer = Pick<Call, "commonName" | "url">;

export class OpenCall implements Call {
  readonly token: string | undefined;
  readonly commonName: string | undefined;
  readonly url: string | undefined;
  readonly requireLeader: boolean;
  readonly answer: AnswerBuilder = new AnswerBuilder();
  #controller: AbortController | undefined;
  #isOver = false;

  constructor(token: string | undefined, peer: Peer | undefined, requireLeader: boolean) {
    this.token = token?.replace(/^Bearer /, "");
    this.commonName = peer?.commonName;
    this.url = peer?.url;
    this.requireLeader = requireLeader;
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.#isOver) this.abort();
    return this.#controller.signal;
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  /** Such an answer is encoded in turns. */
  get hasLargeAnswer(): boolean {
    return this.answer.bytes > 2 ** 20;
  }

  abort(): void {
    this.#isOver = true;
    this.#controller?.abort(new EtcdError(1, "context canceled"));
  }
}

/** A decoded request, and its size as protobuf. */
export interface Received {
  readonly request: object;
  readonly bytes: number;
}

/** The transport's side of a stream to the client. */
export interface Sink {
  /** Encodes and queues the message, and returns its size. It calls `onSent` later, when the socket has taken it. */
  write(message: object, onSent: () => void): number;
  end(error: EtcdError | undefined): void;
}

class StreamOutlet implements Outlet<object> {
  readonly #sink: Sink;
  readonly #call: OpenCall;
  readonly #explain: (error: unknown) => EtcdError;
  readonly #listeners: (() => void)[] = [];
  /** The status with which the stream has ended. It stays "canceled" if the client ends it. */
  code = 1;
  #unsentBytes = 0;
  #isCongested = false;
  #wakeReader: (() => void) | undefined;

  constructor(sink: Sink, call: OpenCall, explain: (error: unknown) => EtcdError) {
    this.#sink = sink;
    this.#call = call;
    this.#explain = explain;
    call.signal.addEventListener("abort", () => this.#wakeReader?.());
  }

  send(message: object): boolean {
    if (this.#call.isOver) return false;
    try {
      const bytes = this.#sink.write(message, () => this.#onSent(bytes));
      this.#unsentBytes += bytes;
    } catch (error) {
      this.fail(error);
      return false;
    }
    this.#isCongested ||= this.#unsentBytes >= UNSENT_BYTES_MAX;
    return !this.#isCongested;
  }

  onDrain(listener: () => void): void {
    this.#listeners.push(listener);
  }

  end(error?: EtcdError): void {
    if (this.#call.isOver) return;
    this.code = error?.code ?? 0;
    this.#call.abort();
    this.#sink.end(error);
  }

  fail(error: unknown): void {
    if (!this.#call.isOver) this.end(this.#explain(error));
  }

  /** Waits for one drain only, so that a stream that is always busy still gets its cancel requests read. */
  async nextTurn(): Promise<void> {
    if (this.#isCongested && !this.#call.isOver) await new Promise<void>((resolve) => (this.#wakeReader = resolve));
  }

  #onSent(bytes: number): void {
    this.#unsentBytes -= bytes;
    if (!this.#isCongested || this.#unsentBytes > 0 || this.#call.isOver) return;
    this.#isCongested = false;
    this.#wakeReader?.();
    try {
      for (const listener of this.#listeners) listener();
    } catch (error) {
      this.fail(error);
    }
  }
}

export class Dispatcher {
  readonly #logger: Logger;
  readonly #started = new Map<Method, number>();
  readonly #ended = new RequestMetrics({
    total: "grpc_server_handled_total",
    seconds: "grpc_server_handling_seconds",
    code: "grpc_code",
  });
  #calls = 0;
  #waitingBytes = 0;

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  get metrics(): readonly Metric[] {
    const started = new Map([...this.#started].map(([{ labels }, count]) => [`{${labels}}`, count]));
    return [
      ["narses_etcd_open_calls", "Calls and streams that are open.", this.#calls],
      ["grpc_server_started_total", "Calls and streams that have begun.", started, "counter"],
      ...this.#ended.metrics,
    ];
  }

  /** Returns the error for the client. An unexpected one goes to the log, because it may hold other clients' data. */
  explain(method: Method, error: unknown): EtcdError {
    if (error instanceof EtcdError) return error;
    const stack = error instanceof Error ? error.stack : String(error);
    this.#logger.error({ method: method.name, stack }, "a call failed unexpectedly; please report this defect");
    return new EtcdError(13, "etcdserver: internal error; the gateway's log has the details");
  }

  async unary(method: UnaryMethod, call: OpenCall, received: Received): Promise<object> {
    const end = this.#begin(method);
    try {
      const response = await this.#run(method, call, received);
      end(0);
      return response;
    } catch (error) {
      end(error instanceof EtcdError ? error.code : 13);
      throw error;
    }
  }

  /** Counts a call, and returns the function that counts its end. */
  #begin(method: Method): (code: number) => void {
    const startMs = performance.now();
    this.#started.set(method, (this.#started.get(method) ?? 0) + 1);
    return (code) => this.#ended.add(method.labels, CODE_NAMES[code] ?? code, performance.now() - startMs);
  }

  async #run(method: UnaryMethod, call: OpenCall, { request, bytes }: Received): Promise<object> {
    checkSize(method, request, bytes);
    this.#admit(bytes);
    try {
      return await method.run(request, call);
    } finally {
      this.#calls--;
      this.#waitingBytes -= bytes;
    }
  }

  /** Feeds a stream's requests to the service. It never rejects, because every error ends the stream. */
  async stream(
    method: StreamMethod,
    call: OpenCall,
    requests: AsyncIterable<Received> | Iterable<Received>,
    sink: Sink,
  ): Promise<void> {
    if (call.isOver) return;
    const outlet = new StreamOutlet(sink, call, (error) => this.explain(method, error));
    const end = this.#begin(method);
    call.signal.addEventListener("abort", () => end(outlet.code));
    try {
      this.#admit(0);
      call.signal.addEventListener("abort", () => this.#calls--);
      const inlet =
        method.kind === "bidi"
          ? method.run(call, outlet)
          : { receive: (request: object) => method.run(request, call, outlet), halfClose: () => undefined };
      for await (const { request, bytes } of requests) {
        await outlet.nextTurn();
        if (call.isOver) return;
        checkSize(method, request, bytes);
        await inlet.receive(request);
      }
      if (!call.isOver) inlet.halfClose();
    } catch (error) {
      outlet.fail(error);
    }
  }

  #admit(bytes: number): void {
    if (this.#calls >= CALLS_MAX || this.#waitingBytes + bytes > WAITING_BYTES_MAX)
      throw new EtcdError(8, "etcdserver: too many requests");
    this.#calls++;
    this.#waitingBytes += bytes;
  }
}
