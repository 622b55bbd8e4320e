/** The table of a payment file's rows, before or after they are paid. */
import type { JSX } from "preact";
import type { PaidRow, PreviewRow } from "../src/demo/file-api.ts";
import { AccountLink, BlockLink, grouped, Texts } from "./parts.tsx";

type Row = PreviewRow | PaidRow;

const EXPECTATIONS = { paid: "to pay", replayed: "already paid", refused: "would be refused", unpaid: "not due" };
const TONES = { paid: "plus", replayed: "plus", refused: "refusal", unpaid: "soft" };

interface AccountProps {
  readonly row: Row;
  readonly side: "from" | "to";
}

/** A stand-in is opened only when the file is paid, so it has no link before that. */
function Account({ row, side }: AccountProps): JSX.Element {
  const id = row[side];
  const inFile = row.inFile?.[side] ?? id;
  const account = "status" in row ? <AccountLink id={id} /> : <bdi class="account">{id}</bdi>;
  return (
    <td class={side}>
      {inFile === id ? (
        account
      ) : (
        <>
          <bdi class="in-file">{inFile}</bdi> <span class="stand-in">as {account}</span>
        </>
      )}
    </td>
  );
}

/** Returns what became of a row, or what would become of it. */
function fateOf(row: Row): string {
  if (row.code === "NOT_DUE") return "not due";
  if ("status" in row) return row.status;
  return row.expected === undefined ? "not checked" : EXPECTATIONS[row.expected];
}

/** Counts the rows of a preview by their fate. */
export function summaryOf(rows: readonly PreviewRow[]): string {
  const counts = [...Map.groupBy(rows, fateOf)].map(([fate, { length }]) => `${length} ${fate}`);
  return `${counts.join(", ")}. This preview has moved no money.`;
}

function Result({ row }: { readonly row: Row }): JSX.Element {
  const { block, message } = row;
  const status = "status" in row ? row.status : row.expected;
  // A row that is still to pay must not look like a paid one.
  const tone = status === "paid" && !("status" in row) ? "" : TONES[status ?? "unpaid"];
  return (
    <td class="result">
      <b class={tone}>{fateOf(row)}</b>{" "}
      {block !== undefined && (
        <>
          {"status" in row && status === "replayed" ? "from" : "in"} block <BlockLink seq={block} />
        </>
      )}
      {message !== undefined && <bdi class="remark">{message}</bdi>}
    </td>
  );
}

export const FileRows = ({ rows }: { readonly rows: readonly Row[] }): JSX.Element => (
  <table class="lines file-rows">
    <thead>
      <tr>
        <th>order</th>
        <th>from</th>
        <th>to</th>
        <th class="right">amount</th>
        <th>{rows.some((row) => "status" in row) ? "result" : "expected"}</th>
      </tr>
    </thead>
    <tbody>
      {/* Rows may share both their line and their id, so only the position tells them apart. */}
      {rows.map((row, position) => (
        <tr key={position}>
          <td class="first">
            <bdi>{row.id}</bdi> <Texts reference={row.reference} />
          </td>
          <Account row={row} side="from" />
          <Account row={row} side="to" />
          <td class="second right amount">
            {grouped(row.amount)} {row.inFile?.asset ?? row.asset}
            {row.inFile !== undefined && row.inFile.asset !== row.asset && (
              <span class="stand-in"> as {row.asset}</span>
            )}
          </td>
          <Result row={row} />
        </tr>
      ))}
    </tbody>
  </table>
);
