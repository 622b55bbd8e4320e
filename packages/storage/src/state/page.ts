/**
 * Encodes a page, which holds the entries of one bucket. The encoding is canonical, so equal content gives equal bytes
 * regardless of its history:
 *
 *     u32 bucket, u32 count, then per entry in ascending byte order of the keys:
 *     u16 key length, u32 value length, key (UTF-8), value
 *
 * An empty page has no bytes. A page includes its bucket, so a page read from the wrong position has the wrong hash.
 *
 * Where pages are split (see `split/splitter.ts`), an entry may be a stub. It has the value length `STUB_LENGTH`, and
 * holds the hash of a subpage that consists of the bucket, the count `VALUE_COUNT` and the value.
 */
import { compareUtf8, STATE_BITS_MAX, STATE_PAGE_BYTES_MAX } from "@narses/core";
import { getU32, getUtf8, putU32, utf8Length } from "../bytes.ts";
import { STATE_KEY_BYTES_MAX } from "./state-key.ts";

export { STATE_PAGE_BYTES_MAX };
/** The maximum size of a value, in bytes. A larger value throws a RangeError before anything is written. */
export const STATE_VALUE_BYTES_MAX: number = 1 << 20;
/**
 * The minimum for log2 of the number of pages. That number is part of the root, and the first checkpoint fixes it. A
 * value out of range throws a RangeError.
 */
export const BUCKET_BITS_MIN = 4;
export const BUCKET_BITS_MAX: number = STATE_BITS_MAX;
export const BUCKET_BITS_DEFAULT = 16;
export const HASH_BYTES = 32;

export const PAGE_HEADER_BYTES = 8;
export const ENTRY_HEADER_BYTES = 6;
/** The highest bit marks a stub, and the others give the length of its hash. */
export const STUB_LENGTH = 0x8000_0020;
export const VALUE_COUNT = 0xffff_ffff;

/** The entries of a bucket, in ascending order of key. The values are views into the encoded page. */
interface Entries {
  readonly keys: string[];
  readonly values: Uint8Array[];
}

const keyBytesAt = (bytes: Uint8Array, entry: number): number => ((bytes[entry] ?? 0) << 8) | (bytes[entry + 1] ?? 0);

/**
 * Returns a copy of a page in which an existing key has a new value.
 * @throws RangeError if the page does not have the key, or is not a page of `bucket`.
 */
export function withValue(bucket: number, bytes: Uint8Array, key: string, value: Uint8Array): Uint8Array {
  const entries = decodePage(bucket, bytes);
  const old = entries?.values[entries.keys.indexOf(key)];
  if (old === undefined) throw new RangeError(`page ${bucket} has no key ${JSON.stringify(key)}`);
  const at = old.byteOffset - bytes.byteOffset;
  const page = new Uint8Array(bytes.length - old.length + value.length);
  page.set(bytes.subarray(0, at));
  page.set(value, at);
  page.set(bytes.subarray(at + old.length), at + value.length);
  putU32(page, at - utf8Length(key) - 4, value.length);
  return page;
}

/**
 * Decodes a page, or returns undefined unless `bytes` is a canonical page of `bucket`. The values are views of `bytes`.
 * A stub gives its hash as its value.
 */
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
    const length = getU32(bytes, at + 2);
    const end = valueAt + (length === STUB_LENGTH ? HASH_BYTES : length);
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
