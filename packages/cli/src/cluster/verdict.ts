/** Decides from the replicas' reports whether the cluster orders operations. A replica that answers may not work. */
import { quorums, TICK_MS, traitsOf, type ClusterConfig } from "@narses/core";
import type { Product } from "../product.ts";
import { count, seconds } from "../table.ts";
import type { ReplicaReport, ReplicaState } from "./replica-report.ts";

/** Long enough for most elections and view changes, and for replicas that have just started to connect. */
export const SETTLE_MS = 2_000;
/** A request is stalled after both this time and four request timeouts, as for the replica's own `/health`. */
const STALLED_MS = 10_000;

const START_ADVICE =
  "; start the replicas that do not answer. If their addresses have changed, " +
  "list the new ones under `moved` in your cluster.json";
const FEWER_FAULTS = "but the cluster tolerates fewer further faults";

/** What keeps a replica that answers from ordering operations. */
export interface Obstacle {
  /** The text of the column "state". */
  readonly state: string;
  readonly detail?: string;
  /** True if the replica itself could vote, and only waits for others. */
  readonly waitsForOthers?: boolean;
}

export interface Verdict {
  readonly healthy: boolean;
  readonly text: string;
}

const quorumOf = ({ replicas, f }: ClusterConfig): number => quorums(replicas.length, f).strong;

/** Returns what keeps a replica from ordering operations, or undefined if nothing does. */
export function obstacleOf(replica: number, status: ReplicaState, cluster: ClusterConfig): Obstacle | undefined {
  const { frozen, transfer, halted, silence, voters, primary, pendingOldestMs = 0 } = status;
  if (frozen === true) return { state: "frozen", detail: "its disk is full" };
  if (transfer !== undefined) {
    const detail = `state of block ${transfer.seq}: ${transfer.pagesHere} of ${transfer.pagesTotal} pages`;
    const state = transfer.reason === "diverged" ? "repairing" : "fetching state";
    return { state, detail: `${detail} (${transfer.phase})` };
  }
  if (halted !== undefined) return { state: "halted", detail: halted };
  if (silence !== undefined) return { state: "does not vote", detail: silence.reason };
  if (!status.active) return { state: "view change", waitsForOthers: true };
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

interface Answering {
  readonly replica: number;
  readonly status: ReplicaState;
  readonly obstacle: Obstacle | undefined;
}

function answeringOf(reports: readonly ReplicaReport[], cluster: ClusterConfig): readonly Answering[] {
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

/** Returns whether enough replicas answer but order nothing. That may pass within `SETTLE_MS`. */
export function maySettle(reports: readonly ReplicaReport[], cluster: ClusterConfig): boolean {
  const up = answeringOf(reports, cluster);
  return up.length >= quorumOf(cluster) && !orders(up, cluster);
}

/** Returns advice on how to restore a quorum when enough replicas answer but too few vote. */
async function quorumAdvice(reports: readonly ReplicaReport[], cluster: ClusterConfig, name: string): Promise<string> {
  const { wayOut } = await import("@narses/runtime");
  const members = reports.map(({ replica, status }) => ({
    replica,
    forgot: status?.silence?.cause === "amnesia",
    answers: status !== undefined,
  }));
  const crashes = traitsOf(cluster).faults === "crash";
  const way = wayOut(members, { f: cluster.f, quorum: quorumOf(cluster), crashes });
  if (way !== undefined) return `. They wait for ${way}`;
  return members.every(({ answers }) => answers)
    ? `; to see what they are waiting for, run: ${name} why`
    : START_ADVICE;
}

async function whyNothingIsOrdered(
  reports: readonly ReplicaReport[],
  cluster: ClusterConfig,
  { name, operation }: Product,
): Promise<string> {
  const up = answeringOf(reports, cluster);
  const needed = quorumOf(cluster);
  const shortfall = `${needed} are needed to order ${operation}s`;
  if (up.length < needed) return `${up.length} of ${reports.length} replicas answer, ${shortfall}${START_ADVICE}`;
  if (up.every(({ obstacle }) => obstacle?.state === "halted")) {
    return `the replicas have stopped executing, so no ${operation} is ordered; to see what to do, run: ${name} why`;
  }
  const able = up.filter(({ obstacle }) => obstacle === undefined || obstacle.waitsForOthers === true);
  if (able.length < needed) {
    const advice = await quorumAdvice(reports, cluster, name);
    return `${able.length} of ${reports.length} replicas vote, ${shortfall}${advice}`;
  }
  const states = new Set(able.map(({ obstacle }) => obstacle?.state));
  let cause = `have had no leader for ${SETTLE_MS / 1_000} s`;
  if (states.has("stalled")) cause = "requests have been waiting for too long";
  if (states.has("no quorum")) cause = "too few of them hear each other";
  return `replicas answer, but ${cause}, so no ${operation} is ordered; to see what they are waiting for, run: ${name} why`;
}

/** Returns a block after which two replicas report different states. */
function splitAt(up: readonly Answering[]): number | undefined {
  const differs = ({ status }: Answering): boolean =>
    up.some((other) => other.status.seq === status.seq && other.status.stateRoot !== status.stateRoot);
  return up.find(differs)?.status.seq;
}

function lagText(up: readonly Answering[], { parameters }: ClusterConfig): string {
  const heads = up.map(({ status }) => status.seq);
  const lag = Math.max(...heads) - Math.min(...heads);
  if (lag === 0) return "all replicas answer and have the same state root";
  if (lag <= parameters.checkpointInterval) return "all replicas answer; some are a few blocks behind";
  return `all replicas answer; the slowest is ${count(lag)} blocks behind`;
}

/** Sums the reports up in one sentence. The cluster is healthy if it orders operations and no states differ. */
export async function verdictOf(
  reports: readonly ReplicaReport[],
  cluster: ClusterConfig,
  product: Product,
): Promise<Verdict> {
  const up = answeringOf(reports, cluster);
  const split = splitAt(up);
  if (split !== undefined) {
    const advice = `run: ${product.name} verify chain --from-replica N`;
    const text = `replicas differ in the state after block ${split}: one of them is faulty; ${advice}`;
    return { healthy: false, text };
  }
  if (!orders(up, cluster)) return { healthy: false, text: await whyNothingIsOrdered(reports, cluster, product) };
  const n = reports.length;
  const ahead = up.filter(({ status }) => status.timeAheadMs !== undefined).length;
  if (2 * ahead > n) {
    const text =
      `${product.operation}s are ordered, but the agreed time is ahead of the clocks of ${ahead} replicas ` +
      `and stands still, so no timer fires; run: ${product.name} why`;
    return { healthy: true, text };
  }
  const working = up.filter(({ obstacle }) => obstacle === undefined).length;
  const damaged = up.find(({ status }) => status.damage?.repaired === false);
  if (working === n && damaged !== undefined) {
    const text = `all replicas answer, but replica ${damaged.replica} has damage on its disk; run: ${product.name} why`;
    return { healthy: true, text };
  }
  if (working === n) return { healthy: true, text: lagText(up, cluster) };
  const answer = up.length === n ? "all replicas answer" : `${up.length} of ${n} replicas answer`;
  const vote = working === up.length ? "" : `, ${working} of ${n} vote`;
  return { healthy: true, text: `${answer}${vote}: ${product.operation}s are still ordered, ${FEWER_FAULTS}` };
}
