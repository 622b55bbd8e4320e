/**
 * Keeps the notes on verified links in the user's cache folder, one file for each cluster. The files never lie beside a
 * cluster file or in a home, because people pass those to each other. A file counts only if nobody but this user can
 * have written it. Any problem with the cache costs only time, so nothing here throws.
 */
import { hash } from "node:crypto";
import {
  closeSync,
  constants,
  fstatSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
  type Stats,
} from "node:fs";
import { dirname, isAbsolute, join } from "node:path";
import type { LinkNotes, NotedEpoch } from "@narses/client";
import { VERSION } from "@narses/core";

/** A user's cache holds the verified links of this many clusters. The oldest file goes first. */
const LINK_CACHE_FILES_MAX = 8;
/** The notes on one cluster's links are cached up to this size. */
const LINK_CACHE_FILE_BYTES_MAX = 256 << 20;
const CHECKSUM_LENGTH = 64;
const OTHERS_ACCESS = 0o077;
const OTHERS_WRITE = 0o022;

const isOwn = ({ uid, mode }: Stats, forbidden: number): boolean =>
  uid === process.geteuid?.() && (mode & forbidden) === 0;

/** Another version may judge a link differently, so its files fail this check, as do damaged and renamed ones. */
const checksumOf = (clusterId: string, body: string): string =>
  hash("sha256", `${VERSION} ${clusterId} ${hash("sha256", body)}`);

/** Whoever may write to the parent could swap the folder. */
function isPrivate(folder: string): boolean {
  const found = lstatSync(folder);
  return found.isDirectory() && isOwn(found, OTHERS_ACCESS) && isOwn(statSync(dirname(folder)), OTHERS_WRITE);
}

function readNotes(folder: string, clusterId: string): readonly NotedEpoch[] {
  if (!isPrivate(folder)) return [];
  const file = openSync(join(folder, clusterId), constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    const found = fstatSync(file);
    if (!found.isFile() || !isOwn(found, OTHERS_ACCESS) || found.size > LINK_CACHE_FILE_BYTES_MAX) return [];
    const text = readFileSync(file, "utf8");
    const body = text.slice(CHECKSUM_LENGTH);
    return text.startsWith(checksumOf(clusterId, body)) ? (JSON.parse(body) as NotedEpoch[]) : [];
  } finally {
    closeSync(file);
  }
}

/** Root may run with another user's HOME, and must not leave a folder there. */
function makeOwnFolder(folder: string): void {
  if (lstatSync(folder, { throwIfNoEntry: false }) === undefined && isOwn(statSync(dirname(folder)), 0))
    mkdirSync(folder, { mode: 0o700 });
}

function writeNotes(folder: string, clusterId: string, epochs: readonly NotedEpoch[]): void {
  const body = JSON.stringify(epochs);
  if (CHECKSUM_LENGTH + body.length > LINK_CACHE_FILE_BYTES_MAX) return;
  makeOwnFolder(dirname(folder));
  makeOwnFolder(folder);
  if (!isPrivate(folder)) return;
  const temporary = join(folder, `${clusterId}.${process.pid}`);
  try {
    writeFileSync(temporary, checksumOf(clusterId, body) + body, { mode: 0o600 });
    renameSync(temporary, join(folder, clusterId));
  } finally {
    rmSync(temporary, { force: true });
  }
  const files = readdirSync(folder).map((name) => ({ name, writtenMs: lstatSync(join(folder, name)).mtimeMs }));
  files.sort((a, b) => b.writtenMs - a.writtenMs);
  for (const { name } of files.slice(LINK_CACHE_FILES_MAX)) rmSync(join(folder, name), { force: true });
}

function orElse<T>(fallback: T, work: () => T): T {
  try {
    return work();
  } catch {
    return fallback;
  }
}

/** Returns the cache that the environment names. Windows gets none, because its files have no comparable owner. */
export function linkCacheOf(env: NodeJS.ProcessEnv): LinkNotes | undefined {
  const named = env["XDG_CACHE_HOME"] ?? "";
  const base = isAbsolute(named) ? named : join(env["HOME"] ?? "", ".cache");
  if (!isAbsolute(base) || process.geteuid === undefined) return undefined;
  const folder = join(base, "narses-links");
  return {
    digestOf: (link) => hash("sha256", link),
    read: (clusterId) => orElse([], () => readNotes(folder, clusterId)),
    write: (clusterId, epochs) => orElse(undefined, () => writeNotes(folder, clusterId, epochs)),
  };
}
