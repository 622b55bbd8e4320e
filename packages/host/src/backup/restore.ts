/**
 * Restores a snapshot into the empty data directory of a member of the same cluster. This only shortens state transfer:
 * the pages are staged like those of an interrupted transfer, and the replica uses the ones that are still current. The
 * directory is first marked as having lost its votes, so the replica starts with amnesia even if it never voted.
 */
import { NarsesError } from "@narses/core";
import { hasher } from "@narses/crypto";
import {
  lockDataDirectory,
  openAfterCrash,
  openStateStore,
  type DataDirectory,
  type SnapshotPage,
  type StateStaging,
} from "@narses/storage";
import { idOf, type PageId } from "@narses/storage/portable";
import { keepLinks } from "../home/epochs-file.ts";
import { loadHomeFiles, type HomeFiles } from "../home/home.ts";
import type { SnapshotInfo, SnapshotOptions } from "./save.ts";
import { infoOf, learnFrom, openSnapshot } from "./verify.ts";

/** The approximate size of one synced write. */
const BATCH_BYTES = 4 << 20;
const BATCH_PAGES = 4_096;

/** Writes verified pages to the staging area, and returns their number without subpages. It may be repeated. */
export async function stagePages(
  staging: Pick<StateStaging, "put">,
  pages: AsyncIterable<SnapshotPage>,
): Promise<number> {
  let batch = new Map<PageId, Uint8Array>();
  let hashes = new Map<PageId, Uint8Array | undefined>();
  let waiting = 0;
  let count = 0;
  let writing = Promise.resolve();
  /** The next pages are read and verified while these are written. */
  const write = async (): Promise<void> => {
    await writing;
    writing = staging.put(batch, hashes);
    writing.catch(() => undefined); // The next write, or the end, reports the failure.
    batch = new Map();
    hashes = new Map();
    waiting = 0;
  };
  try {
    for await (const page of pages) {
      batch.set(idOf(page), page.bytes);
      hashes.set(idOf(page), page.hash);
      waiting += page.bytes.length;
      if (page.subpage === undefined) count++;
      if (waiting >= BATCH_BYTES || batch.size >= BATCH_PAGES) await write();
    }
    if (batch.size > 0) await write();
  } finally {
    await writing;
  }
  return count;
}

/** @throws NarsesError CONFIG_INVALID if a replica has already run on the data directory. */
export function refuseUsed(
  { dataDirectory, self }: HomeFiles,
  { initialized }: Pick<DataDirectory, "initialized">,
): void {
  if (!initialized) return;
  throw new NarsesError(
    "CONFIG_INVALID",
    `${dataDirectory} already holds the data of replica ${self}, and a restore never ` +
      "overwrites data. Start the replica instead, and it catches up by itself. " +
      "If that data is beyond repair, move the directory away first",
    { path: dataDirectory },
  );
}

/**
 * Restores `file` into the home of a member of the snapshot's cluster. An interrupted restore can be repeated.
 * @throws NarsesError CONFIG_INVALID if the replica has data or is the only replica, SNAPSHOT_INVALID, DATA_DIR_LOCKED,
 * DATA_DIR_FOREIGN or DISK_FAILED.
 */
export async function restoreMember(home: string, file: string, options: SnapshotOptions = {}): Promise<SnapshotInfo> {
  const files = await loadHomeFiles(home);
  const { epochs, self, dataDirectory } = files;
  await learnFrom(`${file}.cluster.json`, epochs);
  const { cluster } = epochs.current;
  if (cluster.replicas.length === 1) {
    throw new NarsesError(
      "CONFIG_INVALID",
      `${home} is the only replica of its cluster, so no other replica holds the votes ` +
        "that it sent after the snapshot. Restore into a new cluster",
      { home },
    );
  }
  const snapshot = await openSnapshot(file, epochs.file);
  try {
    const directory = await lockDataDirectory(dataDirectory, { clusterId: snapshot.clusterId, replica: self });
    try {
      refuseUsed(files, directory);
      directory.markVotesLost();
      keepLinks(files); // The snapshot may come from an epoch that the home did not know.
      const stateOptions = { directory: directory.state, hasher, bucketBits: cluster.parameters.stateBits };
      const state = await openAfterCrash(directory.state, () => openStateStore(stateOptions));
      try {
        await stagePages(await state.stage(), snapshot.pages(options));
      } finally {
        await state.close();
      }
    } finally {
      await directory.release();
    }
    return infoOf(snapshot);
  } finally {
    await snapshot.close();
  }
}
