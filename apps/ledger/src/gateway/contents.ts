/** Describes a block and its operations for people. The code is pure, and the explorer runs it on verified blocks. */
import type { BlockOperation, Operation } from "narses/client";
import type { LedgerBlock } from "../postings/block.ts";
import { effectsOf, type Effect } from "../postings/movements.ts";
import { describeOperation, type LedgerOperation } from "../state-machine/operations.ts";
import type { BlockSummary } from "./api.ts";

const shorten = (text: string): string => (text.length > 160 ? `${text.slice(0, 160)}…` : text);

/**
 * Describes an operation. A client can have any payload ordered, so a payload that is not a ledger operation is shown
 * as JSON.
 */
export function describePayload(kind: Operation["kind"], operation: unknown): string {
  const plain = shorten(
    JSON.stringify(operation, (_, value: unknown) => (typeof value === "bigint" ? String(value) : value)) ?? "nothing",
  );
  if (kind !== "apply") return `${kind === "query" ? "query" : "reconfiguration"} ${plain}`;
  try {
    return describeOperation(operation as LedgerOperation) ?? `unknown operation ${plain}`;
  } catch {
    return `unknown operation ${plain}`;
  }
}

export function contentsOf(block: LedgerBlock): {
  readonly summary: BlockSummary;
  readonly effects: readonly Effect[];
} {
  const { seq, hash, time: timestampMs, operations } = block;
  const effects = effectsOf(block);
  const count = (holds: (operation: BlockOperation) => boolean): number => operations.filter(holds).length;
  return {
    summary: {
      seq,
      hash,
      timestampMs,
      operations: operations.length,
      payments: effects.filter(({ opened }) => opened === undefined).length,
      questions: count(({ kind }) => kind === "query"),
      refused: count(({ result }) => result.status !== "ok"),
    },
    effects,
  };
}
