/** Counts the costs of PBFT in the in-memory cluster. Each figure must equal its closed form, or the run fails. */
import {
  checkpointCost,
  MemoryCluster,
  NORMAL,
  normalCase,
  RESULT,
  shapeOf,
  total,
  type BatchShape,
  type Checks,
  type Cost,
  type PhaseCount,
  type Tally,
} from "@narses/lab";

/** Bytes of an encoded operation in every scenario here. */
export const PAYLOAD_BYTES = 128;

export const shape = (operations: number, bundle: number): BatchShape =>
  shapeOf(operations, bundle, { payloadBytes: PAYLOAD_BYTES, resultBytes: RESULT.length });

function checkCost(
  checks: Checks,
  name: string,
  count: Pick<PhaseCount, "messages" | "bytes" | "made" | "checked">,
  cost: Cost,
  times: number,
): void {
  checks.equal(`${name}: messages`, count.messages, cost.messages * times);
  checks.equal(`${name}: bytes`, count.bytes, cost.bytes * times);
  checks.equal(`${name}: signatures made`, count.made, cost.made * times);
  checks.equal(`${name}: signatures checked`, count.checked, cost.checked * times);
}

export interface NormalRow {
  readonly n: number;
  readonly f: number;
  readonly messages: number;
  readonly prePrepare: number;
  readonly prepare: number;
  readonly commit: number;
  readonly bytes: number;
  readonly made: number;
  readonly checkedMin: number;
  readonly checked: number;
  readonly fsyncs: number;
  readonly delays: number;
  readonly checkpointMessages: number;
}

function checkNormal(
  checks: Checks,
  name: string,
  tally: Tally,
  n: number,
  batch: BatchShape,
  { times, depth = 1 }: { readonly times: number; readonly depth?: number },
): void {
  const theory = normalCase(n, batch, depth);
  const { phases, requests, replies } = tally;
  checkCost(checks, `${name}, PRE-PREPARE`, phases["pre-prepare"], theory.prePrepare, times);
  checkCost(checks, `${name}, PREPARE`, phases.prepare, theory.prepare, times);
  checkCost(checks, `${name}, COMMIT`, phases.commit, theory.commit, times);
  checks.equal(`${name}, frames of mixed votes and anything else`, phases.mixed.messages + phases.other.messages, 0);
  checks.equal(`${name}, requests`, requests.messages, theory.requests.messages * times);
  checks.equal(`${name}, request bytes`, requests.bytes, theory.requests.bytes * times);
  checks.equal(`${name}, client signatures checked`, requests.checked, theory.requests.checked * times);
  checks.equal(`${name}, replies`, replies.messages, theory.replies.messages * times);
  checks.equal(`${name}, reply bytes`, replies.bytes, theory.replies.bytes * times);
  checks.equal(`${name}, outcome signatures`, replies.made, theory.replies.made * times);
  // Below n = 4 a replica may collect a quorum before it has cast its own vote, so that vote saves no check.
  if (n >= 4 && depth === 1)
    checks.equal(`${name}, checks up to the quorums`, total(tally, "needed", NORMAL), theory.checkedMin * times);
}

/** Counts the normal case, with one operation per batch and a checkpoint every two batches. */
export function normal(n: number, checks: Checks): NormalRow {
  const slots = 2;
  const cluster = new MemoryCluster({
    n,
    mergeVotes: false,
    parameters: { checkpointInterval: slots, logWindow: 2 * slots, pipelineDepth: 1 },
  });
  for (let slot = 0; slot < slots; slot++) cluster.submit([1], PAYLOAD_BYTES);
  const rounds = { executed: 0, stable: 0 };
  while (!cluster.isSettled) {
    cluster.step();
    if (rounds.executed === 0 && cluster.everywhere(({ executedSeq }) => executedSeq === slots))
      rounds.executed = cluster.round;
    if (rounds.stable === 0 && cluster.everywhere(({ stableSeq }) => stableSeq === slots))
      rounds.stable = cluster.round;
  }
  const { tally } = cluster;
  const name = `n = ${n}`;
  checkNormal(checks, name, tally, n, shape(1, 1), { times: slots });
  const checkpoint = checkpointCost(n);
  checkCost(checks, `${name}, CHECKPOINT`, tally.phases.checkpoint, checkpoint, 1);
  checks.equal(
    `${name}, waits for the disk`,
    tally.fsyncs,
    normalCase(n, shape(1, 1)).fsyncs * slots + checkpoint.fsyncs,
  );
  const first = cluster.answered.get(1 as never) ?? 0;
  checks.equal(`${name}, message delays`, first, normalCase(n, shape(1, 1)).delays);
  checks.equal(`${name}, CHECKPOINT: message delays`, rounds.stable - rounds.executed, checkpoint.delays);
  const per = (value: number): number => value / slots;
  return {
    n,
    f: cluster.quorums.f,
    messages: per(total(tally, "messages", NORMAL)),
    prePrepare: per(tally.phases["pre-prepare"].messages),
    prepare: per(tally.phases.prepare.messages),
    commit: per(tally.phases.commit.messages),
    bytes: per(total(tally, "bytes", NORMAL)),
    made: per(total(tally, "made", NORMAL)),
    checkedMin: per(total(tally, "needed", NORMAL)),
    checked: per(total(tally, "checked", NORMAL)),
    fsyncs: per(tally.fsyncs - checkpoint.fsyncs),
    delays: first,
    checkpointMessages: tally.phases.checkpoint.messages,
  };
}

export interface PipelineRow {
  readonly n: number;
  readonly depth: number;
  readonly messages: number;
  readonly textbook: number;
  readonly bytes: number;
  readonly made: number;
  readonly checked: number;
  readonly fsyncs: number;
}

/**
 * Counts `depth` batches that are proposed in one turn, with the votes of a turn in one frame. This is how production
 * runs under load.
 */
export function pipeline(n: number, depth: number, checks: Checks): PipelineRow {
  const parameters = {
    bundleOperationsMax: 1,
    batchOperationsMax: 1,
    pipelineDepth: depth,
    checkpointInterval: 2 * depth,
    logWindow: 4 * depth,
  };
  const cluster = new MemoryCluster({ n, mergeVotes: true, parameters });
  cluster.submit(Array<number>(depth).fill(1), PAYLOAD_BYTES);
  cluster.settle();
  const { tally } = cluster;
  const name = `n = ${n}, ${depth} slots at once, votes merged`;
  checks.equal(`${name}, slots that were answered`, cluster.answered.size, depth);
  checkNormal(checks, name, tally, n, shape(1, 1), { times: depth, depth });
  checks.equal(`${name}, waits for the disk`, tally.fsyncs, normalCase(n, shape(1, 1), depth).fsyncs * depth);
  const per = (value: number): number => value / depth;
  return {
    n,
    depth,
    messages: per(total(tally, "messages", NORMAL)),
    textbook: normalCase(n, shape(1, 1)).replicas.messages,
    bytes: per(total(tally, "bytes", NORMAL)),
    made: per(total(tally, "made", NORMAL)),
    checked: per(total(tally, "checked", NORMAL)),
    fsyncs: per(tally.fsyncs),
  };
}
