/**
 * Serves the control call `events`. An answer lists the slots in a range that emitted events, with a digest for each
 * slot and, on request, the events themselves.
 *
 * A single replica's answer proves nothing, so clients accept only what f + 1 replicas report identically. Older slots
 * are read from their blocks, so a subscriber can resume where it stopped.
 */
import { encodePayload, eventsOf } from "@narses/wire";
import { HELD_ENTRY_BYTES, ownBytes, seqNum, type Block, type BlockStore, type Hasher } from "@narses/core";
import {
  EVENT_SLOTS_PER_ANSWER_MAX,
  EVENT_WAITS_MAX,
  EVENTS_BYTES_PER_ANSWER_MAX,
  EVENTS_REMEMBERED_BYTES_MAX,
} from "../limits.ts";
import type { Scheduler, Timer } from "../base/scheduler.ts";

export interface EventsOptions {
  readonly blocks: Pick<BlockStore, "get">;
  readonly hasher: Hasher;
  readonly scheduler: Scheduler;
  /** Returns the last executed slot. */
  readonly head: () => number;
  /** Returns the error that explains why this replica does not have a block. */
  readonly missing: (seq: number) => Error;
}

export interface EventsQuestion {
  /** Asks for the slots above this one. If undefined, the answer reports only the last executed slot. */
  readonly after?: number | undefined;
  /** If true, the answer includes the events and not only their digests. */
  readonly full: boolean;
  /** Milliseconds to wait for events when there are none yet. */
  readonly waitMs: number;
}

export interface EventsAnswer {
  /** The last slot that the answer covers. A slot above `after` and up to this one that is not listed had no events. */
  readonly through: number;
  readonly slots: readonly SlotDigest[];
}

export interface SlotDigest {
  readonly seq: number;
  /** SHA-256 of `events`. */
  readonly digest: Uint8Array;
  /** See {@link encodeSlotEvents}. */
  readonly events?: Uint8Array;
}

export interface Events {
  executed(block: Block): void;
  /** Discards the cached events after the state was replaced, because the earlier execution may have been wrong. */
  reset(): void;
  read(question: EventsQuestion): Promise<EventsAnswer>;
}

/**
 * Encodes the events of a block in order, or returns undefined if there are none. Timers run first in a slot, so their
 * events come first.
 *
 * The layout is msgpack `[time, [[client, rid, event], …]]`. Each `event` is a byte string that holds the event as it
 * was emitted. A timer's event has client null and rid 0.
 */
export function encodeSlotEvents({ header, batch, results }: Block): Uint8Array | undefined {
  const bundles = batch?.bundles ?? [];
  const entries: (readonly [string | null, number, Uint8Array])[] = [];
  for (const result of results[bundles.length] ?? [])
    for (const event of eventsOf(result)) entries.push([null, 0, event]);
  bundles.forEach(({ client, ridFirst }, i) => {
    results[i]?.forEach((result, j) => {
      for (const event of eventsOf(result)) entries.push([client, ridFirst + j, event]);
    });
  });
  return entries.length === 0 ? undefined : encodePayload([header.timestampMs, entries]);
}

export function createEvents(options: EventsOptions): Events {
  return new SlotEvents(options);
}

interface Remembered {
  readonly seq: number;
  readonly events: Uint8Array;
}

class SlotEvents implements Events {
  readonly #options: EventsOptions;
  /** Every slot above `#floor` that had events, in ascending order. */
  #recent: Remembered[] = [];
  #bytes = 0;
  #floor: number;
  readonly #waiting = new Set<() => void>();

  constructor(options: EventsOptions) {
    this.#options = options;
    this.#floor = options.head();
  }

  executed(block: Block): void {
    const events = encodeSlotEvents(block);
    if (events === undefined) return;
    this.#recent.push({ seq: block.header.seq, events: ownBytes(events) });
    this.#bytes += HELD_ENTRY_BYTES + events.length;
    while (this.#bytes > EVENTS_REMEMBERED_BYTES_MAX && this.#recent.length > 1) this.#forgetOldest();
    for (const done of [...this.#waiting]) done();
  }

  #forgetOldest(): void {
    const oldest = this.#recent.shift();
    if (oldest === undefined) return;
    this.#bytes -= HELD_ENTRY_BYTES + oldest.events.length;
    this.#floor = oldest.seq;
  }

  reset(): void {
    this.#recent = [];
    this.#bytes = 0;
    this.#floor = this.#options.head();
  }

  async read({ after, full, waitMs }: EventsQuestion): Promise<EventsAnswer> {
    const { head } = this.#options;
    if (after === undefined) return { through: head(), slots: [] };
    const found = await this.#collect(after, full);
    if (found.slots.length > 0 || found.through < head() || waitMs === 0 || this.#waiting.size >= EVENT_WAITS_MAX)
      return found;
    await this.#wait(waitMs);
    return this.#collect(after, full);
  }

  /** Collects the slots above `after`, until it reaches the last executed slot or the answer is full. */
  async #collect(after: number, full: boolean): Promise<EventsAnswer> {
    const slots: SlotDigest[] = [];
    let bytes = 0;
    const add = ({ seq, events }: Remembered): void => {
      bytes += events.length;
      slots.push({ seq, digest: this.#options.hasher.sha256(events), ...(full && { events }) });
    };
    const isFull = (): boolean => slots.length >= EVENT_SLOTS_PER_ANSWER_MAX || bytes >= EVENTS_BYTES_PER_ANSWER_MAX;
    let through = after;
    for (let looked = 0; through < Math.min(this.#floor, this.#options.head()); looked++) {
      if (looked >= EVENT_SLOTS_PER_ANSWER_MAX || isFull()) return { through, slots };
      const events = await this.#stored(through + 1);
      through++;
      if (events !== undefined) add({ seq: through, events });
    }
    for (let i = this.#firstAbove(through); i < this.#recent.length; i++) {
      if (isFull()) return { through, slots };
      const known = this.#recent[i] as Remembered; // The index is within bounds.
      add(known);
      through = known.seq;
    }
    return { through: Math.max(through, this.#options.head()), slots };
  }

  #firstAbove(seq: number): number {
    let from = 0;
    let to = this.#recent.length;
    while (from < to) {
      const middle = (from + to) >>> 1;
      if ((this.#recent[middle]?.seq ?? 0) <= seq) from = middle + 1;
      else to = middle;
    }
    return from;
  }

  async #stored(seq: number): Promise<Uint8Array | undefined> {
    const block = await this.#options.blocks.get(seqNum(seq));
    if (block === undefined) throw this.#options.missing(seq);
    return encodeSlotEvents(block);
  }

  #wait(ms: number): Promise<void> {
    return new Promise((resolve) => {
      let timer: Timer | undefined = undefined;
      const done = (): void => {
        this.#waiting.delete(done);
        timer?.stop();
        resolve();
      };
      this.#waiting.add(done);
      timer = this.#options.scheduler.after(ms, done);
    });
  }
}
