/** Opens the streams of a client: on its WebSocket, or over HTTP where no WebSocket can be opened. */
import { systemTimers } from "../support/timers.ts";
import { Attempt, isTransient, SILENCE_MS } from "./attempt.ts";
import { addressOf, type Gateways } from "./gateways.ts";
import { chunksOf, respond } from "./requests.ts";
import { serverSentEvents, type Fields } from "./server-sent-events.ts";
import { Socket, SOCKET_PATH } from "./socket.ts";
import { mayHoldStream } from "./tab.ts";

/** A gateway whose WebSocket did not open is asked over HTTP for this long. */
const WITHOUT_SOCKET_MS = 300_000;
/** A proxy may cut every stream after some time. Only one that ends sooner than this shows a failure. */
const HEALTHY_MS = 2_000;
const CLOSED_HERE = Symbol("closed here");

export interface Stream {
  /** Ends if the stream should simply be opened again. @throws NarsesError NOT_CONNECTED if it has failed. */
  readonly events: AsyncGenerator<Fields>;
  /** Only a stream of the WebSocket has this. */
  readonly change?: ((change: object) => void) | undefined;
  /** Is aborted when the stream has ended. */
  readonly signal: AbortSignal;
  /** Ends `events`. With an error, they throw it. */
  readonly close: (error?: unknown) => void;
}

async function* eventsOf(attempt: Attempt, chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Fields> {
  const openedMs = systemTimers.now();
  let isHeard = false;
  try {
    for await (const fields of serverSentEvents(chunks)) {
      isHeard = true;
      yield fields;
      attempt.signal.throwIfAborted();
    }
    if (!isHeard || systemTimers.now() - openedMs < HEALTHY_MS) throw attempt.lost("has ended the stream");
  } catch (error) {
    if (error !== CLOSED_HERE) throw error;
  } finally {
    attempt.end();
  }
}

const streamOf = (attempt: Attempt, chunks: AsyncIterable<Uint8Array>, change?: Stream["change"]): Stream => ({
  events: eventsOf(attempt, chunks),
  change,
  signal: attempt.signal,
  close: (error = CLOSED_HERE) => attempt.end(error),
});

async function overHttp(attempt: Attempt, path: string, body: unknown): Promise<Stream> {
  return streamOf(attempt, chunksOf(attempt, await respond(attempt, path, body, SILENCE_MS)));
}

export class Streams {
  readonly #gateways: Gateways;
  readonly #sockets = new Map<string, Socket>();
  /** Until when each gateway is asked without a WebSocket. */
  readonly #withoutSocket = new Map<string, number>();
  /** Until when no WebSocket is opened to each gateway just for bundles. */
  readonly #withoutBundles = new Map<string, number>();

  constructor(gateways: Gateways) {
    this.#gateways = gateways;
  }

  /** Opens a stream to stay. Returns undefined if this tab may hold none now, and must poll. */
  async open(path: string, body: unknown, signal: AbortSignal): Promise<Stream | undefined> {
    return (
      (await this.#attempt(signal, (attempt) => this.#overSocket(attempt, path, body))) ??
      this.#attempt(signal, (attempt) => this.#heldOverHttp(attempt, path, body))
    );
  }

  /** Opens a stream that the caller closes after its first event. */
  openBriefly(path: string, body: unknown, signal: AbortSignal): Promise<Stream> {
    return this.#attempt(signal, (attempt) => overHttp(attempt, path, body));
  }

  /** Returns the socket to a gateway if it can carry a bundle now. With `mayOpen`, one is opened for later bundles. */
  socketForBundles(url: string, mayOpen: boolean): Socket | undefined {
    const known = this.#sockets.get(url);
    if (known?.keepForBundles() === true) return known;
    if (!mayOpen || known?.isClosed === false || systemTimers.now() < (this.#withoutBundles.get(url) ?? 0))
      return undefined;
    const socket = this.#socketTo(url);
    socket?.keepForBundles();
    void socket?.greeting.then(() => {
      if (!socket.takesBundles) this.#withoutBundles.set(url, systemTimers.now() + WITHOUT_SOCKET_MS);
    });
    return undefined;
  }

  close(): void {
    for (const socket of this.#sockets.values()) socket.close();
  }

  #socketTo(url: string): Socket | undefined {
    if (systemTimers.now() < (this.#withoutSocket.get(url) ?? 0)) return undefined;
    try {
      if (this.#sockets.get(url)?.isClosed !== false) this.#sockets.set(url, new Socket(addressOf(url, SOCKET_PATH)));
      return this.#sockets.get(url);
    } catch {
      return undefined;
    }
  }

  #attempt<T extends Stream | undefined>(signal: AbortSignal, open: (attempt: Attempt) => Promise<T>): Promise<T> {
    return Attempt.withProofOrToken(this.#gateways, signal, async (attempt) => {
      let stream: T | undefined;
      try {
        return (stream = await open(attempt));
      } catch (error) {
        // HTTP fails too, so the gateway itself may have been the reason why no WebSocket opened.
        if (isTransient(error)) this.#withoutSocket.delete(attempt.url);
        throw error;
      } finally {
        if (stream === undefined) attempt.end();
      }
    });
  }

  async #overSocket(attempt: Attempt, path: string, body: unknown): Promise<Stream | undefined> {
    const { url } = attempt;
    const socket = this.#socketTo(url);
    if (socket === undefined || socket.isFull) return undefined;
    const opened = await socket.open(attempt, path, body);
    if (opened !== undefined) return streamOf(attempt, opened.chunks, opened.change);
    this.#withoutSocket.set(url, systemTimers.now() + WITHOUT_SOCKET_MS);
    return undefined;
  }

  async #heldOverHttp(attempt: Attempt, path: string, body: unknown): Promise<Stream | undefined> {
    try {
      return (await mayHoldStream(attempt, () => attempt.end(CLOSED_HERE)))
        ? await overHttp(attempt, path, body)
        : undefined;
    } catch (error) {
      if (error === CLOSED_HERE) return undefined;
      throw error;
    }
  }
}
