/** A signer takes its signature back, and the cluster records that. */
import { approversOf, signChange, withdrawalOf, type AppClient } from "@narses/client";
import { AdminError, behavioursOf, toHex } from "@narses/core";
import { taskOf, type ChangeOptions } from "../options.ts";
import { order } from "./apply.ts";
import { withFate } from "./fate.ts";
import { confirmed, fetchFromAll, idOf, planIn } from "./mailboxes.ts";
import { refuseOtherCluster } from "./open-steps.ts";
import { nameOf, type Plan } from "./plan-file.ts";
import { approvalsOf } from "./plan-text.ts";
import { signingKeyOf, type Signer } from "./sign.ts";

const FORGOTTEN =
  "this cluster forgets the withdrawal when the next epoch begins. If that epoch has the changes of this step, your " +
  "signature counts again for the later steps. To end the plan for good, apply `cluster plan --upgrade`";

interface Withdrawal {
  readonly block: number;
  /** Every approver that has withdrawn from the plan. */
  readonly withdrawn: readonly string[];
  readonly remaining: readonly string[];
  readonly needed: number;
  /** True if this copy and the posted ones together still have enough signatures. */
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
  const task = taskOf(options, ["key", "passphrase"]);
  const key = signingKeyOf(options);
  const { cluster } = client.epochs.current;
  // The replicas give a stranger no reason for their refusal, so the reasons are checked here.
  refuseOtherCluster(plan, client.epochs);
  // The replicas hand a withdrawal on to the later steps.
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
  const { result, seq } = await order(client, { ...step, change }, task.signal);
  // The mailboxes may have signatures that this copy lacks, and know who has withdrawn from an earlier step.
  const { epochs } = client;
  const mailboxes = await fetchFromAll({ ...task, epochs, key }, idOf(plan));
  const earlier = confirmed(mailboxes, epochs, (answer) => answer.withdrawn);
  const withdrawn = [...new Set([...(result as Pick<Withdrawal, "withdrawn">).withdrawn, ...earlier])];
  const posted = planIn(mailboxes, epochs, idOf(plan), plan)?.[plan.indexOf(step)];
  const { have, needed } = approvalsOf(cluster, posted ?? step);
  if (plan.at(-1) !== step && !behavioursOf(step.next.parameters).chainsSteps) task.report("warning", FORGOTTEN);
  const remaining = have.filter((approver) => !withdrawn.includes(approver));
  return { block: seq, withdrawn, remaining, needed, applicable: remaining.length >= needed };
}
