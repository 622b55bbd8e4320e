/**
 * The live feed of server-sent events. A slow listener misses intermediate states but always gets the latest one.
 * Nothing is queued for it, so it costs no memory.
 */
import type { SSEStreamingApi } from "hono/streaming";
import { HttpError } from "narses/cli";

/** The maximum number of concurrent listeners. Further listeners are refused. */
export const LISTENERS_MAX = 100;
/** The pause between two rounds of events to one listener. */
const PACE_MS = 200;
/** The keep-alive interval of an idle feed. Proxies close silent connections. */
const ALIVE_MS = 15_000;

/** Produces the data of an event for one listener, or undefined if there is nothing new for that listener. */
export type EventProducer = () => unknown;

interface Listener {
  readonly news: Set<string>;
  wake: () => void;
}

export class Feed {
  readonly #listeners = new Set<Listener>();
  #closed = false;

  get watched(): boolean {
    return this.#listeners.size > 0;
  }

  /** Notifies all listeners that this event has new data. */
  notify(event: string): void {
    for (const listener of this.#listeners) {
      listener.news.add(event);
      listener.wake();
    }
  }

  /** @throws HttpError when there are too many listeners. */
  requireCapacity(): void {
    if (this.#listeners.size >= LISTENERS_MAX)
      throw new HttpError(
        503,
        "TOO_MANY_LISTENERS",
        `the feed has reached its limit of ${LISTENERS_MAX} listeners; try again later`,
      );
  }

  /** Sends every event once and then sends updates, until the listener disconnects or the feed is closed. */
  async serve(stream: SSEStreamingApi, producers: Readonly<Record<string, EventProducer>>): Promise<void> {
    const listener: Listener = { news: new Set(Object.keys(producers)), wake: () => undefined };
    this.#listeners.add(listener);
    stream.onAbort(() => listener.wake());
    try {
      while (!this.#closed && !stream.aborted && !stream.closed) {
        const news = [...listener.news];
        listener.news.clear();
        for (const event of news) {
          const data = producers[event]?.();
          if (data !== undefined) await stream.writeSSE({ event, data: JSON.stringify(data) });
        }
        if (news.length === 0) await stream.write(": alive\n\n");
        else await stream.sleep(PACE_MS);
        if (listener.news.size === 0) await this.#untilNews(listener, stream);
      }
    } finally {
      this.#listeners.delete(listener);
    }
  }

  close(): void {
    this.#closed = true;
    for (const listener of this.#listeners) listener.wake();
  }

  #untilNews(listener: Listener, stream: SSEStreamingApi): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, ALIVE_MS);
      listener.wake = () => {
        clearTimeout(timer);
        resolve();
      };
      if (this.#closed || stream.aborted) listener.wake();
    });
  }
}
