/** Implements `cluster abandon`, with which the approvers make an operation that does not end count as failed. */
import { approversOf, Epochs, signChange, type AppClient, type ClusterChange } from "@narses/client";
import { abandonmentOf, approvalsFor, parseAbandonment, placeText } from "@narses/client/internal";
import { toHex, type SigningKey } from "@narses/core";
import { clusterOf, type WithdrawFlags } from "../change/withdraw.ts";
import { withConnection, type Connection } from "../connection.ts";
import type { CommandContext } from "../context.ts";
import { CommandError, EXIT, refusalOf } from "../failure.ts";
import type { ClientFlags } from "../options.ts";
import type { Product } from "../product.ts";
import { requireNewFile } from "../receipts/new-file.ts";
import { readDecision, writeDecision } from "./decision-file.ts";
import {
  holdersOf,
  mostStuckAt,
  requireSafe,
  requireUnstuck,
  RUNBOOK,
  stuckAt,
  survey,
  type Answer,
} from "./survey.ts";

export interface AbandonFlags extends WithdrawFlags {
  readonly rest?: boolean;
}

export async function plan(
  { output, signal }: CommandContext,
  file: string,
  flags: AbandonFlags,
  { name }: Product,
): Promise<undefined> {
  requireNewFile(file);
  await withConnection(flags, { anonymous: true, replicasNeeded: 1, signal }, async (connection) => {
    const { clusterId, current } = connection.epochs;
    const answers = await survey(connection);
    const abandonment = { ...mostStuckAt(answers), rest: flags.rest === true };
    const change = abandonmentOf(abandonment);
    requireSafe(answers, { abandonment, change }, current.quorums);
    writeDecision(file, clusterId, change);
    const stuck = stuckAt(answers, abandonment);
    const { needed } = approversOf(current.cluster);
    output.result(
      { file, ...abandonment, stuck, needed },
      `replicas ${stuck.join(", ")} are stuck at ${placeText(abandonment)}\n` +
        `${file} needs ${needed} signatures; each approver runs: ${name} cluster abandon sign ${file} --home HOME`,
    );
  });
  return undefined;
}

export async function sign(
  { output }: CommandContext,
  file: string,
  { flags, key }: { readonly flags: AbandonFlags; readonly key: SigningKey },
  { name }: Product,
): Promise<undefined> {
  const epochs = new Epochs(await clusterOf(flags));
  const { change, abandonment } = readDecision(file, epochs.clusterId);
  const epoch = epochs.at(abandonment.seq);
  if (!approversOf(epoch.cluster).keys.includes(toHex(key.publicKey))) {
    const message = `this key does not approve changes in epoch ${epoch.cluster.epoch}, so nothing was signed`;
    throw new CommandError("KEY_INVALID", EXIT.setup, message, { field: "key" });
  }
  const signed = signChange(epochs.clusterId, change, key);
  writeDecision(file, epochs.clusterId, signed);
  const { have, needed } = approvalsFor(signed, epoch);
  const next = have < needed ? "pass it on to the next signer" : `run: ${name} cluster abandon apply ${file} --dir DIR`;
  output.result(
    { file, have, needed },
    `signed: ${change.config}\n${file} has ${have} of ${needed} signatures; ${next}`,
  );
  return undefined;
}

/**
 * Orders every decision that the replicas hold, so that the chain itself proves them. An earlier one is still missing
 * there if a second operation stopped the cluster right after it. The executor rejects them like any invalid change.
 */
async function record({ client, epochs }: Connection, answers: readonly Answer[]): Promise<void> {
  const approved = new Map<string, ClusterChange>();
  for (const change of answers.flatMap(({ decisions }) => decisions)) {
    const seq = parseAbandonment(change)?.seq;
    if (seq === undefined || approved.has(change.config)) continue;
    const { have, needed } = approvalsFor(change, epochs.at(seq));
    if (have >= needed) approved.set(change.config, change);
  }
  for (const change of approved.values()) {
    await (client as AppClient).change(change).catch((error: unknown) => {
      if (refusalOf(error) === undefined) throw error;
    });
  }
}

export async function apply({ output, signal }: CommandContext, file: string, flags: ClientFlags): Promise<undefined> {
  const reading = { anonymous: true, replicasNeeded: 1, signal };
  const { answers, change } = await withConnection(flags, reading, async (connection) => {
    const { epochs } = connection;
    const decision = readDecision(file, epochs.clusterId);
    const { have, needed } = approvalsFor(decision.change, epochs.at(decision.abandonment.seq));
    if (have < needed) {
      const message = `${file} has ${have} of ${needed} signatures; collect the others with \`cluster abandon sign\``;
      throw new CommandError("CHANGE_UNSIGNED", EXIT.refused, message, { have, needed, ...RUNBOOK });
    }
    requireSafe(await survey(connection), decision, epochs.current.quorums);
    const delivered = await survey(connection, decision.change);
    requireUnstuck(delivered, decision.abandonment, epochs.current.quorums);
    return { answers: delivered, change: decision.change };
  });
  const holders = holdersOf(answers, change);
  const accepted = `${holders.length} replicas have accepted the decision (${holders.join(", ")})`;
  await withConnection(flags, { signal, throwawayKey: true }, (connection) => record(connection, answers)).catch(
    (error: unknown) => {
      output.note(`${accepted}, but no block records it yet. Run \`why\`, and then this command again`);
      throw error;
    },
  );
  output.result({ decision: change.config, replicas: holders }, `${accepted}, and the cluster executes blocks again`);
  return undefined;
}
