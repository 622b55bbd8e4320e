/**
 * Defines the signed texts of a plan's steps. Planners, signers and mailboxes all use this code, so nobody is shown a
 * step that could be applied without the one before it.
 */
import { behavioursOf, type ClusterConfig } from "@narses/core";
import { stepDigestOf, termsOf, textOf, type ChangeTerms } from "./change-terms.ts";
import { configDigestOf, configTextOf } from "./change.ts";

/** The terms of a plan's first step. Its other steps follow from them. */
export type PlanTerms = Omit<ChangeTerms, "config" | "following">;

/** Returns the signed text of each step on the way through these configurations. */
export function stepTextsOf(route: readonly ClusterConfig[], { after, ...shared }: PlanTerms): readonly string[] {
  const texts: string[] = [];
  const markAfter = (previous: ClusterConfig | undefined): Pick<ChangeTerms, "after" | "following"> => {
    if (previous === undefined) return { after };
    // Another plan can lead to the same configuration, but not with the same text.
    if (behavioursOf(previous.parameters).chainsSteps) return { following: stepDigestOf(texts.at(-1) ?? "") };
    return { after: configDigestOf(previous) };
  };
  for (const [i, next] of route.entries())
    texts.push(textOf({ ...shared, ...markAfter(route[i - 1]), config: configTextOf(next) }));
  return texts;
}

/** Returns why these steps are not one plan, or undefined if they are. `config` is a step's signed text. */
export function planProblem(
  steps: readonly { readonly config: string; readonly next: ClusterConfig }[],
): string | undefined {
  const [first] = steps;
  if (first === undefined) return "it has no step";
  const { config: _, following, ...terms } = termsOf(first);
  if (following !== undefined) return "it lacks its first step";
  if (steps.length > 1 && terms.after === undefined) return "its steps do not name their predecessors";
  const route = steps.map(({ next }) => next);
  if (route.some(({ epoch }, i) => epoch !== first.next.epoch + i)) return "its epochs do not follow each other";
  const wrong = stepTextsOf(route, terms).findIndex((text, i) => text !== steps[i]?.config);
  if (wrong < 0) return undefined;
  return wrong === 0 ? "it differs from its signed text" : `step ${wrong + 1} is not tied to the step before it`;
}
