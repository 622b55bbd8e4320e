/** Writes an up-to-date cluster file for a user. */
import { statSync } from "node:fs";
import type { ClusterConfig } from "@narses/core";
import { jsonText, writeClusterFile } from "@narses/host";
import { writeSynced } from "@narses/storage";
import type { CommandContext } from "../context.ts";

export function noteLinkFiles(path: string, linkFiles: readonly string[], output: CommandContext["output"]): void {
  if (linkFiles.length === 0) return;
  output.note(`the latest links do not fit into ${path}, so always copy it together with ${linkFiles.join(", ")}`);
}

/** Writes the file in place. A pipe or a device can have no files beside it, so it gets all the links. */
export function saveClusterFile(path: string, file: ClusterConfig, output: CommandContext["output"]): void {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() === false) writeSynced(path, jsonText(file));
  else noteLinkFiles(path, writeClusterFile(path, file, writeSynced), output);
}
