/**
 * Splits a byte stream into frames, each a 4-byte big-endian length followed by that many bytes. Memory use is
 * proportional to the bytes received, whatever length a peer announces. Each frame is delivered in its own array.
 */
import { FRAME_RATE_MIN, type Budget } from "../limits.ts";

export const HEADER_BYTES = 4;

/** The smallest buffer for a frame that arrives in pieces. It grows by doubling, up to the frame's length. */
const PIECE_BYTES_MIN = 1 << 10;

export class FrameReader {
  /**
   * The largest length that a peer may announce. It may change between frames, as the handshake has a smaller limit.
   */
  frameBytesMax: number;
  readonly #budget: Budget | undefined;
  #header = 0;
  #headerBytes = 0;
  /** The frame being received: `#body.length` is its capacity so far, charged to the budget. */
  #body: Uint8Array = EMPTY;
  #received = 0;
  #startedMs = 0;
  #stopped = false;

  constructor(frameBytesMax: number, budget?: Budget) {
    this.frameBytesMax = frameBytesMax;
    this.#budget = budget;
  }

  /**
   * Consumes a chunk and calls `onFrame` for each complete frame in order, including empty frames.
   * @returns a description of the peer's violation, or undefined. Nothing is read after a violation or {@link stop}.
   */
  push(chunk: Uint8Array, nowMs: number, onFrame: (frame: Uint8Array) => void): string | undefined {
    let at = 0;
    while (at < chunk.length && !this.#stopped) {
      if (this.#headerBytes < HEADER_BYTES) {
        if (this.#headerBytes === 0) this.#startedMs = nowMs;
        this.#header = ((this.#header << 8) | (chunk[at] ?? 0)) >>> 0;
        this.#headerBytes += 1;
        at += 1;
        if (this.#headerBytes < HEADER_BYTES) continue;
        if (this.#header > this.frameBytesMax) {
          const problem = `announced a frame of ${this.#header} bytes, the cap is ${this.frameBytesMax}`;
          this.stop();
          return problem;
        }
      }
      const part = chunk.subarray(at, at + this.#header - this.#received);
      at += part.length;
      if (this.#received + part.length === this.#header) {
        this.#complete(part, onFrame);
      } else if (part.length > 0 && !this.#append(part)) {
        const problem = `needs more memory for unfinished frames than the ${this.#budget?.max ?? 0} bytes all clients share`;
        this.stop();
        return problem;
      }
    }
    return undefined;
  }

  /** True while a frame has begun and is not complete. */
  get partial(): boolean {
    return this.#headerBytes > 0 && !this.#stopped;
  }

  /**
   * Returns the deadline of the unfinished frame on the clock given to `push`, or Infinity if there is no such frame.
   */
  deadlineMs(frameMs: number): number {
    if (!this.partial) return Number.POSITIVE_INFINITY;
    const length = this.#headerBytes < HEADER_BYTES ? 0 : this.#header;
    return this.#startedMs + frameMs + Math.ceil((1_000 * length) / FRAME_RATE_MIN);
  }

  /** Stops reading and releases the unfinished frame. */
  stop(): void {
    this.#stopped = true;
    this.#reset();
  }

  #complete(part: Uint8Array, onFrame: (frame: Uint8Array) => void): void {
    let frame: Uint8Array;
    if (this.#received === 0) {
      frame = new Uint8Array(part);
    } else {
      // All bytes have arrived, so allocating the full length is safe. The frame is delivered at once, so the budget is
      // not charged.
      frame = this.#body.length === this.#header ? this.#body : grown(this.#body, this.#received, this.#header);
      frame.set(part, this.#received);
    }
    this.#reset();
    onFrame(frame);
  }

  #append(part: Uint8Array): boolean {
    const needed = this.#received + part.length;
    if (needed > this.#body.length) {
      const capacity = Math.min(this.#header, Math.max(2 * needed, PIECE_BYTES_MIN));
      if (this.#budget?.take(capacity - this.#body.length, this.#body.length) === false) return false;
      this.#body = grown(this.#body, this.#received, capacity);
    }
    this.#body.set(part, this.#received);
    this.#received = needed;
    return true;
  }

  #reset(): void {
    this.#budget?.give(this.#body.length);
    this.#body = EMPTY;
    this.#received = 0;
    this.#header = 0;
    this.#headerBytes = 0;
  }
}

const EMPTY: Uint8Array = new Uint8Array(0);

function grown(bytes: Uint8Array, used: number, capacity: number): Uint8Array {
  const larger = new Uint8Array(capacity);
  larger.set(bytes.subarray(0, used));
  return larger;
}
