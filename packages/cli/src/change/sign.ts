/** `cluster sign` adds one approver's signatures to a plan, and `cluster merge` adds those of other copies. */
import { Epochs } from "@narses/client";
import type { Notice } from "@narses/core";
import { noticesAsFounded } from "../cluster/notices.ts";
import {
  approvalsOfSteps,
  bringsReplica,
  collectReports,
  noticesOf,
  noticeLines,
  openSteps,
  readMerged,
  readPlan,
  refuseOtherCluster,
  reviewPlan,
  signPlan,
  stepsText,
  writePlan,
  type OpenStep,
  type Plan,
} from "@narses/admin/internal";
import { withConnection } from "../connection.ts";
import type { CommandContext } from "../context.ts";
import type { ClientFlags } from "../options.ts";
import type { Product } from "../product.ts";
import { currentEpochs } from "./current-epochs.ts";
import { keyOf } from "./signer-key.ts";
import { clusterOf } from "./withdraw.ts";

export interface SignFlags extends ClientFlags {
  readonly home?: string;
  readonly dryRun?: boolean;
}

/** Returns the epochs that the signer trusts, after it has checked the plan against them. */
async function review({ signal }: CommandContext, steps: Plan, flags: SignFlags): Promise<Epochs> {
  const epochs = new Epochs(await clusterOf(flags));
  refuseOtherCluster(steps, epochs);
  // The network is used only if the plan's current epoch is unknown here, so administrators can sign offline.
  if (epochs.current.cluster.epoch + 1 < steps[0].next.epoch) await currentEpochs(flags, signal, epochs);
  reviewPlan(epochs, steps);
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
  return reporting.length > cluster.f ? noticesOf(reports, cluster) : founded;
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
  const epochs = await review(context, steps, flags);
  const open = openSteps(steps, epochs);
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
  const signed = await signPlan(epochs.file, steps, { key: await keyOf(flags) });
  writePlan(file, signed);
  return report(context, file, openSteps(signed, epochs), product);
}

export async function merge(
  context: CommandContext,
  [file, copies]: readonly [string, readonly string[]],
  flags: SignFlags,
  product: Product,
): Promise<undefined> {
  const steps = await readMerged(file, copies);
  const epochs = await review(context, steps, flags);
  writePlan(file, steps);
  return report(context, file, openSteps(steps, epochs), product);
}
