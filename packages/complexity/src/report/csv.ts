/** Writes the counts as CSV. Every field is a number or one of our own names, so none needs quotes. */
import { COSTS, type Row } from "../costs.ts";

export function toCsv(rows: readonly Row[]): string {
  const costs = COSTS.map(([, title]) => title.replaceAll(" ", "_")).flatMap((name) => [name, `${name}_closed_form`]);
  const lines = rows.map(({ protocol, n, crashed, operations, payloadBytes, counted, closedForm }) => [
    ...[protocol, n, crashed, operations, payloadBytes],
    ...COSTS.flatMap(([name]) => [counted[name], closedForm[name]]),
  ]);
  const header = ["engine", "n", "crashed", "operations", "payload_bytes", ...costs];
  return [header, ...lines].map((fields) => `${fields.join(",")}\r\n`).join("");
}
