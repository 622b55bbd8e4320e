/** Checks a journal's balance assertions, which reveal a file that was truncated or changed. */
import { lineProblem, quoted, type LineProblem } from "../csv/problem.ts";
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

/** Returns a problem for each assertion that fails. As in hledger, the postings count in the order of their dates. */
export function failedAssertions(transactions: readonly Resolved[], resolver: Resolver): readonly LineProblem[] {
  const postings = transactions
    .flatMap(({ date, moved }) => moved.map(({ posting, moves }) => ({ date, ...posting, moves })))
    .sort((a, b) => (a.date < b.date ? -1 : Number(a.date > b.date)));
  const own = new Balances();
  const inclusive = new Balances();
  const problems: LineProblem[] = [];
  const unreadable = problemsOf(() => {
    for (const { account, line, moves, assertion } of postings) {
      own.add(account, moves);
      for (const name of withParents(account)) inclusive.add(name, moves);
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
      problems.push(lineProblem(line, reason));
    }
  });
  return [...problems, ...unreadable];
}
