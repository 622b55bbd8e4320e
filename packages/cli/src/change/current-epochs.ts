/** Discovers the epochs that have begun since the cluster file was written. */
import { Epochs, followByAsking } from "@narses/client";
import { CommandError, EXIT } from "../failure.ts";
import type { ClientFlags } from "../options.ts";
import { readCluster } from "../locations.ts";
import type { CommandContext } from "../context.ts";

interface Asked {
  readonly epochs: Epochs;
  /** The members of the last known epoch that know no later one. */
  readonly confirming: readonly number[];
}

/** Follows the links until a quorum confirms an epoch, or until the time is up. */
async function askReplicas(flags: ClientFlags, signal: AbortSignal, known?: Epochs): Promise<Asked> {
  const epochs = known ?? new Epochs(await readCluster(flags));
  const [{ createClientTransport }, { untilLate }] = await Promise.all([
    import("@narses/network"),
    import("@narses/host"),
  ]);
  const clientEpoch = epochs.first.cluster.epoch;
  const confirming = await untilLate(flags.timeout * 1_000, signal, async (late) => {
    for (;;) {
      const { cluster, clusterId } = epochs.current;
      const transport = createClientTransport({ cluster, clusterId, clientEpoch });
      const replicas: number[] = [];
      const later = await followByAsking(epochs, transport, late, { onNone: (replica) => replicas.push(replica) });
      if (!later) return replicas;
    }
  });
  signal.throwIfAborted();
  return { epochs, confirming };
}

function describeUnconfirmed({ epochs, confirming }: Asked, { timeout }: ClientFlags): string {
  const { cluster, quorums, replicas } = epochs.current;
  const silent = replicas.filter((replica) => !confirming.includes(replica));
  return (
    `too few replicas confirmed within ${timeout} s that epoch ${cluster.epoch} is the latest: ` +
    `${confirming.length} did, and ${quorums.strong} are needed; start those that are down (${silent.join(", ")})`
  );
}

function unconfirmed(asked: Asked, flags: ClientFlags): CommandError {
  return new CommandError("NOT_CONNECTED", EXIT.unreachable, describeUnconfirmed(asked, flags), {});
}

/**
 * Returns the epochs up to the current one, starting from the cluster file or from those that are `known`.
 * @throws CommandError NOT_CONNECTED when no quorum confirms the last of them in time.
 */
export async function currentEpochs(flags: ClientFlags, signal: AbortSignal, known?: Epochs): Promise<Epochs> {
  const asked = await askReplicas(flags, signal, known);
  if (asked.confirming.length < asked.epochs.current.quorums.strong) throw unconfirmed(asked, flags);
  return asked.epochs;
}

/**
 * As `currentEpochs`, for commands that only display the cluster. They must work while it has no quorum, so f + 1
 * answers are enough when the time is up. The user is then warned that a later epoch may exist.
 */
export async function epochsToDisplay(
  { output, signal }: CommandContext,
  flags: ClientFlags,
): Promise<{ readonly epochs: Epochs; readonly confirmed: boolean }> {
  const asked = await askReplicas(flags, signal);
  const { weak, strong } = asked.epochs.current.quorums;
  if (asked.confirming.length < weak) throw unconfirmed(asked, flags);
  const confirmed = asked.confirming.length >= strong;
  if (!confirmed) output.note(`warning: ${describeUnconfirmed(asked, flags)}`);
  return { epochs: asked.epochs, confirmed };
}
