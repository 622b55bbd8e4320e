/** Loads a folder of rules files as one application. */
import { readdir, readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { NarsesError, toHex, versionOf, type Application } from "@narses/core";
import { combineRules, rulesFileName, type RulesFile } from "@narses/core/internal";
import { sha256 } from "@narses/crypto";
import { evaluateRules } from "./evaluate.ts";

const FILE_NAME = /^v([1-9]\d{0,9})\.cjs$/;

/** Returns the versions that have a file in the folder, oldest first. A missing folder has none. */
export async function versionsIn(folder: string): Promise<readonly number[]> {
  const names = await readdir(folder).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT" || error.code === "ENOTDIR") return [];
    throw error;
  });
  return names
    .flatMap((name) => FILE_NAME.exec(name)?.[1] ?? [])
    .map(Number)
    .sort((a, b) => a - b);
}

async function loadFile(folder: string, version: number): Promise<RulesFile> {
  const path = join(folder, rulesFileName(version));
  const bytes = await readFile(path);
  const app = evaluateRules(bytes.toString("utf8"), path);
  if (versionOf(app) === version) return { path, hash: toHex(sha256(bytes)), app };
  const problem = `${path} holds version ${versionOf(app)} of the rules; give it the name ${rulesFileName(versionOf(app))}`;
  throw new NarsesError("APP_VERSION", problem, { path });
}

/**
 * Loads the rules files that `narses build` has written into a folder, and returns them as one application. It runs
 * each operation with the file of the version in force. Pass the type of your source to keep its types.
 *
 * The files are code, and run with the rights of this process. Load only those that you have installed yourself.
 *
 * @throws NarsesError APP_VERSION if the folder has no rules file, or if one of them cannot be loaded.
 * @example
 * const rules = await loadRules<typeof app>("rules");
 * const { homes } = await createCluster("cluster", { app: rules });
 * const replicas = await Promise.all(homes.map((home) => startReplica({ home, app: rules })));
 */
export async function loadRules<App extends Application = Application>(folder: string | URL): Promise<App> {
  const path = typeof folder === "string" ? resolve(folder) : fileURLToPath(folder);
  const versions = await versionsIn(path);
  if (versions.length === 0)
    throw new NarsesError("APP_VERSION", `${path} contains no rules files; \`narses build\` writes them`, {
      path,
    });
  return combineRules(await Promise.all(versions.map((version) => loadFile(path, version)))) as App;
}
