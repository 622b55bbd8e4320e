/** Checks a journal's balance assertions, which reveal a file that was truncated or changed. */
import type { SharedValues } from "../csv/compact.ts";
import { lineProblem, PROBLEMS_MAX, quoted, type LineProblem } from "../csv/problem.ts";
import type { Assertion } from "./amount.ts";
import { problemsOf, type Move, type Resolved, type Resolver } from "./resolve.ts";

/** Minor units by account name and asset. */
class Balances {
  readonly #accounts = new Map<string, Map<string, bigint>>();

  of(account: string): ReadonlyMap<string, bigint> {
    return this.#accounts.get(account) ?? new Map<string, bigint>();
  }

  add(account: string, moves: readonly Move[]): void {
    const held = this.#accounts.get(account) ?? new Map<string, bigint>();
    for (const { asset, minor } of moves) held.set(asset, (held.get(asset) ?? 0n) + minor);
    this.#accounts.set(account, held);
  }
}

/** Returns `a`, `a:b` and `a:b:c` for `a:b:c`. */
const withParents = (account: string): readonly string[] =>
  account.split(":").map((_, i, parts) => parts.slice(0, i + 1).join(":"));

/** What the check needs to know of a posting. */
export interface Booking {
  readonly date: string;
  readonly line: number;
  readonly account: string;
  readonly moves: readonly Move[];
  readonly assertion: Assertion | undefined;
}

export const bookingsOf = ({ date, moved }: Resolved, shared: SharedValues): readonly Booking[] =>
  moved.map(({ posting, moves }) => ({
    date: shared.text(posting.date ?? date),
    line: posting.line,
    account: shared.text(posting.account),
    moves: moves.map(({ asset, minor }) => ({ asset: shared.text(asset), minor })),
    assertion: posting.assertion,
  }));

/** Returns a problem for each assertion that fails. As in hledger, the postings count in the order of their dates. */
export function failedAssertions(bookings: readonly Booking[], resolver: Resolver): readonly LineProblem[] {
  const postings = bookings.toSorted((a, b) => (a.date < b.date ? -1 : Number(a.date > b.date)));
  const hasInclusive = bookings.some(({ assertion }) => assertion?.isInclusive === true);
  const own = new Balances();
  const inclusive = new Balances();
  const problems: LineProblem[] = [];
  const unreadable = problemsOf(() => {
    for (const { account, line, moves, assertion } of postings) {
      own.add(account, moves);
      if (hasInclusive) for (const name of withParents(account)) inclusive.add(name, moves);
      if (assertion === undefined) continue;
      const asserted = resolver.amount(assertion.amount, line);
      const held = (assertion.isInclusive ? inclusive : own).of(account);
      const others = assertion.isTotal ? [...held.keys()].filter((asset) => asset !== asserted.asset) : [];
      const wrong = [asserted.asset, ...others]
        .map((asset) => ({ asset, minor: held.get(asset) ?? 0n }))
        .find(({ asset, minor }) => minor !== (asset === asserted.asset ? asserted.minor : 0n));
      if (wrong === undefined) continue;
      const subject = `${quoted(account)}${assertion.isInclusive ? " with its subaccounts" : ""}`;
      const reason =
        `asserts that ${subject} has ${assertion.isTotal ? "only " : ""}${resolver.show(asserted)}, ` +
        `but the journal's postings add up to ${resolver.show(wrong)}: something is missing, or was changed`;
      if (problems.push(lineProblem(line, reason)) > PROBLEMS_MAX) return;
    }
  });
  return [...problems, ...unreadable];
}
