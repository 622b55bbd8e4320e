/**
 * Remembers that a database was written only under the rules of `database.ts`. LevelDB begins a new manifest whenever
 * it is opened, so a mark that names the manifest becomes void when an earlier release has opened it.
 */
import { rmSync } from "node:fs";
import { replaceFile } from "../files/durable.ts";
import { attempt, joinPath } from "../files/file-system.ts";
import { contentOf } from "../level/files.ts";
import { manifestName } from "../level/manifest.ts";

const MARK = "CORRECTED";

/** Returns whether deleted keys may have come back in a closed database. */
export function mayHaveReturnedKeys(directory: string): boolean {
  const manifest = manifestName(directory);
  return manifest !== undefined && contentOf(directory, MARK)?.toString() !== manifest;
}

/** The database must be open. */
export function markCorrected(directory: string): void {
  const path = joinPath(directory, MARK);
  attempt("writing", path, () => replaceFile(path, manifestName(directory) ?? ""));
}

export function forgetCorrection(directory: string): void {
  rmSync(joinPath(directory, MARK), { force: true });
}
