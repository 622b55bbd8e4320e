/** Checks a transaction as etcd does before it orders one, and converts it into the state machine's form. */
import { textOf } from "@narses/coordination/machine";
import type * as pb from "../protocol/messages.ts";
import {
  TXN_OPERATIONS_MAX,
  TXN_TOTAL_MAX,
  type Comparison,
  type Step,
  type Txn,
} from "../state-machine/operations.ts";
import { firstWhere, NO_BYTES, rangeOf } from "../state-machine/spans.ts";
import { etcdError } from "./errors.ts";
import { leaseOrNone } from "./history.ts";

/** The deepest nesting of transactions. A deeper one gets "too many operations in txn request". */
const TXN_DEPTH_MAX = 16;

export function checkKey(key: Uint8Array): void {
  if (key.length === 0) throw etcdError("INVALID_ARGUMENT", "key is not provided");
}

function comparisonOf(compare: pb.Compare): Comparison {
  const { key, range_end: end, result, target } = compare;
  checkKey(key);
  if (target === "VALUE") return { key, end, result, target, operand: compare.value ?? NO_BYTES };
  if (target === "LEASE") return { key, end, result, target, operand: leaseOrNone(compare.lease ?? 0n) };
  const operands = { VERSION: compare.version, CREATE: compare.create_revision, MOD: compare.mod_revision };
  return { key, end, result, target, operand: operands[target] ?? 0 };
}

function putOf({ key, value, lease, prev_kv, ignore_value, ignore_lease }: pb.PutRequest): Step {
  checkKey(key);
  if (ignore_value && value.length > 0) throw etcdError("INVALID_ARGUMENT", "value is provided");
  if (ignore_lease && lease !== 0n) throw etcdError("INVALID_ARGUMENT", "lease is provided");
  return {
    type: "put",
    key,
    value: ignore_value ? null : value,
    lease: ignore_lease ? null : leaseOrNone(lease),
    reads: prev_kv,
  };
}

function stepOf(operation: pb.RequestOp, room: number, depth: number): Step | Txn {
  const { request_put, request_txn, request_range, request_delete_range } = operation;
  if (request_put !== undefined) return putOf(request_put);
  if (request_txn !== undefined) return convert(request_txn, room, depth + 1);
  const request = request_range ?? request_delete_range;
  if (request === undefined) throw etcdError("INVALID_ARGUMENT", "key not found");
  const { key, range_end: end } = request;
  checkKey(key);
  if (request_range !== undefined) return { type: "range", key, end, revision: Math.max(0, request_range.revision) };
  return { type: "delete", key, end, reads: request_delete_range?.prev_kv === true };
}

/** A nested transaction may have as many operations as the longest list of the outer one leaves. */
function convert({ compare, success, failure }: pb.TxnRequest, room: number, depth: number): Txn {
  const used = Math.max(compare.length, success.length, failure.length);
  if (used > room || depth > TXN_DEPTH_MAX) throw etcdError("INVALID_ARGUMENT", "too many operations in txn request");
  return {
    type: "txn",
    compare: compare.map(comparisonOf),
    success: success.map((operation) => stepOf(operation, room - used, depth)),
    failure: failure.map((operation) => stepOf(operation, room - used, depth)),
  };
}

/** The keys that a list of steps may put, and the ranges that it may delete, as `textOf` gives them. */
interface Writes {
  readonly puts: readonly string[];
  readonly deletes: readonly { readonly from: string; readonly to: string | undefined }[];
}

/** Returns whether one step puts a key that another puts or deletes. Sorting keeps the cost far below that of all pairs. */
function clash(steps: readonly Writes[]): boolean {
  const owners = new Map<string, Writes>();
  for (const step of steps) {
    if (step.puts.some((key) => owners.has(key))) return true;
    for (const key of step.puts) owners.set(key, step);
  }
  const keys = [...owners.keys()].sort();
  return steps.some(({ puts, deletes }) => {
    const own = [...new Set(puts)].sort();
    return deletes.some(({ from, to }) => {
      const countIn = (sorted: readonly string[]): number =>
        firstWhere(sorted, (key) => to !== undefined && key >= to) - firstWhere(sorted, (key) => key >= from);
      return countIn(keys) > countIn(own);
    });
  });
}

/** Only one branch of a transaction runs, so its two branches may write the same key. */
function writesOf(step: Step | Txn): Writes {
  if (step.type === "delete") {
    const { from, to } = rangeOf(step);
    return { puts: [], deletes: [{ from: textOf(from), to: to && textOf(to) }] };
  }
  if (step.type !== "txn") return { puts: step.type === "put" ? [textOf(step.key)] : [], deletes: [] };
  const branches = [step.success.map(writesOf), step.failure.map(writesOf)];
  if (branches.some((steps) => steps.length > 1 && clash(steps)))
    throw etcdError("INVALID_ARGUMENT", "duplicate key given in txn request");
  const all = branches.flat();
  return { puts: all.flatMap(({ puts }) => puts), deletes: all.flatMap(({ deletes }) => deletes) };
}

const sizeOf = ({ compare, success, failure }: pb.TxnRequest): number =>
  [...success, ...failure].reduce(
    (sum, { request_txn }) => sum + 1 + (request_txn ? sizeOf(request_txn) : 0),
    compare.length,
  );

/** @throws EtcdError if the request is invalid, or could write one key twice. */
export function txnOf(
  request: pb.TxnRequest,
  operationsMax: number = TXN_OPERATIONS_MAX,
): { readonly txn: Txn; readonly mayWrite: boolean } {
  if (sizeOf(request) > TXN_TOTAL_MAX)
    throw etcdError(
      "INVALID_ARGUMENT",
      `too many operations in txn request: all levels together may have ${TXN_TOTAL_MAX}; split the transaction`,
    );
  const txn = convert(request, operationsMax, 0);
  const { puts, deletes } = writesOf(txn);
  return { txn, mayWrite: puts.length + deletes.length > 0 };
}
