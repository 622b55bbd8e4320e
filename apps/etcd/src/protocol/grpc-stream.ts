/** Speaks gRPC on one stream of HTTP/2: its requests, its deadline, its answers and its status. */
import type { IncomingHttpHeaders, ServerHttp2Stream } from "node:http2";
import { FrameReader, messageIn } from "./grpc-messages.ts";
import { EtcdError } from "./service.ts";

const HEADERS = {
  ":status": 200,
  "content-type": "application/grpc+proto",
  "grpc-accept-encoding": "identity,deflate,gzip",
};
const ANSWER_HEADERS = { ...HEADERS, "grpc-encoding": "identity" };
const OK = { "grpc-status": 0, "grpc-message": "OK" };
const UNIT_MS: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1_000, m: 1, u: 1e-3, n: 1e-6 };
/** A longer timer would fire at once. The client itself cancels a call that passes such a deadline. */
const TIMER_MS_MAX = 2 ** 31 - 1;

/** gRPC percent-encodes the text, which fails for half of a surrogate pair. */
const statusOf = ({ code, message }: EtcdError): typeof OK => ({
  "grpc-status": code,
  "grpc-message": encodeURI(Buffer.from(message).toString()),
});

export class GrpcStream {
  readonly #stream: ServerHttp2Stream;
  readonly #encoding: string | undefined;
  readonly #onCancel: () => void;
  #deadline: NodeJS.Timeout | undefined;
  #isOver = false;

  /** `onCancel` is called if the client leaves or the deadline passes before `end`. */
  constructor(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, onCancel: () => void) {
    this.#stream = stream;
    this.#encoding = headers["grpc-encoding"]?.toString();
    this.#onCancel = onCancel;
    const cancel = (): void => this.#cancel(1, "context canceled");
    stream.on("aborted", cancel).on("close", cancel);
    const timeout = headers["grpc-timeout"];
    if (timeout !== undefined) this.#setDeadline(timeout.toString());
  }

  /** Waits for the only request of a call, and for the end of the client's half. */
  async request(): Promise<Buffer> {
    const reader = new FrameReader();
    const frames: Buffer[] = [];
    await new Promise<void>((resolve, reject: (error: EtcdError) => void) => {
      const take = (piece: Buffer): void => {
        try {
          for (const frame of reader.read(piece)) frames.push(frame);
          if (frames.length > 1) throw new EtcdError(12, "Received a second request message");
        } catch (error) {
          this.#stream.off("data", take);
          reject(error as EtcdError);
        }
      };
      this.#stream.on("data", take).on("end", resolve).on("close", resolve);
    });
    if (frames[0] === undefined) throw new EtcdError(12, "Received no request message");
    return messageIn(frames[0], this.#encoding);
  }

  /** Reads only as fast as the caller takes the requests. */
  async *requests(): AsyncGenerator<Buffer> {
    const reader = new FrameReader();
    try {
      for await (const piece of this.#stream.iterator({ destroyOnReturn: false }))
        for (const frame of reader.read(piece as Buffer)) yield await messageIn(frame, this.#encoding);
    } finally {
      this.#stream.resume();
    }
  }

  write(frame: Buffer, onSent?: () => void): void {
    if (!this.#isWritable) return;
    if (!this.#stream.headersSent) this.#stream.respond(ANSWER_HEADERS, { waitForTrailers: true });
    this.#stream.write(frame, onSent);
  }

  /** Sends the status after all messages, and discards whatever the client still sends. */
  end(error?: EtcdError): void {
    if (this.#isWritable) this.#sendStatus(error === undefined ? OK : statusOf(error));
    this.#isOver = true;
    clearTimeout(this.#deadline);
    // Node itself closes a stream that nobody has begun to read.
    if (this.#stream.readableFlowing !== null) this.#stream.resume();
  }

  get #isWritable(): boolean {
    return !this.#isOver && !this.#stream.closed && !this.#stream.destroyed;
  }

  #sendStatus(status: typeof OK): void {
    const stream = this.#stream;
    if (stream.headersSent) stream.on("wantTrailers", () => stream.sendTrailers(status)).end();
    else stream.respond({ ...HEADERS, ...status }, { endStream: true });
  }

  #cancel(code: EtcdError["code"], message: string): void {
    if (this.#isOver) return;
    this.end(new EtcdError(code, message));
    this.#onCancel();
  }

  #setDeadline(timeout: string): void {
    const [, count, unit = ""] = /(\d{1,20})\s*([HMSmun])/.exec(timeout) ?? [];
    const ms = Math.floor(Number(count) * (UNIT_MS[unit] ?? NaN));
    if (Number.isNaN(ms)) this.#cancel(13, `Invalid grpc-timeout value "${timeout}"`);
    else if (ms <= TIMER_MS_MAX) this.#deadline = setTimeout(() => this.#cancel(4, "Deadline exceeded"), ms);
  }
}
