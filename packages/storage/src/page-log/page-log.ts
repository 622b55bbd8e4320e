/**
 * Keeps large pages in append-only files, and only pointers to them in the database. Pages are placed by hash, so the
 * database's compactions would otherwise rewrite them again and again. The invariants are:
 * - A page and the name of its file are durable before any pointer to them is written.
 * - A file stays while a live page, a staged page, an undo page or an open snapshot points into it.
 * - After a failed write nothing is written or removed, because the database may or may not hold that write.
 */
import { NarsesError, STATE_BITS_MAX } from "@narses/core";
import { dataCorrupt, FETCH_STATE } from "../errors.ts";
import { bucketOfId, compareIds, type PageId } from "../split/names.ts";
import type { BackendSnapshot, PageBackend, RecordKind, StateWrite, StoredSizes } from "../state/backend.ts";
import { filesToEmpty, roomForCopies } from "./cleaning.ts";
import { isMarked, marked, unmarked } from "./mark.ts";
import { PageFiles, type PageFilesOptions } from "./page-files.ts";
import { placeOf, Places, pointerTo, type Place } from "./places.ts";

type Stored = readonly [id: PageId, value: Uint8Array];

export interface PointerDatabase extends PageBackend<PageId> {
  /** Yields the stored values of the live pages in ascending batches, from an id on. None is outdated. */
  pagesFrom(id: PageId): AsyncIterable<readonly Stored[]>;
}

/** An open snapshot of the database. */
interface View {
  readonly snapshot: BackendSnapshot<PageId>;
  /** The number of the last commit before it. */
  readonly commit: number;
  /** The lowest bucket that was read from each file. */
  readonly lowestBuckets: Map<number, number>;
}

interface Sizes {
  /** A page of up to this size stays in the database. */
  readonly inlineBytes: number;
  /** A file takes pages until it has this size, or its share of a large state. */
  readonly fileBytes: number;
  /** A step of cleaning copies this much, or as much as the last write appended. */
  readonly stepBytes: number;
}

export interface PageLogOptions extends PageFilesOptions {
  readonly yieldToEventLoop: () => Promise<void>;
  readonly spareBytes?: (() => number) | undefined;
  /** Tests and the simulator pass small sizes. */
  readonly sizes?: Sizes;
}

const SIZES: Sizes = { inlineBytes: 128, fileBytes: 1 << 20, stepBytes: 4 << 20 };
const FILE_SHARE_OF_STATE = 1 / 16;
/** A write or a snapshot yields to the event loop each time it has appended or read this much. */
const BYTES_PER_TURN = 512 << 10;
/** Any read may wait for the disk, so a smaller page counts as this much. */
const READ_BYTES_MIN = 16 << 10;

class PageLog implements PageBackend<PageId> {
  readonly name: string;
  /** It is absent if the database has no undo pages, which tells the state store not to write early. */
  readonly undoPages?: () => AsyncIterable<Stored>;
  readonly #database: PointerDatabase;
  readonly #files: PageFiles;
  readonly #sizes: Sizes;
  readonly #yield: () => Promise<void>;
  readonly #spareBytes: PageLogOptions["spareBytes"];
  /** The bytes that cleaning has copied out of each file that still exists. */
  readonly #copiedBytes = new Map<number, number>();
  /** These three hold the pointers that the database has durably. */
  readonly #live = new Places();
  readonly #staged = new Places();
  readonly #undo = new Places();
  /** The files that each open snapshot may point into. */
  readonly #pins = new Set<ReadonlySet<number>>();
  /** The write in flight may point into this file and all later ones. */
  #fillingFrom = Infinity;
  /** The first page that may still be large and in the database, from before the page log was switched on. */
  #unmovedFrom: PageId | undefined;
  #isMarked = false;
  /** The number of commits since the start. */
  #commits = 0;
  #bytesReadInTurn = 0;
  /** Writes and steps of cleaning run one at a time, so a copy never replaces a newer page. */
  #queue: Promise<void> = Promise.resolve();
  #appendedBytes = 0;
  #isCleaningPlanned = false;
  #isClosing = false;
  #failure: unknown;

  constructor(database: PointerDatabase, options: PageLogOptions) {
    this.name = database.name;
    this.#database = database;
    this.#files = new PageFiles(options);
    this.#sizes = options.sizes ?? SIZES;
    this.#yield = options.yieldToEventLoop;
    this.#spareBytes = options.spareBytes;
    if (database.undoPages !== undefined) this.undoPages = () => this.#followAll(database.undoPages?.() ?? []);
  }

  async load(): Promise<void> {
    const database = this.#database;
    this.#files.load();
    const note = (places: Places, [id, value]: Stored): Place | undefined => {
      const place = bucketOfId(id) < 2 ** STATE_BITS_MAX ? placeOf(value) : undefined;
      places.set(id, place);
      this.#files.reserve(place?.file ?? 0);
      return place;
    };
    for await (const batch of database.pagesFrom(0)) {
      for (const stored of batch) {
        const place = note(this.#live, stored);
        if (place !== undefined && !this.#files.covers(place)) throw this.#lost(place);
        if (this.#isLarge(stored[1])) this.#unmovedFrom ??= stored[0];
      }
    }
    for await (const stored of database.staged()) note(this.#staged, stored);
    for await (const stored of database.undoPages?.() ?? []) note(this.#undo, stored);
    this.#isMarked = isMarked(await database.record("install"));
    // Without the mark, the database is damaged or of a later format, and its files are left alone for now.
    if (this.#isMarked) this.#removeUnused();
  }

  async record(kind: RecordKind): Promise<Uint8Array | undefined> {
    const stored = await this.#database.record(kind);
    return kind === "install" ? unmarked(stored) : stored;
  }

  leaves(): AsyncIterable<readonly [number, Uint8Array]> {
    return this.#database.leaves();
  }

  page(id: PageId): Uint8Array | undefined {
    const place = this.#live.get(id);
    if (place !== undefined && !this.#isClosing) return this.#read(place);
    const value = this.#database.page(id);
    return value && this.#follow(value);
  }

  *versions(id: PageId): Generator<Uint8Array> {
    for (const value of this.#database.versions?.(id) ?? []) yield this.#follow(value);
  }

  staged(): AsyncIterable<Stored> {
    return this.#followAll(this.#database.staged());
  }

  write(write: StateWrite<PageId>): Promise<void> {
    return this.#inTurn(async () => {
      // A staged page that moves into place and an undo page are in a file already, so only their pointers are written.
      const pages = await this.#append(ascending(write.pages), (id) =>
        write.staged?.has(id) === true ? this.#staged.get(id) : undefined,
      );
      const staged = await this.#append(ascending(write.staged));
      const undo = new Map(write.undo);
      const undone: [PageId, Place | undefined][] = [];
      for (const [id, read] of undo) {
        const place = read && this.#live.get(id);
        if (place !== undefined) undo.set(id, () => pointerTo(place));
        undone.push([id, place]);
      }
      await this.#commit({ ...write, pages, staged, undo, growth: 0 }, undone);
    });
  }

  snapshot(): BackendSnapshot<PageId> {
    const snapshot = this.#database.snapshot();
    const pinned = new Set(
      [...this.#files.sizes.keys()].filter((id) => this.#live.bytesIn(id) > 0 || id >= this.#fillingFrom),
    );
    this.#pins.add(pinned);
    const reads = new Set<Promise<unknown>>();
    const view = { snapshot, commit: this.#commits, lowestBuckets: new Map<number, number>() };
    return {
      page: async (id) => {
        const read = this.#pageOf(view, id);
        reads.add(read);
        return read.finally(() => reads.delete(read));
      },
      close: async () => {
        await Promise.allSettled(reads);
        await snapshot.close();
        this.#pins.delete(pinned);
        if (this.#isMarked) this.#inBackground(async () => this.#afterRelease());
      },
    };
  }

  sizes(): StoredSizes {
    let bytes = this.#database.sizes?.().bytes ?? 0;
    let garbageBytes = 0;
    for (const [id, size] of this.#files.sizes) {
      bytes += size;
      garbageBytes += Math.max(0, size - this.#usedBytes(id));
    }
    return { bytes, garbageBytes };
  }

  damaged(error: NarsesError): void {
    this.#database.damaged?.(error);
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    await this.#queue;
    try {
      await this.#database.close();
    } finally {
      this.#files.close();
    }
  }

  async #pageOf({ snapshot, commit, lowestBuckets }: View, id: PageId): Promise<Uint8Array | undefined> {
    // Asking the database for the pointer costs more than reading the page, so only a changed page needs it.
    const unchanged = this.#live.get(id, commit);
    const value = unchanged === undefined ? await snapshot.page(id) : undefined;
    const place = unchanged ?? placeOf(value);
    if (place === undefined) return value;
    if (this.#isClosing) throw this.#closed();
    // The scrub reads a snapshot in ascending order. Each pass thus checks each file once, and finds a deleted one.
    const bucket = bucketOfId(id);
    if (bucket <= (lowestBuckets.get(place.file) ?? bucket)) {
      lowestBuckets.set(place.file, bucket);
      this.#files.checkName(place.file);
    }
    const page = this.#live.get(id)?.file === place.file ? this.#read(place) : (this.#files.read(place) ?? value);
    this.#bytesReadInTurn += Math.max(place.length, READ_BYTES_MIN);
    if (this.#bytesReadInTurn >= BYTES_PER_TURN) {
      this.#bytesReadInTurn = 0;
      await this.#yield();
    }
    return page;
  }

  /** Returns the page of a stored value. A pointer that leads nowhere stands for itself, and matches no leaf hash. */
  #follow(value: Uint8Array): Uint8Array {
    const place = placeOf(value);
    return (place && this.#files.read(place)) ?? value;
  }

  async *#followAll(values: AsyncIterable<Stored> | Iterable<Stored>): AsyncGenerator<Stored> {
    for await (const [id, value] of values) yield [id, this.#follow(value)];
  }

  #read(place: Place): Uint8Array {
    const page = this.#files.read(place);
    if (page === undefined) throw this.#lost(place);
    return page;
  }

  #lost({ file: id, offset }: Place): NarsesError {
    const file = this.#files.pathOf(id);
    const error = dataCorrupt(`page file ${file} is missing, too short or unreadable`, FETCH_STATE, {
      path: this.name,
      file,
      offset,
    });
    this.damaged(error);
    return error;
  }

  #closed(): NarsesError {
    return new NarsesError("CLOSED", `state ${this.name} was closed`, { path: this.name });
  }

  #isLarge(page: Uint8Array): boolean {
    return page.length > this.#sizes.inlineBytes;
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    if (this.#isClosing) return Promise.reject(this.#closed());
    const done = this.#queue.then(() => {
      if (this.#failure !== undefined) throw this.#failure;
      this.#fillingFrom = this.#files.nextId;
      return work();
    });
    this.#queue = done.catch((error: unknown) => {
      this.#failure ??= error;
    });
    return done;
  }

  #inBackground(work: () => Promise<void>): void {
    this.#inTurn(work).catch(() => undefined); // The next write reports the failure.
  }

  /** Appends the large pages, and returns the values that the database must store. */
  async #append<Page extends Uint8Array | undefined>(
    pages: Iterable<readonly [PageId, Page]>,
    knownPlace?: (id: PageId) => Place | undefined,
  ): Promise<Map<PageId, Page | Uint8Array>> {
    const values = new Map<PageId, Page | Uint8Array>();
    let bytes = 0;
    for (const [id, page] of pages) {
      if (page === undefined || !this.#isLarge(page)) {
        values.set(id, page);
        continue;
      }
      values.set(id, pointerTo(knownPlace?.(id) ?? this.#files.append(page)));
      this.#appendedBytes += page.length;
      bytes += page.length;
      if (bytes < BYTES_PER_TURN) continue;
      bytes = 0;
      await this.#files.flush();
      await this.#yield();
    }
    return values;
  }

  /** Makes the appended pages durable, and then the write that points to them. */
  async #commit(write: StateWrite<PageId>, undone: readonly [PageId, Place | undefined][] = []): Promise<void> {
    const records = new Map(write.records);
    if (records.has("install")) records.set("install", marked(records.get("install")));
    else if (!this.#isMarked) records.set("install", marked(await this.record("install")));
    await this.#files.sync();
    await this.#database.write({ ...write, records });
    this.#isMarked = true;
    this.#commits++;
    for (const [id, place] of undone) this.#undo.set(id, place);
    for (const [id, value] of write.pages ?? []) this.#live.set(id, placeOf(value), this.#commits);
    for (const [id, value] of write.staged ?? []) this.#staged.set(id, placeOf(value));
    this.#fillingFrom = Infinity;
    const usedBytes = [...this.#files.sizes.keys()].reduce((sum, id) => sum + this.#usedBytes(id), 0);
    this.#files.endFileAt(Math.max(this.#sizes.fileBytes, FILE_SHARE_OF_STATE * usedBytes));
    this.#removeUnused();
    this.#planCleaning();
  }

  /** Cleaning may have waited for the space that a snapshot has held. */
  #afterRelease(): void {
    const waited = this.#copiedBytes.size;
    this.#removeUnused();
    if (this.#copiedBytes.size < waited) this.#planCleaning();
  }

  #planCleaning(): void {
    if (this.#isCleaningPlanned) return;
    this.#isCleaningPlanned = true;
    this.#inBackground(() => this.#clean());
  }

  #usedBytes(id: number): number {
    return this.#live.bytesIn(id) + this.#staged.bytesIn(id) + this.#undo.bytesIn(id);
  }

  #removeUnused(): void {
    const pins = [...this.#pins];
    for (const id of this.#files.sizes.keys()) {
      const isNeeded = id === this.#files.nextId || this.#usedBytes(id) > 0 || pins.some((pinned) => pinned.has(id));
      if (isNeeded) continue;
      this.#files.remove(id);
      this.#copiedBytes.delete(id);
    }
  }

  /** Makes one bounded step. Its commit plans the next step, so cleaning goes on while nothing else is written. */
  async #clean(): Promise<void> {
    this.#isCleaningPlanned = false;
    if (this.#isClosing) return;
    const budgetBytes = Math.max(this.#sizes.stepBytes, this.#appendedBytes);
    const copiedBytes = [...this.#copiedBytes.values()].reduce((sum, bytes) => sum + bytes, 0);
    const roomBytes = roomForCopies(this.#spareBytes?.() ?? Infinity, copiedBytes);
    const candidates = [...this.#files.sizes]
      .filter(([id]) => id !== this.#files.nextId && this.#live.bytesIn(id) > 0)
      // Each restart leaves a short file. It counts as a whole one, which bounds the number of files.
      .map(([id, size]) => ({ id, size: Math.max(size, this.#sizes.fileBytes), usedBytes: this.#usedBytes(id) }));
    const chosen = filesToEmpty(candidates, budgetBytes, roomBytes);
    if (chosen.size > 0)
      await this.#commit({ pages: await this.#append(this.#pagesIn(chosen, budgetBytes)), growth: 0 });
    else if (this.#unmovedFrom !== undefined && roomBytes >= this.#sizes.stepBytes)
      await this.#moveOutOfDatabase(this.#unmovedFrom);
    this.#appendedBytes = 0;
  }

  /** The copies are not verified. A damaged page stays damaged, and its next reader finds that. */
  *#pagesIn(files: ReadonlySet<number>, budgetBytes: number): Generator<Stored> {
    let left = budgetBytes;
    for (const id of this.#live.idsIn(files)) {
      const place = this.#live.get(id);
      if (place === undefined || left <= 0) return;
      left -= place.length;
      this.#copiedBytes.set(place.file, (this.#copiedBytes.get(place.file) ?? 0) + place.length);
      yield [id, this.#read(place)];
    }
  }

  async #moveOutOfDatabase(from: PageId): Promise<void> {
    const large: Stored[] = [];
    let readBytes = 0;
    this.#unmovedFrom = undefined;
    for await (const batch of this.#database.pagesFrom(from)) {
      if (readBytes >= this.#sizes.stepBytes) {
        this.#unmovedFrom = batch[0]?.[0];
        break;
      }
      large.push(...batch.filter(([, value]) => this.#isLarge(value)));
      readBytes += bytesOf(batch);
    }
    await this.#commit({ pages: await this.#append(large), growth: -bytesOf(large) });
  }
}

/** Snapshots and the scrub read by bucket. If each write has that order, the operating system can read ahead. */
const ascending = <Page>(pages: ReadonlyMap<PageId, Page> | undefined): readonly [PageId, Page][] =>
  [...(pages ?? [])].sort((a, b) => compareIds(a[0], b[0]));

const bytesOf = (values: readonly Stored[]): number => values.reduce((sum, [, value]) => sum + value.length, 0);

/**
 * Puts the page log in front of a database, which it then owns. A database without pointers opens as it is.
 * @throws NarsesError DATA_CORRUPT if the file of a live page is missing or too short, or DISK_FAILED.
 */
export async function openPageLog(database: PointerDatabase, options: PageLogOptions): Promise<PageBackend<PageId>> {
  const log = new PageLog(database, options);
  try {
    await log.load();
  } catch (error) {
    await log.close();
    throw error;
  }
  return log;
}
