/**
 * Maps buckets to hashes outside the heap. A large state has a million pages, and the garbage collector would visit an
 * object for each of them many times while they are fetched.
 */
import { HASH_BYTES } from "./page.ts";

/** The hashes that it returns are views, which a later `set` of their bucket changes. It iterates in ascending order. */
export class BucketHashes implements ReadonlyMap<number, Uint8Array> {
  readonly #hashes: Uint8Array;
  readonly #isPresent: Uint8Array;
  #size = 0;

  constructor(buckets: number) {
    this.#hashes = new Uint8Array(buckets * HASH_BYTES);
    this.#isPresent = new Uint8Array(buckets);
  }

  get size(): number {
    return this.#size;
  }

  has(bucket: number): boolean {
    return this.#isPresent[bucket] === 1;
  }

  get(bucket: number): Uint8Array | undefined {
    return this.has(bucket) ? this.#hashOf(bucket) : undefined;
  }

  set(bucket: number, hash: Uint8Array): void {
    this.#hashes.set(hash, bucket * HASH_BYTES);
    if (!this.has(bucket)) this.#size++;
    this.#isPresent[bucket] = 1;
  }

  delete(bucket: number): void {
    if (this.has(bucket)) this.#size--;
    this.#isPresent[bucket] = 0;
  }

  clear(): void {
    this.#isPresent.fill(0);
    this.#size = 0;
  }

  *keys(): MapIterator<number> {
    for (let bucket = this.#isPresent.indexOf(1); bucket >= 0; bucket = this.#isPresent.indexOf(1, bucket + 1))
      yield bucket;
  }

  *values(): MapIterator<Uint8Array> {
    for (const bucket of this.keys()) yield this.#hashOf(bucket);
  }

  *entries(): MapIterator<[number, Uint8Array]> {
    for (const bucket of this.keys()) yield [bucket, this.#hashOf(bucket)];
  }

  [Symbol.iterator](): MapIterator<[number, Uint8Array]> {
    return this.entries();
  }

  forEach(visit: (hash: Uint8Array, bucket: number, map: this) => void, self?: unknown): void {
    for (const [bucket, hash] of this) visit.call(self, hash, bucket, this);
  }

  #hashOf(bucket: number): Uint8Array {
    return this.#hashes.subarray(bucket * HASH_BYTES, (bucket + 1) * HASH_BYTES);
  }
}
