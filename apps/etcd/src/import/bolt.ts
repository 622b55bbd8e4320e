/** Reads a bbolt database, which is a B+ tree of little-endian pages. It holds one page of each level in memory. */
import { readSync } from "node:fs";

const MAGIC = 0xed0cdaed;
const FORMAT_VERSION = 2;
const PAGE_HEADER_BYTES = 16;
const ELEMENT_BYTES = 16;
/** A bucket begins with the number of its root page. If that is 0, its only page follows this header. */
const BUCKET_HEADER_BYTES = 16;
const META_BYTES = 64;
const BRANCH_PAGE = 1;
const LEAF_PAGE = 2;
const BUCKET_ELEMENT = 1;
const DEPTH_MAX = 32;
const PAGE_BYTES_MAX = 256 * 2 ** 20;

export interface Entry {
  readonly key: Buffer;
  readonly value: Buffer;
  readonly isBucket: boolean;
}

interface Meta {
  readonly root: number;
  readonly transaction: bigint;
}

function fnv64a(bytes: Buffer): bigint {
  return bytes.reduce((hash, byte) => BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n), 0xcbf29ce484222325n);
}

/** Returns undefined for a meta page that was only partly written. */
function metaOf(meta: Buffer): Meta | undefined {
  const isIntact = meta.readUInt32LE(4) === FORMAT_VERSION && meta.readBigUInt64LE(56) === fnv64a(meta.subarray(0, 56));
  return isIntact ? { root: Number(meta.readBigUInt64LE(16)), transaction: meta.readBigUInt64LE(48) } : undefined;
}

function leafEntry(page: Buffer, at: number): Entry {
  const keyStart = at + page.readUInt32LE(at + 4);
  const keyEnd = keyStart + page.readUInt32LE(at + 8);
  const valueEnd = keyEnd + page.readUInt32LE(at + 12);
  if (valueEnd > page.length) throw new RangeError("an entry runs past the end of its page");
  const isBucket = (page.readUInt32LE(at) & BUCKET_ELEMENT) !== 0;
  return { key: page.subarray(keyStart, keyEnd), value: page.subarray(keyEnd, valueEnd), isBucket };
}

export function isBoltFile(fd: number): boolean {
  const magic = Buffer.alloc(4);
  readSync(fd, magic, 0, magic.length, PAGE_HEADER_BYTES);
  return magic.readUInt32LE() === MAGIC;
}

/** The constructor and every method throw a RangeError if the database is damaged. */
export class Bolt {
  readonly #fd: number;
  readonly #size: number;
  readonly #pageBytes: number;
  readonly #buckets = new Map<string, Buffer>();

  constructor(fd: number, size: number) {
    this.#fd = fd;
    this.#size = size;
    const first = this.#read(PAGE_HEADER_BYTES, META_BYTES);
    this.#pageBytes = first.readUInt32LE(8);
    if (this.#pageBytes < 512) throw new RangeError(`its pages have ${this.#pageBytes} bytes`);
    const second = this.#read(this.#pageBytes + PAGE_HEADER_BYTES, META_BYTES);
    const metas = [metaOf(first), metaOf(second)].filter((meta) => meta !== undefined);
    const [latest] = metas.sort((a, b) => Number(b.transaction - a.transaction));
    if (latest === undefined) throw new RangeError("neither of its first two pages is intact");
    for (const { key, value, isBucket } of this.#walk(this.#page(latest.root)))
      if (isBucket) this.#buckets.set(key.toString(), value);
  }

  has(bucket: string): boolean {
    return this.#buckets.has(bucket);
  }

  /** Yields the entries of a bucket from the last key to the first. A missing bucket has none. */
  *backwards(name: string): Generator<Entry> {
    const bucket = this.#buckets.get(name);
    if (bucket === undefined) return;
    const root = Number(bucket.readBigUInt64LE(0));
    yield* this.#walk(root === 0 ? bucket.subarray(BUCKET_HEADER_BYTES) : this.#page(root));
  }

  /** A tree visits each page once. `budget` ends the walk if a damaged one has a cycle. */
  *#walk(page: Buffer, depth = 0, budget = { bytes: this.#size }): Generator<Entry> {
    budget.bytes -= page.length;
    if (depth > DEPTH_MAX || budget.bytes < 0) throw new RangeError("its pages do not form a tree");
    const kind = page.readUInt16LE(8);
    if (kind !== BRANCH_PAGE && kind !== LEAF_PAGE) throw new RangeError(`a page of its tree has the type ${kind}`);
    for (let index = page.readUInt16LE(10) - 1; index >= 0; index--) {
      const at = PAGE_HEADER_BYTES + index * ELEMENT_BYTES;
      if (kind === LEAF_PAGE) yield leafEntry(page, at);
      else yield* this.#walk(this.#page(Number(page.readBigUInt64LE(at + 8))), depth + 1, budget);
    }
  }

  #page(id: number): Buffer {
    const first = this.#read(id * this.#pageBytes, this.#pageBytes);
    if (Number(first.readBigUInt64LE(0)) !== id) throw new RangeError(`page ${id} has another number`);
    const overflow = first.readUInt32LE(12);
    return overflow === 0 ? first : this.#read(id * this.#pageBytes, (overflow + 1) * this.#pageBytes);
  }

  #read(position: number, length: number): Buffer {
    if (length > PAGE_BYTES_MAX) throw new RangeError(`a page has ${length} bytes`);
    const bytes = Buffer.allocUnsafe(length);
    const isInside = position + length <= this.#size && readSync(this.#fd, bytes, 0, length, position) === length;
    if (!isInside) throw new RangeError("a page lies beyond the end of the file");
    return bytes;
  }
}
