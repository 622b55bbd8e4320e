/** Splits the bytes of a connection into frames. Each frame follows its length. */
import { Chunks } from "./chunks.ts";

/** The longest request without `--max-request-bytes`, as in ZooKeeper. A longer one closes the connection. */
export const REQUEST_BYTES_MAX = 1_048_575;
/** A bundle needs this much besides a request, mostly for the logins of its connection. */
export const BUNDLE_RESERVE_BYTES: number = 32 << 10;

export class FrameSplitter {
  readonly #bytesMax: number;
  readonly #chunks = new Chunks();
  /** The number of bytes that must be there before another frame can be complete. */
  #needed = 4;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** The number of bytes of an incomplete frame. */
  get pendingBytes(): number {
    return this.#chunks.bytes;
  }

  /**
   * Calls `onFrame` for each frame that the chunk completes.
   * @throws RangeError if a length is negative or too large.
   */
  push(chunk: Buffer, onFrame: (frame: Buffer) => void): void {
    this.#chunks.push(chunk);
    if (this.#chunks.bytes < this.#needed) return;
    let bytes = this.#chunks.take();
    this.#needed = 4;
    while (bytes.length >= 4) {
      const length = bytes.readInt32BE(0);
      if (length < 0 || length > this.#bytesMax)
        throw new RangeError(`a frame has the length ${length}, but at most ${this.#bytesMax} bytes are allowed`);
      if (bytes.length < 4 + length) {
        this.#needed = 4 + length;
        break;
      }
      onFrame(bytes.subarray(4, 4 + length));
      bytes = bytes.subarray(4 + length);
    }
    this.#chunks.push(bytes);
  }
}
