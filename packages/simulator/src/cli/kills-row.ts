/**
 * Builds the "kills" row of a campaign's summary from the table of mutants. It records the mutation tests, which show that
 * the simulator can detect bugs at all.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { checkoutRoot, fingerprint } from "../kill/sandbox.ts";
import { KILLS_PAGE, summaryOf } from "../kill/table.ts";
import { ToolError } from "./tool-error.ts";

function checkout(): string | undefined {
  try {
    return checkoutRoot();
  } catch (error) {
    if (error instanceof ToolError) return undefined;
    throw error;
  }
}

/**
 * Returns the fingerprint of the running sources, so that results from different sources are not mixed. It is empty for
 * an installed package, which does not change.
 */
export function sourcesHere(): string {
  const root = checkout();
  return root === undefined ? "" : fingerprint(root);
}

export function killsRow(): string {
  const root = checkout();
  if (root === undefined) return "mutation tests need a checkout of the repository: pnpm sim kill";
  const path = join(root, KILLS_PAGE);
  if (!existsSync(path)) return `no record: pnpm sim kill --out ${KILLS_PAGE}`;
  const { dead, all } = summaryOf(readFileSync(path, "utf8"));
  return `${dead} of ${all} mutants and negative controls were detected when ${KILLS_PAGE} was last written`;
}
