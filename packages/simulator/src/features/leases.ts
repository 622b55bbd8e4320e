/**
 * Plans the runs of the feature "leases". A bound on time holds only while links and disks are quick, so such a run
 * replaces one that had no faults. Its only fault is the first primary.
 */
import { DEFAULT_PARAMETERS } from "@narses/core";
import { LEASE_POLICY_NAMES } from "../adversaries/index.ts";
import { Random } from "../base/random.ts";
import type { RunPlan, SimOptions } from "../options.ts";
import type { Feature } from "./features.ts";

/** The features that may be on in such a run. The others can make a request wait under a correct primary too. */
export const WITH_LEASES: ReadonlySet<Feature> = new Set([
  "leases",
  "linear mode",
  "checkpoint roots",
  "one-second precision",
  "restricted reading",
  "mirrors",
  "receipts",
  "expensive operations",
]);

const LEASES_PROBABILITY = 0.6;

/** Returns whether the run has leases. A seed draws them only if that overrides no option. */
export function drawsLeases(plan: RunPlan, options: SimOptions): boolean {
  if (plan.faults !== "none" || plan.quorums.f === 0) return false;
  if (plan.oracles !== undefined) return plan.oracles.includes("leases");
  const { faults, byzantine, policies, wipes, changes, upgrade, habits, parameters } = options;
  const chosen = [faults, byzantine, policies, wipes, changes, upgrade, habits, parameters];
  if (chosen.some((choice) => choice !== undefined)) return false;
  return new Random(`seed ${plan.seed}`).split("service leases").chance(LEASES_PROBABILITY);
}

export function withFaultyPrimary(plan: RunPlan): RunPlan {
  // The bound does not hold for full batches or a full queue.
  const { batchOperationsMax, pendingBundlesMax } = DEFAULT_PARAMETERS;
  const calm = { ...plan };
  delete calm.changes;
  return {
    ...calm,
    byzantine: 1,
    faultyAs: ["liar"],
    policies: LEASE_POLICY_NAMES,
    clockSkewMaxMs: 0,
    parameters: { ...plan.parameters, batchOperationsMax, pendingBundlesMax },
  };
}
