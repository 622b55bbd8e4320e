/** What the cluster has become since its file was written. */
import { Epochs, followByAsking, judgeChange, type ClusterChange, type JudgedChange } from "@narses/client";
import { CommandError, EXIT } from "../failure.ts";
import type { ClientFlags } from "../options.ts";
import { readCluster } from "../places.ts";

/** From the cluster file on, or from what is `known`, the replicas of each epoch are asked. @throws CommandError NOT_CONNECTED when too few answer. */
export async function epochsNow(flags: ClientFlags, signal: AbortSignal, known?: Epochs): Promise<Epochs> {
  const epochs = known ?? new Epochs(await readCluster(flags));
  const [{ createClientTransport }, { within }] = await Promise.all([import("@narses/network"), import("@narses/replica")]);
  const inTime = await within(flags.timeout * 1_000, signal, async (late) => {
    for (let further = true; further; ) {
      const { cluster, clusterId } = epochs.current;
      further = await followByAsking(epochs, createClientTransport({ cluster, clusterId, clientEpoch: epochs.first.cluster.epoch }), late);
    }
    return !late.aborted;
  });
  if (inTime) return epochs;
  signal.throwIfAborted();
  throw new CommandError("NOT_CONNECTED", EXIT.unreachable, `too few replicas said within ${flags.timeout} s which epoch they are in; start those that are down`, {});
}

/** As the replicas will judge it. */
export function judgedNow(epochs: Epochs, change: ClusterChange): JudgedChange {
  const { clusterId, first, current, count } = epochs;
  const ever = Array.from({ length: count }, (_, i) => epochs.of(first.cluster.epoch + i)?.cluster.replicas ?? []).flat();
  return judgeChange({ clusterId, current: current.cluster, isRetired: (key) => ever.some(({ publicKey, networkKey }) => key === publicKey || key === networkKey) }, change);
}
