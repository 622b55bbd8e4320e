/** Presents the stored history as the changes that the watch hub distributes. */
import { WatchHub, type Change, type ChangeBatch } from "@narses/coordination/gateway";
import { namesIn, textOf } from "@narses/coordination/machine";
import { NarsesError, type Logger, type OrderedReader } from "narses";
import type * as pb from "../protocol/messages.ts";
import { marksOf, mayStillDelete, nextUnfinished } from "../state-machine/marks.ts";
import { metaOf, recordedRevision } from "../state-machine/meta.ts";
import {
  keyIn,
  recordId,
  recordOf,
  RECORDS,
  revisionOf,
  sizeOf,
  stepOf,
  type RecordId,
} from "../state-machine/records.ts";
import type { Backend } from "./backend.ts";
import { keyValueOf } from "./history.ts";

/** A batch of changes for watchers ends with the revision that takes it past this size. */
const BATCH_BYTES_MAX: number = 256 << 10;
/** A larger revision is read in parts of this size. */
const PART_BYTES: number = 2 * BATCH_BYTES_MAX;
/**
 * A batch keeps this many bytes of its puts in memory, so that a watch can finish a revision without the history. That
 * is more than one request holds. Only puts with `ignore_value` can write more.
 */
const KEPT_PUT_BYTES: number = 8 << 20;
/** A partly read revision is forgotten if no stream has asked for it for this long. */
const PARTIAL_MS = 60_000;

export interface KeyChange extends Change {
  readonly step: string;
  readonly type: NonNullable<pb.Event["type"]>;
  readonly id: RecordId;
  /** Undefined for a deletion, and for a put whose record the reader must fetch. */
  readonly kv: pb.KeyValue | undefined;
  readonly previous: RecordId | null;
}

const compareText = (a: string, b: string): number => Number(a > b) - Number(a < b);

/** Long keys with a common beginning are deleted in the order of their hashes, but watchers expect byte order. */
const inOrder = (changes: KeyChange[]): KeyChange[] =>
  changes.toSorted((a, b) => compareText(a.step, b.step) || compareText(a.key, b.key));

const keptBytesOf = (changes: readonly KeyChange[]): number =>
  changes.reduce((sum, { kv }) => sum + (kv?.value?.length ?? 0), 0);

/** Reads further changes from the revision `first` on into `changes`. Returns undefined if it must be called again. */
function readOn(store: OrderedReader, first: number, changes: KeyChange[]): ChangeBatch<KeyChange> | undefined {
  const meta = metaOf(store);
  // An unfinished revision is a batch of its own.
  const newest = Math.min(recordedRevision(meta), Math.max(first, nextUnfinished(store, meta, first) - 1));
  const last = changes.at(-1);
  const from = last === undefined ? recordId(first) : `${last.id}0`;
  let bytes = 0;
  let keepsPuts: boolean | undefined;
  for (const id of namesIn(store, RECORDS, { from, to: recordId(newest + 1) })) {
    const revision = revisionOf(id);
    if ((last !== undefined || bytes > BATCH_BYTES_MAX) && revision !== changes.at(-1)?.revision)
      return { changes: inOrder(changes), through: revision - 1 };
    if (bytes > PART_BYTES) return undefined;
    const record = recordOf(store, { id });
    const type = record.value === null ? "DELETE" : "PUT";
    if (type === "PUT") keepsPuts ??= keptBytesOf(changes) < KEPT_PUT_BYTES;
    const kv = type === "PUT" && keepsPuts === true ? keyValueOf(store, record) : undefined;
    const key = textOf(kv?.key ?? keyIn(store, record));
    changes.push({ revision, step: stepOf(id), id, key, type, kv, previous: record.previous });
    bytes += sizeOf(record);
  }
  return { changes: inOrder(changes), through: newest };
}

interface PartlyRead {
  readonly changes: KeyChange[];
  readonly askedAtMs: number;
  readonly marks: ReturnType<typeof marksOf>;
}

/** Returns a hub that follows the backend's mirror. */
export function openHub({ mirror, history }: Backend, logger: Logger): WatchHub<KeyChange> {
  const bounds = (): { oldest: number; newest: number } | undefined => {
    try {
      const meta = mirror.read(({ store }) => metaOf(store));
      return meta.importing === null ? { oldest: history.oldest, newest: recordedRevision(meta) } : undefined;
    } catch (error) {
      // The mirror is installing a snapshot, or it has stopped and the gateway ends.
      if (error instanceof NarsesError) return undefined;
      throw error;
    }
  };
  const partial = new Map<number, PartlyRead>();
  let lastUnfinished = -1;
  const marksAt = (revision: number): PartlyRead["marks"] => mirror.read(({ store }) => marksOf(store, revision));
  const changesFrom = (first: number): ChangeBatch<KeyChange> => {
    const askedAtMs = performance.now();
    const marks = marksAt(first);
    const begun = partial.get(first);
    // The job of a range may have added records before those that were read, which matters once its mark is gone.
    const changes = begun !== undefined && begun.marks === marks ? begun.changes : [];
    for (const [from, old] of partial)
      if (from === first || askedAtMs - old.askedAtMs > PARTIAL_MS) partial.delete(from);
    const batch = history.stateWith(first).read(({ store }) => readOn(store, first, changes));
    if (batch === undefined || marks !== undefined) partial.set(first, { changes, askedAtMs, marks });
    if (batch === undefined) return { changes: [], through: first - 1 };
    if (marks === undefined) return batch;
    // The streams share the last unfinished revision. Keeping them all would take memory without a bound.
    if (lastUnfinished !== first) partial.delete(lastUnfinished);
    lastUnfinished = first;
    return { ...batch, lacks: (range) => mirror.read(({ store }) => mayStillDelete(store, first, range)) };
  };
  const isUnfinished = (revision: number): boolean => marksAt(revision) !== undefined;
  const hub = new WatchHub<KeyChange>({ bounds, changesFrom, isUnfinished }, (error) =>
    logger.error({}, `the gateway could not serve a watch: ${(error as Error).message}`),
  );
  mirror.onBlock(() => hub.notify());
  mirror.onReset(() => hub.notify());
  return hub;
}
