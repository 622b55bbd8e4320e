/** The view of one account, with its proven balance and its statement. */
import { useState } from "preact/hooks";
import type { JSX } from "preact";
import type { Coverage, Movements } from "../src/gateway/api.ts";
import { plainBlock, positionOfAnswer } from "../src/postings/block.ts";
import { balancesBefore, csvOf, linesOf, type Line } from "../src/postings/statement.ts";
import type { AccountAnswer } from "../src/state-machine/questions.ts";
import { balances } from "./accounts.tsx";
import { ask, type Checked } from "./ask.ts";
import { Chart } from "./chart.tsx";
import { get } from "./gateway.ts";
import { HistoryNote, historyState } from "./history-note.tsx";
import { changed, provenBlock } from "./live.ts";
import {
  AccountLink,
  BlockLink,
  Card,
  grouped,
  Mark,
  Problem,
  Proven,
  Texts,
  useLoaded,
  whenOf,
  type Loaded,
} from "./parts.tsx";
import { SaveClusterFile } from "./proof-files.tsx";
import { PaymentMark } from "./row-marks.tsx";
import { save } from "./save.ts";

const PAGE = 50;
/** The most pages of a statement that are saved as one file. */
const SAVED_PAGES_MAX = 2_000;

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
            <BlockLink seq={seq} /> <PaymentMark seq={seq} position={position} listed={lines} account={id} />{" "}
            <a href={`#/receipts/${seq}/${position}`}>receipt</a>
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

async function positionOf({ seq, result }: Checked<AccountAnswer>): Promise<number> {
  const { value } = await provenBlock(seq);
  if (value === undefined) throw new TypeError(`the gateway's block ${seq} does not verify, so no statement is shown`);
  return positionOfAnswer(plainBlock(value.block, value.hash), result);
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
  const end = movements.some(({ seq }) => seq === account.seq) ? await positionOf(account) : 0;
  const shown = movements.filter(({ seq, position }) => seq < account.seq || (seq === account.seq && position < end));
  const lines = linesOf(id, shown, held, isBehind ? Infinity : coverage.since);
  return {
    account,
    coverage: { ...coverage, catchingUp: coverage.catchingUp || isBehind },
    more: before !== undefined,
    lines,
    rest: [...balancesBefore(id, shown, held)].flatMap(([asset, left]) =>
      Number(left) === 0 ? [] : [`${left} ${asset}`],
    ),
  };
}

const useStatement = (id: string, pages: number): Loaded<Statement> =>
  useLoaded((abort) => loadStatement(id, pages, abort), [id, pages, changed.value, historyState.value]);

/** Saves all lines, and not only those that are shown. */
function SaveStatement({ id }: { readonly id: string }): JSX.Element {
  const [failure, setFailure] = useState<string>();
  const [isBusy, setBusy] = useState(false);
  const download = async (): Promise<void> => {
    const { lines, more, coverage } = await loadStatement(id, SAVED_PAGES_MAX, new AbortController().signal);
    if (more) throw new RangeError(`it has more than ${lines.length} lines; use narses-ledger statement`);
    if (coverage.catchingUp) throw new RangeError("the gateway is still fetching payments; try again later");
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
      </button>{" "}
      <SaveClusterFile />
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
          label={`balance in ${asset}, by the gateway's lines`}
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
        {more && <p class="soft">The gateway may have left out lines. Their sum is checked once all are shown.</p>}
        {more && (
          <button type="button" onClick={() => setPages(pages + 1)}>
            Earlier lines
          </button>
        )}
      </Card>
    </>
  );
}
