/**
 * Makes a damaged database safe to open, with everything in it that is still intact. The store on top then finds out
 * which of its values are missing.
 *
 * Each damaged file is replaced by a log of its intact writes. If a table or the manifest was damaged, LevelDB then
 * rebuilds the database from the logs and tables, which rewrites all of it.
 */
import { existsSync, linkSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { setImmediate as yieldToEventLoop } from "node:timers/promises";
import { NarsesError } from "@narses/core";
import { dataCorrupt, FETCH_STATE, isDamage } from "../errors.ts";
import { makeSyncedDirectory, replaceFile } from "../files/durable.ts";
import { joinPath } from "../files/file-system.ts";
import { freeBytesOf } from "../files/free-bytes.ts";
import { nodeFileSystem } from "../files/node-file-system.ts";
import { forgetCorrection } from "../migrate/corrected-mark.ts";
import { contentOf, damageIn, isLog, isTable, namesIn } from "./files.ts";
import { Manifest } from "./manifest.ts";
import { encodeLog, readLog } from "./log-file.ts";
import { levelFailed, loadDatabase, openLevel } from "./open.ts";
import { intactRecords } from "./table-file.ts";

/** This file exists during a rebuild. Until the rebuild has ended, LevelDB could return outdated values. */
const REBUILDING = "REBUILDING";
const MIB = 1 << 20;
/** No store has a key as high as this one. */
const LAST_KEY = Uint8Array.of(0xff);

/** @throws NarsesError DATA_CORRUPT if a crash has interrupted a rebuild. */
export function refuseHalfRebuilt(directory: string, names: readonly string[]): void {
  if (!names.includes(REBUILDING)) return;
  throw dataCorrupt(`the repair of database ${directory} was interrupted`, FETCH_STATE, { path: directory });
}

/**
 * Salvages a closed database. It can be repeated after a crash at any point. The damaged files of the latest salvage
 * are kept in the directory `aside`.
 * @throws NarsesError DISK_FAILED.
 */
export async function salvageFiles(directory: string, aside: string = `${directory}.damaged`): Promise<void> {
  try {
    await salvage(directory, aside);
  } catch (error) {
    throw levelFailed("the repair", directory, error);
  }
}

async function salvage(directory: string, aside: string): Promise<void> {
  const names = namesIn(directory);
  const files = names.filter((name) => isLog(name) || isTable(name));
  const damaged: string[] = [];
  for (const name of files) {
    const content = contentOf(directory, name);
    if (content !== undefined && damageIn(name, content) !== undefined) damaged.push(name);
    await yieldToEventLoop();
  }
  const isResumed = names.includes(REBUILDING);
  const intact = new Set(files.filter((name) => !damaged.includes(name)));
  const mustRebuild = isResumed || !hasItsFiles(directory, intact, files);
  const replaced = mustRebuild ? damaged : damaged.filter(isLog);
  if (names.length === 0 || (!mustRebuild && replaced.length === 0)) return;

  if (mustRebuild) requireRoom(directory, files);
  if (!isResumed) rmSync(aside, { recursive: true, force: true });
  makeSyncedDirectory(aside);
  forgetCorrection(directory); // The lost writes may include deletions.
  if (mustRebuild) replaceFile(joinPath(directory, REBUILDING), "");
  for (const name of replaced) replaceByLog(directory, name, aside);
  if (mustRebuild) await rebuild(directory, aside);
}

/** LevelDB's rebuild writes a copy of everything, and leaves out whatever it fails to write. */
function requireRoom(directory: string, files: readonly string[]): void {
  const neededBytes = files.reduce((sum, name) => sum + statSync(joinPath(directory, name)).size, 0);
  const freeBytes = freeBytesOf(directory) ?? Infinity;
  if (freeBytes >= neededBytes) return;
  const message =
    `the repair of ${directory} needs ${Math.ceil(neededBytes / MIB)} MiB of free space, ` +
    `but its disk has ${Math.floor(freeBytes / MIB)} MiB: free some space, and start again`;
  throw new NarsesError("DISK_FAILED", message, { path: directory, errno: "ENOSPC" });
}

function hasItsFiles(directory: string, intact: ReadonlySet<string>, files: readonly string[]): boolean {
  try {
    const { tables, log, hasCounters } = new Manifest(directory).readOn();
    if (!hasCounters) return false;
    return tables.every(({ name }) => intact.has(name)) && (log === undefined || files.includes(log));
  } catch (error) {
    if (isDamage(error)) return false;
    throw error;
  }
}

function replaceByLog(directory: string, name: string, aside: string): void {
  const path = joinPath(directory, name);
  const content = contentOf(directory, name) ?? Buffer.alloc(0);
  keep(path, joinPath(aside, name), content);
  const records = isLog(name) ? readLog(content).records : intactRecords(content);
  replaceFile(path.replace(/\.ldb$/, ".log"), encodeLog(records));
  if (isTable(name)) rmSync(path);
}

/** A link keeps even the sectors that cannot be read today. Not every file system has links. */
function keep(path: string, kept: string, content: Buffer): void {
  rmSync(kept, { force: true });
  try {
    linkSync(path, kept);
  } catch {
    writeFileSync(kept, content);
  }
}

async function rebuild(directory: string, aside: string): Promise<void> {
  const { ClassicLevel } = await loadDatabase();
  await ClassicLevel.repair(directory);
  // LevelDB has put the old manifest and the converted logs here.
  const lost = joinPath(directory, "lost");
  if (existsSync(lost)) {
    rmSync(joinPath(aside, "lost"), { recursive: true, force: true });
    renameSync(lost, joinPath(aside, "lost"));
  }
  const db = await openLevel(directory, {});
  try {
    // All tables are now in level 0, where LevelDB takes the file with the higher number for the newer one. Only a
    // compaction orders the values by their sequence numbers.
    await db.compactRange(Uint8Array.of(0), LAST_KEY);
    // A compaction does not report its failure, but the next write does.
    await db.del(LAST_KEY, { sync: true });
  } finally {
    await db.close();
  }
  rmSync(joinPath(directory, REBUILDING));
  nodeFileSystem.syncDirectory(directory);
}
