/** The current entries of the state: those of its pages, and above them the values that are held back. */
import { HotValues } from "./hot-values.ts";
import type { LivePages } from "./live-pages.ts";

/** The held values take at most this share of the cache's size. */
const HOT_SHARE = 1 / 16;
/** The pages that they will change take at most this share. */
const HOT_PAGES_SHARE = 1 / 4;
/** A larger cache gives them no more, because the pause at a checkpoint would grow with it. */
const COUNTED_CACHE_BYTES_MAX = 256 << 20;

export class LiveEntries {
  readonly #pages: LivePages;
  readonly #hot: HotValues;
  #blocksSinceFlush = 0;
  #holdsBack = false;

  constructor(pages: LivePages, cacheBytes: number) {
    this.#pages = pages;
    const bytes = Math.max(0, Math.min(cacheBytes, COUNTED_CACHE_BYTES_MAX));
    this.#hot = new HotValues({ bytesMax: Math.floor(HOT_SHARE * bytes), pageBytesMax: HOT_PAGES_SHARE * bytes });
  }

  /**
   * Notes that a block begins. Holding back gains nothing if each block is hashed. It is safe only once all pages are
   * split when they overflow, because a write that was accepted must not fail later.
   */
  beginBlock(): void {
    const { rule, tree } = this.#pages;
    this.#holdsBack = rule?.below === 2 ** tree.bits && ++this.#blocksSinceFlush > 1;
    if (this.#holdsBack) this.#hot.allocate();
  }

  get(key: string): Uint8Array | undefined {
    return this.#hot.get(key) ?? this.#pages.get(key);
  }

  /** Behaves as {@link LivePages.set}. */
  set(key: string, value: Uint8Array | undefined): Uint8Array | undefined {
    const held = this.#hot.get(key);
    if (held !== undefined) {
      if (value !== undefined && this.#hot.replace(key, value)) return held;
      this.#pages.set(key, value);
      this.#hot.forget(key);
      return held;
    }
    if (!this.#holdsBack || value === undefined) return this.#pages.set(key, value);
    return this.#pages.set(key, value, this.#holdBack);
  }

  readonly #holdBack = (key: string, value: Uint8Array, pageBytes: number): boolean =>
    this.#hot.add(key, value, pageBytes);

  /** Writes the held values into their pages. Call it before the pages are hashed for a root, or listed. */
  flush(): void {
    this.#blocksSinceFlush = 0;
    this.#holdsBack = false;
    this.#hot.drain((key, value) => void this.#pages.set(key, value));
  }
}
