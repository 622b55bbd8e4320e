/** Refuses to order an operation while a replica runs a program that would not understand it. */
import { AdminError } from "@narses/core";
import type { ReplicaReport } from "./replica-report.ts";

/**
 * Checks that no replica runs release 0.1. Call it before you submit a reconfiguration or an application upgrade.
 *
 * A replica of release 0.1 treats a reconfiguration as malformed, and abandons every primary that proposes one. It also
 * refuses a new application version, after which its state diverges. A replica that does not answer blocks nothing. If
 * it runs 0.1, it stays behind until its program is upgraded.
 * @throws AdminError PROGRAM_OLD that names the replicas that still run release 0.1.
 */
export function refuseOldPrograms(reports: readonly ReplicaReport[]): void {
  // Release 0.1 reports no application version.
  const old = reports
    .filter(({ status }) => status !== undefined && status.appVersion === undefined)
    .map(({ replica }) => replica);
  if (old.length === 0) return;
  const who = old.length === 1 ? `replica ${old[0]} still runs` : `replicas ${old.join(", ")} still run`;
  const text =
    `${who} release 0.1, which does not support this operation: upgrade the program there first, ` +
    "one replica after the other";
  throw new AdminError("PROGRAM_OLD", "version", text, { replicas: old });
}

export interface NeededFeature {
  /** The name under which a replica lists the feature in its status. */
  readonly name: string;
  /** What the feature is, as the object of "does not support". */
  readonly description: string;
}

/** Lists the replicas that answered and whose program lacks the feature. */
export function replicasLacking(reports: readonly ReplicaReport[], { name }: NeededFeature): readonly number[] {
  const lacking = reports.filter(({ status }) => status !== undefined && status.features?.includes(name) !== true);
  return lacking.map(({ replica }) => replica);
}

/**
 * A replica that lacks a feature would compute another result for the operation, and diverge from the others.
 * A replica that does not answer blocks nothing, because the cluster already runs without it.
 * @throws AdminError PROGRAM_OLD that names the feature and the replicas that lack it.
 */
export function refuseMissingFeatures(reports: readonly ReplicaReport[], needed: readonly NeededFeature[]): void {
  for (const feature of needed) {
    const replicas = replicasLacking(reports, feature);
    if (replicas.length === 0) continue;
    const who = replicas.length === 1 ? `replica ${replicas[0]} runs` : `replicas ${replicas.join(", ")} run`;
    const problem = `${who} a program that does not support ${feature.description}`;
    const advice = "upgrade the program there first, one replica after the other";
    throw new AdminError("PROGRAM_OLD", "version", `${problem}: ${advice}`, { replicas, feature: feature.name });
  }
}
