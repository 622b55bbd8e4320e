/** Writes small files, such as a cluster file, so that they survive a power cut. System errors pass through. */
import { mkdirSync, realpathSync, renameSync, statSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { nodeFileSystem } from "./node-file-system.ts";

/**
 * Replaces a file atomically, so that neither a reader nor a crash sees half of it. It is durable on return.
 * @example replaceFile("registrations.json", JSON.stringify(registrations), 0o600);
 */
export function replaceFile(path: string, content: string | Uint8Array, mode = 0o666): void {
  writeFileSync(`${path}.new`, content, { flush: true, mode });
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
  const first = mkdirSync(resolve(path), { recursive: true });
  if (first === undefined) return;
  for (let made = resolve(path); made.length >= first.length; made = dirname(made)) {
    nodeFileSystem.syncDirectory(dirname(made));
  }
}
