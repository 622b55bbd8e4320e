/**
 * Keeps a plan from silencing replicas of release 0.6 and earlier. Such a replica takes its vote history for lost if it
 * enters an epoch with a view that this epoch has too, or if it restarts in a view that needs more than 32 bits.
 */
import { VIEWS_PER_EPOCH, type Membership } from "@narses/client";
import type { ClusterConfig } from "@narses/core";
import { refuseMissingFeatures, replicasLacking, type NeededFeature } from "../cluster/old-programs.ts";
import type { ReplicaReport } from "../cluster/replica-report.ts";

/** The views that may still pass before the epoch ends. Rotation needs half a day for them. */
const VIEWS_SPARE = 4_096;

const SHARED_VIEWS: NeededFeature = {
  name: "shared-views",
  description: "a plan in a cluster of this age, and would stop voting after it",
};

type Current = Pick<Membership, "cluster" | "start">;

/** Returns how many of the epoch's views a replica has used. A term of Raft has one view per replica, and uses two. */
function viewsUsed(view: number, { cluster, start }: Current): number {
  const { length } = cluster.replicas;
  if (cluster.engine !== "raft") return view - start.firstView;
  return 2 * (Math.floor(view / length) - Math.ceil(start.firstView / length) + 1);
}

/** Returns the reports of the replicas that stay, and whose views the next epoch may have too. */
function atRisk(reports: readonly ReplicaReport[], current: Current, next: ClusterConfig): readonly ReplicaReport[] {
  const { cluster, start } = current;
  const views = reports.flatMap(({ status }) => status?.view ?? []);
  // A correct replica has reached this view, so the others will follow it. A liar cannot raise it.
  const reached = views.sort((a, b) => b - a)[cluster.f] ?? 0;
  const isTooWide = start.firstView + 2 * VIEWS_PER_EPOCH >= 2 ** 32;
  return reports.filter(({ replica, status }) => {
    if (next.replicas[replica]?.publicKey !== cluster.replicas[replica]?.publicKey) return false;
    return isTooWide || viewsUsed(Math.max(reached, status?.view ?? 0), current) + VIEWS_SPARE >= VIEWS_PER_EPOCH;
  });
}

/** @throws AdminError PROGRAM_OLD that names the staying replicas which the next epoch would silence. */
export function refuseSilencing(reports: readonly ReplicaReport[], current: Current, next: ClusterConfig): void {
  refuseMissingFeatures(atRisk(reports, current, next), [SHARED_VIEWS]);
}

const whoRuns = (replicas: readonly number[]): string =>
  replicas.length === 1 ? `replica ${replicas[0]} runs` : `replicas ${replicas.join(", ")} run`;

/** Warns of the replicas that the last plan may have silenced, and of those that the next one would silence. */
export function silencingWarnings(
  reports: readonly ReplicaReport[],
  current: Current,
  next: ClusterConfig = current.cluster,
): readonly string[] {
  const forgetful = reports.filter(({ status }) => status?.silence?.cause === "amnesia");
  const silenced = current.start.seq === 0 ? [] : replicasLacking(forgetful, SHARED_VIEWS);
  const endangered = replicasLacking(atRisk(reports, current, next), SHARED_VIEWS);
  const warnings: string[] = [];
  if (silenced.length > 0)
    warnings.push(
      `${whoRuns(silenced)} release 0.6 or earlier, which can take its votes for lost after a plan. ` +
        "Upgrade the program there, and start it as usual, before you try anything else (operate/upgrades.md).",
    );
  if (endangered.length > 0)
    warnings.push(
      `${whoRuns(endangered)} release 0.6 or earlier, which stops voting after a plan in a cluster of this age. ` +
        "Upgrade the program there before anybody applies a plan (operate/upgrades.md).",
    );
  return warnings;
}
