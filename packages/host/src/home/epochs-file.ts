/**
 * Stores the links from the first epoch to the newest known one, one file per link. There are two copies: one in the
 * data directory, and one beside the vote marker, which survives the loss of the data directory. Without a copy, a
 * replica whose founding peers were all replaced would know nobody to ask. Links are verified whenever they are read,
 * so a damaged file counts as a missing one.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { NarsesError, requireKnownParameters, type ClusterConfig } from "@narses/core";
import { Epochs } from "@narses/client";
import { nodeFileSystem, replaceFile } from "@narses/storage";

const DIRECTORY = "epochs";
const pathOf = (directory: string, epoch: number): string => join(directory, DIRECTORY, `${epoch}.link`);

/** A client skips parameters that it does not know, but a replica takes no link to such an epoch. */
class UnderstoodEpochs extends Epochs {
  protected override check(next: ClusterConfig): void {
    requireKnownParameters(next, `epoch ${next.epoch}`);
  }
}

/** The files that `readEpochs` has found to hold the links of its result. The next `keepLinks` need not read them. */
const foundIntact = new WeakMap<Epochs, ReadonlySet<string>>();

/**
 * Returns the epochs of the cluster file, extended by the links that are stored in the directories.
 * @throws NarsesError CONFIG_INVALID for a wrong cluster file; RECEIPT_INVALID if a stored link contradicts it.
 */
export function readEpochs(cluster: ClusterConfig, ...directories: readonly string[]): Epochs {
  const epochs = new UnderstoodEpochs(cluster);
  const intact = new Set<string>();
  for (let epoch = cluster.epoch + 1; epoch <= cluster.epoch + epochs.count; epoch++) {
    for (const directory of directories) {
      const path = pathOf(directory, epoch);
      const link = read(path);
      if (link === undefined) continue;
      if (isSame(link, linkTo(epochs, epoch))) intact.add(path);
      else adoptStored(epochs, link, path);
    }
  }
  foundIntact.set(epochs, intact);
  return epochs;
}

const linkTo = (epochs: Epochs, epoch: number): Uint8Array | undefined => epochs.linksAfter(epoch - 1, 1)[0];

const isSame = (stored: Buffer | undefined, link: Uint8Array | undefined): boolean =>
  link !== undefined && stored?.equals(link) === true;

function adoptStored(epochs: Epochs, link: Uint8Array, path: string): void {
  try {
    epochs.adopt(link);
  } catch (error) {
    if (!(error instanceof NarsesError) || error.data["check"] !== "contradiction") return;
    const advice = "restore a cluster file that matches this replica's history, for example with `cluster show --save`";
    throw new NarsesError("RECEIPT_INVALID", `${path}: ${error.message}; ${advice}`, { ...error.data, source: path });
  }
}

/**
 * Adds to `epochs` the epochs that another file of the same cluster knows. `source` names that file in errors.
 * @throws NarsesError CONFIG_INVALID if the file belongs to another cluster, or RECEIPT_INVALID if its links are
 * invalid or describe a different history.
 */
export function followFile(epochs: Epochs, file: ClusterConfig, source: string): void {
  const other = new Epochs(file);
  if (other.clusterId !== epochs.clusterId) {
    const whose =
      `${source} belongs to cluster ${other.clusterId} (${file.name}), but the ` +
      `cluster file describes cluster ${epochs.clusterId}`;
    throw new NarsesError(
      "CONFIG_INVALID",
      `${whose}; correct the path, or pass the matching cluster file (--cluster)`,
      { source, field: "cluster" },
    );
  }
  const epoch = Math.min(epochs.current.cluster.epoch, other.current.cluster.epoch);
  if (epochs.of(epoch)?.start.root !== other.of(epoch)?.start.root) {
    const message =
      `${source} and the files read before it disagree on the block with which epoch ${epoch} begins: a ` +
      "quorum has signed two histories. Continue with one of them, and keep both as evidence";
    throw new NarsesError("RECEIPT_INVALID", message, { check: "contradiction", source, epoch });
  }
  epochs.follow(other.linksAfter(epoch), epoch);
}

function read(path: string): Buffer | undefined {
  try {
    return readFileSync(path);
  } catch {
    return undefined;
  }
}

export interface LinkStore {
  readonly epochs: Epochs;
  readonly dataDirectory: string;
  readonly markerDirectory: string;
}

/** Returns whether either directory has a file for the link that begins `epoch`, even a damaged one. */
export const hasStoredLink = ({ dataDirectory, markerDirectory }: LinkStore, epoch: number): boolean =>
  [dataDirectory, markerDirectory].some((directory) => read(pathOf(directory, epoch)) !== undefined);

/**
 * Writes every link of `epochs` that is missing or damaged in either directory. The links are durable on return.
 * @throws NarsesError DISK_FAILED
 */
export function keepLinks({ epochs, dataDirectory, markerDirectory }: LinkStore): void {
  const first = epochs.first.cluster.epoch;
  const intact = foundIntact.get(epochs);
  foundIntact.delete(epochs);
  for (let epoch = first + 1; epoch < first + epochs.count; epoch++) {
    for (const directory of [dataDirectory, markerDirectory]) {
      if (intact?.has(pathOf(directory, epoch)) !== true) keepLink(directory, epoch, linkTo(epochs, epoch));
    }
  }
}

function keepLink(directory: string, epoch: number, link: Uint8Array | undefined): void {
  const path = pathOf(directory, epoch);
  if (link === undefined || isSame(read(path), link)) return;
  try {
    nodeFileSystem.makeDirectory(join(directory, DIRECTORY));
    replaceFile(path, link, 0o600);
    nodeFileSystem.syncDirectory(directory);
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    const advice = `the replica needs this file to find its cluster after a restart, so make ${directory} writable`;
    throw new NarsesError("DISK_FAILED", `cannot write ${path}: ${reason}; ${advice}`, { path }, { cause });
  }
}
