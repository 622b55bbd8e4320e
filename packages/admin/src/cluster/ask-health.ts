/** Asks a running cluster for its health. */
import { setTimeout as delay } from "node:timers/promises";
import type { AppClient } from "@narses/client";
import type { AdminOptions } from "../options.ts";
import { answeringOf, healthOf, quorumOf, SETTLE_MS, type ClusterHealth } from "./health.ts";
import { reportsOf } from "./replica-report.ts";

/**
 * Asks every replica for its status. If a quorum answers but orders nothing, it waits for an election and asks again.
 * @example
 * const { healthy, reports } = await clusterHealth(client);
 */
export async function clusterHealth(
  client: AppClient,
  { signal }: Pick<AdminOptions, "signal"> = {},
): Promise<ClusterHealth> {
  const ask = async (): Promise<ClusterHealth> =>
    healthOf(await reportsOf(client, signal), client.epochs.current.cluster);
  const health = await ask();
  const { cluster } = client.epochs.current;
  if (health.ordering || answeringOf(health.reports, cluster).length < quorumOf(cluster)) return health;
  await delay(SETTLE_MS);
  return ask();
}
