/**
 * Writes big-endian fields into one growing, reusable buffer. A value that does not fit its field is a bug in the
 * caller. The writer throws {@link InvariantViolation} for it, so that the message is never sent.
 */
import { copyInto, InvariantViolation, pieceOf } from "@narses/core";

/** A buffer that has grown beyond this size is released after use. */
const KEEP_BYTES_MAX = 1 << 20;

/** Up to this size, a loop copies faster than `subarray` and `set`. */
const LOOP_BYTES_MAX = 48;

function unrepresentable(what: string, value: unknown): InvariantViolation {
  return new InvariantViolation(`cannot encode ${String(value)} as ${what}`);
}

export class Writer {
  private readonly initialBytes: number;
  private buffer: Uint8Array;
  private position = 0;

  constructor(initialBytes: number) {
    this.initialBytes = initialBytes;
    this.buffer = new Uint8Array(initialBytes);
  }

  /** Starts a new value. One value is written at a time. */
  begin(): this {
    this.position = 0;
    return this;
  }

  /** A copy of what was written. */
  finish(): Uint8Array {
    const bytes = this.buffer.slice(0, this.position);
    this.release();
    return bytes;
  }

  /**
   * Like `finish`, for a result that is dropped within the turn. A small result is cut from a shared slab, and holding
   * it would keep the whole slab alive.
   */
  finishBrief(): Uint8Array {
    const bytes = pieceOf(this.buffer, this.position);
    this.release();
    return bytes;
  }

  /** Discards the written bytes, and releases the buffer if it has grown large. */
  release(): void {
    if (this.buffer.length > KEEP_BYTES_MAX) this.resize(this.initialBytes);
    this.position = 0;
  }

  /** Returns the written bytes as a view, which the next value overwrites. */
  written(): Uint8Array {
    return this.buffer.subarray(0, this.position);
  }

  private resize(bytes: number): void {
    this.buffer = new Uint8Array(bytes);
  }

  /**
   * Reserves `length` bytes and returns their offset. This may replace `buffer`, so call it before reading that field.
   */
  private advance(length: number): number {
    const start = this.position;
    const end = start + length;
    if (end > this.buffer.length) {
      const old = this.buffer;
      this.resize(Math.max(end, 2 * old.length));
      this.buffer.set(old.subarray(0, start));
    }
    this.position = end;
    return start;
  }

  u8(value: number): void {
    if (value >>> 0 !== value || value > 0xff) throw unrepresentable("u8", value);
    const at = this.advance(1);
    this.buffer[at] = value;
  }

  u16(value: number): void {
    if (value >>> 0 !== value || value > 0xffff) throw unrepresentable("u16", value);
    const at = this.advance(2);
    this.buffer[at] = value >>> 8;
    this.buffer[at + 1] = value;
  }

  u32(value: number): void {
    if (value >>> 0 !== value) throw unrepresentable("u32", value);
    this.word(this.advance(4), value);
  }

  /** A u64 of at most 2^53 − 1. */
  u64(value: number): void {
    if (!Number.isSafeInteger(value) || value < 0) throw unrepresentable("u64", value);
    this.wideU64(value);
  }

  /** Any u64 that a double holds. The caller has checked the range. */
  wideU64(value: number): void {
    const high = Math.floor(value / 0x1_0000_0000);
    const at = this.advance(8);
    this.word(at, high);
    this.word(at + 4, value - high * 0x1_0000_0000);
  }

  private word(at: number, value: number): void {
    this.buffer[at] = value >>> 24;
    this.buffer[at + 1] = value >>> 16;
    this.buffer[at + 2] = value >>> 8;
    this.buffer[at + 3] = value;
  }

  flag(value: boolean): void {
    this.u8(value ? 1 : 0);
  }

  raw(bytes: Uint8Array): void {
    const at = this.advance(bytes.length);
    this.buffer.set(bytes, at);
  }

  /** Writes `length` bytes from the offset `from`. For a few bytes, that is quicker than `raw` with a view. */
  part(bytes: Uint8Array, from: number, length: number): void {
    if (length > LOOP_BYTES_MAX) return this.raw(bytes.subarray(from, from + length));
    const at = this.advance(length);
    for (let i = 0; i < length; i++) this.buffer[at + i] = bytes[from + i] ?? 0;
  }

  /** Writes the length of each part as a u32, then the parts. `bytes` is their total length. */
  table(parts: readonly Uint8Array[], bytes: number): void {
    let entry = this.advance(4 * parts.length + bytes);
    let at = entry + 4 * parts.length;
    for (const part of parts) {
      this.word(entry, part.length);
      copyInto(this.buffer, at, part);
      entry += 4;
      at += part.length;
    }
  }

  /** Exactly `length` bytes. */
  fixed(what: string, bytes: Uint8Array, length: number): void {
    if (bytes.length !== length) throw unrepresentable(`${what} of ${length} bytes`, `${bytes.length} bytes`);
    this.raw(bytes);
  }

  /** 64 lower-case hex digits as 32 bytes. */
  digest(hex: string): void {
    const at = this.advance(32);
    let outside = 0;
    for (let i = 0; i < 32; i++) {
      const high = nibble(hex.charCodeAt(2 * i));
      const low = nibble(hex.charCodeAt(2 * i + 1));
      outside |= high | low;
      this.buffer[at + i] = (high << 4) | low;
    }
    if ((outside & ~15) !== 0 || hex.length !== 64) throw unrepresentable("a digest", JSON.stringify(hex));
  }
}

/** The value of each lower-case hex digit, and -1 for other characters. A branch would be mispredicted half the time. */
const NIBBLES = Int8Array.from({ length: 128 }, (_, code) => "0123456789abcdef".indexOf(String.fromCharCode(code)));
const nibble = (code: number): number => NIBBLES[code] ?? -1;
