/**
 * Carries a client's streams and bundles over one WebSocket, which does not count among a browser's six connections.
 * The manual's page "The gateway's WebSocket" describes the messages.
 */
import { onAbort } from "../support/abort.ts";
import { SILENCE_MS, type Attempt } from "./attempt.ts";
import { encodeBundleMessage, type BundleMessage } from "./bundle-message.ts";

export const SOCKET_PATH = "/streams";
/** The most streams that a client opens on its WebSocket. It opens further ones over HTTP. */
export const SOCKET_STREAMS_MAX = 8;
const GREETING_MS = 5_000;
/** A gateway waits for confirmations, so only a faulty one has this many pieces of one stream under way. */
const UNREAD_PIECES = 1_024;

/** A gateway closes an idle socket after 30 s. One that has been quiet nearly as long may be dead, and gets no bundle. */
const QUIET_MS_MAX = 25_000;
/** Node has these methods. With them, a socket that only waits for further bundles does not keep the program alive. */
const REF = Symbol.for("nodejs.ref");
const UNREF = Symbol.for("nodejs.unref");

/** The part of the platform's WebSocket that is used here. */
interface Platform {
  binaryType: string;
  onmessage: (event: { readonly data: string | ArrayBuffer }) => void;
  onclose: () => void;
  onerror: () => void;
  send(message: string | Uint8Array): void;
  close(): void;
  [REF]?(): void;
  [UNREF]?(): void;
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
  /** What receives the answer to each bundle that is under way. */
  readonly #awaited = new Map<number, (receipt: Uint8Array | undefined) => void>();
  /** Resolves with whether the socket has opened. */
  readonly greeting: Promise<boolean>;
  #greeted: (isGreeted: boolean) => void = () => undefined;
  #lastId = 0;
  #heardAtMs = Date.now();
  #isKept = false;
  /** Whether the gateway has offered to take bundles in its greeting. */
  takesBundles = false;
  isClosed = false;

  /** @throws if the platform has no WebSocket, or forbids this one. */
  constructor(address: string) {
    const { WebSocket } = globalThis as unknown as { WebSocket: new (address: string) => Platform };
    this.#platform = new WebSocket(socketAddress(address));
    this.#platform.binaryType = "arraybuffer";
    this.#platform.onmessage = ({ data }) => this.#receive(data);
    this.#platform.onclose = this.#platform.onerror = () => this.close();
    const timer = setTimeout(() => this.close(), GREETING_MS);
    this.greeting = new Promise<boolean>((resolve) => (this.#greeted = resolve)).finally(() => clearTimeout(timer));
  }

  get isFull(): boolean {
    return this.#inboxes.size >= SOCKET_STREAMS_MAX;
  }

  /** Keeps the socket open for bundles, also without streams. Returns whether it can carry one now. */
  keepForBundles(): boolean {
    this.#isKept = true;
    if (this.#inboxes.size === 0 && Date.now() - this.#heardAtMs > QUIET_MS_MAX) this.close();
    return this.takesBundles && !this.isClosed;
  }

  /**
   * Sends a bundle. `answer` is called once, with the receipt, or with undefined after any failure. The returned function
   * stops the wait.
   */
  forward(message: Omit<BundleMessage, "id">, answer: (receipt: Uint8Array | undefined) => void): () => void {
    const id = ++this.#lastId;
    this.#awaited.set(id, answer);
    this.#platform.send(encodeBundleMessage({ ...message, id }));
    return () => {
      // The socket may be dead. Its streams would notice that themselves.
      if (this.#awaited.delete(id) && this.#inboxes.size === 0) this.close();
    };
  }

  /** Resolves when the stream has begun, or with undefined if the socket does not open. The attempt's end ends it. */
  async open(attempt: Attempt, path: string, body: unknown): Promise<SocketStream | undefined> {
    attempt.signal.throwIfAborted();
    const id = ++this.#lastId;
    const inbox: Inbox = { arrivals: [] };
    this.#inboxes.set(id, inbox);
    this.#platform[REF]?.();
    let isAsked = false;
    onAbort(attempt.signal, () => {
      this.#inboxes.delete(id);
      this.#restIfIdle();
      if (isAsked) this.#send({ type: "end", id });
    });
    if (!(await attempt.hear(this.greeting, SILENCE_MS))) return undefined;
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
    for (const id of [...this.#inboxes.keys(), ...this.#awaited.keys()]) this.#deliver(id, {});
  }

  #restIfIdle(): void {
    if (this.#inboxes.size > 0) return;
    if (this.#isKept && this.takesBundles) this.#platform[UNREF]?.();
    else this.close();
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
    this.#heardAtMs = Date.now();
    try {
      if (typeof data !== "string") return this.#deliver(new DataView(data).getUint32(0), new Uint8Array(data, 4));
      const message = JSON.parse(data) as {
        readonly id?: number;
        readonly status?: number;
        readonly bundles?: boolean;
      };
      if (message.id !== undefined) return this.#deliver(message.id, message);
      this.takesBundles = message.bundles === true;
      this.#restIfIdle();
    } catch {
      this.close();
    }
  }

  #deliver(id: number, arrival: Arrival): void {
    const answer = this.#awaited.get(id);
    if (this.#awaited.delete(id)) return answer?.(arrival instanceof Uint8Array ? arrival : undefined);
    const inbox = this.#inboxes.get(id);
    if (inbox === undefined) return;
    if (inbox.arrivals.push(arrival) > UNREAD_PIECES) this.close();
    inbox.wake?.();
  }
}
