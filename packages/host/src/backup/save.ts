/**
 * Saves a snapshot. Everything is verified against the cluster file as it is written, so a saved file is always valid.
 */
import { NarsesError, unawaited, type ClusterConfig, type Digest, type SeqNum } from "@narses/core";
import { acceptSnapshotHead, Epochs, verifySnapshotHead, type VerifiedSnapshotHead } from "@narses/client";
import { hasher } from "@narses/crypto";
import { createSnapshotFile, treeOf } from "@narses/storage";
import { bucketOfId } from "@narses/storage/portable";
import { clusterId as clusterIdOf } from "@narses/wire";
import type { StateSource } from "./source.ts";

/** Describes the state that a snapshot holds. */
export interface SnapshotInfo extends Omit<VerifiedSnapshotHead, "header" | "bits"> {
  readonly clusterId: Digest;
  readonly stateRoot: Digest;
  /** The number of pages that are not empty, without their subpages. */
  readonly pages: number;
  /** The size of the file. */
  readonly bytes: number;
}

export interface SnapshotProgress {
  readonly seq: SeqNum;
  readonly pages: number;
  readonly pagesTotal: number;
}

export interface SnapshotOptions {
  readonly onProgress?: (progress: SnapshotProgress) => void;
  /** Cancels the work, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

/**
 * Saves the state from `source` to `file`, which must not exist yet. After a failure no file is left behind.
 * @throws NarsesError SNAPSHOT_INVALID if the source gives anything but the certified state, CONFIG_INVALID,
 * DISK_FAILED, or an error of the source.
 */
export async function saveSnapshot(
  file: string,
  source: StateSource,
  cluster: ClusterConfig,
  { onProgress, signal }: SnapshotOptions = {},
): Promise<SnapshotInfo> {
  const { header, bits, ...of } =
    source.isLocal === true
      ? verifySnapshotHead(source.head, cluster)
      : acceptSnapshotHead(new Epochs(cluster), source.head);
  const tree = treeOf(await source.table(), { hasher, bits, root: header.stateRoot }, `from ${source.name}`);
  let pagesTotal = 0;
  for (let bucket = 0; bucket < 2 ** bits; bucket++) if (tree.hasPage(bucket)) pagesTotal++;
  const clusterId = clusterIdOf(hasher, cluster);
  const writer = await createSnapshotFile(file, { hasher, clusterId, head: source.head, tree });
  try {
    let pages = 0;
    for await (const { bytes, hash } of source.pages(tree)) {
      signal?.throwIfAborted();
      const id = writer.next ?? 2 ** bits - 1;
      await writer.add(bucketOfId(id), bytes, hash);
      if (typeof id === "string") continue;
      pages++;
      unawaited(onProgress?.({ seq: of.seq, pages, pagesTotal }));
    }
    if (writer.next !== undefined) {
      const lack = pages < pagesTotal ? `the state has ${pagesTotal}` : `not their subpage ${writer.next}`;
      throw new NarsesError("SNAPSHOT_INVALID", `${source.name} sent ${pages} pages, but ${lack}`);
    }
    return { ...of, clusterId, stateRoot: header.stateRoot, pages, bytes: await writer.finish() };
  } finally {
    await writer.discard();
  }
}
