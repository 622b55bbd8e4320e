/** Lets real engines decide one batch on the lock-step network, and counts what that takes. */
import { quorums, replicaId, seqNum } from "@narses/core";
import { newCount } from "./clusters/crash-cluster.ts";
import { EngineCluster, MULTI_PAXOS, RAFT } from "./clusters/engine-cluster.ts";
import { RESULT } from "./clusters/executed.ts";
import { MemoryCluster } from "./clusters/memory-cluster.ts";
import { total } from "./clusters/tally.ts";
import { PROTOCOLS, type Cluster, type Costs, type Load, type Row } from "./costs.ts";
import { closedFormOf } from "./theory/batch.ts";

const isByzantine = ({ protocol }: Cluster): boolean => protocol === "pbft" || protocol === "linear";

/** Returns why a cluster cannot be counted, or undefined. */
export function problemOf(cluster: Cluster): string | undefined {
  const { protocol, n, crashed } = cluster;
  const { title } = PROTOCOLS[protocol];
  const least = isByzantine(cluster) ? 4 : 3;
  if (n < least) return `${title} needs ${least} replicas to tolerate a fault, and ${n} were asked for`;
  const most = n - quorums(n, isByzantine(cluster) ? undefined : 0).strong;
  return crashed > most ? `${title} with ${n} replicas decides nothing if more than ${most} of them crash` : undefined;
}

function countPbft({ protocol, n, crashed }: Cluster, { operations, payloadBytes }: Load): Costs {
  // No checkpoint falls on the first slot, and the small window is valid for every size.
  const window = { checkpointInterval: 2, logWindow: 4, pipelineDepth: 1 };
  const cluster = new MemoryCluster({ n, mergeVotes: true, parameters: { ...window, linear: protocol === "linear" } });
  cluster.crashedFrom = n - crashed;
  cluster.submit([operations], payloadBytes);
  cluster.settle();
  const { tally, answered } = cluster;
  return {
    messages: total(tally, "messages"),
    bytes: total(tally, "bytes"),
    signaturesMade: total(tally, "made"),
    signaturesChecked: total(tally, "needed"),
    diskWaits: tally.fsyncs,
    delays: answered.get(seqNum(1)) ?? NaN,
  };
}

/** The batch after this one would announce its decision, so that is not counted. */
function countCrashTolerant({ protocol, n, crashed }: Cluster, { operations, payloadBytes }: Load): Costs {
  const cluster = new EngineCluster(protocol === "raft" ? RAFT : MULTI_PAXOS, n, payloadBytes);
  cluster.stand(replicaId(0));
  cluster.settle();
  cluster.crashedFrom = n - crashed;
  cluster.count = newCount();
  const asked = cluster.round;
  cluster.submit(operations);
  cluster.settle();
  const { messages, bytes, fsyncs } = cluster.count;
  const delays = (cluster.answered.at(-1) ?? NaN) - asked;
  return { messages, bytes, signaturesMade: 0, signaturesChecked: 0, diskWaits: fsyncs, delays };
}

/** The cluster must have no problem (see `problemOf`), and the load must fit into one bundle. */
export function countBatch(cluster: Cluster, load: Load): Row {
  const shape = { bundles: [load.operations], payloadBytes: load.payloadBytes, resultBytes: RESULT.length };
  const counted = isByzantine(cluster) ? countPbft(cluster, load) : countCrashTolerant(cluster, load);
  return { ...cluster, ...load, counted, closedForm: closedFormOf(cluster, shape) };
}
