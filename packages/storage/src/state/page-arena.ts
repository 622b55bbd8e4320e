/**
 * Allocates the bytes of pages side by side in large slabs, indexed by bucket. A separate buffer per page would cost
 * more to allocate, collect and access than most pages are worth. Space is taken from the end of the newest slab. The
 * holes that moved pages leave are reclaimed by emptying the sparsest slabs.
 */

/** A slab has this many bytes per bucket of the state, clamped to the two bounds below. */
const SLAB_BYTES_PER_BUCKET = 16;
const SLAB_BYTES_MIN = 4 << 10;
const SLAB_BYTES_MAX = 1 << 20;
/** A page that needs more than 1 / `SHARED_PART` of a slab gets a slab of its own. */
const SHARED_PART = 8;
/** Compaction starts once pages fill less than this fraction of the shared slabs. */
const FILLED_MIN = 2 / 3;
/** The most slabs that one compaction empties, which bounds its pause. As many empty slabs are kept for reuse. */
const EMPTIED_MAX = 4;

export interface Slab {
  readonly bytes: Uint8Array;
  /** A view of the same bytes. */
  readonly words: DataView;
  readonly buffer: ArrayBuffer;
  /** The total number of bytes reserved for the pages in this slab. */
  filled: number;
  /** The buckets whose pages were placed in this slab. Some have moved away since. */
  readonly buckets: number[];
}

function newSlab(length: number): Slab {
  const buffer = new ArrayBuffer(length);
  return { bytes: new Uint8Array(buffer), words: new DataView(buffer), buffer, filled: 0, buckets: [] };
}

/** The offsets of a bucket's fields in `#places`. The fields are adjacent, so one memory access fetches them all. */
const SLAB = 0;
const START = 1;
const LENGTH = 2;
const CAPACITY = 3;
const FIELDS = 4;

export class PageArena {
  readonly #slabBytes: number;
  readonly #extents: Int32Array;
  /** Slab 0, the empty placeholder for pages that have no space. */
  readonly #nowhere: Slab = newSlab(0);
  readonly #slabs: Slab[] = [this.#nowhere];
  readonly #unusedIds: number[] = [];
  readonly #spares: Slab[] = [];
  /** The id of the slab that new space is taken from. `#cut` is how many of its bytes are taken. */
  #newest = 0;
  #cut = 0;

  constructor(buckets: number) {
    this.#slabBytes = Math.min(SLAB_BYTES_MAX, Math.max(SLAB_BYTES_MIN, SLAB_BYTES_PER_BUCKET * buckets));
    this.#extents = new Int32Array(FIELDS * buckets);
  }

  /** The total size of all slabs, including empty ones. */
  get bytesHeld(): number {
    return [...this.#slabs, ...this.#spares].reduce((sum, { bytes }) => sum + bytes.length, 0);
  }

  /** Returns a page's slab. The slab and the page's start are valid only until any page moves. */
  slab(bucket: number): Slab {
    return this.#slabs[this.#extents[FIELDS * bucket + SLAB] ?? 0] ?? this.#nowhere;
  }

  start(bucket: number): number {
    return this.#extents[FIELDS * bucket + START] ?? 0;
  }

  length(bucket: number): number {
    return this.#extents[FIELDS * bucket + LENGTH] ?? 0;
  }

  /** Returns the number of bytes reserved for a page, which is between its length and twice its length. */
  capacity(bucket: number): number {
    return this.#extents[FIELDS * bucket + CAPACITY] ?? 0;
  }

  /** Returns a view of a page, which is valid only until any page moves. */
  view(bucket: number): Uint8Array {
    return new Uint8Array(this.slab(bucket).buffer, this.start(bucket), this.length(bucket));
  }

  /**
   * Changes a page's length. Existing bytes are kept, and added bytes are uninitialized. If the reserved space is too
   * small or more than half empty, the page moves to a space with an eighth to spare.
   */
  resize(bucket: number, length: number): void {
    const capacity = this.capacity(bucket);
    this.#extents[FIELDS * bucket + LENGTH] = Math.min(length, this.length(bucket));
    if (length > capacity || 2 * length < capacity) {
      const wanted = length + (length >>> 3);
      if (this.#isShared(wanted) && !this.#fits(wanted)) this.#compact();
      this.#move(bucket, wanted);
    }
    this.#extents[FIELDS * bucket + LENGTH] = length;
  }

  /** Reclaims space at once, instead of on a later allocation. Call it after dropping many pages. It moves pages. */
  shrink(): void {
    // This ends, because each round empties sparse slabs and fills others to at least seven eighths.
    while (this.#compact());
  }

  #isShared(capacity: number): boolean {
    return capacity <= this.#slabBytes / SHARED_PART;
  }

  #fits(capacity: number): boolean {
    return this.#cut + capacity <= (this.#slabs[this.#newest]?.bytes.length ?? 0);
  }

  #move(bucket: number, capacity: number): void {
    const extents = this.#extents;
    const at = FIELDS * bucket;
    const old = extents[at + SLAB] ?? 0;
    const oldCapacity = this.capacity(bucket);
    const content = this.view(bucket);
    if (capacity === 0 || !this.#isShared(capacity)) {
      extents[at + SLAB] = capacity === 0 ? 0 : this.#add(newSlab(capacity));
      extents[at + START] = 0;
    } else {
      if (!this.#fits(capacity)) this.#beginSlab();
      extents[at + SLAB] = this.#newest;
      extents[at + START] = this.#cut;
      this.#cut += capacity;
    }
    extents[at + CAPACITY] = capacity;
    const slab = this.slab(bucket);
    slab.bytes.set(content, this.start(bucket));
    slab.filled += capacity;
    if (capacity > 0) slab.buckets.push(bucket);
    this.#release(old, oldCapacity);
  }

  #beginSlab(): void {
    const full = this.#newest;
    this.#newest = this.#add(this.#spares.pop() ?? newSlab(this.#slabBytes));
    this.#cut = 0;
    this.#release(full, 0);
  }

  #add(slab: Slab): number {
    const id = this.#unusedIds.pop() ?? this.#slabs.length;
    this.#slabs[id] = slab;
    return id;
  }

  #release(id: number, capacity: number): void {
    const slab = this.#slabs[id] ?? this.#nowhere;
    slab.filled -= capacity;
    if (slab === this.#nowhere || slab.filled > 0 || id === this.#newest) return;
    this.#slabs[id] = this.#nowhere;
    this.#unusedIds.push(id);
    slab.buckets.length = 0;
    if (slab.bytes.length === this.#slabBytes && this.#spares.length < EMPTIED_MAX) this.#spares.push(slab);
  }

  /**
   * Empties the sparsest slabs, or returns false if there is too little to reclaim. `resize` calls this once per new
   * slab, and it then reclaims more than that slab takes.
   */
  #compact(): boolean {
    const shared = this.#slabs.filter(({ bytes }, id) => bytes.length === this.#slabBytes && id !== this.#newest);
    const enough = FILLED_MIN * this.#slabBytes;
    if (shared.reduce((sum, { filled }) => sum + filled, 0) >= enough * shared.length) return false;
    const sparsest = shared
      .filter(({ filled }) => filled < enough)
      .sort((a, b) => a.filled - b.filled)
      .slice(0, EMPTIED_MAX);
    // Collect all pages before moving any, because an emptied slab is reused as the next new slab.
    const leaving = sparsest.flatMap((slab) => slab.buckets.filter((bucket) => this.slab(bucket) === slab));
    for (const bucket of new Set(leaving)) this.#move(bucket, this.capacity(bucket));
    return true;
  }
}
