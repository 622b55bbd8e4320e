/** The view of all payments. */
import type { JSX } from "preact";
import type { Movement, Movements } from "../src/gateway/api.ts";
import { get } from "./gateway.ts";
import { HistoryNote, historyState } from "./history-note.tsx";
import { changed } from "./live.ts";
import { AccountLink, BlockLink, Card, grouped, Problem, Texts, useLoaded, whenOf } from "./parts.tsx";
import { PaymentMark } from "./row-marks.tsx";

const PAGE = 50;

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
            <BlockLink seq={seq} /> <PaymentMark seq={seq} position={position} listed={movements} />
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
