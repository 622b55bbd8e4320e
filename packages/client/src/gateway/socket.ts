/**
 * Carries all streams of a client over one WebSocket, which does not count among a browser's six connections.
 * The manual's page "The gateway's WebSocket" describes the messages.
 */
import { onAbort } from "../support/abort.ts";
import { SILENCE_MS, type Attempt } from "./attempt.ts";

export const SOCKET_PATH = "/streams";
/** The most streams that a client opens on its WebSocket. It opens further ones over HTTP. */
export const SOCKET_STREAMS_MAX = 8;
const GREETING_MS = 5_000;
/** A gateway waits for confirmations, so only a faulty one has this many pieces of one stream under way. */
const UNREAD_PIECES = 1_024;

/** The part of the platform's WebSocket that is used here. */
interface Platform {
  binaryType: string;
  onmessage: (event: { readonly data: string | ArrayBuffer }) => void;
  onclose: () => void;
  onerror: () => void;
  send(text: string): void;
  close(): void;
}

/** A piece of a stream, its refusal, or its end. */
type Arrival = Uint8Array | { readonly status?: number };

export interface SocketStream {
  readonly chunks: AsyncIterable<Uint8Array>;
  /** Changes the questions of a live stream. */
  readonly change: (change: object) => void;
}

interface Inbox {
  readonly arrivals: Arrival[];
  wake?: () => void;
}

/** Returns the address with the scheme ws or wss. A page may name its gateway by a relative path. */
function socketAddress(address: string): string {
  const { location } = globalThis as { location?: { href: string } };
  return new URL(address, location?.href).href.replace(/^http/, "ws");
}

export class Socket {
  readonly #platform: Platform;
  readonly #inboxes = new Map<number, Inbox>();
  readonly #greeting: Promise<boolean>;
  #greeted: (isGreeted: boolean) => void = () => undefined;
  #lastId = 0;
  isClosed = false;

  /** @throws if the platform has no WebSocket, or forbids this one. */
  constructor(address: string) {
    const { WebSocket } = globalThis as unknown as { WebSocket: new (address: string) => Platform };
    this.#platform = new WebSocket(socketAddress(address));
    this.#platform.binaryType = "arraybuffer";
    this.#platform.onmessage = ({ data }) => this.#receive(data);
    this.#platform.onclose = this.#platform.onerror = () => this.close();
    const timer = setTimeout(() => this.close(), GREETING_MS);
    this.#greeting = new Promise<boolean>((resolve) => (this.#greeted = resolve)).finally(() => clearTimeout(timer));
  }

  get isFull(): boolean {
    return this.#inboxes.size >= SOCKET_STREAMS_MAX;
  }

  /** Resolves when the stream has begun, or with undefined if the socket does not open. The attempt's end ends it. */
  async open(attempt: Attempt, path: string, body: unknown): Promise<SocketStream | undefined> {
    attempt.signal.throwIfAborted();
    const id = ++this.#lastId;
    const inbox: Inbox = { arrivals: [] };
    this.#inboxes.set(id, inbox);
    let isAsked = false;
    onAbort(attempt.signal, () => {
      this.#inboxes.delete(id);
      if (this.#inboxes.size === 0) this.close();
      else if (isAsked) this.#send({ type: "end", id });
    });
    if (!(await attempt.hear(this.#greeting, SILENCE_MS))) return undefined;
    const token = await attempt.tokenFor(path);
    attempt.signal.throwIfAborted();
    isAsked = true;
    this.#send({ type: "open", id, path, body, token });
    const first = await this.#next(attempt, inbox);
    if (!(first instanceof Uint8Array))
      throw first.status === undefined
        ? attempt.lost("has closed the connection")
        : attempt.refused(path, first.status, first);
    return {
      chunks: this.#chunks(attempt, id, inbox, first),
      change: (change) => this.#send({ type: "change", id, ...change }),
    };
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.#greeted(false);
    this.#platform.close();
    for (const id of this.#inboxes.keys()) this.#deliver(id, {});
  }

  /** The gateway sends nothing new until each piece is confirmed, because a browser would queue without limit. */
  async *#chunks(attempt: Attempt, id: number, inbox: Inbox, first: Arrival): AsyncGenerator<Uint8Array> {
    for (let arrival = first; arrival instanceof Uint8Array; arrival = await this.#next(attempt, inbox)) {
      yield arrival;
      this.#send({ type: "read", id });
    }
  }

  async #next(attempt: Attempt, inbox: Inbox): Promise<Arrival> {
    try {
      if (inbox.arrivals.length === 0) await attempt.hear(new Promise<void>((wake) => (inbox.wake = wake)), SILENCE_MS);
    } catch (error) {
      // One silent stream shows that the connection is dead. A new stream must not wait on it again.
      if (attempt.hasMetSilence) this.close();
      throw error;
    }
    return inbox.arrivals.shift() ?? {};
  }

  #send(message: object): void {
    if (!this.isClosed) this.#platform.send(JSON.stringify(message));
  }

  #receive(data: string | ArrayBuffer): void {
    this.#greeted(true);
    try {
      if (typeof data !== "string") return this.#deliver(new DataView(data).getUint32(0), new Uint8Array(data, 4));
      const message = JSON.parse(data) as { readonly id: number; readonly status?: number };
      this.#deliver(message.id, message);
    } catch {
      this.close();
    }
  }

  #deliver(id: number, arrival: Arrival): void {
    const inbox = this.#inboxes.get(id);
    if (inbox === undefined) return;
    if (inbox.arrivals.push(arrival) > UNREAD_PIECES) this.close();
    inbox.wake?.();
  }
}
