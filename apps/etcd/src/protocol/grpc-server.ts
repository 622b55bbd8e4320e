/** Serves etcd's methods over gRPC, on connections that the listener hands over. */
import type { Socket } from "node:net";
import {
  Server,
  ServerCredentials,
  type sendUnaryData,
  type ServerDuplexStream,
  type ServerUnaryCall,
  type ServerWritableStream,
} from "@grpc/grpc-js";
import { decode, encode, encodeInSteps } from "./binary-codec.ts";
import { OpenCall, type Dispatcher, type Peer, type Received } from "./dispatch.ts";
import { withPlainHeaders } from "./plain-headers.ts";
import { REQUEST_BYTES_MAX, type Method, type StreamMethod, type UnaryMethod } from "./methods.ts";
import { EtcdError } from "./service.ts";

const STREAMS_PER_CONNECTION_MAX = 16_384;
/** A connection with this many bytes of unread answers gets no more large ones. */
const UNREAD_BYTES_MAX = 256 * 2 ** 20;
/** Smaller answers are not counted, because the number of streams bounds them. */
const LARGE_ANSWER_BYTES = 16 * 2 ** 10;

type UnaryCall = ServerUnaryCall<Buffer, Buffer>;
type Stream = ServerWritableStream<Buffer, Buffer> | ServerDuplexStream<Buffer, Buffer>;

/** The handlers convert messages themselves, so that they know the sizes and can choose the errors. */
const unchanged = (bytes: Buffer): Buffer => bytes;

const received = (method: Method, bytes: Buffer): Received => ({
  request: decode(method.request, bytes),
  bytes: bytes.length,
});

async function* requestsOf(method: Method, stream: Stream): AsyncGenerator<Received> {
  if ("request" in stream) yield received(method, stream.request);
  else for await (const bytes of stream.iterator({ destroyOnReturn: false })) yield received(method, bytes as Buffer);
}

/** gRPC percent-encodes the text, which fails for half of a surrogate pair. */
const statusOf = ({ code, message }: EtcdError): { code: number; details: string } => ({
  code,
  details: Buffer.from(message).toString(),
});

export class GrpcServer {
  readonly #dispatcher: Dispatcher;
  readonly #server = new Server({
    "grpc.enable_channelz": 0,
    "grpc.max_receive_message_length": REQUEST_BYTES_MAX,
    "grpc.max_concurrent_streams": STREAMS_PER_CONNECTION_MAX,
  });
  // The listener has already done the TLS handshake.
  readonly #injector = this.#server.createConnectionInjector(ServerCredentials.createInsecure());
  /** The open connections by their numbers, which each call carries in place of its authority. */
  readonly #connections = new Map<string, Peer & { unreadBytes: number }>();
  #accepted = 0;

  constructor(methods: readonly Method[], dispatcher: Dispatcher) {
    this.#dispatcher = dispatcher;
    for (const method of methods) {
      const handler =
        method.kind === "unary"
          ? (call: UnaryCall, respond: sendUnaryData<Buffer>) => void this.#unary(method, call, respond)
          : (stream: Stream) => void this.#stream(method, stream);
      this.#server.register<Buffer, Buffer>(method.grpcPath, handler, unchanged, unchanged, method.kind);
    }
  }

  accept(socket: Socket, peer: Peer): void {
    if (socket.destroyed) return;
    const number = String(++this.#accepted);
    this.#connections.set(number, { ...peer, unreadBytes: 0 });
    socket.once("close", () => this.#connections.delete(number));
    this.#injector.injectConnection(withPlainHeaders(socket, number));
  }

  close(): void {
    this.#server.forceShutdown();
  }

  #open(call: UnaryCall | Stream): OpenCall {
    const { metadata } = call;
    const token = metadata.get("token")[0] ?? metadata.get("authorization")[0];
    const peer = this.#connections.get(call.getHost());
    return new OpenCall(token?.toString(), peer, metadata.get("hasleader")[0] === "true");
  }

  async #unary(method: UnaryMethod, call: UnaryCall, respond: sendUnaryData<Buffer>): Promise<void> {
    const open = this.#open(call);
    let isAnswered = false;
    // The event also follows a call that has ended normally.
    call.on("cancelled", () => {
      if (!isAnswered) open.abort();
      open.answer.release();
    });
    try {
      const response = await this.#dispatcher.unary(method, open, received(method, call.request));
      if (open.isOver) return;
      const bytes = open.hasLargeAnswer
        ? Buffer.concat(await open.answer.run(encodeInSteps(method.response, response)))
        : encode(method.response, response);
      if (bytes.length >= LARGE_ANSWER_BYTES) this.#countUnread(call, bytes.length);
      respond(null, bytes);
    } catch (error) {
      if (!open.isOver) respond(statusOf(this.#dispatcher.explain(method, error)));
    }
    isAnswered = true;
  }

  /** @throws EtcdError UNAVAILABLE, which tells a client that a write may have been applied. */
  #countUnread(call: UnaryCall, bytes: number): void {
    const connection = this.#connections.get(call.getHost());
    if (connection === undefined) return;
    if (connection.unreadBytes >= UNREAD_BYTES_MAX)
      throw new EtcdError(14, "etcdserver: this connection has too many unread answers");
    connection.unreadBytes += bytes;
    call.once("cancelled", () => (connection.unreadBytes -= bytes));
  }

  #stream(method: StreamMethod, stream: Stream): Promise<void> {
    const open = this.#open(stream);
    stream.on("cancelled", () => open.abort());
    let failure: EtcdError | undefined;
    // The error makes the iterator of the requests destroy the stream, which would lose unsent messages and the status.
    const failOnceSent = (): void => {
      if (failure === undefined || stream.writableLength > 0 || stream.writableEnded) return;
      stream.emit("error", statusOf(failure));
    };
    return this.#dispatcher.stream(method, open, requestsOf(method, stream), {
      write: (message, onSent) => {
        const bytes = encode(method.response, message);
        stream.write(bytes, () => {
          onSent();
          failOnceSent();
        });
        // An empty message also takes memory while it waits.
        return bytes.length + 64;
      },
      end: (error) => {
        failure = error;
        if (error === undefined) stream.end();
        else failOnceSent();
      },
    });
  }
}
