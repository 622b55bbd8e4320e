/** Measures the free space on a directory's file system. */
import { execFileSync } from "node:child_process";
import { statfsSync, type StatsFs } from "node:fs";

/** The type that Linux reports for FUSE and virtiofs, which Docker Desktop uses for its mounts. */
const FUSE = 0x65735546;
const STAT_MS = 2_000;
const askedUnits = new Map<string, number | undefined>();

function askStat(directory: string): number | undefined {
  try {
    const answer = execFileSync("stat", ["-f", "-c", "%S", "--", directory], { stdio: "pipe", timeout: STAT_MS });
    return Number(answer.toString()) || undefined;
  } catch {
    return undefined;
  }
}

/** Blocks are counted in `frsize`, which not every runtime reports. Under FUSE, `bsize` can be 256 times as much. */
function unitOf(directory: string, { frsize, bsize, type }: StatsFs & { frsize?: number }): number | undefined {
  if (frsize !== undefined && frsize > 0) return frsize;
  if (type !== FUSE) return bsize;
  if (!askedUnits.has(directory)) askedUnits.set(directory, askStat(directory));
  return askedUnits.get(directory);
}

/** Returns the bytes available to unprivileged users, or undefined if that is unknown. Quotas are not considered. */
export function freeBytesOf(directory: string): number | undefined {
  try {
    const found = statfsSync(directory);
    const unit = unitOf(directory, found);
    // Some virtual file systems report no blocks at all.
    return found.blocks > 0 && unit !== undefined ? found.bavail * unit : undefined;
  } catch {
    return undefined;
  }
}
