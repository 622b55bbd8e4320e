/**
 * Finds the mistakes that give a cluster two histories, or a successor that nobody reaches. None is refused, because
 * each is also a step of a rehearsal.
 */
import { appendFile, readFile } from "node:fs/promises";
import { setTimeout as delay } from "node:timers/promises";
import { Epochs } from "@narses/client";
import type { ClusterConfig } from "@narses/core";
import { isLoopbackAddress, type RecoveryApproval } from "@narses/host";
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

/** Records a signature beside its key file, and warns if that key has signed for another successor of the same cluster. */
export async function recordSuccessor(
  keyFile: string,
  { origin, clusterId }: RecoveryApproval,
): Promise<readonly string[]> {
  const file = `${keyFile}.successors`;
  const prefix = `${origin.cluster} `;
  const lines = (await readFile(file, "utf8").catch(() => "")).split("\n");
  const signed = lines.filter((line) => line.startsWith(prefix)).map((line) => line.slice(prefix.length));
  const warnings = signed
    .filter((other) => other !== clusterId)
    .map(
      (other) =>
        `this key has also signed for the successor ${other}, and two approved successors are two histories. ` +
        "Pass this recovery.json on only if the other successor will never run",
    );
  try {
    if (!signed.includes(clusterId)) await appendFile(file, `${prefix}${clusterId}\n`, { flush: true });
  } catch {
    warnings.push(`${file} cannot be written, so nothing will warn you if you sign for a second successor`);
  }
  return warnings;
}
