/** Finds what the importing key may do, and keeps it from opening accounts beyond the grants of its party. */
import { refusalOf } from "@narses/cli";
import type { Connection } from "../cli/connection.ts";
import { lineProblem, type LineProblem } from "../csv/problem.ts";
import { claimantOf, grantOf, isIbanPrefix, mayOpen } from "../state-machine/names.ts";
import type { AccountAnswer, GrantsAnswer, PartyAnswer } from "../state-machine/questions.ts";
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

export interface Rights {
  readonly hasGrants: boolean;
  /** The party for which the key acts. */
  readonly own: PartyAnswer | undefined;
  readonly mayPayFrom: (account: AccountAnswer) => boolean;
  readonly isDisputed: (account: AccountAnswer) => boolean;
}

export async function rightsOf(connection: Connection, signal: AbortSignal): Promise<Rights> {
  const { ledger, publicKey } = connection;
  const [parties, { result }] = await Promise.all([
    partiesOf(connection, signal),
    ledger.ask({ type: "member", publicKey }, { signal }),
  ]);
  const { party, isActive = true, isManaged = false } = result.standing ?? {};
  const grants = parties.map(grantOf);
  return {
    hasGrants: parties.length > 0,
    own: isActive ? parties.find(({ keys, activeKeys = keys }) => activeKeys.includes(publicKey)) : undefined,
    mayPayFrom: (account) => isActive && (account.owner === publicKey || (isManaged && account.party === party)),
    isDisputed: (account) => claimantOf(grants, account, () => account.party) !== undefined,
  };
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

/** The ledger refuses, row by row, the payments of an account that is left out. */
export function withinGrants({ hasGrants, own }: Rights, plan: ImportPlan): Granted {
  if (!hasGrants || plan.accounts.length === 0) return { plan, foreign: [], isOwn: () => true, usesIbans: false };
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
