/** Decides from the replicas' reports whether the cluster orders operations. A replica that answers may not work. */
import { quorums, TICK_MS, traitsOf, type ClusterConfig } from "@narses/core";
import { seconds } from "../text.ts";
import type { ReplicaReport, ReplicaState } from "./replica-report.ts";
import { waitingPlansIn } from "./waiting-plans.ts";

/** Long enough for most elections and view changes, and for replicas that have just started to connect. */
export const SETTLE_MS = 2_000;
/** A request is stalled after both this time and four request timeouts, as for the replica's own `/health`. */
const STALLED_MS = 10_000;

/** What keeps a replica that answers from ordering operations. */
export interface Obstacle {
  /** The text of the column "state". */
  readonly state: string;
  readonly detail?: string;
  /** True if the replica itself could vote, and only waits for others. */
  readonly waitsForOthers?: boolean;
}

export const quorumOf = ({ replicas, f }: ClusterConfig): number => quorums(replicas.length, f).strong;

/** Returns what keeps a replica from ordering operations, or undefined if nothing does. */
export function obstacleOf(replica: number, status: ReplicaState, cluster: ClusterConfig): Obstacle | undefined {
  const { frozen, transfer, fork, halted, silence, voters, primary, pendingOldestMs = 0 } = status;
  if (frozen === true) return { state: "frozen", detail: "its disk is full" };
  if (transfer !== undefined) {
    const detail = `state of block ${transfer.seq}: ${transfer.pagesHere} of ${transfer.pagesTotal} pages`;
    const state = transfer.reason === "diverged" ? "repairing" : "fetching state";
    return { state, detail: `${detail} (${transfer.phase})` };
  }
  if (fork !== undefined) return { state: "forked", detail: `it has signed no result after block ${fork.signedSeq}` };
  if (halted !== undefined) return { state: "halted", detail: halted };
  if (silence !== undefined) return { state: "does not vote", detail: silence.reason };
  if (!status.active && status.rotated !== true) return { state: "view change", waitsForOthers: true };
  if (voters?.includes(replica) === false) return { state: "does not vote", detail: "its clock is wrong" };
  const needed = quorumOf(cluster);
  // A follower of Raft or Multi-Paxos needs only its leader.
  const follows = traitsOf(cluster).faults === "crash" && primary !== replica && voters?.includes(primary) === true;
  if (voters !== undefined && voters.length < needed && !follows) {
    const detail = `it hears ${voters.length} of the ${needed} voters that it needs, itself included`;
    return { state: "no quorum", detail, waitsForOthers: true };
  }
  if (pendingOldestMs > Math.max(STALLED_MS, 4 * cluster.parameters.requestTimeoutTicks * TICK_MS)) {
    const detail = `a request has been waiting for ${seconds(pendingOldestMs)}`;
    return { state: "stalled", detail, waitsForOthers: true };
  }
  return undefined;
}

export interface Answering {
  readonly replica: number;
  readonly status: ReplicaState;
  readonly obstacle: Obstacle | undefined;
}

export function answeringOf(reports: readonly ReplicaReport[], cluster: ClusterConfig): readonly Answering[] {
  return reports.flatMap(({ replica, status }) =>
    status === undefined ? [] : [{ replica, status, obstacle: obstacleOf(replica, status, cluster) }],
  );
}

/** Returns whether a quorum works together. With Raft and Multi-Paxos, it must include the leader. */
function orders(up: readonly Answering[], cluster: ClusterConfig): boolean {
  const working = up.filter(({ obstacle }) => obstacle === undefined);
  if (working.length < quorumOf(cluster)) return false;
  if (traitsOf(cluster).faults === "byzantine") return true;
  const hindered = up.filter(({ obstacle }) => obstacle !== undefined).map(({ replica }) => replica);
  return working.some(({ status }) => !hindered.includes(status.primary));
}

/** Returns the block at which a replica knows of a fork, or else one for which two replicas report different hashes. */
function splitAt(up: readonly Answering[]): number | undefined {
  const differs = ({ status: { seq, block, stateRoot } }: Answering): boolean =>
    up.some(({ status }) => status.seq === seq && (status.stateRoot !== stateRoot || status.block !== block));
  return up.find(({ status }) => status.fork !== undefined)?.status.fork?.seq ?? up.find(differs)?.status.seq;
}

/** What the replicas' reports say about the cluster. */
export interface ClusterHealth {
  /** True if the cluster orders operations and no blocks differ. One lying replica can make it false. */
  readonly healthy: boolean;
  /** True if a quorum reports that it works. A lying replica counts only for itself. */
  readonly ordering: boolean;
  /** A block that differs between replicas. It is the first one if they have compared their chains. */
  readonly divergedAt: number | undefined;
  readonly reports: readonly ReplicaReport[];
  /** The plans that more than f replicas report as waiting for approvals. Absent if there are none. */
  readonly plans?: NonNullable<ReplicaState["plans"]>;
}

export function healthOf(reports: readonly ReplicaReport[], cluster: ClusterConfig): ClusterHealth {
  const up = answeringOf(reports, cluster);
  const ordering = orders(up, cluster);
  const divergedAt = splitAt(up);
  const plans = waitingPlansIn(reports, cluster);
  return {
    healthy: ordering && divergedAt === undefined,
    ordering,
    divergedAt,
    reports,
    ...(plans.length > 0 && { plans }),
  };
}
