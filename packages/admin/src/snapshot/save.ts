/** Saves a snapshot from a running cluster or a stopped replica. */
import { setTimeout as delay } from "node:timers/promises";
import {
  acceptSnapshotHead,
  Epochs,
  EPOCHS_CALL,
  isFullPage,
  linksOf,
  openSnapshot,
  requestCheckpoint,
  systemTimers,
  type AppClient,
  type Client,
  type OpenSnapshot,
  type VerifiedSnapshotHead,
} from "@narses/client";
import { AdminError, NarsesError, type ClusterConfig } from "@narses/core";
import { hasher } from "@narses/crypto";
import {
  saveSnapshot as writeSnapshot,
  stoppedSource,
  type SnapshotInfo,
  type SnapshotProgress,
  type StateSource,
} from "@narses/host";
import { treeOf, writeSynced } from "@narses/storage";
import { PageOrder } from "@narses/storage/portable";
import { replicaToAsk } from "../cluster/choice.ts";
import { taskOf, type AdminOptions, type Task } from "../options.ts";

const POLL_MS = 50;
/** The error codes after which another replica is tried. */
const RETRY_CODES: ReadonlySet<string> = new Set([
  "CALL_FAILED",
  "NOT_CONNECTED",
  "TIMEOUT",
  "FRAME_INVALID",
  "SNAPSHOT_INVALID",
  "RECEIPT_INVALID",
]);

const mayRetry = (error: unknown): error is NarsesError => error instanceof NarsesError && RETRY_CODES.has(error.code);

interface SaveOptions extends AdminOptions {
  /** The only replica to ask. By default, another one takes over when one is slow, fails or lies. */
  readonly replica?: number | undefined;
  /** Submits the empty operations that lead to a checkpoint, if the client itself may only read. */
  readonly submitter?: Pick<AppClient, "change">;
  readonly onPages?: (progress: SnapshotProgress) => void;
}

export interface SavedSnapshot extends SnapshotInfo {
  readonly source: string;
  /** The number of acknowledged blocks that the snapshot does not cover. Any other number than 0 is an error. */
  readonly lacking: number;
  /** The path of the cluster file that must be kept with the snapshot, if the cluster was ever reconfigured. */
  readonly cluster?: string;
}

type Job = SaveOptions & Task & Required<Pick<SaveOptions, "onPages">> & { readonly file: string };

/** Returns the cluster file with links up to this replica's epoch, which may be later than any in the file. */
async function fileOf(client: Client, replica: number, file: ClusterConfig): Promise<ClusterConfig> {
  const epochs = new Epochs(file);
  for (;;) {
    const after = epochs.current.cluster.epoch;
    const links = linksOf(await client.call(replica, EPOCHS_CALL, { after }));
    if (!epochs.follow(links, after) || !isFullPage(links)) return epochs.file;
  }
}

function sourceOf({ head, state, reader }: OpenSnapshot<VerifiedSnapshotHead>): StateSource {
  const { seq, header, bits } = state;
  const verified = (table: Uint8Array): Uint8Array => {
    treeOf(table, { hasher, bits, root: header.stateRoot }, `of block ${seq}`);
    return table;
  };
  return {
    get name() {
      return `replica ${reader.mainDonor}`;
    },
    head,
    table: () => reader.table(bits, verified),
    pages: (tree) => reader.allPages(new PageOrder(hasher, tree)),
    close: (saved) => reader.close(saved),
  };
}

/** A replica that claims the highest block is preferred, so it could otherwise make every snapshot an old one. */
function requireBlock({ seq }: VerifiedSnapshotHead, needed: number): void {
  if (seq >= needed) return;
  throw new NarsesError("SNAPSHOT_INVALID", `it claimed to have block ${needed}, but its state ends at block ${seq}`);
}

/** The original cluster file lacks the later epochs, and no replica can provide them once the cluster is lost. */
function keepClusterFile(file: string, cluster: ClusterConfig): Pick<SavedSnapshot, "cluster"> {
  if ((cluster.links ?? []).length === 0) return {};
  const path = `${file}.cluster.json`;
  writeSynced(path, `${JSON.stringify(cluster, undefined, 2)}\n`);
  return { cluster: path };
}

interface Ending {
  readonly source: string;
  /** The newest block that was known at the start. */
  readonly head: number;
  /** Why the snapshot may end before `head`. */
  readonly cause: string;
  /** False if too few replicas have answered to rule out later blocks. */
  readonly isHeadSure: boolean;
}

/** @throws AdminError UNAVAILABLE if the snapshot may lack acknowledged blocks. Its file stays. */
function finish({ file }: Job, info: SnapshotInfo, cluster: ClusterConfig, ending: Ending): SavedSnapshot {
  const { source, head, cause, isHeadSure } = ending;
  const lacking = Math.max(0, head - info.seq);
  const saved = { source, ...info, lacking, ...keepClusterFile(file, cluster) };
  if (lacking === 0 && isHeadSure) return saved;
  const problem =
    lacking > 0
      ? `it lacks blocks ${info.seq + 1} to ${head}, because ${cause}`
      : `it may lack blocks after ${info.seq}, because too few replicas have answered`;
  const message = `the snapshot ${file} is valid and was kept, but ${problem}. Save again while a quorum of replicas runs`;
  throw new AdminError("UNAVAILABLE", "unreachable", message, { file, ...saved });
}

/** Returns whether a quorum has connected in time. A slow connection must not make the snapshot count as incomplete. */
async function untilQuorum(client: AppClient, { signal, timeoutMs }: Job): Promise<boolean> {
  const untilMs = Date.now() + timeoutMs;
  while (client.status().connected.length < client.epochs.current.quorums.strong) {
    if (Date.now() >= untilMs) return false;
    await delay(POLL_MS);
    signal.throwIfAborted();
  }
  return true;
}

async function saveFromCluster(client: AppClient, job: Job): Promise<SavedSnapshot> {
  const { file, signal, timeoutMs, submitter = client } = job;
  const { epochs } = client;
  const hasQuorum = await untilQuorum(client, job);
  const checkpoint = await requestCheckpoint({
    ...job,
    membership: epochs.current,
    connected: () => client.status().connected,
    call: (...call) => client.call(...call),
    change: (change) => submitter.change(change, { signal }),
  });
  const cause = `no newer checkpoint could be made: ${checkpoint.problem ?? "it did not become stable in time"}`;
  const isHeadSure = hasQuorum && checkpoint.reporters >= epochs.current.quorums.weak;
  const untilMs = Date.now() + timeoutMs;
  const failed: number[] = [];
  let refusal: NarsesError | undefined;
  const left = (replicas: readonly number[]): readonly number[] => replicas.filter((id) => !failed.includes(id));
  const isOver = (): boolean => job.replica !== undefined || failed.length >= epochs.current.replicas.length;
  const onFailure = (replica: number, error: unknown): void => {
    failed.push(replica);
    if (mayRetry(error) && !isOver())
      job.report("note", `replica ${replica} gave no snapshot: ${error.message}. Trying another replica`);
  };
  for (;;) {
    const holders = job.replica === undefined ? left(checkpoint.replicas) : [job.replica];
    // If no further replica connects, the last refusal explains the failure better than the missing connection.
    await replicaToAsk(client, { wanted: holders[0], asked: failed, untilMs }).catch((error: unknown) =>
      Promise.reject(refusal ?? error),
    );
    const failedBefore = failed.length;
    try {
      const snapshot = await openSnapshot({
        call: (...call) => client.call(...call),
        timers: systemTimers,
        signal,
        replicas: holders.length > 0 ? holders : left(client.status().connected),
        f: epochs.current.cluster.f,
        async accept(bytes, replica) {
          const latest = await fileOf(client, replica, epochs.file);
          // Either the client or the replica may know that the epoch of this head has ended.
          if (!epochs.isAhead(bytes)) acceptSnapshotHead(epochs, bytes);
          const head = acceptSnapshotHead(new Epochs(latest), bytes);
          if (holders.length > 1) requireBlock(head, checkpoint.seq);
          return { ...head, latest };
        },
        onFailure,
      });
      const { latest } = snapshot.state;
      const source = sourceOf(snapshot);
      let info: SnapshotInfo | undefined;
      try {
        info = await writeSnapshot(file, source, latest, { onProgress: job.onPages, signal });
        return finish(job, info, latest, { source: source.name, head: checkpoint.seq, cause, isHeadSure });
      } finally {
        await source.close(info !== undefined);
      }
    } catch (error) {
      if (!mayRetry(error) || isOver() || failed.length === failedBefore) throw error;
      refusal = error;
    }
  }
}

/**
 * Saves the state to a new file, and verifies it while writing. `from` is a client, or the home of a stopped replica.
 * @throws AdminError UNAVAILABLE if the snapshot may lack acknowledged blocks. The file is valid, and is kept.
 * @example
 * const { seq } = await saveSnapshot(client, "monday.snapshot");
 */
export async function saveSnapshot(
  from: AppClient | string,
  file: string,
  options: SaveOptions = {},
): Promise<SavedSnapshot> {
  const job = { onPages: () => undefined, ...options, ...taskOf(options, ["replica", "submitter", "onPages"]), file };
  if (typeof from !== "string") return saveFromCluster(from, job);
  const source = await stoppedSource(from);
  try {
    const info = await writeSnapshot(file, source, source.cluster, { onProgress: job.onPages, signal: job.signal });
    const cause = "a stopped replica has only its last checkpoint";
    return finish(job, info, source.cluster, { source: from, head: source.lastBlock, cause, isHeadSure: true });
  } finally {
    await source.close(true);
  }
}
