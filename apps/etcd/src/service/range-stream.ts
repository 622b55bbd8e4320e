/** Sends a range in chunks that all show one revision. It reads the values only as fast as the client takes them. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { AnswerBuilder, type Steps } from "@narses/coordination/gateway";
import type { OrderedReader } from "narses";
import type * as pb from "../protocol/messages.ts";
import { EtcdError, type Call, type EtcdService, type Outlet } from "../protocol/service.ts";
import { checkRevision } from "../state-machine/compaction.ts";
import { checkSpan, rightsOf } from "../state-machine/permissions.ts";
import { recordId } from "../state-machine/records.ts";
import type { Backend } from "./backend.ts";
import { STATUS, streamError } from "./errors.ts";
import { Flow } from "./flow.ts";
import type { Pin } from "./held-history.ts";
import { find, keyValueOf, memoryOf, type Found } from "./history.ts";
import { readAs } from "./range.ts";
import { checkKey } from "./txn-request.ts";

/** As in etcd, the first chunk has this many keys, and each further one may have twice as many as the last. */
const FIRST_CHUNK_KEYS = 10;
/** A chunk ends with the key that takes it past this size. */
const CHUNK_BYTES: number = 512 << 10;

function checkRequest(request: pb.RangeRequest): void {
  checkKey(request.key);
  if (request.sort_target !== "KEY" || request.sort_order === "DESCEND")
    throw new EtcdError(STATUS.UNIMPLEMENTED, "RangeStream does not support custom sort orders");
  if (
    request.min_mod_revision ||
    request.max_mod_revision ||
    request.min_create_revision ||
    request.max_create_revision
  )
    throw new EtcdError(STATUS.UNIMPLEMENTED, "RangeStream does not support revision filters");
}

function* readChunk(
  store: OrderedReader,
  found: Found,
  [from, to]: readonly [number, number],
  withValues: boolean,
): Steps<pb.KeyValue[]> {
  const kvs: pb.KeyValue[] = [];
  for (let next = from, bytes = 0; next < to && bytes < CHUNK_BYTES; next++) {
    const kv = keyValueOf(store, yield* found.at(next, store), withValues);
    kvs.push(kv);
    bytes += memoryOf(kv);
    yield memoryOf(kv);
  }
  return kvs;
}

async function sendRange(
  backend: Backend,
  request: pb.RangeRequest,
  { call, outlet, pin }: { call: Call; outlet: Outlet<pb.RangeStreamResponse>; pin: Pin },
): Promise<void> {
  checkRequest(request);
  const flow = new Flow(backend, call, outlet);
  const span = { key: request.key, end: request.range_end };
  const { found, revision, header } = await readAs(backend, call, request.serializable, function* (store, meta) {
    checkSpan(rightsOf(store, backend.tokens.callerOf(call)), span, "READ");
    checkRevision(meta, request.revision);
    const at = request.revision > 0 ? request.revision : meta.revision;
    pin.moveTo(at);
    return { found: yield* find(store, span, recordId(at + 1)), revision: at, header: backend.header(meta.revision) };
  });
  const { count } = found;
  if (request.count_only) return flow.send({ range_response: { header, count } });
  const total = request.limit > 0 ? Math.min(request.limit, count) : count;
  for (let sent = 0, keys = FIRST_CHUNK_KEYS; !call.signal.aborted; keys *= 2) {
    // A chunk counts against the gateway's memory for answers until the socket has taken it.
    const answer = new AnswerBuilder();
    try {
      const kvs = await backend.readPinned({ answer }, revision, (store) =>
        readChunk(store, found, [sent, Math.min(total, sent + keys)], !request.keys_only),
      );
      sent += kvs.length;
      flow.send({ range_response: sent < total ? { kvs } : { header, kvs, more: total < count, count } });
      if (!call.signal.aborted) await flow.drained;
    } finally {
      answer.release();
    }
    if (sent === total) return;
    await nextTurn();
  }
}

export const rangeStream =
  (backend: Backend): EtcdService["KV"]["RangeStream"] =>
  (request, call, outlet) => {
    call.signal.addEventListener("abort", () => call.answer?.release());
    const pin = backend.history.pin(Infinity);
    sendRange(backend, request, { call, outlet, pin })
      .finally(() => pin.release())
      .then(
        () => outlet.end(),
        (error: unknown) => outlet.end(streamError(error)),
      );
  };
