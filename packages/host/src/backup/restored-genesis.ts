/**
 * Builds the genesis state of a cluster that continues from another cluster's snapshot. The application's data, timers
 * and indexes are kept, and the cluster id is replaced. Sessions and kept replies are dropped, because clients start
 * over. Every replica derives the same root from the snapshot and the cluster file.
 */
import { fromHex, NarsesError, seqNum, unawaited, type Digest, type Origin } from "@narses/core";
import { hasher } from "@narses/crypto";
import {
  openAfterCrash,
  openSnapshotFile,
  openStateStore,
  type DataDirectory,
  type SnapshotPage,
} from "@narses/storage";
import { replacingValue } from "@narses/storage/portable";
import { CONFIG_KEY } from "@narses/execution";
import { genesisHeader } from "@narses/runtime";
import { stagePages } from "./restore.ts";
import type { SnapshotOptions } from "./save.ts";

export interface RestoredGenesis {
  /** The root of the genesis state, which is the same on every replica. */
  readonly stateRoot: Digest;
  readonly pages: number;
  readonly bytes: number;
}

function refuseOther(file: string, found: Digest, { cluster, name, seq }: Origin): void {
  if (found === cluster) return;
  const message =
    `snapshot ${file} belongs to cluster ${found}, but this cluster starts from the snapshot of ` +
    `cluster ${cluster} (${name}) after block ${seq}; pass that snapshot instead`;
  throw new NarsesError("SNAPSHOT_INVALID", message, { file, part: "cluster", found, expected: cluster });
}

/**
 * Installs the snapshot that the cluster file names as the genesis state of an empty data directory. An interrupted
 * restore can be repeated.
 * @throws NarsesError SNAPSHOT_INVALID for a different or damaged snapshot, or DISK_FAILED.
 */
export async function restoreGenesis(
  directory: Pick<DataDirectory, "state" | "clusterId">,
  file: string,
  origin: Origin,
  { onProgress, signal }: SnapshotOptions,
): Promise<RestoredGenesis> {
  const snapshot = await openSnapshotFile(file);
  const stateOptions = { directory: directory.state, hasher, bucketBits: origin.bits };
  const state = await openAfterCrash(directory.state, () => openStateStore(stateOptions));
  try {
    refuseOther(file, snapshot.clusterId, origin);
    const certified = { hasher, bits: origin.bits, root: origin.stateRoot };
    const old = await snapshot.tree(certified);
    const tree = old.copy();
    // The upper half of the buckets holds only sessions and kept replies.
    const end = 2 ** (origin.bits - 1);
    let pagesTotal = 0;
    for (let bucket = 0; bucket < 2 * end; bucket++) {
      if (!old.hasPage(bucket)) continue;
      pagesTotal++;
      if (bucket >= end) tree.setLeaf(bucket, new Uint8Array(32));
    }
    async function* kept(): AsyncGenerator<SnapshotPage> {
      let pages = 0;
      for await (const page of snapshot.pages(certified, old)) {
        signal?.throwIfAborted();
        if (page.subpage === undefined) pages++;
        unawaited(onProgress?.({ seq: origin.seq, pages, pagesTotal }));
        // The other pages are read too, so that damage anywhere in the file is detected.
        if (page.bucket < end) yield page;
      }
    }
    const staging = await state.stage();
    const pages = await stagePages(
      staging,
      replacingValue(kept(), { hasher, tree }, CONFIG_KEY, fromHex(directory.clusterId)),
    );
    const stateRoot = tree.root();
    await staging.install(tree, genesisHeader(stateRoot), seqNum(0));
    return { stateRoot, pages, bytes: snapshot.size };
  } finally {
    await state.close();
    await snapshot.close();
  }
}
