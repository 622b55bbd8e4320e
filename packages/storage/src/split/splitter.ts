/**
 * Reads and changes the buckets that have subpages. The shape of a bucket depends only on its entries:
 * - A value of more than `bytesMax` bytes has a subpage of its own, and leaves a stub with that subpage's hash.
 * - Entries share a page if there is only one, or if together they weigh at most `bytesMax`.
 * - Otherwise they are halved by the next bit of their keys' hashes, until each half is such a page.
 *
 * The methods take the page of the bucket, and return the page that replaces it.
 */
import { pieceOf, type Hasher } from "@narses/core";
import { isZero } from "../bytes.ts";
import { PAGE_HEADER_BYTES, STUB_LENGTH } from "../state/page.ts";
import {
  branchOf,
  cellOf,
  cellOfHash,
  childCovering,
  childrenIn,
  covers,
  hashIn,
  isBranch,
  SMALLEST_CELLS,
  unhashedChild,
  weightIn,
  WHOLE_CELL,
} from "./branch.ts";
import { bucketOfId, childName, depthOf, valueName, type PageId } from "./names.ts";
import {
  contentOf,
  countIn,
  entriesIn,
  entryOf,
  findEntry,
  isStub,
  keyOf,
  merged,
  NO_PAGE,
  pageOf,
  valueIn,
  valuePageOf,
  withEntry,
} from "./plain-page.ts";
import type { SubpageCache } from "./subpage-cache.ts";

/**
 * An entry weighs its size plus this share of a full page. A page thus has a bounded number of keys, and splitting it
 * takes a bounded number of hashes.
 */
const ENTRY_SHARE = 1 / 64;

/** `bytes` is the size of the entries. */
export const weigh = (bytes: number, count: number, bytesMax: number): number =>
  bytes + count * Math.ceil(bytesMax * ENTRY_SHARE);

export interface HashedKey {
  readonly bucket: number;
  readonly bytes: Uint8Array;
  readonly hash: Uint8Array;
}

interface HashedEntry {
  readonly entry: Uint8Array;
  readonly hash: Uint8Array;
}

/** Returns the entry of a key in the bucket that has this page. */
export function entryAt(subpages: SubpageCache, top: Uint8Array, key: HashedKey): Uint8Array | undefined {
  let id: PageId = key.bucket;
  let page = top;
  while (isBranch(page)) {
    const child = childCovering(page, cellOfHash(key.hash, depthOf(id)));
    if (child === undefined) return undefined;
    id = childName(id, cellOf(child));
    page = subpages.get(id, hashIn(child));
  }
  return findEntry(page, key.bytes);
}

/** Returns a copy of the value of a key's entry. It reads no large value but the key's own. */
export function valueOf(subpages: SubpageCache, key: HashedKey, entry: Uint8Array): Uint8Array {
  const content = contentOf(entry);
  const value = isStub(entry) ? valueIn(subpages.get(valueName(key.bucket, key.hash), content)) : content;
  return pieceOf(value, value.length);
}

/** Fills in the hashes that changes have left open. It writes to the branches themselves, which no write holds yet. */
export function hashChildren(hasher: Hasher, subpages: SubpageCache, id: PageId, page: Uint8Array): void {
  if (!isBranch(page)) return;
  for (const child of childrenIn(page)) {
    const hash = hashIn(child);
    if (!isZero(hash)) continue;
    const name = childName(id, cellOf(child));
    const subpage = subpages.get(name, hash);
    hashChildren(hasher, subpages, name, subpage);
    hash.set(hasher.sha256(subpage));
  }
}

export class Splitter {
  readonly #hasher: Hasher;
  readonly #subpages: SubpageCache;
  readonly #bytesMax: number;

  constructor(hasher: Hasher, subpages: SubpageCache, bytesMax: number) {
    this.#hasher = hasher;
    this.#subpages = subpages;
    this.#bytesMax = bytesMax;
  }

  /** Gives a page that has grown without a limit its proper shape. */
  reshaped(bucket: number, page: Uint8Array): Uint8Array {
    const entries = entriesIn(page).map((entry) => {
      if (contentOf(entry).length <= this.#bytesMax) return entry;
      const bytes = keyOf(entry);
      return this.#entryFor({ bucket, bytes, hash: this.#hasher.sha256(bytes) }, contentOf(entry));
    });
    return this.#shaped(bucket, pageOf(bucket, entries));
  }

  /** Sets the value of a key, or removes the key. `old` is its entry so far. `top` itself may be changed. */
  set(top: Uint8Array, key: HashedKey, old: Uint8Array | undefined, value: Uint8Array | undefined): Uint8Array {
    if (old !== undefined && isStub(old)) this.#subpages.take(valueName(key.bucket, key.hash), contentOf(old));
    return this.#shaped(key.bucket, this.#with(key.bucket, top, key, value && this.#entryFor(key, value)));
  }

  #entryFor(key: HashedKey, value: Uint8Array): Uint8Array {
    if (value.length <= this.#bytesMax) return entryOf(key.bytes, value);
    const page = valuePageOf(key.bucket, value);
    this.#subpages.put(valueName(key.bucket, key.hash), page);
    return entryOf(key.bytes, this.#hasher.sha256(page), STUB_LENGTH);
  }

  /** Returns the page with the change. That is a finished branch, or entries that may still overflow. */
  #with(id: PageId, page: Uint8Array, key: HashedKey, entry: Uint8Array | undefined): Uint8Array {
    if (!isBranch(page)) return withEntry(key.bucket, page, key.bytes, entry);
    const smallest = cellOfHash(key.hash, depthOf(id));
    const old = childCovering(page, smallest);
    const cell = old === undefined ? smallest : cellOf(old);
    const changed = this.#with(childName(id, cell), old === undefined ? NO_PAGE : this.#take(id, old), key, entry);
    if (old !== undefined && this.#keepsItsCell(old, changed)) {
      // A write may still hold a subpage, so only the page of the bucket is changed in place.
      const branch = id === key.bucket ? page : page.slice();
      branch.set(this.#put(id, cell, changed), old.byteOffset - page.byteOffset);
      return branch;
    }
    const others = childrenIn(page).filter((child) => cellOf(child) !== cell);
    if (this.#fits(changed)) return this.#joinedWithNeighbours(id, others, cell, changed);
    return branchOf(key.bucket, [...others, ...this.#divided(id, cell, this.#hashed(changed))]);
  }

  /** A page that has not shrunk cannot join its neighbours, so it stays where it is unless it overflows. */
  #keepsItsCell(child: Uint8Array, page: Uint8Array): boolean {
    if (isBranch(page)) return true;
    return weightIn(child) > 0 && this.#weightOf(page) >= weightIn(child) && this.#fits(page);
  }

  /** Moves the entries of a cell to the largest cell around it whose entries may share a page. */
  #joinedWithNeighbours(id: PageId, others: readonly Uint8Array[], cell: number, page: Uint8Array): Uint8Array {
    const bucket = bucketOfId(id);
    const within = (around: number): readonly Uint8Array[] => others.filter((child) => covers(around, cellOf(child)));
    let largest = cell;
    while (largest !== WHOLE_CELL && this.#mayShare(within(largest >>> 1), page)) largest >>>= 1;
    const neighbours = within(largest);
    const whole =
      neighbours.length === 0 ? page : merged(bucket, [page, ...neighbours.map((child) => this.#take(id, child))]);
    if (largest === WHOLE_CELL) return whole;
    const rest = others.filter((child) => !neighbours.includes(child));
    return branchOf(bucket, whole.length === 0 ? rest : [...rest, this.#put(id, largest, whole)]);
  }

  #mayShare(neighbours: readonly Uint8Array[], page: Uint8Array): boolean {
    const weights = neighbours.map(weightIn);
    if (weights.includes(0)) return false;
    if (page.length > 0) weights.push(this.#weightOf(page));
    return weights.length <= 1 || weights.reduce((sum, weight) => sum + weight) <= this.#bytesMax;
  }

  #shaped(bucket: number, page: Uint8Array): Uint8Array {
    if (isBranch(page) || this.#fits(page)) return page;
    return branchOf(bucket, this.#divided(bucket, WHOLE_CELL, this.#hashed(page)));
  }

  /** Stores the entries of a cell of the branch `id`, and returns the children that hold them. */
  #divided(id: PageId, cell: number, entries: readonly HashedEntry[]): readonly Uint8Array[] {
    if (entries.length === 0) return [];
    const bucket = bucketOfId(id);
    const bytes = entries.reduce((sum, { entry }) => sum + entry.length, 0);
    if (entries.length === 1 || weigh(bytes, entries.length, this.#bytesMax) <= this.#bytesMax) {
      const page = pageOf(
        bucket,
        entries.map(({ entry }) => entry),
      );
      return [this.#put(id, cell, page)];
    }
    if (cell >= SMALLEST_CELLS)
      return [this.#put(id, cell, branchOf(bucket, this.#divided(childName(id, cell), WHOLE_CELL, entries)))];
    const depth = depthOf(id);
    return [2 * cell, 2 * cell + 1].flatMap((half) =>
      this.#divided(
        id,
        half,
        entries.filter(({ hash }) => covers(half, cellOfHash(hash, depth))),
      ),
    );
  }

  #hashed(page: Uint8Array): readonly HashedEntry[] {
    return entriesIn(page).map((entry) => ({ entry, hash: this.#hasher.sha256(keyOf(entry)) }));
  }

  #weightOf(page: Uint8Array): number {
    return weigh(page.length - PAGE_HEADER_BYTES, countIn(page), this.#bytesMax);
  }

  #fits(page: Uint8Array): boolean {
    return countIn(page) <= 1 || this.#weightOf(page) <= this.#bytesMax;
  }

  #take(branch: PageId, child: Uint8Array): Uint8Array {
    return this.#subpages.take(childName(branch, cellOf(child)), hashIn(child));
  }

  /** Stores a subpage, and returns the child that refers to it. */
  #put(branch: PageId, cell: number, page: Uint8Array): Uint8Array {
    this.#subpages.put(childName(branch, cell), page);
    return unhashedChild(cell, isBranch(page) ? 0 : this.#weightOf(page));
  }
}
