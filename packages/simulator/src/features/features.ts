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
  "work budget",
  "idempotency keys",
  "compact view change",
  "page log",
  "split pages",
  "pruning",
  "parties",
] as const;
export type Feature = (typeof FEATURES)[number];

/** The features of one run. */
export interface FeaturePlan {
  /** The features that are on, by epoch. A run may end before it reaches the last of these epochs. */
  readonly epochs: readonly (readonly Feature[])[];
  /** The number of checkpoints that a view lasts while rotation is on. */
  readonly rotationCheckpoints: number;
  /** The size above which pages are split. It is so small that the few keys of a run overflow them. */
  readonly pageSplitBytes?: number;
  /** The keys that may read while reading is restricted. */
  readonly reads: ReadRestriction;
}

/** The budget of the feature "work budget". It is so large that only operations that charge on purpose reach it. */
export const WORK_BUDGET: number = 2 ** 30;
export const ONE_SECOND_MS = 1_000;
/** The maximum difference between the clocks of two replicas. The usual precision of timestamps covers it. */
export const CLOCK_SKEW_MS_MAX = 50_000;

/** The feature that draws each switch. The plan of a run decides the switches that have none. */
export const FEATURE_OF: Readonly<Record<SwitchName, Feature | undefined>> = {
  orderedKeys: undefined,
  leaseTicks: undefined,
  eventsOnce: undefined,
  stateBits: undefined,
  linear: "linear mode",
  checkpointRoots: "checkpoint roots",
  workMax: "work budget",
  idempotencyMs: "idempotency keys",
  compactViewChange: "compact view change",
  pageLog: "page log",
  executionVersion: undefined,
  idempotencyKeysMax: undefined,
  pageSplitBytes: "split pages",
  admitsByParty: "parties",
};
/** These values replace those of the current profile. */
const SIMULATED: Partial<Parameters> = { workMax: WORK_BUDGET, idempotencyMs: 86_400_000 };

/** These are not part of the configuration, so no reconfiguration starts or stops them. */
const FOR_THE_WHOLE_RUN: ReadonlySet<Feature> = new Set([
  "mirrors",
  "receipts",
  "time limit",
  "abandon",
  "leases",
  "idempotency keys",
  "pruning",
]);

export const canSwitchOn = (feature: Feature): boolean => !FOR_THE_WHOLE_RUN.has(feature);
/** A cluster never returns to older rules, or to pages that are not split. */
export const canSwitchOff = (feature: Feature): boolean =>
  canSwitchOn(feature) && feature !== "upgrade" && feature !== "split pages";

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
  isEverOn(plan, "work budget") ||
  isOn(plan, "idempotency keys", 0);

/** Returns the parameters with the features of this epoch switched on, and all other features switched off. */
export function parametersIn(plan: FeaturePlan | undefined, epoch: number, parameters: Parameters): Parameters {
  if (plan === undefined) return parameters;
  const next = {
    ...parameters,
    rotationCheckpoints: isOn(plan, "rotation", epoch) ? plan.rotationCheckpoints : 0,
    timestampPrecisionMs: isOn(plan, "one-second precision", epoch) ? ONE_SECOND_MS : CLOCK_SKEW_MS_MAX,
  };
  const { pageSplitBytes } = plan;
  const simulated = { ...SIMULATED, ...(pageSplitBytes !== undefined && { pageSplitBytes }) };
  for (const { name, current = true } of SWITCHES) {
    const feature = FEATURE_OF[name];
    if (feature === undefined) continue;
    // A configuration leaves out a switch while it is off.
    delete next[name];
    if (isOn(plan, feature, canSwitchOn(feature) ? epoch : 0))
      Object.assign(next, { [name]: simulated[name] ?? current });
  }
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
}: FeaturePlan): readonly string[] {
  const details: Partial<Record<Feature, string>> = {
    rotation: ` (every ${rotationCheckpoints} checkpoints)`,
    "split pages": ` (above ${pageSplitBytes} bytes)`,
    "restricted reading": ` (${reads})`,
  };
  const describe = (feature: Feature): string => feature + (details[feature] ?? "");
  return epochs.map((features, epoch) => `features of epoch ${epoch}: ${features.map(describe).join(", ") || "none"}`);
}
