/** `cluster sign` adds one approver's signatures to a plan, and `cluster merge` adds those of other copies. */
import { Epochs, signChange } from "@narses/client";
import { toHex, type Notice } from "@narses/core";
import { loadHomeFiles } from "@narses/host";
import { bringsReplica, confirmedNotices, noticeLines, noticesAsFounded } from "../cluster/notices.ts";
import { collectReports } from "../cluster/replica-report.ts";
import { withConnection } from "../connection.ts";
import type { CommandContext } from "../context.ts";
import { CommandError, EXIT } from "../failure.ts";
import { readCluster } from "../locations.ts";
import type { ClientFlags } from "../options.ts";
import type { Product } from "../product.ts";
import { currentEpochs } from "./current-epochs.ts";
import { refuseExpired } from "./expiry.ts";
import { readMerged } from "./merge.ts";
import { approvalsOfSteps, openSteps, refuseInvalidSteps, stepsText, type OpenStep } from "./open-steps.ts";
import { readPlan, writePlan, type Plan, type Steps } from "./plan-file.ts";
import { countsFor } from "./plan-text.ts";
import { keyOf } from "./signer-key.ts";

export interface SignFlags extends ClientFlags {
  readonly home?: string;
  readonly dryRun?: boolean;
}

/** Returns the epochs that the signer trusts, after it has checked the plan against them. */
async function review({ signal }: CommandContext, file: string, steps: Steps, flags: SignFlags): Promise<Epochs> {
  const [{ clusterId, next }] = steps;
  const epochs =
    flags.home === undefined || flags.cluster !== undefined
      ? new Epochs(await readCluster(flags))
      : (await loadHomeFiles(flags.home)).epochs;
  if (epochs.clusterId !== clusterId) {
    const problem = `${file} is a plan for cluster ${clusterId}, but your cluster is ${epochs.clusterId}`;
    throw new CommandError("PLAN_INVALID", EXIT.setup, `${problem}; nothing was signed`, { file });
  }
  // The network is used only if the plan's current epoch is unknown here, so administrators can sign offline.
  if (epochs.current.cluster.epoch + 1 < next.epoch) await currentEpochs(flags, signal, epochs);
  const open = openSteps(file, steps, epochs);
  if (open.length === 0)
    throw new CommandError("EPOCH_STALE", EXIT.setup, `${file} has already been applied`, { file });
  await refuseInvalidSteps(epochs, open);
  refuseExpired(file, steps[0]);
  return epochs;
}

/** A signer may be offline, or not yet admitted as a reader. It is then shown the rights at the founding. */
async function noticesFor(
  epochs: Epochs,
  flags: SignFlags,
  product: Product,
  signal: AbortSignal,
): Promise<readonly Notice[]> {
  const founded = await noticesAsFounded(product, epochs.file);
  if (founded === undefined) return [];
  const reader = { ...flags, ...(flags.home !== undefined && { dir: flags.home }), timeout: 2 };
  const opening = { cluster: epochs.file, anonymous: true, replicasNeeded: 1, signal };
  const reports = await withConnection(reader, opening, (connection) => collectReports(connection)).catch(() => []);
  signal.throwIfAborted();
  const { cluster } = epochs.current;
  const reporting = reports.filter(({ status }) => status?.notices !== undefined);
  return reporting.length > cluster.f ? confirmedNotices(reports, cluster) : founded;
}

function report({ output }: CommandContext, file: string, open: readonly OpenStep[], { name }: Product): undefined {
  const { have, ...approvals } = approvalsOfSteps(open);
  const next = approvals.complete
    ? `complete: ${name} cluster apply ${file}`
    : `${file}: send it back to whoever applies the plan, or pass it on to the next signer`;
  output.result({ file, signed: have, ...approvals, counts: true }, `${stepsText(open)}\n${next}`);
  return undefined;
}

export async function sign(
  context: CommandContext,
  file: string,
  flags: SignFlags,
  product: Product,
): Promise<undefined> {
  const steps = await readPlan(file);
  const epochs = await review(context, file, steps, flags);
  const open = openSteps(file, steps, epochs);
  const goal = (steps.at(-1) ?? steps[0]).next;
  if (bringsReplica(epochs.current.cluster, goal)) {
    const notices = await noticesFor(epochs, flags, product, context.signal);
    for (const line of noticeLines(notices, goal)) context.output.note(line);
  }
  if (flags.dryRun === true) {
    const value = { file, ...approvalsOfSteps(open), next: goal };
    context.output.result(value, `${stepsText(open)}\nnothing was signed`);
    return undefined;
  }
  const key = await keyOf(flags);
  const signer = toHex(key.publicKey);
  const own = open.filter(({ current, plan }) => countsFor(current, plan, signer)).map(({ plan }) => plan);
  if (own.length === 0) {
    const { admins, epoch } = epochs.current.cluster;
    const who = admins === undefined ? "a replica (--home HOME)" : "an administrator (--key FILE)";
    const message = `key ${signer} cannot approve changes in epoch ${epoch}, so nothing was signed; sign as ${who}`;
    throw new CommandError("KEY_INVALID", EXIT.setup, message, { field: "key", key: signer });
  }
  const signed = steps.map((step): Plan => {
    if (!own.includes(step)) return step;
    const { clusterId, change, preflight } = step;
    return { ...step, change: signChange(clusterId, change, key), preflight: signChange(clusterId, preflight, key) };
  }) as [Plan, ...Plan[]];
  writePlan(file, signed);
  return report(context, file, openSteps(file, signed, epochs), product);
}

export async function merge(
  context: CommandContext,
  [file, copies]: readonly [string, readonly string[]],
  flags: SignFlags,
  product: Product,
): Promise<undefined> {
  const steps = await readMerged(file, copies);
  const epochs = await review(context, file, steps, flags);
  writePlan(file, steps);
  return report(context, file, openSteps(file, steps, epochs), product);
}
