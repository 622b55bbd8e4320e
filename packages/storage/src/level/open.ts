/** Opens LevelDB databases, and translates their errors into `NarsesError`. */
import { realpathSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { NarsesError } from "@narses/core";
import type { ClassicLevel, OpenOptions } from "classic-level";
import { dataCorrupt, FETCH_STATE, isDamage } from "../errors.ts";
import { attempt, diskFailed, errnoOf, joinPath, syncParent } from "../files/file-system.ts";
import { nodeFileSystem } from "../files/node-file-system.ts";
import { hasWrites } from "./files.ts";
import { isHalfCreated } from "./manifest.ts";

export type Level = ClassicLevel<Uint8Array, Uint8Array>;

/**
 * Converts a `Buffer` from LevelDB to a plain `Uint8Array`, because `Buffer.slice` shares memory instead of copying.
 */
export function plain(bytes: Uint8Array | undefined): Uint8Array | undefined {
  return bytes === undefined ? undefined : new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** Returns LevelDB's own error, which abstract-level wraps. */
const innermost = (error: unknown): unknown =>
  error instanceof Error && error.cause !== undefined ? innermost(error.cause) : error;

/** Maps `strerror` texts to error codes, because LevelDB reports only the text. */
const ERRNO_TEXTS: readonly (readonly [string, string])[] = [
  ["No space left on device", "ENOSPC"],
  ["Disk quota exceeded", "EDQUOT"],
  ["Input/output error", "EIO"],
  ["Read-only file system", "EROFS"],
  ["Permission denied", "EACCES"],
];

function locked(directory: string, cause?: unknown): NarsesError {
  const message = `database ${directory} is open in another process or store: stop that one first`;
  return new NarsesError("DATA_DIR_LOCKED", message, { path: directory }, { cause });
}

/** Translates a LevelDB error into DATA_DIR_LOCKED, DATA_CORRUPT, CLOSED or DISK_FAILED. */
export function levelFailed(operation: string, directory: string, error: unknown): NarsesError {
  if (error instanceof NarsesError) return error;
  const inner = innermost(error);
  const code = errnoOf(inner);
  const text = inner instanceof Error ? inner.message : String(inner);
  const data = { path: directory };
  if (code === "LEVEL_LOCKED") return locked(directory, error);
  if (code === "LEVEL_DATABASE_NOT_OPEN")
    return new NarsesError("CLOSED", `database ${directory} was closed`, data, { cause: error });
  // If a file that the manifest names is missing, the database is damaged. The disk has not failed.
  const isLost = text.includes("No such file or directory");
  const isBadSector = operation.startsWith("reading") && text.includes("Input/output error");
  if (code === "LEVEL_CORRUPTION" || isLost || isBadSector) {
    return dataCorrupt(`database ${directory} is damaged (${text})`, FETCH_STATE, data, error);
  }
  return diskFailed(operation, directory, inner, ERRNO_TEXTS.find(([sign]) => text.includes(sign))?.[1]);
}

interface Database {
  readonly ClassicLevel: typeof ClassicLevel;
}

/** Loads LevelDB on demand. Its native module exists only for some platforms, and fails to load on the others. */
export async function loadDatabase(): Promise<Database> {
  try {
    const loaded: Partial<Database> & { readonly default?: Database } = await import("classic-level");
    return loaded.default ?? (loaded as Database); // For a CommonJS package, some bundlers provide only `default`.
  } catch (error) {
    const where = `${process.platform} ${process.arch}`;
    const remedy = "run replicas on Linux (x64, arm64, or x64 with musl), macOS or Windows x64; clients run everywhere";
    const text = `LevelDB, which keeps a replica's state, cannot be loaded on ${where}: ${remedy}`;
    throw new NarsesError(
      "PLATFORM_UNSUPPORTED",
      text,
      { platform: process.platform, arch: process.arch },
      { cause: error },
    );
  }
}

/** LevelDB gives up a process's lock when that process tries to take it twice, so it must not see a second attempt. */
const openHere = new Set<string>();

async function openOnce(directory: string, options: OpenOptions): Promise<Level> {
  const { ClassicLevel: Database } = await loadDatabase();
  const path = attempt("opening", directory, () => realpathSync(directory));
  if (openHere.has(path)) throw locked(directory);
  openHere.add(path);
  const db: Level = new Database<Uint8Array, Uint8Array>(directory, { keyEncoding: "view", valueEncoding: "view" });
  try {
    await db.open(options);
  } catch (error) {
    openHere.delete(path);
    throw levelFailed("opening", directory, error);
  }
  db.once("closed", () => openHere.delete(path));
  return db;
}

/** @throws NarsesError DATA_DIR_LOCKED if any process has the database open. */
export async function refuseOpenDatabase(directory: string): Promise<void> {
  if (!nodeFileSystem.exists(joinPath(directory, "LOCK"))) return;
  // With these options, LevelDB takes the lock and then always fails, before it reads anything.
  await openOnce(directory, { createIfMissing: false, errorIfExists: true }).catch((error: NarsesError) => {
    if (error.code === "DATA_DIR_LOCKED") throw error;
  });
}

/** Any directory above a new database may be new too. One that this process cannot sync was not made by it. */
function syncAncestors(path: string): void {
  try {
    for (let below = path; below !== dirname(below); below = dirname(below))
      nodeFileSystem.syncDirectory(dirname(below));
  } catch {
    return;
  }
}

/**
 * Opens or creates a database without verifying it. Stores use `openDatabase` instead.
 * @throws NarsesError DATA_CORRUPT if the database is lost, and the errors of {@link levelFailed}.
 */
export async function openLevel(directory: string, options: OpenOptions, mustExist = false): Promise<Level> {
  const current = joinPath(directory, "CURRENT");
  if (isHalfCreated(directory)) {
    await refuseOpenDatabase(directory);
    if (isHalfCreated(directory)) attempt("removal", current, () => nodeFileSystem.unlink(current));
  }
  // Without the file CURRENT, LevelDB would start a new database and delete the existing data.
  if (!nodeFileSystem.exists(current) && (mustExist || hasWrites(directory))) {
    throw dataCorrupt(`the database in ${directory} is missing`, `is it mounted? If so, ${FETCH_STATE}`, {
      path: directory,
    });
  }
  attempt("creation", directory, () => {
    nodeFileSystem.makeDirectory(directory);
    syncParent(nodeFileSystem, directory);
  });
  if (!nodeFileSystem.exists(current)) syncAncestors(dirname(resolve(directory)));
  const db = await openOnce(directory, options);
  try {
    // LevelDB has renamed CURRENT, and does not sync that.
    nodeFileSystem.syncDirectory(directory);
  } catch (error) {
    await db.close();
    throw diskFailed("syncing", directory, error);
  }
  return db;
}

/**
 * Takes a lock that the kernel releases however the process ends. It is an empty database, so damage does not matter.
 * @throws NarsesError DATA_DIR_LOCKED or DISK_FAILED.
 */
export async function openLock(path: string): Promise<Level> {
  const settings = { writeBufferSize: 64 << 10, cacheSize: 64 << 10, maxOpenFiles: 8 };
  try {
    return await openLevel(path, settings);
  } catch (error) {
    if (!isDamage(error)) throw error;
    await (await loadDatabase()).ClassicLevel.destroy(path);
    return openLevel(path, settings);
  }
}
