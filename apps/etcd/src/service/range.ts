/** Answers a range request, with etcd's order of filtering, sorting and limiting. */
import type { OrderedReader } from "narses";
import type * as pb from "../protocol/messages.ts";
import { recordId, revisionOf, sizeOf, type KeyRecord, type RecordId } from "../state-machine/records.ts";
import { NO_BYTES } from "../state-machine/spans.ts";
import { find, keyValueOf, type Found } from "./history.ts";

type Order = (a: pb.KeyValue, b: pb.KeyValue) => number;

const ORDERS: Readonly<Record<pb.SortTarget, Order>> = {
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

/** Collects the answer to one request. A large answer can be read in several turns, while the history stays. */
export class RangeReader {
  readonly #request: pb.RangeRequest;
  readonly #found: Found;
  readonly #withValues: boolean;
  readonly #kvs: pb.KeyValue[] = [];
  #next = 0;

  /** Reads at the request's revision, or else just before the record `now`. The caller has checked the revision. */
  constructor(store: OrderedReader, request: pb.RangeRequest, now: RecordId) {
    const before = request.revision > 0 ? recordId(request.revision + 1) : now;
    this.#request = request;
    this.#found = find(store, { key: request.key, end: request.range_end }, before);
    this.#withValues = !request.keys_only || request.sort_target === "VALUE";
  }

  /** Reads records of about `bytesMax` bytes, and returns whether the answer is complete. */
  read(store: OrderedReader, bytesMax: number): boolean {
    const request = this.#request;
    if (request.count_only) return true;
    const enough = stopsEarly(request) ? request.limit + 1 : Infinity;
    for (let bytes = 0; this.#next < this.#found.count && this.#kvs.length < enough; this.#next++) {
      if (bytes > bytesMax) return false;
      const record = this.#found.at(store, this.#next);
      if (passes(request, record)) this.#kvs.push(keyValueOf(store, record, this.#withValues));
      bytes += sizeOf(record);
    }
    return true;
  }

  response(header: pb.ResponseHeader): pb.RangeResponse {
    const { limit, sort_order, sort_target, keys_only } = this.#request;
    const order = ORDERS[sort_target];
    let kvs = this.#kvs;
    if (sort_order === "DESCEND") kvs.sort((a, b) => order(b, a));
    else if (sort_target !== "KEY") kvs.sort(order);
    const more = limit > 0 && kvs.length > limit;
    if (more) kvs = kvs.slice(0, limit);
    if (keys_only && this.#withValues) kvs = kvs.map((kv) => ({ ...kv, value: undefined }));
    return { header, kvs, more, count: this.#found.count };
  }
}
