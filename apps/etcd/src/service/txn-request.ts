/** Checks a transaction as etcd does before it orders one, and converts it into the state machine's form. */
import { contains } from "@narses/coordination/machine";
import type * as pb from "../protocol/messages.ts";
import { TXN_OPERATIONS_MAX, type Comparison, type Span, type Step, type Txn } from "../state-machine/operations.ts";
import { NO_BYTES, rangeOf } from "../state-machine/spans.ts";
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

/** The keys that a list of steps may put, and the spans that it may delete. */
interface Writes {
  readonly puts: Uint8Array[];
  readonly deletes: Span[];
}

function clash(a: Writes, b: Writes): boolean {
  const isDeleted = (deletes: Span[], puts: Uint8Array[]): boolean =>
    deletes.map(rangeOf).some((range) => puts.some((key) => contains(range, key)));
  const isPutTwice = a.puts.some((key) => b.puts.some((other) => Buffer.compare(key, other) === 0));
  return isPutTwice || isDeleted(a.deletes, b.puts) || isDeleted(b.deletes, a.puts);
}

/** Only one branch of a transaction runs, so its two branches may write the same key. */
function writesOf(step: Step | Txn): Writes {
  if (step.type !== "txn")
    return { puts: step.type === "put" ? [step.key] : [], deletes: step.type === "delete" ? [step] : [] };
  const [success, failure] = [writesOfBranch(step.success), writesOfBranch(step.failure)];
  return { puts: [...success.puts, ...failure.puts], deletes: [...success.deletes, ...failure.deletes] };
}

function writesOfBranch(steps: Txn["success"]): Writes {
  const all: Writes = { puts: [], deletes: [] };
  for (const own of steps.map(writesOf)) {
    if (clash(all, own)) throw etcdError("INVALID_ARGUMENT", "duplicate key given in txn request");
    all.puts.push(...own.puts);
    all.deletes.push(...own.deletes);
  }
  return all;
}

/** @throws EtcdError if the request is invalid, or could write one key twice. */
export function txnOf(request: pb.TxnRequest): { readonly txn: Txn; readonly mayWrite: boolean } {
  const txn = convert(request, TXN_OPERATIONS_MAX, 0);
  const { puts, deletes } = writesOf(txn);
  return { txn, mayWrite: puts.length + deletes.length > 0 };
}
