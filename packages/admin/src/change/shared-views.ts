/**
 * Keeps a plan from silencing replicas of release 0.6 and earlier. Such a replica takes its vote history for lost if it
 * enters an epoch with a view that this epoch has too, or if it restarts in a view that needs more than 32 bits.
 */
import { VIEWS_PER_EPOCH, type Membership } from "@narses/client";
import type { ClusterConfig } from "@narses/core";
import { refuseMissingFeatures } from "../cluster/old-programs.ts";
import type { ReplicaReport } from "../cluster/replica-report.ts";

/** The views that may still pass before the epoch ends. Rotation needs half a day for them. */
const VIEWS_SPARE = 4_096;

type Current = Pick<Membership, "cluster" | "start">;

/** Returns how many of the epoch's views a replica has used. A term of Raft has one view per replica, and uses two. */
function viewsUsed(view: number, { cluster, start }: Current): number {
  const { length } = cluster.replicas;
  if (cluster.engine !== "raft") return view - start.firstView;
  return 2 * (Math.floor(view / length) - Math.ceil(start.firstView / length) + 1);
}

/** @throws AdminError PROGRAM_OLD that names the staying replicas which the next epoch would silence. */
export function refuseSilencing(reports: readonly ReplicaReport[], current: Current, next: ClusterConfig): void {
  const { cluster, start } = current;
  const views = reports.flatMap(({ status }) => status?.view ?? []);
  // A correct replica has reached this view, so the others will follow it. A liar cannot raise it.
  const reached = views.sort((a, b) => b - a)[cluster.f] ?? 0;
  const isTooWide = start.firstView + 2 * VIEWS_PER_EPOCH >= 2 ** 32;
  const endangered = reports.filter(({ replica, status }) => {
    if (next.replicas[replica]?.publicKey !== cluster.replicas[replica]?.publicKey) return false;
    return isTooWide || viewsUsed(Math.max(reached, status?.view ?? 0), current) + VIEWS_SPARE >= VIEWS_PER_EPOCH;
  });
  const description = "a plan in a cluster of this age, and would stop voting after it";
  refuseMissingFeatures(endangered, [{ name: "shared-views", description }]);
}
