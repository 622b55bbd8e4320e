/** Keeps an import from opening accounts beyond the grants of its party. The ledger refuses their payments by row. */
import { refusalOf } from "narses/cli";
import type { Connection } from "../cli/connection.ts";
import { lineProblem, type LineProblem } from "../csv/problem.ts";
import { isIbanPrefix, mayOpen, partyOfKey } from "../state-machine/names.ts";
import type { GrantsAnswer } from "../state-machine/questions.ts";
import type { ImportPlan } from "./plan.ts";

async function partiesOf({ ledger }: Connection, signal: AbortSignal): Promise<GrantsAnswer["parties"]> {
  try {
    return (await ledger.ask({ type: "grants" }, { signal })).result.parties;
  } catch (error) {
    // Rules before version 4 have neither grants nor this question.
    if (refusalOf(error)?.code !== "OPERATION_INVALID") throw error;
    return [];
  }
}

interface Granted {
  readonly plan: ImportPlan;
  /** A warning for each account that is left out, at the line that first names it. */
  readonly foreign: readonly LineProblem[];
  /** Returns whether an id lies under the party's prefixes. Without grants, every id does. */
  readonly isOwn: (id: string) => boolean;
  /** True if the party's grants say that its accounts are IBANs. */
  readonly usesIbans: boolean;
}

export async function withinGrants(connection: Connection, plan: ImportPlan, signal: AbortSignal): Promise<Granted> {
  const parties = plan.accounts.length === 0 ? [] : await partiesOf(connection, signal);
  if (parties.length === 0) return { plan, foreign: [], isOwn: () => true, usesIbans: false };
  const own = partyOfKey(parties, connection.publicKey);
  const isOwn = (id: string): boolean => mayOpen(own, id);
  const room = own === undefined ? 0 : Math.max(0, own.accountsMax - own.accounts);
  const accounts = plan.accounts.filter(({ id }) => isOwn(id)).slice(0, room);
  const left = new Set(plan.accounts.map(({ id }) => id));
  for (const { id } of accounts) left.delete(id);
  const why = (id: string): string => (isOwn(id) ? "has no room for it in its quota" : "may not open it");
  const foreign = plan.payments.flatMap(({ line, from, to }) =>
    [from, to]
      .filter((id) => left.delete(id))
      .map((id) =>
        lineProblem(line, `there is no account ${id}, and your party ${why(id)}, so its payments are refused`),
      ),
  );
  return { plan: { ...plan, accounts }, foreign, isOwn, usesIbans: own?.prefixes.some(isIbanPrefix) === true };
}
