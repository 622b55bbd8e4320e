/**
 * The admin endpoint, which serves health, metrics, status and `why` over HTTP to probes and operators. It is
 * read-only, and off by default.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { setTimeout as delay } from "node:timers/promises";
import { TLSSocket } from "node:tls";
import type { Logger } from "@narses/core";
import {
  ADMIN_BODY_BYTES_MAX,
  ADMIN_CONNECTIONS_MAX,
  ADMIN_HEADER_BYTES_MAX,
  ADMIN_REQUEST_MS,
  ADMIN_REQUESTS_PER_CONNECTION_MAX,
} from "../limits.ts";
import { certificateMetric } from "./certificate-metric.ts";
import {
  CHALLENGES,
  createHttpServer,
  isLoopback,
  jsonPage,
  listen,
  readBody,
  sendPage,
  urlOf,
  type Address,
} from "@narses/gateway";
import { createAdmission, knowsClients, type AdminProtection } from "./protection.ts";
import { answer, METRICS, PAGES, PROBES, type IdlePhase, type Observed } from "./routes.ts";

const STARTING_POLL_MS = 20;
const ONLY_PROBES =
  "beyond loopback, this endpoint serves only probes and metrics; start the replica with --tokens, or run `status` or `why`";
const LIMITS = {
  maxHeaderSize: ADMIN_HEADER_BYTES_MAX,
  requestTimeout: ADMIN_REQUEST_MS,
  headersTimeout: ADMIN_REQUEST_MS,
  keepAliveTimeout: ADMIN_REQUEST_MS,
};

export interface AdminSources extends AdminProtection {
  /** Returns the running replica instance, or the reason why there is none. */
  readonly replica: () => Observed | IdlePhase;
  readonly logger: Logger;
}

export interface Admin {
  /** The endpoint's URL with the actual port, such as http://127.0.0.1:9100. */
  readonly url: string;
  /** Stops serving and closes all open connections. */
  close(): Promise<void>;
}

/**
 * Starts the admin endpoint.
 * @throws NarsesError PORT_IN_USE, or CONFIG_INVALID if the address does not belong to this machine.
 */
export async function startAdmin(address: Address, sources: AdminSources): Promise<Admin> {
  const { logger, tls } = sources;
  const admits = createAdmission(sources, address.host);
  const limits = { connectionsMax: ADMIN_CONNECTIONS_MAX, handshakeMs: ADMIN_REQUEST_MS };
  const listener = await listen({ ...limits, address, tls, logger, flag: "admin", admitsProbes: true });
  const http = createHttpServer(LIMITS, logger, (request, response) => serve(sources, admits(request), response));
  http.maxRequestsPerSocket = ADMIN_REQUESTS_PER_CONNECTION_MAX;
  listener.accept((socket) => http.emit("connection", socket));
  const url = urlOf(listener);
  logger.info({ url }, `admin endpoint ${url}`);
  if (!isLoopback(address.host) && sources.tokenFile !== undefined && tls === undefined)
    logger.warn({ url }, `${url} has no TLS, so its token travels unencrypted: pass --tls-cert and --tls-key`);
  return { url, close: () => listener.close().finally(() => http.close()) };
}

/** Waits briefly for a replica that is starting, so that a scrape between two epochs does not fail. */
async function settled({ replica }: AdminSources, { socket }: IncomingMessage): Promise<Observed | IdlePhase> {
  const untilMs = performance.now() + ADMIN_REQUEST_MS;
  while (replica() === "starting" && !socket.destroyed && performance.now() < untilMs) await delay(STARTING_POLL_MS);
  return replica();
}

async function serve(sources: AdminSources, isAdmitted: boolean, response: ServerResponse): Promise<void> {
  const { req: request } = response;
  const refuse = (status: number, error: string, more = {}): void =>
    sendPage(response.setHeader("connection", "close"), jsonPage(status, { error, ...more }));
  // A client that disconnects during its upload is no failure of the endpoint.
  if ((await readBody(request, ADMIN_BODY_BYTES_MAX).catch(() => 0)) > ADMIN_BODY_BYTES_MAX)
    return refuse(413, `the body may have at most ${ADMIN_BODY_BYTES_MAX} bytes; this endpoint needs none, so omit it`);
  const path = (request.url ?? "/").split("?", 1)[0] ?? "/";
  if (path !== "/" && !PAGES.includes(path))
    return refuse(404, "there is no such page", { endpoints: [...PAGES, "/"] });
  if (request.method !== "GET" && request.method !== "HEAD") {
    response.setHeader("allow", "GET, HEAD");
    return refuse(405, "this endpoint is read-only: it accepts only GET and HEAD");
  }
  const isProbe = PROBES.includes(path);
  const isPublic = isProbe || (!knowsClients(sources) && METRICS.includes(path));
  if (!isPublic && !isAdmitted) {
    if (!knowsClients(sources)) return refuse(403, ONLY_PROBES);
    response.setHeader("www-authenticate", CHALLENGES.missing);
    const how = sources.tokenFile === undefined ? "a client certificate" : 'the header "authorization: Bearer TOKEN"';
    return refuse(401, `this page needs ${how}`);
  }
  const replica = isProbe ? sources.replica() : await settled(sources, request);
  const page = await answer(path, replica, isAdmitted);
  const more = path === "/metrics" && page.status === 200 ? ownMetrics(request) : "";
  sendPage(response, { ...page, body: String(page.body) + more });
}

/** Reports the certificate that this connection really got. After a failed renewal, the files hold another one. */
function ownMetrics({ socket }: IncomingMessage): string {
  const certificate = socket instanceof TLSSocket ? socket.getX509Certificate() : undefined;
  return certificate === undefined ? "" : certificateMetric(Date.parse(certificate.validTo));
}
