/** Finds what the importing key may do, and keeps it from opening accounts beyond the grants of its party. */
import type { Reader } from "../client/reader.ts";
import { lineProblem, type LineProblem } from "../csv/problem.ts";
import { claimantOf, grantOf, mayOpen } from "../state-machine/names.ts";
import type { AccountAnswer, MemberAnswer, PartyAnswer } from "../state-machine/questions.ts";
import type { ImportPlan } from "./plan.ts";

export interface Rights {
  readonly membership: MemberAnswer;
  readonly hasGrants: boolean;
  /** The party for which the key acts. */
  readonly own: PartyAnswer | undefined;
  /** Returns whether an id lies under the party's prefixes. Without grants, every id does. */
  readonly mayOpen: (id: string) => boolean;
  readonly mayPayFrom: (account: AccountAnswer) => boolean;
  readonly isDisputed: (account: AccountAnswer) => boolean;
}

export async function rightsOf(reader: Reader, publicKey: string): Promise<Rights> {
  const [{ parties }, membership] = await Promise.all([
    reader.ask({ type: "grants" }),
    reader.ask({ type: "member", publicKey }),
  ]);
  const { party, isActive = true, isManaged = false } = membership.standing ?? {};
  const grants = parties.map(grantOf);
  const own = isActive ? parties.find(({ keys, activeKeys = keys }) => activeKeys.includes(publicKey)) : undefined;
  return {
    membership,
    hasGrants: parties.length > 0,
    own,
    mayOpen: (id) => parties.length === 0 || mayOpen(own, id),
    mayPayFrom: (account) => isActive && (account.owner === publicKey || (isManaged && account.party === party)),
    isDisputed: (account) => claimantOf(grants, account, () => account.party) !== undefined,
  };
}

interface Granted {
  readonly plan: ImportPlan;
  /** A warning for each account that is left out, at the line that first names it. */
  readonly foreign: readonly LineProblem[];
}

/** The ledger refuses, row by row, the payments of an account that is left out. */
export function withinGrants({ hasGrants, own, mayOpen: isOwn }: Rights, plan: ImportPlan): Granted {
  if (!hasGrants || plan.accounts.length === 0) return { plan, foreign: [] };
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
  return { plan: { ...plan, accounts }, foreign };
}
