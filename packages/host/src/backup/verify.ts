/** Verifies a snapshot file using only the cluster file. Memory use does not depend on the size of the state. */
import { existsSync } from "node:fs";
import { NarsesError, unawaited, type ClusterConfig, type Digest } from "@narses/core";
import { Epochs, verifySnapshotHead, type VerifiedSnapshotHead } from "@narses/client";
import { hasher } from "@narses/crypto";
import { openSnapshotFile, type HashTree, type SnapshotPage } from "@narses/storage";
import { clusterId as clusterIdOf } from "@narses/wire";
import { loadCluster } from "../home/cluster-file.ts";
import type { SnapshotInfo, SnapshotOptions } from "./save.ts";

/** A snapshot whose certificate and table of pages have been checked. */
export interface OpenSnapshot extends VerifiedSnapshotHead {
  readonly file: string;
  readonly clusterId: Digest;
  readonly bytes: number;
  readonly tree: HashTree;
  readonly pagesTotal: number;
  /**
   * Yields the pages, verifying each one first. It can be iterated only once.
   * @throws NarsesError SNAPSHOT_INVALID.
   */
  pages(options?: SnapshotOptions): AsyncGenerator<SnapshotPage>;
  close(): Promise<void>;
}

/**
 * Opens a snapshot, and verifies its certificate and its page table.
 * @throws NarsesError SNAPSHOT_INVALID (`part` in its data names the invalid part of the file), DATA_VERSION,
 * DISK_FAILED, or CONFIG_INVALID for an invalid cluster file.
 */
export async function openSnapshot(file: string, cluster: ClusterConfig): Promise<OpenSnapshot> {
  const snapshot = await openSnapshotFile(file);
  try {
    const clusterId = clusterIdOf(hasher, cluster);
    if (snapshot.clusterId !== clusterId) {
      const whose =
        `snapshot ${file} belongs to cluster ${snapshot.clusterId}, but the cluster ` +
        `file describes cluster ${clusterId} (${cluster.name})`;
      const message = `${whose}; pass the file of the snapshot's cluster (--cluster)`;
      throw new NarsesError("SNAPSHOT_INVALID", message, {
        file,
        part: "cluster",
        found: snapshot.clusterId,
        expected: clusterId,
      });
    }
    const head = verifySnapshotHead(snapshot.head, cluster);
    const certified = { hasher, bits: head.bits, root: head.header.stateRoot };
    const tree = await snapshot.tree(certified);
    let pagesTotal = 0;
    for (let bucket = 0; bucket < 2 ** head.bits; bucket++) if (tree.hasPage(bucket)) pagesTotal++;
    return {
      ...head,
      file,
      clusterId,
      bytes: snapshot.size,
      tree,
      pagesTotal,
      async *pages({ onProgress, signal } = {}) {
        let pages = 0;
        for await (const page of snapshot.pages(certified, tree)) {
          signal?.throwIfAborted();
          yield page;
          if (page.subpage !== undefined) continue;
          pages++;
          unawaited(onProgress?.({ seq: head.seq, pages, pagesTotal }));
        }
      },
      close: () => snapshot.close(),
    };
  } catch (error) {
    await snapshot.close();
    throw error;
  }
}

export const infoOf = ({
  seq,
  block,
  timestampMs,
  signers,
  clusterId,
  header,
  bytes,
  pagesTotal,
  endedEpoch,
}: OpenSnapshot): SnapshotInfo => ({
  seq,
  block,
  timestampMs,
  signers,
  clusterId,
  stateRoot: header.stateRoot,
  pages: pagesTotal,
  bytes,
  ...(endedEpoch !== undefined && { endedEpoch }),
});

/**
 * Adds later epochs from the cluster file that was saved beside a snapshot, if there is one. Its links are verified.
 */
export async function learnFrom(path: string, epochs: Epochs): Promise<void> {
  if (!existsSync(path)) return;
  const beside = new Epochs(await loadCluster(path));
  const { epoch } = epochs.current.cluster;
  if (beside.clusterId === epochs.clusterId && beside.current.cluster.epoch > epoch)
    epochs.follow(beside.linksAfter(epoch), epoch);
}

/**
 * Verifies every byte of a snapshot file.
 * @throws the same errors as {@link openSnapshot}.
 */
export async function verifySnapshot(
  file: string,
  cluster: ClusterConfig,
  options: SnapshotOptions = {},
): Promise<SnapshotInfo> {
  const epochs = new Epochs(cluster);
  await learnFrom(`${file}.cluster.json`, epochs);
  const snapshot = await openSnapshot(file, epochs.file);
  try {
    for await (const _page of snapshot.pages(options)) continue;
    return infoOf(snapshot);
  } finally {
    await snapshot.close();
  }
}
