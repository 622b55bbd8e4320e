/**
 * Serves the gateway's WebSocket, which carries the streams of `/query/live` and `/events`, and the bundles of `/forward`.
 * Each of them passes the same checks as its HTTP request would. The manual's page "The gateway's WebSocket" describes the messages.
 */
import { STATUS_CODES, type IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { decodeBundleMessage, SOCKET_STREAMS_MAX } from "@narses/client";
import { WebSocketServer, type WebSocket } from "ws";
import type { ArrivingBodies } from "./arriving-bodies.ts";
import type { EventStreams } from "./event-streams.ts";
import { toJson } from "./exact-json.ts";
import { checkSender, type Asked } from "./guard.ts";
import { answerTo, HttpError, invalidRequest } from "./http-error.ts";
import type { LiveStreams } from "./live-streams.ts";
import type { GatewayOptions } from "./options.ts";
import { ENVELOPE_BYTES, messageOf, type Message } from "./socket-message.ts";
import { SocketBundles, type SocketBundlesParts } from "./socket-bundles.ts";
import { SocketOutlet } from "./socket-outlet.ts";

/** A gateway closes a WebSocket that has had no stream and no answered bundle for this long. */
const SOCKET_IDLE_MS_MAX = 30_000;
/** The streams wait for their consumer. Only the answers to pings or refusals that it never reads can pile up so far. */
const UNSENT_BYTES = 1 << 20;
const NORMAL_CLOSURE = 1_000;
const POLICY_VIOLATION = 1_008;
/** A peer has this long to answer the close. */
const CLOSING_MS = 1_000;

export interface SocketParts extends SocketBundlesParts {
  readonly options: GatewayOptions;
  readonly events: EventStreams;
  readonly live: LiveStreams | undefined;
  readonly arriving: ArrivingBodies;
  readonly bodyBytesMax: number;
}

const requestOf = (path: string, headers: Headers): Request => new Request(`http://gateway${path}`, { headers });

function headersOf({ headers }: IncomingMessage): Headers {
  return new Headers(Object.entries(headers).map(([name, value]) => [name, String(value)]));
}

/** One WebSocket. It is closed at the first message that breaks the protocol. */
class Session {
  readonly #socket: WebSocket;
  readonly #incoming: IncomingMessage;
  readonly #parts: SocketParts;
  readonly #outlets = new Map<number, SocketOutlet>();
  readonly #bundles: SocketBundles;
  readonly #idle: NodeJS.Timeout;

  constructor(socket: WebSocket, incoming: IncomingMessage, parts: SocketParts) {
    this.#socket = socket;
    this.#incoming = incoming;
    this.#parts = parts;
    // Every stream that has begun writes more often than this.
    this.#idle = setTimeout(() => this.#close(NORMAL_CLOSURE, "idle"), SOCKET_IDLE_MS_MAX).unref();
    const onAnswered = (): void => void this.#idle.refresh();
    this.#bundles = new SocketBundles(socket, parts, {
      askedWith: (token) => this.#asked("/forward", token),
      onAnswered,
    });
    socket.on("message", (data: Buffer, isBinary) => this.#receive(data, isBinary));
    socket.on("ping", () => socket.bufferedAmount > UNSENT_BYTES && socket.terminate());
    // After a malformed frame, `ws` would wait for the peer to close too.
    socket.on("error", () => socket.terminate());
    socket.on("close", () => {
      clearTimeout(this.#idle);
      for (const outlet of this.#outlets.values()) outlet.drop();
    });
    socket.send('{"bundles":true}');
  }

  #receive(data: Buffer, isBinary: boolean): void {
    if (this.#socket.readyState !== this.#socket.OPEN) return;
    try {
      if (isBinary) this.#bundles.receive(decodeBundleMessage(data));
      else this.#onText(messageOf(data));
      if (this.#socket.bufferedAmount > UNSENT_BYTES) this.#socket.terminate();
    } catch {
      this.#close(
        POLICY_VIOLATION,
        "a message must be a bundle of at most 64 KiB, or JSON with a known type, a new id, and at most 16 KiB beside its body",
      );
    }
  }

  #close(code: number, reason: string): void {
    this.#socket.close(code, reason);
    setTimeout(() => this.#socket.terminate(), CLOSING_MS).unref();
  }

  #onText(message: Message): void {
    const outlet = this.#outlets.get(message.id);
    // A message may cross the end of its stream.
    if (message.type === "read") outlet?.onRead();
    else if (message.type === "end") outlet?.drop();
    else if (message.type === "change") outlet?.onChange(message);
    else if (message.type === "open" && outlet === undefined) void this.#open(message);
    else throw new RangeError("the message has an unknown type, or opens a stream twice");
  }

  /** Returns the HTTP request that a message stands for. */
  #asked(path: string, token: unknown): Asked {
    const headers = headersOf(this.#incoming);
    if (typeof token === "string" && /^[\x21-\xff]+$/.test(token)) headers.set("authorization", `Bearer ${token}`);
    return { req: { raw: requestOf(path, headers) }, env: { incoming: this.#incoming } };
  }

  async #open(message: Message): Promise<void> {
    const { id } = message;
    const outlet = new SocketOutlet(this.#socket, id, () => this.#idle.refresh());
    this.#outlets.set(id, outlet);
    let ending = {};
    try {
      // A stream that its consumer has ended counts until it has wound up, so a correct client gets room for that.
      if (this.#outlets.size > 2 * SOCKET_STREAMS_MAX)
        throw new HttpError(503, "TOO_MANY_LISTENERS", `a WebSocket carries at most ${2 * SOCKET_STREAMS_MAX} streams`);
      await this.#serve(message, outlet);
      if (outlet.mistake !== undefined) throw outlet.mistake;
    } catch (error) {
      ending = await answerTo(outlet.mistake ?? error, { refusalStatus: {}, note: this.#parts.options.note });
    }
    outlet.drop();
    this.#outlets.delete(id);
    this.#socket.send(toJson({ id, ...ending }));
  }

  async #serve({ path, token, body }: Message, outlet: SocketOutlet): Promise<void> {
    const { options, gate, events, live } = this.#parts;
    if (typeof path !== "string" || !/^\/[\x21-\x7e]*$/.test(path))
      throw invalidRequest("path must be that of a stream, such as /events?from=1", "path");
    const asked = this.#asked(path, token);
    const { pathname } = new URL(asked.req.raw.url);
    if (pathname === "/query/live" && live !== undefined)
      return live.serve(asked, () => Promise.resolve(body ?? new Uint8Array()), outlet, outlet.changes);
    if (pathname !== "/events") throw new HttpError(404, "NOT_FOUND", `there is no stream ${pathname.slice(0, 200)}`);
    const mayShow = await gate.allowReader(asked, 1);
    return events.stream(asked, await options.connection(), outlet, mayShow);
  }
}

async function refuse(socket: Duplex, thrown: unknown, { note }: GatewayOptions): Promise<void> {
  const { status, error } = await answerTo(thrown, { refusalStatus: {}, note });
  const body = toJson({ error });
  const head = `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nconnection: close\r\ncontent-type: application/json`;
  socket.end(`${head}\r\ncontent-length: ${Buffer.byteLength(body)}\r\n\r\n${body}`, () => socket.destroy());
}

export type Upgrade = (incoming: IncomingMessage, socket: Duplex, head: Buffer) => void;

export function createUpgrade(parts: SocketParts): Upgrade {
  const maxPayload = parts.bodyBytesMax + ENVELOPE_BYTES;
  // One message is handled in each turn of the event loop, so that a flood of them starves nobody.
  const server = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    allowSynchronousEvents: false,
    maxPayload,
  });
  return (incoming, socket, head) => {
    // If the request announces a body, Node passes a wrapper of the socket. Its errors would end the process.
    socket.on("error", () => socket.destroy());
    try {
      // A browser opens a WebSocket for a page of any origin, so only this check keeps foreign pages out.
      const asked = { req: { raw: requestOf(incoming.url ?? "", headersOf(incoming)) }, env: { incoming } };
      checkSender(asked.req.raw, parts.options);
      parts.guard.admit(asked, 1);
      server.handleUpgrade(incoming, socket, head, (opened) => {
        parts.arriving.watch(opened, socket, maxPayload, parts.guard.callerOf(asked));
        return new Session(opened, incoming, parts);
      });
    } catch (error) {
      void refuse(socket, error, parts.options);
    }
  };
}
