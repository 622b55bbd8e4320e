/**
 * A page: the entries of one bucket. Its encoding is canonical, so equal content gives equal bytes whatever its history:
 *
 *     u32 bucket, u32 count, then per entry in ascending byte order of the keys:
 *     u16 key length, u32 value length, key (UTF-8), value
 *
 * An empty page has no bytes. The bucket is inside, so that a page read from the wrong place does not hash right.
 */
import { compareUtf8, pieceOf, STATE_BITS_MAX, STATE_PAGE_BYTES_MAX, type Hasher } from "@narses/core";
import { getU32, getUtf8, putU32, putUtf8, utf8Length } from "../bytes.ts";

export { STATE_PAGE_BYTES_MAX };
/** UTF-8 bytes of a key; a longer one is a RangeError, before anything is written. */
export const STATE_KEY_BYTES_MAX = 512;
/** Bytes of a value; likewise. */
export const STATE_VALUE_BYTES_MAX: number = 1 << 20;
/** log2 of the number of pages: fixed by the first checkpoint, part of the root; out of range it is a RangeError. */
export const BUCKET_BITS_MIN = 4;
export const BUCKET_BITS_MAX: number = STATE_BITS_MAX;
export const BUCKET_BITS_DEFAULT = 16;
export const HASH_BYTES = 32;

const PAGE_HEADER_BYTES = 8;
const ENTRY_HEADER_BYTES = 6;

/** Entries of a bucket, ascending; values are views of the bytes they came in. */
interface Entries {
  readonly keys: string[];
  readonly values: Uint8Array[];
}

/** @throws RangeError unless `key` is a non-empty, well-formed string of at most 512 UTF-8 bytes. */
export function checkKey(key: string): void {
  const bytes = utf8Length(key);
  if (bytes === 0 || bytes > STATE_KEY_BYTES_MAX) {
    throw new RangeError(`a state key has 1 to ${STATE_KEY_BYTES_MAX} UTF-8 bytes, got ${bytes}`);
  }
  checkWellFormed(key);
}

/** @throws RangeError for a lone surrogate: it has no UTF-8. */
export function checkWellFormed(text: string): void {
  if (!/\p{Surrogate}/u.test(text)) return;
  throw new RangeError(`a state key must be well-formed Unicode, got a lone surrogate in ${JSON.stringify(text)}`);
}

const keyScratch = new Uint8Array(STATE_KEY_BYTES_MAX);
/** Into `keyScratch`; returns its bytes. */
const putKey = (key: string): number => putUtf8(keyScratch, 0, key);

/** Namespaces with a quarter of the buckets each, told by the first two characters of a key; every other key shares the first half. */
const QUARTERS: Readonly<Record<string, number>> = { "s/": 2, "r/": 3 };

/**
 * Where a key belongs: by the SHA-256 of its UTF-8 bytes, inside the buckets of its namespace. Whoever can choose keys in one
 * namespace can aim them at one page and fill it; with buckets of their own, the others (sessions, kept replies) do not suffer.
 * The key has passed {@link checkKey}.
 */
export function bucketOf(hasher: Hasher, key: string, bits: number): number {
  const hash = getU32(hasher.sha256(keyScratch.subarray(0, putKey(key))), 0);
  const quarter = QUARTERS[key.slice(0, 2)];
  return quarter === undefined ? hash >>> (33 - bits) : (quarter << (bits - 2)) | (hash >>> (34 - bits));
}

/** The buckets of a namespace that has its own: from … to − 1. */
export function bucketsOf(namespace: "s/" | "r/", bits: number): { readonly from: number; readonly to: number } {
  const quarter = QUARTERS[namespace] ?? 0;
  return { from: quarter << (bits - 2), to: (quarter + 1) << (bits - 2) };
}

const NO_BYTES = new Uint8Array(0);

const keyBytesAt = (bytes: Uint8Array, entry: number): number => ((bytes[entry] ?? 0) << 8) | (bytes[entry + 1] ?? 0);
const valueStart = (bytes: Uint8Array, entry: number): number => entry + ENTRY_HEADER_BYTES + keyBytesAt(bytes, entry);
const entryEnd = (bytes: Uint8Array, entry: number): number => valueStart(bytes, entry) + getU32(bytes, entry + 2);

/** Below zero when the key of the entry comes before the one in `keyScratch`. */
function compareKey(bytes: Uint8Array, entry: number, keyBytes: number): number {
  const length = keyBytesAt(bytes, entry);
  let order = 0;
  for (let i = 0, common = Math.min(length, keyBytes); order === 0 && i < common; i++) order = (bytes[entry + ENTRY_HEADER_BYTES + i] ?? 0) - (keyScratch[i] ?? 0);
  return order || length - keyBytes;
}

/** Up to so many entries are searched one after the other: a list of where they begin would take more memory than most such pages, and one more look into it. */
const ENTRIES_UNLISTED = 12;

/** A page in use: its encoding, changed in place. It is hashed as it lies there, and its entries are no objects that the collector has to visit. */
export class Page {
  readonly bucket: number;
  /** The first #length are the encoding. */
  #room: Uint8Array;
  #length: number;
  #count: number;
  /** Where each entry begins, from when there were many. */
  #starts: number[] | undefined;

  /** `bytes`: an encoding of a page of `bucket`, which is copied. */
  constructor(bucket: number, bytes: Uint8Array = NO_BYTES) {
    this.bucket = bucket;
    this.#room = bytes.length === 0 ? NO_BYTES : new Uint8Array(bytes);
    this.#length = bytes.length;
    this.#count = bytes.length === 0 ? 0 : getU32(bytes, 4);
  }

  /** A view, good until the next change. */
  get encoding(): Uint8Array {
    return this.#room.subarray(0, this.#length);
  }

  /** Of memory, without what every page has. */
  get bytesHeld(): number {
    return this.#room.length + 8 * this.#count;
  }

  /** A copy. Here and below the key has passed {@link checkKey}. */
  get(key: string): Uint8Array | undefined {
    return this.#value(this.#find(putKey(key)));
  }

  /** Sets an entry, or removes it (undefined); returns the value before. @throws RangeError when the page is full; nothing has changed then. */
  set(key: string, value: Uint8Array | undefined): Uint8Array | undefined {
    const keyBytes = putKey(key);
    const found = this.#find(keyBytes);
    const before = this.#value(found);
    if (before === undefined && value === undefined) return undefined;
    const start = Math.abs(found);
    const end = found < 0 ? start : entryEnd(this.#room, start);
    const growth = (value === undefined ? 0 : ENTRY_HEADER_BYTES + keyBytes + value.length) - (end - start);
    if (this.#length + growth > STATE_PAGE_BYTES_MAX) {
      throw new RangeError(`page ${this.bucket} of the state would exceed ${STATE_PAGE_BYTES_MAX} bytes with key ${JSON.stringify(key)}`);
    }
    const next = growth === 0 ? 0 : this.#move(end, growth);
    const room = this.#room;
    if (value === undefined) {
      this.#starts?.splice(next - 1, 1);
      this.#count--;
    } else {
      if (found < 0) {
        this.#starts?.splice(next, 0, start);
        this.#count++;
        room[start] = keyBytes >>> 8;
        room[start + 1] = keyBytes;
        room.set(keyScratch.subarray(0, keyBytes), start + ENTRY_HEADER_BYTES);
      }
      putU32(room, start + 2, value.length);
      room.set(value, start + ENTRY_HEADER_BYTES + keyBytes);
    }
    putU32(room, 0, this.bucket);
    putU32(room, 4, this.#count);
    if (this.#count === 0) [this.#room, this.#length] = [NO_BYTES, 0];
    return before;
  }

  #value(entry: number): Uint8Array | undefined {
    return entry < 0 ? undefined : pieceOf(this.#room, getU32(this.#room, entry + 2), valueStart(this.#room, entry));
  }

  /** Where the entry of the key in `keyScratch` begins, or minus where it belongs. */
  #find(keyBytes: number): number {
    const room = this.#room;
    let at = this.#count > ENTRIES_UNLISTED ? this.#bisect(keyBytes) : PAGE_HEADER_BYTES;
    for (; at < this.#length; at = entryEnd(room, at)) {
      const order = compareKey(room, at, keyBytes);
      if (order === 0) return at;
      if (order > 0) break;
    }
    return -at;
  }

  /** Where the first entry begins whose key is not below the one in `keyScratch`. */
  #bisect(keyBytes: number): number {
    if (this.#starts === undefined) {
      this.#starts = [];
      for (let at = PAGE_HEADER_BYTES; at < this.#length; at = entryEnd(this.#room, at)) this.#starts.push(at);
    }
    let from = 0;
    for (let to = this.#count; from < to; ) {
      const middle = (from + to) >>> 1;
      if (compareKey(this.#room, this.#starts[middle] ?? 0, keyBytes) < 0) from = middle + 1;
      else to = middle;
    }
    return this.#starts[from] ?? this.#length;
  }

  /**
   * Moves the entries from the byte `from` on by so many bytes, and returns the place of the first of them in #starts. The room follows, with an
   * eighth to spare, when it is too small or half empty.
   */
  #move(from: number, by: number): number {
    const old = this.#room;
    const end = Math.max(PAGE_HEADER_BYTES, this.#length);
    const length = end + by;
    if (length > old.length || 2 * length < old.length) {
      this.#room = new Uint8Array(length + (length >>> 3));
      this.#room.set(old.subarray(0, Math.min(from, from + by)));
      this.#room.set(old.subarray(from, end), from + by);
    } else old.copyWithin(from + by, from, end);
    this.#length = length;
    const starts = this.#starts ?? [];
    let first = starts.length;
    for (; first > 0 && (starts[first - 1] ?? 0) >= from; first--) starts[first - 1] = (starts[first - 1] ?? 0) + by;
    return first;
  }
}

/** The page with another value for a key that it has. @throws RangeError when it does not have the key, or is no page of `bucket`. */
export function withValue(bucket: number, bytes: Uint8Array, key: string, value: Uint8Array): Uint8Array {
  if (decodePage(bucket, bytes)?.keys.includes(key) !== true) throw new RangeError(`page ${bucket} has no key ${JSON.stringify(key)}`);
  const page = new Page(bucket, bytes);
  page.set(key, value);
  return page.encoding;
}

/** Undefined unless `bytes` is the canonical encoding of a page of `bucket`. Values are views of `bytes`. */
export function decodePage(bucket: number, bytes: Uint8Array): Entries | undefined {
  const page: Entries = { keys: [], values: [] };
  if (bytes.length === 0) return page;
  if (bytes.length < PAGE_HEADER_BYTES || getU32(bytes, 0) !== bucket) return undefined;
  const count = getU32(bytes, 4);
  let at = PAGE_HEADER_BYTES;
  for (let i = 0; i < count; i++) {
    const keyAt = at + ENTRY_HEADER_BYTES;
    if (keyAt > bytes.length) return undefined;
    const keyBytes = keyBytesAt(bytes, at);
    const valueAt = keyAt + keyBytes;
    const end = valueAt + getU32(bytes, at + 2);
    if (keyBytes === 0 || keyBytes > STATE_KEY_BYTES_MAX || end > bytes.length) return undefined;
    const key = getUtf8(bytes, keyAt, valueAt);
    const before = page.keys[i - 1];
    if (key === undefined || (before !== undefined && compareUtf8(before, key) >= 0)) return undefined;
    page.keys.push(key);
    page.values.push(bytes.subarray(valueAt, end));
    at = end;
  }
  return at === bytes.length && count > 0 ? page : undefined;
}
