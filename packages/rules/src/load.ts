/** Loads a folder of rules files as one application. */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { NarsesError, type Application } from "@narses/core";
import { combineRules, RulesFolder } from "@narses/core/internal";
import { StoredFile } from "./file.ts";

const FILE_NAME = /^v([1-9]\d{0,9})\.cjs$/;
/** A larger file in a folder of rules counts as unreadable. */
const FILE_BYTES_MAX = 256 * 2 ** 20;

/** Returns a function that lists the readable files, oldest first. It reads only those that have changed. */
function readerOf(
  folder: string,
  names: () => readonly string[],
  onError: (error: Error) => void,
): () => readonly StoredFile[] {
  let byStamp = new Map<string, StoredFile>();
  const all = (): readonly StoredFile[] => [...byStamp.values()].sort((a, b) => a.version - b.version);
  function attempt<T>(read: () => readonly T[]): readonly T[] {
    try {
      return read();
    } catch (error) {
      onError(error as Error);
      return [];
    }
  }
  function entryOf(name: string): readonly (readonly [string, StoredFile])[] {
    const version = FILE_NAME.exec(name)?.[1];
    if (version === undefined) return [];
    const path = join(folder, name);
    const stats = statSync(path);
    if (!stats.isFile() || stats.size > FILE_BYTES_MAX) return [];
    const stamp = [name, stats.ino, stats.size, stats.mtimeMs, stats.ctimeMs].join();
    return [[stamp, byStamp.get(stamp) ?? new StoredFile(path, Number(version), readFileSync(path), all)]];
  }
  return () => {
    const entries = attempt(names).flatMap((name) => attempt(() => entryOf(name)));
    // A program may remove its folder after it has loaded it.
    if (entries.length > 0) byStamp = new Map(entries);
    return all();
  };
}

/**
 * Loads the rules files that `narses build` has written into a folder, and returns them as one application. It runs
 * each operation with the file of the version in force. Pass the type of your source to keep its types.
 *
 * It finds files that arrive later, and runs a file only when it is needed. A test may pass the path of one file
 * instead, to get only that version.
 *
 * The files are code, and run with the rights of this process. Load only those that you have installed yourself.
 *
 * @throws NarsesError APP_VERSION if the folder has no rules file.
 * @example
 * const rules = await loadRules<typeof app>("rules");
 * const { homes } = await createCluster("cluster", { app: rules });
 * const replicas = await Promise.all(homes.map((home) => startReplica({ home, app: rules })));
 */
export async function loadRules<App extends Application = Application>(folder: string | URL): Promise<App> {
  const path = typeof folder === "string" ? resolve(folder) : fileURLToPath(folder);
  let reason = "`narses build` writes them";
  const note = (error: NodeJS.ErrnoException): void => {
    if (error.code !== "ENOENT" && error.code !== "ENOTDIR") reason = error.message;
  };
  const rules = FILE_NAME.test(basename(path))
    ? new RulesFolder(
        dirname(path),
        readerOf(dirname(path), () => [basename(path)], note),
      )
    : new RulesFolder(
        path,
        readerOf(path, () => readdirSync(path), note),
      );
  if (rules.files.length === 0)
    throw new NarsesError("APP_VERSION", `${path} contains no rules files; ${reason}`, { path });
  return combineRules(rules) as App;
}
