/**
 * Stores evidence of misbehaviour as files, normally in `data/evidence` of a replica's home. The files survive
 * restarts, and are never changed or deleted.
 */
import { open, readdir, readFile, rename, stat } from "node:fs/promises";
import { join } from "node:path";
import { makeSyncedDirectory, nodeFileSystem } from "@narses/storage";
import type { EvidenceStore } from "@narses/runtime";
import { EVIDENCE_BYTES_MAX, EVIDENCE_FILES_MAX } from "../limits.ts";

/** Returns the store. The directory is created when the first evidence arrives. */
export function evidenceDirectory(directory: string): EvidenceStore {
  const names = async (): Promise<readonly string[]> => {
    const all = await readdir(directory).catch((error: NodeJS.ErrnoException): string[] => {
      if (error.code === "ENOENT") return [];
      throw error;
    });
    return all.filter((name) => name.endsWith(".evidence")).sort();
  };
  return {
    names,
    // Only names from the directory's listing are read, so a name cannot escape the directory.
    read: async (name) => ((await names()).includes(name) ? readFile(join(directory, name)) : undefined),
    async put(name, bytes) {
      makeSyncedDirectory(directory);
      const held = await names();
      const path = join(directory, name);
      if (held.includes(name)) return path;
      if (held.length >= EVIDENCE_FILES_MAX) return undefined;
      let used = 0;
      for (const other of held) used += (await stat(join(directory, other))).size;
      if (used + bytes.length > EVIDENCE_BYTES_MAX) return undefined;
      const unfinished = `${path}.part`;
      const file = await open(unfinished, "w", 0o644);
      try {
        await file.writeFile(bytes);
        await file.sync();
      } finally {
        await file.close();
      }
      await rename(unfinished, path);
      nodeFileSystem.syncDirectory(directory);
      return path;
    },
  };
}
