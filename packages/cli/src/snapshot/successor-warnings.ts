/**
 * Finds the mistakes that give a cluster two histories, or a successor that nobody reaches. Neither is refused, because a
 * rehearsal makes both, and because one faulty replica that keeps running must not prevent a recovery.
 */
import { setTimeout as delay } from "node:timers/promises";
import { Epochs } from "@narses/client";
import type { ClusterConfig } from "@narses/core";
import { isLoopbackAddress } from "@narses/host";
import { createClientTransport } from "@narses/network";

/** A replica that neither accepts nor refuses a connection within this time counts as stopped. */
const DIAL_MS = 5_000;
const POLL_MS = 20;

/** Warns if replicas of the old cluster still run. A connection proves a replica's key, and needs no right to read. */
export async function runningWarnings(old: ClusterConfig, signal: AbortSignal): Promise<readonly string[]> {
  const { clusterId, first, current } = new Epochs(old);
  const transport = createClientTransport({ cluster: current.cluster, clusterId, clientEpoch: first.cluster.epoch });
  await transport.start({ onReplica: () => undefined, onFrame: () => undefined });
  const isDialling = (): boolean => transport.peers().some(({ connected, problem }) => !connected && !problem);
  for (let waitedMs = 0; waitedMs < DIAL_MS && isDialling() && !signal.aborted; waitedMs += POLL_MS)
    await delay(POLL_MS);
  const running = transport.peers().flatMap(({ connected, replica }) => (connected ? [replica] : []));
  await transport.stop();
  if (running.length === 0) return [];
  return [
    `replica ${running.join(", ")} of the old cluster still runs, so there could be two histories. ` +
      "Stop the old replicas. To keep their later blocks, run `recover plan --survivor` with another directory",
  ];
}

const isOnLoopback = ({ replicas }: ClusterConfig): boolean =>
  replicas.every(({ addresses }) => addresses.every(isLoopbackAddress));

/** Warns if other machines could reach the old cluster, but cannot reach its successor. */
export function loopbackWarnings(old: ClusterConfig, successor: ClusterConfig): readonly string[] {
  if (!isOnLoopback(successor) || isOnLoopback(new Epochs(old).current.cluster)) return [];
  return [
    "unlike the old replicas, the new ones are on loopback, so no other machine reaches them. " +
      "To change that, repeat the command with another directory and --host",
  ];
}
