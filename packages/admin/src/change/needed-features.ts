/** Finds the features that every replica's program needs before a plan may be ordered. */
import { termsOf } from "@narses/client";
import { isSwitchedOn, SWITCHES, type Switch } from "@narses/core";
import type { NeededFeature } from "../cluster/old-programs.ts";
import type { PlanStep } from "./plan-file.ts";

export const PLAN_EXPIRY: NeededFeature = { name: "plan-expiry", description: "plans that expire" };
export const PLAN_WITHDRAWAL: NeededFeature = { name: "plan-withdrawal", description: "the withdrawal of a signature" };

interface Requirement extends NeededFeature {
  readonly isUsedBy: (step: PlanStep) => boolean;
}

function requirementsOf({ name, feature }: Switch): readonly Requirement[] {
  if (feature === undefined) return [];
  const isUsedBy = ({ next }: PlanStep): boolean => isSwitchedOn(next.parameters, name);
  return [{ name: feature, description: `the parameter ${name}`, isUsedBy }];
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
    isUsedBy: ({ next }) => next.reads === "application" && next.parameters.admitsByParty !== true,
  },
  {
    name: "party-of",
    description: "--clients application, because its state machine has no partyOf",
    isUsedBy: ({ next }) => next.parameters.admitsByParty === true,
  },
  { name: "rules-files", description: "rules files", isUsedBy: ({ next }) => next.appHash !== undefined },
  ...SWITCHES.flatMap(requirementsOf),
];

export function featuresNeededBy(step: PlanStep): readonly NeededFeature[] {
  return REQUIREMENTS.filter((requirement) => requirement.isUsedBy(step));
}
