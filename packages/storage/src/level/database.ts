/**
 * The one way in which a store uses LevelDB. Its rules avoid the known faults of LevelDB 1.20:
 * - A file is verified before LevelDB reads it.
 * - No snapshot of LevelDB is open during a write, because a compaction could then bring a deleted key back. Every
 *   iterator and every asynchronous read has such a snapshot, so those reads and the writes take turns.
 * - Every write is synced, and none follows a failed one, because LevelDB drops what follows a torn record.
 */
import { setImmediate as yieldToEventLoop } from "node:timers/promises";
import type { NarsesError } from "@narses/core";
import type { OpenOptions } from "classic-level";
import { dataCorrupt, FETCH_STATE, isDamage } from "../errors.ts";
import { LevelGuard, type GuardOptions } from "./guard.ts";
import { limitMappings } from "./mappings.ts";
import { openLevel, plain, refuseOpenDatabase, type Level } from "./open.ts";
import { dropTornManifest } from "./torn-append.ts";

/** A write yields to the event loop each time it has added this many entries to its batch. */
const ENTRIES_PER_TURN = 256;
const READ_BATCH_ENTRIES = 1_024;
const READ_BATCH_BYTES = 256 << 10;
const NOTHING = new Uint8Array(0);

export type Entry = readonly [key: Uint8Array, value: Uint8Array];
/** An undefined value deletes the key. */
export type Change = readonly [key: Uint8Array, value: Uint8Array | undefined];

/**
 * Makes an entry of a scanned batch. A whole batch may survive a young collection. V8 would then put all later arrays
 * of the same literal into the old generation, where they keep their bytes alive. It does not track `Array.of` that way.
 */
export const pairOf = <Key, Value>(key: Key, value: Value): readonly [Key, Value] =>
  Array.of<Key | Value>(key, value) as [Key, Value];

/** Both ends belong to the range. */
export interface KeyRange {
  readonly gte: Uint8Array;
  readonly lte: Uint8Array;
}

/** No store has a key as high as the end of this range. */
export const ALL_KEYS: KeyRange = { gte: Uint8Array.of(0), lte: Uint8Array.of(0xff) };

interface Scan extends KeyRange {
  readonly withoutEnd?: boolean;
  readonly reverse?: boolean;
  readonly limit?: number;
  /** If false, each entry has an empty value. */
  readonly values?: boolean;
}

export interface DatabaseOptions extends Partial<GuardOptions> {
  readonly settings?: OpenOptions;
  /** If true, a missing database counts as lost. */
  readonly mustExist?: boolean | undefined;
  /** If true, all tables are verified before opening, and not only the newest. */
  readonly verifyAll?: boolean | undefined;
}

/** Every method fails with a `NarsesError` of DATA_CORRUPT, DISK_FAILED or CLOSED. */
export class Database {
  readonly directory: string;
  readonly #level: Level;
  readonly #guard: LevelGuard;
  /** These resolve when the last write, and when all reads and writes so far, have ended. They never reject. */
  #written: Promise<void> = Promise.resolve();
  #idle: Promise<void> = Promise.resolve();
  /** The write that waits for its turn. Later writes join it, and share its sync. */
  #waiting: { readonly parts: Iterable<Change>[]; readonly done: Promise<void> } | undefined;
  #failedWrite: NarsesError | undefined;

  constructor(level: Level, guard: LevelGuard) {
    this.directory = level.location;
    this.#level = level;
    this.#guard = guard;
  }

  /** Reads a value at once. This takes no snapshot, so it need not wait for a write. */
  get(key: Uint8Array): Uint8Array | undefined {
    try {
      this.#guard.beforeRead(key);
      return plain(this.#level.getSync(key));
    } catch (error) {
      throw this.failed("reading", error);
    }
  }

  /** Reads values without blocking the event loop. */
  getMany(keys: Uint8Array[]): Promise<(Uint8Array | undefined)[]> {
    return this.#read(async () => {
      for (const key of keys) this.#guard.beforeRead(key);
      return (await this.#level.getMany(keys)).map(plain);
    });
  }

  /** Yields the entries of a range in batches. Each batch sees the writes that were made before it was asked for. */
  async *batches(scan: Scan): AsyncGenerator<Entry[]> {
    const { gte, lte, withoutEnd = false, reverse = false, limit = Infinity, values = true } = scan;
    const end = withoutEnd ? { lt: lte } : { lte };
    let last: Uint8Array | undefined;
    for (let left = limit; left > 0;) {
      const isFirst = last === undefined;
      const rest = last && (reverse ? { gte, lt: last } : { gt: last, ...end });
      const options = { ...(rest ?? { gte, ...end }), reverse, values, highWaterMarkBytes: READ_BATCH_BYTES };
      const entries: Entry[] = await this.#read(async () => {
        if (isFirst) this.#guard.beforeRead(gte, lte);
        const iterator = this.#level.iterator(options);
        return iterator.nextv(Math.min(left, READ_BATCH_ENTRIES)).finally(() => iterator.close());
      });
      const next = entries.at(-1)?.[0];
      if (next === undefined) return;
      last = next;
      left -= entries.length;
      yield entries.map(([key, value]) => pairOf(key, plain(value) ?? NOTHING));
    }
  }

  async *entries(scan: Scan): AsyncGenerator<Entry> {
    for await (const batch of this.batches(scan)) yield* batch;
  }

  /** Returns the highest key. It is in the newest tables of a store that appends, and opening has verified those. */
  lastKey(): Promise<Uint8Array | undefined> {
    return this.#read(async () => (await this.#level.keys({ reverse: true, limit: 1 }).all())[0]);
  }

  /** Writes atomically, and resolves when the write is durable. `changes` is read when the write has its turn. */
  write(changes: Iterable<Change>): Promise<void> {
    if (this.#waiting === undefined) {
      const parts: Iterable<Change>[] = [];
      const done = this.#idle.then(() => this.#commit(parts));
      this.#waiting = { parts, done };
      this.#written = done.catch(() => undefined);
      this.#idle = this.#written;
    }
    this.#waiting.parts.push(changes);
    return this.#waiting.done;
  }

  /** Moves the log into a table, and frees the space of what was deleted or replaced in the range. */
  async compact({ gte, lte }: KeyRange): Promise<void> {
    try {
      this.#guard.beforeRead(gte, lte);
      await this.#level.compactRange(gte, lte);
    } catch (error) {
      throw this.failed("compacting", error);
    }
  }

  bytesBetween(from: Uint8Array, to: Uint8Array): Promise<number> {
    return this.#level.approximateSize(from, to);
  }

  storedBytes(): number {
    return this.#guard.storedBytes();
  }

  /** Translates an error, and reports it to `onDamage` if it means damage. */
  failed(operation: string, error: unknown): NarsesError {
    return this.#guard.failed(operation, error);
  }

  /** Reports damage that the store on top has found in a value. */
  damaged(what: string): NarsesError {
    return this.failed("reading", dataCorrupt(what, FETCH_STATE, { path: this.directory }));
  }

  async close(): Promise<void> {
    await this.#idle;
    await this.#level.close();
    this.#guard.afterClose();
  }

  #read<T>(read: () => Promise<T>): Promise<T> {
    const done = this.#written.then(read).catch((error: unknown) => Promise.reject(this.failed("reading", error)));
    this.#idle = Promise.allSettled([this.#idle, done]).then(() => undefined);
    return done;
  }

  async #commit(parts: readonly Iterable<Change>[]): Promise<void> {
    this.#waiting = undefined;
    if (this.#failedWrite !== undefined) throw this.#failedWrite;
    try {
      // A chained batch holds its native memory until the garbage collector finds it, so only a long write uses one.
      let chained: ReturnType<Level["batch"]> | undefined;
      const changes: Change[] = [];
      let bytes = 0;
      for (const part of parts) {
        for (const change of part) {
          bytes += change[1]?.length ?? 0;
          if (changes.push(change) < ENTRIES_PER_TURN || Array.isArray(part)) continue;
          chained = chain(chained ?? this.#level.batch(), changes.splice(0));
          await yieldToEventLoop();
        }
      }
      await limitMappings(bytes);
      if (chained === undefined) await this.#level.batch(changes.map(operationOf), { sync: true });
      else await chain(chained, changes).write({ sync: true });
    } catch (error) {
      this.#failedWrite = this.failed("writing", error);
      throw this.#failedWrite;
    }
  }
}

type Operation = { type: "del"; key: Uint8Array } | { type: "put"; key: Uint8Array; value: Uint8Array };

const operationOf = ([key, value]: Change): Operation =>
  value === undefined ? { type: "del", key } : { type: "put", key, value };

function chain(batch: ReturnType<Level["batch"]>, changes: readonly Change[]): ReturnType<Level["batch"]> {
  for (const [key, value] of changes) {
    if (value === undefined) batch.del(key);
    else batch.put(key, value);
  }
  return batch;
}

/** A busy store reads from all of its tables all the time, and waits while one of them is verified. */
const CHECKED_BYTES_PER_SECOND = 8 << 20;

/**
 * Opens or creates a database. It leaves a damaged one as it is.
 * @throws NarsesError DATA_CORRUPT, DATA_DIR_LOCKED or DISK_FAILED.
 */
export async function openDatabase(directory: string, options: DatabaseOptions = {}): Promise<Database> {
  const { onDamage, bytesPerSecond = CHECKED_BYTES_PER_SECOND, settings = {}, mustExist, verifyAll = false } = options;
  try {
    const guard = new LevelGuard(directory, { onDamage, bytesPerSecond });
    guard.beforeOpen(verifyAll);
    await limitMappings(guard.tableBytes);
    return new Database(await openLevel(directory, settings, mustExist), guard);
  } catch (error) {
    if (!isDamage(error)) throw error;
    // The files of a database that another process is changing can look damaged.
    await refuseOpenDatabase(directory);
    if (dropTornManifest(directory)) return openDatabase(directory, options);
    throw error;
  }
}
