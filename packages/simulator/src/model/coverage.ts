/** Counts the steps of the model. A campaign in which an action never occurs has not tested that action's guards. */
import type { Counts } from "../coverage/coverage.ts";
import { all } from "./spec.ts";

/** A campaign needs this many seeds before a missing action fails it. The rarest action is `rejoin`. */
const JUDGED_SEEDS_MIN = 1_000;

interface Campaign {
  readonly seeds: number;
  readonly appPath: string | undefined;
  readonly options: object;
}

export const stepId = (action: string): string => `model: ${action}`;

/** Returns each action of the model with the number of its steps. */
export const stepCounts = (counts: Counts): readonly (readonly [action: string, count: number])[] =>
  all("action").map(([action]) => [action, counts[stepId(action)] ?? 0]);

/** Returns the actions that never occurred, if the campaign is long and no option can have ruled one out. */
export function missingSteps(counts: Counts, { seeds, appPath, options }: Campaign): readonly string[] {
  const isOpen = ([name, choice]: [string, unknown]): boolean =>
    choice === undefined || name === "drawsFeatures" || (name === "faults" && choice === "all");
  if (seeds < JUDGED_SEEDS_MIN || appPath !== undefined || !Object.entries(options).every(isOpen)) return [];
  return stepCounts(counts).flatMap(([action, count]) => (count === 0 ? [stepId(action)] : []));
}
