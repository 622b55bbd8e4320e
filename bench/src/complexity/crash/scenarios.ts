/** Counts the costs of Raft, Multi-Paxos and basic Paxos. Each figure must equal its closed form, or the run fails. */
import {
  basicPaxosCase,
  EngineCluster,
  MULTI_PAXOS,
  multiPaxosCase,
  newCount,
  RAFT,
  raftCase,
  type Checks,
  type CrashCase,
  type CrashCluster,
  type CrashCost,
  type LogCluster,
} from "@narses/lab";
import { replicaId } from "@narses/core";
import { PAYLOAD_BYTES, shape } from "../scenarios.ts";
import { BasicPaxosCluster } from "./basic-paxos.ts";

/** The number of batches submitted in a row, one message delay apart. */
const FOLLOWING = 8;
/** The number of slots that a new leader finds open. */
const OPEN = 8;

export interface EngineRow extends CrashCase {
  /** The messages for a batch that no other follows, until every replica knows that it is decided. */
  readonly alone: number;
  /**
   * The cost of electing a leader that finds `OPEN` slots open. It is undefined for a protocol without leaders, and for
   * a single replica.
   */
  readonly takeover: CrashCost | undefined;
}

export interface CrashRow {
  readonly n: number;
  readonly raft: EngineRow;
  readonly multiPaxos: EngineRow;
  readonly basicPaxos: EngineRow;
}

/** Returns the cost of `act`, divided by `times`. `act` returns the message delays. */
function costOf<M>(cluster: CrashCluster<M>, { bytes }: CrashCost, act: () => number, times = 1): CrashCost {
  cluster.count = newCount();
  const delays = act();
  cluster.settle();
  const { count } = cluster;
  return {
    messages: count.messages / times,
    bytes: bytes === undefined ? undefined : count.bytes / times,
    fsyncs: count.fsyncs / times,
    delays,
  };
}

function check(checks: Checks, name: string, cost: CrashCost, theory: CrashCost): CrashCost {
  checks.equal(`${name}: messages`, cost.messages, theory.messages);
  if (theory.bytes !== undefined) checks.equal(`${name}: bytes`, cost.bytes ?? 0, theory.bytes);
  checks.equal(`${name}: waits for the disk`, cost.fsyncs, theory.fsyncs);
  checks.equal(`${name}: message delays`, cost.delays, theory.delays);
  return cost;
}

/** Runs rounds until `done` holds or no message is in flight, and returns their number. */
function rounds<M>(cluster: CrashCluster<M>, done: () => boolean): number {
  const begun = cluster.round;
  while (!done() && !cluster.isSettled) cluster.step();
  return cluster.round - begun;
}

/** Makes `times` requests in a row, and returns the longest delay from a request to its answer. */
function answers<M>(cluster: CrashCluster<M>, ask: () => void, times = 1): number {
  const asked = cluster.round;
  const known = cluster.answered.length;
  for (let i = 0; i < times; i++) {
    ask();
    cluster.step();
  }
  cluster.settle();
  return Math.max(...cluster.answered.slice(known).map((round, i) => round - asked - i));
}

function log<M>(
  engine: string,
  cluster: LogCluster<M>,
  theoryOf: (open: number) => CrashCase,
  checks: Checks,
): EngineRow {
  const { n } = cluster;
  const name = `${engine}, n = ${n}`;
  const theory = theoryOf(0);
  const elect = (id: number, open: number): CrashCost | undefined => {
    const form = theoryOf(open).election;
    if (form === undefined) return undefined;
    const candidate = replicaId(id);
    const cost = costOf(cluster, form, () => {
      cluster.stand(candidate);
      return rounds(cluster, () => cluster.leads(candidate));
    });
    const election = `${name}, new leader with ${open} open slots`;
    checks.equal(`${election}: the candidate leads`, Number(cluster.leads(candidate)), 1);
    return check(checks, election, cost, form);
  };
  const isKnown = (): boolean => new Set(cluster.executed).size === 1;
  const announce = (): number => {
    cluster.beat();
    return rounds(cluster, isKnown);
  };
  const election = elect(0, 0);
  costOf(cluster, theory.push, announce); // Announce the decision of the null batch, if there is one.
  const followed = costOf(cluster, theory.batch, () => answers(cluster, () => cluster.submit(), FOLLOWING), FOLLOWING);
  const batch = check(checks, `${name}, a batch that others follow`, followed, theory.batch);
  checks.equal(
    `${name}, a batch that none follows: replicas that know of it`,
    cluster.executed.filter((seq) => seq === Math.max(...cluster.executed)).length,
    1,
  );
  const push = check(
    checks,
    `${name}, the word that it is decided`,
    costOf(cluster, theory.push, announce),
    theory.push,
  );
  const alone = costOf(cluster, theory.batch, () => answers(cluster, () => cluster.submit()) + announce()).messages;
  checks.equal(`${name}, a batch alone: messages`, alone, theory.batch.messages + theory.push.messages);
  checks.equal(`${name}, a batch alone: every replica knows of it`, isKnown() ? 1 : 0, 1);
  const answered = cluster.answered.length;
  const read = check(
    checks,
    `${name}, a linearizable read`,
    costOf(cluster, theory.read, () => answers(cluster, () => cluster.read())),
    theory.read,
  );
  checks.equal(`${name}, reads that were answered`, cluster.answered.length - answered, 1);
  if (n === 1) return { election, batch, push, alone, read, takeover: undefined };
  costOf(cluster, theory.push, announce);
  cluster.lose = cluster.acknowledges;
  for (let slot = 0; slot < OPEN; slot++) cluster.submit();
  cluster.settle();
  cluster.lose = () => false;
  cluster.forgetLeader();
  const decided = cluster.answered.length;
  const takeover = elect(1, OPEN);
  checks.equal(`${name}, open slots that the new leader decides`, cluster.answered.length - decided, OPEN);
  return { election, batch, push, alone, read, takeover };
}

function basicPaxos(n: number, checks: Checks): EngineRow {
  const cluster = new BasicPaxosCluster(n);
  const name = `basic Paxos, n = ${n}`;
  const theory = basicPaxosCase(n);
  const batch = check(
    checks,
    `${name}, a value`,
    costOf(cluster, theory.batch, () => answers(cluster, () => cluster.submit())),
    theory.batch,
  );
  checks.equal(`${name}, replicas that know the value`, cluster.informed, 1);
  const push = check(
    checks,
    `${name}, telling the others`,
    costOf(cluster, theory.push, () => {
      cluster.announce();
      return rounds(cluster, () => cluster.informed === n);
    }),
    theory.push,
  );
  checks.equal(`${name}, replicas that were told the value`, cluster.informed, n);
  return { batch, push, alone: batch.messages + push.messages, election: undefined, takeover: undefined, read: batch };
}

export function crash(n: number, checks: Checks): CrashRow {
  return {
    n,
    raft: log("Raft", new EngineCluster(RAFT, n, PAYLOAD_BYTES), () => raftCase(n, shape(1, 1)), checks),
    multiPaxos: log(
      "Multi-Paxos",
      new EngineCluster(MULTI_PAXOS, n, PAYLOAD_BYTES),
      (open) => multiPaxosCase(n, shape(1, 1), open),
      checks,
    ),
    basicPaxos: basicPaxos(n, checks),
  };
}
