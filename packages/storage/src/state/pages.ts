/**
 * Holds the pages that are in memory in their encoded form (see `page.ts`), and searches and modifies them in place. A
 * page can be hashed directly, and no object is allocated for a page or an entry.
 */
import { pieceOf, STATE_PAGE_BYTES_MAX } from "@narses/core";
import { ENTRY_HEADER_BYTES, PAGE_HEADER_BYTES } from "./page.ts";
import { PageArena } from "./page-arena.ts";
import type { StateKey } from "./state-key.ts";

/**
 * Pages with up to this many entries are searched linearly. An index of entry offsets would take more memory than most
 * such pages, and would cost an extra memory access.
 */
const ENTRIES_UNLISTED = 12;

/** Removes the bit that marks a stub. */
const LENGTH_BITS = 0x7fff_ffff;
const IN_BRANCH = 0;

const entryBytes = (words: DataView, entry: number): number =>
  ENTRY_HEADER_BYTES + words.getUint16(entry) + (words.getInt32(entry + 2) & LENGTH_BITS);
const orderOf = (words: DataView, entry: number, key: StateKey): number =>
  key.orderOf(words, entry + ENTRY_HEADER_BYTES, words.getUint16(entry));

/**
 * The offset of a key's entry in its page. If the key is absent, this is the negated offset at which it belongs. It is
 * valid until that page changes. It is 0 if the page is a branch.
 */
export type EntryOffset = number;

/** The pages in memory, by bucket. A bucket that was not loaded appears as an empty page. */
export class Pages {
  readonly #arena: PageArena;
  /** The offsets of the entries, for pages with more than `ENTRIES_UNLISTED` entries. */
  readonly #starts = new Map<number, number[]>();

  constructor(buckets: number) {
    this.#arena = new PageArena(buckets);
  }

  /** Copies in the encoded page of `bucket`. An empty array drops the page. */
  load(bucket: number, bytes: Uint8Array): void {
    this.#starts.delete(bucket);
    this.#arena.resize(bucket, bytes.length);
    this.#arena.slab(bucket).bytes.set(bytes, this.#arena.start(bucket));
  }

  /** Reclaims the memory of dropped pages. */
  shrink(): void {
    this.#arena.shrink();
  }

  /** Returns a view of a page's encoding. It is valid until any page is changed, loaded or dropped. */
  encoding(bucket: number): Uint8Array {
    return this.#arena.view(bucket);
  }

  /** Returns the size of a page's encoding. */
  length(bucket: number): number {
    return this.#arena.length(bucket);
  }

  /** Returns the approximate memory that a page takes, in bytes. */
  bytesHeld(bucket: number): number {
    const count = this.count(bucket);
    return this.#arena.capacity(bucket) + (count > ENTRIES_UNLISTED ? 8 * count : 0);
  }

  find(bucket: number, key: StateKey): EntryOffset {
    const { words } = this.#arena.slab(bucket);
    const start = this.#arena.start(bucket);
    const length = this.#arena.length(bucket);
    const count = this.count(bucket);
    if (count === 0 && length > 0) return IN_BRANCH;
    let at = count > ENTRIES_UNLISTED ? this.#bisect(bucket, key) : PAGE_HEADER_BYTES;
    for (; at < length; at += entryBytes(words, start + at)) {
      const order = orderOf(words, start + at, key);
      if (order === 0) return at;
      if (order > 0) break;
    }
    return -at;
  }

  /** Returns whether the page is a branch, or has a stub at this position. `value` and `set` cannot be used then. */
  needsSubpage(bucket: number, position: EntryOffset): boolean {
    if (position <= 0) return position === IN_BRANCH;
    return this.#arena.slab(bucket).words.getInt32(this.#arena.start(bucket) + position + 2) < 0;
  }

  /** Returns a copy of the value at `position`, or undefined if the key is absent. */
  value(bucket: number, position: EntryOffset): Uint8Array | undefined {
    if (position < 0) return undefined;
    const { bytes, words } = this.#arena.slab(bucket);
    const entry = this.#arena.start(bucket) + position;
    return pieceOf(bytes, words.getInt32(entry + 2), entry + ENTRY_HEADER_BYTES + words.getUint16(entry));
  }

  /**
   * Sets a key's value. An undefined value removes the key, which must exist.
   * @throws RangeError if the page is full. The page is then unchanged.
   */
  set(bucket: number, position: EntryOffset, key: StateKey, value: Uint8Array | undefined): void {
    const arena = this.#arena;
    const from = Math.abs(position);
    const count = this.count(bucket) + (value === undefined ? -1 : position < 0 ? 1 : 0);
    const end = position < 0 ? from : from + entryBytes(arena.slab(bucket).words, arena.start(bucket) + from);
    const growth = (value === undefined ? 0 : ENTRY_HEADER_BYTES + key.length + value.length) - (end - from);
    if (arena.length(bucket) + growth > STATE_PAGE_BYTES_MAX) {
      throw new RangeError(
        `page ${bucket} of the state would exceed ${STATE_PAGE_BYTES_MAX} bytes with key ${JSON.stringify(key.text)}`,
      );
    }
    if (count === 0) return arena.resize(bucket, 0);
    if (growth !== 0) {
      this.#shift(bucket, end, growth);
      if (count >= ENTRIES_UNLISTED) this.#relist(bucket, { from, end, growth, count });
    }
    const { bytes, words } = arena.slab(bucket);
    const start = arena.start(bucket);
    words.setInt32(start, bucket);
    words.setInt32(start + 4, count);
    if (value === undefined) return;
    if (position < 0) {
      words.setUint16(start + from, key.length);
      bytes.set(key.bytes, start + from + ENTRY_HEADER_BYTES);
    }
    words.setInt32(start + from + 2, value.length);
    bytes.set(value, start + from + ENTRY_HEADER_BYTES + key.length);
  }

  /** Returns the number of entries, which is 0 for a branch. */
  count(bucket: number): number {
    return this.#arena.length(bucket) === 0
      ? 0
      : this.#arena.slab(bucket).words.getInt32(this.#arena.start(bucket) + 4);
  }

  /** Returns the offset of the first entry whose key is not below `key`. */
  #bisect(bucket: number, key: StateKey): number {
    const { words } = this.#arena.slab(bucket);
    const start = this.#arena.start(bucket);
    const length = this.#arena.length(bucket);
    let starts = this.#starts.get(bucket);
    if (starts === undefined) {
      this.#starts.set(bucket, (starts = []));
      for (let at = PAGE_HEADER_BYTES; at < length; at += entryBytes(words, start + at)) starts.push(at);
    }
    let from = 0;
    for (let to = starts.length; from < to;) {
      const middle = (from + to) >>> 1;
      if (orderOf(words, start + (starts[middle] ?? 0), key) < 0) from = middle + 1;
      else to = middle;
    }
    return starts[from] ?? length;
  }

  /** Moves all entries from offset `from` onward by `by` bytes, and resizes the page. */
  #shift(bucket: number, from: number, by: number): void {
    const arena = this.#arena;
    const length = Math.max(PAGE_HEADER_BYTES, arena.length(bucket));
    if (by > 0) arena.resize(bucket, length + by);
    const start = arena.start(bucket);
    if (from < length) arena.slab(bucket).bytes.copyWithin(start + from + by, start + from, start + length);
    if (by < 0) arena.resize(bucket, length + by);
  }

  /** Updates the entry offsets after the range [`from`, `end`) grew by `growth` bytes, leaving `count` entries. */
  #relist(
    bucket: number,
    { from, end, growth, count }: Readonly<Record<"from" | "end" | "growth" | "count", number>>,
  ): void {
    if (count === ENTRIES_UNLISTED) this.#starts.delete(bucket);
    const starts = this.#starts.get(bucket);
    if (starts === undefined) return;
    let next = starts.length;
    for (; next > 0 && (starts[next - 1] ?? 0) >= end; next--) starts[next - 1] = (starts[next - 1] ?? 0) + growth;
    if (count > starts.length) starts.splice(next, 0, from);
    else if (count < starts.length) starts.splice(next - 1, 1);
  }
}
