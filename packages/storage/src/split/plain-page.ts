/**
 * Builds and searches pages of entries (see `state/page.ts`) without decoding their keys. No function changes a page.
 * An entry is the whole encoding of one key and its value, or of one key and its stub.
 */
import { piece } from "@narses/core";
import { getU32, putU32 } from "../bytes.ts";
import { ENTRY_HEADER_BYTES, HASH_BYTES, PAGE_HEADER_BYTES, STUB_LENGTH, VALUE_COUNT } from "../state/page.ts";

export const NO_PAGE: Uint8Array = new Uint8Array(0);

const keyLength = (page: Uint8Array, at: number): number => ((page[at] ?? 0) << 8) | (page[at + 1] ?? 0);

function entryEnd(page: Uint8Array, at: number): number {
  const length = getU32(page, at + 2);
  return at + ENTRY_HEADER_BYTES + keyLength(page, at) + (length === STUB_LENGTH ? HASH_BYTES : length);
}

export const countIn = (page: Uint8Array): number => getU32(page, 4);
export const isStub = (entry: Uint8Array): boolean => getU32(entry, 2) === STUB_LENGTH;
export const keyOf = (entry: Uint8Array): Uint8Array =>
  entry.subarray(ENTRY_HEADER_BYTES, ENTRY_HEADER_BYTES + keyLength(entry, 0));
/** Returns the value, or for a stub the hash of the subpage that holds it. */
export const contentOf = (entry: Uint8Array): Uint8Array => entry.subarray(ENTRY_HEADER_BYTES + keyLength(entry, 0));

export function entryOf(key: Uint8Array, content: Uint8Array, length: number = content.length): Uint8Array {
  const entry = piece(ENTRY_HEADER_BYTES + key.length + content.length);
  entry[0] = key.length >>> 8;
  entry[1] = key.length;
  putU32(entry, 2, length);
  entry.set(key, ENTRY_HEADER_BYTES);
  entry.set(content, ENTRY_HEADER_BYTES + key.length);
  return entry;
}

/** Returns a new page that has this header, followed by the pieces. */
export function joined(bucket: number, count: number, pieces: readonly Uint8Array[]): Uint8Array {
  const page = new Uint8Array(pieces.reduce((sum, { length }) => sum + length, PAGE_HEADER_BYTES));
  putU32(page, 0, bucket);
  putU32(page, 4, count);
  let at = PAGE_HEADER_BYTES;
  for (const piece of pieces) {
    page.set(piece, at);
    at += piece.length;
  }
  return page;
}

/** The entries must be in ascending order of key. */
export const pageOf = (bucket: number, entries: readonly Uint8Array[]): Uint8Array =>
  entries.length === 0 ? NO_PAGE : joined(bucket, entries.length, entries);

export const valuePageOf = (bucket: number, value: Uint8Array): Uint8Array => joined(bucket, VALUE_COUNT, [value]);
export const valueIn = (page: Uint8Array): Uint8Array => page.subarray(PAGE_HEADER_BYTES);

export function entriesIn(page: Uint8Array): Uint8Array[] {
  const entries: Uint8Array[] = [];
  for (let at = PAGE_HEADER_BYTES; at < page.length; at = entryEnd(page, at))
    entries.push(page.subarray(at, entryEnd(page, at)));
  return entries;
}

export function stubsIn(page: Uint8Array): Uint8Array[] {
  const stubs: Uint8Array[] = [];
  for (let at = PAGE_HEADER_BYTES; at < page.length; at = entryEnd(page, at))
    if (getU32(page, at + 2) === STUB_LENGTH) stubs.push(page.subarray(at, entryEnd(page, at)));
  return stubs;
}

/** Returns a negative number if the key of the entry at `at` sorts before `key`. */
function orderAt(page: Uint8Array, at: number, key: Uint8Array): number {
  const length = keyLength(page, at);
  const common = Math.min(length, key.length);
  for (let i = 0; i < common; i++) {
    const order = (page[at + ENTRY_HEADER_BYTES + i] ?? 0) - (key[i] ?? 0);
    if (order !== 0) return order;
  }
  return length - key.length;
}

/** Returns the range that the key's entry takes. If the key is absent, it is the empty range where the key belongs. */
function rangeOf(page: Uint8Array, key: Uint8Array): { readonly from: number; readonly to: number } {
  let at = PAGE_HEADER_BYTES;
  for (; at < page.length; at = entryEnd(page, at)) {
    const order = orderAt(page, at, key);
    if (order === 0) return { from: at, to: entryEnd(page, at) };
    if (order > 0) break;
  }
  return { from: at, to: at };
}

export function findEntry(page: Uint8Array, key: Uint8Array): Uint8Array | undefined {
  const { from, to } = rangeOf(page, key);
  return from === to ? undefined : page.subarray(from, to);
}

/** Returns a page in which the key has this entry, or none. */
export function withEntry(bucket: number, page: Uint8Array, key: Uint8Array, entry?: Uint8Array): Uint8Array {
  const { from, to } = rangeOf(page, key);
  const count = countIn(page) - (from === to ? 0 : 1) + (entry === undefined ? 0 : 1);
  if (count === 0) return NO_PAGE;
  return joined(bucket, count, [page.subarray(PAGE_HEADER_BYTES, from), entry ?? NO_PAGE, page.subarray(to)]);
}

export const merged = (bucket: number, pages: readonly Uint8Array[]): Uint8Array =>
  pageOf(
    bucket,
    pages.flatMap(entriesIn).sort((a, b) => orderAt(a, 0, keyOf(b))),
  );
