/**
 * Stores the history of the keys. Each write or deletion is one record, and records sort in the order of their writes.
 * A record links to the previous one of its key. A key has a small head that names its newest record.
 *
 * A record's id is its revision, the index of its step in the transaction, and its index within that step. So a gateway
 * can read the state that each step of a transaction saw.
 */
import {
  attach,
  deleteBytes,
  detach,
  getBytes,
  isAbbreviated,
  keyOf,
  lengthOf,
  nameOf,
  putBytes,
  sortable,
  type StoredBytes,
} from "@narses/coordination/machine";
import type { AppReader, AppStore } from "narses";
import type { Meta } from "./meta.ts";

export const RECORDS = "r/";
/** The heads of the keys that exist. */
export const LIVE = "k/";
/** For each deleted key, the id of the record of its deletion. Compaction removes both. */
export const DELETED = "d/";

const REVISION_DIGITS = 14;
const STEP_DIGITS = 5;
/** What a record costs beyond its key and value: its other fields, its head, and their entries in the key index. */
const RECORD_OVERHEAD_BYTES = 160;

export type RecordId = string;

export const recordId = (revision: number, step = 0, index = 0): RecordId =>
  sortable(revision, REVISION_DIGITS) + sortable(step, STEP_DIGITS) + sortable(index, 9);

export const revisionOf = (id: RecordId): number => Number.parseInt(id.slice(0, REVISION_DIGITS), 16);

/** Returns the beginning that the ids of all records of one step share. */
export const stepOf = (id: RecordId): string => id.slice(0, REVISION_DIGITS + STEP_DIGITS);

/** What a comparison needs to know about a key, apart from its value. `lease` is empty if the key has none. */
export interface Head {
  readonly id: RecordId;
  readonly createRevision: number;
  readonly version: number;
  readonly lease: string;
}

/** One version of a key. A deletion has the value null. */
export interface KeyRecord extends Head {
  readonly key: StoredBytes;
  readonly value: StoredBytes | null;
  readonly previous: RecordId | null;
}

type StoredHead = [id: RecordId, createRevision: number, version: number, lease: string];
type StoredRecord = [StoredBytes, StoredBytes | null, number, number, string, RecordId | null];

export function headOf(store: AppReader, name: string): Head | undefined {
  const stored = store.get(LIVE + name) as StoredHead | undefined;
  if (stored === undefined) return undefined;
  const [id, createRevision, version, lease] = stored;
  return { id, createRevision, version, lease };
}

export const deletionOf = (store: AppReader, name: string): RecordId | undefined =>
  store.get(DELETED + name) as RecordId | undefined;

/** Returns undefined for a record that compaction has removed. */
export function getRecord(store: AppReader, id: RecordId): KeyRecord | undefined {
  const stored = store.get(RECORDS + id) as StoredRecord | undefined;
  if (stored === undefined) return undefined;
  const [key, value, createRevision, version, lease, previous] = stored;
  return { id, key, value, createRevision, version, lease, previous };
}

/** Compaction never removes the record that a head names. */
export const recordOf = (store: AppReader, { id }: Pick<Head, "id">): KeyRecord => getRecord(store, id) as KeyRecord;

export const keyIn = (store: AppReader, { id, key }: KeyRecord): Uint8Array => getBytes(store, `${id}k`, key);

export const valueIn = (store: AppReader, { id, value }: KeyRecord): Uint8Array =>
  getBytes(store, `${id}v`, value ?? new Uint8Array(0));

/** Returns the whole key of an existing key's name. */
export const keyNamed = (store: AppReader, name: string): Uint8Array =>
  isAbbreviated(name) ? keyIn(store, recordOf(store, headOf(store, name) as Head)) : keyOf(name);

export const sizeOf = ({ key, value }: Pick<KeyRecord, "key" | "value">): number =>
  RECORD_OVERHEAD_BYTES + lengthOf(key) + lengthOf(value ?? 0);

function addRecord(
  store: AppStore,
  meta: Meta,
  record: KeyRecord & { readonly key: Uint8Array; readonly value: Uint8Array | null },
): void {
  const { id, key, value, createRevision, version, lease, previous } = record;
  const storedValue = value === null ? null : putBytes(store, `${id}v`, value);
  const stored: StoredRecord = [putBytes(store, `${id}k`, key), storedValue, createRevision, version, lease, previous];
  store.put(RECORDS + id, stored);
  meta.bytes += sizeOf(record);
}

/** Makes `head` the newest version of a key. `old` is the head that the key has now. */
export function putKey(
  store: AppStore,
  meta: Meta,
  { key, value, head, old }: { key: Uint8Array; value: Uint8Array; head: Head; old: Head | undefined },
): void {
  const name = nameOf(key);
  const { id, createRevision, version, lease } = head;
  const previous = old?.id ?? deletionOf(store, name) ?? null;
  addRecord(store, meta, { id, createRevision, version, lease, key, value, previous });
  store.put(LIVE + name, [id, createRevision, version, lease] satisfies StoredHead);
  if (old === undefined) meta.keys++;
  if (old === undefined && previous !== null) store.delete(DELETED + name);
  if (old?.lease === lease) return;
  if (old !== undefined && old.lease !== "") detach(store, old.lease, name);
  if (lease !== "") attach(store, lease, name);
}

/** Deletes an existing key, with a record that has the id `id`. */
export function deleteKey(store: AppStore, meta: Meta, key: Uint8Array, id: RecordId): void {
  const name = nameOf(key);
  const old = headOf(store, name) as Head;
  addRecord(store, meta, { id, key, value: null, createRevision: 0, version: 0, lease: "", previous: old.id });
  store.delete(LIVE + name);
  store.put(DELETED + name, id);
  if (old.lease !== "") detach(store, old.lease, name);
  meta.keys--;
}

/** Removes a record that is not the newest version of an existing key. */
export function removeRecord(store: AppStore, meta: Meta, record: KeyRecord): void {
  const { id, key, value } = record;
  if (value === null) {
    const name = nameOf(keyIn(store, record));
    if (deletionOf(store, name) === id) store.delete(DELETED + name);
  } else deleteBytes(store, `${id}v`, value);
  deleteBytes(store, `${id}k`, key);
  store.delete(RECORDS + id);
  meta.bytes -= sizeOf(record);
}

/** Returns the units of a slot's budget that it takes to handle this many bytes of one key. */
export const workFor = (bytes: number): number => 1 + Math.floor(bytes / (16 << 10));
