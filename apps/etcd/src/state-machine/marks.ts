/**
 * Stores the marks of unfinished deletions. A key under a mark is **doomed**: it counts as deleted in the mark's
 * revision, although it still has a head. Finding the mark of a key takes a few reads, however many marks there are.
 *
 * Invariant: marked ranges never overlap, and a doomed key gets the record of its deletion before it is written again.
 */
import {
  attachedNames,
  deleteBytes,
  getBytes,
  nameRangeOf,
  putBytes,
  sortable,
  textOf,
  type ByteRange,
  type NameRange,
  type StoredBytes,
} from "@narses/coordination/machine";
import type { AppReader, OrderedReader, OrderedStore } from "narses";
import type { DeletionJob } from "./backlog.ts";
import type { Meta } from "./meta.ts";
import { headOf, keyNamed, recordId, type Head, type RecordId } from "./records.ts";
import { refusal } from "./refusals.ts";

/** The marked ranges of names, each under its end. */
const RANGES = "doomed-range/";
/** The revision in which each marked lease has ended. */
const LEASES = "doomed-lease/";
/** For each unfinished revision, its lease or the number of its marked ranges. */
const REVISIONS = "unfinished/";
/** This character sorts after every name and key. */
const END = "\u0100";
/** The most doomed keys that one write passes over in its ranges. With more, it waits for their job. */
const SKIPPED_KEYS_MAX = 1_000;

/** One step of a transaction that deletes a range. */
export interface RangeDeletion {
  readonly step: number;
  readonly range: ByteRange;
}

interface RangeMark {
  readonly from: string;
  readonly to: string;
  readonly revision: number;
  /** The steps that delete there, as JSON. Their keys can be too large for one value. */
  readonly steps: StoredBytes;
}

/** The keys are in base64 in the state, and have one character for each byte once they are read. */
type MarkedStep = readonly [step: number, from: string, to: string | null];

const revisionKey = (revision: number): string => REVISIONS + sortable(revision, 14);
const base64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString("base64");
const decoded = (text: string): string => textOf(Buffer.from(text, "base64"));

const firstKey = (store: OrderedReader, prefix: string, from = prefix): string | undefined =>
  store.keys({ from, to: `${prefix.slice(0, -1)}0`, limit: 1 })[0];

/** Returns the first marked range that ends after a name. */
function markAfter(store: OrderedReader, name: string): RangeMark | undefined {
  const key = firstKey(store, RANGES, `${RANGES}${name}\0`);
  return key === undefined ? undefined : (store.get(key) as RangeMark);
}

function* marksIn(store: OrderedReader, { from, to }: NameRange): Generator<RangeMark, void, undefined> {
  for (let mark = markAfter(store, from); mark && mark.from < (to ?? END); mark = markAfter(store, mark.to)) yield mark;
}

export const isLeaseMarked = (store: AppReader, lease: string): boolean => store.get(LEASES + lease) !== undefined;

/** Returns undefined for a finished revision. Otherwise the result changes whenever one of its marks goes. */
export const marksOf = (store: AppReader, revision: number): string | number | undefined =>
  store.get(revisionKey(revision)) as string | number | undefined;

/** Returns the first unfinished revision from `revision` on, or Infinity. */
export function nextUnfinished(store: OrderedReader, { marks }: Meta, revision: number): number {
  const key = marks === undefined ? undefined : firstKey(store, REVISIONS, revisionKey(revision));
  return key === undefined ? Infinity : Number.parseInt(key.slice(REVISIONS.length), 16);
}

/** Returns whether an unfinished revision may get further records in a range. */
export function mayStillDelete(store: OrderedReader, revision: number, range: ByteRange): boolean {
  const names = nameRangeOf(range);
  const lease = marksOf(store, revision);
  if (typeof lease === "string") {
    const [name = END] = attachedNames(store, lease, names.from);
    return name < (names.to ?? END);
  }
  for (const mark of marksIn(store, names)) if (mark.revision === revision) return true;
  return false;
}

/** Marks the keys of a lease as deleted in the next revision. */
export function markLease(store: OrderedStore, meta: Meta, lease: string): DeletionJob {
  const revision = meta.revision + 1;
  store.put(LEASES + lease, revision);
  store.put(revisionKey(revision), lease);
  meta.marks = (meta.marks ?? 0) + 1;
  return { revision, lease };
}

/** Joins the deletions whose ranges of names overlap. */
function joined(deletions: readonly RangeDeletion[]): { from: string; to: string; steps: MarkedStep[] }[] {
  const named = deletions.map((deletion) => ({ ...deletion, ...nameRangeOf(deletion.range) }));
  const groups: ReturnType<typeof joined> = [];
  for (const { step, range, from, to } of named.sort((a, b) => Number(a.from > b.from) - Number(a.from < b.from))) {
    let group = groups.at(-1);
    if (group === undefined || group.to <= from) {
      group = { from, to: from, steps: [] };
      groups.push(group);
    }
    if (group.to < (to ?? END)) group.to = to ?? END;
    group.steps.push([step, base64(range.from), range.to === undefined ? null : base64(range.to)]);
  }
  return groups;
}

/**
 * Marks ranges that are not empty as deleted in the next revision.
 * @throws AppRejection BUSY if one overlaps a range that is marked already.
 */
export function markRanges(store: OrderedStore, meta: Meta, deletions: readonly RangeDeletion[]): DeletionJob[] {
  const revision = meta.revision + 1;
  const groups = joined(deletions);
  for (const { from, to, steps } of groups) {
    if (marksIn(store, { from, to }).next().done !== true) throw refusal("BUSY");
    const json = Buffer.from(JSON.stringify(steps.sort(([a], [b]) => a - b)));
    store.put(RANGES + to, { from, to, revision, steps: putBytes(store, RANGES + to, json) } satisfies RangeMark);
  }
  store.put(revisionKey(revision), groups.length);
  meta.marks = (meta.marks ?? 0) + groups.length;
  return groups.map(({ from, to }) => ({ revision, rest: { from, to } }));
}

export function removeMark(store: OrderedStore, meta: Meta, job: DeletionJob): void {
  const key = "lease" in job ? LEASES + job.lease : RANGES + (job.rest.to ?? END);
  if ("rest" in job) deleteBytes(store, key, (store.get(key) as RangeMark).steps);
  store.delete(key);
  const marks = marksOf(store, job.revision);
  if (typeof marks === "number" && marks > 1) store.put(revisionKey(job.revision), marks - 1);
  else store.delete(revisionKey(job.revision));
  meta.marks = (meta.marks as number) - 1;
  if (meta.marks === 0) delete meta.marks;
}

/** Finds the doomed keys. It reads nothing if there are no marks, and is valid until a mark is added or removed. */
export class Doomed {
  readonly #store: OrderedReader;
  readonly #hasMarks: boolean;
  readonly #hasLeases: boolean;
  readonly #steps = new Map<string, readonly MarkedStep[]>();
  /** Most callers ask in the order of the names, so one search serves many. */
  #last: { readonly name: string; readonly mark: RangeMark | undefined } | undefined;
  #skipped = 0;

  constructor(store: OrderedReader, { marks }: Meta) {
    this.#store = store;
    this.#hasMarks = marks !== undefined;
    this.#hasLeases = this.#hasMarks && firstKey(store, LEASES) !== undefined;
  }

  /** Returns the first id of the step that has deleted a doomed key, or undefined for any other name. */
  deletedAt(name: string): RecordId | undefined {
    const mark = this.#hasMarks ? this.#markOver(name) : undefined;
    const head = mark !== undefined || this.#hasLeases ? headOf(this.#store, name) : undefined;
    if (head === undefined) return undefined;
    const byRange = mark && this.#stepOver(mark, name, head);
    const ended = head.lease === "" ? undefined : (this.#store.get(LEASES + head.lease) as number | undefined);
    if (ended === undefined) return byRange;
    return byRange !== undefined && byRange < recordId(ended) ? byRange : recordId(ended);
  }

  has(name: string): boolean {
    return this.deletedAt(name) !== undefined;
  }

  /** Like `has`, for a write that walks through a range. @throws AppRejection BUSY after too many doomed keys. */
  skips(name: string): boolean {
    if (!this.has(name)) return false;
    if (++this.#skipped > SKIPPED_KEYS_MAX) throw refusal("BUSY");
    return true;
  }

  #markOver(name: string): RangeMark | undefined {
    if (this.#last === undefined || name < this.#last.name || name >= (this.#last.mark?.to ?? END))
      this.#last = { name, mark: markAfter(this.#store, name) };
    const { mark } = this.#last;
    return mark !== undefined && mark.from <= name ? mark : undefined;
  }

  #stepOver(mark: RangeMark, name: string, head: Head): RecordId | undefined {
    const key = textOf(keyNamed(this.#store, name));
    const [step] = this.#stepsOf(mark).find(([, from, to]) => from <= key && key < (to ?? END)) ?? [];
    if (step === undefined) return undefined;
    const id = recordId(mark.revision, step);
    return head.id < id ? id : undefined;
  }

  #stepsOf(mark: RangeMark): readonly MarkedStep[] {
    let steps = this.#steps.get(mark.to);
    if (steps === undefined) {
      const stored = JSON.parse(textOf(getBytes(this.#store, RANGES + mark.to, mark.steps))) as MarkedStep[];
      steps = stored.map(([step, from, to]) => [step, decoded(from), to === null ? null : decoded(to)]);
      this.#steps.set(mark.to, steps);
    }
    return steps;
  }
}
