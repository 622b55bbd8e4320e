/** The views of accounts with their proven balances, of one account's statement and of all payments. */
import { useState } from "preact/hooks";
import type { JSX } from "preact";
import type { AccountAnswer, AccountsAnswer } from "../src/state-machine/questions.ts";
import type { Coverage, Movement, Movements, Proven as Answer } from "../src/gateway/api.ts";
import { Chart } from "./chart.tsx";
import { get } from "./gateway.ts";
import { HistoryNote, historyState } from "./history-note.tsx";
import { changed } from "./live.ts";
import {
  AccountLink,
  BlockLink,
  BlockMark,
  Card,
  grouped,
  Hash,
  Mark,
  Problem,
  Proven,
  Texts,
  useLoaded,
  whenOf,
  type Loaded,
} from "./parts.tsx";
import { proveReceipt, type Check } from "./proofs.ts";
import { csvOf, linesOf, unexplained, type Line } from "./statement.ts";
import { trusted } from "./trust.ts";

const PAGE = 50;
/** The most pages of a statement that are saved as one file. */
const SAVED_PAGES_MAX = 2_000;
/** The explorer sorts this many accounts at a time, because the replicas prove them only in the order of creation. */
const SORTED_ACCOUNTS_MAX = 1_000;
const ACCOUNTS_PER_QUESTION = 250;
const collator = new Intl.Collator("en", { numeric: true });

/** Sorts accounts by id, so that flat-2 comes before flat-10. Issuance accounts come last. */
const sorted = (accounts: readonly AccountAnswer[]): readonly AccountAnswer[] =>
  accounts.toSorted((a, b) => collator.compare(a.kind, b.kind) || collator.compare(a.id, b.id));

export interface Checked<T> {
  readonly result: T;
  readonly seq: number;
  readonly checks: readonly Check[];
}

/**
 * Asks a question and takes the answer from the verified receipt, not from the gateway's JSON.
 * @throws TypeError when the receipt does not verify.
 */
export async function ask<T>(path: string, question: unknown, abort: AbortSignal): Promise<Checked<T>> {
  const { receipt } = await get<Answer<T>>(path, abort);
  if (trusted.value === undefined) throw new TypeError("no cluster is trusted yet");
  const { value, checks } = proveReceipt(receipt, trusted.value.cluster, question);
  if (value?.result.status !== "ok")
    throw new TypeError(
      "the gateway's answer does not verify and is not shown: " +
        (checks.find(({ holds }) => holds === false)?.problem ?? "the query was refused"),
    );
  return { result: value.result.value as T, seq: value.seq, checks };
}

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

/** Loads and sorts the group of accounts that begins at `first`. Its block and its checks are the oldest answer's. */
async function loadGroup(first: number, abort: AbortSignal): Promise<Checked<AccountsAnswer>> {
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
  return { ...oldest, result: { total, accounts: sorted(parts.flatMap(({ result }) => result.accounts)) } };
}

export function Accounts({ offset }: { readonly offset: number }): JSX.Element {
  const first = offset - (offset % SORTED_ACCOUNTS_MAX);
  const page = useLoaded((abort) => loadGroup(first, abort), [first, changed.value]);
  const { accounts, total } = page.value?.result ?? { accounts: [], total: 0 };
  return (
    <Card
      title="Accounts"
      aside={
        page.value !== undefined && <Proven checks={page.value.checks} label={`proven as of block ${page.value.seq}`} />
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
  );
}

const MovementTable = ({ movements }: { readonly movements: readonly Movement[] }): JSX.Element => (
  <table class="lines">
    <thead>
      <tr>
        <th>block</th>
        <th class="extra">time</th>
        <th>from</th>
        <th>to</th>
        <th class="right">amount</th>
        <th class="wide">reference</th>
      </tr>
    </thead>
    <tbody>
      {movements.map(({ seq, position, asset, timestampMs, from, to, amount, reference, memo }, i) => (
        <tr key={`${seq}.${position}.${i}`}>
          <td class="fourth">
            <BlockLink seq={seq} /> <BlockMark seq={seq} />
          </td>
          <td class="extra">{whenOf(timestampMs)}</td>
          <td class="first">
            <AccountLink id={from} />
          </td>
          <td class="third">
            <AccountLink id={to} />
          </td>
          <td class="second right amount">
            {grouped(amount)} {asset}
          </td>
          <td class="fifth">
            <Texts reference={reference} memo={memo} />
          </td>
        </tr>
      ))}
    </tbody>
  </table>
);

export function Payments({ before }: { readonly before: string | undefined }): JSX.Element {
  const page = useLoaded(
    (abort) => get<Movements>(`transfers?limit=${PAGE}${before === undefined ? "" : `&before=${before}`}`, abort),
    [before, before === undefined ? changed.value : 0, historyState.value],
  );
  return (
    <Card title="Payments" aside={before !== undefined && <a href="#/payments">latest</a>}>
      {page.state === "failed" && <Problem error={page.error} />}
      <HistoryNote of={page.value} />
      {page.value !== undefined && <MovementTable movements={page.value.movements} />}
      {page.value?.movements.length === 0 && <p class="soft">No payments since block {page.value.since}.</p>}
      {page.value?.before !== undefined && (
        <p class="pages">
          <a href={`#/payments?before=${page.value.before}`}>Earlier payments</a>
        </p>
      )}
    </Card>
  );
}

function save(name: string, text: string): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([text], { type: "text/csv" }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

const StatementTable = ({ lines, id }: { readonly lines: readonly Line[]; readonly id: string }): JSX.Element => (
  <table class="lines">
    <thead>
      <tr>
        <th>block</th>
        <th class="extra">time</th>
        <th>with</th>
        <th class="right">change</th>
        <th class="right">balance</th>
        <th class="wide">reference</th>
      </tr>
    </thead>
    <tbody>
      {lines.map(({ seq, position, asset, timestampMs, from, to, change, after, differs, reference, memo }, i) => (
        <tr key={`${seq}.${position}.${i}`}>
          <td class="third">
            <BlockLink seq={seq} /> <BlockMark seq={seq} />
          </td>
          <td class="extra">{whenOf(timestampMs)}</td>
          <td class="first">
            <AccountLink id={from === id ? to : from} />
          </td>
          <td class={`second right amount ${change.startsWith("-") ? "" : "plus"}`}>
            {grouped(change.replace("+", ""))} {asset}
          </td>
          <td class="fourth right amount">
            {after === "" ? "–" : grouped(after)}
            {differs && <Mark holds={false} />}
          </td>
          <td class="fifth">
            <Texts reference={reference} memo={memo} />
          </td>
        </tr>
      ))}
    </tbody>
  </table>
);

/** Loads the latest `pages` pages without gaps, because the running balance needs every line. */
async function loadMovements(id: string, pages: number, atLeast: number, abort: AbortSignal): Promise<Movements> {
  let all: Movements = await get(
    `accounts/${encodeURIComponent(id)}/statement?limit=${PAGE}&atLeast=${atLeast}`,
    abort,
  );
  for (let i = 1; i < pages && all.before !== undefined; i++) {
    const next: Movements = await get(
      `accounts/${encodeURIComponent(id)}/statement?limit=${PAGE}&before=${all.before}`,
      abort,
    );
    all = { ...all, before: next.before, movements: [...all.movements, ...next.movements] };
  }
  return all;
}

interface Statement {
  readonly account: Checked<AccountAnswer>;
  readonly lines: readonly Line[];
  /** The parts of the proven balance that the lines do not explain. */
  readonly rest: readonly string[];
  readonly more: boolean;
  readonly coverage: Coverage;
}

async function loadStatement(id: string, pages: number, abort: AbortSignal): Promise<Statement> {
  const account = await ask<AccountAnswer>(
    `accounts/${encodeURIComponent(id)}?atLeast=${changed.value}`,
    { type: "account", id },
    abort,
  );
  const { movements, before, ...coverage } = await loadMovements(id, pages, account.seq, abort);
  const isBehind = coverage.through < account.seq;
  const held = new Map(account.result.holdings.map(({ asset, balance }) => [asset, balance]));
  const shown = movements.filter(({ seq }) => seq <= account.seq);
  const lines = linesOf(id, shown, held, isBehind ? Infinity : coverage.since);
  return {
    account,
    coverage: { ...coverage, catchingUp: coverage.catchingUp || isBehind },
    more: before !== undefined,
    lines,
    rest: unexplained(lines, held),
  };
}

const useStatement = (id: string, pages: number): Loaded<Statement> =>
  useLoaded((abort) => loadStatement(id, pages, abort), [id, pages, changed.value, historyState.value]);

/** Saves all lines, and not only those that are shown. */
function SaveStatement({ id }: { readonly id: string }): JSX.Element {
  const [failure, setFailure] = useState<string>();
  const [isBusy, setBusy] = useState(false);
  const download = async (): Promise<void> => {
    const { lines, more } = await loadStatement(id, SAVED_PAGES_MAX, new AbortController().signal);
    if (more) throw new RangeError(`it has more than ${lines.length} lines; use narses-ledger journal export`);
    save(`statement-${id.replace(/[^\w.-]/g, "_")}.csv`, csvOf(lines));
  };
  const onClick = (): void => {
    setBusy(true);
    setFailure(undefined);
    download()
      .catch((error: unknown) => setFailure(error instanceof Error ? error.message : String(error)))
      .finally(() => setBusy(false));
  };
  return (
    <>
      {failure !== undefined && <span class="problem">The statement was not saved: {failure} </span>}
      <button type="button" class="small" disabled={isBusy} onClick={onClick}>
        {isBusy ? "Loading all lines…" : "Save as CSV"}
      </button>
    </>
  );
}

const Title = ({ id }: { readonly id: string }): JSX.Element => (
  <>
    Account{" "}
    <bdi class="account" title={id}>
      {id}
    </bdi>
  </>
);

function Balance({ account, lines }: Statement): JSX.Element {
  const { id, owner, name, holdings, frozen, closed } = account.result;
  const asset = lines[0]?.asset ?? holdings[0]?.asset;
  const reserved = holdings.flatMap((holding) =>
    holding.reserved === undefined ? [] : [`${grouped(holding.reserved)} ${holding.asset}`],
  );
  const own = lines.filter((line) => line.asset === asset && line.after !== "");
  const points = own.map((line) => [line.timestampMs, Number(line.after)] as const).reverse();
  const exact = (value: number | string): string => grouped(String(value));
  return (
    <Card
      title={<Title id={id} />}
      aside={<Proven checks={account.checks} label={`proven as of block ${account.seq}`} />}
    >
      <p class="balance">{balances(account.result)}</p>
      <dl class="facts">
        <dt>owner</dt>
        <dd>
          <code>{owner}</code>
        </dd>
        {name !== "" && [<dt key="name">name</dt>, <dd key="text">{<bdi>{name}</bdi>}</dd>]}
        {reserved.length > 0 && [<dt key="reserved">reserved</dt>, <dd key="amounts">{reserved.join(", ")}</dd>]}
        {closed === true && [
          <dt key="closed-term">state</dt>,
          <dd key="closed">closed: it can neither pay nor be paid</dd>,
        ]}
        {frozen === true && [
          <dt key="state">state</dt>,
          <dd key="frozen">frozen: it can receive money but cannot pay</dd>,
        ]}
      </dl>
      {points.length > 1 && (
        <Chart
          label={`balance in ${asset}`}
          points={points}
          steps
          fitted
          last={exact(own[0]?.after ?? "")}
          format={exact}
        />
      )}
    </Card>
  );
}

export function Account({ id }: { readonly id: string }): JSX.Element {
  const [pages, setPages] = useState(1);
  const statement = useStatement(id, pages);
  if (statement.value === undefined) {
    return (
      <Card title={<Title id={id} />}>
        {statement.state === "failed" ? <Problem error={statement.error} /> : <p class="soft">Asking the replicas…</p>}
      </Card>
    );
  }
  const { lines, rest, more, coverage } = statement.value;
  const { since, catchingUp } = coverage;
  const wrong = lines.filter(({ differs }) => differs).length;
  return (
    <>
      <Balance {...statement.value} />
      <Card title="Statement" aside={lines.length > 0 && <SaveStatement id={id} />}>
        <HistoryNote of={coverage} />
        <StatementTable lines={lines} id={id} />
        {wrong > 0 && (
          <p class="problem">
            {wrong} balances differ from those that the replicas reported: the gateway left out or invented a line.
          </p>
        )}
        {lines.length === 0 && !catchingUp && <p class="soft">The gateway reports no payments since block {since}.</p>}
        {!more && !catchingUp && rest.length === 0 && wrong === 0 && lines.length > 0 && (
          <p class="soft">{`The gateway lists this statement from block ${since} on. It adds up to the proven balance.`}</p>
        )}
        {!more && !catchingUp && rest.length > 0 && (
          <p class={since <= 1 ? "problem" : "soft"}>
            {`These lines leave ${rest.join(", ")} of the proven balance unexplained. `}
            {`Either the account had that before block ${Math.max(1, since)}, or the gateway left out a line.`}
          </p>
        )}
        {more && (
          <button type="button" onClick={() => setPages(pages + 1)}>
            Earlier lines
          </button>
        )}
      </Card>
    </>
  );
}
