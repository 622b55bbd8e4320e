/**
 * Converts the transactions of a journal to payments. Each commodity of a transaction adds up to zero, so the
 * transaction can be split into payments between two accounts, in the order of its postings. As in the ledger,
 * `issuance.<CODE>` holds the money that is not in circulation.
 */
import { formatMinor } from "../amount.ts";
import { checkPayment, type FormatOptions, type Payment } from "../csv/formats.ts";
import { idFromContent } from "../csv/mapped-layout.ts";
import { splitText } from "../csv/memo.ts";
import type { PaymentFile } from "../csv/payment-table.ts";
import { lineProblem, type LineProblem } from "../csv/problem.ts";
import { ISSUANCE_PREFIX } from "../state-machine/accounts.ts";
import { failedAssertions } from "./assertions.ts";
import { misreadings } from "./misread.ts";
import { parseJournal, type ParsedJournal } from "./parse.ts";
import { problemsOf, Refused, Resolver, type Resolved } from "./resolve.ts";

/** A transaction begins with its date, and its postings are indented. */
export const isJournal = (text: string): boolean =>
  /^\d{1,4}[-/.]\d{1,2}(?:[-/.]\d{1,2})?(?:=\S+)?(?:[ \t].*)?[\r\n]+[ \t]+\S/m.test(text);

/** An account's net amount in a transaction. It shrinks towards zero as the transaction is split into payments. */
interface Leg {
  readonly account: string;
  readonly asset: string;
  minor: bigint;
}

type Pair = Pick<Payment, "from" | "to" | "asset" | "minor">;

function pairsOf({ moved }: Resolved): readonly Pair[] {
  const legs = new Map<string, Leg>();
  for (const { account, moves } of moved) {
    for (const { asset, minor } of moves) {
      const leg = legs.get(`${account} ${asset}`) ?? { account, asset, minor: 0n };
      leg.minor += minor;
      legs.set(`${account} ${asset}`, leg);
    }
  }
  const pairs: Pair[] = [];
  for (const payer of legs.values()) {
    for (const payee of legs.values()) {
      if (payer.minor >= 0n) break;
      if (payee.asset !== payer.asset || payee.minor <= 0n) continue;
      const minor = -payer.minor < payee.minor ? -payer.minor : payee.minor;
      pairs.push({ from: payer.account, to: payee.account, asset: payer.asset, minor });
      payer.minor += minor;
      payee.minor -= minor;
    }
  }
  return pairs;
}

/** Returns the payment for a pair of accounts, still without an id. */
function paymentOf({ line, text }: Resolved, { from, to, asset, minor }: Pair, options: FormatOptions): Payment {
  const foreign = [from, to].find((id) => id.startsWith(ISSUANCE_PREFIX) && id !== ISSUANCE_PREFIX + asset);
  if (foreign !== undefined)
    throw new Refused(line, `moves ${asset} through ${foreign}, which is the issuance account of another asset`);
  const { reference, memo } = splitText(text);
  const read = checkPayment(
    {
      id: ["", ""],
      from: ["", from],
      to: ["", to],
      asset: ["", asset],
      amount: ["its amount", formatMinor(minor, options.decimals.get(asset) ?? 0)],
      reference: ["its text", reference],
    },
    { line, cell: () => "", decimal: (plain) => ({ text: plain }) },
    options,
  );
  if ("reason" in read) throw new Refused(line, `${read.field} ${read.reason}`);
  return { ...read.payment, ...(memo !== undefined && { memo }) };
}

interface Reading {
  readonly resolver: Resolver;
  readonly transactions: readonly Resolved[];
  readonly payments: readonly Payment[];
  readonly problems: readonly LineProblem[];
}

function read(journal: ParsedJournal, options: FormatOptions): Reading {
  const resolver = new Resolver(journal, options.decimals);
  const counts = new Map<string, number>();
  const transactions: Resolved[] = [];
  const payments: Payment[] = [];
  const problems = journal.transactions.flatMap((transaction) =>
    problemsOf(() => {
      const resolved = resolver.resolve(transaction);
      for (const pair of pairsOf(resolved)) {
        const payment = paymentOf(resolved, pair, options);
        payments.push({ ...payment, id: idFromContent(payment, resolved.date, counts) });
      }
      transactions.push(resolved);
    }),
  );
  return { resolver, transactions, payments, problems: [...journal.problems, ...problems] };
}

function idsByLine(payments: readonly Payment[]): Map<number, Map<string, Payment>> {
  const lines = new Map<number, Map<string, Payment>>();
  for (const payment of payments) {
    const ids = lines.get(payment.line) ?? new Map<string, Payment>();
    lines.set(payment.line, ids.set(payment.id, payment));
  }
  return lines;
}

/** Gives each payment the other payments that release 0.2 may have made in its place. */
function withMisread(payments: readonly Payment[], journal: ParsedJournal, options: FormatOptions): readonly Payment[] {
  const right = idsByLine(payments);
  const misread = new Map<Payment, Payment[]>();
  for (const misreading of misreadings(journal, options.decimals)) {
    for (const [line, former] of idsByLine(read(misreading, options).payments)) {
      const current = right.get(line) ?? new Map<string, Payment>();
      const wrong = [...former.values()].filter(({ id }) => !current.has(id));
      for (const payment of current.values()) {
        if (wrong.length > 0 && !former.has(payment.id))
          misread.set(payment, [...(misread.get(payment) ?? []), ...wrong]);
      }
    }
  }
  return payments.map((payment) => {
    const formerly = misread.get(payment);
    return formerly === undefined ? payment : { ...payment, formerly };
  });
}

/** Reads a journal as a payment file. Invalid content is reported in `problems` and never thrown. */
export function readJournalFile(text: string, options: FormatOptions): PaymentFile {
  const journal = parseJournal(text);
  const { resolver, transactions, payments, problems: unreadable } = read(journal, options);
  // Assertions can be checked only if every transaction was read.
  const problems = [...(unreadable.length > 0 ? unreadable : failedAssertions(transactions, resolver))];
  if (payments.length === 0 && problems.length === 0)
    problems.push(lineProblem(1, "no transaction of the journal moves anything"));
  return {
    format: "journal",
    payments: withMisread(payments, journal, options),
    problems: problems.sort((a, b) => a.line - b.line),
    remarks: [...journal.remarks, ...resolver.remarks],
  };
}
