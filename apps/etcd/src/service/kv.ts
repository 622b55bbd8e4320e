/** The KV service. Reads run on the mirror, and everything that may write is ordered. */
import type { Steps } from "@narses/coordination/gateway";
import { behavioursOf } from "@narses/coordination/machine";
import { NarsesError, type OrderedReader } from "narses";
import type * as pb from "../protocol/messages.ts";
import type { Call, EtcdService } from "../protocol/service.ts";
import { checkRevision } from "../state-machine/compaction.ts";
import { holdsFor } from "../state-machine/comparisons.ts";
import { metaOf, type Meta } from "../state-machine/meta.ts";
import { TXN_OPERATIONS_MAX, type Comparison, type Outcome, type Txn } from "../state-machine/operations.ts";
import { checkSpan, checkTxn, rightsOf } from "../state-machine/permissions.ts";
import { recordId } from "../state-machine/records.ts";
import { JOB_TIMEOUT_MS, type Backend } from "./backend.ts";
import { etcdError } from "./errors.ts";
import { find } from "./history.ts";
import { rangeStream } from "./range-stream.ts";
import { readAs, readRange } from "./range.ts";
import { checkKey, txnOf } from "./txn-request.ts";
import { responseOf } from "./txn-response.ts";

function range(backend: Backend, request: pb.RangeRequest, call: Call): Promise<pb.RangeResponse> {
  checkKey(request.key);
  const caller = backend.tokens.callerOf(call);
  return readAs(backend, call, request.serializable, (store, meta) => {
    checkSpan(rightsOf(store, caller), { key: request.key, end: request.range_end }, "READ");
    checkRevision(meta, request.revision);
    return readRange(store, request, recordId(meta.revision + 1), backend.header(meta.revision));
  });
}

function* allHold(store: OrderedReader, meta: Meta, comparisons: readonly Comparison[]): Steps<boolean> {
  for (const comparison of comparisons) {
    const found = yield* find(store, comparison, recordId(meta.revision + 1));
    if (found.count === 0 && !holdsFor(store, comparison, undefined)) return false;
    for (let next = 0; next < found.count; next++)
      if (!holdsFor(store, comparison, yield* found.at(next))) return false;
  }
  return true;
}

/** Does on the mirror what the replicas would do with a transaction that cannot write, and returns its path. */
function* evaluate(store: OrderedReader, meta: Meta, txn: Txn, path: boolean[] = []): Steps<boolean[]> {
  const succeeded = yield* allHold(store, meta, txn.compare);
  path.push(succeeded);
  for (const step of succeeded ? txn.success : txn.failure) {
    if (step.type === "txn") yield* evaluate(store, meta, step, path);
    if (step.type === "range") checkRevision(meta, step.revision);
  }
  return path;
}

function failAfterWrite(error: unknown): never {
  if (!(error instanceof NarsesError) || error.code !== "OVERLOADED") throw error;
  // This status tells clients that they must not simply repeat the write.
  throw etcdError("UNAVAILABLE", `the transaction took effect, but ${error.message}`);
}

export async function transact(
  backend: Backend,
  request: pb.TxnRequest,
  call: Call,
  operationsMax?: number,
): Promise<pb.TxnResponse> {
  const { txn, mayWrite } = txnOf(request, operationsMax);
  const caller = backend.tokens.callerOf(call);
  const respond = (store: OrderedReader, meta: Meta, outcome: Outcome): Steps<pb.TxnResponse> =>
    responseOf(store, meta, { request, outcome, header: backend.header(outcome.revision) });
  if (mayWrite) {
    // The mirror may execute the write and a later sweep before the replicas' reply arrives.
    const pin = backend.history.pin();
    try {
      const outcome = await backend.submit({ type: "write", caller, txn }, call);
      const state = backend.history.stateWith(pin.revision, outcome.revision);
      return await backend
        .readLocalInTurns(call, (store, meta) => respond(store, meta, outcome), state)
        .catch(failAfterWrite);
    } finally {
      pin.release();
    }
  }
  const operations = [...request.success, ...request.failure];
  const isSerializable = operations.length > 0 && operations.every(({ request_range }) => request_range?.serializable);
  return readAs(backend, call, isSerializable, function* (store, meta) {
    checkTxn(rightsOf(store, caller), txn);
    return yield* respond(store, meta, { revision: meta.revision, path: yield* evaluate(store, meta, txn) });
  });
}

/** Runs one operation as a transaction, and returns its answer with the full header. */
async function alone<Name extends "response_put" | "response_delete_range">(
  backend: Backend,
  { operation, name, call }: { operation: pb.RequestOp; name: Name; call: Call },
): Promise<NonNullable<pb.ResponseOp[Name]>> {
  const { header, responses } = await transact(backend, { compare: [], success: [operation], failure: [] }, call);
  return { ...responses?.[0]?.[name], header };
}

async function compact(backend: Backend, request: pb.CompactionRequest, call: Call): Promise<pb.CompactionResponse> {
  const { revision } = request;
  const outcome = await backend.submit({ type: "compact", caller: backend.tokens.callerOf(call), revision });
  if (request.physical) {
    const options = { signal: call.signal, timeoutMs: JOB_TIMEOUT_MS };
    await backend.conditions.until(({ store }) => metaOf(store).sweptRevision >= revision, options);
  }
  return { header: backend.header(outcome.revision) };
}

/** Before version 3 of the rules, the replicas refuse more than the default. */
function limitOf({ mirror }: Backend, maxTxnOps = TXN_OPERATIONS_MAX): number {
  if (maxTxnOps <= TXN_OPERATIONS_MAX) return maxTxnOps;
  const { hasWiderSchema } = mirror.read((context) => behavioursOf(context));
  return hasWiderSchema ? maxTxnOps : TXN_OPERATIONS_MAX;
}

export const kvService = (backend: Backend, maxTxnOps: number | undefined): EtcdService["KV"] => ({
  Range: backend.unary((request, call) => range(backend, request, call)),
  RangeStream: rangeStream(backend),
  Put: backend.unary((request_put, call) => alone(backend, { operation: { request_put }, name: "response_put", call })),
  DeleteRange: backend.unary((request_delete_range, call) =>
    alone(backend, { operation: { request_delete_range }, name: "response_delete_range", call }),
  ),
  Txn: backend.unary((request, call) => transact(backend, request, call, limitOf(backend, maxTxnOps))),
  Compact: backend.unary((request, call) => compact(backend, request, call)),
});
