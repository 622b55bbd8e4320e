/** Looks a key up in the untrusted pages of a state proof. The caller ties the first page to the root. */
import { bytesEqual, type Hasher, type StateProof } from "@narses/core";

export const HASH_BYTES = 32;
/** The maximum length of a key in UTF-8 bytes. A longer key has no proof. */
export const KEY_BYTES_MAX = 512;
const PAGE_HEADER_BYTES = 8;
const ENTRY_HEADER_BYTES = 6;
/** An entry with this value length holds the hash of the subpage that has its value. */
const STUB_LENGTH = 0x8000_0020;
/** A child of a branch has a cell of one byte, a weight of two, and a hash. */
const CHILD_BYTES = 3 + HASH_BYTES;
/** The first four bytes of a key's hash choose its bucket. Each further four bits choose a cell of a branch. */
const BUCKET_NIBBLES = 8;
const strictUtf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

export interface HashedKey {
  readonly bucket: number;
  readonly bytes: Uint8Array;
  readonly hash: Uint8Array;
}

interface Entry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly isStub: boolean;
}

function compareBytes(a: Uint8Array, b: Uint8Array): number {
  for (let i = 0; i < Math.min(a.length, b.length); i++) if (a[i] !== b[i]) return (a[i] ?? 0) - (b[i] ?? 0);
  return a.length - b.length;
}

function isUtf8(bytes: Uint8Array): boolean {
  try {
    strictUtf8.decode(bytes);
    return true;
  } catch {
    return false;
  }
}

const viewOf = (page: Uint8Array): DataView => new DataView(page.buffer, page.byteOffset, page.length);

/**
 * Returns the entries of a page, or undefined unless it is a canonical page of `bucket`. A canonical page has strictly
 * ascending keys and no trailing bytes.
 */
function readPage(bucket: number, page: Uint8Array): readonly Entry[] | undefined {
  if (page.length === 0) return [];
  if (page.length < PAGE_HEADER_BYTES) return undefined;
  const view = viewOf(page);
  const count = view.getUint32(4);
  if (view.getUint32(0) !== bucket || count === 0) return undefined;
  const entries: Entry[] = [];
  let at = PAGE_HEADER_BYTES;
  for (let i = 0; i < count; i++) {
    const keyAt = at + ENTRY_HEADER_BYTES;
    if (keyAt > page.length) return undefined;
    const keyLength = view.getUint16(at);
    const valueAt = keyAt + keyLength;
    const isStub = view.getUint32(at + 2) === STUB_LENGTH;
    const end = valueAt + (isStub ? HASH_BYTES : view.getUint32(at + 2));
    if (keyLength === 0 || keyLength > KEY_BYTES_MAX || end > page.length) return undefined;
    const key = page.subarray(keyAt, valueAt);
    const before = entries[i - 1];
    if (!isUtf8(key) || (before !== undefined && compareBytes(before.key, key) >= 0)) return undefined;
    entries.push({ key, value: page.subarray(valueAt, end), isStub });
    at = end;
  }
  return at === page.length ? entries : undefined;
}

function isBranchOf(bucket: number, page: Uint8Array): boolean {
  if (page.length <= PAGE_HEADER_BYTES || (page.length - PAGE_HEADER_BYTES) % CHILD_BYTES !== 0) return false;
  return viewOf(page).getUint32(0) === bucket && viewOf(page).getUint32(4) === 0;
}

/** Returns the hash of the child in which the key belongs. A cell is a 1, followed by the first bits of the nibble. */
function childFor(branch: Uint8Array, keyHash: Uint8Array, depth: number): Uint8Array | undefined {
  const byte = keyHash[(BUCKET_NIBBLES + depth) >>> 1] ?? 0;
  const smallest = 16 + (depth % 2 === 0 ? byte >>> 4 : byte & 15);
  const cells = [smallest, smallest >>> 1, smallest >>> 2, smallest >>> 3];
  for (let at = PAGE_HEADER_BYTES; at < branch.length; at += CHILD_BYTES)
    if (cells.includes(branch[at] ?? 0)) return branch.subarray(at + CHILD_BYTES - HASH_BYTES, at + CHILD_BYTES);
  return undefined;
}

/** Returns the number of keys that a verified proof shows. Only the first page that is no branch has entries. */
export function keysShownBy({ page, subpages = [] }: StateProof): number {
  const counts = [page, ...subpages].map((each) => (each.length === 0 ? 0 : viewOf(each).getUint32(4)));
  return counts.find((count) => count > 0) ?? 0;
}

/** `subpages` must be exactly those on the way from `top` to the value, or to the page that shows its absence. */
export function lookUp(
  hasher: Hasher,
  key: HashedKey,
  top: Uint8Array,
  subpages: readonly Uint8Array[],
): { readonly value: Uint8Array | undefined } | { readonly problem: string } {
  let used = 0;
  const follow = (hash: Uint8Array): Uint8Array | undefined => {
    const subpage = subpages[used++];
    return subpage !== undefined && bytesEqual(hasher.sha256(subpage), hash) ? subpage : undefined;
  };
  const wrong = (): { readonly problem: string } => ({
    problem: `subpage ${used} is missing, or is not the one to which the page above it refers`,
  });
  let page: Uint8Array | undefined = top;
  while (isBranchOf(key.bucket, page)) {
    const child = childFor(page, key.hash, used);
    page = child === undefined ? new Uint8Array(0) : follow(child);
    if (page === undefined) return wrong();
  }
  const entries = readPage(key.bucket, page);
  if (entries === undefined) return { problem: `the page is not a canonical page of bucket ${key.bucket}` };
  const entry = entries.find((each) => bytesEqual(each.key, key.bytes));
  const value = entry?.isStub === true ? follow(entry.value)?.subarray(PAGE_HEADER_BYTES) : entry?.value;
  if (entry !== undefined && value === undefined) return wrong();
  if (used < subpages.length) return { problem: `the proof has ${subpages.length} subpages, but needs only ${used}` };
  return { value };
}
