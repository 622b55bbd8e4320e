/** Names the snapshots of `snapshot save --keep` by their time, and removes the oldest. */
import { mkdirSync, readdirSync, rmSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";

const ABANDONED_MS = 3_600_000;
const NAME = /^([0-9a-f]{16})-\d{8}T\d{9}Z\.snapshot$/;

/** The name begins with the cluster id, so a restored cluster never removes the snapshots that it came from. */
export function nextInSeries(directory: string, clusterId: string): string {
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  // A run that was killed leaves its unfinished file behind, under a name that no later run uses.
  for (const name of readdirSync(directory)) {
    if (!name.endsWith(".part") || !NAME.test(basename(name, ".part"))) continue;
    const path = join(directory, name);
    const writtenMs = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    if (Date.now() - writtenMs > ABANDONED_MS) rmSync(path, { force: true });
  }
  return join(directory, `${clusterId.slice(0, 16)}-${new Date().toISOString().replace(/[-:.]/g, "")}.snapshot`);
}

/** Keeps `newest` even if the clock has gone back. Returns the paths of the removed snapshots. */
export function pruneSeries(newest: string, keep: number): readonly string[] {
  const own = basename(newest);
  const removed = readdirSync(dirname(newest))
    .filter((name) => name !== own && NAME.exec(name)?.[1] === own.slice(0, 16))
    .sort()
    .reverse()
    .slice(keep - 1)
    .map((name) => join(dirname(newest), name));
  for (const file of removed) for (const path of [file, `${file}.cluster.json`]) rmSync(path, { force: true });
  return removed;
}
