/**
 * Draws the features of a run on top of its plan. Only the command line asks for them, and only for the built-in
 * counter. The seeds that tests, mutants and users' applications rely on therefore keep their runs.
 */
import { SWITCHES, type EngineName, type SwitchName } from "@narses/core";
import { LINEAR_POLICY_NAMES } from "../adversaries/index.ts";
import { drawAge } from "../age/age.ts";
import type { Depth } from "../base/depth.ts";
import { Random } from "../base/random.ts";
import { planRun, type RunPlan, type SimOptions } from "../options.ts";
import {
  canSwitchOn,
  FEATURES,
  isEverOn,
  ONE_SECOND_MS,
  parametersIn,
  type Feature,
  type FeaturePlan,
} from "./features.ts";
import { drawsLeases, WITH_LEASES, withFaultyPrimary } from "./leases.ts";

export interface FeatureOptions extends SimOptions {
  /** Whether the seed also draws features. */
  readonly drawsFeatures?: boolean;
  /** Whether the run begins in an old cluster of whole replicas. */
  readonly aged?: boolean;
}

/** Each run picks one of these as the probability of every feature, so some runs have none and some have most. */
const DENSITIES = [0, 0.3, 0.5, 0.8] as const;
/** Only these reach the budget of work and split pages. Every new cluster has both, so most runs have them. */
const USUAL: Partial<Record<Feature, number>> = { "expensive operations": 0.9, "small pages": 0.7 };
const PAGE_SPLIT_BYTES = [64, 64, 96, 160, 512] as const;
/** The probability that a reconfiguration switches a feature that the run has drawn. */
const SWITCH_PROBABILITY = 0.7;
/** The probability that an old epoch lacks a switch. Stored clusters have different sets of them. */
const LACK_PROBABILITY = 0.7;

const PBFT_ONLY: ReadonlySet<Feature> = new Set(["linear mode", "rotation", "leases"]);
const PART_OF_ENGINE: ReadonlySet<Feature> = new Set(["linear mode", "rotation", "one-second precision", "old epoch"]);

/** Returns the features that exist at this depth and with this engine. */
export const featuresOf = (depth: Depth, engine: EngineName | undefined): readonly Feature[] =>
  FEATURES.filter(
    (feature) =>
      (depth === "replica" || PART_OF_ENGINE.has(feature)) && (engine === undefined || !PBFT_ONLY.has(feature)),
  );

/** Returns the plan of a run, with features and an age if the options ask for them. */
export function planWithFeatures(options: FeatureOptions, depth: Depth): RunPlan {
  if (options.aged !== true) return youngPlan(options, depth);
  const random = new Random(`seed ${options.seed}`).split("age");
  // What goes wrong with age shows at the end of an epoch.
  const plan = youngPlan({ changes: random.int(1, 3), ...options }, depth);
  const { features, parameters, changes = 0 } = plan;
  return {
    ...plan,
    age: drawAge(random, parameters.checkpointInterval, changes),
    // The run begins in epoch 1, which has the features of the founding epoch.
    ...(features && { features: { ...features, epochs: [...features.epochs.slice(0, 1), ...features.epochs] } }),
  };
}

/** A negative control never has features. */
function youngPlan(options: FeatureOptions, depth: Depth): RunPlan {
  const plain = planRun(options);
  const hasLeases = depth === "replica" && drawsLeases(plain, options);
  const isControl = (plain.oracles?.includes("receipts") === false && !hasLeases) || plain.byzantine > plain.quorums.f;
  if (options.drawsFeatures !== true || isControl) return plain;
  const plan = hasLeases ? withFaultyPrimary(plain) : plain;
  const features = drawFeatures(plan, options, depth, hasLeases);
  const addsPolicies = !hasLeases && options.policies === undefined && isEverOn(features, "linear mode");
  return {
    ...plan,
    features,
    parameters: parametersIn(features, 0, plan.parameters),
    ...(addsPolicies && { policies: [...new Set([...plan.policies, ...LINEAR_POLICY_NAMES])] }),
    ...(isEverOn(features, "mirrors") && { mirrors: plan.mirrors ?? 1 }),
    // The clocks of correct replicas must agree within the precision of every epoch.
    ...(isEverOn(features, "one-second precision") && { clockSkewMaxMs: Math.min(plan.clockSkewMaxMs, ONE_SECOND_MS) }),
  };
}

function drawFeatures(plan: RunPlan, options: SimOptions, depth: Depth, hasLeases: boolean): FeaturePlan {
  const random = new Random(`seed ${plan.seed}`).split("features");
  const density = random.pick(DENSITIES);
  const changes = plan.changes ?? 0;
  const given: Partial<Record<Feature, boolean | undefined>> = {
    "linear mode": options.parameters?.linear,
    "checkpoint roots": options.parameters?.checkpointRoots,
    abandon: plan.oracles?.includes("receipts"),
    leases: hasLeases,
    "expensive operations": plan.oracles === undefined ? undefined : false,
    "repeated operations": plan.oracles === undefined ? undefined : false,
    pruning: plan.oracles === undefined ? undefined : false,
    parties: plan.oracles === undefined ? options.parameters?.admitsByParty : false,
    "small pages": options.parameters?.pageSplitBytes === undefined ? undefined : false,
    "old epoch": plan.oracles === undefined && changes > 0 ? undefined : false,
    upgrade: options.upgrade,
    mirrors: options.mirrors === undefined ? undefined : options.mirrors > 0,
  };
  const epochs = Array.from({ length: changes + 1 }, (): Feature[] => []);
  for (const feature of featuresOf(depth, plan.engine)) {
    if (hasLeases && !WITH_LEASES.has(feature)) continue;
    const own = random.split(feature);
    if (!(given[feature] ?? own.chance(USUAL[feature] ?? density))) continue;
    const states = drawStates(own, feature, changes, given[feature] === true);
    for (const [epoch, features] of epochs.entries()) if (states[epoch] === true) features.push(feature);
  }
  const [first = []] = epochs;
  return {
    epochs,
    rotationCheckpoints: random.int(1, 3),
    reads: random.pick(["listed", "application"] as const),
    pageSplitBytes: random.pick(PAGE_SPLIT_BYTES),
    ...(first.includes("old epoch") && { lacking: drawLacking(random.split("lacking"), plan, options, first) }),
  };
}

/** Draws the switches that an old epoch lacks. A switch that an option names keeps its value. */
function drawLacking(
  random: Random,
  plan: RunPlan,
  options: SimOptions,
  features: readonly Feature[],
): readonly SwitchName[] {
  return SWITCHES.filter(({ name, current }) => {
    if (current === undefined || plan.parameters[name] === undefined) return false;
    if (options.parameters?.[name] !== undefined) return false;
    // A client cannot repeat an operation without idempotency keys.
    if (name === "idempotencyMs" && features.includes("repeated operations")) return false;
    return name === "executionVersion" || random.chance(LACK_PROBABILITY);
  }).map(({ name }) => name);
}

/** Draws whether a feature is on in each epoch. A feature that an option names is on as early as possible. */
function drawStates(random: Random, feature: Feature, changes: number, isGiven: boolean): readonly boolean[] {
  if (feature === "old epoch") return Array.from({ length: changes + 1 }, (_, epoch) => epoch === 0);
  if (!canSwitchOn(feature)) return Array.from({ length: changes + 1 }, () => true);
  if (feature === "upgrade") {
    const first = isGiven || changes < 2 || random.chance(SWITCH_PROBABILITY) ? 1 : 2;
    return Array.from({ length: changes + 1 }, (_, epoch) => epoch >= first);
  }
  let state = isGiven || changes === 0 || random.chance(0.5);
  const states = [state];
  while (states.length <= changes) {
    if (random.chance(SWITCH_PROBABILITY)) state = !state;
    states.push(state);
  }
  return states;
}
