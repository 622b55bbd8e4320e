/** What the cluster has become since its file was written. */
import { Epochs, followByAsking, judgeChange, type ClusterChange, type JudgedChange } from "@narses/client";
import { CommandError, EXIT } from "../failure.ts";
import type { ClientFlags } from "../options.ts";
import { readCluster } from "../places.ts";

/** From the cluster file on, the replicas of each epoch are asked. @throws CommandError NOT_CONNECTED when too few answer. */
export async function epochsNow(flags: ClientFlags, signal: AbortSignal): Promise<Epochs> {
  const epochs = new Epochs(await readCluster(flags));
  const { createClientTransport } = await import("@narses/network");
  const late = AbortSignal.any([signal, AbortSignal.timeout(flags.timeout * 1_000)]);
  for (let further = true; further; ) {
    const { cluster, clusterId } = epochs.current;
    further = await followByAsking(epochs, createClientTransport({ cluster, clusterId, clientEpoch: epochs.first.cluster.epoch }), late);
  }
  if (!late.aborted) return epochs;
  signal.throwIfAborted();
  throw new CommandError("NOT_CONNECTED", EXIT.unreachable, `too few replicas said within ${flags.timeout} s which epoch they are in; start those that are down`, {});
}

/** As the replicas will judge it. */
export function judgedNow(epochs: Epochs, change: ClusterChange): JudgedChange {
  const { clusterId, first, current, count } = epochs;
  const ever = Array.from({ length: count }, (_, i) => epochs.of(first.cluster.epoch + i)?.cluster.replicas ?? []).flat();
  return judgeChange({ clusterId, current: current.cluster, isRetired: (key) => ever.some(({ publicKey, networkKey }) => key === publicKey || key === networkKey) }, change);
}
