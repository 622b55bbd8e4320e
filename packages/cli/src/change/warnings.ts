/** Collects and prints what a plan would break, for its planner and its signers. */
import { statedWarnings, stepsText, type OpenStep } from "@narses/admin";
import type { AppClient } from "@narses/client";
import type { Product } from "../product.ts";

/** Adds the application's warnings to the `general` ones. An offline signer has no client. */
export async function withOwnWarnings(
  general: readonly string[],
  steps: readonly OpenStep[],
  product: Product,
  client?: AppClient,
): Promise<readonly string[]> {
  const warnings = [...general];
  for (const { current, next } of steps)
    warnings.push(...((await product.reviewChange?.(current, next, client)) ?? []));
  return [...new Set(warnings)];
}

/** Describes the steps, and then the warnings that their description lacks. */
export function warnedText(steps: readonly OpenStep[], warnings: readonly string[]): string {
  const shown = steps.flatMap(statedWarnings);
  const further = warnings.filter((warning) => !shown.includes(warning));
  return [stepsText(steps), ...further.map((warning) => `warning: ${warning}`)].join("\n");
}

export const rivalLines = (rivals: readonly string[]): readonly string[] =>
  rivals.map(
    (id) => `note: plan ${id} waits too. Only one plan can begin the next epoch, and the others are then void`,
  );
