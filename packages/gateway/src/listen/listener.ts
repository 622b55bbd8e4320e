/** Opens a port for any protocol. It does the TLS handshake, bounds the connections, and closes them at shutdown. */
import { constants } from "node:crypto";
import { once } from "node:events";
import { createServer, type AddressInfo, type Server, type Socket } from "node:net";
import { createServer as createTlsServer, TLSSocket } from "node:tls";
import { NarsesError, type Logger } from "@narses/core";
import { formatAddress, type Address } from "./address.ts";
import {
  CREDENTIALS_POLL_MS,
  readCertificate,
  reloadCertificate,
  type Certificate,
  type CertificateFiles,
} from "./certificates.ts";
import { Revocations } from "./revocations.ts";

/** The most connections to the gateway of a service. A further one is closed at once. */
const CONNECTIONS_MAX = 16_384;
/** A client that connects while the gateway starts waits this long. Its connection is then closed. */
const STARTING_WAIT_MS = 10_000;
const HANDSHAKE_MS = 10_000;
/** TCP probes a silent client after this long, so that the watches of a machine that has vanished are closed. */
const KEEP_ALIVE_MS = 30_000;
/** A failure that clients can repeat gets one line in the log in this time. */
const WARNING_MS = 10_000;

/** `commonName` is that of the client's verified certificate, with `--client-cert-auth`. */
export type ConnectionHandler = (socket: Socket, commonName: string | undefined) => void;

export interface Listener {
  /** The address, with the port that the system has chosen. */
  readonly address: Address;
  readonly isSecure: boolean;
  /** Starts to serve. Clients that have connected earlier wait until this call, for ten seconds at most. */
  accept(handler: ConnectionHandler): void;
  /** Closes the port and every connection. */
  close(): Promise<void>;
}

export interface PortOptions {
  readonly address: Address;
  /** The flag that sets the address, which errors name. The default is "listen". */
  readonly flag?: string;
  /** The protocols that TLS offers, with the preferred one first. The default is HTTP/1.1. */
  readonly protocols?: readonly string[];
  /** What a client is sent if it has waited in vain for the gateway to start. */
  readonly notReadyAnswer?: string | undefined;
  readonly connectionsMax?: number;
  /** Keeps a connection open for answers after the client has closed its side. */
  readonly allowHalfOpen?: boolean;
  readonly logger: Logger;
}

export interface ListenOptions extends PortOptions {
  /** Serves TLS, and reloads these files. With `ca`, a client needs a certificate from that authority. */
  readonly tls?: CertificateFiles | undefined;
  /** The file that lists revoked client certificates. It is reloaded too. */
  readonly crl?: string | undefined;
  /** A certificate that never changes, in place of `tls`. */
  readonly certificate?: Certificate | undefined;
  /** Passes the common name of each client to the handler. */
  readonly namesClients?: boolean | undefined;
  readonly handshakeMs?: number;
  /**
   * Always lets a probe through. At the limit, the oldest connection makes room. The handshake needs no client
   * certificate, so the server must check each request with `hasTrustedCertificate`.
   */
  readonly admitsProbes?: boolean;
  /** Learns of each connection, and chooses the one that is closed when there is one too many. */
  readonly crowding?: { add(socket: Socket): void; takeVictim(): Socket | undefined };
}

/** @example urlOf(listener); // "https://127.0.0.1:2379" */
export const urlOf = ({ isSecure, address }: Listener): string =>
  `${isSecure ? "https" : "http"}://${formatAddress(address)}`;

/** Node calls a resumed TLS 1.3 session authorized even if its client never showed a certificate. */
export const hasTrustedCertificate = (socket: Socket): socket is TLSSocket =>
  socket instanceof TLSSocket && socket.authorized && socket.getPeerX509Certificate() !== undefined;

function commonNameOf(socket: Socket): string | undefined {
  const name: unknown = hasTrustedCertificate(socket) && socket.getPeerCertificate().subject?.CN;
  return typeof name === "string" ? name : undefined;
}

/** Returns a function that logs a problem, unless it has just logged one. */
export function throttled(log: (problem: string) => void): (problem: string) => void {
  let loggedMs = -Infinity;
  return (problem) => {
    if (performance.now() - loggedMs < WARNING_MS) return;
    loggedMs = performance.now();
    log(problem);
  };
}

/**
 * Closes a TLS connection whose reset Node has missed. If the reset arrives before the server's session tickets are
 * sent, Node drops the error and reports an ordinary end. No later write then finishes, so the socket would never close.
 */
function closeIfReset(socket: TLSSocket): void {
  // `remoteAddress` is cached, so only the handle can tell that the peer is gone.
  const { _handle: handle } = socket as { _handle?: { getpeername?(peer: object): number } | null };
  if ((handle?.getpeername?.({}) ?? 0) < 0) socket.destroy();
}

function serverOf(options: ListenOptions): Server {
  const { tls, logger, allowHalfOpen = false, protocols = ["http/1.1"], handshakeMs = HANDSHAKE_MS } = options;
  const tcp = { allowHalfOpen, noDelay: true, keepAlive: true, keepAliveInitialDelay: KEEP_ALIVE_MS };
  const certificate = tls === undefined ? options.certificate : readCertificate(tls);
  if (certificate === undefined) return createServer(tcp);
  const handshake = { ALPNProtocols: [...protocols], handshakeTimeout: handshakeMs };
  const clients = { requestCert: tls?.ca !== undefined, rejectUnauthorized: options.admitsProbes !== true };
  // A resumed session shows no chain, and so would hide a revoked authority.
  const sessions = options.crl === undefined ? {} : { secureOptions: constants.SSL_OP_NO_TICKET };
  const server = createTlsServer({ ...tcp, ...sessions, ...handshake, ...clients, ...certificate });
  const report = (text: string, isProblem: boolean): void => logger[isProblem ? "warn" : "info"]({}, text);
  const renewing = {
    setSecureContext: (renewed: Certificate) => server.setSecureContext({ ...renewed, ...sessions }),
    once: server.once.bind(server),
  };
  if (tls !== undefined) server.once("listening", () => reloadCertificate(renewing, tls, report));
  const warn = throttled((problem) =>
    logger.warn({ problem }, "a client failed the TLS handshake; check that it uses TLS and the right certificates"),
  );
  return server.on("tlsClientError", (error: NodeJS.ErrnoException, socket) => {
    const problem = String(socket.authorizationError ?? error.code);
    socket.destroy();
    // A probe that only opens the port resets the connection.
    if (problem !== "ECONNRESET") warn(problem);
  });
}

/** Tracks all connections, including those that have not finished their handshake. */
function boundedSockets(server: Server, options: ListenOptions): Set<Socket> {
  const { connectionsMax = CONNECTIONS_MAX, admitsProbes = false, crowding } = options;
  const sockets = new Set<Socket>();
  const takeVictim = (): Socket | undefined => (admitsProbes ? sockets.values().next().value : crowding?.takeVictim());
  if (!admitsProbes && crowding === undefined) server.maxConnections = connectionsMax;
  server.on("connection", (socket) => {
    sockets.add(socket);
    crowding?.add(socket);
    socket.once("close", () => sockets.delete(socket));
    const victim = sockets.size > connectionsMax ? takeVictim() : undefined;
    if (victim !== undefined) sockets.delete(victim.destroy());
  });
  return sockets;
}

async function bind(server: Server, { address, flag = "listen" }: ListenOptions): Promise<void> {
  try {
    await once(server.listen({ ...address, exclusive: true }), "listening");
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    const data = { field: flag, address: formatAddress(address) };
    const isInUse = code === "EADDRINUSE";
    const problem = isInUse
      ? `${data.address} is in use; stop the program that listens there, or pass another address to --${flag}`
      : `this process cannot listen on ${data.address} (${message}); pass an address of this machine to --${flag}, or start again once it is up`;
    throw new NarsesError(isInUse ? "PORT_IN_USE" : "CONFIG_INVALID", problem, data, { cause });
  }
}

/** @throws NarsesError PORT_IN_USE, or CONFIG_INVALID for a wrong certificate or the address of another machine. */
export async function listen(options: ListenOptions): Promise<Listener> {
  const { address, logger } = options;
  const isSecure = (options.tls ?? options.certificate) !== undefined;
  const server = serverOf(options);
  const revocations = options.crl === undefined ? undefined : new Revocations(options.crl);
  const warn = throttled((client) => logger.warn({ client }, "a client with a revoked certificate was refused"));
  const sockets = boundedSockets(server, options);
  const waiting = new Map<Socket, NodeJS.Timeout>();
  let handler: ConnectionHandler | undefined;
  const handOver = (socket: Socket): void =>
    handler?.(socket, options.namesClients === true ? commonNameOf(socket) : undefined);

  server.on(isSecure ? "secureConnection" : "connection", (socket: Socket) => {
    socket.on("error", () => socket.destroy());
    if (socket instanceof TLSSocket) socket.once("end", () => closeIfReset(socket));
    if (socket instanceof TLSSocket && revocations?.refuses(socket) === true) {
      warn(String(socket.remoteAddress));
      return void socket.destroy();
    }
    if (handler !== undefined) return handOver(socket);
    const refuse = (): void => {
      waiting.delete(socket);
      socket.setTimeout(STARTING_WAIT_MS, () => socket.destroy());
      socket.resume().end(options.notReadyAnswer ?? "");
    };
    waiting.set(socket, setTimeout(refuse, STARTING_WAIT_MS));
    socket.once("close", () => {
      clearTimeout(waiting.get(socket));
      waiting.delete(socket);
    });
  });
  await bind(server, options);
  const reloading = revocations && setInterval(() => revocations.reload(logger), CREDENTIALS_POLL_MS).unref();
  const report = throttled((problem) => logger.error({ problem }, "the server could not accept a connection"));
  server.on("error", ({ message }) => report(message));
  return {
    address: { host: address.host, port: (server.address() as AddressInfo).port },
    isSecure,
    accept: (given) => {
      handler = given;
      for (const [socket, timer] of waiting) {
        clearTimeout(timer);
        handOver(socket);
      }
      waiting.clear();
    },
    close: async () => {
      clearInterval(reloading);
      const closed = new Promise((resolve) => server.close(resolve));
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}
