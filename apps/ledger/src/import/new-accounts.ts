/** Decides whether an import may open the accounts that its file names and the ledger lacks. */
import type { Payment } from "../csv/formats.ts";
import { lineProblem, type LineProblem } from "../csv/problem.ts";
import { hasMistypedIban } from "../iban.ts";
import type { Search } from "./findings.ts";
import type { Rights } from "./grants.ts";
import type { ImportPlan } from "./plan.ts";
import { folded, isReformatted, SimilarIds, typosInFile } from "./similar.ts";

/**
 * The rules for which accounts an import may open. None of them opens an IBAN with wrong check digits.
 * - any: every account that the file names.
 * - checked: every account except likely typos.
 * - payees: like checked, but only accounts that do not pay.
 * - none: no account.
 */
export const NEW_ACCOUNTS = ["any", "checked", "payees", "none"] as const;
export type NewAccounts = (typeof NEW_ACCOUNTS)[number];

/** The maximum number of existing accounts, taken in order of creation, that new ids are compared with. */
const COMPARED_MAX = 10_000;

async function idsToCompare({ reader, present }: Search): Promise<readonly string[]> {
  const ids = new Set<string>();
  for await (const { id } of reader.accounts()) if (ids.add(id).size === COMPARED_MAX) break;
  return [...ids.union(present)];
}

/** Returns, by account id, the existing account that an older import used for it when it left out the bank's code. */
function withoutBank(payments: readonly Payment[], { present }: Search): ReadonlyMap<string, string> {
  const numbers = new Map<string, string>();
  for (const payment of payments) {
    for (const side of ["from", "to"] as const) {
      const number = payment.formerly?.[0]?.[side] ?? "";
      if (present.has(number) && payment[side].endsWith(`:${number}`)) numbers.set(payment[side], number);
    }
  }
  return numbers;
}

interface Suspicion {
  readonly text: string;
  /** A weak suspicion causes only a warning. */
  readonly isStrong: boolean;
}

/** Only the ids that the key may open are compared, or another party could stop an import by opening a similar account. */
async function suspicionsIn(
  { payments, accounts }: ImportPlan,
  search: Search,
  { mayOpen }: Rights,
): Promise<(id: string) => Suspicion | undefined> {
  const compared = (await idsToCompare(search)).filter(mayOpen);
  const ids = accounts.map(({ id }) => id);
  const known = SimilarIds.among(compared, ids);
  const nearIds = new Map(ids.map((id) => [id, known.find(id)]));
  const doubtful = ids.filter((id) => nearIds.get(id) !== undefined);
  const knownWithPunctuation = SimilarIds.among(doubtful.length === 0 ? [] : compared, doubtful, folded);
  const numbers = withoutBank(payments, search);
  const inFile = typosInFile(payments, compared);
  return (id) => {
    const number = numbers.get(id);
    if (number !== undefined)
      return {
        text: `but there is ${number}, which lacks the bank's code and may be the same account`,
        isStrong: true,
      };
    const near = nearIds.get(id);
    const spelling = inFile.get(id);
    const twin = spelling !== undefined && mayOpen(spelling) ? spelling : undefined;
    const isStrong =
      isReformatted(id) ||
      (near !== undefined && knownWithPunctuation.find(id) !== undefined) ||
      (twin !== undefined && folded(twin) === folded(id));
    if (near !== undefined) return { text: `but there is ${near}, so this may be a typo`, isStrong };
    if (twin !== undefined) return { text: `and elsewhere the spelling is ${twin}, so this may be a typo`, isStrong };
    return isStrong ? { text: "and its number looks changed by a spreadsheet", isStrong } : undefined;
  };
}

/** Each entry stands at the line that first names its account. */
interface Doubts {
  /** The accounts that must not be opened. */
  readonly problems: readonly LineProblem[];
  /** The accounts that are opened, although they resemble another. */
  readonly warnings: readonly LineProblem[];
}

export async function doubtfulAccounts(
  plan: ImportPlan,
  search: Search,
  { newAccounts: rule, rights }: { readonly newAccounts: NewAccounts; readonly rights: Rights },
): Promise<Doubts> {
  const problems: LineProblem[] = [];
  const warnings: LineProblem[] = [];
  const unseen = new Set(plan.accounts.map(({ id }) => id));
  if (unseen.size === 0) return { problems, warnings };
  const suspicionOf = rule === "any" ? undefined : await suspicionsIn(plan, search, rights);
  const payers = new Set(plan.payments.map(({ from }) => from));
  const judge = (id: string, line: number): void => {
    const suspicion = suspicionOf?.(id);
    const missing = `there is no account ${id}, which ${payers.has(id) ? "pays" : "is paid"}`;
    const finding = suspicion === undefined ? missing : `${missing}, ${suspicion.text}`;
    const refuse = (text: string): void => void problems.push(lineProblem(line, text));
    if (hasMistypedIban(id)) refuse(`${missing}, and the check digits of that IBAN are wrong. Correct it`);
    else if (suspicion?.isStrong === true)
      refuse(`${finding}. Correct it, or open it on purpose with --new-accounts any`);
    else if (rule === "none") refuse(`${finding}. Correct it, or let the import open it with --new-accounts`);
    else if (rule === "payees" && payers.has(id)) refuse(`${finding}. --new-accounts payees does not allow opening it`);
    else if (suspicion !== undefined)
      warnings.push(lineProblem(line, `${finding}. The import opens it as a separate account`));
  };
  for (const { line, from, to } of plan.payments) {
    if (unseen.delete(from)) judge(from, line);
    if (unseen.delete(to)) judge(to, line);
  }
  return { problems, warnings };
}
