/** Reads the keys as they were at any point of the history. Only gateways run this code, so no read has a limit. */
import { contains, isAbbreviated, nameOf, nameRangeOf, namesIn, textOf } from "@narses/coordination/machine";
import type { OrderedReader } from "narses";
import type * as pb from "../protocol/messages.ts";
import type { Span } from "../state-machine/operations.ts";
import {
  DELETED,
  deletionOf,
  getRecord,
  headOf,
  keyIn,
  LIVE,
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
    key,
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

/** Returns the version of a key just before the record `before` was written, unless the key did not exist then. */
export function versionOf(store: OrderedReader, name: string, before: RecordId): KeyRecord | undefined {
  let id = headOf(store, name)?.id ?? deletionOf(store, name) ?? null;
  while (id !== null) {
    const record = getRecord(store, id);
    if (record === undefined) return undefined;
    if (id < before) return record.value === null ? undefined : record;
    id = record.previous;
  }
  return undefined;
}

/** Returns the names of the keys that were written from `before` on, or undefined if there are over `limit` writes. */
function changedSince(store: OrderedReader, before: RecordId, limit: number): Set<string> | undefined {
  const ids: RecordId[] = [];
  for (const id of namesIn(store, RECORDS, { from: before, to: null })) if (ids.push(id) > limit) return undefined;
  return new Set(ids.map((id) => nameOf(keyIn(store, recordOf(store, { id })))));
}

/** Returns the names that existed just before the record `before`. It reads records only for keys that changed since. */
function existingNames(store: OrderedReader, span: Span, before: RecordId): string[] {
  const range = nameRangeOf(rangeOf(span));
  const live = [...namesIn(store, LIVE, range)];
  const changed = changedSince(store, before, live.length);
  if (changed?.size === 0) return live;
  const existed = (name: string): boolean => versionOf(store, name, before) !== undefined;
  const kept = live.filter((name) => changed?.has(name) === false || existed(name));
  const deleted = [...namesIn(store, DELETED, range)].filter((name) => changed?.has(name) !== false && existed(name));
  return [...kept, ...deleted].sort();
}

/** Returns the names of a span's keys just before the record `before`, in the order of the keys. */
function namesAt(store: OrderedReader, span: Span, before: RecordId): string[] {
  const names = existingNames(store, span, before);
  if (!names.some(isAbbreviated)) return names;
  const range = rangeOf(span);
  const keyed: { readonly name: string; readonly key: string }[] = [];
  for (const name of names) {
    const key = isAbbreviated(name) ? keyIn(store, versionOf(store, name, before) as KeyRecord) : undefined;
    if (key === undefined || contains(range, key)) keyed.push({ name, key: key === undefined ? name : textOf(key) });
  }
  return keyed.sort((a, b) => (a.key < b.key ? -1 : 1)).map(({ name }) => name);
}

/** The keys of a span at one point of the history. Each version is read only when it is asked for. */
export interface Found {
  readonly count: number;
  at(store: OrderedReader, index: number): KeyRecord;
}

export function find(store: OrderedReader, span: Span, before: RecordId): Found {
  if (isSingle(span)) {
    const record = versionOf(store, nameOf(span.key), before);
    return { count: record === undefined ? 0 : 1, at: () => record as KeyRecord };
  }
  const names = namesAt(store, span, before);
  return { count: names.length, at: (later, index) => versionOf(later, names[index] as string, before) as KeyRecord };
}

export function* recordsOf(store: OrderedReader, span: Span, before: RecordId): Generator<KeyRecord> {
  const found = find(store, span, before);
  for (let index = 0; index < found.count; index++) yield found.at(store, index);
}
