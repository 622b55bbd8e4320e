/** Verifies a receipt line and builds the verdicts that the page shows. This file does not touch the DOM. */
import { bundleVerifier } from "@narses/client";
import { toHex, verifyReceiptBytes, verifyStateReceipt, type ClusterConfig, type VerifiedReceipt } from "narses/client";
import { replayedFrom } from "../src/receipts/replay.ts";
import type { ReceiptLine } from "./documents.ts";

export interface Row {
  readonly name: string;
  readonly value: string;
  readonly hex?: true;
}

/** The word that begins each heading. A genuine receipt may prove that nothing happened, and is then not "valid". */
export const MARKS = { valid: "valid", replayed: "REPLAYED", refused: "REFUSED", invalid: "NOT VALID" } as const;

export interface Verdict {
  readonly is: keyof typeof MARKS;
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

/** Says what became of the operation, in the heading and in a sentence. */
function outcomeOf({ kind, operation, result }: VerifiedReceipt): Pick<Verdict, "is" | "title"> & { says: string } {
  const title = kind === "query" ? `query: ${titleOf(operation)}` : titleOf(operation);
  if (result.status !== "ok") {
    const says = `${result.status === "rejected" ? "refused" : "not executed"}: ${result.code}: ${result.message}`;
    return { is: "refused", title: `not carried out: ${title}`, says };
  }
  if (kind === "query") return { is: "valid", title, says: "answered; a query changes nothing" };
  const earlier = replayedFrom(result.value);
  if (earlier === undefined) return { is: "valid", title, says: "applied" };
  const says = `applied in block ${earlier}; this receipt repeats that result, and proves no further payment`;
  return { is: "replayed", title: `applied before, in block ${earlier}: ${title}`, says };
}

function endedEpochRows({ endedEpoch }: Pick<VerifiedReceipt, "endedEpoch">): readonly Row[] {
  if (endedEpoch === undefined) return [];
  const value =
    `Epoch ${endedEpoch.epoch} has ended, and ${endedEpoch.keysToForge} of its keys could have forged this proof. ` +
    "Compare the block hash with the cluster's chain.";
  return [{ name: "warning", value }];
}

export function verdictOn(receipt: VerifiedReceipt, from: string): Verdict {
  const { is, title, says } = outcomeOf(receipt);
  const resultRows = receipt.result.status === "ok" ? rowsOf("result", receipt.result.value) : [];
  const rows: readonly Row[] = [
    ...endedEpochRows(receipt),
    { name: "outcome", value: says },
    ...rowsOf("operation", receipt.operation),
    ...resultRows.map((row) => ({ ...row, name: `→ ${row.name}` })),
    {
      name: receipt.isExcerpt === true ? "signed, as the replicas attest, by" : "signed by",
      value: toHex(receipt.publicKey),
      hex: true,
    },
    { name: "block", value: String(receipt.seq) },
    { name: "block hash", value: receipt.block, hex: true },
    { name: "time", value: new Date(receipt.timestampMs).toISOString() },
    { name: "attested by", value: `replicas ${receipt.signers.join(", ")}` },
  ];
  return { is, title, from, rows };
}

function invalid(error: unknown, title: string, from: string): Verdict {
  const { code, data, message } = error as { code?: unknown; data?: { check?: unknown }; message?: unknown };
  const rows = [
    { name: "reason", value: typeof message === "string" ? message : String(error) },
    ...(typeof data?.check === "string" ? [{ name: "failed check", value: data.check }] : []),
    ...(typeof code === "string" ? [{ name: "code", value: code }] : []),
  ];
  return { is: "invalid", title, from, rows };
}

/** A file has a line for each payment, so the cluster file is checked only once. */
const verifiers = new WeakMap<ClusterConfig, ReturnType<typeof bundleVerifier>>();

/** Verifies one line of an import's receipts. Each operation must match the payment id under which it is filed. */
function judgePayments(
  line: ReceiptLine,
  payments: Readonly<Record<string, number>>,
  cluster: ClusterConfig,
  from: string,
): readonly Verdict[] {
  const verify = verifiers.get(cluster) ?? bundleVerifier(cluster);
  verifiers.set(cluster, verify);
  const all = verify(line.bytes).all();
  return Object.entries(payments).map(([id, index]) => {
    const receipt = all.get(index);
    const { idempotencyKey } = (receipt?.operation ?? {}) as { idempotencyKey?: unknown };
    if (receipt === undefined || typeof idempotencyKey !== "string" || !idempotencyKey.endsWith(`:${id}`)) {
      return invalid(
        { message: `operation ${index} of the bundle is not payment ${id}, under which it is filed` },
        `payment ${id}`,
        from,
      );
    }
    return verdictOn(receipt, `${from}, payment ${id}`);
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
  return { is: "valid", title: `state of ${key}`, from, rows };
}

export function judge(line: ReceiptLine, cluster: ClusterConfig): readonly Verdict[] {
  const from = `${line.file}:${line.line}`;
  try {
    if (line.about === "state") return [judgeState(line, cluster, from)];
    return line.payments === undefined
      ? [verdictOn(verifyReceiptBytes(line.bytes, cluster), from)]
      : judgePayments(line, line.payments, cluster, from);
  } catch (error) {
    return [invalid(error, "receipt", from)];
  }
}
