/**
 * A replica that leaves the cluster stops last. The others may need its signature for the end of the epoch, or its
 * link to the next one, and it can only repeat them while it runs.
 */
import type { ClientTransport, ReplicaId } from "@narses/core";
import { pollEpochs, type Epochs, type Timers } from "@narses/client";
import { EPOCH_HAND_OVER_PATIENCE_MS } from "../limits.ts";

export interface HandOver {
  readonly epochs: Epochs;
  /** The epoch in which this replica runs. */
  readonly epoch: number;
  /** A new transport to the members of the last known epoch. */
  readonly transport: ClientTransport;
  readonly timers: Pick<Timers, "set" | "clear">;
  readonly signal: AbortSignal;
}

/** Returns the members of the last known epoch that had the same id and key in `epoch`. */
export function stayingSince(epochs: Epochs, epoch: number): readonly ReplicaId[] {
  const before = epochs.of(epoch)?.cluster.replicas ?? [];
  const { replicas } = epochs.current.cluster;
  return replicas.filter(({ id, publicKey }) => before[id]?.publicKey === publicKey).map(({ id }) => id);
}

/**
 * Resolves when so many staying replicas know the next epoch that they cannot all fail in it, or when the signal is
 * aborted. A survivor then gives the link to every replica that is behind. Joining replicas do not count, because a
 * replica that is behind does not know them.
 */
export async function untilHandedOver({ epochs, epoch, transport, timers, signal }: HandOver): Promise<void> {
  const { codec, quorums } = epochs.current;
  const staying = stayingSince(epochs, epoch);
  const informed = new Set<ReplicaId>();
  // After several reconfigurations, few old members may remain. The cluster has then long moved on without this
  // replica.
  let needed = Math.min(quorums.n - quorums.strong + 1, staying.length);
  // Staying replicas may be down for good. In the end it is enough that one correct replica has the link.
  const patience = timers.set(EPOCH_HAND_OVER_PATIENCE_MS, () => {
    needed = Math.min(needed, quorums.weak);
  });

  function onAnswer(from: ReplicaId, links: readonly Uint8Array[]): boolean {
    if (links.length > 0 && staying.includes(from)) informed.add(from);
    return informed.size >= needed;
  }

  try {
    if (needed === 0) await transport.stop();
    else await pollEpochs({ transport, codec, after: epoch, timers, signal, onAnswer });
  } finally {
    timers.clear(patience);
  }
}
