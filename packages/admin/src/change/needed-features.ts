/** Finds the features that every replica's program needs before a plan may be ordered. */
import { termsOf } from "@narses/client";
import type { NeededFeature } from "../cluster/old-programs.ts";
import type { PlanStep } from "./plan-file.ts";

export const PLAN_EXPIRY: NeededFeature = { name: "plan-expiry", description: "plans that expire" };
export const PLAN_WITHDRAWAL: NeededFeature = { name: "plan-withdrawal", description: "the withdrawal of a signature" };

interface Requirement extends NeededFeature {
  readonly isUsedBy: (step: PlanStep) => boolean;
}

/** Every field of a plan or a configuration that release 0.2 does not know needs an entry here. */
const REQUIREMENTS: readonly Requirement[] = [
  { ...PLAN_EXPIRY, isUsedBy: ({ change }) => termsOf(change).expiresAtMs !== undefined },
  {
    name: "plan-steps",
    description: "plans in several steps",
    isUsedBy: ({ change }) => termsOf(change).after !== undefined,
  },
  { name: "restricted-reads", description: "restricted reading", isUsedBy: ({ next }) => next.reads !== undefined },
  {
    name: "may-read",
    description: "--reads application, because its state machine has no mayRead",
    isUsedBy: ({ next }) => next.reads === "application",
  },
  {
    name: "events-once",
    description: "the parameter eventsOnce",
    isUsedBy: ({ next }) => next.parameters.eventsOnce === true,
  },
  { name: "linear", description: "the parameter linear", isUsedBy: ({ next }) => next.parameters.linear === true },
  {
    name: "checkpoint-roots",
    description: "the parameter checkpointRoots",
    isUsedBy: ({ next }) => next.parameters.checkpointRoots === true,
  },
  {
    name: "work-budget",
    description: "the parameter workMax",
    isUsedBy: ({ next }) => (next.parameters.workMax ?? 0) > 0,
  },
  {
    name: "idempotency-keys",
    description: "the parameter idempotencyMs",
    isUsedBy: ({ next }) => (next.parameters.idempotencyMs ?? 0) > 0,
  },
  {
    name: "compact-view-change",
    description: "the parameter compactViewChange",
    isUsedBy: ({ next }) => next.parameters.compactViewChange === true,
  },
  { name: "page-log", description: "the parameter pageLog", isUsedBy: ({ next }) => next.parameters.pageLog === true },
];

export function featuresNeededBy(step: PlanStep): readonly NeededFeature[] {
  return REQUIREMENTS.filter((requirement) => requirement.isUsedBy(step));
}
