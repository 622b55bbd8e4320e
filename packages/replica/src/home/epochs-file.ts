/**
 * The links from the first epoch to the last one known, a file each in the data directory. What they say follows from the cluster file, so losing them costs a
 * question to the others, and a damaged one is as if it were lost.
 */
import { closeSync, fsyncSync, mkdirSync, openSync, readFileSync, renameSync, writeSync } from "node:fs";
import { join } from "node:path";
import { NarsesError, type ClusterConfig } from "@narses/core";
import { Epochs } from "@narses/client";

const DIRECTORY = "epochs";
const pathOf = (dataDirectory: string, epoch: number): string => join(dataDirectory, DIRECTORY, `${epoch}.link`);

/** @throws NarsesError CONFIG_INVALID for a wrong cluster file. */
export function readEpochs(cluster: ClusterConfig, dataDirectory: string): Epochs {
  const epochs = new Epochs(cluster);
  for (;;) {
    const link = read(pathOf(dataDirectory, epochs.current.cluster.epoch + 1));
    if (link === undefined) return epochs;
    try {
      epochs.add(link);
    } catch {
      return epochs;
    }
  }
}

/**
 * Takes over the epochs that another file of the cluster knows; `source` names it.
 * @throws NarsesError CONFIG_INVALID when it is of another cluster; RECEIPT_INVALID when its links do not hold, or tell another history.
 */
export function followFile(epochs: Epochs, file: ClusterConfig, source: string): void {
  const other = new Epochs(file);
  if (other.clusterId !== epochs.clusterId) {
    const whose = `${source} is of cluster ${other.clusterId} (${file.name}), the cluster file is that of ${epochs.clusterId}`;
    throw new NarsesError("CONFIG_INVALID", `${whose}; correct the path, or give the file of its own cluster (--cluster)`, { source, field: "cluster" });
  }
  const epoch = Math.min(epochs.current.cluster.epoch, other.current.cluster.epoch);
  if (epochs.of(epoch)?.start.root !== other.of(epoch)?.start.root) {
    const message = `in ${source}, epoch ${epoch} begins with another block than in what was given before it: a quorum has signed two histories. Choose one, and keep both`;
    throw new NarsesError("RECEIPT_INVALID", message, { check: "contradiction", source, epoch });
  }
  epochs.follow(other.linksAfter(epoch), epoch);
}

function read(path: string): Uint8Array | undefined {
  try {
    return readFileSync(path);
  } catch {
    return undefined;
  }
}

/** Durable when it returns. @throws NarsesError DISK_FAILED */
export function keepLink(dataDirectory: string, epoch: number, link: Uint8Array): void {
  const path = pathOf(dataDirectory, epoch);
  try {
    mkdirSync(join(dataDirectory, DIRECTORY), { recursive: true, mode: 0o700 });
    synced(`${path}.new`, "w", (file) => void writeSync(file, link));
    renameSync(`${path}.new`, path);
    synced(join(dataDirectory, DIRECTORY), "r", () => undefined);
    synced(dataDirectory, "r", () => undefined);
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    const why = "without it this replica does not know what the cluster is from now on";
    throw new NarsesError("DISK_FAILED", `cannot write ${path}: ${reason}; ${why}`, { path }, { cause });
  }
}

function synced(path: string, flags: string, write: (file: number) => void): void {
  const file = openSync(path, flags, 0o600);
  try {
    write(file);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}
