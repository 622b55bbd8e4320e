/** Serves `GET /events` as server-sent events, which resume after the header `Last-Event-ID`. */
import type { HttpBindings } from "@hono/node-server";
import { cursorText, parseCursor, type AppClient, type EventCursor } from "@narses/client";
import { NarsesError } from "@narses/core";
import type { Context } from "hono";
import { streamSSE, type SSEStreamingApi } from "hono/streaming";
import { toJson } from "./exact-json.ts";
import { EventHub } from "./event-hub.ts";
import { HttpError } from "./http-error.ts";
import type { GatewayConnection } from "./options.ts";
import { requireQuorum } from "./quorum.ts";

/** The most event streams of a gateway. A further one gets the status 503. */
export const GATEWAY_LISTENERS_MAX = 100;
/** A gateway closes an event stream whose consumer has read nothing for this long. The consumer can resume. */
export const GATEWAY_STALL_MS_MAX = 60_000;
/** The keep-alive interval of an idle stream. Proxies close silent connections. */
const ALIVE_MS = 15_000;

/** Returns where the stream begins, or undefined if it begins now. */
function startOf({ req }: Context): EventCursor | undefined {
  const unknown = Object.keys(req.query()).find((name) => name !== "from" && name !== "after");
  const [from, after, resumed] = [req.query("from"), req.query("after"), req.header("last-event-id")];
  if (unknown !== undefined || (from !== undefined && after !== undefined))
    throw new HttpError(
      400,
      "REQUEST_INVALID",
      "pass either from=BLOCK or after=ID, and nothing else",
      unknown ?? "from",
    );
  // A browser that reconnects repeats the first URL, so the header wins.
  const [field, text] = resumed !== undefined && resumed !== "" ? ["Last-Event-ID", resumed] : ["after", after];
  if (text !== undefined) {
    const cursor = parseCursor(text);
    if (cursor !== undefined) return cursor;
    throw new HttpError(400, "REQUEST_INVALID", `${field} must be the id of an event, such as 7:0`, field);
  }
  if (from === undefined) return undefined;
  if (/^\d{1,15}$/.test(from)) return { seq: Math.max(0, Number(from) - 1), index: Infinity };
  throw new HttpError(400, "REQUEST_INVALID", "from must be the number of a block, such as 1", "from");
}

export class EventStreams {
  #hub: { readonly connection: GatewayConnection; readonly hub: EventHub } | undefined;
  #listeners = 0;

  async serve(context: Context, connection: GatewayConnection): Promise<Response> {
    const start = startOf(context);
    // Hono answers HEAD with the handler of GET and drops the body, so a stream would never learn that nobody reads it.
    if (context.req.method === "HEAD") return context.body(null, 200, { "content-type": "text/event-stream" });
    const hub = this.#hubOf(connection);
    await hub.ready;
    if (this.#listeners >= GATEWAY_LISTENERS_MAX) {
      const message = `the gateway has reached its limit of ${GATEWAY_LISTENERS_MAX} event streams; try again later`;
      throw new HttpError(503, "TOO_MANY_LISTENERS", message);
    }
    context.header("x-accel-buffering", "no"); // Otherwise nginx holds the events back.
    const { socket } = (context.env as HttpBindings).incoming;
    return streamSSE(context, async (stream) => {
      const gone = new Promise<void>((resolve) => (socket.destroyed ? resolve() : socket.once("close", resolve)));
      this.#listeners++;
      // The response to a pipelined request is not closed with its connection.
      void gone.then(() => stream.abort());
      await Promise.race([gone, send(stream, hub, start ?? hub.end, () => socket.destroy())]);
      this.#listeners--;
    });
  }

  close(): void {
    this.#hub?.hub.close();
  }

  #hubOf(connection: GatewayConnection): EventHub {
    if (this.#hub?.connection === connection && this.#hub.hub.failure === undefined) return this.#hub.hub;
    requireQuorum(connection);
    this.close();
    this.#hub = { connection, hub: new EventHub(connection.client as AppClient) };
    return this.#hub.hub;
  }
}

/** Sends events until the consumer is gone or the hub fails. It never rejects. */
async function send(stream: SSEStreamingApi, hub: EventHub, start: EventCursor, drop: () => void): Promise<void> {
  let writtenMs = 0;
  const write = async (text: string): Promise<void> => {
    const stalled = setTimeout(drop, GATEWAY_STALL_MS_MAX).unref();
    await stream.write(text);
    clearTimeout(stalled);
    writtenMs = performance.now();
  };
  // A consumer that loses its connection before the first event resumes from this id.
  await write(`id: ${cursorText(start)}\n\n`);
  try {
    for (let cursor = start; !stream.aborted; ) {
      const { text, seq, index } = await hub.read(cursor, ALIVE_MS);
      cursor = { seq, index };
      if (text !== "") await write(text);
      else if (performance.now() - writtenMs >= ALIVE_MS / 2) await write(": alive\n\n");
    }
  } catch (error) {
    // After any other failure the stream just ends, and the consumer resumes.
    if (error === hub.failure || !(error instanceof NarsesError) || error.code !== "UNAVAILABLE") return;
    await write(`event: failure\ndata: ${toJson({ code: "EVENTS_GONE", message: error.message })}\n\n`);
  }
}
