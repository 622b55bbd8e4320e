/** Relates the steps of a plan to the epochs that have begun, and checks and describes those that remain. */
import { configDigestOf, termsOf, type Epochs } from "@narses/client";
import type { ClusterConfig } from "@narses/core";
import { CommandError, EXIT } from "../failure.ts";
import { refuseBadAddresses } from "./addresses.ts";
import { validateChange } from "./current-epochs.ts";
import { refuseLockOut } from "./lock-out.ts";
import type { Plan, Steps } from "./plan-file.ts";
import { approvalsOf, planText, type Approvals } from "./plan-text.ts";

export interface OpenStep {
  readonly plan: Plan;
  /** The configuration that is in force when this step is ordered. */
  readonly current: ClusterConfig;
  /** "step 2 of 3", or nothing for the only step. */
  readonly title: string;
}

/** A plan whose steps name their predecessors can be applied again, and then continues where it stopped. */
export const isResumable = ([{ change }]: Steps): boolean => termsOf(change).after !== undefined;

/**
 * Returns the steps that have not been applied.
 * @throws CommandError EPOCH_STALE if the cluster has gone another way.
 */
export function openSteps(file: string, steps: Steps, epochs: Epochs): readonly OpenStep[] {
  let current = epochs.current.cluster;
  return steps.flatMap((plan, index) => {
    const begun = isResumable(steps) ? epochs.of(plan.next.epoch)?.cluster : undefined;
    if (begun !== undefined && configDigestOf(begun) === configDigestOf(plan.next)) return [];
    if (begun !== undefined) {
      const problem = `${file}: another change has begun epoch ${begun.epoch}, so this plan is void; create a new one`;
      throw new CommandError("EPOCH_STALE", EXIT.refused, problem, { file });
    }
    const step = { plan, current, title: steps.length === 1 ? "" : `step ${index + 1} of ${steps.length}` };
    current = plan.next;
    return [step];
  });
}

/** Refuses a plan that would be invalid even with every signature. */
export async function refuseInvalidSteps(epochs: Epochs, steps: readonly OpenStep[]): Promise<void> {
  const { parseCluster } = await import("@narses/host");
  for (const { plan, current } of steps) {
    parseCluster(JSON.parse(termsOf(plan.change).config), "the next configuration"); // Its error names the wrong field.
    await refuseBadAddresses(plan.next);
    const judged = validateChange(epochs, current, plan.change);
    if (!judged.ok && judged.code !== "CHANGE_UNSIGNED")
      throw new CommandError(judged.code, EXIT.setup, judged.message, {});
    refuseLockOut(current, plan.next);
  }
}

export const stepText = ({ plan, current, title }: OpenStep): string =>
  `${title === "" ? "" : `${title}: `}${planText(current, plan)}`;

export const stepsText = (steps: readonly OpenStep[]): string => steps.map(stepText).join("\n\n");

const isComplete = ({ have, needed, newcomers, successors }: Approvals): boolean =>
  have.length >= needed && newcomers.length + successors === 0;

/** Returns the approvals of the first step that lacks a signature, or else those of the last step. */
export function approvalsOfSteps(steps: readonly OpenStep[]): Approvals & { readonly complete: boolean } {
  const all = steps.map(({ plan, current }) => approvalsOf(current, plan));
  const shown = all.find((approvals) => !isComplete(approvals)) ?? all.at(-1);
  return { have: [], needed: 0, newcomers: [], successors: 0, ...shown, complete: all.every(isComplete) };
}
