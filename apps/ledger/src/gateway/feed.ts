/**
 * The live feed of server-sent events. A slow listener misses intermediate states but always gets the latest one.
 * Nothing is queued for it, so it costs no memory.
 */
import type { SSEStreamingApi } from "hono/streaming";
import { HttpError } from "@narses/cli";

/** The maximum number of concurrent listeners. A further one is refused, unless another address has more. */
export const LISTENERS_MAX = 100;
/** The pause between two rounds of events to one listener. */
const PACE_MS = 200;
/** The keep-alive interval of an idle feed. Proxies close silent connections, and the explorer gives them up. */
const ALIVE_MS = 5_000;

/** Produces the data of an event for one listener, or undefined if there is nothing new for that listener. */
export type EventProducer = () => unknown;

interface Listener {
  readonly address: string;
  readonly news: Set<string>;
  readonly drop: () => void;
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

  /**
   * If the feed is full, the address with the most listeners loses its newest, so that it cannot keep the others out.
   * @throws HttpError if this address has its share already.
   */
  makeRoomFor(address: string): void {
    if (this.#listeners.size < LISTENERS_MAX) return;
    const from = (wanted: string): readonly Listener[] =>
      [...this.#listeners].filter((each) => each.address === wanted);
    const most = [...this.#listeners].map((each) => from(each.address)).reduce((a, b) => (b.length > a.length ? b : a));
    const newest = most.at(-1);
    if (newest === undefined || most.length < from(address).length + 2) {
      const message = `the feed has reached its limit of ${LISTENERS_MAX} listeners; try again later`;
      throw new HttpError(503, "TOO_MANY_LISTENERS", message);
    }
    this.#listeners.delete(newest);
    newest.drop();
  }

  /** Sends every event once and then sends updates, until the listener disconnects or the feed is closed. */
  async serve(
    stream: SSEStreamingApi,
    producers: Readonly<Record<string, EventProducer>>,
    peer: Pick<Listener, "address" | "drop">,
  ): Promise<void> {
    const listener: Listener = { ...peer, news: new Set(Object.keys(producers)), wake: () => undefined };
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
