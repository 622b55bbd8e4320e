/** The view of all accounts with their proven balances. */
import type { JSX } from "preact";
import type { AccountAnswer, AccountsAnswer } from "../src/state-machine/questions.ts";
import { ask, type Checked } from "./ask.ts";
import { changed } from "./live.ts";
import { AccountLink, Card, grouped, Hash, Problem, Proven, useLoaded } from "./parts.tsx";
import { Positions } from "./positions.tsx";

const PAGE = 50;
/** The explorer sorts this many accounts at a time, because the replicas prove them only in the order of creation. */
const SORTED_ACCOUNTS_MAX = 1_000;
const ACCOUNTS_PER_QUESTION = 250;
const collator = new Intl.Collator("en", { numeric: true });

/** Sorts accounts by id, so that flat-2 comes before flat-10. Issuance accounts come last. */
const sorted = (accounts: readonly AccountAnswer[]): readonly AccountAnswer[] =>
  accounts.toSorted((a, b) => collator.compare(a.kind, b.kind) || collator.compare(a.id, b.id));

export const balances = ({ holdings }: AccountAnswer): JSX.Element => (
  <>
    {holdings.length === 0
      ? "–"
      : holdings.map(({ asset, balance }) => (
          <span class="amount" key={asset}>
            {grouped(balance)} {asset}
          </span>
        ))}
  </>
);

interface Group extends Checked<AccountsAnswer> {
  /** Names the block of the answers, or their range of blocks. */
  readonly asOf: string;
}

/** Loads and sorts the group of accounts that begins at `first`. Its block and its checks are the oldest answer's. */
async function loadGroup(first: number, abort: AbortSignal): Promise<Group> {
  const limit = ACCOUNTS_PER_QUESTION;
  const load = (offset: number): Promise<Checked<AccountsAnswer>> =>
    ask(
      `accounts?offset=${offset}&limit=${limit}&atLeast=${changed.value}`,
      { type: "accounts", offset, limit },
      abort,
    );
  const start = await load(first);
  const { total } = start.result;
  const length = Math.ceil(Math.min(total - first, SORTED_ACCOUNTS_MAX) / limit) - 1;
  const parts = [start, ...(await Promise.all(Array.from({ length }, (_, i) => load(first + (i + 1) * limit))))];
  const oldest = parts.reduce((a, b) => (b.seq < a.seq ? b : a));
  const newest = Math.max(...parts.map(({ seq }) => seq));
  const asOf = newest === oldest.seq ? `block ${newest}` : `blocks ${oldest.seq} to ${newest}`;
  return { ...oldest, asOf, result: { total, accounts: sorted(parts.flatMap(({ result }) => result.accounts)) } };
}

export function Accounts({ offset }: { readonly offset: number }): JSX.Element {
  const first = offset - (offset % SORTED_ACCOUNTS_MAX);
  const page = useLoaded((abort) => loadGroup(first, abort), [first, changed.value]);
  const { accounts, total } = page.value?.result ?? { accounts: [], total: 0 };
  return (
    <>
      {page.value !== undefined && <Positions accounts={accounts} total={total} asOf={page.value.asOf} />}
      <Card
        title="Accounts"
        aside={
          page.value !== undefined && <Proven checks={page.value.checks} label={`proven as of ${page.value.asOf}`} />
        }
      >
        {page.state === "failed" && <Problem error={page.error} />}
        {total > SORTED_ACCOUNTS_MAX && (
          <p class="soft">
            The accounts are sorted in groups, the oldest group first. This group has accounts {first + 1} to{" "}
            {Math.min(total, first + SORTED_ACCOUNTS_MAX)}. The search finds any account.
          </p>
        )}
        <table class="accounts">
          <thead>
            <tr>
              <th>account</th>
              <th>name</th>
              <th class="extra">owner</th>
              <th class="right">balance</th>
            </tr>
          </thead>
          <tbody>
            {accounts.slice(offset - first, offset - first + PAGE).map((account) => (
              <tr key={account.id}>
                <td>
                  <AccountLink id={account.id} />
                </td>
                <td class="holder">
                  <bdi>{account.name}</bdi>
                </td>
                <td class="extra">
                  <Hash of={account.owner} />
                </td>
                <td class="right">{balances(account)}</td>
              </tr>
            ))}
          </tbody>
        </table>
        <p class="pages">
          {offset > 0 && <a href={`#/accounts?offset=${Math.max(0, offset - PAGE)}`}>Previous</a>}{" "}
          {offset + PAGE < total && <a href={`#/accounts?offset=${offset + PAGE}`}>Next</a>}
          <span class="soft"> {total} in all</span>
        </p>
      </Card>
    </>
  );
}
