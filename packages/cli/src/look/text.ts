/** Formats operations, rows and timers for a terminal. Each is one line, so that `grep` shows all of it. */
import { visible } from "@narses/admin";
import type { OperationReport } from "@narses/mirror";
import { toJson } from "../output.ts";

/** Joins the fields that exist. Clients have written most of them, so none may act on the terminal. */
export const line = (...fields: readonly (string | false | undefined)[]): string =>
  visible(fields.filter((field) => typeof field === "string").join("  "));

/** A timer may be due later than a `Date` can express. */
export const timeText = (ms: number): string => new Date(ms).toJSON() ?? `${ms} ms`;

/** Quotes a name that could pass for several fields. */
export const nameText = (name: string): string => (/[\s"]/.test(name) ? JSON.stringify(name) : name);

function outcomeText({ result }: OperationReport): string {
  if (result.status === "ok") return `-> ${toJson(result.value)}`;
  const data = result.status === "rejected" && Object.keys(result.data).length > 0 ? ` ${toJson(result.data)}` : "";
  const verdict = result.status === "rejected" ? "refused" : "not executed";
  return `${verdict} ${nameText(result.code)} ${toJson(result.message)}${data}`;
}

export function operationText(report: OperationReport): string {
  const { block, kind, index, signer, party, timer, operation, result, repeated } = report;
  return line(
    `block ${block}`,
    `${kind} ${index}`,
    timer !== undefined && `id ${nameText(timer)}`,
    signer !== undefined && `key ${signer.slice(0, 16)}`,
    party !== undefined && `party ${nameText(party)}`,
    operation !== undefined && toJson(operation),
    outcomeText(report),
    result.status === "ok" && result.events !== undefined && `events ${toJson(result.events)}`,
    repeated && "(repeats an earlier result)",
  );
}
