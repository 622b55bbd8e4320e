/** Reviews and signs a plan. No replica is asked, so an administrator can sign offline. */
import { Epochs, signChange, type AsyncSigningKey } from "@narses/client";
import { AdminError, invalidOption, toHex, type ClusterConfig, type SigningKey } from "@narses/core";
import { loadKey } from "../keys.ts";
import { refuseExpired } from "./expiry.ts";
import { withFate } from "./fate.ts";
import { openSteps, refuseInvalidSteps, refuseOtherCluster, stepsText, type OpenStep } from "./open-steps.ts";
import { checkPlan, nameOf, type Plan, type PlanStep } from "./plan-file.ts";
import { countsFor } from "./plan-text.ts";

export interface Signer {
  /** The key of a replica or an administrator, or the path of its key file. */
  readonly key: SigningKey | AsyncSigningKey | string;
  readonly passphrase?: string;
}

export function signingKeyOf({ key, passphrase }: Signer): SigningKey | AsyncSigningKey {
  if (key === undefined) throw invalidOption("key", "pass `key`, which is a signing key or the path of a key file");
  return typeof key === "string" ? loadKey(key, passphrase).key : key;
}

/** Checks a plan against the epochs that the signer trusts, and returns the steps that remain. */
export function reviewPlan(epochs: Epochs, plan: Plan): readonly OpenStep[] {
  const [first] = plan;
  refuseOtherCluster(plan, epochs);
  checkPlan(plan);
  try {
    const open = openSteps(plan, epochs);
    if (open.length === 0)
      throw new AdminError("EPOCH_STALE", "applied", `${nameOf(first)} has already been applied`, { file: first.file });
    refuseInvalidSteps(epochs, open);
    refuseExpired(first);
    return open;
  } catch (error) {
    throw withFate(error, plan, epochs);
  }
}

/**
 * Checks a plan as `signPlan` does, and describes its effects and its missing signatures for a person.
 * @example
 * console.log(describePlan(client.epochs.file, await readPlan("change.json")));
 */
export const describePlan = (cluster: ClusterConfig, plan: Plan): string =>
  stepsText(reviewPlan(new Epochs(cluster), plan));

/**
 * Returns the plan with one more signature. `cluster` is the signer's own cluster file, up to the current epoch.
 * @throws AdminError if the plan is invalid or has expired, or if it does not need this key.
 * @example
 * const signed = await signPlan(client.epochs.file, plan, { key: "replica-0/replica.key" });
 */
export async function signPlan(cluster: ClusterConfig, plan: Plan, signer: Signer): Promise<Plan> {
  const epochs = new Epochs(cluster);
  const key = signingKeyOf(signer);
  const publicKey = toHex(key.publicKey);
  const own = reviewPlan(epochs, plan).filter((step) => countsFor(step.current, step, publicKey));
  if (own.length === 0) {
    const { admins, epoch } = epochs.current.cluster;
    const who = admins === undefined ? "a replica" : "an administrator";
    const message = `key ${publicKey} cannot approve changes in epoch ${epoch}, so nothing was signed; sign as ${who}`;
    throw new AdminError("KEY_INVALID", "signer", message, { field: "key", key: publicKey });
  }
  const signing = plan.map(async (step): Promise<PlanStep> => {
    const { clusterId, change, preflight } = step;
    if (!own.some((open) => open.change === change)) return step;
    return {
      ...step,
      change: await signChange(clusterId, change, key),
      preflight: await signChange(clusterId, preflight, key),
    };
  });
  return (await Promise.all(signing)) as [PlanStep, ...PlanStep[]];
}
