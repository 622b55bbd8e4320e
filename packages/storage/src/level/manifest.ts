/**
 * Follows the manifest of a LevelDB database, which lists its tables. The manifest grows for as long as the database is
 * open, so each record is read once, and in small steps.
 */
import { statSync } from "node:fs";
import { joinPath } from "../files/file-system.ts";
import { Cursor } from "./encoding.ts";
import { contentOf, fileDamaged, hasWrites, keyText, partOf } from "./files.ts";
import { BLOCK_BYTES, readLog } from "./log-file.ts";
import { KEY_SUFFIX_BYTES } from "./table-file.ts";

export interface Table {
  readonly name: string;
  readonly bytes: number;
  /** The table's lowest and highest keys, as {@link keyText} gives them. */
  readonly first: string;
  readonly last: string;
}

/** The fields of a manifest's records that matter here, or that are not a single number (db/version_edit.cc). */
const FIELD = { comparator: 1, log: 2, nextFile: 3, compactionPointer: 5, tableRemoved: 6, tableAdded: 7 } as const;
const STEP_BYTES = 4 * BLOCK_BYTES;

const numbered = (number: number, ending: string): string => `${String(number).padStart(6, "0")}.${ending}`;

/** Returns undefined if the file CURRENT, which names the manifest, is missing or damaged. */
export const manifestName = (directory: string): string | undefined =>
  /^(MANIFEST-\d+)\n$/.exec(contentOf(directory, "CURRENT")?.toString("latin1") ?? "")?.[1];

/** LevelDB does not sync its first manifest, so a power cut during the creation of a database can leave it empty. */
export const isHalfCreated = (directory: string): boolean =>
  manifestName(directory) === "MANIFEST-000001" && !hasWrites(directory);

export class Manifest {
  readonly #directory: string;
  readonly #tables = new Map<number, Table>();
  #name: string | undefined;
  /** The offset after the last record that was applied. */
  #end = 0;
  #log = 0;
  #hasCounters = false;
  #tableBytes = 0;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** The tables as of the last read, newest first. Any other table is unfinished or obsolete. */
  get tables(): readonly Table[] {
    return [...this.#tables].sort(([a], [b]) => b - a).map(([, table]) => table);
  }

  /** The oldest log whose writes are in no table yet. A database that was never opened has none. */
  get log(): string | undefined {
    return this.#log === 0 ? undefined : numbered(this.#log, "log");
  }

  /** LevelDB refuses a manifest without its counters, which usually come in the second record. */
  get hasCounters(): boolean {
    return this.#hasCounters;
  }

  /** The size of the tables and of the log, as of the last read. */
  get bytes(): number {
    const log = statSync(joinPath(this.#directory, numbered(this.#log, "log")), { throwIfNoEntry: false });
    return this.#tableBytes + (log?.size ?? 0);
  }

  /** @throws the errors of {@link steps}. */
  readOn(): this {
    for (const _bytes of this.steps());
    return this;
  }

  /**
   * Applies the records that were appended since the last read, and yields the bytes of each step.
   * @throws NarsesError DATA_CORRUPT if the manifest or the file CURRENT, which names it, is damaged.
   */
  *steps(): Generator<number> {
    const directory = this.#directory;
    const name = manifestName(directory);
    if (name === undefined) throw fileDamaged(directory, "CURRENT", 0);
    if (name !== this.#name) {
      this.#tables.clear();
      this.#tableBytes = 0;
      this.#name = name;
      this.#end = 0;
      this.#hasCounters = false;
    }
    for (let bytesMax = STEP_BYTES, isLast = false; !isLast;) {
      const from = this.#end - (this.#end % BLOCK_BYTES);
      const part = partOf(directory, name, from, bytesMax);
      if (part === undefined) throw fileDamaged(directory, "CURRENT", 0);
      const { records, damage, end } = readLog(part, this.#end - from);
      if (damage !== undefined) throw fileDamaged(directory, name, from + damage);
      for (const record of records) this.#apply(new Cursor(record));
      this.#end = from + end;
      isLast = part.length < bytesMax;
      // A record can be longer than a step.
      bytesMax = records.length > 0 ? STEP_BYTES : 2 * bytesMax;
      yield part.length;
    }
    if (this.#end === 0) throw fileDamaged(directory, name, 0);
  }

  #apply(edit: Cursor): void {
    const readKey = (): string => keyText(edit.bytes().subarray(0, -KEY_SUFFIX_BYTES));
    while (!edit.isAtEnd) {
      const field = edit.varint();
      // A field begins with a name, a level or a counter.
      if (field === FIELD.comparator) edit.bytes();
      else if (field === FIELD.log) this.#log = edit.varint();
      else edit.varint();
      if (field === FIELD.nextFile) this.#hasCounters = true;
      if (field === FIELD.compactionPointer) edit.bytes();
      if (field === FIELD.tableRemoved) this.#remove(edit.varint());
      if (field !== FIELD.tableAdded) continue;
      const number = edit.varint();
      const name = numbered(number, "ldb");
      const table = { name, bytes: edit.varint(), first: readKey(), last: readKey() };
      this.#remove(number);
      this.#tables.set(number, table);
      this.#tableBytes += table.bytes;
    }
  }

  #remove(number: number): void {
    this.#tableBytes -= this.#tables.get(number)?.bytes ?? 0;
    this.#tables.delete(number);
  }
}

/** Reads a whole manifest, and returns its tables. @throws the errors of {@link Manifest.steps}. */
export const liveTables = (directory: string): readonly Table[] => new Manifest(directory).readOn().tables;
