/**
 * Stores the keys and values. Deleting a large prefix hides its entries at once, and a timer then removes them over
 * several slots. Readers therefore see the deletion whole, and no slot takes long.
 */
import {
  attach,
  budgetOf,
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
} from "narses/coordination/machine";
import type { Context } from "./operations.ts";
import { announce, indexOfTopic, retire, TOPIC_INDEXES } from "./topics.ts";
import { indexesAfter, metaOf, refusal, saveMeta, type Indexes, type Sweep, type View, type Work } from "./work.ts";

/** The most deleted prefixes whose entries are still being removed. A further deletion gets status 429. */
const SWEEPS_MAX = 128;
/** The most characters of those prefixes together. Every operation reads them, so a further deletion gets status 429. */
const SWEEPS_LENGTH_MAX = 16_384;
/** The quota counts this many bytes for an entry besides its key and value. */
const ENTRY_BYTES = 100;

/** The prefix of stored entries, and of their topics. */
export const KEYS = "kv/";
/** The prefix of the topic that a deleted prefix announces. */
export const TREES = "tree/";

export interface Holder {
  readonly session: string;
  /** The key is attached to this lease id. */
  readonly lease: string;
}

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

const namesUnder = (prefix: string): NameRange => nameRangeOf(prefixRange(Buffer.from(prefix)));
const sizeOf = ({ key, value }: Entry): number => ENTRY_BYTES + key.length + lengthOf(value);
const storedEntry = ({ store }: View, name: string): Entry | undefined => store.get(KEYS + name) as Entry | undefined;
const hides = (sweep: Sweep, { key, era }: Entry): boolean => era < sweep.era && key.startsWith(sweep.prefix);

export function entryNamed(view: View, name: string): Entry | undefined {
  const entry = storedEntry(view, name);
  return entry === undefined || view.meta.sweeps.some((sweep) => hides(sweep, entry)) ? undefined : entry;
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

/** Returns the index of a key that does not exist. */
export function indexOfAbsence(view: View, key: string): number {
  const swept = lastSweepOver(view, (prefix) => key.startsWith(prefix));
  return Math.max(swept, indexOfTopic(view, KEYS + nameOfKey(key)));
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

/** A write that changes nothing keeps the entry's index. */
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

function remove(work: Work, name: string, entry: Entry, index: number): void {
  discard(work, name, entry);
  work.store.delete(KEYS + name);
  retire(work, KEYS + name, index);
}

export function deleteEntry(work: Work, entry: Entry): void {
  remove(work, nameOfKey(entry.key), entry, work.index);
  announce(work, KEYS + entry.key);
}

/** Removes entries while the slot's budget lasts, and returns what is left of the sweep. */
function advance(work: Work, sweep: Sweep, budget: string): Sweep | undefined {
  const spend = budgetOf(work.context, budget);
  for (const name of namesIn(work.store, KEYS, { ...namesUnder(sweep.prefix), from: sweep.from })) {
    if (!spend()) return { ...sweep, from: name };
    const entry = storedEntry(work, name) as Entry;
    if (hides(sweep, entry)) remove(work, name, entry, sweep.index);
  }
  return undefined;
}

function keepSweeps({ meta, context }: Work, sweeps: readonly Sweep[]): void {
  meta.sweeps = sweeps;
  if (sweeps.length > 0) context.schedule("sweep", context.time, { type: "sweep" });
}

export function deleteTree(work: Work, prefix: string): void {
  const range = namesUnder(prefix);
  if (namesIn(work.store, KEYS, range).next().done === true) return;
  announce(work, TREES + prefix);
  const rest = advance(work, { prefix, era: ++work.meta.era, index: work.index, from: range.from }, "deletions");
  if (rest === undefined) return;
  if (work.meta.sweeps.length >= SWEEPS_MAX)
    throw refusal("BUSY", `${SWEEPS_MAX} deleted prefixes are still being removed; try again later`);
  const length = work.meta.sweeps.reduce((sum, sweep) => sum + sweep.prefix.length, prefix.length);
  if (work.context.version > 1 && length > SWEEPS_LENGTH_MAX)
    throw refusal(
      "BUSY",
      `deleted prefixes of ${SWEEPS_LENGTH_MAX} characters are still being removed; try again later`,
    );
  keepSweeps(work, [...work.meta.sweeps, rest]);
}

export function continueSweeps(work: Work): void {
  const unfinished = work.meta.sweeps.flatMap((sweep) => advance(work, sweep, "sweeps") ?? []);
  keepSweeps(work, unfinished);
}

export function rotateSweeps({ store }: Context): void {
  const meta = metaOf(store);
  saveMeta(store, { ...meta, sweeps: [...meta.sweeps.slice(1), ...meta.sweeps.slice(0, 1)] });
}
