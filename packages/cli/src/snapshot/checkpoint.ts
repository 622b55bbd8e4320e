/** Has the cluster make a checkpoint before a snapshot is saved. */
import type { AppClient } from "@narses/client";
import { requestCheckpoint, type CheckpointOutcome } from "@narses/client/internal";
import { untilConnected } from "../cluster/choice.ts";
import { openConnection, type Connection } from "../connection.ts";
import type { SnapshotFlags } from "./flags.ts";

/** `reading` may have a key that cannot submit, so the empty operations use a connection of their own. */
export async function checkpointFor(
  reading: Connection,
  flags: SnapshotFlags,
  signal: AbortSignal,
): Promise<CheckpointOutcome> {
  const { client, epochs, cluster } = reading;
  await untilConnected(client, epochs.current.quorums.strong);
  let writing: Connection | undefined;
  try {
    return await requestCheckpoint({
      membership: epochs.current,
      connected: () => client.status().connected,
      call: (...call) => client.call(...call),
      async change(change) {
        writing ??= await openConnection(flags, { cluster, throwawayKey: true, signal });
        return (writing.client as AppClient).change(change, { signal });
      },
      replica: flags.fromReplica,
      timeoutMs: flags.timeout * 1_000,
      signal,
    });
  } finally {
    await writing?.close();
  }
}
