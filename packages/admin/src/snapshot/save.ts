/** Saves a snapshot from a running cluster or a stopped replica. */
import { Epochs, EPOCHS_CALL, linksOf, verifySnapshotHead, type AppClient, type Client } from "@narses/client";
import { requestCheckpoint } from "@narses/client/internal";
import { NarsesError, type ClusterConfig } from "@narses/core";
import {
  runningSource,
  saveSnapshot as writeSnapshot,
  stoppedSource,
  type SnapshotInfo,
  type SnapshotProgress,
} from "@narses/host";
import { writeSynced } from "@narses/storage";
import { replicaToAsk, untilConnected } from "../cluster/choice.ts";
import { taskOf, type AdminOptions, type Task } from "../options.ts";

/** The error codes after which another replica is tried. */
const RETRY_CODES: ReadonlySet<string> = new Set([
  "CALL_FAILED",
  "NOT_CONNECTED",
  "TIMEOUT",
  "FRAME_INVALID",
  "SNAPSHOT_INVALID",
  "RECEIPT_INVALID",
]);

interface SaveOptions extends AdminOptions {
  /** The only replica to ask. By default, the next one is asked when one fails or lies. */
  readonly replica?: number | undefined;
  /** Submits the empty operations that lead to a checkpoint, if the client itself may only read. */
  readonly submitter?: Pick<AppClient, "change">;
  readonly onPages?: (progress: SnapshotProgress) => void;
}

export interface SavedSnapshot extends SnapshotInfo {
  readonly source: string;
  /** The number of blocks that were known at the start, but that the snapshot does not cover. */
  readonly lacking: number;
  /** The path of the cluster file that must be kept with the snapshot, if the cluster was ever reconfigured. */
  readonly cluster?: string;
}

type Job = SaveOptions & Task & Required<Pick<SaveOptions, "onPages">> & { readonly file: string };

/** Returns the cluster file with links up to this replica's epoch, which may be later than any in the file. */
async function fileOf(client: Client, replica: number, file: ClusterConfig): Promise<ClusterConfig> {
  const epochs = new Epochs(file);
  const after = epochs.current.cluster.epoch;
  epochs.follow(linksOf(await client.call(replica, EPOCHS_CALL, { after })), after);
  return epochs.file;
}

/** A replica that claims the highest block is asked first, so it could otherwise make every snapshot an old one. */
function requireBlock(head: Uint8Array, cluster: ClusterConfig, needed: number): void {
  const { seq } = verifySnapshotHead(head, cluster);
  if (seq >= needed) return;
  throw new NarsesError("SNAPSHOT_INVALID", `it claimed to have block ${needed}, but its state ends at block ${seq}`);
}

/** `head` is the newest block that was known at the start, and `cause` says why the snapshot may end before it. */
function finish(
  job: Job,
  info: SnapshotInfo,
  cluster: ClusterConfig,
  { source, head, cause }: { source: string; head: number; cause: string },
): SavedSnapshot {
  const lacking = Math.max(0, head - info.seq);
  if (lacking > 0) job.report("warning", `the snapshot lacks blocks ${info.seq + 1} to ${head}, because ${cause}`);
  if ((cluster.links ?? []).length === 0) return { source, ...info, lacking };
  // The original cluster file lacks the later epochs, and no replica can provide them once the cluster is lost.
  const path = `${job.file}.cluster.json`;
  writeSynced(path, `${JSON.stringify(cluster, undefined, 2)}\n`);
  return { source, ...info, lacking, cluster: path };
}

async function saveFromCluster(client: AppClient, job: Job): Promise<SavedSnapshot> {
  const { file, signal, timeoutMs, submitter = client } = job;
  const { epochs } = client;
  await untilConnected(client, epochs.current.quorums.strong);
  const checkpoint = await requestCheckpoint({
    ...job,
    membership: epochs.current,
    connected: () => client.status().connected,
    call: (...call) => client.call(...call),
    change: (change) => submitter.change(change, { signal }),
  });
  const cause = `no newer checkpoint could be made: ${checkpoint.problem ?? "it did not become stable in time"}`;
  const untilMs = Date.now() + timeoutMs;
  const asked: number[] = [];
  let refusal: NarsesError | undefined;
  for (;;) {
    // If no further replica connects, the last refusal explains the failure better than the missing connection.
    const wanted = job.replica ?? checkpoint.replicas.find((id) => !asked.includes(id));
    const replica = await replicaToAsk(client, { wanted, asked, untilMs }).catch((error: unknown) =>
      Promise.reject(refusal ?? error),
    );
    asked.push(replica);
    try {
      const source = await runningSource(client, replica, signal);
      let info: SnapshotInfo | undefined;
      try {
        const latest = await fileOf(client, replica, epochs.file);
        const hasChoice = job.replica === undefined && checkpoint.replicas.some((id) => !asked.includes(id));
        if (hasChoice) requireBlock(source.head, latest, checkpoint.seq);
        info = await writeSnapshot(file, source, latest, { onProgress: job.onPages, signal });
        return finish(job, info, latest, { source: source.name, head: checkpoint.seq, cause });
      } finally {
        await source.close(info !== undefined);
      }
    } catch (error) {
      const isLast = job.replica !== undefined || asked.length === epochs.current.replicas.length;
      if (!(error instanceof NarsesError && RETRY_CODES.has(error.code)) || isLast) throw error;
      refusal = error;
      job.report("note", `replica ${replica} gave no snapshot: ${error.message}. Trying another replica`);
    }
  }
}

/**
 * Saves the state to a new file, and verifies it while writing. `from` is a client, or the home of a stopped replica.
 * @example
 * const { seq, lacking } = await saveSnapshot(client, "monday.snapshot");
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
    const cause = "a stopped replica has only its last checkpoint. Save from the running cluster to get everything";
    return finish(job, info, source.cluster, { source: from, head: source.lastBlock, cause });
  } finally {
    await source.close(true);
  }
}
