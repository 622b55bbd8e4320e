/**
 * Stores the state in LevelDB. Every write is one synced batch. The keys are:
 * - "m", "i" and "a": the records "meta", "install" and "anchor"
 * - "h" ‖ u32: sixteen leaf hashes
 * - "p" ‖ u32: a page
 * - "q" ‖ u32: a staged page
 * - "u" ‖ u32: an undo page
 *
 * A subpage has the letter of its kind, followed by the bytes of its name. With the page log, a large page of any of these three kinds is stored as a pointer.
 *
 * Keys that begin with "k/" are an index of release 0.1. They are neither read nor written.
 */
import { setImmediate as turn } from "node:timers/promises";
import { fromHex, STATE_BITS_MAX, toHex, type NarsesError } from "@narses/core";
import { getU32, putU32 } from "../bytes.ts";
import { nodeFileSystem } from "../files/node-file-system.ts";
import { namesIn } from "../level/files.ts";
import { LevelGuard, type DamageOptions } from "../level/guard.ts";
import { storedValues } from "../level/manifest.ts";
import { limitMappings } from "../level/mappings.ts";
import { levelFailed, openLevel, plain, type Level } from "../level/open.ts";
import { isMarked } from "../page-log/mark.ts";
import { isPageFile } from "../page-log/page-files.ts";
import { openPageLog, type PointerDatabase } from "../page-log/page-log.ts";
import type { PageId } from "../split/names.ts";
import type { BackendSnapshot, PageBackend, RecordKind, StateWrite, StoredSizes } from "./backend.ts";
import { Reclaimer } from "./reclaimer.ts";

const RECORDS: Readonly<Record<RecordKind, Uint8Array>> = {
  meta: Uint8Array.of(0x6d),
  install: Uint8Array.of(0x69),
  anchor: Uint8Array.of(0x61),
};
const LEAVES = 0x68;
const PAGE = 0x70;
const STAGED = 0x71;
const UNDO = 0x75;
const NOTHING = new Uint8Array(0);
/** A write yields to the event loop each time it has added this many entries to its batch. */
const ENTRIES_PER_TURN = 256;
const WRITE_BUFFER_BYTES = 8 << 20;
/** A compaction makes one system call for each block that it reads or writes. A read of a page takes a whole block. */
const TABLE_BLOCK_BYTES = 16 << 10;
const POINTER_BLOCK_BYTES = 4 << 10;
const READ_BATCH_ENTRIES = 1_024;
const READ_BATCH_BYTES = 256 << 10;
/** Reads of a snapshot are synchronous, which is much cheaper. They yield to the event loop after this long. */
const READ_MS_PER_TURN = 2;
/** The page files get this share of the open files. */
const PAGE_FILES_SHARE = 1 / 4;
/** Execution reads from all tables of a large state all the time, and waits while one of them is verified. */
const CHECKED_BYTES_PER_SECOND = 8 << 20;
/** The approximate size of one batch of pages that {@link stageAllPages} moves. */
const MOVED_BYTES = 4 << 20;
/** A compaction takes this many buckets at a time, because closing the database waits for it. */
const COMPACTED_BUCKETS = 1 << 13;

function numbered(kind: number, index: number): Uint8Array {
  const key = new Uint8Array(5);
  key[0] = kind;
  putU32(key, 1, index);
  return key;
}

function keyOf(kind: number, id: PageId): Uint8Array {
  if (typeof id === "number") return numbered(kind, id);
  const key = new Uint8Array(1 + id.length / 2);
  key[0] = kind;
  key.set(fromHex(id), 1);
  return key;
}

const idIn = (key: Uint8Array): PageId => (key.length === 5 ? getU32(key, 1) : toHex(key.subarray(1)));

const rangeOf = (kind: number): { readonly gte: Uint8Array; readonly lte: Uint8Array } => ({
  gte: numbered(kind, 0),
  lte: numbered(kind, 0xffff_ffff),
});

class LevelBackend implements PointerDatabase {
  readonly name: string;
  readonly #db: Level;
  readonly #guard: LevelGuard;
  readonly #reclaimer: Reclaimer;
  #isClosing = false;
  #yieldedMs = 0;

  constructor(directory: string, db: Level, guard: LevelGuard) {
    this.name = directory;
    this.#db = db;
    this.#guard = guard;
    this.#reclaimer = new Reclaimer({
      diskBytes: () => db.approximateSize(numbered(PAGE, 0), rangeOf(UNDO).lte),
      compact: () => this.#compact(),
      // LevelDB remembers a failure of the disk, and the next write reports it.
      failed: (error) => void guard.failed("compacting", error),
    });
  }

  sizes(): StoredSizes {
    return { bytes: this.#guard.storedBytes(), garbageBytes: 0 };
  }

  damaged(error: NarsesError): void {
    this.#guard.failed("reading", error);
  }

  /** Verifies the tables that a read of `key` may touch, and returns the key. */
  #checked(key: Uint8Array): Uint8Array {
    this.#guard.beforeRead(key);
    return key;
  }

  record(kind: RecordKind): Promise<Uint8Array | undefined> {
    return this.#rethrow("reading", async () => {
      const key = this.#checked(RECORDS[kind]);
      // Unlike `get`, an iterator never returns an outdated value (see `versions`).
      const [value] = await this.#db.values({ gte: key, lte: key }).all();
      return plain(value);
    });
  }

  async *leaves(): AsyncGenerator<readonly [number, Uint8Array]> {
    for await (const batch of this.#batches(LEAVES, 0))
      for (const [parent, hashes] of batch) yield [Number(parent), hashes];
  }

  staged(): AsyncGenerator<readonly [PageId, Uint8Array]> {
    return this.#pagesOf(STAGED);
  }

  undoPages(): AsyncGenerator<readonly [PageId, Uint8Array]> {
    return this.#pagesOf(UNDO);
  }

  pagesFrom(id: PageId): AsyncGenerator<readonly (readonly [PageId, Uint8Array])[]> {
    return this.#batches(PAGE, id);
  }

  async *#pagesOf(kind: number): AsyncGenerator<readonly [PageId, Uint8Array]> {
    for await (const batch of this.#batches(kind, 0)) yield* batch;
  }

  async *#batches(kind: number, from: PageId): AsyncGenerator<readonly (readonly [PageId, Uint8Array])[]> {
    const range = { ...rangeOf(kind), gte: keyOf(kind, from) };
    try {
      this.#guard.beforeRead(range.gte, range.lte);
      const iterator = this.#db.iterator({ ...range, highWaterMarkBytes: READ_BATCH_BYTES });
      try {
        for (;;) {
          const entries = await iterator.nextv(READ_BATCH_ENTRIES);
          if (entries.length === 0) return;
          yield entries.map(([key, value]) => [idIn(key), plain(value) ?? NOTHING]);
        }
      } finally {
        await iterator.close();
      }
    } catch (error) {
      throw this.#guard.failed("reading", error);
    }
  }

  page(id: PageId): Uint8Array | undefined {
    try {
      return plain(this.#db.getSync(this.#checked(keyOf(PAGE, id))));
    } catch (error) {
      throw this.#guard.failed("reading", error);
    }
  }

  /**
   * While a snapshot is open, a key can have versions in two adjacent tables. LevelDB 1.20 may move the newer one down
   * a level without the older one. `get` then returns the older one, until a later compaction brings them together.
   */
  *versions(id: PageId): Generator<Uint8Array> {
    yield NOTHING; // If the newer version was a deletion, the compaction may have dropped it.
    try {
      for (const value of storedValues(this.name, keyOf(PAGE, id))) yield new Uint8Array(value);
    } catch (error) {
      throw this.#guard.failed("reading", error);
    }
  }

  async write(write: StateWrite<PageId>): Promise<void> {
    const growth = write.growth ?? -this.#freedByMove(write);
    await this.#rethrow("writing", async () => {
      const batch = this.#db.batch();
      let entries = 0;
      let bytes = 0;
      for (const entry of operations(write)) {
        if (entry.value === undefined) batch.del(entry.key);
        else batch.put(entry.key, entry.value);
        bytes += entry.value?.length ?? 0;
        if (++entries % ENTRIES_PER_TURN === 0) await turn();
      }
      await limitMappings(bytes);
      await batch.write({ sync: true });
    });
    this.#reclaimer.grew(growth);
  }

  /** A staged page that is moved into place leaves its staged copy and the replaced page behind. */
  #freedByMove({ pages, staged }: StateWrite<PageId>): number {
    let bytes = 0;
    for (const [id, page] of pages ?? [])
      if (staged?.has(id) === true) bytes += page.length + (this.page(id)?.length ?? 0);
    return bytes;
  }

  async #compact(): Promise<void> {
    for (const kind of [UNDO, STAGED, PAGE]) {
      for (let bucket = 0; bucket < 2 ** STATE_BITS_MAX && !this.#isClosing; bucket += COMPACTED_BUCKETS) {
        const from = numbered(kind, bucket);
        const to = numbered(kind, bucket + COMPACTED_BUCKETS);
        if ((await this.#db.approximateSize(from, to)) === 0) continue;
        this.#guard.beforeRead(from, to);
        await this.#db.compactRange(from, to);
      }
    }
  }

  snapshot(): BackendSnapshot<PageId> {
    const snapshot = this.#db.snapshot();
    const unpin = this.#reclaimer.pin();
    this.#reclaimer.check();
    return {
      page: (id) =>
        this.#rethrow("reading", async () => {
          const page = plain(this.#db.getSync(this.#checked(keyOf(PAGE, id)), { snapshot }));
          if (performance.now() < this.#yieldedMs + READ_MS_PER_TURN) return page;
          await turn();
          this.#yieldedMs = performance.now();
          return page;
        }),
      close: () => snapshot.close().then(unpin),
    };
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    await this.#reclaimer.stop();
    await this.#db.close();
    this.#guard.afterClose();
  }

  async #rethrow<T>(operation: string, body: () => Promise<T>): Promise<T> {
    try {
      return await body();
    } catch (error) {
      throw this.#guard.failed(operation, error);
    }
  }
}

/** One operation of a batch. An undefined value deletes the key. */
interface Operation {
  readonly key: Uint8Array;
  readonly value: Uint8Array | undefined;
}

function* operations({ records, pages, leaves, staged, undo }: StateWrite<PageId>): Generator<Operation> {
  for (const [id, read] of undo ?? []) yield { key: keyOf(UNDO, id), value: read?.() };
  for (const [id, page] of pages ?? []) yield { key: keyOf(PAGE, id), value: page.length === 0 ? undefined : page };
  for (const [parent, hashes] of leaves ?? []) yield { key: numbered(LEAVES, parent), value: hashes };
  for (const [id, page] of staged ?? []) yield { key: keyOf(STAGED, id), value: page };
  for (const [kind, value] of records ?? []) yield { key: RECORDS[kind], value };
}

export interface LevelBackendOptions extends DamageOptions {
  /** The state's directory, which is created if missing. It must contain nothing else. */
  readonly directory: string;
  /** True if the replica has run before. A directory without a state is then DATA_CORRUPT. */
  readonly mustExist?: boolean;
  /** The approximate number of files that the database keeps open. The default is 1,000. */
  readonly openFilesMax?: number;
  /** Keeps large pages in files beside the database. A directory that has begun to do so always continues. */
  readonly pageLog?: boolean | undefined;
  /** Returns the free bytes that the page log may use for cleaning. Without it, cleaning has no such bound. */
  readonly spareBytes?: (() => number) | undefined;
}

export async function openLevelBackend(options: LevelBackendOptions): Promise<PageBackend<PageId>> {
  const { directory, mustExist, onDamage, openFilesMax = 1_000 } = options;
  const guard = new LevelGuard(directory, { onDamage, bytesPerSecond: CHECKED_BYTES_PER_SECOND });
  guard.beforeOpen(false);
  await limitMappings(guard.tableBytes);
  const hasPageLog = options.pageLog === true || namesIn(directory).some(isPageFile);
  const openPageFiles = Math.ceil(PAGE_FILES_SHARE * openFilesMax);
  const settings = {
    writeBufferSize: WRITE_BUFFER_BYTES,
    blockSize: hasPageLog ? POINTER_BLOCK_BYTES : TABLE_BLOCK_BYTES,
    maxOpenFiles: hasPageLog ? openFilesMax - openPageFiles : openFilesMax,
  };
  const database = new LevelBackend(directory, await openLevel(directory, settings, mustExist), guard);
  try {
    if (!hasPageLog && !isMarked(await database.record("install"))) return database;
  } catch (error) {
    await database.close();
    throw error;
  }
  return openPageLog(database, {
    files: nodeFileSystem,
    directory,
    openFilesMax: openPageFiles,
    yieldToEventLoop: turn,
    spareBytes: options.spareBytes,
  });
}

/**
 * Empties a closed state, and moves its pages to the staging area. The next state transfer takes those that match their
 * hashes, and fetches only the others. If a crash interrupts this, the state opens as a damaged one.
 * @throws NarsesError DISK_FAILED or DATA_CORRUPT.
 */
export async function stageAllPages(directory: string): Promise<void> {
  new LevelGuard(directory, { bytesPerSecond: CHECKED_BYTES_PER_SECOND }).beforeOpen(true);
  const db = await openLevel(directory, { writeBufferSize: WRITE_BUFFER_BYTES });
  try {
    let batch = db.batch();
    for (const key of Object.values(RECORDS)) batch.del(key);
    let bytes = 0;
    for await (const [key, page] of db.iterator(rangeOf(PAGE))) {
      batch.del(key).put(Uint8Array.of(STAGED, ...key.subarray(1)), page);
      bytes += page.length;
      if (bytes < MOVED_BYTES) continue;
      await batch.write({ sync: true });
      batch = db.batch();
      bytes = 0;
    }
    for (const kind of [LEAVES, UNDO]) for await (const key of db.keys(rangeOf(kind))) batch.del(key);
    await batch.write({ sync: true });
  } catch (error) {
    throw levelFailed("the repair", directory, error);
  } finally {
    await db.close();
  }
}
