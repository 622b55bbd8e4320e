/** Finds which accounts of a payment file exist in the ledger, and which of the others are likely typos. */
import { refusalOf } from "@narses/cli";
import type { LedgerClient } from "../client/ledger-client.ts";
import type { Payment } from "../csv/formats.ts";
import { lineProblem, type LineProblem } from "../csv/problem.ts";
import { isMistypedIban } from "../iban.ts";
import { ISSUANCE_PREFIX } from "../state-machine/accounts.ts";
import { LIST_MAX } from "../state-machine/limits.ts";
import type { CreateAccount } from "../state-machine/operations.ts";
import type { AccountAnswer } from "../state-machine/questions.ts";
import type { RefusedPayment } from "./findings.ts";
import { pipeline } from "./pipeline.ts";
import { folded, isReformatted, SimilarIds, typosInFile } from "./similar.ts";

/**
 * The rules for which accounts an import may open:
 * - any: every account that the file names.
 * - checked: every account except likely typos.
 * - payees: only accounts that do not pay.
 * - none: no account.
 */
export const NEW_ACCOUNTS = ["any", "checked", "payees", "none"] as const;
export type NewAccounts = (typeof NEW_ACCOUNTS)[number];

/** The maximum number of existing accounts, taken in order of creation, that new ids are compared with. */
export const COMPARED_MAX = 10_000;
const QUESTIONS = { chunk: 250, chunksInFlight: 2 } as const;

/** Reading one page of accounts costs about as much as reading this many accounts one by one. */
const PAGE_COST = 8;

export async function existingOf(
  ledger: LedgerClient,
  ids: Iterable<string>,
  signal: AbortSignal | undefined,
): Promise<ReadonlyMap<string, AccountAnswer>> {
  const existing = new Map<string, AccountAnswer>();
  const wanted = new Set(ids);
  const {
    result: { accounts },
  } = await ledger.ask({ type: "summary" }, signal === undefined ? {} : { signal });
  if ((accounts / LIST_MAX) * PAGE_COST < wanted.size) {
    for await (const account of ledger.accounts()) {
      signal?.throwIfAborted();
      if (wanted.has(account.id)) existing.set(account.id, account);
    }
    return existing;
  }
  await pipeline(
    [...wanted],
    async (id) => {
      try {
        const { result } = await ledger.ask({ type: "account", id }, signal === undefined ? {} : { signal });
        existing.set(id, result);
      } catch (error) {
        if (refusalOf(error)?.code !== "ACCOUNT_UNKNOWN") throw error;
      }
    },
    { ...QUESTIONS, signal },
  );
  return existing;
}

export interface Accounts {
  readonly present: ReadonlyMap<string, AccountAnswer>;
  /** The accounts that the import opens. */
  readonly opened: ReadonlySet<string>;
  readonly mayPayFrom: (account: AccountAnswer) => boolean;
  readonly isDisputed: (account: AccountAnswer) => boolean;
}

/** Returns the payments that the ledger will refuse because of the state of their accounts, in the order of its checks. */
export function blockedPayments(
  payments: readonly Payment[],
  { present: accounts, opened, mayPayFrom, isDisputed }: Accounts,
): readonly RefusedPayment[] {
  // A journal's row with an issuance account becomes an issue or a redemption, which only the issuer's key can make.
  const isIssuance = (id: string): boolean => id.startsWith(ISSUANCE_PREFIX);
  const isUnknown = (id: string): boolean => !accounts.has(id) && !opened.has(id) && !isIssuance(id);
  return payments.flatMap((payment) => {
    const { from, to } = payment;
    const [payer, payee] = [isIssuance(from) ? undefined : accounts.get(from), accounts.get(to)];
    const refusal = (code: string, problem: string): readonly RefusedPayment[] => [
      { payment, code, message: `account ${problem}` },
    ];
    if (isUnknown(from)) return refusal("ACCOUNT_UNKNOWN", `${from} does not exist`);
    if (payer !== undefined && !mayPayFrom(payer)) return refusal("NOT_ALLOWED", `${from} belongs to another key`);
    if (payer?.closed === true) return refusal("ACCOUNT_CLOSED", `${from} is closed`);
    if (payer?.frozen === true) return refusal("ACCOUNT_FROZEN", `${from} is frozen`);
    if (isUnknown(to)) return refusal("ACCOUNT_UNKNOWN", `${to} does not exist`);
    if (payee?.closed === true) return refusal("ACCOUNT_CLOSED", `${to} is closed`);
    const isOfAnother = payee !== undefined && isDisputed(payee);
    return isOfAnother
      ? refusal("ACCOUNT_DISPUTED", `${to} lies under the prefix of a party that does not own it`)
      : [];
  });
}

async function idsToCompare(ledger: LedgerClient): Promise<readonly string[]> {
  const ids: string[] = [];
  for await (const { id } of ledger.accounts()) {
    if (ids.push(id) === COMPARED_MAX) break;
  }
  return ids;
}

export interface Opening {
  readonly payments: readonly Payment[];
  readonly accounts: readonly CreateAccount[];
  readonly existing: ReadonlySet<string>;
  readonly rule: NewAccounts;
  /** Only these ids are compared, or another party could stop an import by opening a similar account. */
  readonly isOwn?: (id: string) => boolean;
  /** Without a grant of IBANs, an id may have their form by chance, so wrong check digits cause only a warning. */
  readonly usesIbans?: boolean;
}

/** Returns, by account id, the existing account that release 0.2 used for it when it left out the bank's code. */
function withoutBank({ payments, existing }: Pick<Opening, "payments" | "existing">): ReadonlyMap<string, string> {
  const numbers = new Map<string, string>();
  for (const payment of payments) {
    for (const side of ["from", "to"] as const) {
      const number = payment.formerly?.[0]?.[side] ?? "";
      if (existing.has(number) && payment[side].endsWith(`:${number}`)) numbers.set(payment[side], number);
    }
  }
  return numbers;
}

/** Each entry stands at the line that first names its account. */
interface Doubts {
  /** The accounts that must not be opened. */
  readonly problems: readonly LineProblem[];
  /** The accounts that are opened, although they resemble another. */
  readonly warnings: readonly LineProblem[];
}

/** A file that one release has imported must keep importing, so a new kind of suspicion may only be a warning. */
export async function doubtfulAccounts(
  ledger: LedgerClient,
  { payments, accounts, existing, rule, isOwn = () => true, usesIbans = false }: Opening,
): Promise<Doubts> {
  if (accounts.length === 0 || rule === "any") return { problems: [], warnings: [] };
  const payers = new Set(payments.map(({ from }) => from));
  const compared = [...(await idsToCompare(ledger)), ...existing].filter(isOwn);
  const known = new SimilarIds(compared);
  const knownWithPunctuation = new SimilarIds(compared, folded);
  const numbers = withoutBank({ payments, existing });
  const inFile = typosInFile(payments, compared);
  const firstLines = new Map<string, number>();
  for (const { line, from, to } of payments.toReversed()) firstLines.set(from, line).set(to, line);
  const problems: LineProblem[] = [];
  const warnings: LineProblem[] = [];
  for (const { id } of accounts) {
    const near = known.find(id);
    const spelling = inFile.get(id);
    const twin = spelling !== undefined && isOwn(spelling) ? spelling : undefined;
    const forbidden = rule === "none" || (rule === "payees" && payers.has(id));
    const number = numbers.get(id);
    const suspicion = [
      isMistypedIban(id) && ", and the check digits of that IBAN are wrong, so this may be a typo.",
      number !== undefined && `, but there is ${number}, which lacks the bank's code and may be the same account.`,
      near !== undefined && `, but there is ${near}, so this may be a typo.`,
      twin !== undefined && `, and elsewhere the spelling is ${twin}, so this may be a typo.`,
      isReformatted(id) && ", and its number looks changed by a spreadsheet.",
    ].find((text) => text !== false);
    if (!forbidden && suspicion === undefined) continue;
    const line = firstLines.get(id) ?? 1;
    const finding = `there is no account ${id}, which ${payers.has(id) ? "pays" : "is paid"}${suspicion ?? ";"}`;
    const isRefused =
      number !== undefined ||
      isReformatted(id) ||
      (usesIbans && isMistypedIban(id)) ||
      (near !== undefined && knownWithPunctuation.find(id) !== undefined) ||
      (twin !== undefined && folded(twin) === folded(id));
    if (forbidden) problems.push(lineProblem(line, `${finding} --new-accounts ${rule} does not allow opening it`));
    else if (isRefused)
      problems.push(lineProblem(line, `${finding} Correct it, or open it on purpose with --new-accounts any`));
    else warnings.push(lineProblem(line, `${finding} The import opens it as a separate account`));
  }
  return { problems, warnings: warnings.sort((a, b) => a.line - b.line) };
}
