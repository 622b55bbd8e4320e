/**
 * Stores keys of arbitrary bytes under the text keys of a state machine.
 *
 * A key's name has one Latin-1 character for each byte, so names sort like the bytes. A long key is abbreviated to its
 * beginning and its hash. Abbreviated names with the same beginning are neighbours, but in the order of their hashes.
 */
import { createHash } from "node:crypto";
import { RANGE_LIMIT_MAX, type KeyRange, type OrderedReader } from "@narses/core";

/** A longer key is stored under this many of its bytes and its hash. All replicas must use the same value. */
const PLAIN_KEY_BYTES_MAX = 200;
/** This character sorts after the hexadecimal hash of every abbreviated name. */
const AFTER_HASHES = "g";

/** The keys from `from` up to, but not including, `to`. Without `to`, the range has no end. */
export interface ByteRange {
  readonly from: Uint8Array;
  readonly to: Uint8Array | undefined;
}

/** Returns a text that has one character for each byte. Such texts compare like their bytes. */
export const textOf = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("latin1");

const beginningOf = (key: Uint8Array): string => textOf(key.subarray(0, PLAIN_KEY_BYTES_MAX));

/** Returns the name under which a key is stored. It leaves room for a prefix of 40 bytes. */
export const nameOf = (key: Uint8Array): string =>
  key.length <= PLAIN_KEY_BYTES_MAX ? textOf(key) : beginningOf(key) + createHash("sha256").update(key).digest("hex");

export const isAbbreviated = (name: string): boolean => name.length > PLAIN_KEY_BYTES_MAX;

/** Returns the key of a name that is not abbreviated. */
export const keyOf = (name: string): Uint8Array => Buffer.from(name, "latin1");

export const contains = ({ from, to }: ByteRange, key: Uint8Array): boolean =>
  Buffer.compare(from, key) <= 0 && (to === undefined || Buffer.compare(key, to) < 0);

/** Returns the range of all keys that begin with `prefix`. */
export function prefixRange(prefix: Uint8Array): ByteRange {
  const last = prefix.findLastIndex((byte) => byte !== 0xff);
  if (last < 0) return { from: prefix, to: undefined };
  const to = Uint8Array.from(prefix.subarray(0, last + 1));
  to[last] = (to[last] ?? 0) + 1;
  return { from: prefix, to };
}

/**
 * The names that the keys of a range can have. An abbreviated name among them may belong to a key outside the range,
 * so the caller must check its whole key.
 */
export interface NameRange {
  readonly from: string;
  readonly to: string | null;
}

export function nameRangeOf({ from, to }: ByteRange): NameRange {
  const isLong = (key: Uint8Array): boolean => key.length > PLAIN_KEY_BYTES_MAX;
  return {
    // Every abbreviated name goes on with a hexadecimal digit, and "0" is the lowest.
    from: isLong(from) ? `${beginningOf(from)}0` : textOf(from),
    to: to === undefined ? null : beginningOf(to) + (isLong(to) ? AFTER_HASHES : ""),
  };
}

/**
 * Iterates over the stored names of a range in order, without their prefix. The prefix must end with "/". The caller
 * may delete the names that it has been given.
 */
export function* namesIn(store: OrderedReader, prefix: string, range: NameRange): Generator<string, void, undefined> {
  const from = prefix + range.from;
  const to = range.to === null ? `${prefix.slice(0, -1)}0` : prefix + range.to;
  // Most callers stop early, so the pages start small.
  let page: KeyRange & { readonly limit: number } = { from, to, limit: 16 };
  for (;;) {
    const keys = store.keys(page);
    for (const key of keys) yield key.slice(prefix.length);
    const after = keys.at(-1);
    if (after === undefined || keys.length < page.limit) return;
    page = { from, to, after, limit: Math.min(RANGE_LIMIT_MAX, 4 * page.limit) };
  }
}

/** Every name under a prefix. */
export const ALL_NAMES: NameRange = { from: "", to: null };

/** Returns a number as text of fixed width, so that such texts sort like their numbers. */
export const sortable = (value: number, digits: number): string => value.toString(16).padStart(digits, "0");
