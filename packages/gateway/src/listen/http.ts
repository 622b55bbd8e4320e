/** Serves HTTP/1.1 on the connections of a listener. */
import { createServer, type IncomingMessage, type Server, type ServerOptions, type ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { finished } from "node:stream";
import { TLSSocket } from "node:tls";
import { atOnce, unawaited, type Logger } from "@narses/core";
import { isLoopback } from "./address.ts";
import { throttled } from "./listener.ts";
import { jsonPage, type Page } from "./pages.ts";

/** A refused client that still uploads after this long is disconnected. */
const DRAIN_MS = 60_000;
/** A client that takes nothing of its answer for this long is disconnected. Node itself would wait for ever. */
const UNREAD_MS = 90_000;

/**
 * After a pause of the process, Node runs its timers before it reads. It would then reset a kept-alive connection on
 * which a request has arrived in time, so the connection gets one more turn of the event loop.
 */
function closeIfIdle(socket: Socket): void {
  const { bytesRead } = socket;
  setImmediate(() => {
    if (socket.bytesRead === bytesRead) socket.destroy();
  });
}

/**
 * Creates a server without a port. If `answer` rejects, the server logs the cause and answers with status 500.
 * @example
 * const http = createHttpServer({ requestTimeout: 60_000 }, logger, answer);
 * listener.accept((socket) => http.emit("connection", socket));
 */
export function createHttpServer(
  limits: ServerOptions,
  logger: Logger,
  answer: (request: IncomingMessage, response: ServerResponse) => Promise<void>,
): Server {
  const report = throttled((stack) =>
    unawaited(logger.error({ stack }, "a request failed; please report this defect")),
  );
  const latest = new WeakMap<Socket, ServerResponse>();
  const server = createServer({ connectionsCheckingInterval: 1_000, ...limits }, (request, response) => {
    latest.set(request.socket, response);
    response.on("error", () => undefined); // The client has disconnected.
    answer(request, response).catch((error: unknown) => {
      report(String(error instanceof Error ? error.stack : error));
      if (response.headersSent) response.destroy();
      else sendPage(response, jsonPage(500, { error: "the request failed; see the server's log for the cause" }));
    });
  });
  server.timeout = UNREAD_MS;
  server.on("timeout", (socket: Socket) => {
    // The client may wait for as long as the server takes to answer.
    const response = latest.get(socket);
    const isAwaited = response?.req.complete === true && !response.writableEnded;
    // A server without any limit of its own on idle connections keeps them.
    const mayIdle = limits.keepAliveTimeout === 0 && server.timeout === UNREAD_MS;
    if (socket.writableLength > 0 || !(isAwaited || mayIdle)) closeIfIdle(socket);
  });
  // Node enforces the time limits only after this event.
  server.emit("listening");
  return server;
}

/**
 * Passes a body to `take`, and resolves with its size. It resolves early, with a size above `bytesMax`, if the body is
 * too large. It rejects if `take` throws or the client disconnects.
 * @example const isTooLarge = (await readBody(request, limit, (chunk) => chunks.push(chunk))) > limit;
 */
export function readBody(request: IncomingMessage, bytesMax: number, take?: (chunk: Buffer) => void): Promise<number> {
  return new Promise((resolve, reject) => {
    const declared = Number(request.headers["content-length"]);
    if (declared > bytesMax) return resolve(declared);
    let bytes = 0;
    request.once("end", () => resolve(bytes)).once("error", reject);
    request.on("data", (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes > bytesMax) return resolve(bytes);
      try {
        atOnce(take?.(chunk), "readBody: `take` must be synchronous");
      } catch (error) {
        request.removeAllListeners("data");
        reject(error);
      }
    });
  });
}

/**
 * Sends a whole answer. A refusal leaves at once, but ends only when the rest of the upload has been discarded. To
 * close earlier would reset the connection, and the client would lose the answer.
 * @example sendPage(response, { status: 413, headers: {}, body: "the value is too large" });
 */
export function sendPage(response: ServerResponse, { status, headers, body }: Page): void {
  const { req: request } = response;
  response.writeHead(status, { ...headers, "content-length": Buffer.byteLength(body) });
  if (status < 400 || request.complete) return void response.end(body);
  response.write(body);
  const timer = setTimeout(() => request.destroy(), DRAIN_MS).unref();
  // A reader that has given up would pause the upload again.
  finished(request.removeAllListeners("data").resume(), () => {
    clearTimeout(timer);
    response.end();
  });
}

/**
 * Calls the listener once, when the answer has been sent or the connection has closed.
 * @example whenAnswered(response, () => answer.release());
 */
export function whenAnswered(response: ServerResponse, listener: () => void): void {
  const { socket } = response.req;
  if (socket.destroyed) return unawaited(listener());
  // An answer that waits behind another one on its connection gets no event "close" of its own.
  const emitters = response.socket === null ? [response, socket.setMaxListeners(0)] : [response];
  const done = (): void => {
    for (const emitter of emitters) emitter.off("close", done);
    unawaited(listener());
  };
  for (const emitter of emitters) emitter.on("close", done);
}

/**
 * Returns why a request may come from a web page, or undefined if a program or the user has sent it. A browser on
 * this machine reaches loopback for any page that it shows.
 * @example const refusal = whyPageIsRefused(request);
 */
export function whyPageIsRefused({ headers, socket }: IncomingMessage): string | undefined {
  // Some requests of pages, such as those for images, have no Origin header. Sec-Fetch-Site still shows their source.
  if (headers.origin !== undefined || (headers["sec-fetch-site"] ?? "none") !== "none")
    return "web pages may not use this gateway; send the request from a program";
  // A page can point its own name at this machine. With TLS, the browser then rejects the gateway's certificate.
  const host = headers.host ?? "localhost";
  if (socket instanceof TLSSocket || isLoopback(host.replace(/:\d+$/, ""))) return undefined;
  return `the gateway does not accept the host name ${JSON.stringify(host.slice(0, 100))}; use its loopback address, or TLS`;
}
