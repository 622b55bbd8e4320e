/**
 * Serves etcd's methods over gRPC, on connections that the listener hands over. It uses Node's HTTP/2 directly, because
 * the server of grpc-js cannot set its limit on cancelled calls.
 *
 * A connection keeps HTTP/2's default window of 64 KiB. A larger one fills the blocks better and saves CPU time, but
 * each checkpoint then covers more writes, which lengthens its pause and costs memory.
 */
import { createServer, type IncomingHttpHeaders, type ServerHttp2Session, type ServerHttp2Stream } from "node:http2";
import type { Socket } from "node:net";
import { decode, encode, encodeInSteps } from "./binary-codec.ts";
import { OpenCall, type Dispatcher, type Peer, type Received } from "./dispatch.ts";
import { framed } from "./grpc-messages.ts";
import { GrpcStream } from "./grpc-stream.ts";
import type { Method, StreamMethod, UnaryMethod } from "./methods.ts";
import { withPlainHeaders } from "./plain-headers.ts";
import { EtcdError } from "./service.ts";

/** The time in which a new connection must send its first bytes or its settings, and a request its headers. */
export const GREETING_MS = 60_000;
const STREAMS_PER_CONNECTION_MAX = 16_384;
/** A connection may cancel all its calls at once, and then this many a second. More close it. */
const CANCELS_PER_SECOND_MAX = 1_000;
/** A connection with this many bytes of unread answers gets no more large ones. */
const UNREAD_BYTES_MAX = 256 * 2 ** 20;
/** Smaller answers are not counted, because the number of streams bounds them. */
const LARGE_ANSWER_BYTES = 16 * 2 ** 10;

const HTTP2_OPTIONS = {
  settings: { maxConcurrentStreams: STREAMS_PER_CONNECTION_MAX },
  streamResetBurst: STREAMS_PER_CONNECTION_MAX,
  streamResetRate: CANCELS_PER_SECOND_MAX,
  // Node's own limits would refuse all calls behind one large answer, and drop a long error text.
  maxSessionMemory: Number.MAX_SAFE_INTEGER,
  maxSendHeaderBlockLength: Number.MAX_SAFE_INTEGER,
};

type Connection = Peer & { unreadBytes: number };

interface Exchange {
  readonly connection: Connection | undefined;
  readonly stream: ServerHttp2Stream;
  readonly grpc: GrpcStream;
  readonly call: OpenCall;
}

const received = (method: Method, bytes: Buffer): Received => ({
  request: decode(method.request, bytes),
  bytes: bytes.length,
});

async function* requestsOf(method: Method, grpc: GrpcStream): AsyncGenerator<Received> {
  if (method.kind === "bidi") for await (const bytes of grpc.requests()) yield received(method, bytes);
  else yield received(method, await grpc.request());
}

/** @throws EtcdError UNAVAILABLE, which tells a client that a write may have been applied. */
function countUnread({ connection, stream }: Exchange, bytes: number): void {
  if (connection === undefined || stream.destroyed) return;
  if (connection.unreadBytes >= UNREAD_BYTES_MAX)
    throw new EtcdError(14, "etcdserver: this connection has too many unread answers");
  connection.unreadBytes += bytes;
  stream.once("close", () => (connection.unreadBytes -= bytes));
}

/** Node waits for ever for the rest of a client's preface, which ends with its settings. */
function awaitGreeting(session: ServerHttp2Session): void {
  const timer = setTimeout(() => session.destroy(), GREETING_MS);
  const cancel = (): void => clearTimeout(timer);
  session.once("remoteSettings", cancel).once("close", cancel);
}

export class GrpcServer {
  readonly #methods: ReadonlyMap<string, Method>;
  readonly #dispatcher: Dispatcher;
  // The listener has already done the TLS handshake.
  readonly #server = createServer(HTTP2_OPTIONS);
  /** The open connections by their numbers, which each call carries in place of its authority. */
  readonly #connections = new Map<string, Connection>();
  #accepted = 0;

  constructor(methods: readonly Method[], dispatcher: Dispatcher) {
    this.#methods = new Map(methods.map((method) => [method.grpcPath, method]));
    this.#dispatcher = dispatcher;
    this.#server.on("session", awaitGreeting);
    this.#server.on("stream", (stream, headers) => this.#serve(stream as ServerHttp2Stream, headers));
  }

  accept(socket: Socket, peer: Peer): void {
    if (socket.destroyed) return;
    const number = String(++this.#accepted);
    this.#connections.set(number, { ...peer, unreadBytes: 0 });
    socket.once("close", () => this.#connections.delete(number));
    this.#server.emit("connection", withPlainHeaders(socket, number));
  }

  close(): void {
    this.#server.close();
  }

  #serve(stream: ServerHttp2Stream, headers: IncomingHttpHeaders): void {
    // An error also closes the stream, which cancels the call.
    stream.on("error", () => undefined);
    if (stream.closed || stream.destroyed) return void stream.resume();
    if (!headers["content-type"]?.startsWith("application/grpc"))
      return stream.respond({ ":status": 415 }, { endStream: true });
    const { ":path": path = "", ":authority": number = "", token = headers.authorization, hasleader } = headers;
    const connection = this.#connections.get(number);
    const call = new OpenCall(token?.toString(), connection, hasleader === "true");
    const grpc = new GrpcStream(stream, headers, () => call.abort());
    const method = this.#methods.get(path);
    if (method === undefined) grpc.end(new EtcdError(12, `The server does not implement the method ${path}`));
    else if (method.kind === "unary") void this.#unary(method, { connection, stream, grpc, call });
    else void this.#stream(method, grpc, call);
  }

  async #unary(method: UnaryMethod, exchange: Exchange): Promise<void> {
    const { stream, grpc, call } = exchange;
    stream.on("close", () => call.answer.release());
    try {
      const request = await grpc.request();
      if (call.isOver) return;
      const response = await this.#dispatcher.unary(method, call, received(method, request));
      if (call.isOver) return;
      const frame = call.hasLargeAnswer
        ? framed(await call.answer.run(encodeInSteps(method.response, response)))
        : framed([encode(method.response, response)]);
      if (frame.length >= LARGE_ANSWER_BYTES) countUnread(exchange, frame.length);
      grpc.write(frame);
      grpc.end();
    } catch (error) {
      if (!call.isOver) grpc.end(this.#dispatcher.explain(method, error));
    }
  }

  #stream(method: StreamMethod, grpc: GrpcStream, call: OpenCall): Promise<void> {
    return this.#dispatcher.stream(method, call, requestsOf(method, grpc), {
      write: (message, onSent) => {
        const frame = framed([encode(method.response, message)]);
        grpc.write(frame, onSent);
        // An empty message also takes memory while it waits.
        return frame.length + 64;
      },
      end: (error) => grpc.end(error),
    });
  }
}
