/** Keeps JSON texts under sorted keys, for the data that a gateway stores beside the cluster. */
import { setTimeout as pause } from "node:timers/promises";
import type { NarsesError } from "@narses/core";
import { joinPath } from "../files/file-system.ts";
import { openAfterCrash, openCopy } from "../level/copy.ts";
import { ALL_KEYS, openDatabase, type Change, type Database, type Entry } from "../level/database.ts";
import { salvageFiles } from "../level/salvage.ts";
import { verifiedJson, withChecksum } from "./checksum.ts";

/** The scrub reads one batch of at most 256 KiB in this time. It rests for a day after each pass. */
const SCRUB_STEP_MS = 250;
const SCRUB_REST_MS = 24 * 3_600_000;

/** Every method fails with a `NarsesError` of DATA_CORRUPT, DISK_FAILED or CLOSED. */
export interface RecordStore {
  readonly directory: string;
  /** The damage that the store has found. It then refuses every read and write. */
  readonly damage: NarsesError | undefined;
  get(keys: readonly string[]): Promise<(string | undefined)[]>;
  /** Yields the keys from `gte` to before `lt`, with their texts. A long range may include later writes. */
  entries(range: {
    readonly gte: string;
    readonly lt: string;
    readonly reverse?: boolean;
    readonly limit?: number;
  }): AsyncIterable<readonly [key: string, json: string]>;
  /** Writes atomically, and resolves when the write is durable. An undefined text deletes its key. */
  write(changes: ReadonlyMap<string, string | undefined>): Promise<void>;
  /** Closes this store, and opens its directory again. That repairs a damaged copy. */
  reopen(): Promise<RecordStore>;
  close(): Promise<void>;
}

interface RecordOptions {
  /** The approximate number of files that the store keeps open. The default is 1,000. */
  readonly openFilesMax?: number;
  /**
   * Declares the store a copy of the cluster's data. A damaged copy keeps its intact records, and this function must
   * then write down that any record may be missing. Without it, a damaged store does not open.
   */
  readonly afterLoss?: (intact: RecordStore, damage: string) => Promise<void>;
}

class Records implements RecordStore {
  readonly directory: string;
  damage: NarsesError | undefined;
  readonly #database: Database;
  readonly #options: RecordOptions;
  readonly #closing = new AbortController();

  private constructor(database: Database, options: RecordOptions) {
    this.directory = database.directory;
    this.#database = database;
    this.#options = options;
  }

  static async open(directory: string, options: RecordOptions): Promise<Records> {
    const database = await openDatabase(directory, {
      verifyAll: true,
      settings: { maxOpenFiles: options.openFilesMax ?? 1_000 },
      onDamage: (error) => {
        records.damage ??= error;
      },
    });
    const records: Records = new Records(database, options);
    return records;
  }

  async get(keys: readonly string[]): Promise<(string | undefined)[]> {
    const encoded = keys.map((key) => Buffer.from(key));
    const values = await this.#intact.getMany(encoded);
    return encoded.map((key, index) => {
      const value = values[index];
      return value && this.#jsonOf([key, value]);
    });
  }

  async *entries(range: Parameters<RecordStore["entries"]>[0]): AsyncGenerator<readonly [string, string]> {
    const scan = { ...range, gte: Buffer.from(range.gte), lte: Buffer.from(range.lt), withoutEnd: true };
    for await (const batch of this.#intact.batches(scan))
      for (const entry of batch) yield [Buffer.from(entry[0]).toString(), this.#jsonOf(entry)];
  }

  async write(changes: ReadonlyMap<string, string | undefined>): Promise<void> {
    const encoded = [...changes].map(([text, json]): Change => {
      const key = Buffer.from(text);
      return [key, json === undefined ? undefined : withChecksum(key, json)];
    });
    await this.#intact.write(encoded);
  }

  async reopen(): Promise<RecordStore> {
    await this.close();
    return openScrubbed(this.directory, this.#options, this.damage);
  }

  async close(): Promise<void> {
    if (this.#closing.signal.aborted) return;
    this.#closing.abort();
    // A log that has lost its end looks like an interrupted write, whereas any loss in a table is noticed.
    const noKeys = { gte: ALL_KEYS.lte, lte: ALL_KEYS.lte };
    const mustNoticeLoss = this.#options.afterLoss === undefined && this.damage === undefined;
    if (mustNoticeLoss) await this.#database.compact(noKeys).catch(() => undefined);
    await this.#database.close();
  }

  async dropDamagedRecords(): Promise<void> {
    for await (const batch of this.#database.batches(ALL_KEYS)) {
      const damaged = batch.filter(([key, value]) => verifiedJson(key, value) === undefined);
      if (damaged.length > 0) await this.#database.write(damaged.map(([key]) => [key, undefined]));
    }
  }

  /** Reads all records again and again, because no request would ask for one whose key is damaged. */
  async scrub(): Promise<never> {
    const waiting = { signal: this.#closing.signal, ref: false };
    for (;;) {
      for await (const batch of this.#intact.batches(ALL_KEYS)) {
        for (const entry of batch) this.#jsonOf(entry);
        await pause(SCRUB_STEP_MS, undefined, waiting);
      }
      await pause(SCRUB_REST_MS, undefined, waiting);
    }
  }

  get #intact(): Database {
    if (this.damage !== undefined) throw this.damage;
    return this.#database;
  }

  #jsonOf([key, value]: Entry): string {
    const json = verifiedJson(key, value);
    if (json === undefined) throw this.#database.damaged(`a record in ${this.directory} does not match its checksum`);
    return json;
  }
}

async function openScrubbed(directory: string, options: RecordOptions, found?: NarsesError): Promise<RecordStore> {
  const { afterLoss } = options;
  const open = (): Promise<Records> => Records.open(directory, options);
  const repair = async (damage: string): Promise<void> => {
    await salvageFiles(directory, joinPath(directory, "damaged-files"));
    const intact = await open();
    try {
      await intact.dropDamagedRecords();
      await afterLoss?.(intact, damage);
    } finally {
      await intact.close();
    }
  };
  const records = await (afterLoss ? openCopy({ directory, open, repair }, found) : openAfterCrash(directory, open));
  records.scrub().catch(() => undefined); // It ends when the store closes, or when `damage` is set.
  return records;
}

/**
 * Opens or creates a store of JSON texts in a directory of its own. It notices damage as a replica's stores do.
 * @throws NarsesError DATA_CORRUPT, DATA_DIR_LOCKED or DISK_FAILED.
 * @example
 * const records = await openRecords("state/orders");
 * await records.write(new Map([["order/1", JSON.stringify({ paid: true })]]));
 */
export function openRecords(directory: string, options: RecordOptions = {}): Promise<RecordStore> {
  return openScrubbed(directory, options);
}
