/** Reads and writes the messages in the body of a gRPC call. Each follows a flag for compression, and its length. */
import { promisify } from "node:util";
import { gunzip, inflate } from "node:zlib";
import { REQUEST_BYTES_MAX } from "./methods.ts";
import { EtcdError } from "./service.ts";

const PREFIX_BYTES = 5;
const DECOMPRESSORS = new Map([
  ["deflate", promisify(inflate)],
  ["gzip", promisify(gunzip)],
]);

export function framed(parts: readonly Uint8Array[]): Buffer {
  const frame = Buffer.concat([Buffer.allocUnsafe(PREFIX_BYTES).fill(0), ...parts]);
  frame.writeUInt32BE(frame.length - PREFIX_BYTES, 1);
  return frame;
}

/** Takes the body of a request in pieces of any size. */
export class FrameReader {
  #pieces: Buffer[] = [];
  #bytes = 0;
  #needed = PREFIX_BYTES;

  /**
   * Returns the messages that the piece completes, with their prefixes.
   * @throws EtcdError as soon as a prefix announces too many bytes.
   */
  read(piece: Buffer): readonly Buffer[] {
    this.#pieces.push(piece);
    this.#bytes += piece.length;
    if (this.#bytes < this.#needed) return [];
    // Even a single piece is copied, because it shares its memory with other calls.
    let rest = Buffer.concat(this.#pieces);
    const frames: Buffer[] = [];
    for (;;) {
      const length = rest.length < PREFIX_BYTES ? 0 : rest.readUInt32BE(1);
      if (length > REQUEST_BYTES_MAX)
        throw new EtcdError(8, `Received message larger than max (${length} vs ${REQUEST_BYTES_MAX})`);
      this.#needed = PREFIX_BYTES + length;
      if (rest.length < this.#needed) break;
      frames.push(rest.subarray(0, this.#needed));
      rest = rest.subarray(this.#needed);
    }
    this.#pieces = rest.length === 0 ? [] : [rest];
    this.#bytes = rest.length;
    return frames;
  }
}

/** @throws EtcdError if the message cannot be decompressed, or is too large afterwards. */
export async function messageIn(frame: Buffer, encoding = "identity"): Promise<Buffer> {
  const message = frame.subarray(PREFIX_BYTES);
  if (frame[0] !== 1 || encoding === "identity") return message;
  const decompress = DECOMPRESSORS.get(encoding);
  if (decompress === undefined)
    throw new EtcdError(12, `Received message compressed with unsupported encoding "${encoding}"`);
  try {
    return await decompress(message, { maxOutputLength: REQUEST_BYTES_MAX });
  } catch (error) {
    if (!(error instanceof RangeError)) throw new EtcdError(13, "Failed to decompress message");
    throw new EtcdError(8, `Received message that decompresses to a size larger than ${REQUEST_BYTES_MAX}`);
  }
}
