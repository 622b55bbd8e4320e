/** Serves gRPC, the JSON gateway and the monitoring pages on one port. */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { TLSSocket } from "node:tls";
import { createHttpServer, whyPageIsRefused, type Listener } from "narses/coordination";
import type { Logger } from "narses";
import { Dispatcher } from "./dispatch.ts";
import { GrpcServer } from "./grpc-server.ts";
import { sendError, serveJson } from "./json-gateway.ts";
import { methodsOf } from "./methods.ts";
import { monitoringPages } from "./monitoring.ts";
import { EtcdError, type EtcdService } from "./service.ts";
import { repairAuthority } from "./url-authority.ts";

/** No method of HTTP/1.1 begins like the preface of HTTP/2. */
const PREFACE = "PRI";
/** The time in which a new connection must send its first bytes, and a request its headers. */
const GREETING_MS = 60_000;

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

/** Serves `service` on the listener's connections. Returns a function that stops the servers, but not the listener. */
export function serveEtcd(listener: Listener, service: EtcdService, logger: Logger): () => void {
  const dispatcher = new Dispatcher(logger);
  const methods = methodsOf(service);
  const routes = new Map(methods.flatMap((method) => method.routes.map((route) => [route, method] as const)));
  const pages = monitoringPages(service, dispatcher);
  const commonNames = new WeakMap<Socket, string | undefined>();

  async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const refusal = whyPageIsRefused(request);
    if (refusal !== undefined) return sendError(response, new EtcdError(7, refusal));
    const [path = "", query] = (request.url ?? "").split("?");
    const method = routes.get(path.replace(/^\/v3beta\//, "/v3/"));
    const page = pages.get(path);
    if (method !== undefined && request.method === "POST")
      return serveJson(dispatcher, method, { request, response, commonName: commonNames.get(request.socket) });
    if (page !== undefined && request.method === "GET") return page(response, new URLSearchParams(query));
    if (method === undefined && page === undefined) return sendError(response, new EtcdError(5, "Not Found"));
    response.setHeader("allow", page === undefined ? "POST" : "GET");
    sendError(response, new EtcdError(12, "Method Not Allowed"), 405);
  }

  // The body of a watch may stay open, and clients keep idle connections for as long as they like.
  const timeouts = { requestTimeout: 0, headersTimeout: GREETING_MS, keepAliveTimeout: 0 };
  const http = createHttpServer(timeouts, logger, answer);
  const grpc = new GrpcServer(methods, dispatcher);
  listener.accept((socket, commonName) =>
    detectProtocol(socket, (isHttp2) => {
      if (isHttp2) return repairAuthority(socket, () => grpc.accept(socket, commonName));
      commonNames.set(socket, commonName);
      http.emit("connection", socket);
    }),
  );
  return () => {
    grpc.close();
    http.close();
  };
}
