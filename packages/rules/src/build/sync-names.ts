/** Makes the files of a build survive a power cut. A cluster may approve their hash right afterwards. */
import { closeSync, fsyncSync, openSync } from "node:fs";
import { dirname } from "node:path";

/** Syncs `folder`, and the parent of each folder that `mkdirSync` has made, from `firstMade` on. Both are absolute. */
export function syncNames(folder: string, firstMade: string | undefined): void {
  if (process.platform === "win32") return; // Windows cannot open a directory.
  const descriptor = openSync(folder, "r");
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
  if (firstMade !== undefined && folder.length >= firstMade.length) syncNames(dirname(folder), firstMade);
}
