/**
 * Keeps a later step from following another plan's step, in an epoch whose replicas do not check that. Its signers may
 * have withdrawn, and such replicas have forgotten it.
 */
import { lastSlotFor, type AppClient, type ClusterChange } from "@narses/client";
import { AdminError, NarsesError, seqNum } from "@narses/core";
import type { OpenStep } from "./open-steps.ts";
import { nameOf, type Plan } from "./plan-file.ts";

/** Returns the signed text of the change that has begun the current epoch, or undefined if its block is out of reach. */
async function decidingText(client: AppClient, signal: AbortSignal): Promise<string | undefined> {
  const { start, cluster, previous } = client.epochs.current;
  if (previous === undefined) return undefined;
  const { parameters } = previous.cluster;
  const to = start.seq - parameters.logWindow;
  let from = to;
  while (from - 1 > previous.start.seq && lastSlotFor(seqNum(from - 1), parameters, cluster.parameters) === start.seq)
    from--;
  try {
    for await (const { operations } of client.blocks({ from, to, signal })) {
      // No change succeeds after the deciding one, and only withdrawals succeed before it.
      const decided = operations.find(
        ({ kind, result }) => kind === "change" && result.status === "ok" && "lastSlot" in (result.value as object),
      );
      if (decided !== undefined) return (decided.operation as ClusterChange).config;
    }
  } catch (error) {
    if (!(error instanceof NarsesError) || !["BLOCKS_PRUNED", "ACCESS_DENIED", "READ_DENIED"].includes(error.code))
      throw error;
  }
  return undefined;
}

/** `step` is the next one to be ordered. @throws AdminError CHANGE_VOID */
export async function requireOwnPredecessor(
  client: AppClient,
  plan: Plan,
  step: OpenStep,
  signal: AbortSignal,
): Promise<void> {
  const before = plan[step.next.epoch - plan[0].next.epoch - 1];
  if (before === undefined || step.isUntied !== true) return;
  const text = await decidingText(client, signal);
  if (text === before.change.config) return;
  const { epoch } = before.next;
  const problem =
    text === undefined
      ? `no readable block shows that this plan has begun epoch ${epoch}`
      : `another plan with the same changes has begun epoch ${epoch}`;
  const message = `${nameOf(step)}: ${problem}, so its later steps are void; create a new plan for the rest`;
  throw new AdminError("CHANGE_VOID", "refused", message, { file: step.file });
}
