/**
 * Removes the last record of a log or a manifest, if a power cut has torn it. Any of its sectors may then hold zeros.
 * Each record is synced before the next one begins, so a bad record that another one follows is damage, and stays.
 */
import { truncateSync } from "node:fs";
import { attempt, joinPath } from "../files/file-system.ts";
import { contentOf, isLog, namesIn } from "./files.ts";
import { tornFrom } from "./log-file.ts";
import { manifestName } from "./manifest.ts";

function dropTornRecord(directory: string, name: string | undefined): boolean {
  if (name === undefined) return false;
  const content = contentOf(directory, name);
  const length = content && tornFrom(content);
  if (length === undefined) return false;
  const path = joinPath(directory, name);
  attempt("truncation", path, () => truncateSync(path, length));
  return true;
}

/** Returns whether the manifest of a closed database had a torn record. LevelDB refuses such a manifest. */
export const dropTornManifest = (directory: string): boolean => dropTornRecord(directory, manifestName(directory));

/**
 * Returns whether the newest log of a closed database had a torn record. A damaged value that is full of zeros looks
 * the same, so this suits only a store of texts, or one that can fetch its last write again.
 */
export function dropTornLog(directory: string): boolean {
  const logs = namesIn(directory).filter(isLog);
  return dropTornRecord(directory, logs.sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10)).at(-1));
}
