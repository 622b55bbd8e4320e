/** Splits the bytes of a connection into frames. Each frame follows its length. */

/** The longest request without `--max-request-bytes`, as in ZooKeeper. A longer one closes the connection. */
export const REQUEST_BYTES_MAX = 1_048_575;
/** A bundle needs this much besides a request, mostly for the logins of its connection. */
export const BUNDLE_RESERVE_BYTES: number = 32 << 10;

export class FrameSplitter {
  readonly #bytesMax: number;
  #chunks: Buffer[] = [];
  #length = 0;
  /** The number of bytes that must be there before another frame can be complete. */
  #needed = 4;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** The number of bytes of an incomplete frame. */
  get pendingBytes(): number {
    return this.#length;
  }

  /**
   * Calls `onFrame` for each frame that the chunk completes.
   * @throws RangeError if a length is negative or too large.
   */
  push(chunk: Buffer, onFrame: (frame: Buffer) => void): void {
    this.#chunks.push(chunk);
    this.#length += chunk.length;
    if (this.#length < this.#needed) return;
    let bytes = this.#chunks.length === 1 ? chunk : Buffer.concat(this.#chunks);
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
    this.#chunks = bytes.length === 0 ? [] : [bytes];
    this.#length = bytes.length;
  }
}
