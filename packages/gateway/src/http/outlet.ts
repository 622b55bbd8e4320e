/** Where a stream of server-sent events goes: into an HTTP response, or into a stream of a WebSocket. */
import type { HttpBindings } from "@hono/node-server";
import { untilAborted } from "@narses/client";
import type { Asked } from "./guard.ts";
import { HttpError } from "./http-error.ts";

/** A gateway closes a stream whose consumer has read nothing for this long. The consumer can resume. */
export const GATEWAY_STALL_MS_MAX = 60_000;
export const STREAM_HEADERS = { "content-type": "text/event-stream", "cache-control": "no-store" };
/** A comment, which shows the consumer and every proxy that the stream lives. */
export const ALIVE = ": alive\n\n";

export interface Outlet {
  /** Resolves when the consumer has taken the text, or is gone. Until the first write, an error can get its own status. */
  write(text: string): Promise<void>;
  /** Is aborted when the consumer is gone. */
  readonly signal: AbortSignal;
  /** Ends the stream at once. */
  readonly drop: () => void;
}

export const consumerGone = (): HttpError => new HttpError(503, "CLOSED", "the reader has closed its connection");

/** Runs `work` with a signal that is aborted when the request's connection closes, or when `abort` is called. */
export async function whileConnected<T>(
  { env }: Asked,
  work: (signal: AbortSignal, abort: (reason: Error) => void) => Promise<T>,
): Promise<T> {
  // The response to a pipelined request is not closed with its connection, so this listens to the socket.
  const { socket } = (env as HttpBindings).incoming;
  const gone = new AbortController();
  const leave = (): void => gone.abort(consumerGone());
  if (socket.destroyed) leave();
  socket.setMaxListeners(0).once("close", leave);
  try {
    return await work(gone.signal, (reason) => gone.abort(reason));
  } finally {
    socket.off("close", leave);
  }
}

/** Resolves with the response when `serve` first writes, and rejects if it throws before that. */
export function streamResponse(asked: Asked, serve: (outlet: Outlet) => Promise<void>): Promise<Response> {
  const { socket } = (asked.env as HttpBindings).incoming;
  const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>();
  const writer = writable.getWriter();
  let response: Response | undefined;
  return new Promise((resolve, reject) => {
    const run = (signal: AbortSignal, abort: (reason: Error) => void): Promise<void> => {
      const drop = (): void => {
        abort(consumerGone());
        socket.destroy();
      };
      const write = async (text: string): Promise<void> => {
        resolve((response ??= new Response(readable, { headers: STREAM_HEADERS })));
        const stalled = setTimeout(drop, GATEWAY_STALL_MS_MAX).unref();
        await untilAborted(writer.write(Buffer.from(text)), signal).catch(() => abort(consumerGone()));
        clearTimeout(stalled);
      };
      return serve({ write, signal, drop });
    };
    void whileConnected(asked, run)
      .catch(reject)
      .finally(() => void writer.close().catch(() => undefined));
  });
}
