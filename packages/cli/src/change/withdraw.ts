/** `cluster withdraw`: a signer takes its signature back, and the cluster records that. */
import { Epochs, type AppClient } from "@narses/client";
import type { ClusterConfig, SigningKey } from "@narses/core";
import { loadHomeFiles } from "@narses/host";
import { fetchPlan, plural, withdrawSignature } from "@narses/admin";
import type { ClientFlags } from "../options.ts";
import { readCluster } from "../locations.ts";
import { argument, type Args, type CommandContext } from "../context.ts";
import { adminOptions } from "../administration.ts";
import { openWithKey } from "../connection.ts";
import { planOrId } from "./plan-or-id.ts";
import { submitterOf } from "./submitter.ts";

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

function outlookText(file: string, remaining: number, needed: number): string {
  const count = `${file} has ${plural(remaining, "signature")} left, and needs ${needed}`;
  if (remaining < needed) return `${count}: it cannot be applied unless others sign it`;
  return `${count}: it CAN STILL BE APPLIED until ${remaining - needed + 1} more of its signers withdraw`;
}

export async function withdraw(
  context: CommandContext,
  args: Args,
  flags: WithdrawFlags,
  key: SigningKey,
): Promise<undefined> {
  const { output, signal } = context;
  const file = argument(args, 0);
  const wanted = await planOrId(file);
  const cluster = await clusterOf(flags);
  const options = { ...adminOptions(context, flags), key };
  const steps = typeof wanted === "string" ? await fetchPlan(cluster, wanted, options) : wanted;
  // `--key` names the signer here.
  const { key: _signer, ...rest } = flags;
  const submitter = await submitterOf(flags, key, [new Epochs(cluster).current.cluster]);
  const connection = await openWithKey(rest, { cluster, signal, note: output.note }, submitter);
  const result = await withdrawSignature(connection.client as AppClient, steps, options).finally(() =>
    connection.close(),
  );
  const outlook = outlookText(file, result.remaining.length, result.needed);
  output.result(result, `the signature is withdrawn in block ${result.block}\n${outlook}`);
  return undefined;
}
