/** `cluster withdraw`: a signer takes its signature back, and the cluster records that. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { Epochs } from "@narses/client";
import { clientsChoiceOf, type ClusterConfig, type SigningKey } from "@narses/core";
import { loadHomeFiles } from "@narses/host";
import { fetchPlan, plural, withdrawSignature } from "@narses/admin";
import type { ClientFlags } from "../options.ts";
import { readCluster } from "../locations.ts";
import { argument, type Args, type CommandContext } from "../context.ts";
import { adminOptions, withClient } from "../administration.ts";
import { planOrId } from "./plan-or-id.ts";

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
  // `--key` names the signer here. An open cluster takes the withdrawal from any client key.
  const { key: _signer, clientKey, ...rest } = flags;
  const isOpen = clientsChoiceOf(new Epochs(cluster).current.cluster) === "open";
  const opening = { cluster, signal, note: output.note, throwawayKey: isOpen && clientKey === undefined };
  // A party's home has its client key too.
  const own = flags.dir === undefined && flags.home !== undefined ? join(flags.home, "admin.key") : undefined;
  const path = clientKey ?? (own !== undefined && !existsSync("admin.key") && existsSync(own) ? own : undefined);
  const submitter = { ...rest, ...(path !== undefined && { key: path }) };
  const result = await withClient(submitter, opening, (client) => withdrawSignature(client, steps, options));
  const outlook = outlookText(file, result.remaining.length, result.needed);
  output.result(result, `the signature is withdrawn in block ${result.block}\n${outlook}`);
  return undefined;
}
