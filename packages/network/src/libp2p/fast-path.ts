/**
 * A fast path around libp2p's stream layers.
 *
 * A frame normally passes through three message streams (yamux, noise and TCP), each with its own buffer lists, events
 * and queue. They account for four fifths of the cost of a small frame. Once a connection carries only our stream, a
 * `FastPath` moves frames between the socket and `FramedStream` in one step. It writes and reads the same yamux frames
 * in the same noise messages, with the connection's own ciphers. Other muxer frames take the normal path, as does any
 * write while a queue is not empty or the window or socket is full.
 *
 * This code depends on libp2p's internals. If an object does not have the expected shape, all traffic takes the normal
 * path. A test detects this for the versions that we ship.
 */
import type { MessageStream, Stream, StreamMuxer } from "@libp2p/interface";
import { sealInPlace, TAG_BYTES } from "#noise-crypto";
import { NoiseReader } from "./noise-reader.ts";

const NOISE_LENGTH_BYTES = 2;
const MUX_HEADER_BYTES = 12;
const TYPE_DATA = 0;
/** yamux's `StreamState.Established`. The opening flags have been exchanged, so plain data frames may follow. */
const ESTABLISHED = 3;

/** The spare bytes that the fast path needs before and after a payload. */
export const FAST_PATH_HEAD_BYTES: number = NOISE_LENGTH_BYTES + MUX_HEADER_BYTES;
export const FAST_PATH_TAIL_BYTES: number = TAG_BYTES;

interface Bytes {
  subarray(): Uint8Array;
}

interface Buffered {
  readonly byteLength: number;
}

/** The parts of a libp2p message stream that matter here. */
interface Queued {
  readonly status: string;
  readonly writeStatus: string;
  readonly writeBufferLength: number;
  readonly readBufferLength: number;
  writableNeedsDrain: boolean;
}

interface Socket extends Queued {
  /** Node's socket. A websocket connection has none. */
  readonly socket?: { readonly writableLength?: number; setTimeout?(ms: number): unknown };
  onData(bytes: Uint8Array): void;
  sendData(bytes: readonly Uint8Array[]): { readonly canSendMore: boolean };
}

interface Secured extends Queued {
  readonly handshake: { encrypt(plaintext: Uint8Array): Bytes; decrypt(sealed: Uint8Array, to: Uint8Array): Bytes };
  readonly decoder: { readonly buffer: Buffered };
  onData(bytes: Uint8Array): void;
  abort(reason: Error): void;
}

interface Muxed extends Queued {
  readonly streamId: number;
  readonly state: number;
  sendWindowCapacity: number;
  recvWindowCapacity: number;
  onMuxerNeedsDrain(): void;
}

interface Muxer {
  readonly decoder: { readonly buffer: Buffered };
}

/** The layers below a stream. */
interface Layers {
  readonly socket: MessageStream;
  readonly secured: MessageStream;
  readonly muxer: StreamMuxer;
}

const sockets = new WeakMap<MessageStream, MessageStream>();
const layers = new WeakMap<Stream, Layers>();

/** Records that `secured` is the encrypted stream on top of `socket`. */
export function noteSecured(secured: MessageStream, socket: MessageStream): void {
  sockets.set(secured, socket);
}

/** Records the layers below each stream that `muxer` creates or accepts. */
export function noteMuxer(muxer: StreamMuxer, secured: MessageStream): void {
  const socket = sockets.get(secured);
  if (socket === undefined) return;
  const below: Layers = { socket, secured, muxer };
  const create = muxer.createStream.bind(muxer);
  muxer.createStream = async (options) => {
    const stream = await create(options);
    layers.set(stream, below);
    return stream;
  };
  // A listener would not do, because the muxer holds back early streams for the first listener that is added.
  const dispatch = muxer.dispatchEvent.bind(muxer);
  muxer.dispatchEvent = (event) => {
    if (event.type === "stream" && "detail" in event) layers.set(event.detail as Stream, below);
    return dispatch(event);
  };
}

const has = (object: object, fields: Readonly<Record<string, string>>): boolean =>
  Object.entries(fields).every(([name, type]) => typeof Reflect.get(object, name) === type);

const QUEUED = {
  status: "string",
  writeStatus: "string",
  writeBufferLength: "number",
  readBufferLength: "number",
  writableNeedsDrain: "boolean",
} as const;

const isSocket = (object: object): object is Socket =>
  has(object, { ...QUEUED, onData: "function", sendData: "function" });
const isBuffering = (object: unknown): boolean =>
  typeof object === "object" &&
  object !== null &&
  typeof (Reflect.get(object, "buffer") as Partial<Buffered> | undefined)?.byteLength === "number";

function isSecured(object: object): object is Secured {
  const handshake: unknown = Reflect.get(object, "handshake");
  return (
    has(object, { ...QUEUED, onData: "function", abort: "function" }) &&
    isBuffering(Reflect.get(object, "decoder")) &&
    typeof handshake === "object" &&
    handshake !== null &&
    has(handshake, { encrypt: "function", decrypt: "function" })
  );
}

const isMuxed = (object: object): object is Muxed =>
  has(object, {
    ...QUEUED,
    streamId: "number",
    state: "number",
    sendWindowCapacity: "number",
    recvWindowCapacity: "number",
    onMuxerNeedsDrain: "function",
  });
const isMuxer = (object: object): object is Muxer => isBuffering(Reflect.get(object, "decoder"));

/**
 * Opens the fast path, or returns undefined if libp2p's objects do not have the expected shape. `onData` receives each
 * payload, in order with the stream's own events. It is responsible for updating the sender's window.
 */
export function openFastPath(stream: Stream, onData: (payload: Uint8Array) => void): FastPath | undefined {
  const below = layers.get(stream);
  if (below === undefined || !isMuxed(stream)) return undefined;
  const { socket, secured, muxer } = below;
  return isSocket(socket) && isSecured(secured) && isMuxer(muxer)
    ? new FastPath(stream, { socket, secured, muxer }, onData)
    : undefined;
}

const isFree = (queued: Queued): boolean =>
  queued.writeBufferLength === 0 &&
  !queued.writableNeedsDrain &&
  queued.writeStatus === "writable" &&
  queued.status === "open";

export class FastPath {
  readonly #stream: Muxed;
  readonly #socket: Socket;
  readonly #secured: Secured;
  readonly #muxer: Muxer;
  readonly #onData: (payload: Uint8Array) => void;
  readonly #onMessage: (message: Uint8Array) => void;
  readonly #reader = new NoiseReader();
  /** True once this class reads the socket in place of noise. */
  #reading = false;

  constructor(
    stream: Muxed,
    { socket, secured, muxer }: { readonly socket: Socket; readonly secured: Secured; readonly muxer: Muxer },
    onData: (payload: Uint8Array) => void,
  ) {
    this.#stream = stream;
    this.#socket = socket;
    this.#secured = secured;
    this.#muxer = muxer;
    this.#onData = onData;
    this.#onMessage = (message) => this.#open(message);
    // The framed stream detects silence itself, and Node would renew this timer at every read and write.
    socket.socket?.setTimeout?.(0);
    const longWay = socket.onData.bind(socket);
    socket.onData = (bytes) => {
      if (this.#takeOver()) this.#receive(bytes);
      else longWay(bytes);
    };
  }

  /**
   * Sends the payload that lies between the first `FAST_PATH_HEAD_BYTES` and the last `FAST_PATH_TAIL_BYTES` of
   * `buffer`, and overwrites all of `buffer`. Afterwards, `writable` reports whether more may be sent.
   * @returns false, with `buffer` unchanged, if the payload must take the normal path.
   * @throws when noise can encrypt no more messages.
   */
  send(buffer: Uint8Array): boolean {
    const stream = this.#stream;
    const payloadBytes = buffer.length - FAST_PATH_HEAD_BYTES - FAST_PATH_TAIL_BYTES;
    if (stream.state !== ESTABLISHED || stream.sendWindowCapacity < payloadBytes) return false;
    if (!isFree(stream) || !isFree(this.#secured) || !isFree(this.#socket)) return false;
    stream.sendWindowCapacity -= payloadBytes;
    const sealedBytes = buffer.length - NOISE_LENGTH_BYTES;
    buffer[0] = sealedBytes >>> 8;
    buffer[1] = sealedBytes & 0xff;
    writeMuxHeader(buffer, stream.streamId, payloadBytes);
    sealInPlace(
      this.#secured.handshake.encrypt,
      plainView(buffer, NOISE_LENGTH_BYTES),
      MUX_HEADER_BYTES + payloadBytes,
    );
    if (!this.#socket.sendData([buffer]).canSendMore) {
      // Apply backpressure to each layer, as the layer below would have done. The socket's "drain" event releases them.
      this.#socket.writableNeedsDrain = true;
      this.#secured.writableNeedsDrain = true;
      stream.onMuxerNeedsDrain();
    }
    return true;
  }

  get writable(): boolean {
    return !this.#stream.writableNeedsDrain;
  }

  /** The bytes that wait in the layers below the stream. Node cannot see the kernel's buffer. */
  get queuedBytes(): number {
    const inNode = this.#socket.socket?.writableLength ?? 0;
    return this.#secured.writeBufferLength + this.#socket.writeBufferLength + inNode;
  }

  /** Takes over reading once the socket and noise hold no buffered bytes, which would otherwise arrive out of order. */
  #takeOver(): boolean {
    this.#reading ||=
      this.#socket.readBufferLength === 0 &&
      this.#secured.decoder.buffer.byteLength === 0 &&
      this.#secured.readBufferLength === 0;
    return this.#reading;
  }

  #receive(bytes: Uint8Array): void {
    try {
      this.#reader.push(plainView(bytes, 0), this.#onMessage);
    } catch (problem) {
      this.#secured.abort(problem instanceof Error ? problem : new Error(String(problem)));
    }
  }

  #open(message: Uint8Array): void {
    if (this.#secured.status !== "open") return;
    if (message.length < TAG_BYTES) throw new RangeError(`a noise message of ${message.length} bytes has no tag`);
    const place = message.subarray(0, message.length - TAG_BYTES);
    const opened = this.#secured.handshake.decrypt(message, place);
    const plain = opened === place ? place : opened.subarray();
    let at = 0;
    while (at < plain.length) {
      const end = this.#endOfPlainFrame(plain, at);
      if (end === undefined) {
        // yamux handles other frame types and partial frames. It receives all input until its buffer is empty again.
        this.#secured.onData(plain.subarray(at));
        return;
      }
      this.#stream.recvWindowCapacity -= end - at - MUX_HEADER_BYTES;
      this.#onData(plain.subarray(at + MUX_HEADER_BYTES, end));
      at = end;
    }
  }

  /**
   * Returns the end of the frame at `at` if it is a complete data frame without flags for our stream, fits the window,
   * and has no buffered data ahead of it.
   */
  #endOfPlainFrame(plain: Uint8Array, at: number): number | undefined {
    const stream = this.#stream;
    if (
      plain.length - at < MUX_HEADER_BYTES ||
      this.#muxer.decoder.buffer.byteLength > 0 ||
      stream.readBufferLength > 0 ||
      stream.status !== "open"
    )
      return undefined;
    const length = uint32(plain, at + 8);
    const end = at + MUX_HEADER_BYTES + length;
    const isPlain =
      plain[at] === 0 &&
      plain[at + 1] === TYPE_DATA &&
      plain[at + 2] === 0 &&
      plain[at + 3] === 0 &&
      uint32(plain, at + 4) === stream.streamId;
    return isPlain && end <= plain.length && length <= stream.recvWindowCapacity ? end : undefined;
  }
}

/** The views of a Buffer are Buffers too, which cost more to create than plain arrays. */
const plainView = (bytes: Uint8Array, from: number): Uint8Array =>
  new Uint8Array(bytes.buffer, bytes.byteOffset + from, bytes.length - from);

const uint32 = (bytes: Uint8Array, at: number): number =>
  (((bytes[at] ?? 0) << 24) | ((bytes[at + 1] ?? 0) << 16) | ((bytes[at + 2] ?? 0) << 8) | (bytes[at + 3] ?? 0)) >>> 0;

/** Writes a yamux header after the noise length: version 0, type data, no flags. */
function writeMuxHeader(buffer: Uint8Array, stream: number, length: number): void {
  for (let i = 0; i < 4; i++) {
    const shift = 24 - 8 * i;
    buffer[NOISE_LENGTH_BYTES + i] = 0;
    buffer[NOISE_LENGTH_BYTES + 4 + i] = (stream >>> shift) & 0xff;
    buffer[NOISE_LENGTH_BYTES + 8 + i] = (length >>> shift) & 0xff;
  }
}
