/** Names the optional features of a cluster that a seed can draw, and applies them to the configuration of an epoch. */
import { SWITCHES, type Parameters, type ReadRestriction, type SwitchName } from "@narses/core";

export const FEATURES = [
  "linear mode",
  "checkpoint roots",
  "rotation",
  "one-second precision",
  "restricted reading",
  "upgrade",
  "mirrors",
  "receipts",
  "time limit",
  "abandon",
  "leases",
  "expensive operations",
  "repeated operations",
  "small pages",
  "pruning",
  "parties",
  "old epoch",
] as const;
export type Feature = (typeof FEATURES)[number];

/** The features of one run. */
export interface FeaturePlan {
  /** The features that are on, by epoch. A run may end before it reaches the last of these epochs. */
  readonly epochs: readonly (readonly Feature[])[];
  /** The number of checkpoints that a view lasts while rotation is on. */
  readonly rotationCheckpoints: number;
  /** The size above which small pages are split. The few keys of a run overflow it. */
  readonly pageSplitBytes?: number;
  /** The switches of a new cluster that an old epoch lacks. The first reconfiguration adopts all that it can. */
  readonly lacking?: readonly SwitchName[];
  /** The keys that may read while reading is restricted. */
  readonly reads: ReadRestriction;
}

export const ONE_SECOND_MS = 1_000;
/** The maximum difference between the clocks of two replicas. The usual precision of timestamps covers it. */
export const CLOCK_SKEW_MS_MAX = 50_000;

/** The features that turn on a switch which a new cluster does not get. */
export const SWITCH_OF: Readonly<Partial<Record<Feature, SwitchName>>> = {
  "linear mode": "linear",
  "checkpoint roots": "checkpointRoots",
  parties: "admitsByParty",
};

/** No reconfiguration starts or stops these. */
const FOR_THE_WHOLE_RUN: ReadonlySet<Feature> = new Set([
  "mirrors",
  "receipts",
  "time limit",
  "abandon",
  "leases",
  "expensive operations",
  "repeated operations",
  "small pages",
  "pruning",
]);

/** A cluster never returns to an old epoch, or to older rules of its application. */
export const canSwitchOn = (feature: Feature): boolean => !FOR_THE_WHOLE_RUN.has(feature) && feature !== "old epoch";
export const canSwitchOff = (feature: Feature): boolean => !FOR_THE_WHOLE_RUN.has(feature) && feature !== "upgrade";

export const isOn = (plan: FeaturePlan | undefined, feature: Feature, epoch: number): boolean =>
  plan?.epochs[epoch]?.includes(feature) === true;

export const isEverOn = (plan: FeaturePlan | undefined, feature: Feature): boolean =>
  plan?.epochs.some((features) => features.includes(feature)) === true;

export const hasSlowOperation = (plan: FeaturePlan | undefined): boolean =>
  isOn(plan, "time limit", 0) || isOn(plan, "abandon", 0);

/** Returns whether a further production client collects receipts, or submits expensive or repeated operations. */
export const isAudited = (plan: FeaturePlan | undefined): boolean =>
  isOn(plan, "receipts", 0) ||
  hasSlowOperation(plan) ||
  isOn(plan, "expensive operations", 0) ||
  isOn(plan, "repeated operations", 0);

/** Returns the parameters with the features of this epoch switched on, and all other features switched off. */
export function parametersIn(plan: FeaturePlan | undefined, epoch: number, parameters: Parameters): Parameters {
  if (plan === undefined) return parameters;
  const next = {
    ...parameters,
    rotationCheckpoints: isOn(plan, "rotation", epoch) ? plan.rotationCheckpoints : 0,
    timestampPrecisionMs: isOn(plan, "one-second precision", epoch) ? ONE_SECOND_MS : CLOCK_SKEW_MS_MAX,
  };
  for (const feature of FEATURES) {
    const name = SWITCH_OF[feature];
    if (name === undefined) continue;
    // A configuration leaves out a switch while it is off.
    delete next[name];
    if (isOn(plan, feature, epoch)) Object.assign(next, { [name]: true });
  }
  for (const { name, current, isFixedAtCreation } of SWITCHES) {
    if (plan.lacking?.includes(name) !== true) continue;
    delete next[name];
    if (!isOn(plan, "old epoch", epoch) && isFixedAtCreation !== true) Object.assign(next, { [name]: current });
  }
  if (next.pageSplitBytes !== undefined && isOn(plan, "small pages", 0))
    Object.assign(next, { pageSplitBytes: plan.pageSplitBytes });
  return next.linear === true ? { ...next, fastReads: false } : next;
}

/** Returns who may read in this epoch, or undefined if anybody may. */
export function readsIn(plan: FeaturePlan | undefined, epoch: number): ReadRestriction | undefined {
  if (isOn(plan, "parties", epoch)) return "application";
  return isOn(plan, "restricted reading", epoch) ? plan?.reads : undefined;
}

/** Returns one line of text for each epoch. */
export function describeFeatures({
  epochs,
  reads,
  rotationCheckpoints,
  pageSplitBytes,
  lacking = [],
}: FeaturePlan): readonly string[] {
  const details: Partial<Record<Feature, string>> = {
    rotation: ` (every ${rotationCheckpoints} checkpoints)`,
    "small pages": ` (split above ${pageSplitBytes} bytes)`,
    "old epoch": ` (without ${lacking.join(", ")})`,
    "restricted reading": ` (${reads})`,
  };
  const describe = (feature: Feature): string => feature + (details[feature] ?? "");
  return epochs.map((features, epoch) => `features of epoch ${epoch}: ${features.map(describe).join(", ") || "none"}`);
}
