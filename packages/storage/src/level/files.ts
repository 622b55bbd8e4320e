/** Lists and verifies the files of a LevelDB database, without LevelDB. */
import { readdirSync, readFileSync } from "node:fs";
import type { NarsesError } from "@narses/core";
import { dataCorrupt, FETCH_STATE } from "../errors.ts";
import { diskFailed, errnoOf, joinPath } from "../files/file-system.ts";
import { Cursor } from "./encoding.ts";
import { readLog } from "./log-file.ts";
import { damageInTable, KEY_SUFFIX_BYTES, valuesIn } from "./table-file.ts";

export interface Table {
  readonly name: string;
  readonly bytes: number;
  /** The table's lowest and highest keys, as {@link keyText} gives them. */
  readonly first: string;
  readonly last: string;
}

/** The fields of a manifest's records that are not a single number (db/version_edit.cc). */
const FIELD = { comparator: 1, compactionPointer: 5, tableRemoved: 6, tableAdded: 7 } as const;

/** Converts a key to a string that sorts as LevelDB sorts the key. */
export const keyText = (key: Uint8Array): string => Buffer.from(key).toString("latin1");

export const isLog = (name: string): boolean => /^\d+\.log$/.test(name);
export const isTable = (name: string): boolean => /^\d+\.ldb$/.test(name);

/** Returns undefined for a missing file. LevelDB removes files at any time while it runs. */
function unlessMissing<T>(path: string, read: (path: string) => T): T | undefined {
  try {
    return read(path);
  } catch (error) {
    if (errnoOf(error) === "ENOENT") return undefined;
    throw diskFailed("reading", path, error);
  }
}

export const namesIn = (directory: string): readonly string[] =>
  unlessMissing(directory, (path) => readdirSync(path)) ?? [];

export const contentOf = (directory: string, name: string): Buffer | undefined =>
  unlessMissing(joinPath(directory, name), (path) => readFileSync(path));

export function fileDamaged(directory: string, name: string, offset: number): NarsesError {
  const file = joinPath(directory, name);
  const what = `${file} is damaged in the part that begins at byte ${offset}`;
  return dataCorrupt(what, FETCH_STATE, { path: directory, file, offset });
}

/** Returns the offset of the damage in a log or a table, or undefined if it is intact. */
export const damageIn = (name: string, content: Buffer): number | undefined =>
  isLog(name) ? readLog(content).damage : damageInTable(content);

/**
 * Verifies a log or a table, and returns its size.
 * @throws NarsesError DATA_CORRUPT with `file` and `offset`, or DISK_FAILED.
 */
export function checkFile(directory: string, name: string): number {
  const content = contentOf(directory, name);
  const offset = content && damageIn(name, content);
  if (offset !== undefined) throw fileDamaged(directory, name, offset);
  return content?.length ?? 0;
}

/**
 * Returns the tables that the manifest lists, newest first. Any other table is unfinished or obsolete.
 * @throws NarsesError DATA_CORRUPT if the manifest or the file CURRENT, which names it, is damaged.
 */
export function liveTables(directory: string): readonly Table[] {
  const name = /^(MANIFEST-\d+)\n$/.exec(contentOf(directory, "CURRENT")?.toString("latin1") ?? "")?.[1];
  const manifest = name === undefined ? undefined : contentOf(directory, name);
  if (name === undefined || manifest === undefined) throw fileDamaged(directory, "CURRENT", 0);
  const { records, damage } = readLog(manifest);
  if (damage !== undefined || records.length === 0) throw fileDamaged(directory, name, damage ?? 0);
  const tables = new Map<number, Table>();
  for (const record of records) applyEdit(tables, new Cursor(record));
  return [...tables].sort(([a], [b]) => b - a).map(([, table]) => table);
}

/** A search of the tables starts again this often if a compaction removes one of them. */
const SEARCHES_MAX = 8;

/** Yields every value that the intact tables hold for a key, however old it is. */
export function* storedValues(directory: string, key: Uint8Array): Generator<Buffer> {
  const text = keyText(key);
  let isComplete = false;
  for (let search = 0; !isComplete && search < SEARCHES_MAX; search++) {
    isComplete = true;
    for (const { name } of liveTables(directory).filter(({ first, last }) => first <= text && text <= last)) {
      const table = contentOf(directory, name);
      if (table === undefined) isComplete = false;
      else if (damageInTable(table) === undefined) yield* valuesIn(table, key);
    }
  }
}

function applyEdit(tables: Map<number, Table>, edit: Cursor): void {
  const readKey = (): string => keyText(edit.bytes().subarray(0, -KEY_SUFFIX_BYTES));
  while (!edit.isAtEnd) {
    const field = edit.varint();
    // A field begins with a name, a level or a counter, none of which matters here.
    if (field === FIELD.comparator) edit.bytes();
    else edit.varint();
    if (field === FIELD.compactionPointer) edit.bytes();
    if (field === FIELD.tableRemoved) tables.delete(edit.varint());
    if (field !== FIELD.tableAdded) continue;
    const number = edit.varint();
    const name = `${String(number).padStart(6, "0")}.ldb`;
    tables.set(number, { name, bytes: edit.varint(), first: readKey(), last: readKey() });
  }
}
