/** Lets root work in another user's home. Even reading a database creates files, which that user must be able to open. */
import {
  closeSync,
  constants,
  existsSync,
  fchownSync,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  realpathSync,
  statSync,
  type Stats,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { CommandError, EXIT } from "./failure.ts";
import { peekAtHome } from "./locations.ts";

/** A data directory holds stores, which hold files. Nothing deeper is written. */
const DEPTH = 2;
/** The times of files come from a clock that lags by up to one tick of the kernel. */
const TICK_MS = 20;
const IF_ANY = { throwIfNoEntry: false } as const;

/** Returns the links at or below `path`. It throws if one would lead root to a file that the link's owner lacks. */
function checkedLinks(path: string, depth: number): readonly string[] {
  const entry = lstatSync(path, IF_ANY);
  if (entry === undefined) return [];
  const target = statSync(path, IF_ANY);
  const links = entry.isSymbolicLink() ? [path] : [];
  if (entry.isSymbolicLink() && entry.uid !== 0 && target?.uid !== entry.uid) {
    const problem = `${path} is a link of user ${entry.uid} to something that this user does not own`;
    const advice = "root does not follow it, so run this command as that user";
    throw new CommandError("CONFIG_INVALID", EXIT.setup, `${problem}; ${advice}`, { field: "home", path });
  }
  if (depth === 0 || target?.isDirectory() !== true) return links;
  return [...links, ...readdirSync(path).flatMap((name) => checkedLinks(join(path, name), depth - 1))];
}

/** Opens `path` unless it is a link. On Linux, `pinned` names the open file even if somebody swaps a parent. */
function withOpen(path: string, use: (file: number, pinned: string) => void): void {
  let file: number | undefined;
  try {
    file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
    use(file, existsSync(`/proc/self/fd/${file}`) ? `/proc/self/fd/${file}` : path);
  } catch {
    // The command's own result matters more. `start` and `doctor` name any file that stays out of the user's reach.
  } finally {
    if (file !== undefined) closeSync(file);
  }
}

/** Older files stay root's, because the user may have moved or linked them here. */
function handOver(path: string, parent: Stats, sinceMs: number, depth: number): void {
  withOpen(path, (file, pinned) => {
    const found = fstatSync(file);
    const isNew = (found.birthtimeMs || found.mtimeMs) >= sinceMs && (found.isDirectory() || found.nlink === 1);
    if (isNew && found.uid === 0 && parent.uid !== 0) fchownSync(file, parent.uid, parent.gid);
    if (depth === 0 || !found.isDirectory()) return;
    for (const name of readdirSync(pinned)) handOver(join(pinned, name), fstatSync(file), sinceMs, depth - 1);
  });
}

const isOfUser = (path: string): boolean => existsSync(path) && statSync(path).uid !== 0;

function writtenPathsOf(home: string): readonly string[] {
  const { data, marker } = peekAtHome(home);
  return [home, data, marker].some(isOfUser) ? [data, join(marker, "epochs"), join(marker, "replica.voted")] : [];
}

/** Runs `work`. If root runs it, each file that it creates in these homes goes to the owner of its directory. */
export async function keepingOwners<T>(homes: readonly string[], work: () => Promise<T>): Promise<T> {
  if (process.geteuid?.() !== 0) return work();
  const paths = homes.flatMap(writtenPathsOf).flatMap((path) => [path, ...checkedLinks(path, DEPTH)]);
  const sinceMs = Date.now() - TICK_MS;
  const resolved = paths.map((path) => (existsSync(path) ? realpathSync(path) : path));
  try {
    return await work();
  } finally {
    for (const path of resolved)
      withOpen(`${dirname(path)}/.`, (parent, pinned) =>
        handOver(join(pinned, basename(path)), fstatSync(parent), sinceMs, DEPTH),
      );
  }
}
