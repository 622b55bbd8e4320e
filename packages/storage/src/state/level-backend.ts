/**
 * Stores the state in LevelDB. Every write is one synced batch. The keys are:
 * - "m", "i" and "a": the records "meta", "install" and "anchor"
 * - "h" ‖ u32: sixteen leaf hashes
 * - "p" ‖ u32: a page
 * - "q" ‖ u32: a staged page
 * - "u" ‖ u32: an undo page
 *
 * A subpage has the letter of its kind, followed by the bytes of its name. With the page log, a large page of any
 * of these three kinds is stored as a pointer.
 *
 * Keys that begin with "k/" are an index of release 0.1. They are neither read nor written.
 */
import { setImmediate as turn } from "node:timers/promises";
import { fromHex, STATE_BITS_MAX, toHex, type NarsesError } from "@narses/core";
import { getU32, putU32 } from "../bytes.ts";
import { joinPath } from "../files/file-system.ts";
import { nodeFileSystem } from "../files/node-file-system.ts";
import { ScratchFile } from "../files/scratch-file.ts";
import { markCorrected, mayHaveReturnedKeys } from "../migrate/corrected-mark.ts";
import { openDatabase, pairOf, type Change, type Database, type KeyRange } from "../level/database.ts";
import { namesIn } from "../level/files.ts";
import type { DamageOptions } from "../level/guard.ts";
import { isMarked } from "../page-log/mark.ts";
import { isPageFile } from "../page-log/page-files.ts";
import { openPageLog, type PointerDatabase } from "../page-log/page-log.ts";
import type { PageId } from "../split/names.ts";
import type { BackendSnapshot, PageBackend, RecordKind, StateWrite, StoredSizes } from "./backend.ts";
import { Reclaimer } from "./reclaimer.ts";
import { ReplacedPages } from "./replaced-pages.ts";

const RECORDS: Readonly<Record<RecordKind, Uint8Array>> = {
  meta: Uint8Array.of(0x6d),
  install: Uint8Array.of(0x69),
  anchor: Uint8Array.of(0x61),
};
const LEAVES = 0x68;
const PAGE = 0x70;
const STAGED = 0x71;
const UNDO = 0x75;
const OPEN_FILES = 1_000;
const WRITE_BUFFER_BYTES = 8 << 20;
/** A compaction makes one system call for each block that it reads or writes. A read of a page takes a whole block. */
const TABLE_BLOCK_BYTES = 16 << 10;
const POINTER_BLOCK_BYTES = 4 << 10;
/** Reads of a snapshot are synchronous, which is much cheaper. They yield to the event loop after this long. */
const READ_MS_PER_TURN = 2;
/** The page files get this share of the open files. */
const PAGE_FILES_SHARE = 1 / 4;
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

const rangeOf = (kind: number): KeyRange => ({
  gte: numbered(kind, 0),
  lte: numbered(kind, 0xffff_ffff),
});

export class LevelBackend implements PointerDatabase {
  readonly name: string;
  readonly #db: Database;
  readonly #reclaimer: Reclaimer;
  readonly #replaced: ReplacedPages;
  #isClosing = false;
  #yieldedMs = 0;

  constructor(db: Database) {
    this.name = db.directory;
    this.#db = db;
    this.#replaced = new ReplacedPages(() => new ScratchFile(joinPath(db.directory, "replaced-pages.tmp")));
    this.#reclaimer = new Reclaimer({
      diskBytes: () => db.bytesBetween(numbered(PAGE, 0), rangeOf(UNDO).lte),
      compact: () => this.#compact(),
    });
  }

  sizes(): StoredSizes {
    return { bytes: this.#db.storedBytes(), garbageBytes: 0 };
  }

  damaged(error: NarsesError): void {
    this.#db.failed("reading", error);
  }

  async record(kind: RecordKind): Promise<Uint8Array | undefined> {
    return this.#db.get(RECORDS[kind]);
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
    for await (const batch of this.#db.batches({ ...rangeOf(kind), gte: keyOf(kind, from) }))
      yield batch.map(([key, value]) => pairOf(idIn(key), value));
  }

  page(id: PageId): Uint8Array | undefined {
    return this.#db.get(keyOf(PAGE, id));
  }

  async write(write: StateWrite<PageId>, isKeptAbove?: (id: PageId) => boolean): Promise<void> {
    const growth = write.growth ?? -this.#freedByMove(write);
    await this.#db.write(this.#changes(write, isKeptAbove));
    this.#reclaimer.grew(growth);
  }

  *#changes(write: StateWrite<PageId>, isKeptAbove?: (id: PageId) => boolean): Generator<Change> {
    for (const [id, read] of write.undo ?? []) yield [keyOf(UNDO, id), read?.()];
    for (const [id, page] of write.pages ?? []) {
      if (isKeptAbove?.(id) !== true) this.#replaced.keep(id, () => this.page(id));
      yield [keyOf(PAGE, id), page.length === 0 ? undefined : page];
    }
    for (const [parent, hashes] of write.leaves ?? []) yield [numbered(LEAVES, parent), hashes];
    for (const [id, page] of write.staged ?? []) yield [keyOf(STAGED, id), page];
    for (const [kind, value] of write.records ?? []) yield [RECORDS[kind], value];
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
        const range = { gte: numbered(kind, bucket), lte: numbered(kind, bucket + COMPACTED_BUCKETS) };
        if ((await this.#db.bytesBetween(range.gte, range.lte)) > 0) await this.#db.compact(range);
      }
    }
  }

  snapshot(): BackendSnapshot<PageId> {
    const snapshot = this.#replaced.open();
    this.#reclaimer.check();
    return {
      page: async (id) => {
        const page = this.#replaced.page(snapshot, id, () => this.page(id));
        if (performance.now() < this.#yieldedMs + READ_MS_PER_TURN) return page;
        await turn();
        this.#yieldedMs = performance.now();
        return page;
      },
      close: async () => this.#replaced.close(snapshot),
    };
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    this.#replaced.closeAll();
    await this.#reclaimer.stop();
    await this.#db.close();
  }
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
  /** Returns the free bytes beyond the reserve. The fewer there are, the less garbage the page log keeps. */
  readonly spareBytes?: (() => number) | undefined;
  /** The reserve of the disk. Cleaning uses it only when no spare bytes are left. The default is 0. */
  readonly reserveBytes?: number | undefined;
}

const hasPageLog = ({ pageLog, directory }: LevelBackendOptions): boolean =>
  pageLog === true || namesIn(directory).some(isPageFile);

export async function openStateDatabase(options: LevelBackendOptions): Promise<Database> {
  const { directory, mustExist, onDamage, openFilesMax = OPEN_FILES } = options;
  const hasPointers = hasPageLog(options);
  const settings = {
    writeBufferSize: WRITE_BUFFER_BYTES,
    blockSize: hasPointers ? POINTER_BLOCK_BYTES : TABLE_BLOCK_BYTES,
    maxOpenFiles: hasPointers ? Math.floor((1 - PAGE_FILES_SHARE) * openFilesMax) : openFilesMax,
  };
  const isCorrect = !mayHaveReturnedKeys(directory);
  const database = await openDatabase(directory, { settings, mustExist, onDamage });
  try {
    if (isCorrect) markCorrected(directory);
  } catch (error) {
    await database.close();
    throw error;
  }
  return database;
}

/** Puts the page log in front of the database, if the state has one. If that fails, the database is closed. */
export async function withPageLog(
  database: LevelBackend,
  options: LevelBackendOptions,
  mayLackFiles = false,
): Promise<PageBackend<PageId>> {
  const { directory, spareBytes, reserveBytes, openFilesMax = OPEN_FILES } = options;
  try {
    if (!hasPageLog(options) && !isMarked(await database.record("install"))) return database;
  } catch (error) {
    await database.close();
    throw error;
  }
  return openPageLog(database, {
    files: nodeFileSystem,
    directory,
    openFilesMax: Math.ceil(PAGE_FILES_SHARE * openFilesMax),
    yieldToEventLoop: turn,
    spareBytes,
    reserveBytes,
    mayLackFiles,
  });
}

export async function openLevelBackend(options: LevelBackendOptions): Promise<PageBackend<PageId>> {
  return withPageLog(new LevelBackend(await openStateDatabase(options)), options);
}

/**
 * Empties a closed state, and moves its pages to the staging area. The next state transfer takes those that match their
 * hashes, and fetches only the others. If a crash interrupts this, the state opens as a damaged one.
 * @throws NarsesError DISK_FAILED or DATA_CORRUPT.
 */
export async function stageAllPages(directory: string): Promise<void> {
  const db = await openDatabase(directory, { verifyAll: true, settings: { writeBufferSize: WRITE_BUFFER_BYTES } });
  try {
    const changes = Object.values(RECORDS).map((key): Change => [key, undefined]);
    let bytes = 0;
    for await (const [key, page] of db.entries(rangeOf(PAGE))) {
      changes.push([key, undefined], [Uint8Array.of(STAGED, ...key.subarray(1)), page]);
      bytes += key.length + page.length;
      if (bytes < MOVED_BYTES) continue;
      await db.write(changes.splice(0));
      bytes = 0;
    }
    for (const kind of [LEAVES, UNDO])
      for await (const [key] of db.entries({ ...rangeOf(kind), values: false })) changes.push([key, undefined]);
    await db.write(changes);
  } finally {
    await db.close();
  }
}
