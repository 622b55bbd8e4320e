/** `cluster sign` adds one approver's signatures to a plan, and `cluster merge` adds those of other copies. */
import { Epochs, type AppClient } from "@narses/client";
import type { Notice } from "@narses/core";
import { noticesAsFounded } from "../cluster/notices.ts";
import {
  approvalsOfSteps,
  bringsReplica,
  collectReports,
  isUpgrade,
  noticesOf,
  noticeLines,
  observedWarnings,
  openSteps,
  previewSteps,
  readMerged,
  readPlan,
  refuseOtherCluster,
  reviewPlan,
  signPlan,
  statedWarnings,
  taskOf,
  writePlan,
  type OpenStep,
  type Plan,
} from "@narses/admin";
import { adminOptions } from "../administration.ts";
import { openConnection, type Connection } from "../connection.ts";
import type { CommandContext } from "../context.ts";
import type { ClientFlags } from "../options.ts";
import type { Product } from "../product.ts";
import { currentEpochs } from "./current-epochs.ts";
import { keyOf } from "./signer-key.ts";
import { warnedText, withOwnWarnings } from "./warnings.ts";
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

/** An offline signer waits this long before it goes on without the replicas' reports. */
const ASKING_SECONDS = 3;

/** Returns undefined if the signer is offline, or not yet admitted as a reader. */
async function tryToConnect(epochs: Epochs, flags: SignFlags, signal: AbortSignal): Promise<Connection | undefined> {
  const reader = { ...flags, ...(flags.home !== undefined && { dir: flags.home }), timeout: ASKING_SECONDS };
  const opening = { cluster: epochs.file, anonymous: true, replicasNeeded: 1, signal };
  try {
    return await openConnection(reader, opening);
  } catch {
    signal.throwIfAborted();
    return undefined;
  }
}

/** A signer that cannot ask the cluster is shown the rights at the founding. */
async function noticesFor(
  epochs: Epochs,
  flags: SignFlags,
  product: Product,
  signal: AbortSignal,
): Promise<readonly Notice[]> {
  const founded = await noticesAsFounded(product, epochs.file);
  if (founded === undefined) return [];
  const connection = await tryToConnect(epochs, flags, signal);
  if (connection === undefined) return founded;
  const reports = await collectReports(connection).finally(() => connection.close());
  const { cluster } = epochs.current;
  const reporting = reports.filter(({ status }) => status?.notices !== undefined);
  return reporting.length > cluster.f ? noticesOf(reports, cluster) : founded;
}

/** Repeats the planner's checks, because the signer need not trust the planner, and the state may have changed. */
async function warningsFor(
  open: readonly OpenStep[],
  product: Product,
  connect: () => Promise<Connection | undefined>,
): Promise<readonly string[]> {
  if (!open.some(isUpgrade)) return withOwnWarnings([], open, product);
  const stated = open.flatMap(statedWarnings);
  const connection = await connect();
  if (connection === undefined) {
    const unchecked = "the cluster could not be asked, so its replicas and its pending decisions were not checked";
    return withOwnWarnings([...stated, unchecked], open, product);
  }
  try {
    const reports = await collectReports(connection);
    const observed = open.flatMap((step) => observedWarnings(step, reports));
    return await withOwnWarnings([...stated, ...observed], open, product, connection.client as AppClient);
  } finally {
    await connection.close();
  }
}

/** Returns what a signer must read. If a replica joins, it first notes the rights within the application. */
export async function reviewText(
  { output, signal }: CommandContext,
  epochs: Epochs,
  open: readonly OpenStep[],
  flags: SignFlags,
  product: Product,
): Promise<{ readonly text: string; readonly warnings: readonly string[] }> {
  const goal = open.at(-1)?.next ?? epochs.current.cluster;
  if (bringsReplica(epochs.current.cluster, goal))
    for (const line of noticeLines(await noticesFor(epochs, flags, product, signal), goal)) output.note(line);
  const warnings = await warningsFor(open, product, () => tryToConnect(epochs, flags, signal));
  signal.throwIfAborted();
  return { text: warnedText(open, warnings), warnings };
}

function report(
  { output }: CommandContext,
  file: string,
  open: readonly OpenStep[],
  { name }: Product,
  warnings: readonly string[] = [],
): undefined {
  const { have, ...approvals } = approvalsOfSteps(open);
  const next = approvals.complete
    ? `complete: ${name} cluster apply ${file}`
    : `${file}: send it back to whoever applies the plan, or pass it on to the next signer`;
  const value = { file, signed: have, ...approvals, counts: true, ...(warnings.length > 0 && { warnings }) };
  output.result(value, `${warnedText(open, warnings)}\n${next}`);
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
  const { text, warnings } = await reviewText(context, epochs, open, flags, product);
  // Other plans are signed without the network.
  if (open.some(isUpgrade) && (flags.home ?? flags.key) !== undefined) {
    const { without, ...options } = adminOptions(context, flags);
    const asking = { ...taskOf(options, []), epochs, key: await keyOf(flags), without };
    context.output.note((await previewSteps(open, asking)).join("\n"));
  }
  if (flags.dryRun === true) {
    const value = { file, ...approvalsOfSteps(open), next: goal, ...(warnings.length > 0 && { warnings }) };
    context.output.result(value, `${text}\nnothing was signed`);
    return undefined;
  }
  const signed = await signPlan(epochs.file, steps, { key: await keyOf(flags) });
  writePlan(file, signed);
  return report(context, file, openSteps(signed, epochs), product, warnings);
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
