/** Relates the steps of a plan to the epochs that have begun, and checks and describes those that remain. */
import {
  configDigestOf,
  judgeChange,
  termsOf,
  type ClusterChange,
  type Epochs,
  type JudgedChange,
} from "@narses/client";
import { AdminError, type ClusterConfig } from "@narses/core";
import { parseCluster } from "@narses/host";
import { refuseBadAddresses } from "./addresses.ts";
import { refuseLockOut } from "./lock-out.ts";
import { nameOf, type Plan } from "./plan-file.ts";
import { approvalsOf, planText, type Approvals, type ShownStep } from "./plan-text.ts";

export interface OpenStep extends ShownStep {
  /** The configuration that is in force when this step is ordered. */
  readonly current: ClusterConfig;
  /** "step 2 of 3", or nothing for the only step. */
  readonly title: string;
}

/** A plan whose steps name their predecessors can be applied again, and then continues where it stopped. */
export const isResumable = ([{ change }]: Plan): boolean => termsOf(change).after !== undefined;

/**
 * Returns the steps that have not been applied.
 * @throws AdminError EPOCH_STALE if the cluster has gone another way.
 */
export function openSteps(steps: Plan, epochs: Epochs): readonly OpenStep[] {
  let current = epochs.current.cluster;
  return steps.flatMap((step, index) => {
    const begun = isResumable(steps) ? epochs.of(step.next.epoch)?.cluster : undefined;
    if (begun !== undefined && configDigestOf(begun) === configDigestOf(step.next)) return [];
    if (begun !== undefined) {
      const problem = `${nameOf(step)}: another change has begun epoch ${begun.epoch}, so this plan is void; create a new one`;
      throw new AdminError("EPOCH_STALE", "refused", problem, { file: step.file });
    }
    const title = steps.length === 1 ? "" : `step ${index + 1} of ${steps.length}`;
    const open = { ...step, current, title, isUntied: index > 0 && termsOf(step.change).following === undefined };
    current = step.next;
    return [open];
  });
}

/** Validates a reconfiguration by the same rules as the replicas, for a moment at which `current` is in force. */
export function validateChange(epochs: Epochs, current: ClusterConfig, change: ClusterChange): JudgedChange {
  const { clusterId, first, count } = epochs;
  const ever = Array.from(
    { length: count },
    (_, i) => epochs.of(first.cluster.epoch + i)?.cluster.replicas ?? [],
  ).flat();
  return judgeChange(
    {
      clusterId,
      current,
      isRetired: (key) => ever.some(({ publicKey, networkKey }) => key === publicKey || key === networkKey),
    },
    change,
  );
}

export function refuseOtherCluster([step]: Plan, { clusterId }: Epochs): void {
  if (step.clusterId === clusterId) return;
  const message = `${nameOf(step)} is a plan for cluster ${step.clusterId}, but your cluster is ${clusterId}`;
  throw new AdminError("PLAN_INVALID", "invalid", message, { file: step.file });
}

/** Refuses a plan that would be invalid even with every signature. */
export function refuseInvalidSteps(epochs: Epochs, steps: readonly OpenStep[]): void {
  for (const { change, next, current } of steps) {
    parseCluster(JSON.parse(termsOf(change).config), "the next configuration"); // Its error names the wrong field.
    refuseBadAddresses(next);
    const judged = validateChange(epochs, current, change);
    if (!judged.ok && judged.code !== "CHANGE_UNSIGNED") throw new AdminError(judged.code, "invalid", judged.message);
    refuseLockOut(current, next);
  }
}

export const stepText = (step: OpenStep): string =>
  `${step.title === "" ? "" : `${step.title}: `}${planText(step.current, step)}`;

export const stepsText = (steps: readonly OpenStep[]): string => steps.map(stepText).join("\n\n");

const isComplete = ({ have, needed, newcomers, successors }: Approvals): boolean =>
  have.length >= needed && newcomers.length + successors === 0;

/** Returns the approvals of the first step that lacks a signature, or else those of the last step. */
export function approvalsOfSteps(steps: readonly OpenStep[]): Approvals & { readonly complete: boolean } {
  const all = steps.map((step) => approvalsOf(step.current, step));
  const shown = all.find((approvals) => !isComplete(approvals)) ?? all.at(-1);
  return { have: [], needed: 0, newcomers: [], successors: 0, ...shown, complete: all.every(isComplete) };
}
