/** Runs the gateway's HTTP server, and refuses to expose it without tokens or encryption. */
import { createServer, type RequestListener, type Server } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo, Socket } from "node:net";
import { CommandError, EXIT } from "@narses/core/internal";
import { isLoopback } from "./guard.ts";
import type { GatewayOptions } from "./options.ts";
import { readCertificate, reloadCertificate } from "../listen/certificates.ts";

/** The time limits for the TLS handshake, a request's headers and the whole request, in milliseconds. */
const LIMITS = {
  handshakeTimeout: 10_000,
  headersTimeout: 10_000,
  requestTimeout: 30_000,
  connectionsCheckingInterval: 1_000,
};
/** The most open connections of a gateway. Further ones are closed at once. */
export const GATEWAY_CONNECTIONS_MAX = 500;

/** A running gateway. */
export interface Gateway {
  /** The base URL, for example http://127.0.0.1:7070. */
  readonly url: string;
  /** Closes the server and its connections. The connection to the cluster stays open. */
  close(): Promise<void>;
}

/** @throws CommandError TOKENS_NEEDED or TLS_NEEDED if other machines could use the gateway, or read its traffic. */
export function checkExposure(
  options: Pick<GatewayOptions, "host" | "tokens" | "tls" | "tlsFiles" | "behindProxy">,
): void {
  const { host, tokens, tls, tlsFiles, behindProxy = false } = options;
  if (isLoopback(host) && !behindProxy) return;
  const exposed = `${isLoopback(host) ? "a gateway behind a proxy" : `--host ${host}`} can be reached from other machines`;
  if (tokens === undefined) {
    const advice = 'pass --tokens FILE, with a line "reader TOKEN" or "writer TOKEN" for each user';
    throw new CommandError("TOKENS_NEEDED", EXIT.usage, `${exposed}; ${advice}`, { field: "tokens" });
  }
  if ((tls ?? tlsFiles) !== undefined || behindProxy) return;
  const advice = "pass --tls-cert and --tls-key, or --behind-proxy if a proxy terminates TLS";
  const message = `${exposed}, and tokens would travel unencrypted; ${advice}`;
  throw new CommandError("TLS_NEEDED", EXIT.usage, message, { field: "tls-cert" });
}

async function serverOf({ tls, tlsFiles, host, note }: GatewayOptions, listener: RequestListener): Promise<Server> {
  if ((tls ?? tlsFiles) === undefined) {
    if (!isLoopback(host)) note(`warning: ${host} is served without TLS, so let only your TLS proxy reach this port`);
    return createServer(LIMITS, listener);
  }
  try {
    const server = createTlsServer(
      { ...LIMITS, ...(tlsFiles === undefined ? tls : readCertificate(tlsFiles)) },
      listener,
    );
    if (tlsFiles !== undefined) server.once("listening", () => reloadCertificate(server, tlsFiles, note));
    return server;
  } catch (error) {
    const message = `--tls-cert and --tls-key must be a valid certificate and its key, in PEM format: ${(error as Error).message}`;
    throw new CommandError("TLS_INVALID", EXIT.setup, message, { field: "tls-cert" });
  }
}

function listenError({ code, message }: NodeJS.ErrnoException, { host, port }: GatewayOptions): CommandError {
  if (code === "EADDRINUSE") {
    const taken = `port ${port} of ${host} is taken by another program; stop it, or pass another --port`;
    return new CommandError("PORT_IN_USE", EXIT.setup, taken, { field: "port", port });
  }
  const problem = `cannot listen on ${host}, port ${port} (${message}); pass another --host or --port`;
  return new CommandError("ADDRESS_INVALID", EXIT.setup, problem, { field: "host" });
}

/**
 * Starts an HTTP gateway to a cluster, as `narses serve` does. It serves events, receipts and signed bundles, and
 * takes further routes of your own.
 *
 * @throws CommandError PORT_IN_USE, ADDRESS_INVALID, TLS_INVALID, TOKENS_NEEDED or TLS_NEEDED.
 * @example
 * const connection = await openConnection(flags, { anonymous: true });
 * const gateway = await startGateway({ host: "127.0.0.1", port: 7070, connection: () => connection, note: output.note });
 */
export async function startGateway(options: GatewayOptions): Promise<Gateway> {
  checkExposure(options);
  const [{ getRequestListener }, { createApp }] = await Promise.all([import("@hono/node-server"), import("./app.ts")]);
  const { fetch, close } = createApp(options);
  const listener = getRequestListener(fetch);
  const server = await serverOf(options, (request, response) => void listener(request, response));
  server.maxConnections = GATEWAY_CONNECTIONS_MAX;
  // `closeAllConnections` would miss those that have not finished their handshake.
  const sockets = new Set<Socket>();
  server.on("connection", (socket) => {
    sockets.add(socket);
    socket.once("close", () => sockets.delete(socket));
  });
  const { host, port, tls, tlsFiles } = options;
  await new Promise<void>((resolve, reject) => {
    server.once("error", (error) => reject(listenError(error, options)));
    server.listen({ host, port, exclusive: true }, () => resolve());
  });
  const address = server.address() as AddressInfo;
  return {
    url: `${(tls ?? tlsFiles) === undefined ? "http" : "https"}://${host.includes(":") ? `[${host}]` : host}:${address.port}`,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        close();
        for (const socket of sockets) socket.destroy();
      }),
  };
}
