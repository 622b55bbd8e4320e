/** `cluster withdraw`: a signer takes its signature back, and the cluster records that. */
import { approversOf, Epochs, signChange, withdrawalOf, type AppClient } from "@narses/client";
import { toHex, type ClusterConfig, type SigningKey } from "@narses/core";
import { loadHomeFiles } from "@narses/host";
import { refuseMissingFeatures } from "../cluster/old-programs.ts";
import { collectReports } from "../cluster/replica-report.ts";
import { withConnection, type Connection } from "../connection.ts";
import { CommandError, EXIT, refusalOf } from "../failure.ts";
import type { ClientFlags } from "../options.ts";
import { readCluster } from "../locations.ts";
import { argument, type CommandContext } from "../context.ts";
import { PLAN_WITHDRAWAL } from "./needed-features.ts";
import { readPlan, type Plan } from "./plan-file.ts";
import { approvalsOf } from "./plan-text.ts";
import { skippedReplicas } from "./quorum-check.ts";

export interface WithdrawFlags extends ClientFlags {
  readonly home?: string;
  readonly clientKey?: string;
  readonly without?: readonly string[];
}

/** Reads the cluster file that the flags name, or else the one in the signer's home. */
export async function clusterOf(flags: WithdrawFlags): Promise<ClusterConfig> {
  if (flags.home === undefined || flags.cluster !== undefined) return readCluster(flags);
  return (await loadHomeFiles(flags.home)).epochs.file;
}

/** The replicas give a stranger no reason for their refusal, so the reasons are checked here. */
function refuseMismatch(file: string, plan: Plan, signer: string, { clusterId, current }: Epochs): void {
  if (plan.clusterId !== clusterId) {
    const message = `${file} is a plan for cluster ${plan.clusterId}, but your cluster is ${clusterId}`;
    throw new CommandError("PLAN_INVALID", EXIT.setup, message, { file });
  }
  if (plan.next.epoch <= current.cluster.epoch) {
    const message = `${file} is for epoch ${plan.next.epoch}, which has already begun, so nobody can apply it any more`;
    throw new CommandError("EPOCH_STALE", EXIT.refused, message, { file });
  }
  if (!approversOf(current.cluster).keys.includes(signer)) {
    const message = `key ${signer} does not approve changes of this cluster, so it has no signature to withdraw`;
    throw new CommandError("KEY_INVALID", EXIT.setup, message, { field: "key" });
  }
}

/** Returns every approver that has withdrawn from the plan, and the block that records this withdrawal. */
async function order(
  file: string,
  plan: Plan,
  key: SigningKey,
  { client }: Connection,
): Promise<{ readonly block: number; readonly withdrawn: readonly string[] }> {
  const withdrawal = signChange(plan.clusterId, withdrawalOf(plan.change, plan.next.epoch), key);
  const { result, seq } = await (client as AppClient).change(withdrawal).catch((error: unknown) => {
    const refusal = refusalOf(error);
    throw refusal === undefined
      ? error
      : new CommandError(refusal.code, EXIT.refused, `${file}: ${refusal.message}`, {});
  });
  return { block: seq, withdrawn: (result as { readonly withdrawn: readonly string[] }).withdrawn };
}

function outlookText(file: string, remaining: number, needed: number): string {
  const count = `${file} has ${remaining} signatures left, and needs ${needed}`;
  if (remaining < needed) return `${count}: it cannot be applied unless others sign it`;
  return `${count}: it CAN STILL BE APPLIED until ${remaining - needed + 1} more of its signers withdraw`;
}

export async function withdraw(
  { output, signal }: CommandContext,
  args: readonly (string | undefined)[],
  flags: WithdrawFlags,
  key: SigningKey,
): Promise<undefined> {
  const file = argument(args, 0);
  const steps = await readPlan(file);
  const cluster = await clusterOf(flags);
  // `--key` names the signer here. An open cluster takes the withdrawal from any client key.
  const { key: _signer, clientKey, ...rest } = flags;
  const isOpen = new Epochs(cluster).current.cluster.clients === "open";
  const opening = { cluster, signal, note: output.note, throwawayKey: isOpen && clientKey === undefined };
  await withConnection({ ...rest, ...(clientKey !== undefined && { key: clientKey }) }, opening, async (connection) => {
    const { epochs } = connection;
    // Each step names its predecessor, so stopping the next one stops all that follow it.
    const plan = steps.find(({ next }) => next.epoch > epochs.current.cluster.epoch) ?? steps[0];
    refuseMismatch(file, plan, toHex(key.publicKey), epochs);
    const without = skippedReplicas(epochs.current.cluster, flags.without);
    const reports = await collectReports(connection);
    refuseMissingFeatures(
      reports.filter(({ replica }) => !without.includes(replica)),
      [PLAN_WITHDRAWAL],
    );
    const { block, withdrawn } = await order(file, plan, key, connection);
    const { have, needed } = approvalsOf(epochs.current.cluster, plan);
    const remaining = have.filter((signer) => !withdrawn.includes(signer));
    const text = `the signature is withdrawn in block ${block}\n${outlookText(file, remaining.length, needed)}`;
    output.result({ block, withdrawn, remaining, needed, applicable: remaining.length >= needed }, text);
  });
  return undefined;
}
