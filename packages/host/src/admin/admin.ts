/**
 * The admin endpoint, which serves health, metrics, status and `why` over HTTP to probes and operators. It is
 * read-only, and off by default.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo, Socket } from "node:net";
import { finished } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import { TLSSocket } from "node:tls";
import { describeError, NarsesError, type Logger } from "@narses/core";
import { createLogLimiter } from "@narses/runtime";
import {
  ADMIN_BODY_BYTES_MAX,
  ADMIN_CONNECTIONS_MAX,
  ADMIN_HEADER_BYTES_MAX,
  ADMIN_REQUEST_MS,
  ADMIN_REQUESTS_PER_CONNECTION_MAX,
} from "../limits.ts";
import { certificateMetric } from "./certificate-metric.ts";
import { readCertificate, reloadCertificate } from "@narses/gateway";
import { createAdmission, exposureOf, type AdminProtection } from "./protection.ts";
import { answer, json, PAGES, PROBES, type Answer, type IdlePhase, type Observed } from "./routes.ts";

export interface AdminAddress {
  readonly host: string;
  readonly port: number;
}

const STARTING_POLL_MS = 20;
const LOOPBACK = /^(127\.\d+\.\d+\.\d+|::1|localhost)$/;

/**
 * Parses "127.0.0.1:9100", "[::1]:9100", or a bare port, which means 127.0.0.1. Port 0 selects any free port. Returns
 * undefined for any other form.
 */
export function parseAdminAddress(text: string): AdminAddress | undefined {
  const match = /^(?:(\[[0-9a-fA-F:.]+\]|[^\s:[\]/]+):)?(\d{1,5})$/.exec(text);
  const port = Number(match?.[2]);
  if (match === null || port > 65_535) return undefined;
  return { host: match[1]?.replace(/^\[|\]$/g, "") ?? "127.0.0.1", port };
}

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

function serverOf(
  { tls, logger }: AdminSources,
  listener: (request: IncomingMessage, response: ServerResponse) => void,
): Server {
  const limits = {
    maxHeaderSize: ADMIN_HEADER_BYTES_MAX,
    requestTimeout: ADMIN_REQUEST_MS,
    headersTimeout: ADMIN_REQUEST_MS,
    keepAliveTimeout: ADMIN_REQUEST_MS,
    connectionsCheckingInterval: 1_000,
  };
  if (tls === undefined) return createServer(limits, listener);
  // A probe has no certificate, so the handshake admits everybody, and each request is checked.
  const handshake = {
    requestCert: tls.ca !== undefined,
    rejectUnauthorized: false,
    handshakeTimeout: ADMIN_REQUEST_MS,
  };
  const server = createTlsServer({ ...limits, ...handshake, ...readCertificate(tls) }, listener);
  server.once("listening", () =>
    reloadCertificate(server, tls, (text, isProblem) => (isProblem ? logger.warn({}, text) : logger.info({}, text))),
  );
  return server;
}

/**
 * Starts the admin endpoint.
 * @throws NarsesError PORT_IN_USE, or CONFIG_INVALID if the address does not belong to this machine.
 */
export async function startAdmin(address: AdminAddress, sources: AdminSources): Promise<Admin> {
  const { logger } = sources;
  const admits = createAdmission(sources);
  const limiter = createLogLimiter(() => performance.now());
  const fail = (error: unknown): void => {
    limiter.line("admin", (leftOut) =>
      logger.error({ leftOut, error: describeError(error) }, "the admin endpoint could not answer a request"),
    );
  };
  const server = serverOf(sources, (request, response) => {
    response.on("error", () => undefined); // The client has disconnected.
    serve(sources, admits(request), request, response).catch((error: unknown) => {
      fail(error);
      if (response.headersSent) response.destroy();
      else
        write(response, json(500, { error: "the request failed; see the replica's log for the cause" }), {
          close: true,
        });
    });
  });
  const sockets = boundedSockets(server);
  server.maxRequestsPerSocket = ADMIN_REQUESTS_PER_CONNECTION_MAX;
  server.on("clientError", refuseGarbage);
  await listen(server, address);
  server.on("error", fail);
  const url = `${sources.tls === undefined ? "http" : "https"}://${hostAndPortOf(server)}`;
  logger.info({ url }, `admin endpoint ${url}`);
  const exposure = LOOPBACK.test(address.host) ? undefined : exposureOf(sources);
  if (exposure !== undefined) logger.warn({ url }, `${url} can be reached from other machines and ${exposure}`);
  return {
    url,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        for (const socket of sockets) socket.destroy();
      }),
  };
}

/** Tracks all connections, even before their handshake. The oldest makes room, so silent ones cannot shut out a probe. */
function boundedSockets(server: Server): ReadonlySet<Socket> {
  const sockets = new Set<Socket>();
  server.on("connection", (socket) => {
    const [oldest] = sockets;
    if (oldest !== undefined && sockets.size >= ADMIN_CONNECTIONS_MAX) sockets.delete(oldest.destroy());
    sockets.add(socket);
    socket.once("close", () => sockets.delete(socket));
  });
  return sockets;
}

/** Discards the body, and resolves as soon as it has ended or exceeded the limit. */
function isBodyTooLarge(request: IncomingMessage): Promise<boolean> {
  return new Promise((resolve) => {
    let bytes = 0;
    request.on("data", (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes > ADMIN_BODY_BYTES_MAX) resolve(true);
    });
    finished(request, () => resolve(false));
  });
}

/** Waits briefly for a replica that is starting, so that a scrape between two epochs does not fail. */
async function settled({ replica }: AdminSources, { socket }: IncomingMessage): Promise<Observed | IdlePhase> {
  const untilMs = performance.now() + ADMIN_REQUEST_MS;
  while (replica() === "starting" && !socket.destroyed && performance.now() < untilMs) await delay(STARTING_POLL_MS);
  return replica();
}

async function serve(
  sources: AdminSources,
  isAdmitted: boolean,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (await isBodyTooLarge(request)) {
    const error = `the body may have at most ${ADMIN_BODY_BYTES_MAX} bytes; this endpoint needs none, so leave it out`;
    return write(response, json(413, { error }), { close: true });
  }
  const { method } = request;
  const path = (request.url ?? "/").split("?", 1)[0] ?? "/";
  if (path !== "/" && !PAGES.includes(path)) {
    return write(response, json(404, { error: "there is no such page", endpoints: [...PAGES, "/"] }), {
      close: true,
    });
  }
  if (method !== "GET" && method !== "HEAD") {
    response.setHeader("allow", "GET, HEAD");
    return write(response, json(405, { error: "this endpoint is read-only: it accepts only GET and HEAD" }), {
      close: true,
    });
  }
  const isProbe = PROBES.includes(path);
  if (!isProbe && !isAdmitted) {
    response.setHeader("www-authenticate", "Bearer");
    const how = sources.tokenFile === undefined ? "a client certificate" : 'the header "authorization: Bearer TOKEN"';
    return write(response, json(401, { error: `this page needs ${how}` }), { close: true });
  }
  const replica = isProbe ? sources.replica() : await settled(sources, request);
  const page = await answer(path, replica, isAdmitted);
  const more = path === "/metrics" && page.status === 200 ? ownMetrics(request) : "";
  write(response, { ...page, body: page.body + more }, { bodyless: method === "HEAD" });
}

/** Reports the certificate that this connection really got. After a failed renewal, the files hold another one. */
function ownMetrics({ socket }: IncomingMessage): string {
  const certificate = socket instanceof TLSSocket ? socket.getX509Certificate() : undefined;
  return certificate === undefined ? "" : certificateMetric(Date.parse(certificate.validTo));
}

interface WriteOptions {
  readonly close?: boolean;
  readonly bodyless?: boolean;
}

function write(response: ServerResponse, { status, type, body }: Answer, options: WriteOptions = {}): void {
  response.writeHead(status, {
    "content-type": type,
    "content-length": Buffer.byteLength(body),
    "cache-control": "no-store",
    "x-content-type-options": "nosniff",
    ...(options.close === true && { connection: "close" }),
  });
  if (options.bodyless !== true) response.write(body);
  // To close during an upload would reset the connection, and the client would lose the answer.
  finished(response.req, () => response.end());
}

function refuseGarbage(error: NodeJS.ErrnoException, socket: Socket): void {
  if (error.code === "ECONNRESET" || !socket.writable) {
    socket.destroy();
    return;
  }
  const status = {
    HPE_HEADER_OVERFLOW: "431 Request Header Fields Too Large",
    ERR_HTTP_REQUEST_TIMEOUT: "408 Request Timeout",
  }[error.code ?? ""];
  socket.write(`HTTP/1.1 ${status ?? "400 Bad Request"}\r\nconnection: close\r\ncontent-length: 0\r\n\r\n`);
  // `end` would wait for the client, which may never finish its handshake or close its side.
  socket.destroy();
}

function listen(server: Server, { host, port }: AdminAddress): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once("error", (error: NodeJS.ErrnoException) => reject(listenFailed(error, `${host}:${port}`)));
    server.listen({ host, port, exclusive: true }, () => {
      server.removeAllListeners("error");
      resolve();
    });
  });
}

function listenFailed(error: NodeJS.ErrnoException, address: string): NarsesError {
  const data = { field: "admin", address };
  if (error.code === "EADDRINUSE") {
    const message = `admin: ${address} is in use by another process; stop it, or change "admin" in replica.json`;
    return new NarsesError("PORT_IN_USE", message, data, { cause: error });
  }
  const message = `admin: cannot listen on ${address} (${error.message}); change "admin" in replica.json`;
  return new NarsesError("CONFIG_INVALID", message, data, { cause: error });
}

function hostAndPortOf(server: Server): string {
  const { address, port, family } = server.address() as AddressInfo;
  return `${family === "IPv6" ? `[${address}]` : address}:${port}`;
}
