/** Plays a scenario with real engines on the lock-step network, and counts what that takes. */
import { replicaId, seqNum, type AnyProtocol } from "@narses/core";
import { newCount } from "./clusters/crash-cluster.ts";
import { EngineCluster, MULTI_PAXOS, RAFT } from "./clusters/engine-cluster.ts";
import { MemoryCluster, WALL_MS } from "./clusters/memory-cluster.ts";
import { newTally, total } from "./clusters/tally.ts";
import { busiestBytesOf, merged, typeOf, volumeOf, type Traffic, type Volume } from "./clusters/traffic.ts";
import type { Cluster, Costs, Load, Row } from "./costs.ts";
import { requireTookPlace, type Snapshot } from "./outcome.ts";
import { batchOf, faultsOf, isByzantine, parametersOf, stepsOf, type Case, type Step } from "./scenario.ts";
import { closedFormOf } from "./theory/batch.ts";
import { closedFormOfCase } from "./theory/scenarios.ts";

export interface CountedCase extends Case {
  /** The number of faults that the cluster tolerates. */
  readonly f: number;
  readonly counted: Costs;
  readonly closedForm: Partial<Costs>;
  readonly byType: Traffic;
  /** The most bytes that one replica sent to the others. */
  readonly busiestBytes: number;
  readonly requests: Volume;
  readonly replies: Volume;
}

type Model = MemoryCluster | EngineCluster;

function modelOf(one: Case): Model {
  const { protocol, n, payloadBytes } = one;
  const parameters = parametersOf(one);
  if (isByzantine(protocol)) return new MemoryCluster({ n, mergeVotes: true, parameters });
  const cluster = new EngineCluster(protocol === "raft" ? RAFT : MULTI_PAXOS, n, payloadBytes, parameters);
  cluster.stand(replicaId(0));
  return cluster;
}

function* settle(model: Model): Generator<void> {
  while (!model.isSettled) {
    model.step();
    yield;
  }
}

function* play(model: Model, step: Step, one: Case): Generator<void> {
  switch (step.type) {
    case "order":
      for (let seq: number = model.status(0).executedSeq; seq < step.upTo; seq++) {
        model.submit([1], 1);
        yield* settle(model);
      }
      return;
    case "submit":
      return model.submit(batchOf(one).bundles, one.payloadBytes);
    case "lose":
      model.lose = (message: AnyProtocol["message"]) => step.types.includes(typeOf(message));
      return;
    case "crash":
      for (const id of step.replicas) model.crashed.add(id);
      return;
    case "give":
      for (const id of step.replicas) model.give(id, step.input as never);
      return;
    case "wait":
      while (model.isSettled) {
        for (const id of step.replicas) model.give(id, { type: "tick", wallMs: WALL_MS });
        yield;
      }
      return;
    case "checkpoint":
      for (const [id, input] of model.heldCheckpoints?.splice(0) ?? []) model.give(id, input);
      return;
    case "count":
      model.round = 0;
      model.sent.clear();
      model.tally = newTally();
      if (model instanceof EngineCluster) model.count = newCount();
  }
}

const snapshotOf = (model: Model, { n }: Case): Snapshot => ({
  statuses: Array.from({ length: n }, (_, id) => model.status(id)),
  crashed: new Set(model.crashed),
});

/** Counts a case that has no problem (see `problemOfCase`). It pauses after each round, so a caller can give up. */
export function* counting(
  one: Case,
  steps: readonly Step[] = stepsOf(one, 0, parametersOf(one)),
): Generator<void, CountedCase> {
  const model = modelOf(one);
  model.heldCheckpoints = [];
  yield* settle(model);
  let before = snapshotOf(model, one);
  for (const step of steps) {
    if (step.type === "count") before = snapshotOf(model, one);
    yield* play(model, step, one);
    yield* settle(model);
  }
  requireTookPlace(one, before, snapshotOf(model, one));
  const { tally } = model;
  const { requests, replies } = tally;
  const byReplica = [{}, ...model.sent.values()];
  const byType = merged(byReplica);
  const answered = model instanceof MemoryCluster ? model.answered.get(seqNum(1)) : model.answered.at(-1);
  return {
    ...one,
    f: faultsOf(one.protocol, one.n),
    counted: {
      ...volumeOf(byType),
      signaturesMade: total(tally, "made"),
      signaturesChecked: total(tally, "needed"),
      diskWaits: model instanceof MemoryCluster ? tally.fsyncs : model.count.fsyncs,
      delays: one.scenario === "batch" ? (answered ?? NaN) : model.round,
    },
    closedForm: closedFormOfCase(one),
    byType,
    busiestBytes: busiestBytesOf(byReplica),
    requests: volumeOf({ requests }),
    replies: volumeOf({ replies }),
  };
}

export function countCase(one: Case): CountedCase {
  const rounds = counting(one);
  let round = rounds.next();
  while (round.done !== true) round = rounds.next();
  return round.value;
}

/** The cluster must have no problem (see `problemOf`), and the load must fit into one batch. */
export function countBatch(cluster: Cluster, load: Load): Row {
  const { counted } = countCase({ ...cluster, ...load, scenario: "batch", slots: 0, open: 0 });
  return { ...cluster, ...load, counted, closedForm: closedFormOf(cluster, batchOf(load)) };
}
