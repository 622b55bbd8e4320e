/** Implements `snapshot save` and `snapshot verify`. */
import { Epochs, EPOCHS_CALL, linksOf, type Client } from "@narses/client";
import { NarsesError, type ClusterConfig } from "@narses/core";
import { runningSource, saveSnapshot, stoppedSource, verifySnapshot, type SnapshotInfo } from "@narses/host";
import { writeSynced } from "@narses/storage";
import { replicaToAsk } from "../cluster/choice.ts";
import { withConnection } from "../connection.ts";
import { usage, type Exit } from "../failure.ts";
import { readCluster, requireHome } from "../locations.ts";
import type { Product } from "../product.ts";
import { requireNewFile } from "../receipts/new-file.ts";
import { argument, type CommandContext } from "../context.ts";
import { fields, seconds } from "../table.ts";
import { checkpointFor } from "./checkpoint.ts";
import { progressOf, snapshotFields } from "./format.ts";
import type { SnapshotFlags } from "./flags.ts";

type Args = readonly (string | undefined)[];

/** The error codes after which another replica is tried. */
const RETRY_CODES: ReadonlySet<string> = new Set([
  "CALL_FAILED",
  "NOT_CONNECTED",
  "TIMEOUT",
  "FRAME_INVALID",
  "SNAPSHOT_INVALID",
  "RECEIPT_INVALID",
]);

interface Saved {
  readonly info: SnapshotInfo;
  /** The cluster file against which the snapshot verifies. */
  readonly cluster: ClusterConfig;
  readonly source: string;
  /** The newest block that was known when the command began. */
  readonly head: number;
  /** Why the snapshot may end before that block. */
  readonly cause: string;
}

/** Returns the cluster file with links up to this replica's epoch, which may be later than any in the file. */
async function fileOf(client: Client, replica: number, file: ClusterConfig): Promise<ClusterConfig> {
  const epochs = new Epochs(file);
  const after = epochs.current.cluster.epoch;
  epochs.follow(linksOf(await client.call(replica, EPOCHS_CALL, { after })), after);
  return epochs.file;
}

async function saveFromCluster({ output, signal }: CommandContext, file: string, flags: SnapshotFlags): Promise<Saved> {
  return withConnection(
    flags,
    { anonymous: true, replicasNeeded: 1, signal, note: output.note },
    async (connection) => {
      const { client, epochs } = connection;
      const checkpoint = await checkpointFor(connection, flags, signal);
      const cause = `no newer checkpoint could be made: ${checkpoint.problem ?? "it did not become stable in time"}`;
      const untilMs = Date.now() + flags.timeout * 1_000;
      const asked: number[] = [];
      let refusal: NarsesError | undefined;
      for (;;) {
        // If no further replica connects, the last refusal explains the failure better than the missing connection.
        const wanted = flags.fromReplica ?? checkpoint.replicas.find((id) => !asked.includes(id));
        const replica = await replicaToAsk(client, { wanted, asked, untilMs }).catch((error: unknown) =>
          Promise.reject(refusal ?? error),
        );
        asked.push(replica);
        try {
          const source = await runningSource(client, replica, signal);
          let saved = false;
          try {
            const latest = await fileOf(client, replica, epochs.file);
            const info = await saveSnapshot(file, source, latest, { onProgress: progressOf(output, "saving"), signal });
            saved = true;
            return { info, cluster: latest, source: source.name, head: checkpoint.seq, cause };
          } finally {
            await source.close(saved);
          }
        } catch (error) {
          const isLast = flags.fromReplica !== undefined || asked.length === epochs.current.replicas.length;
          if (!(error instanceof NarsesError && RETRY_CODES.has(error.code)) || isLast) throw error;
          refusal = error;
          output.note(`replica ${replica} gave no snapshot: ${error.message}. Trying another replica`);
        }
      }
    },
  );
}

async function saveFromHome({ output, signal }: CommandContext, file: string, home: string): Promise<Saved> {
  requireHome(home);
  const source = await stoppedSource(home);
  try {
    const { cluster } = source;
    return {
      info: await saveSnapshot(file, source, cluster, { onProgress: progressOf(output, "saving"), signal }),
      cluster,
      source: home,
      head: source.lastBlock,
      cause: "a stopped replica has only its last checkpoint. Save from the running cluster to get everything",
    };
  } finally {
    await source.close(true);
  }
}

/**
 * Writes the cluster file with its epoch links next to the snapshot. The original file lacks the later epochs, and no
 * replica can provide them once the cluster is lost.
 */
function saveClusterFileBeside(file: string, cluster: ClusterConfig): string | undefined {
  if ((cluster.links ?? []).length === 0) return undefined;
  const path = `${file}.cluster.json`;
  writeSynced(path, `${JSON.stringify(cluster, undefined, 2)}\n`);
  return path;
}

export async function save(
  context: CommandContext,
  args: Args,
  flags: SnapshotFlags,
  { name }: Product,
): Promise<undefined> {
  const file = argument(args, 0);
  if (flags.home !== undefined && flags.fromReplica !== undefined)
    throw usage("--home and --from-replica cannot be combined: pass only one", "home");
  requireNewFile(file);
  const started = performance.now();
  const { info, cluster, source, head, cause } =
    flags.home === undefined
      ? await saveFromCluster(context, file, flags)
      : await saveFromHome(context, file, flags.home);
  const saved = ["saved", `${file}, from ${source} (${seconds(performance.now() - started)})`] as const;
  const by = saveClusterFileBeside(file, cluster);
  const keep =
    by === undefined
      ? ""
      : `\nThe cluster has been reconfigured, so keep ${by} with the snapshot. ` +
        "You need it to verify and restore the snapshot";
  const check =
    "The snapshot was verified while it was written. To verify a copy, run: " +
    `${name} snapshot verify FILE --cluster ${by ?? "cluster.json"}`;
  const lacking = Math.max(0, head - info.seq);
  if (lacking > 0)
    context.output.note(`warning: the snapshot lacks blocks ${info.seq + 1} to ${head}, because ${cause}`);
  context.output.result(
    { file, source, ...info, lacking, ...(by !== undefined && { cluster: by }) },
    `${fields([saved, ...snapshotFields(info)])}\n${check}${keep}`,
  );
  return undefined;
}

export async function verify(
  { output, signal }: CommandContext,
  args: Args,
  flags: SnapshotFlags,
): Promise<Exit | undefined> {
  const file = argument(args, 0);
  const started = performance.now();
  const info = await verifySnapshot(file, await readCluster(flags), {
    onProgress: progressOf(output, "checking"),
    signal,
  });
  const verdict = [
    "snapshot",
    `${output.style("green", "valid")}, every page has the certified hash (${seconds(performance.now() - started)})`,
  ] as const;
  output.result({ valid: true, file, ...info }, fields([verdict, ...snapshotFields(info)]));
  return undefined;
}

export { restore } from "./restore.ts";
