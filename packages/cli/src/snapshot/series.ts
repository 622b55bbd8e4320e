/** Names the snapshots of `snapshot save --keep` by their time, and removes those with the oldest states. */
import { existsSync, readdirSync, rmSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { Epochs, verifySnapshotHead } from "@narses/client";
import { NarsesError, type ClusterConfig } from "@narses/core";
import { loadCluster } from "@narses/host";
import { nodeFileSystem, openSnapshotFile } from "@narses/storage";
import { failureOf } from "../failure.ts";

const ABANDONED_MS = 3_600_000;
const NAME = /^([0-9a-f]{16})-\d{8}T\d{9}Z\.snapshot$/;

/** The name begins with the cluster id, so a restored cluster never removes the snapshots that it came from. */
export function nextInSeries(directory: string, clusterId: string): string {
  nodeFileSystem.makeDirectory(directory);
  // A run that was killed leaves its unfinished file behind, under a name that no later run uses.
  for (const name of readdirSync(directory)) {
    if (!name.endsWith(".part") || !NAME.test(basename(name, ".part"))) continue;
    const path = join(directory, name);
    const writtenMs = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    if (Date.now() - writtenMs > ABANDONED_MS) rmSync(path, { force: true });
  }
  return join(directory, `${clusterId.slice(0, 16)}-${new Date().toISOString().replace(/[-:.]/g, "")}.snapshot`);
}

interface Saved {
  readonly file: string;
  readonly epoch: number;
  readonly seq: number;
}

/** Reads the signed position of a snapshot. A damaged head comes before every other position. */
async function positionOf(file: string, known: ClusterConfig): Promise<Saved> {
  try {
    const cluster = existsSync(`${file}.cluster.json`) ? await loadCluster(`${file}.cluster.json`) : known;
    const snapshot = await openSnapshotFile(file);
    await snapshot.close();
    const { epoch } = new Epochs(cluster).in(snapshot.head).cluster;
    return { file, epoch, seq: verifySnapshotHead(snapshot.head, cluster).seq };
  } catch (error) {
    const isDamaged = error instanceof NarsesError && error.code === "SNAPSHOT_INVALID";
    if (!isDamaged || error.data["part"] === "certificate") throw error;
    return { file, epoch: -1, seq: -1 };
  }
}

/**
 * Keeps the `keep` snapshots with the latest states, and `newest` in any case. Only the signed heads decide, because a
 * replica that answers alone can serve an old state and deny that there are later blocks.
 */
export async function pruneSeries(
  newest: string,
  { keep, cluster, note }: { keep: number; cluster: ClusterConfig; note: (text: string) => void },
): Promise<void> {
  const own = basename(newest);
  const directory = dirname(newest);
  const others = readdirSync(directory).filter((name) => name !== own && NAME.exec(name)?.[1] === own.slice(0, 16));
  const series: Saved[] = [];
  for (const name of [own, ...others.sort().reverse()]) {
    const file = join(directory, name);
    try {
      series.push(await positionOf(file, cluster));
    } catch (error) {
      note(`warning: ${file} stays, because it cannot be checked: ${failureOf(error).message}`);
    }
  }
  // The epoch comes first, because the keys of an ended epoch could sign any block number.
  series.sort((a, b) => b.epoch - a.epoch || b.seq - a.seq);
  // Further copies of a state come last, so a replica cannot push out the earlier states by repeating one.
  const distinct = series.filter(({ seq }, index) => seq >= 0 && seq !== series[index - 1]?.seq);
  const ranked = [...new Set([...distinct, ...series])];
  for (const { file } of ranked.slice(keep)) {
    if (basename(file) === own) continue;
    for (const path of [file, `${file}.cluster.json`]) rmSync(path, { force: true });
    note(`removed ${file}`);
  }
}
