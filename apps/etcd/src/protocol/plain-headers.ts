/**
 * Rewrites the headers of each gRPC call before Node sees them, because Node misreads some that etcd accepts:
 *
 * - Node resets a call whose `:authority` is no host name. The Go clients 3.4 and 3.5.0 send URLs and lists there.
 * - Node refuses many or long headers, and joins repeated ones. etcd takes the first value.
 *
 * To repair the first call is not enough, because a client spells a header out again once it has left their table.
 */
import type { Socket } from "node:net";
import { Duplex } from "node:stream";
import { encodeHeader, HeaderDecoder } from "./hpack.ts";

/** The most bytes in the frames that hold the headers of one gRPC call. More close the connection. */
const HEADER_BLOCK_BYTES_MAX: number = 1 << 20;
/** Node's settings leave the size of a frame at the protocol's default. */
const FRAME_BYTES = 16_384;
const PREFACE_BYTES = 24;
const HEAD_BYTES = 9;
const TYPE = { HEADERS: 1, GOAWAY: 7, CONTINUATION: 9 } as const;
const FLAG = { END_STREAM: 1, END_HEADERS: 4, PADDED: 8, PRIORITY: 32 } as const;

/** A connection that the server has ended is destroyed if its client has not closed it after this long. */
const LINGER_MS = 1_000;

/** No other header changes an answer. */
const KEPT = new Set([
  ...[":method", ":scheme", ":path", "content-type", "grpc-timeout", "grpc-encoding"],
  ...["token", "authorization", "hasleader"],
]);
/** Every token is shorter, and all kept headers of this length fit into one frame. */
const VALUE_LENGTH = 1_500;

function plainHeader(name: string, value: string): string {
  // A wrong token must stay wrong. Without it, the client's certificate would count.
  const isPlain = value.length <= VALUE_LENGTH && value === value.trim() && /^[ -~]+$/.test(value);
  return encodeHeader(name, isPlain ? value : "?");
}

function fragmentOf(flags: number, payload: Buffer): Buffer {
  const isPadded = (flags & FLAG.PADDED) !== 0;
  const start = Number(isPadded) + (flags & FLAG.PRIORITY ? 5 : 0);
  const end = payload.length - (isPadded ? payload.readUInt8() : 0);
  if (end < start) throw new RangeError("a frame is shorter than its padding");
  return payload.subarray(start, end);
}

/** Takes a client's bytes in pieces of any size. All frames but those with headers pass unchanged. */
export class HeaderRewriter {
  readonly #authority: string;
  readonly #decoder = new HeaderDecoder();
  /** The bytes that pass before the next frame begins. */
  #passing = PREFACE_BYTES;
  #pieces: Buffer[] = [];
  #missing = HEAD_BYTES;
  /** The head of the frame whose payload is being collected. */
  #head: Buffer | undefined;
  #block: { readonly head: Buffer; readonly fragments: Buffer[]; bytes: number } | undefined;

  constructor(authority: string) {
    this.#authority = encodeHeader(":authority", authority);
  }

  /** @throws RangeError if the client breaks the protocol or a limit. */
  rewrite(chunk: Buffer): Buffer {
    const output: Buffer[] = [];
    for (let at = 0; at < chunk.length || this.#missing === 0;) {
      const piece = chunk.subarray(at, at + (this.#passing || this.#missing));
      at += piece.length;
      if (this.#passing > 0) {
        this.#passing -= piece.length;
        output.push(piece);
        continue;
      }
      this.#pieces.push(piece);
      this.#missing -= piece.length;
      if (this.#missing > 0) break;
      const whole = Buffer.concat(this.#pieces);
      this.#pieces = [];
      this.#missing = HEAD_BYTES;
      const made = this.#head === undefined ? this.#takeHead(whole) : this.#takePayload(this.#head, whole);
      if (made !== undefined) output.push(made);
    }
    return Buffer.concat(output);
  }

  #takeHead(head: Buffer): Buffer | undefined {
    const length = head.readUIntBE(0, 3);
    const continued = head[3] === TYPE.CONTINUATION ? head.readUInt32BE(5) : undefined;
    if (length > FRAME_BYTES || continued !== this.#block?.head.readUInt32BE(5))
      throw new RangeError("a frame is too large or out of place");
    if (head[3] !== TYPE.HEADERS && continued === undefined) {
      this.#passing = length;
      return head;
    }
    this.#head = head;
    this.#missing = length;
    return undefined;
  }

  #takePayload(head: Buffer, payload: Buffer): Buffer | undefined {
    const flags = head.readUInt8(4);
    const block = this.#block ?? { head, fragments: [], bytes: 0 };
    // A tiny fragment takes more memory than it has bytes.
    block.bytes += Math.max(256, payload.length);
    if (block.bytes > HEADER_BLOCK_BYTES_MAX) throw new RangeError("the headers of a call are too large");
    block.fragments.push(head === block.head ? fragmentOf(flags, payload) : payload);
    this.#head = undefined;
    this.#block = flags & FLAG.END_HEADERS ? undefined : block;
    return this.#block === undefined ? this.#frameOf(block.head, Buffer.concat(block.fragments)) : undefined;
  }

  #frameOf(head: Buffer, block: Buffer): Buffer {
    const seen = new Set<string>();
    let text = "";
    this.#decoder.decode(block, ([name, value]) => {
      if (!KEPT.has(name) || seen.has(name)) return;
      seen.add(name);
      text += plainHeader(name, value);
    });
    const frame = Buffer.concat([head, Buffer.from(seen.has(":path") ? this.#authority + text : text, "latin1")]);
    frame.writeUIntBE(frame.length - HEAD_BYTES, 0, 3);
    frame[4] = (head.readUInt8(4) & FLAG.END_STREAM) | FLAG.END_HEADERS;
    return frame;
  }
}

/** Returns whether the server's frames give up the connection because of an error. Node writes only whole frames. */
function reportsError(frames: Buffer): boolean {
  for (let at = 0; at + HEAD_BYTES + 8 <= frames.length; at += HEAD_BYTES + frames.readUIntBE(at, 3))
    if (frames[at + 3] === TYPE.GOAWAY && frames.readUInt32BE(at + HEAD_BYTES + 4) !== 0) return true;
  return false;
}

/** To destroy the socket at once could reset the connection, and the client would lose the last frames. */
function endAndLinger(socket: Socket, onEnded?: () => void): void {
  socket.end(() => {
    setTimeout(() => socket.destroy(), LINGER_MS).unref();
    onEnded?.();
  });
}

/** Returns the connection as Node should see it. Every call on it has this authority. */
export function withPlainHeaders(socket: Socket, authority: string): Duplex {
  const rewriter = new HeaderRewriter(authority);
  const plain = new Duplex({
    read: () => void socket.resume(),
    // A failed write closes the socket, and with it this stream.
    writev(chunks, done) {
      const frames = Buffer.concat(chunks.map(({ chunk }) => chunk as Buffer));
      socket.write(frames, () => done());
      // After most errors of the protocol, Node only tells the client to go away, and keeps the connection for ever.
      if (reportsError(frames)) endAndLinger(socket);
    },
    final: (done) => endAndLinger(socket, done),
  });
  plain.on("error", () => undefined).once("close", () => socket.destroy());
  socket.once("end", () => plain.push(null)).once("close", () => plain.destroy());
  socket.on("data", (chunk: Buffer) => {
    let rewritten: Buffer;
    try {
      rewritten = rewriter.rewrite(chunk);
    } catch {
      return void socket.destroy();
    }
    if (!plain.push(rewritten)) socket.pause();
  });
  return plain;
}
