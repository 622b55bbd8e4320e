/** Serves gRPC, the JSON gateway and the monitoring pages on one port. */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { TLSSocket } from "node:tls";
import { whyPageIsRefused, type Listener } from "@narses/coordination/gateway";
import { createHttpServer, sendPage, urlOf, type Pages } from "@narses/gateway";
import type { Logger } from "narses";
import { Dispatcher, type Peer } from "./dispatch.ts";
import { GREETING_MS, GrpcServer } from "./grpc-server.ts";
import { sendError, serveJson } from "./json-gateway.ts";
import { methodsOf } from "./methods.ts";
import { monitoringPages } from "./monitoring.ts";
import { EtcdError, type EtcdService } from "./service.ts";

/** No method of HTTP/1.1 begins like the preface of HTTP/2. */
const PREFACE = "PRI";

/** Finds out which protocol a new connection speaks, and leaves its bytes unread. */
function detectProtocol(socket: Socket, onKnown: (isHttp2: boolean) => void): void {
  if (socket instanceof TLSSocket && socket.alpnProtocol) return onKnown(socket.alpnProtocol === "h2");
  const timer = setTimeout(() => socket.destroy(), GREETING_MS);
  socket.once("close", () => clearTimeout(timer));
  const onReadable = (): void => {
    const start = socket.read(PREFACE.length) as Buffer | null;
    if (start === null) return;
    clearTimeout(timer);
    socket.off("readable", onReadable);
    if (start.length < PREFACE.length) return void socket.destroy();
    socket.unshift(start);
    onKnown(start.toString("latin1") === PREFACE);
  };
  socket.on("readable", onReadable);
}

/** A wildcard is no address that a client can dial. The name or address that this client has used is one. */
function dialledUrl(listener: Listener, socket: Socket & { readonly servername?: string | false }): string {
  if (!/^[0.:]+$/.test(listener.address.host)) return urlOf(listener);
  const host = socket.servername || (socket.localAddress ?? "").replace(/^::ffff:/, "");
  return urlOf({ ...listener, address: { ...listener.address, host } });
}

/** Serves `service` on the listener's connections. Returns a function that stops the servers, but not the listener. */
export function serveEtcd(
  listener: Listener,
  service: EtcdService,
  logger: Logger,
  setPages?: (pages: Pages) => void,
): () => void {
  const dispatcher = new Dispatcher(logger);
  const methods = methodsOf(service);
  const routes = new Map(methods.flatMap((method) => method.routes.map((route) => [route, method] as const)));
  const pages = monitoringPages(service, dispatcher);
  setPages?.(pages);
  const peers = new WeakMap<Socket, Peer>();

  async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const refusal = whyPageIsRefused(request);
    if (refusal !== undefined) return sendError(response, new EtcdError(7, refusal));
    const [path = "", query] = (request.url ?? "").split("?");
    const method = routes.get(path.replace(/^\/v3beta\//, "/v3/"));
    const page = pages.get(path);
    if (method !== undefined && request.method === "POST")
      return serveJson(dispatcher, method, { request, response, peer: peers.get(request.socket) });
    if (page !== undefined && (request.method === "GET" || request.method === "HEAD"))
      return sendPage(response, await page(new URLSearchParams(query)));
    if (method === undefined && page === undefined) return sendError(response, new EtcdError(5, "Not Found"));
    response.setHeader("allow", page === undefined ? "POST" : "GET, HEAD");
    sendError(response, new EtcdError(12, "Method Not Allowed"), 405);
  }

  // The body of a watch may stay open, and clients keep idle connections for as long as they like.
  const timeouts = { requestTimeout: 0, headersTimeout: GREETING_MS, keepAliveTimeout: 0 };
  const http = createHttpServer(timeouts, logger, answer);
  const grpc = new GrpcServer(methods, dispatcher);
  listener.accept((socket, commonName) =>
    detectProtocol(socket, (isHttp2) => {
      const peer = { commonName, url: dialledUrl(listener, socket) };
      if (isHttp2) return grpc.accept(socket, peer);
      peers.set(socket, peer);
      http.emit("connection", socket);
    }),
  );
  return () => {
    grpc.close();
    http.close();
  };
}
