/** Reads the files that a package manager keeps in the user's project. */
import { readJsonFile } from "@narses/storage/input-file";

/** A larger package.json or lock file counts as missing. */
const PROJECT_FILE_BYTES_MAX = 64 << 20;

/** Returns undefined if the file is missing or damaged. */
export function readProjectFile(path: string): unknown {
  try {
    return readJsonFile(path, PROJECT_FILE_BYTES_MAX);
  } catch {
    return undefined;
  }
}
