/** Builds the answer to a transaction from the history, so that no large answer has to pass through the log. */
import { AnswerBuilder, type Steps } from "@narses/coordination/gateway";
import type { OrderedReader } from "narses";
import type * as pb from "../protocol/messages.ts";
import type { Meta } from "../state-machine/meta.ts";
import type { Outcome } from "../state-machine/operations.ts";
import { recordId, recordOf, RECORDS, type RecordId } from "../state-machine/records.ts";
import { timedOut } from "./errors.ts";
import { find, keyValueOf, listNames, memoryOf, replacedBy } from "./history.ts";
import { readRange } from "./range.ts";

/** Walks through the steps that ran, in the order in which the state machine numbered them. */
class Walk {
  readonly #store: OrderedReader;
  readonly #meta: Meta;
  readonly #path: boolean[];
  readonly #wrote: boolean;
  readonly #isMarked: boolean;
  /** The store's revision before the transaction. */
  readonly #start: number;
  /** The revision that the next step reports. It rises at the first write. */
  #revision: number;
  #step = 0;

  constructor(store: OrderedReader, meta: Meta, { revision, wrote = false, isMarked = false, path = [] }: Outcome) {
    this.#store = store;
    this.#meta = meta;
    this.#path = [...path];
    this.#wrote = wrote;
    this.#isMarked = isMarked;
    this.#start = wrote ? revision - 1 : revision;
    this.#revision = this.#start;
  }

  *txn({ success, failure }: pb.TxnRequest, header: pb.ResponseHeader): Steps<pb.TxnResponse> {
    const succeeded = this.#path.shift() === true;
    const responses: pb.ResponseOp[] = [];
    for (const operation of succeeded ? success : failure) responses.push(yield* this.#operation(operation));
    return { header, succeeded, responses };
  }

  *#operation({ request_txn, request_put, request_range, request_delete_range }: pb.RequestOp): Steps<pb.ResponseOp> {
    if (request_txn !== undefined) return { response_txn: yield* this.txn(request_txn, {}) };
    const step = this.#step++;
    if (request_put !== undefined) return { response_put: yield* this.#put(request_put, step) };
    if (request_range !== undefined) return { response_range: yield* this.#range(request_range, step) };
    const request = request_delete_range as pb.DeleteRangeRequest;
    const response = this.#isMarked ? this.#markedDelete(request, step) : this.#delete(request.prev_kv, step);
    return { response_delete_range: yield* response };
  }

  /** Returns the id of a step's first record. Without a write, the next revision belongs to another transaction. */
  #first(step: number): RecordId {
    return recordId(this.#start + 1, this.#wrote ? step : 0);
  }

  /** If compaction has removed the answer and no held state has it, the client cannot learn the outcome. */
  #needs(revision: number): void {
    if (revision < this.#meta.keptRevision) throw timedOut();
  }

  *#put({ prev_kv }: pb.PutRequest, step: number): Steps<pb.PutResponse> {
    this.#revision = this.#start + 1;
    const header = { revision: this.#revision };
    if (!prev_kv) return { header };
    this.#needs(this.#start);
    return { header, prev_kv: yield* this.#replacedBy(this.#first(step)) };
  }

  *#replacedBy(id: RecordId): Steps<pb.KeyValue | undefined> {
    const kv = replacedBy(this.#store, recordOf(this.#store, { id }));
    yield memoryOf(kv);
    return kv;
  }

  #range(request: pb.RangeRequest, step: number): Steps<pb.RangeResponse> {
    this.#needs(request.revision > 0 ? request.revision : this.#start);
    return readRange(this.#store, request, this.#first(step), { revision: this.#revision });
  }

  /** Some records may be missing, but the step has deleted exactly the keys that it saw. */
  *#markedDelete({ key, range_end, prev_kv }: pb.DeleteRangeRequest, step: number): Steps<pb.DeleteRangeResponse> {
    this.#needs(this.#start);
    const found = yield* find(this.#store, { key, end: range_end }, this.#first(step));
    if (found.count > 0) this.#revision = this.#start + 1;
    const prev_kvs: pb.KeyValue[] = [];
    for (let next = 0; prev_kv && next < found.count; next++) {
      prev_kvs.push(keyValueOf(this.#store, yield* found.at(next)));
      yield memoryOf(prev_kvs.at(-1));
    }
    return { header: { revision: this.#revision }, deleted: found.count, prev_kvs };
  }

  *#delete(withPrevious: boolean, step: number): Steps<pb.DeleteRangeResponse> {
    const store = this.#store;
    if (!this.#wrote) return { header: { revision: this.#revision } };
    this.#needs(this.#start);
    const ids = yield* listNames(store, RECORDS, { from: this.#first(step), to: this.#first(step + 1) });
    if (ids.length > 0) this.#revision = this.#start + 1;
    const previous: pb.KeyValue[] = [];
    for (const id of withPrevious ? ids : []) previous.push((yield* this.#replacedBy(id)) as pb.KeyValue);
    // Long keys with a common beginning are deleted in the order of their hashes.
    const prev_kvs = yield* AnswerBuilder.sorted(previous, (a, b) =>
      Buffer.compare(a.key as Uint8Array, b.key as Uint8Array),
    );
    return { header: { revision: this.#revision }, deleted: ids.length, prev_kvs };
  }
}

export const responseOf = (
  store: OrderedReader,
  meta: Meta,
  { request, outcome, header }: { request: pb.TxnRequest; outcome: Outcome; header: pb.ResponseHeader },
): Steps<pb.TxnResponse> => new Walk(store, meta, outcome).txn(request, header);
