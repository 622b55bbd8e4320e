/**
 * Deletes ranges and the keys of leases from version 3 of the rules on. An operation deletes what its allowance permits,
 * and marks the rest. A job then writes the missing records into that operation's revision.
 */
import {
  attachedNames,
  contains,
  getLease,
  nameOf,
  nameRangeOf,
  namesIn,
  removeLease,
  sortable,
  type ByteRange,
  type Spend,
} from "@narses/coordination/machine";
import type { OrderedStore } from "narses";
import { backlog, type DeletionJob } from "./backlog.ts";
import { Doomed, markLease, markRanges, removeMark, type RangeDeletion } from "./marks.ts";
import { leaseBytes, type Meta } from "./meta.ts";
import type { Context, Outcome, Span } from "./operations.ts";
import { deleteKey, headOf, keyNamed, LIVE, recordId, stepOf, workFor } from "./records.ts";
import { refusal } from "./refusals.ts";
import { isEmpty, isSingle, rangeOf } from "./spans.ts";

/** A deletion takes a revision only if it finds a key, so it looks at this many small ones whatever its allowance. */
const SEARCHED_KEYS = 64;

/** Records the deletion of a key if it is doomed, and returns whether it was. */
export function settle(store: OrderedStore, meta: Meta, doomed: Doomed, name: string): boolean {
  const first = doomed.deletedAt(name);
  if (first === undefined) return false;
  meta.lateRecords = (meta.lateRecords ?? 0) + 1;
  // The id sorts after all that its step has so far, so a gateway can read on from the last one.
  deleteKey(store, meta, keyNamed(store, name), `${stepOf(first)}f${sortable(meta.lateRecords, 13)}`);
  return true;
}

/** The deletions of the next revision. */
export class Deletions {
  readonly #context: Context;
  readonly #meta: Meta;
  readonly #doomed: Doomed;
  readonly #spend: Spend;
  readonly #unfinished: RangeDeletion[] = [];
  #hasDeleted = false;
  #hasMetDoomed = false;
  #searched = 0;

  constructor(context: Context, meta: Meta, doomed: Doomed = new Doomed(context.store, meta)) {
    this.#context = context;
    this.#meta = meta;
    this.#doomed = doomed;
    this.#spend = backlog.allowance(context);
  }

  /** The caller must have settled a single key. */
  deleteSpan(span: Span, step: number): void {
    if (isSingle(span)) return this.#deleteOne(span.key, step);
    if (isEmpty(span)) return;
    const range = rangeOf(span);
    const names = namesIn(this.#context.store, LIVE, nameRangeOf(range));
    // Ranges may overlap, and the earlier step must get the keys. So a step waits behind an unfinished one.
    if (this.#unfinished.length > 0 || !this.#deleteSome(names, step, range)) this.#unfinished.push({ step, range });
  }

  endTransaction(owner: string | undefined, hasPut: boolean): Outcome {
    const jobs = this.#unfinished.length === 0 ? [] : markRanges(this.#context.store, this.#meta, this.#unfinished);
    return this.#close(owner, jobs, hasPut);
  }

  /** Removes a lease with its keys, which is all that this revision does. */
  endLease(lease: string): Outcome {
    const { store } = this.#context;
    const owner = getLease(store, lease)?.owner;
    this.#meta.bytes -= leaseBytes(owner);
    removeLease(store, lease);
    const isDone = this.#deleteSome(attachedNames(store, lease), 0);
    return this.#close(owner, isDone ? [] : [markLease(store, this.#meta, lease)], false);
  }

  #deleteOne(key: Uint8Array, step: number): void {
    const { store, charge } = this.#context;
    charge?.(this.#unfinished.length / 4);
    if (headOf(store, nameOf(key)) === undefined || this.#unfinished.some(({ range }) => contains(range, key))) return;
    deleteKey(store, this.#meta, key, recordId(this.#meta.revision + 1, step));
    this.#hasDeleted = true;
  }

  /** Returns whether the allowance was enough for all names. */
  #deleteSome(names: Iterable<string>, step: number, range?: ByteRange): boolean {
    const { store } = this.#context;
    let index = 0;
    for (const name of names) {
      // The timer serves the leases of all parties, so it never exceeds its allowance.
      const isSearching = this.#context.timer === undefined && !this.#hasDeleted && this.#searched < SEARCHED_KEYS;
      if (!this.#spend() && !isSearching) return false;
      const key = keyNamed(store, name);
      this.#searched += workFor(key.length);
      if (settle(store, this.#meta, this.#doomed, name)) this.#hasMetDoomed = true;
      else if (range === undefined || contains(range, key)) {
        deleteKey(store, this.#meta, key, recordId(this.#meta.revision + 1, step, index++));
        this.#hasDeleted = true;
      }
    }
    return true;
  }

  #close(owner: string | undefined, jobs: readonly DeletionJob[], hasPut: boolean): Outcome {
    const meta = this.#meta;
    const wrote = hasPut || this.#hasDeleted;
    if (jobs.length === 0) return wrote ? { revision: ++meta.revision, wrote } : { revision: meta.revision };
    // Earlier deletions may have taken all the keys. An expiry must not wait for them, and risks an empty revision.
    if (!wrote && this.#hasMetDoomed && this.#context.timer === undefined) throw refusal("BUSY");
    for (const job of jobs) backlog.add(this.#context, owner, job);
    return { revision: ++meta.revision, wrote: true, isMarked: true };
  }
}

export function advanceDeletion(
  store: OrderedStore,
  meta: Meta,
  job: DeletionJob,
  spend: Spend,
): DeletionJob | undefined {
  const doomed = new Doomed(store, meta);
  for (const name of "lease" in job ? attachedNames(store, job.lease) : namesIn(store, LIVE, job.rest)) {
    if (!spend()) return "lease" in job ? job : { ...job, rest: { ...job.rest, from: name } };
    settle(store, meta, doomed, name);
  }
  removeMark(store, meta, job);
  return undefined;
}
