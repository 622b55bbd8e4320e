/** Implements `cluster abandon`, with which the approvers make an operation that does not end count as failed. */
import {
  abandonmentOf,
  approvalsFor,
  approversOf,
  deliverAbandonment,
  Epochs,
  holdersOf,
  obstacleTo,
  overrideOf,
  parseAbandonment,
  placeText,
  signChange,
  stuckAt,
  type Abandonment,
  type AbandonRequest,
  type AbandonSurvey,
  type AppClient,
  type ClusterChange,
  type Membership,
} from "@narses/client";
import { toHex, type SigningKey } from "@narses/core";
import { clusterOf, type WithdrawFlags } from "../change/withdraw.ts";
import { EVERY_REPLICA, orderingWithoutParty, withConnection, type Connection } from "../connection.ts";
import type { CommandContext } from "../context.ts";
import { CommandError, EXIT, refusalOf, usage } from "../failure.ts";
import type { ClientFlags } from "../options.ts";
import type { Product } from "../product.ts";
import { requireNewFile } from "../receipts/new-file.ts";
import { readDecision, writeDecision } from "./decision-file.ts";
import { askerOf, mostStuckAt, requireUnstuck, RUNBOOK } from "./survey.ts";

export interface AbandonFlags extends WithdrawFlags {
  readonly rest?: boolean;
  readonly override?: string;
}

const unsafe = (abandonment: Abandonment, problem: string): CommandError =>
  new CommandError("CHANGE_UNSAFE", EXIT.refused, `${placeText(abandonment)} cannot be abandoned: ${problem}`, RUNBOOK);

/** Returns the replicas that --override names, in ascending order. */
function overridden({ override }: AbandonFlags, { quorums }: Membership): readonly number[] {
  const words = override?.split(",") ?? [];
  if (words.some((word) => !/^\d+$/.test(word) || Number(word) >= quorums.n))
    throw usage(`--override takes replica ids from 0 to ${quorums.n - 1}, separated by commas`, "override");
  return [...new Set(words.map(Number))].sort((a, b) => a - b);
}

/** Returns the text that says all that an approver agrees to. */
const textOf = ({ decision, override }: AbandonRequest): string =>
  (override === undefined ? decision : overrideOf(decision, override)).config;

function approvalsOf({ decision, override }: AbandonRequest, epoch: Membership): ReturnType<typeof approvalsFor> {
  const { have, needed } = approvalsFor(decision, epoch);
  if (override === undefined) return { have, needed };
  return { have: Math.min(have, approvalsFor(overrideOf(decision, override), epoch).have), needed };
}

export async function plan(
  { output, signal }: CommandContext,
  file: string,
  flags: AbandonFlags,
  { name }: Product,
): Promise<undefined> {
  requireNewFile(file);
  await withConnection(flags, { ...EVERY_REPLICA, signal }, async (connection) => {
    const { clusterId, current } = connection.epochs;
    const replicas = overridden(flags, current);
    const ask = await askerOf(connection);
    const answers = await ask();
    const abandonment = { ...mostStuckAt(answers), rest: flags.rest === true };
    const override = replicas.length === 0 ? undefined : { replicas, signatures: [] };
    const request = { decision: abandonmentOf(abandonment), override };
    const obstacle = obstacleTo(answers, request, current);
    if (obstacle !== undefined) throw unsafe(abandonment, obstacle);
    writeDecision(file, clusterId, request);
    if (override !== undefined) output.note(`warning: the approvers will sign: ${textOf(request)}`);
    const stuck = stuckAt(answers, abandonment);
    const { needed } = approversOf(current.cluster);
    output.result(
      { file, ...abandonment, stuck, needed, ...(override && { override: replicas }) },
      `replicas ${stuck.join(", ")} are stuck at ${placeText(abandonment)}\n` +
        `${file} needs ${needed} signatures; each approver runs: ${name} cluster abandon sign ${file} --home HOME` +
        (override === undefined ? "" : ` --override ${replicas.join(",")}`),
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
  const { request, abandonment } = readDecision(file, epochs.clusterId);
  const epoch = epochs.at(abandonment.seq);
  if (!approversOf(epoch.cluster).keys.includes(toHex(key.publicKey))) {
    const message = `this key does not approve changes in epoch ${epoch.cluster.epoch}, so nothing was signed`;
    throw new CommandError("KEY_INVALID", EXIT.setup, message, { field: "key" });
  }
  const { decision, override } = request;
  const named = override?.replicas.join(",") ?? "";
  if (overridden(flags, epoch).join(",") !== named) {
    if (override === undefined) throw usage(`${file} has no override, so sign it without --override`, "override");
    const message =
      `${file} overrides the safety check for replicas ${named}, so it may undo an operation for which a client ` +
      `holds a receipt. Nothing was signed. If you accept that risk, pass --override ${named}`;
    throw new CommandError("CHANGE_UNSAFE", EXIT.refused, message, RUNBOOK);
  }
  const signText = (text: ClusterChange): ClusterChange => signChange(epochs.clusterId, text, key);
  const signed = {
    decision: signText(decision),
    override: override && { ...override, signatures: signText(overrideOf(decision, override)).signatures },
  };
  writeDecision(file, epochs.clusterId, signed);
  const { have, needed } = approvalsOf(signed, epoch);
  const next = have < needed ? "pass it on to the next signer" : `run: ${name} cluster abandon apply ${file} --dir DIR`;
  output.result(
    { file, have, needed },
    `signed: ${textOf(signed)}\n${file} has ${have} of ${needed} signatures; ${next}`,
  );
  return undefined;
}

/**
 * Orders every decision that the replicas hold, so that the chain itself proves them. An earlier one is still missing
 * there if a second operation stopped the cluster right after it. The executor rejects them like any invalid change.
 */
async function record({ client, epochs }: Connection, answers: AbandonSurvey): Promise<void> {
  const approved = new Map<string, ClusterChange>();
  for (const change of [...answers.values()].flatMap(({ decisions }) => decisions)) {
    // An override begins with the text of its decision.
    const seq = parseAbandonment({ config: change.config.split(";", 1)[0] ?? "" })?.seq;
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
  const reading = { ...EVERY_REPLICA, signal };
  const { answers, change, ordering } = await withConnection(flags, reading, async (connection) => {
    const { epochs } = connection;
    const { request, abandonment } = readDecision(file, epochs.clusterId);
    const { have, needed } = approvalsOf(request, epochs.at(abandonment.seq));
    if (have < needed) {
      const message = `${file} has ${have} of ${needed} signatures; collect the others with \`cluster abandon sign\``;
      throw new CommandError("CHANGE_UNSIGNED", EXIT.refused, message, { have, needed, ...RUNBOOK });
    }
    const delivered = await deliverAbandonment(await askerOf(connection), request, epochs.current);
    if (typeof delivered === "string") throw unsafe(abandonment, delivered);
    requireUnstuck(delivered, abandonment, epochs.current.quorums);
    return {
      answers: delivered,
      change: request.decision,
      ordering: { ...orderingWithoutParty(epochs.current.cluster), cluster: epochs.file },
    };
  });
  const holders = holdersOf(answers, change);
  const accepted = `${holders.length} replicas have accepted the decision (${holders.join(", ")})`;
  await withConnection(flags, { ...ordering, signal }, (connection) => record(connection, answers)).catch(
    (error: unknown) => {
      output.note(`${accepted}, but no block records it yet. Run \`why\`, and then this command again`);
      throw error;
    },
  );
  output.result({ decision: change.config, replicas: holders }, `${accepted}, and the cluster executes blocks again`);
  return undefined;
}
