/** A signer takes its signature back, and the cluster records that. */
import { approversOf, signChange, withdrawalOf, type AppClient } from "@narses/client";
import { AdminError, toHex } from "@narses/core";
import { taskOf, type ChangeOptions } from "../options.ts";
import { order } from "./apply.ts";
import { withFate } from "./fate.ts";
import { refuseOtherCluster } from "./open-steps.ts";
import { nameOf, type Plan } from "./plan-file.ts";
import { approvalsOf } from "./plan-text.ts";
import { signingKeyOf, type Signer } from "./sign.ts";

interface Withdrawal {
  readonly block: number;
  /** Every approver that has withdrawn from the plan. */
  readonly withdrawn: readonly string[];
  readonly remaining: readonly string[];
  readonly needed: number;
  /** True if this copy of the plan still has enough signatures. */
  readonly applicable: boolean;
}

/**
 * Withdraws a signature from every copy of a plan that has not been applied yet.
 * @example
 * const { applicable } = await withdrawSignature(client, plan, { key: "replica-0/replica.key" });
 */
export async function withdrawSignature(
  client: AppClient,
  plan: Plan,
  options: Signer & ChangeOptions,
): Promise<Withdrawal> {
  const { signal } = taskOf(options, ["key", "passphrase"]);
  const key = signingKeyOf(options);
  const { cluster } = client.epochs.current;
  // The replicas give a stranger no reason for their refusal, so the reasons are checked here.
  refuseOtherCluster(plan, client.epochs);
  // Each step names its predecessor, so stopping the next one stops all that follow it.
  const step = plan.find(({ next }) => next.epoch > cluster.epoch);
  if (step === undefined) {
    const [first] = plan;
    const message = `${nameOf(first)} is for epoch ${first.next.epoch}, which has already begun, so nobody can apply it`;
    throw withFate(new AdminError("EPOCH_STALE", "refused", message, { file: first.file }), plan, client.epochs);
  }
  const signer = toHex(key.publicKey);
  if (!approversOf(cluster).keys.includes(signer)) {
    const message = `key ${signer} does not approve changes of this cluster, so it has no signature to withdraw`;
    throw new AdminError("KEY_INVALID", "signer", message, { field: "key" });
  }
  const change = await signChange(step.clusterId, withdrawalOf(step.change, step.next.epoch), key);
  const { result, seq } = await order(client, { ...step, change }, signal);
  const { withdrawn } = result as Pick<Withdrawal, "withdrawn">;
  const { have, needed } = approvalsOf(cluster, step);
  const remaining = have.filter((approver) => !withdrawn.includes(approver));
  return { block: seq, withdrawn, remaining, needed, applicable: remaining.length >= needed };
}
