/** Explains the cluster's health in one sentence, with the command that helps. */
import { traitsOf, type ClusterConfig } from "@narses/core";
import type { Product } from "../product.ts";
import { count } from "../table.ts";
import { answeringOf, healthOf, quorumOf, SETTLE_MS, type Answering, type ReplicaReport } from "@narses/admin";

const START_ADVICE =
  "; start the replicas that do not answer. If their addresses have changed, " +
  "list the new ones under `moved` in your cluster.json";
const FEWER_FAULTS = "but the cluster tolerates fewer further faults";

export interface Verdict {
  readonly healthy: boolean;
  readonly text: string;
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

function lagText(up: readonly Answering[], { parameters }: ClusterConfig): string {
  const heads = up.map(({ status }) => status.seq);
  const lag = Math.max(...heads) - Math.min(...heads);
  if (lag === 0) return "all replicas answer and have the same state root";
  if (lag <= parameters.checkpointInterval) return "all replicas answer; some are a few blocks behind";
  return `all replicas answer; the slowest is ${count(lag)} blocks behind`;
}

/** Gives each replica's own account of a fork, because any single one may lie. */
function splitText(up: readonly Answering[], split: number, { name, loadApp }: Product): string {
  const accounts = up.flatMap(({ replica, status: { fork } }) => {
    if (fork === undefined) return [];
    const { seq, isFirst, operation, program, others } = fork;
    const peers = others.map((other) => other.replica).join(", ");
    const silent = others.filter((other) => !up.some(({ replica: id, status }) => id === other.replica && status.fork));
    return [
      `  replica ${replica} differs from ${peers} in block ${seq}${isFirst ? "" : " or earlier"}, in ${operation}`,
      `    it runs ${program}`,
      ...silent.map((other) => `    replica ${other.replica} runs ${other.program}`),
    ];
  });
  const advice = `run: ${name} verify chain --from-replica N${loadApp === undefined ? " --app RULES" : ""}`;
  if (accounts.length === 0)
    return `replicas differ in the state after block ${split}: one of them is faulty; ${advice}`;
  return ["the replicas have forked:", ...accounts, `To find out which side is right, ${advice}`].join("\n");
}

/** Sums the reports up in one sentence. The cluster is healthy if it orders operations and no states differ. */
export async function verdictOf(
  reports: readonly ReplicaReport[],
  cluster: ClusterConfig,
  product: Product,
): Promise<Verdict> {
  const up = answeringOf(reports, cluster);
  const { ordering, divergedAt: split } = healthOf(reports, cluster);
  if (split !== undefined) return { healthy: false, text: splitText(up, split, product) };
  if (!ordering) return { healthy: false, text: await whyNothingIsOrdered(reports, cluster, product) };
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
