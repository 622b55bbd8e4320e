/**
 * Allocates small byte arrays from shared buffers, because a separate buffer is expensive to create and collect. Code
 * that keeps such an array for long must copy it, or the array keeps its whole slab alive.
 */
class Slabs {
  readonly #slabBytes: number;
  #buffer = new ArrayBuffer(0);
  /** A view of the buffer. Its length drops to 0 if the buffer is transferred, which forces a new slab. */
  #slab = new Uint8Array(0);
  #used = 0;

  constructor(slabBytes: number) {
    this.#slabBytes = slabBytes;
  }

  cut(length: number): Uint8Array {
    if (this.#used + length >= this.#slab.length) {
      this.#buffer = new ArrayBuffer(this.#slabBytes);
      this.#slab = new Uint8Array(this.#buffer);
      this.#used = 0;
    }
    this.#used += length;
    return new Uint8Array(this.#buffer, this.#used - length, length);
  }
}

/** Arrays up to this size have slabs of their own, so that a few kept bytes never keep a large slab alive. */
const SMALL_BYTES_MAX = 1 << 10;
/** The maximum size of an array that is cut from a slab. A longer array gets its own buffer. */
const PIECE_BYTES_MAX = 8 << 10;
const small = new Slabs(16 << 10);
const large = new Slabs(64 << 10);

/** Returns a zero-filled array that overlaps no other. */
export function piece(length: number): Uint8Array {
  if (length <= SMALL_BYTES_MAX) return small.cut(length);
  return length <= PIECE_BYTES_MAX ? large.cut(length) : new Uint8Array(length);
}

/** Returns an array from `piece` in a form that keeps no large slab alive. */
export function withoutLargeSlab(bytes: Uint8Array): Uint8Array {
  return bytes.length > SMALL_BYTES_MAX && bytes.length <= PIECE_BYTES_MAX ? bytes.slice() : bytes;
}

/** Up to this size, a loop copies faster than `subarray` and `set`. */
const LOOP_BYTES_MAX = 48;

/** Returns a copy of `length` bytes, starting at `from`. */
export function pieceOf(bytes: Uint8Array, length: number, from = 0): Uint8Array {
  const copy = piece(length);
  if (length > LOOP_BYTES_MAX) copy.set(bytes.subarray(from, from + length));
  else for (let i = 0; i < length; i++) copy[i] = bytes[from + i] ?? 0;
  return copy;
}

/** Like `target.set(bytes, at)`, but quicker for a few bytes. The caller has checked that they fit. */
export function copyInto(target: Uint8Array, at: number, bytes: Uint8Array): void {
  if (bytes.length > LOOP_BYTES_MAX / 3) target.set(bytes, at);
  else for (let i = 0; i < bytes.length; i++) target[at + i] = bytes[i] ?? 0;
}
