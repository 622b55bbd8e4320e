/** Loads a folder of rules files as one application. */
import { accessSync, constants, readdirSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { combineRules, NarsesError, RulesFolder, type Application } from "@narses/core";
import { StoredFile } from "./file.ts";

const FILE_NAME = /^v([1-9]\d{0,9})\.cjs$/;
/** A larger file in a folder of rules counts as unreadable. */
const FILE_BYTES_MAX = 256 * 2 ** 20;
/**
 * The newest files are read at once, up to this size together, because a program may remove its folder after it has
 * loaded it. Older files are read when somebody needs them.
 */
const HELD_BYTES_MAX = 8 * 2 ** 20;

export const versionIn = (name: string): number => Number(FILE_NAME.exec(name)?.[1] ?? 0);

/** Returns a function that lists the readable files, oldest first. A file that has not changed stays the same object. */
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
  return () => {
    let newerBytes = 0;
    function entryOf(name: string): readonly (readonly [string, StoredFile])[] {
      const path = join(folder, name);
      const stats = statSync(path);
      if (!stats.isFile() || stats.size > FILE_BYTES_MAX) return [];
      const isHeld = newerBytes === 0 || newerBytes + stats.size <= HELD_BYTES_MAX;
      newerBytes += stats.size;
      const stamp = [name, stats.ino, stats.size, stats.mtimeMs, stats.ctimeMs].join();
      const known = byStamp.get(stamp);
      if (known !== undefined) return [[stamp, known]];
      accessSync(path, constants.R_OK);
      return [[stamp, new StoredFile(path, versionIn(name), isHeld ? readFileSync(path) : undefined, all)]];
    }
    const entries = attempt(names)
      .filter((name) => FILE_NAME.test(name))
      .sort((a, b) => versionIn(b) - versionIn(a))
      .flatMap((name) => attempt(() => entryOf(name)));
    // The files that are held still work if the folder is gone.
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
