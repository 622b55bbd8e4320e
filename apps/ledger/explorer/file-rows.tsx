/** The table of a payment file's rows, before or after they are paid. */
import type { JSX } from "preact";
import type { FileRow, PaidRow } from "../src/demo/file-api.ts";
import { AccountLink, BlockLink, grouped, Texts } from "./parts.tsx";

interface AccountProps {
  readonly row: FileRow | PaidRow;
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

const Result = ({ status, block, message }: PaidRow): JSX.Element => (
  <td class="result">
    <b class={status === "refused" ? "refusal" : "plus"}>{status}</b>{" "}
    {block !== undefined && (
      <>
        {status === "replayed" ? "from" : "in"} block <BlockLink seq={block} />
      </>
    )}
    {message !== undefined && <bdi class="remark">{message}</bdi>}
  </td>
);

export const FileRows = ({ rows }: { readonly rows: readonly (FileRow | PaidRow)[] }): JSX.Element => (
  <table class="lines file-rows">
    <thead>
      <tr>
        <th>order</th>
        <th>from</th>
        <th>to</th>
        <th class="right">amount</th>
        {rows.some((row) => "status" in row) && <th>result</th>}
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
          {"status" in row && <Result {...row} />}
        </tr>
      ))}
    </tbody>
  </table>
);
