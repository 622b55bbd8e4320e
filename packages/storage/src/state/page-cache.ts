/**
 * Decides which pages stay in memory. Dirty pages stay until the next write freezes them. Clean pages are kept up
 * to a byte limit, and evicted by the second-chance (clock) algorithm. Page metadata lives in arrays indexed by bucket,
 * which avoids an object and a lookup per page. Subpages share the limit, and age once in each round of the clock.
 */
import type { SubpageCache } from "../split/subpage-cache.ts";
import { Pages } from "./pages.ts";

const HELD = 1;
/** The page was used since the clock hand last passed it. */
const USED = 2;
/** The page has changed since the last freeze. */
const DIRTY = 4;
/** The page has changed since it was last hashed. */
const UNHASHED = 8;

const NO_BYTES = new Uint8Array(0);

export class PageCache {
  /** The pages in memory. Any caller that modifies a page must call {@link changed}. */
  readonly pages: Pages;
  /** Any caller that loads a subpage must call {@link evict} once it no longer needs the page of the bucket. */
  readonly subpages: SubpageCache;
  readonly #bytesMax: number;
  readonly #marks: Uint8Array;
  /** The bytes that each page counts towards `#cleanBytes` or `#dirtyBytes`. */
  readonly #costs: Uint32Array;
  #dirty: number[] = [];
  #unhashed: number[] = [];
  #cleanBytes = 0;
  #dirtyBytes = 0;
  /** The clock hand: the bucket that eviction examined last. */
  #hand = 0;

  constructor(buckets: number, bytesMax: number, subpages: SubpageCache) {
    this.subpages = subpages;
    this.#bytesMax = bytesMax;
    this.pages = new Pages(buckets);
    this.#marks = new Uint8Array(buckets);
    this.#costs = new Uint32Array(buckets);
  }

  /** Buckets whose pages have changed since the last freeze. */
  get dirty(): readonly number[] {
    return this.#dirty;
  }

  /** The approximate memory that the dirty pages take. */
  get dirtyBytes(): number {
    return this.#dirtyBytes + this.subpages.dirtyBytes;
  }

  /** True if the clean and the dirty pages together take more than the limit. */
  get isFull(): boolean {
    return this.#cleanBytes + this.subpages.cleanBytes + this.dirtyBytes > this.#bytesMax;
  }

  /** Returns whether the page is in memory, and marks it as used if so. */
  use(bucket: number): boolean {
    const marks = this.#marks[bucket] ?? 0;
    if (marks !== 0) this.#marks[bucket] = marks | USED;
    return marks !== 0;
  }

  /** Adds a page that was just read; it stays at least until the next one is added. */
  add(bucket: number, bytes: Uint8Array = NO_BYTES): void {
    this.evict();
    if (bytes.length > 0) this.pages.load(bucket, bytes);
    this.#keepClean(bucket);
  }

  /** Records that a page in memory has changed. */
  changed(bucket: number): void {
    const marks = this.#marks[bucket] ?? 0;
    this.#marks[bucket] = marks | DIRTY | UNHASHED;
    if ((marks & UNHASHED) === 0) this.#unhashed.push(bucket);
    const before = this.#costs[bucket] ?? 0;
    const cost = this.pages.bytesHeld(bucket);
    this.#costs[bucket] = cost;
    if ((marks & DIRTY) !== 0) {
      this.#dirtyBytes += cost - before;
      return;
    }
    this.#dirty.push(bucket);
    this.#cleanBytes -= before;
    this.#dirtyBytes += cost;
  }

  /** Returns the buckets that have changed since the last call. */
  takeUnhashed(): readonly number[] {
    const buckets = this.#unhashed;
    this.#unhashed = [];
    for (const bucket of buckets) this.#marks[bucket] = HELD | USED | DIRTY;
    return buckets;
  }

  /**
   * Marks all dirty pages as clean, so that they may be evicted at once. Call it after a write has hashed and
   * copied them.
   */
  freeze(): void {
    for (const bucket of this.#dirty) this.#keepClean(bucket);
    this.#dirty = [];
    this.#dirtyBytes = 0;
    this.evict();
    this.pages.shrink();
  }

  #keepClean(bucket: number): void {
    const cost = this.pages.bytesHeld(bucket);
    this.#marks[bucket] = HELD | USED;
    this.#costs[bucket] = cost;
    this.#cleanBytes += cost;
  }

  /**
   * Evicts clean pages until they fit the limit. This ends within two rounds of the hand, when no clean page is left.
   */
  evict(): void {
    while (this.#cleanBytes + this.subpages.cleanBytes > Math.max(0, this.#bytesMax)) {
      const bucket = (this.#hand = (this.#hand + 1) % this.#marks.length);
      if (bucket === 0) this.subpages.age();
      const marks = this.#marks[bucket];
      if (marks === (HELD | USED)) this.#marks[bucket] = HELD;
      if (marks !== HELD) continue;
      this.#cleanBytes -= this.#costs[bucket] ?? 0;
      this.#marks[bucket] = 0;
      this.pages.load(bucket, NO_BYTES);
    }
  }
}
