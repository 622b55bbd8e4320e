/** Checks that the replica's user can use the files of its home, so that a wrong owner is never taken for damage. */
import { accessSync, constants, existsSync, readdirSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { NarsesError } from "@narses/core";
import { voteLogName } from "@narses/storage";
import type { HomeFiles } from "./home.ts";

const READ = constants.R_OK;
const WRITE = READ | constants.W_OK;
const CREATE = WRITE | constants.X_OK;

export interface User {
  readonly uid: number;
  readonly gid: number;
}

/** If root looks at another user's home, returns that user. */
export function userOf({ home, dataDirectory }: HomeFiles): User | undefined {
  if (process.geteuid?.() !== 0) return undefined;
  return [dataDirectory, home]
    .filter(existsSync)
    .map((path) => statSync(path))
    .find(({ uid }) => uid !== 0);
}

/** A missing file counts as usable, because other checks decide whether it may be missing. */
function isUsable(path: string, needed: number, user: User | undefined): boolean {
  try {
    accessSync(path, needed);
    if (user === undefined) return true;
    const { uid, gid, mode } = statSync(path);
    const shift = uid === user.uid ? 6 : gid === user.gid ? 3 : 0;
    return ((mode >> shift) & needed) === needed;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ENOENT";
  }
}

/** Yields each directory before it lists it. */
function* needsOf({ home, keyPath, dataDirectory, markerDirectory, epochs }: HomeFiles): Generator<[string, number]> {
  for (const path of [join(home, "replica.json"), join(home, "cluster.json"), keyPath]) yield [path, READ];
  const marker = join(markerDirectory, "replica.voted");
  yield existsSync(marker) ? [marker, WRITE] : [markerDirectory, CREATE];
  let nearest = dataDirectory;
  while (!existsSync(nearest)) nearest = dirname(nearest);
  yield [nearest, CREATE];
  for (const name of ["superblock", "holder.json"]) yield [join(dataDirectory, name), WRITE];
  const votes = voteLogName(epochs.count - 1);
  for (const store of ["lock", "state", "blocks", "epochs", votes]) {
    const directory = join(dataDirectory, store);
    if (!existsSync(directory) || !statSync(directory).isDirectory()) continue;
    yield [directory, CREATE];
    // LevelDB never reads its diary LOG, and writes to no old file but LOCK.
    for (const name of readdirSync(directory).filter((each) => !/^LOG|^lost\+found$|\.new$/.test(each)))
      yield [join(directory, name), store === votes || name === "LOCK" || name.endsWith(".pages") ? WRITE : READ];
  }
}

/** @throws NarsesError DISK_FAILED for the first file that `user`, or else this process, cannot use. */
export function checkFileAccess(home: HomeFiles, user?: User): void {
  for (const [path, needed] of needsOf(home)) {
    if (isUsable(path, needed, user)) continue;
    const uid = user?.uid ?? process.geteuid?.() ?? "USER";
    const scope = path.startsWith(home.dataDirectory) ? `-R ${uid} ${home.dataDirectory}` : `${uid} ${path}`;
    const message =
      `user ${uid} cannot ${needed === READ ? "read" : "write"} ${path}; check its mode, and that its volume is ` +
      `writable. If another user has created it, run as root: chown -h ${scope}`;
    throw new NarsesError("DISK_FAILED", message, { path });
  }
}
