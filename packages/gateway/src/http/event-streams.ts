/** Serves `GET /events` as server-sent events, which resume after the header `Last-Event-ID`, or as one page. */
import { ALIVE_MS, cursorText, parseCursor, untilAborted, type AppClient, type EventCursor } from "@narses/client";
import { NarsesError } from "@narses/core";
import type { Context } from "hono";
import { toJson } from "./exact-json.ts";
import { EventHub, isAfter, type Page } from "./event-hub.ts";
import { FairShare } from "./fair-share.ts";
import type { Asked, Guard } from "./guard.ts";
import { HttpError, invalidRequest } from "./http-error.ts";
import { JSON_HEADERS } from "./json.ts";
import type { GatewayConnection } from "./options.ts";
import { ALIVE, STREAM_HEADERS, streamResponse, type Outlet } from "./outlet.ts";
import type { MayShow } from "./key-gate.ts";
import { awaitQuorum } from "./quorum.ts";
import type { UnreadWrites } from "./unread-writes.ts";

/** The most event streams of a gateway. A further one gets the status 503, unless another caller has more. */
export const GATEWAY_LISTENERS_MAX = 6_000;
/** A read of older events from the replicas returns what it has after this long. */
const READ_MS = 15_000;
/** The highest `limit` of `GET /events`. A higher one gets the status 400. */
export const GATEWAY_PAGE_EVENTS_MAX = 1_000;
/** How long the start of a stream, or a page, waits for the replicas. */
const WAIT_MS = 10_000;
const RETRY_MS = 2_000;
const PARAMETERS = ["from", "after", "limit", "ticket"];
const BEGINNING: EventCursor = { seq: 0, index: Infinity };

/** Returns a stored position as `after`, or the position before a block as `from`. Neither means now. */
function startOf({ url, headers }: Request): { readonly after?: EventCursor; readonly from?: EventCursor } {
  const { searchParams } = new URL(url);
  const unknown = [...searchParams.keys()].find((name) => !PARAMETERS.includes(name));
  if (unknown !== undefined) throw invalidRequest(`the parameters are ${PARAMETERS.join(", ")}`, unknown);
  const [from, after] = ["from", "after"].map((name) => searchParams.get(name) ?? undefined);
  const resumed = headers.get("last-event-id") ?? "";
  if (from !== undefined && after !== undefined) throw invalidRequest("pass either from=BLOCK or after=ID", "from");
  // A browser that reconnects repeats the first URL, so the header wins.
  const [field, text] = resumed !== "" ? ["Last-Event-ID", resumed] : ["after", after];
  if (text !== undefined) {
    const cursor = parseCursor(text);
    if (cursor !== undefined) return { after: cursor };
    throw invalidRequest(`${field} must be the id of an event, such as 7:0`, field);
  }
  if (from === undefined) return {};
  if (/^\d{1,15}$/.test(from)) return { from: { seq: Math.max(0, Number(from) - 1), index: Infinity } };
  throw invalidRequest("from must be the number of a block, such as 1", "from");
}

export const isEventSource = ({ req }: Context): boolean =>
  req.path === "/events" && req.header("accept") === "text/event-stream" && req.query("limit") === undefined;

/**
 * An EventSource gives up at any status but 200, and connects again when a stream ends. This stream has no empty line,
 * because by the HTML standard that would clear the id from which the page resumes.
 */
export const retryLater = (error: object): Response =>
  new Response(`retry: ${RETRY_MS}\n: ${toJson({ error })}\n`, { headers: STREAM_HEADERS });

const failureText = ({ code, message }: HttpError | NarsesError): string =>
  `event: failure\ndata: ${toJson({ code, message })}\n\n`;

function limitOf({ req }: Context): number | undefined {
  const text = req.query("limit");
  if (text === undefined) return undefined;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= GATEWAY_PAGE_EVENTS_MAX) return Number(text);
  throw invalidRequest(`limit must be a number from 1 to ${GATEWAY_PAGE_EVENTS_MAX}`, "limit");
}

async function servePage(
  hub: EventHub,
  start: EventCursor | undefined,
  limit: number,
  mayShow: MayShow,
): Promise<Response> {
  await hub.admit(start ?? BEGINNING, WAIT_MS);
  const deadlineMs = performance.now() + WAIT_MS;
  let page: Page = { events: [], next: start ?? hub.end };
  while (page.events.length === 0 && isAfter(hub.end, page.next) && performance.now() < deadlineMs)
    page = await hub.read(page.next, WAIT_MS, limit);
  await mayShow(page.events.at(-1)?.seq ?? 0);
  const events = page.events.map(({ text }) => text).join(",");
  const body = `{"events":[${events}],"next":"${hub.idOf(page.next)}","more":${isAfter(hub.end, page.next)}}\n`;
  return new Response(body, { headers: JSON_HEADERS });
}

export class EventStreams {
  #hub: { readonly connection: GatewayConnection; readonly hub: EventHub } | undefined;
  readonly #listeners = new FairShare(GATEWAY_LISTENERS_MAX);
  readonly #guard: Guard;
  readonly #unread: UnreadWrites;

  constructor(guard: Guard, unread: UnreadWrites) {
    this.#guard = guard;
    this.#unread = unread;
  }

  async serve(context: Context, connection: GatewayConnection, mayShow: MayShow): Promise<Response> {
    const { after, from } = startOf(context.req.raw);
    const limit = limitOf(context);
    if (limit !== undefined) {
      await awaitQuorum(connection); // Otherwise an outage would look like the end of the events.
      return servePage(await this.#hubOf(connection), after ?? from, limit, mayShow);
    }
    // Hono answers HEAD with the handler of GET and drops the body, so a stream would never learn that nobody reads it.
    if (context.req.method === "HEAD") return context.body(null, 200, STREAM_HEADERS);
    return streamResponse(context, (outlet) => this.stream(context, connection, outlet, mayShow));
  }

  /** Throws only before its first write. */
  async stream(asked: Asked, connection: GatewayConnection, outlet: Outlet, mayShow: MayShow): Promise<void> {
    const { after, from } = startOf(asked.req.raw);
    const hub = await this.#hubOf(connection);
    try {
      await hub.admit(after ?? BEGINNING, WAIT_MS);
    } catch (error) {
      if (after === undefined || !(error instanceof NarsesError) || error.code !== "POSITION_INVALID") throw error;
      // A page cannot read the body of an error. The id makes sure that a page which connects again is refused again.
      return outlet.write(`id: ${cursorText(after)}\n${failureText(error)}`);
    }
    const start = after ?? from ?? hub.end;
    const caller = this.#guard.callerOf(asked);
    const release = this.#listeners.take(caller, 1, outlet.drop);
    if (release === undefined) {
      const message = `the gateway has reached its limit of ${GATEWAY_LISTENERS_MAX} event streams; try again later`;
      throw new HttpError(503, "TOO_MANY_LISTENERS", message);
    }
    // A key that has lost its party gives its place up, even if no event comes. It learns why when it connects again.
    const alive = setInterval(() => void mayShow(0).then(() => outlet.write(ALIVE), outlet.drop), ALIVE_MS);
    try {
      // A consumer that loses its connection before the first event resumes from this id. A future id would be refused.
      await outlet.write(after !== undefined || hub.knows(start) ? `id: ${hub.idOf(start)}\n\n` : ALIVE);
      const write = (text: string): Promise<void> => this.#unread.write(outlet, caller, text);
      await send({ write, signal: outlet.signal }, hub, start, mayShow);
    } finally {
      clearInterval(alive);
      release();
    }
  }

  close(): void {
    this.#hub?.hub.close();
  }

  #runningHub(connection: GatewayConnection): EventHub | undefined {
    return this.#hub?.connection === connection && this.#hub.hub.failure === undefined ? this.#hub.hub : undefined;
  }

  async #hubOf(connection: GatewayConnection): Promise<EventHub> {
    if (this.#runningHub(connection) === undefined) await awaitQuorum(connection);
    // Another request may have started a hub during the wait.
    const running = this.#runningHub(connection);
    if (running !== undefined) return running;
    this.close();
    this.#hub = { connection, hub: new EventHub(connection.client as AppClient) };
    return this.#hub.hub;
  }
}

/** Sends events until the consumer is gone or the hub fails. It never rejects. */
async function send(outlet: Omit<Outlet, "drop">, hub: EventHub, start: EventCursor, mayShow: MayShow): Promise<void> {
  try {
    for (let cursor = start; !outlet.signal.aborted;) {
      const { events, next } = await untilAborted(hub.read(cursor, READ_MS), outlet.signal);
      cursor = next;
      const text = events.map((event) => `id: ${hub.idOf(event)}\ndata: ${event.text}\n\n`).join("");
      if (text === "") continue;
      await mayShow(events.at(-1)?.seq ?? 0);
      await outlet.write(text);
    }
  } catch (error) {
    // After any other failure the stream just ends, and the consumer resumes.
    const isFinal = error instanceof HttpError && !["KEY_NEEDED", "UNAVAILABLE"].includes(error.code);
    if (isFinal && !outlet.signal.aborted) await outlet.write(failureText(error));
  }
}
