/**
 * Two decorators for the libp2p layers below our streams.
 *
 * `joined` speeds up noise. Noise writes a message's length, ciphertext and tag separately, and `joined` merges them
 * into one socket write. Noise also throws an exception on every read to detect an incomplete message. Avoiding it
 * makes a small frame a third cheaper to receive.
 *
 * `guarded` bounds the memory of yamux. Yamux buffers a data frame of any announced length, answers pings even if the
 * peer reads nothing, and lets a connection open streams without limit. Any peer could exhaust our memory in these
 * three ways, so the limits are checked before yamux sees the bytes.
 */
import type { ConnectionEncrypter, MessageStream, Stream, StreamMuxer, StreamMuxerFactory } from "@libp2p/interface";

import { reset } from "../connections/describe.ts";
import { NEGOTIATION_BYTES_MAX } from "../limits.ts";
import { noteMuxer, noteSecured } from "./fast-path.ts";

/**
 * The largest yamux frame. A correct peer sends at most `WRITE_BYTES_MAX`, or a few such writes joined after a full
 * window.
 */
const MUX_FRAME_BYTES_MAX: number = 1 << 20;
/** The most bytes of replies (pongs, window updates, refusals) that may wait for a peer that does not read. */
const MUX_REPLY_BYTES_MAX: number = 1 << 20;
/** The most streams that one connection may ever open. A correct peer opens one. */
export const STREAMS_PER_CONNECTION_MAX = 4;

const MUX_HEADER_BYTES = 12;
const TYPE_DATA = 0;
const TYPE_WINDOW_UPDATE = 1;
const FLAG_SYN = 1;

/** Each write to `stream` reaches the socket in one piece. */
function joinWrites(stream: MessageStream): MessageStream {
  const send = stream.send.bind(stream);
  stream.send = (data) => send(data.subarray());
  return stream;
}

/** The largest noise message, not counting its 2-byte length. */
const NOISE_BYTES_MAX = 65_535;

interface Lengths {
  readonly length: number;
  getUint16?(at: number): number;
  readonly [at: number]: number;
}

interface Decoding {
  readonly decoder: { lengthDecoder: (bytes: Lengths) => number };
}

const decodes = (secured: object): secured is Decoding =>
  "decoder" in secured &&
  typeof secured.decoder === "object" &&
  secured.decoder !== null &&
  "lengthDecoder" in secured.decoder &&
  typeof secured.decoder.lengthDecoder === "function";

/**
 * Stops the decoder from throwing when fewer than two bytes have arrived. It is given the maximum length instead, which
 * also makes it wait for more.
 */
function waitQuietly<S extends { readonly connection: MessageStream }>(secured: S): S {
  if (decodes(secured.connection)) {
    const { decoder } = secured.connection;
    const lengthOf = decoder.lengthDecoder;
    decoder.lengthDecoder = (bytes) => (bytes.length < 2 ? NOISE_BYTES_MAX : lengthOf(bytes));
  }
  return secured;
}

function secured<S extends { readonly connection: MessageStream }>(result: S, socket: MessageStream): S {
  noteSecured(result.connection, socket);
  return waitQuietly(result);
}

/** Wraps an encrypter so that each message is one socket write, and an incomplete read does not throw. */
export function joined<C>(encrypter: (components: C) => ConnectionEncrypter): (components: C) => ConnectionEncrypter {
  return (components) => {
    const inner = encrypter(components);
    return {
      protocol: inner.protocol,
      secureInbound: async (connection, options) =>
        secured(await inner.secureInbound(joinWrites(connection), options), connection),
      secureOutbound: async (connection, options) =>
        secured(await inner.secureOutbound(joinWrites(connection), options), connection),
    };
  };
}

/** Checks yamux headers as they pass, and buffers at most one header. */
export class MuxInspector {
  readonly #header = new Uint8Array(MUX_HEADER_BYTES);
  readonly #view = new DataView(this.#header.buffer);
  #headerBytes = 0;
  #bodyLeft = 0;
  #streams = 0;

  /** @returns a description of the peer's violation, or undefined. */
  push(chunk: Uint8Array): string | undefined {
    let at = 0;
    while (at < chunk.length) {
      if (this.#bodyLeft > 0) {
        const skipped = Math.min(this.#bodyLeft, chunk.length - at);
        this.#bodyLeft -= skipped;
        at += skipped;
        continue;
      }
      this.#header[this.#headerBytes++] = chunk[at++] ?? 0;
      if (this.#headerBytes < MUX_HEADER_BYTES) continue;
      this.#headerBytes = 0;
      const problem = this.#inspect();
      if (problem !== undefined) return problem;
    }
    return undefined;
  }

  #inspect(): string | undefined {
    const type = this.#header[1];
    const length = this.#view.getUint32(8);
    if ((type === TYPE_DATA || type === TYPE_WINDOW_UPDATE) && (this.#view.getUint16(2) & FLAG_SYN) !== 0) {
      this.#streams += 1;
      if (this.#streams > STREAMS_PER_CONNECTION_MAX)
        return `opened more than ${STREAMS_PER_CONNECTION_MAX} streams on one connection`;
    }
    if (type !== TYPE_DATA) return undefined;
    if (length > MUX_FRAME_BYTES_MAX)
      return `announced a muxer frame of ${length} bytes, the cap is ${MUX_FRAME_BYTES_MAX}`;
    this.#bodyLeft = length;
    return undefined;
  }
}

/** The private method through which a libp2p stream or connection gets its bytes. A test detects its removal. */
interface Receiving {
  onData(data: { readonly byteLength: number }): void;
}

/**
 * Bounds what a peer sends until `isAgreed`. multistream-select answers any number of proposals without yielding to the
 * event loop, so a stranger could keep the process busy for seconds with each message.
 */
export function limitNegotiation(stream: MessageStream, isAgreed: () => boolean, drop: (reason: string) => void): void {
  const receiving = stream as MessageStream & Receiving;
  const onData = receiving.onData.bind(receiving);
  let bytes = 0;
  receiving.onData = (data) => {
    if (!isAgreed()) bytes += data.byteLength;
    if (bytes <= NEGOTIATION_BYTES_MAX) onData(data);
    else if (stream.status === "open") drop(`sent more than ${NEGOTIATION_BYTES_MAX} bytes to agree on a protocol`);
  };
}

/** Wraps a muxer: connections whose peer breaks one of the bounds above are reset, and reported. */
export function guarded<C>(
  muxer: (components: C) => StreamMuxerFactory,
  report: (reason: string) => void,
): (components: C) => StreamMuxerFactory {
  return (components) => {
    const inner = muxer(components);
    return {
      protocol: inner.protocol,
      createStreamMuxer: (connection): StreamMuxer => {
        const inspector = new MuxInspector();
        const drop = (problem: string): void => {
          report(problem);
          reset(connection, problem);
        };
        // Registered before the muxer's own listener, hence called before it.
        connection.addEventListener("message", ({ data }) => {
          if (connection.status !== "open") return;
          const waiting = connection.writeBufferLength;
          if (waiting > MUX_REPLY_BYTES_MAX)
            return drop(`does not read: ${waiting} bytes of replies are queued for it`);
          for (const chunk of data instanceof Uint8Array ? [data] : data) {
            const problem = inspector.push(chunk);
            if (problem !== undefined) return drop(problem);
          }
        });
        const created = inner.createStreamMuxer(connection) as StreamMuxer & { onRemoteStream(stream: Stream): void };
        const accept = created.onRemoteStream.bind(created);
        created.onRemoteStream = (stream) => {
          limitNegotiation(stream, () => stream.protocol !== "", drop);
          accept(stream);
        };
        noteMuxer(created, connection);
        return created;
      },
    };
  };
}
