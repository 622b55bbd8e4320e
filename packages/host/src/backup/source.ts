/**
 * The sources of a snapshot: a running replica, or the data directory of a stopped one. Neither is trusted, so the
 * caller verifies everything that a source returns.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  NarsesError,
  seqNum,
  STATE_BITS_MAX,
  traitsOf,
  type BlockHeader,
  type ClusterConfig,
  type SeqNum,
  type StableCheckpoint,
} from "@narses/core";
import {
  acceptSnapshotHead,
  openSnapshot,
  systemTimers,
  verifySnapshotHead,
  type AppClient,
  type Client,
  type Epochs,
  type VerifiedSnapshotHead,
} from "@narses/client";
import { hasher } from "@narses/crypto";
import {
  openBlockStore,
  openStateAsStored,
  tableEntries,
  voteLogName,
  type AuthenticatedState,
  type HashTree,
  type SnapshotPage,
} from "@narses/storage";
import { PageOrder, pagesOf } from "@narses/storage/portable";
import { codecOf, epochStart, recoveryHorizon } from "@narses/runtime";
import { readEpochs } from "../home/epochs-file.ts";
import { loadHomeFiles } from "../home/home.ts";
import { inspectVoteLog } from "../offline/log-inspection.ts";

export interface StateSource {
  /** A name for messages, such as "replica 2". */
  readonly name: string;
  /** The block header and the signatures that certify it, as encoded by `encodeSnapshotHead`. */
  readonly head: Uint8Array;
  /** True for the caller's own disk, which may hold the state of an ended epoch. Other sources must not. */
  readonly isLocal?: boolean;
  /** Returns the page table, which holds the bucket and the hash of each page. */
  table(): Promise<Uint8Array>;
  /** Yields every page that the table lists, in the table's order, each followed by its subpages. */
  pages(tree: HashTree): AsyncGenerator<Pick<SnapshotPage, "bytes" | "hash">>;
  /** Releases the source. `saved` is true if the file was completely written and verified. */
  close(saved: boolean): Promise<void>;
}

/**
 * Opens the newest certified state of a running replica.
 * @throws NarsesError CALL_FAILED, NOT_CONNECTED, TIMEOUT or SNAPSHOT_INVALID.
 */
export async function runningSource(client: Client, replica: number, signal?: AbortSignal): Promise<StateSource> {
  const { epochs } = client as Partial<AppClient>;
  const { head, reader } = await openSnapshot({
    call: (...call) => client.call(...call),
    timers: systemTimers,
    signal,
    replicas: [replica],
    f: 0,
    accept(bytes) {
      // The client may know that an epoch has ended, although the caller's cluster file does not.
      if (epochs?.isAhead(bytes) === false) acceptSnapshotHead(epochs, bytes);
      return {};
    },
    onFailure: () => undefined, // The failure of the only donor is thrown.
  });
  return {
    name: `replica ${replica}`,
    head,
    table: () => reader.table(STATE_BITS_MAX, (table) => table),
    pages: (tree) => reader.allPages(new PageOrder(hasher, tree)),
    close: (saved) => reader.close(saved),
  };
}

type Codec = ReturnType<typeof codecOf>;

const sorted = ({ proof }: StableCheckpoint): StableCheckpoint["proof"] =>
  [...proof].sort((a, b) => a.body.sender - b.body.sender);

/** Reads the newest vote log in the directory. The cluster file may know later epochs that this directory never saw. */
function newestLog(dataDirectory: string, epochs: Epochs): ReturnType<typeof inspectVoteLog> {
  let epoch = epochs.count - 1;
  while (epoch > 0 && !existsSync(join(dataDirectory, voteLogName(epoch)))) epoch--;
  return inspectVoteLog({
    dataDirectory,
    codec: codecOf(epochs, epochs.of(epochs.first.cluster.epoch + epoch)),
    epoch,
  });
}

/** Returns the last stable checkpoint in the vote log of a stopped replica. */
async function stableOf(dataDirectory: string, epochs: Epochs): Promise<StableCheckpoint | undefined> {
  const { records } = await newestLog(dataDirectory, epochs);
  return records.reduce<StableCheckpoint | undefined>(
    (last, { record }) => (record.type === "stable" ? record.stable : last),
    undefined,
  );
}

/**
 * Returns the last slot that may have been decided, according to the vote log of a stopped replica. If `unread` is set,
 * it explains why the log could not be read in full, and later slots may exist.
 */
export async function lastLogged(
  dataDirectory: string,
  cluster: ClusterConfig,
): Promise<{ readonly seq: number; readonly unread: string | undefined }> {
  try {
    const log = await newestLog(dataDirectory, readEpochs(cluster, dataDirectory));
    const records = log.records.map(({ record }) => record);
    return {
      seq: recoveryHorizon(records, { head: records.findLast((record) => record.type === "stable")?.stable.seq }),
      unread: log.damage?.message,
    };
  } catch (error) {
    if (error instanceof NarsesError) return { seq: 0, unread: error.message };
    throw error;
  }
}

/**
 * Returns the newest block of a stopped replica that a quorum has signed, verified against the cluster file. Returns
 * undefined if the vote log holds no such certificate, or if the block's header is missing.
 * @throws NarsesError SNAPSHOT_INVALID if the certificate is invalid, and the errors of {@link stoppedSource}.
 */
export async function certifiedBlock(
  dataDirectory: string,
  cluster: ClusterConfig,
  header: (seq: SeqNum) => Promise<BlockHeader | undefined>,
): Promise<VerifiedSnapshotHead | undefined> {
  const epochs = readEpochs(cluster, dataDirectory);
  const stable = await stableOf(dataDirectory, epochs);
  const of = stable === undefined || stable.proof.length === 0 ? undefined : await header(stable.seq);
  if (stable === undefined || of === undefined) return undefined;
  return verifySnapshotHead(
    epochs.at(of.seq).codec.encodeSnapshotHead({ header: of, checkpoints: sorted(stable), bits: 0 }),
    epochs.file,
  );
}

const uncertified = (home: string, seq: number, stable: number): NarsesError =>
  new NarsesError(
    "UNAVAILABLE",
    `the replica in ${home} stopped in the middle of a checkpoint: its state is at block ` +
      `${seq}, but its vote log holds the certificate of block ${stable}. ` +
      "Start the replica and save the snapshot while it runs, or save it from another " +
      "replica. If the cluster is lost, `recover plan` needs no snapshot",
    { home, seq, stable },
  );

/** The state of a stopped replica. */
export interface StoppedSource extends StateSource {
  readonly cluster: ClusterConfig;
  /** The last slot that the replica's vote log knows. The state may be older. */
  readonly lastBlock: number;
}

/**
 * Opens the state of the stopped replica in `home`. It needs no key, and changes nothing in the databases that it
 * opens.
 * @throws NarsesError CONFIG_INVALID, DATA_DIR_LOCKED while the replica runs, DATA_CORRUPT, or UNAVAILABLE if the home
 * holds no certificate for its newest state.
 */
export async function stoppedSource(home: string): Promise<StoppedSource> {
  const { epochs, dataDirectory } = await loadHomeFiles(home);
  const cluster = epochs.file;
  if (!traitsOf(cluster).certifiesCheckpoints) {
    const message =
      `${home} belongs to a crash-fault cluster, whose replicas sign their state only ` +
      "while they run: start the replica, then save the snapshot";
    throw new NarsesError("UNAVAILABLE", message, { home });
  }
  const stable = await stableOf(dataDirectory, epochs);
  const state = await openStateAsStored({ directory: join(dataDirectory, "state"), hasher, mustExist: true });
  try {
    const [checkpoint] = state.checkpoints;
    const isStable = stable !== undefined && stable.proof.length > 0 && checkpoint?.seq === stable.seq;
    const own = isStable
      ? { header: await headerOf(state, join(dataDirectory, "blocks"), codecOf(epochs)), checkpoints: sorted(stable) }
      : undefined;
    const { header, checkpoints = [] } = own ?? epochStart(epochs, state) ?? {};
    if (checkpoint === undefined || header === undefined) throw uncertified(home, state.durableSeq, stable?.seq ?? 0);
    return {
      cluster,
      lastBlock: (await lastLogged(dataDirectory, cluster)).seq,
      name: home,
      isLocal: true,
      head: epochs.at(header.seq).codec.encodeSnapshotHead({ header, checkpoints, bits: checkpoint.nodes.bits }),
      table: () => Promise.resolve(tableEntries(checkpoint.nodes).entries),
      pages: () => pagesOf(hasher, checkpoint),
      close: () => state.close(),
    };
  } catch (error) {
    await state.close();
    throw error;
  }
}

async function headerOf(state: AuthenticatedState, directory: string, codec: Codec): Promise<BlockHeader | undefined> {
  if (state.anchor !== undefined) return state.anchor.header;
  const blocks = await openBlockStore({ directory, codec, mustExist: true });
  try {
    return (await blocks.get(seqNum(state.durableSeq)))?.header;
  } finally {
    await blocks.close();
  }
}
