/**
 * Pages in memory. Changed pages stay until the next checkpoint freezes them; unchanged ones are kept up to a number of
 * bytes and dropped by second chance. What is known of a page lies in arrays by bucket: no object beside each, and nothing to look up.
 */
import type { Page } from "./page.ts";

/** What a page costs besides its encoded bytes: objects, typed arrays; a rough figure. */
const PAGE_OVERHEAD_BYTES = 512;

/** Since the hand last passed. */
const USED = 1;
/** Changed since the last checkpoint. */
const DIRTY = 2;
/** Changed since it was hashed. */
const UNHASHED = 4;

export class PageCache {
  readonly #bytesMax: number;
  readonly #pages: (Page | undefined)[];
  readonly #marks: Uint8Array;
  /** What each counts for while it is clean. */
  readonly #costs: Uint32Array;
  #dirty: Page[] = [];
  #unhashed: Page[] = [];
  #cleanBytes = 0;
  /** The bucket that was last looked at for a page to drop. */
  #hand = 0;

  constructor(buckets: number, bytesMax: number) {
    this.#bytesMax = bytesMax;
    this.#pages = new Array<Page | undefined>(buckets);
    this.#marks = new Uint8Array(buckets);
    this.#costs = new Uint32Array(buckets);
  }

  get(bucket: number): Page | undefined {
    this.#marks[bucket] = (this.#marks[bucket] ?? 0) | USED;
    return this.#pages[bucket];
  }

  /** Adds a page that was just read; it stays at least until the next one is added. */
  add(page: Page): void {
    this.#evict();
    this.#pages[page.bucket] = page;
    this.#keepClean(page);
  }

  /** The page, which is held, has changed. */
  changed(page: Page): void {
    const marks = this.#marks[page.bucket] ?? 0;
    this.#marks[page.bucket] = marks | DIRTY | UNHASHED;
    if ((marks & UNHASHED) === 0) this.#unhashed.push(page);
    if ((marks & DIRTY) !== 0) return;
    this.#dirty.push(page);
    this.#cleanBytes -= this.#costs[page.bucket] ?? 0;
  }

  /** The pages that have changed since this was last asked. */
  takeUnhashed(): readonly Page[] {
    const pages = this.#unhashed;
    this.#unhashed = [];
    for (const { bucket } of pages) this.#marks[bucket] = USED | DIRTY;
    return pages;
  }

  /** Returns the changed pages, all of them hashed, for a checkpoint: from now on they count as clean. */
  freeze(): readonly Page[] {
    const pages = this.#dirty;
    this.#dirty = [];
    for (const page of pages) this.#keepClean(page);
    this.#evict();
    return pages;
  }

  #keepClean({ bucket, bytesHeld }: Page): void {
    const cost = PAGE_OVERHEAD_BYTES + bytesHeld;
    this.#marks[bucket] = USED;
    this.#costs[bucket] = cost;
    this.#cleanBytes += cost;
  }

  /** Ends within two rounds of the hand: by then no clean page is left. */
  #evict(): void {
    while (this.#cleanBytes > 0 && this.#cleanBytes > this.#bytesMax) {
      const bucket = (this.#hand = (this.#hand + 1) % this.#pages.length);
      const marks = this.#marks[bucket];
      if (marks === USED) this.#marks[bucket] = 0;
      if (marks !== 0 || this.#pages[bucket] === undefined) continue;
      this.#cleanBytes -= this.#costs[bucket] ?? 0;
      this.#pages[bucket] = undefined;
    }
  }
}
