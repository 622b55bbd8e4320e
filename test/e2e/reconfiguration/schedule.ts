/** Chooses the reconfigurations of a run, and the fault that goes with each. The same seed gives the same schedule. */
import { faultsTolerated, quorums, type EngineName, type Parameters } from "@narses/core";
import type { Random } from "../../../packages/simulator/src/base/random.ts";

export type Engine = EngineName | "pbft";

export interface Change {
  readonly kind: "grow" | "shrink" | "replace" | "parameters";
  /** The number of replicas afterwards. */
  readonly size: number;
  /** The ids that get a new replica with a new key. */
  readonly joining: readonly number[];
  readonly parameters: Partial<Parameters>;
}

export interface Fault {
  readonly kind: "kill" | "pause";
  /** A role that nobody has in this change falls to a member. */
  readonly victim: "the leader" | "a member" | "a leaver" | "a joiner";
  /** Chooses among the replicas that have the role. */
  readonly pick: number;
  readonly from: "the submission" | "the decision" | "the first replica in the next epoch";
  /** An outage ends earlier if the cluster needs the victim for a quorum. */
  readonly until: "the last slot" | "the next epoch works" | "the following change";
}

export interface Step {
  readonly change: Change;
  readonly fault: Fault | undefined;
}

/** With such short intervals, every state transfer of a distant replica outlasts several checkpoints. */
export const CHECKPOINT_INTERVAL_MIN = 4;

const KINDS: readonly Change["kind"][] = ["grow", "shrink", "replace", "parameters"];

export const sizesOf = (engine: Engine): { readonly min: number; readonly max: number } =>
  engine === "pbft" ? { min: 4, max: 7 } : { min: 3, max: 5 };

export const toleranceOf = (engine: Engine, size: number): number => (engine === "pbft" ? faultsTolerated(size) : 0);

export const quorumOf = (engine: Engine, size: number): number => quorums(size, toleranceOf(engine, size)).strong;

/** Returns undefined if a cluster of this size cannot make such a change. */
function changeOf(kind: Change["kind"], engine: Engine, size: number, random: Random): Change | undefined {
  const { min, max } = sizesOf(engine);
  const unchanged: Change = { kind, size, joining: [], parameters: {} };
  switch (kind) {
    case "grow": {
      // The replicas that stay must be a quorum of the larger cluster.
      const sizes = [size + 1, size + 2].filter((larger) => larger <= max && quorumOf(engine, larger) <= size);
      if (sizes.length === 0) return undefined;
      const larger = random.pick(sizes);
      return { ...unchanged, size: larger, joining: Array.from({ length: larger - size }, (_, i) => size + i) };
    }
    case "shrink":
      return size === min ? undefined : { ...unchanged, size: random.int(min, size - 1) };
    case "replace":
      return { ...unchanged, joining: [random.int(0, size - 1)] };
    case "parameters": {
      const checkpointInterval = CHECKPOINT_INTERVAL_MIN * 2 ** random.int(0, 2);
      const parameters = {
        checkpointInterval,
        logWindow: 2 * checkpointInterval,
        pipelineDepth: random.int(2, 4),
        requestTimeoutTicks: random.int(100, 150),
      };
      return { ...unchanged, parameters };
    }
  }
}

/** The first four steps have every kind of change. Kills and pauses take turns. */
export function scheduleOf(engine: Engine, count: number, random: Random): readonly Step[] {
  const steps: Step[] = [];
  const faultKinds = random.shuffle<Fault["kind"]>(["kill", "pause"]);
  let size = sizesOf(engine).min;
  while (steps.length < count) {
    const unused = KINDS.filter((kind) => !steps.some(({ change }) => change.kind === kind));
    const change = changeOf(random.pick(unused.length > 0 ? unused : KINDS), engine, size, random);
    if (change === undefined) continue;
    const fault: Fault = {
      kind: faultKinds[steps.length % 2] ?? "kill",
      victim: random.pick(["the leader", "the leader", "a member", "a leaver", "a joiner"]),
      pick: random.word(),
      from: random.pick(["the submission", "the decision", "the first replica in the next epoch"]),
      until: random.pick(["the last slot", "the next epoch works", "the following change"]),
    };
    steps.push({ change, fault });
    size = change.size;
  }
  return steps;
}
