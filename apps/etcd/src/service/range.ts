/** Answers a range request, with etcd's order of filtering, sorting and limiting. */
import { AnswerBuilder, type Steps } from "@narses/coordination/gateway";
import type { OrderedReader } from "narses";
import type * as pb from "../protocol/messages.ts";
import { recordId, revisionOf, type KeyRecord, type RecordId } from "../state-machine/records.ts";
import { NO_BYTES } from "../state-machine/spans.ts";
import { find, keyValueOf, memoryOf } from "./history.ts";
import type { Call } from "../protocol/service.ts";
import type { Backend, LongRead } from "./backend.ts";
import { refusalIn } from "./errors.ts";

type Order = (a: pb.KeyValue, b: pb.KeyValue) => number;

const ORDERS: Readonly<Record<pb.RangeRequest["sort_target"], Order>> = {
  KEY: (a, b) => Buffer.compare(a.key ?? NO_BYTES, b.key ?? NO_BYTES),
  VALUE: (a, b) => Buffer.compare(a.value ?? NO_BYTES, b.value ?? NO_BYTES),
  VERSION: (a, b) => (a.version ?? 0) - (b.version ?? 0),
  CREATE: (a, b) => (a.create_revision ?? 0) - (b.create_revision ?? 0),
  MOD: (a, b) => (a.mod_revision ?? 0) - (b.mod_revision ?? 0),
};

/** A bound of 0 is no bound. */
const isWithin = (value: number, min: number, max: number): boolean => value >= min && (max === 0 || value <= max);

const passes = (request: pb.RangeRequest, { id, createRevision }: KeyRecord): boolean =>
  isWithin(revisionOf(id), request.min_mod_revision, request.max_mod_revision) &&
  isWithin(createRevision, request.min_create_revision, request.max_create_revision);

/** Returns whether the first `limit` keys that pass the filters are enough, plus one that shows whether more follow. */
function stopsEarly(request: pb.RangeRequest): boolean {
  const { limit, sort_order, sort_target } = request;
  if (limit <= 0) return false;
  if (sort_target === "KEY") return sort_order !== "DESCEND";
  // Without an order or a filter, etcd applies the limit before it sorts.
  const bounds = [request.min_mod_revision, request.max_mod_revision];
  bounds.push(request.min_create_revision, request.max_create_revision);
  return sort_order === "NONE" && bounds.every((bound) => bound === 0);
}

/** Reads at the request's revision, or else just before the record `now`. The caller has checked the revision. */
export function* readRange(
  store: OrderedReader,
  request: pb.RangeRequest,
  now: RecordId,
  header: pb.ResponseHeader,
): Steps<pb.RangeResponse> {
  const { limit, sort_order, sort_target, keys_only, count_only } = request;
  const before = request.revision > 0 ? recordId(request.revision + 1) : now;
  const found = yield* find(store, { key: request.key, end: request.range_end }, before);
  const withValues = !keys_only || sort_target === "VALUE";
  const enough = stopsEarly(request) ? limit + 1 : Infinity;
  let kvs: pb.KeyValue[] = [];
  for (let next = 0; !count_only && next < found.count && kvs.length < enough; next++) {
    const record = yield* found.at(next);
    if (!passes(request, record)) continue;
    kvs.push(keyValueOf(store, record, withValues));
    yield memoryOf(kvs.at(-1));
  }
  const order = ORDERS[sort_target];
  if (sort_order === "DESCEND") kvs = yield* AnswerBuilder.sorted(kvs, (a, b) => order(b, a));
  else if (sort_target !== "KEY") kvs = yield* AnswerBuilder.sorted(kvs, order);
  const more = limit > 0 && kvs.length > limit;
  if (more) kvs = kvs.slice(0, limit);
  if (keys_only && withValues) kvs = kvs.map((kv) => ({ ...kv, value: undefined }));
  return { header, kvs, more, count: found.count };
}

/** A serializable read asks no replica. But a revision that this mirror has not reached may exist already. */
export async function readAs<T>(backend: Backend, call: Call, isSerializable: boolean, read: LongRead<T>): Promise<T> {
  try {
    if (isSerializable) return await backend.readLocalInTurns(call, read);
  } catch (error) {
    if (refusalIn(error)?.code !== "FUTURE_REVISION") throw error;
  }
  return backend.readInTurns(call, read);
}
