/** Verifies a receipt line and builds the verdicts that the page shows. This file does not touch the DOM. */
import { verifyReceiptBundle } from "@narses/client";
import { toHex, verifyReceiptBytes, verifyStateReceipt, type ClusterConfig, type VerifiedReceipt } from "narses/client";
import type { ReceiptLine } from "./documents.ts";

export interface Row {
  readonly name: string;
  readonly value: string;
  readonly hex?: true;
}

export interface Verdict {
  readonly valid: boolean;
  readonly title: string;
  readonly from: string;
  readonly rows: readonly Row[];
}

const text = (value: unknown): string => (typeof value === "string" ? value : JSON.stringify(value));

/** Returns one row for each field of an operation or result. A value without fields becomes a single row. */
function rowsOf(name: string, value: unknown): readonly Row[] {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return [{ name, value: text(value) }];
  return Object.entries(value).map(([field, member]) => ({ name: field, value: text(member) }));
}

function titleOf(operation: unknown): string {
  if (typeof operation !== "object" || operation === null) return "operation";
  const { type, amount, asset, from, to } = operation as Record<string, unknown>;
  const parts = [
    type ?? "operation",
    amount,
    asset,
    ...(from === undefined ? [] : ["from", from]),
    ...(to === undefined ? [] : ["to", to]),
  ];
  return parts
    .filter((part) => part !== undefined)
    .map(text)
    .join(" ");
}

function outcomeRows({ kind, result }: VerifiedReceipt): readonly Row[] {
  if (result.status === "ok")
    return [
      { name: "outcome", value: kind === "query" ? "answered; a query changes nothing" : "applied" },
      ...rowsOf("result", result.value).map((row) => ({ ...row, name: `→ ${row.name}` })),
    ];
  return [
    {
      name: "outcome",
      value: `${result.status === "rejected" ? "refused" : "not executed"}: ${result.code}: ${result.message}`,
    },
  ];
}

function endedEpochRows({ endedEpoch }: Pick<VerifiedReceipt, "endedEpoch">): readonly Row[] {
  if (endedEpoch === undefined) return [];
  const value =
    `Epoch ${endedEpoch.epoch} has ended, and ${endedEpoch.keysToForge} of its keys could have forged this proof. ` +
    "Compare the block hash with the cluster's chain.";
  return [{ name: "warning", value }];
}

function valid(receipt: VerifiedReceipt, from: string): Verdict {
  const rows: readonly Row[] = [
    ...endedEpochRows(receipt),
    ...rowsOf("operation", receipt.operation),
    ...outcomeRows(receipt),
    { name: "signed by", value: toHex(receipt.publicKey), hex: true },
    { name: "block", value: String(receipt.seq) },
    { name: "block hash", value: receipt.block, hex: true },
    { name: "time", value: new Date(receipt.timestampMs).toISOString() },
    { name: "attested by", value: `replicas ${receipt.signers.join(", ")}` },
  ];
  const title = titleOf(receipt.operation);
  return { valid: true, title: receipt.kind === "query" ? `query: ${title}` : title, from, rows };
}

function invalid(error: unknown, title: string, from: string): Verdict {
  const { code, data, message } = error as { code?: unknown; data?: { check?: unknown }; message?: unknown };
  const rows = [
    { name: "reason", value: typeof message === "string" ? message : String(error) },
    ...(typeof data?.check === "string" ? [{ name: "failed check", value: data.check }] : []),
    ...(typeof code === "string" ? [{ name: "code", value: code }] : []),
  ];
  return { valid: false, title, from, rows };
}

/**
 * Verifies the receipts of an import. Their shared proof is checked once, and each operation must match the payment id
 * under which it is filed.
 */
function judgePayments(
  line: ReceiptLine,
  payments: Readonly<Record<string, number>>,
  cluster: ClusterConfig,
  from: string,
): readonly Verdict[] {
  const all = verifyReceiptBundle(line.bytes, cluster);
  return Object.entries(payments).map(([id, index]) => {
    const receipt = all[index];
    const { idempotencyKey } = (receipt?.operation ?? {}) as { idempotencyKey?: unknown };
    if (receipt === undefined || typeof idempotencyKey !== "string" || !idempotencyKey.endsWith(`:${id}`)) {
      return invalid(
        { message: `operation ${index} of the bundle is not payment ${id}, under which it is filed` },
        `payment ${id}`,
        from,
      );
    }
    return valid(receipt, `${from}, payment ${id}`);
  });
}

function judgeState(line: ReceiptLine, cluster: ClusterConfig, from: string): Verdict {
  const state = verifyStateReceipt(line.bytes, cluster);
  const { key, present, value, seq, block, timestampMs, signers } = state;
  const rows: readonly Row[] = [
    ...endedEpochRows(state),
    ...(present ? rowsOf("value", value) : [{ name: "value", value: "none: proven absent" }]),
    { name: "after block", value: String(seq) },
    { name: "block hash", value: block, hex: true },
    { name: "time", value: new Date(timestampMs).toISOString() },
    { name: "attested by", value: `replicas ${signers.join(", ")}` },
  ];
  return { valid: true, title: `state of ${key}`, from, rows };
}

export function judge(line: ReceiptLine, cluster: ClusterConfig): readonly Verdict[] {
  const from = `${line.file}:${line.line}`;
  try {
    if (line.about === "state") return [judgeState(line, cluster, from)];
    return line.payments === undefined
      ? [valid(verifyReceiptBytes(line.bytes, cluster), from)]
      : judgePayments(line, line.payments, cluster, from);
  } catch (error) {
    return [invalid(error, "receipt", from)];
  }
}
