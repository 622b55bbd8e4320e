/** Turns the changes of a watch into the events of its responses. */
import type * as pb from "../protocol/messages.ts";
import { getRecord } from "../state-machine/records.ts";
import { refusal } from "../state-machine/refusals.ts";
import type { KeyChange } from "./changes.ts";
import type { HeldHistory } from "./held-history.ts";
import { keyValueOf, memoryOf, replacedBy } from "./history.ts";

/** A watch that asks for fragments gets responses of about this size. */
const FRAGMENT_BYTES: number = 1.5 * 2 ** 20;
/** The most memory for the events of one response. A larger revision comes in fragments, even if nobody asked. */
const EVENTS_BYTES_MAX: number = 8 << 20;

export interface EventOptions {
  readonly request: pb.WatchCreateRequest;
  /** The compaction bound when the watch began. It gets no older value, whether or not the sweep has run yet. */
  readonly compactRevision: number;
}

function writtenBy(history: HeldHistory, { kv, type, key, revision, id }: KeyChange): pb.KeyValue {
  if (kv !== undefined) return kv;
  if (type === "DELETE") return { key: Buffer.from(key, "latin1"), mod_revision: revision };
  return history.stateWith(revision).read(({ store }) => {
    const record = getRecord(store, id);
    if (record === undefined) throw refusal("COMPACTED");
    return keyValueOf(store, record);
  });
}

/**
 * Returns the events of one response, beginning with the change at `first`. It splits a revision only if it must.
 *
 * If the history is gone, a revision that has begun is finished without its previous values, which etcd also omits
 * after a compaction. No further one begins, so an empty result means that the watch is lost.
 */
export function eventsOf(
  history: HeldHistory,
  { request, compactRevision }: EventOptions,
  changes: readonly KeyChange[],
  first: number,
): pb.Event[] {
  const events: pb.Event[] = [];
  let room = request.fragment ? FRAGMENT_BYTES : EVENTS_BYTES_MAX;
  for (let index = first; index < changes.length; index++) {
    const change = changes[index] as KeyChange;
    const { revision } = change;
    if (revision < history.oldest && revision !== changes[index - 1]?.revision) break;
    const kv = writtenBy(history, change);
    const wantsPrevious = request.prev_kv && revision > compactRevision;
    const prev_kv = wantsPrevious
      ? history.stateWith(revision - 1).read(({ store }) => replacedBy(store, change))
      : undefined;
    room -= memoryOf(kv) + memoryOf(prev_kv);
    if (room < 0 && index > first) {
      const whole = events.filter((event) => event.kv?.mod_revision !== revision);
      return whole.length > 0 ? whole : events;
    }
    events.push({ type: change.type, kv, prev_kv });
  }
  return events;
}
