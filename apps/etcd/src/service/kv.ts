/** The KV service. Reads run on the mirror, and everything that may write is ordered. */
import type { OrderedReader } from "narses";
import type * as pb from "../protocol/messages.ts";
import type { Call, EtcdService } from "../protocol/service.ts";
import { checkRevision } from "../state-machine/compaction.ts";
import { planOf } from "../state-machine/comparisons.ts";
import { metaOf, type Meta } from "../state-machine/meta.ts";
import type { Caller, Outcome, Txn } from "../state-machine/operations.ts";
import { checkSpan, checkTxn, rightsOf } from "../state-machine/permissions.ts";
import { recordId } from "../state-machine/records.ts";
import { JOB_TIMEOUT_MS, TURN_BYTES, type Backend } from "./backend.ts";
import { refusalIn } from "./errors.ts";
import { recordsOf } from "./history.ts";
import { RangeReader } from "./range.ts";
import { checkKey, txnOf } from "./txn-request.ts";
import { responseOf } from "./txn-response.ts";

type Read<T> = (store: OrderedReader, meta: Meta) => T;

/** Reads without asking the cluster. But a revision that this mirror has not reached may exist already. */
async function readSerializable<T>(backend: Backend, read: Read<T>): Promise<T> {
  try {
    return backend.readLocal(read);
  } catch (error) {
    if (refusalIn(error)?.code !== "FUTURE_REVISION") throw error;
    return backend.read(read);
  }
}

const readAs = <T>(backend: Backend, isSerializable: boolean, read: Read<T>): Promise<T> =>
  isSerializable ? readSerializable(backend, read) : backend.read(read);

async function range(backend: Backend, request: pb.RangeRequest, call: Call): Promise<pb.RangeResponse> {
  checkKey(request.key);
  const caller = backend.tokens.callerOf(call);
  const { reader, revision, isComplete } = await readAs(backend, request.serializable, (store, meta) => {
    checkSpan(rightsOf(store, caller), { key: request.key, end: request.range_end }, "READ");
    checkRevision(meta, request.revision);
    const own = new RangeReader(store, request, recordId(meta.revision + 1));
    return { reader: own, revision: meta.revision, isComplete: own.read(store, TURN_BYTES) };
  });
  if (!isComplete) {
    const readAt = request.revision > 0 ? request.revision : revision;
    await backend.readInTurns(readAt, call, (store) => reader.read(store, TURN_BYTES));
  }
  return reader.response(backend.header(revision));
}

/** Does on the mirror what the replicas would do with a transaction that cannot write. */
function evaluate(store: OrderedReader, meta: Meta, txn: Txn, caller: Caller): Outcome {
  checkTxn(store, rightsOf(store, caller), txn);
  const now = recordId(meta.revision + 1);
  const { path, steps } = planOf(store, txn, (comparison) => recordsOf(store, comparison, now));
  for (const step of steps) if (step.type === "range") checkRevision(meta, step.revision);
  return { revision: meta.revision, path };
}

export async function transact(backend: Backend, request: pb.TxnRequest, call: Call): Promise<pb.TxnResponse> {
  const { txn, mayWrite } = txnOf(request);
  const caller = backend.tokens.callerOf(call);
  const respond = (store: OrderedReader, meta: Meta, outcome: Outcome): pb.TxnResponse =>
    responseOf(store, meta, { request, outcome, header: backend.header(outcome.revision) });
  if (mayWrite) {
    const outcome = await backend.submit({ type: "write", caller, txn }, call);
    return backend.readLocal((store, meta) => respond(store, meta, outcome));
  }
  const operations = [...request.success, ...request.failure];
  const isSerializable = operations.length > 0 && operations.every(({ request_range }) => request_range?.serializable);
  return readAs(backend, isSerializable, (store, meta) => respond(store, meta, evaluate(store, meta, txn, caller)));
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

export const kvService = (backend: Backend): EtcdService["KV"] => ({
  Range: backend.unary((request, call) => range(backend, request, call)),
  Put: backend.unary((request_put, call) => alone(backend, { operation: { request_put }, name: "response_put", call })),
  DeleteRange: backend.unary((request_delete_range, call) =>
    alone(backend, { operation: { request_delete_range }, name: "response_delete_range", call }),
  ),
  Txn: backend.unary((request, call) => transact(backend, request, call)),
  Compact: backend.unary((request, call) => compact(backend, request, call)),
});
