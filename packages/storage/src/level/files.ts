/** Lists and verifies the files of a LevelDB database, without LevelDB. */
import { closeSync, fstatSync, openSync, readdirSync, readFileSync, readSync } from "node:fs";
import type { NarsesError } from "@narses/core";
import { dataCorrupt, FETCH_STATE } from "../errors.ts";
import { diskFailed, errnoOf, isUnreadable, joinPath } from "../files/file-system.ts";
import { readLog } from "./log-file.ts";
import { damageInTable } from "./table-file.ts";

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

/** Returns whether a directory has a table, or a log that is not empty. */
export const hasWrites = (directory: string): boolean =>
  namesIn(directory).some((name) => isTable(name) || (isLog(name) && partOf(directory, name, 0, 1)?.length !== 0));

const SECTOR_BYTES = 4_096;
/** No checksum fits these bytes. Zeros would pass for a write that a power cut has torn. */
const UNREADABLE = 0xff;

/** Reads up to `bytesMax` bytes from `from` on. A sector that the disk cannot read comes back as damaged bytes. */
export function partOf(directory: string, name: string, from: number, bytesMax: number): Buffer | undefined {
  return unlessMissing(joinPath(directory, name), (path) => {
    const file = openSync(path, "r");
    try {
      const part = Buffer.alloc(Math.max(0, Math.min(bytesMax, fstatSync(file).size - from)), UNREADABLE);
      for (let at = 0; at < part.length; at += SECTOR_BYTES) {
        try {
          readSync(file, part, at, Math.min(SECTOR_BYTES, part.length - at), from + at);
        } catch (error) {
          if (!isUnreadable(error)) throw error;
        }
      }
      return part;
    } finally {
      closeSync(file);
    }
  });
}

export const contentOf = (directory: string, name: string): Buffer | undefined =>
  unlessMissing(joinPath(directory, name), (path) => {
    try {
      return readFileSync(path);
    } catch (error) {
      if (!isUnreadable(error)) throw error;
      return partOf(directory, name, 0, Infinity);
    }
  });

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
