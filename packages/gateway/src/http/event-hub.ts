/**
 * Shares one subscription among all listeners of a gateway. It keeps the latest events in memory, and reads older ones
 * from the replicas one page at a time. A listener is only a cursor, so one that stops reading holds at most a page.
 */
import { cursorText, systemTimers, type AppClient, type EventCursor, type SubscribedEvent } from "@narses/client";
import { Signal } from "@narses/client/internal";
import { toJson } from "./exact-json.ts";

/** The length of the latest events that a gateway keeps in memory. It reads older events from the replicas. */
export const GATEWAY_RECENT_EVENTS_LENGTH_MAX: number = 8 << 20;
/** A page of events ends with the event that takes it past this length. */
const PAGE_LENGTH = 256 << 10;
/** The most listeners that read older events at the same time. The others wait for their turn. */
const CATCH_UPS_MAX = 8;

/** Server-sent events as text, and the position after them. */
export interface Page extends EventCursor {
  readonly text: string;
}

const isAfter = (a: EventCursor, b: EventCursor): boolean => a.seq > b.seq || (a.seq === b.seq && a.index > b.index);

/** Returns an event as the gateway and `narses events` print it. */
export function eventDocument({ seq, index, time, client, event }: SubscribedEvent): object {
  return { id: cursorText({ seq, index }), seq, index, time, client: client ?? null, event };
}

function pageOf(event: SubscribedEvent): Page {
  const { seq, index } = event;
  return { seq, index, text: `id: ${cursorText(event)}\ndata: ${toJson(eventDocument(event))}\n\n` };
}

export class EventHub {
  readonly #client: AppClient;
  readonly #changed = new Signal(systemTimers);
  readonly #stop = new AbortController();
  /** Every known event after `#floor`, oldest first. */
  #recent: Page[] = [];
  #length = 0;
  #floor: EventCursor = { seq: 0, index: Infinity };
  #catchUps = 0;
  /** Resolves when the shared subscription has begun. */
  readonly ready: Promise<void>;
  /** Why the hub has stopped, if it has. */
  failure: Error | undefined;

  constructor(client: AppClient) {
    this.#client = client;
    const subscribed = client.subscribe({ signal: this.#stop.signal });
    this.ready = subscribed.then(({ position }) => void (this.#floor = { seq: position, index: Infinity }));
    this.ready
      .then(async () => {
        for await (const event of await subscribed) this.#keep(pageOf(event));
      })
      .then(
        () => this.close(),
        (error: unknown) => this.close(error as Error),
      );
  }

  /** The position after the latest known event. */
  get end(): EventCursor {
    const { seq, index } = this.#recent.at(-1) ?? this.#floor;
    return { seq, index };
  }

  /**
   * Returns the next events after the cursor. The page is empty if none came within `waitMs`.
   * @throws NarsesError UNAVAILABLE if the replicas have pruned them, and the reason for which the hub has stopped.
   */
  async read(after: EventCursor, waitMs: number): Promise<Page> {
    if (this.failure !== undefined) throw this.failure;
    if (isAfter(this.#floor, after) && this.#catchUps < CATCH_UPS_MAX) return this.#older(after, waitMs);
    const first = this.#recent.findLastIndex((event) => !isAfter(event, after)) + 1;
    let page: Page = { ...after, text: "" };
    if (isAfter(this.#floor, after) || first === this.#recent.length) {
      await this.#changed.wait(waitMs);
      return page;
    }
    for (let i = first; page.text.length < PAGE_LENGTH; i++) {
      const event = this.#recent[i];
      if (event === undefined) break;
      page = { ...event, text: page.text + event.text };
    }
    return page;
  }

  close(reason: Error = new Error("the connection to the cluster was closed")): void {
    this.failure ??= reason;
    this.#stop.abort(reason);
    this.#changed.notify();
  }

  #keep(event: Page): void {
    this.#recent.push(event);
    this.#length += event.text.length;
    if (this.#length > GATEWAY_RECENT_EVENTS_LENGTH_MAX) this.#dropOlderHalf();
    this.#changed.notify();
  }

  #dropOlderHalf(): void {
    for (const { seq, index, text } of this.#recent.splice(0, Math.ceil(this.#recent.length / 2))) {
      this.#length -= text.length;
      this.#floor = { seq, index };
    }
  }

  async #older(after: EventCursor, waitMs: number): Promise<Page> {
    const to = this.#floor.seq;
    let page: Page = { ...after, text: "" };
    this.#catchUps++;
    const timeout = AbortSignal.timeout(waitMs);
    const events = await this.#client.subscribe({ after, to, signal: timeout }).catch((error: unknown) => {
      this.#catchUps--;
      throw error;
    });
    try {
      for await (const event of events) {
        const next = pageOf(event);
        page = { ...next, text: page.text + next.text };
        if (page.text.length >= PAGE_LENGTH) return page;
      }
    } catch (error) {
      if (!timeout.aborted && page.text === "") throw error;
    } finally {
      this.#catchUps--;
      this.#changed.notify();
    }
    const passed = { seq: Math.min(to, events.position), index: Infinity };
    return isAfter(passed, page) ? { ...passed, text: page.text } : page;
  }
}
