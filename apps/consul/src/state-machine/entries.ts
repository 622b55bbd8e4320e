/** Stores the keys and values. Readers see each entry as it will be once the unfinished jobs have reached it. */
import {
  attach,
  deleteBytes,
  detach,
  getBytes,
  lengthOf,
  nameOf,
  nameRangeOf,
  namesIn,
  prefixRange,
  putBytes,
  type NameRange,
  type StoredBytes,
} from "@narses/coordination/machine";
import { fateOf, type Holder } from "./session-records.ts";
import { announce, indexOfTopic, retire, TOPIC_INDEXES } from "./topics.ts";
import { indexesAfter, type Indexes, type Sweep, type View, type Work } from "./work.ts";

/** The quota counts this many bytes for an entry besides its key and value. */
const ENTRY_BYTES = 100;

/** The prefix of stored entries, and of their topics. */
export const KEYS = "kv/";
/** The prefix of the topic that a deleted prefix announces. */
export const TREES = "tree/";

export interface EntryState {
  readonly flags: string;
  readonly lockIndex: number;
  readonly holder: Holder | null;
}

export interface Entry extends EntryState, Indexes {
  readonly key: string;
  readonly value: StoredBytes;
  /** The era in which it was last written. */
  readonly era: number;
}

export const nameOfKey = (key: string): string => nameOf(Buffer.from(key));

export const namesUnder = (prefix: string): NameRange => nameRangeOf(prefixRange(Buffer.from(prefix)));
const sizeOf = ({ key, value }: Entry): number => ENTRY_BYTES + key.length + lengthOf(value);
export const storedEntry = ({ store }: View, name: string): Entry | undefined =>
  store.get(KEYS + name) as Entry | undefined;
export const hides = (sweep: Sweep, { key, era }: Entry): boolean => era < sweep.era && key.startsWith(sweep.prefix);

export const released = (entry: Entry, modifyIndex: number): Entry => ({ ...entry, holder: null, modifyIndex });

export function entryNamed(view: View, name: string): Entry | undefined {
  const entry = storedEntry(view, name);
  if (entry === undefined || view.meta.sweeps.some((sweep) => hides(sweep, entry))) return undefined;
  const fate = fateOf(view, entry.holder);
  if (fate === undefined) return entry;
  return fate.deletes ? undefined : released(entry, fate.index);
}

export const entryOf = (view: View, key: string): Entry | undefined => entryNamed(view, nameOfKey(key));

export const valueOf = ({ store }: View, { key, value }: Entry): Uint8Array =>
  typeof value === "number" ? getBytes(store, nameOfKey(key), value) : value;

export const storedNamesUnder = ({ store }: View, prefix: string): Iterable<string> =>
  namesIn(store, KEYS, namesUnder(prefix));

/** Long keys that begin alike are not in order. Each skipped entry gives undefined, so that the caller can pause. */
export function* entriesUnder(view: View, prefix: string): Generator<Entry | undefined, void, undefined> {
  for (const name of storedNamesUnder(view, prefix)) {
    const entry = entryNamed(view, name);
    yield entry?.key.startsWith(prefix) ? entry : undefined;
  }
}

function lastSweepOver({ meta }: View, overlaps: (prefix: string) => boolean): number {
  return Math.max(0, ...meta.sweeps.filter(({ prefix }) => overlaps(prefix)).map(({ index }) => index));
}

/** Returns the index at which the session of a stored entry has ended, or 0. */
const indexOfFate = (view: View, name: string): number =>
  fateOf(view, storedEntry(view, name)?.holder ?? null)?.index ?? 0;

/** Returns the last such index under a prefix. It yields after each entry, so that the caller can pause. */
export function* indexOfFates(view: View, prefix: string): Generator<number, number, undefined> {
  let index = 0;
  for (const name of view.meta.endings || view.meta.cuts ? storedNamesUnder(view, prefix) : []) {
    index = Math.max(index, indexOfFate(view, name));
    yield 0;
  }
  return index;
}

/** Returns the index of a key that does not exist. */
export function indexOfAbsence(view: View, key: string): number {
  const swept = lastSweepOver(view, (prefix) => key.startsWith(prefix));
  return Math.max(swept, indexOfFate(view, nameOfKey(key)), indexOfTopic(view, KEYS + nameOfKey(key)));
}

/** Returns an index that is at least that of the last deletion under a prefix. */
export function indexOfDeletions(view: View, prefix: string): number {
  const swept = lastSweepOver(view, (other) => other.startsWith(prefix) || prefix.startsWith(other));
  let index = Math.max(swept, view.meta.floor);
  for (const name of namesIn(view.store, TOPIC_INDEXES + KEYS, namesUnder(prefix)))
    index = Math.max(index, indexOfTopic(view, KEYS + name));
  return index;
}

function discard({ store, meta }: Work, name: string, entry: Entry): void {
  deleteBytes(store, name, entry.value);
  if (entry.holder !== null) detach(store, entry.holder.lease, name);
  meta.bytes -= sizeOf(entry);
}

/** A write that changes nothing keeps the entry's index. The caller must have settled the key. */
export function putEntry(work: Work, key: string, value: Uint8Array, state: EntryState): void {
  const { store, meta } = work;
  const name = nameOfKey(key);
  const stored = storedEntry(work, name);
  const old = meta.sweeps.length === 0 ? stored : entryNamed(work, name);
  const isSameState =
    old?.flags === state.flags && old.lockIndex === state.lockIndex && old.holder?.session === state.holder?.session;
  if (isSameState && lengthOf(old.value) === value.length && Buffer.compare(valueOf(work, old), value) === 0) return;
  if (stored !== undefined) discard(work, name, stored);
  const entry: Entry = {
    key,
    value: putBytes(store, name, value),
    ...state,
    ...indexesAfter(work, old),
    era: meta.era,
  };
  store.put(KEYS + name, entry);
  if (state.holder !== null) attach(store, state.holder.lease, name);
  meta.bytes += sizeOf(entry);
  announce(work, KEYS + key);
}

export function removeEntry(work: Work, name: string, entry: Entry, index: number): void {
  discard(work, name, entry);
  work.store.delete(KEYS + name);
  retire(work, KEYS + name, index);
}

export function deleteEntry(work: Work, entry: Entry): void {
  removeEntry(work, nameOfKey(entry.key), entry, work.index);
  announce(work, KEYS + entry.key);
}
