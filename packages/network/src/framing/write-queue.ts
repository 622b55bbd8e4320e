/**
 * The outgoing frames for one peer, bounded in bytes. They are taken out in contiguous chunks, with a 4-byte length
 * before each frame. A frame may be copied only when it is taken, so callers must not modify it after `push`.
 *
 * Bulk frames wait aside, so that other frames overtake them. Frames of the same kind keep their order.
 */
import { FrameList } from "./frame-list.ts";
import { HEADER_BYTES } from "./frame-reader.ts";
import type { Budget } from "../limits.ts";

/**
 * Largest chunk handed to a stream: with yamux's 12-byte header it just fills one noise message of 65 535 bytes
 * with its 16-byte tag. One byte more would cost a second, tiny one.
 */
export const WRITE_BYTES_MAX: number = 65_535 - 16 - 12;

/** The oldest bulk frame lets this many times its own size pass, so bulk gets a quarter of a busy connection. */
const OVERTAKING_FACTOR = 3;
/** The most bulk frames that wait aside. Beyond the bound, the oldest can no longer be overtaken. */
const BULK_FRAMES_MAX = 1_024;

/**
 * Every byte is written before it is read, so Node's uninitialised pool is safe. It saves zeroing and an off-heap
 * allocation per chunk.
 */
const allocate = (bytes: number): Uint8Array =>
  typeof Buffer === "undefined" ? new Uint8Array(bytes) : Buffer.allocUnsafe(bytes);

export class WriteQueue {
  readonly bytesMax: number;
  readonly #budget: Budget | undefined;
  #frames = new FrameList();
  /** Bytes of the head frame already taken, its header included. */
  #taken = 0;
  #bytes = 0;
  #bulk: Uint8Array[] = [];
  /** The bytes that have overtaken bulk frames, and for which no bulk frame has had its turn yet. */
  #overtaken = 0;

  constructor(bytesMax: number, budget?: Budget) {
    this.bytesMax = bytesMax;
    this.#budget = budget;
  }

  /** Waiting bytes, headers included. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Frames not yet taken completely. */
  get length(): number {
    return this.#frames.length + this.#bulk.length;
  }

  /** Queues a frame. Returns false and queues nothing if the frame would exceed the bound or the shared budget. */
  push(frame: Uint8Array, bulk = false): boolean {
    const bytes = HEADER_BYTES + frame.length;
    if (this.#bytes + bytes > this.bytesMax) return false;
    if (this.#budget?.take(bytes, this.#bytes) === false) return false;
    this.#bytes += bytes;
    if (bulk) {
      this.#bulk.push(frame);
      if (this.#bulk.length > BULK_FRAMES_MAX) this.#admitBulk();
    } else {
      this.#frames.push(frame);
      if (this.#bulk.length > 0) this.#overtake(bytes);
    }
    return true;
  }

  /** Ensures that no later frame overtakes a frame that is queued now. */
  barrier(): void {
    while (this.#bulk.length > 0) this.#admitBulk();
  }

  /**
   * Returns the next chunk of at most `WRITE_BYTES_MAX` bytes, with `head` spare bytes before it and `tail` after it.
   * Returns undefined if the queue is empty.
   */
  take(head = 0, tail = 0): Uint8Array | undefined {
    if (this.#bytes === 0) return undefined;
    const bytes = Math.min(this.#bytes, WRITE_BYTES_MAX);
    const buffer = allocate(head + bytes + tail);
    const end = head + bytes;
    for (let filled = head; filled < end;) {
      const frame = this.#frames.first() ?? this.#admitBulk();
      if (frame === undefined) break;
      filled = this.#copy(frame, buffer, filled, end);
      if (this.#taken === HEADER_BYTES + frame.length) this.#next();
    }
    this.#bytes -= bytes;
    this.#budget?.give(bytes);
    return buffer;
  }

  /** Discards all queued frames. */
  clear(): void {
    this.#budget?.give(this.#bytes);
    this.#frames = new FrameList();
    this.#taken = 0;
    this.#bytes = 0;
    this.#bulk = [];
    this.#overtaken = 0;
  }

  #overtake(bytes: number): void {
    this.#overtaken += bytes;
    while (this.#overtaken >= OVERTAKING_FACTOR * (this.#bulk[0]?.length ?? Infinity)) this.#admitBulk();
  }

  /** Moves the oldest bulk frame behind the other frames, and returns it. */
  #admitBulk(): Uint8Array | undefined {
    const frame = this.#bulk.shift();
    if (frame === undefined) return undefined;
    this.#frames.push(frame);
    this.#overtaken = this.#bulk.length === 0 ? 0 : Math.max(0, this.#overtaken - OVERTAKING_FACTOR * frame.length);
    return frame;
  }

  /** Copies as much of the head frame as fits into `buffer` between `at` and `end`. Returns the next free offset. */
  #copy(frame: Uint8Array, buffer: Uint8Array, at: number, end: number): number {
    let filled = at;
    for (; this.#taken < HEADER_BYTES && filled < end; this.#taken++) {
      buffer[filled++] = (frame.length >>> (8 * (HEADER_BYTES - 1 - this.#taken))) & 0xff;
    }
    if (this.#taken >= HEADER_BYTES) {
      const from = this.#taken - HEADER_BYTES;
      const part =
        frame.length - from <= end - filled && from === 0 ? frame : frame.subarray(from, from + end - filled);
      buffer.set(part, filled);
      filled += part.length;
      this.#taken += part.length;
    }
    return filled;
  }

  #next(): void {
    this.#taken = 0;
    this.#frames.dropFirst();
  }
}
