/** Reads the keys as they were at any point of the history. Only gateways run this code, and they run it in turns. */
import { AnswerBuilder, type Steps } from "@narses/coordination/gateway";
import { contains, isAbbreviated, nameOf, nameRangeOf, namesIn, textOf } from "@narses/coordination/machine";
import type { OrderedReader } from "narses";
import type * as pb from "../protocol/messages.ts";
import { doomedIn } from "../state-machine/history/earlier-deletion.ts";
import { Doomed, nextUnfinished } from "../state-machine/marks.ts";
import { metaOf } from "../state-machine/meta.ts";
import type { Span } from "../state-machine/operations.ts";
import {
  DELETED,
  deletionOf,
  getRecord,
  headOf,
  keyIn,
  keyNamed,
  LIVE,
  recordId,
  recordOf,
  RECORDS,
  revisionOf,
  valueIn,
  type KeyRecord,
  type RecordId,
} from "../state-machine/records.ts";
import { isSingle, rangeOf } from "../state-machine/spans.ts";

export const leaseNumberOf = (lease: string): bigint => (lease === "" ? 0n : BigInt.asIntN(64, BigInt(`0x${lease}`)));
export const leaseIdOf = (lease: bigint): string => BigInt.asUintN(64, lease).toString(16).padStart(16, "0");
export const leaseOrNone = (lease: bigint): string => (lease === 0n ? "" : leaseIdOf(lease));

export function keyValueOf(store: OrderedReader, record: KeyRecord, withValue = true): pb.KeyValue {
  const key = keyIn(store, record);
  const mod_revision = revisionOf(record.id);
  if (record.value === null) return { key, mod_revision };
  return {
    // A decoded key is a view that would keep the omitted value in memory.
    key: withValue ? key : new Uint8Array(key),
    create_revision: record.createRevision,
    mod_revision,
    version: record.version,
    value: withValue ? valueIn(store, record) : undefined,
    lease: leaseNumberOf(record.lease),
  };
}

/** Returns the version that a record replaced, unless the key did not exist then. */
export function replacedBy(store: OrderedReader, { previous }: Pick<KeyRecord, "previous">): pb.KeyValue | undefined {
  const record = previous === null ? undefined : getRecord(store, previous);
  return record === undefined || record.value === null ? undefined : keyValueOf(store, record);
}

/** Returns about how much memory a key and its value take in an answer. */
export const memoryOf = (kv: pb.KeyValue | undefined): number =>
  400 + (kv?.key?.length ?? 0) + (kv?.value?.length ?? 0);

const memoryOfName = ({ length }: string): number => 64 + length;

/** Returns the version of a key just before the record `before` was written, unless the key did not exist then. */
export function* versionOf(store: OrderedReader, name: string, before: RecordId): Steps<KeyRecord | undefined> {
  let id = headOf(store, name)?.id ?? deletionOf(store, name) ?? null;
  while (id !== null) {
    yield 0;
    const record = getRecord(store, id);
    if (record === undefined) return undefined;
    if (id < before) return record.value === null ? undefined : record;
    id = record.previous;
  }
  return undefined;
}

/** Returns the names under a prefix. */
export function* listNames(...where: Parameters<typeof namesIn>): Steps<string[]> {
  const names: string[] = [];
  let bytes = 0;
  for (const name of namesIn(...where)) {
    bytes += memoryOfName(name);
    if (names.push(name) % 256 !== 0) continue;
    yield bytes;
    bytes = 0;
  }
  yield bytes;
  return names;
}

/** Returns the names of the keys that were written from `before` on, or undefined if there are over `limit` writes. */
function* changedSince(store: OrderedReader, before: RecordId, limit: number): Steps<Set<string> | undefined> {
  const ids: RecordId[] = [];
  for (const id of namesIn(store, RECORDS, { from: before, to: null })) {
    if (ids.push(id) > limit) return undefined;
    yield memoryOfName(id);
  }
  const names = new Set<string>();
  for (const id of ids) {
    const name = nameOf(keyIn(store, recordOf(store, { id })));
    names.add(name);
    yield memoryOfName(name);
  }
  return names;
}

function* filtered(names: readonly string[], keeps: (name: string) => Steps<boolean>): Steps<string[]> {
  const kept: string[] = [];
  for (const name of names) {
    if (yield* keeps(name)) kept.push(name);
    yield 0;
  }
  return kept;
}

/** Returns the names that existed just before the record `before`. It reads records only for keys that changed since. */
function* existingNames(store: OrderedReader, span: Span, before: RecordId): Steps<string[]> {
  const range = nameRangeOf(rangeOf(span));
  const live = yield* listNames(store, LIVE, range);
  const changed = yield* changedSince(store, before, live.length);
  if (changed?.size === 0) return live;
  function* existed(name: string, exists: boolean): Steps<boolean> {
    return changed?.has(name) === false ? exists : (yield* versionOf(store, name, before)) !== undefined;
  }
  const kept = yield* filtered(live, (name) => existed(name, true));
  const deleted = yield* filtered(yield* listNames(store, DELETED, range), (name) => existed(name, false));
  return deleted.length === 0 ? kept : yield* AnswerBuilder.sorted(kept.concat(deleted), (a, b) => (a < b ? -1 : 1));
}

/** Returns a test for the keys that are gone at `before`, although a long deletion has not recorded that yet. */
export function goneAt(store: OrderedReader, before: RecordId): ((name: string) => boolean) | undefined {
  const meta = metaOf(store);
  if (meta.marks !== undefined && recordId(nextUnfinished(store, meta, 0)) < before) {
    const doomed = new Doomed(store, meta);
    return (name) => (doomed.deletedAt(name) ?? before) < before;
  }
  const { deletingAt = Infinity } = meta;
  if (revisionOf(before) <= deletingAt) return undefined;
  const isDoomed = doomedIn(store);
  return (name) => headOf(store, name) !== undefined && isDoomed(keyNamed(store, name));
}

/** Returns the names of a span's keys just before the record `before`, in the order of the keys. */
function* namesAt(store: OrderedReader, span: Span, before: RecordId): Steps<string[]> {
  const names = yield* existingNames(store, span, before);
  const isGone = goneAt(store, before);
  if (isGone === undefined && !names.some(isAbbreviated)) return names;
  const range = rangeOf(span);
  const keyed: { readonly name: string; readonly key: string }[] = [];
  for (const name of names) {
    const key = isAbbreviated(name) ? keyIn(store, (yield* versionOf(store, name, before)) as KeyRecord) : undefined;
    yield memoryOfName(name) + (key?.length ?? 0);
    if (isGone?.(name) === true) continue;
    if (key === undefined || contains(range, key)) keyed.push({ name, key: key === undefined ? name : textOf(key) });
  }
  return (yield* AnswerBuilder.sorted(keyed, (a, b) => (a.key < b.key ? -1 : 1))).map(({ name }) => name);
}

/** The keys of a span at one point of the history. Each version is read only when it is asked for. */
export interface Found {
  readonly count: number;
  /** A later state serves too, as long as it keeps that point of the history. */
  at(index: number, later?: OrderedReader): Steps<KeyRecord>;
}

export function* find(store: OrderedReader, span: Span, before: RecordId): Steps<Found> {
  if (!isSingle(span)) {
    const names = yield* namesAt(store, span, before);
    return {
      count: names.length,
      at: (index, later = store) => versionOf(later, names[index] as string, before) as Steps<KeyRecord>,
    };
  }
  const name = nameOf(span.key);
  const record = goneAt(store, before)?.(name) === true ? undefined : yield* versionOf(store, name, before);
  yield 0;
  return {
    count: record === undefined ? 0 : 1,
    *at() {
      yield 0;
      return record as KeyRecord;
    },
  };
}
