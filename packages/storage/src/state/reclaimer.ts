/**
 * Decides when the state's database is compacted. LevelDB drops a replaced page only when later writes push it down
 * its levels. A state that shrinks makes too few writes for that, and would keep its largest size on disk.
 */

/** A compaction rewrites the whole state, so it waits until it frees this share of the database and this many bytes. */
const FREED_SHARE_MIN = 1 / 4;
const FREED_BYTES_MIN = 8 << 20;

export interface Compactable {
  /** Returns the approximate size of the database on disk. */
  diskBytes(): Promise<number>;
  compact(): Promise<void>;
}

export class Reclaimer {
  readonly #database: Compactable;
  /** The size of the stored pages, counted from their size when the database was opened. */
  #size = 0;
  /** The largest size since the last compaction. */
  #peak = 0;
  #work: Promise<void> | undefined;
  #isWorking = false;
  #isStopped = false;

  constructor(database: Compactable) {
    this.#database = database;
  }

  /** Records a write that made the stored pages larger by `bytes`, which is negative if they shrank. */
  grew(bytes: number): void {
    this.#size += bytes;
    this.#peak = Math.max(this.#peak, this.#size);
  }

  /** Begins a compaction in the background, if one is worthwhile. */
  check(): void {
    if (!this.#isWorking) this.#work = this.#reclaim();
  }

  /** Resolves when no compaction is under way. No other one begins. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#work;
  }

  async #reclaim(): Promise<void> {
    this.#isWorking = true;
    try {
      while (!this.#isStopped && this.#peak - this.#size >= FREED_BYTES_MIN) {
        const diskBytes = await this.#database.diskBytes();
        if (this.#peak - this.#size < FREED_SHARE_MIN * diskBytes) return;
        this.#peak = this.#size;
        await this.#database.compact();
      }
    } catch {
      // The database has reported any damage. It remembers a failure of the disk, and the next write reports that.
    } finally {
      this.#isWorking = false;
    }
  }
}
