/** Keeps an import from opening accounts outside the prefixes of its party. The ledger refuses their payments by row. */
import { refusalOf } from "narses/cli";
import type { Connection } from "../cli/connection.ts";
import { lineProblem, type LineProblem } from "../csv/problem.ts";
import { mayOpen, partyOfKey } from "../state-machine/names.ts";
import type { Party } from "../state-machine/operations.ts";
import type { ImportPlan } from "./plan.ts";

async function partiesOf({ ledger }: Connection, signal: AbortSignal): Promise<readonly Party[]> {
  try {
    return (await ledger.ask({ type: "grants" }, { signal })).result.parties;
  } catch (error) {
    // Rules before version 4 have neither grants nor this question.
    if (refusalOf(error)?.code !== "OPERATION_INVALID") throw error;
    return [];
  }
}

/** `foreign` has a warning for each account that is left out, at the line that first names it. */
export async function withinGrants(
  connection: Connection,
  plan: ImportPlan,
  signal: AbortSignal,
): Promise<{ readonly plan: ImportPlan; readonly foreign: readonly LineProblem[] }> {
  const parties = plan.accounts.length === 0 ? [] : await partiesOf(connection, signal);
  if (parties.length === 0) return { plan, foreign: [] };
  const own = partyOfKey(parties, connection.publicKey);
  const left = new Set(plan.accounts.map(({ id }) => id).filter((id) => !mayOpen(own, id)));
  const accounts = plan.accounts.filter(({ id }) => !left.has(id));
  const foreign = plan.payments.flatMap(({ line, from, to }) =>
    [from, to]
      .filter((id) => left.delete(id))
      .map((id) =>
        lineProblem(line, `there is no account ${id}, and your party may not open it, so its payments are refused`),
      ),
  );
  return { plan: { ...plan, accounts }, foreign };
}
