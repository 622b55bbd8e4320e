/** Writes small files, such as a cluster file, so that they survive a power cut. System errors pass through. */
import {
  closeSync,
  fchmodSync,
  fchownSync,
  fsyncSync,
  lstatSync,
  openSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname } from "node:path";
import { makeDirectory, nodeFileSystem } from "./node-file-system.ts";

const PUBLIC = 0o666;

/** Keeps the file usable for those who used `path`, whichever user writes it and whatever the umask is. */
function inheritAccess(file: number, path: string, mode: number): void {
  const old = lstatSync(path, { throwIfNoEntry: false });
  try {
    if (old?.isFile() === true) {
      fchmodSync(file, old.mode & mode);
      fchownSync(file, process.geteuid?.() === 0 ? old.uid : -1, old.gid);
    } else if (mode === PUBLIC && process.geteuid?.() === 0) {
      const { uid, gid } = statSync(dirname(path));
      if (uid !== 0) fchownSync(file, uid, gid);
    }
  } catch {
    // Some file systems have no owners, and a user may not belong to the old group.
  }
}

/**
 * Replaces a file atomically, so that neither a reader nor a crash sees half of it. It is durable on return.
 * The file keeps its owner, and its permissions as far as `mode` allows them.
 * @example replaceFile("registrations.json", JSON.stringify(registrations), 0o600);
 */
export function replaceFile(path: string, content: string | Uint8Array, mode: number = PUBLIC): void {
  // A leftover may belong to another user, or be a link to somebody else's file.
  rmSync(`${path}.new`, { force: true });
  const file = openSync(`${path}.new`, "wx", mode);
  try {
    inheritAccess(file, path, mode);
    writeFileSync(file, content);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
  renameSync(`${path}.new`, path);
  nodeFileSystem.syncDirectory(dirname(path));
}

/** Writes a file in place, for a path that a user has named. A regular file is durable on return. */
export function writeSynced(path: string, content: string): void {
  const isFile = statSync(path, { throwIfNoEntry: false })?.isFile() ?? true;
  writeFileSync(path, content, { flush: isFile });
  if (isFile) nodeFileSystem.syncDirectory(dirname(realpathSync(path)));
}

/** Creates a directory and its missing parents. Their names are durable on return. */
export function makeSyncedDirectory(path: string): void {
  makeDirectory(path, 0o777);
}
