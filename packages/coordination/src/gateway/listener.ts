/** The port of a gateway. It does the TLS handshake, and hands each connection to the service's protocol. */
import { once } from "node:events";
import { createServer, type AddressInfo, type Server, type Socket } from "node:net";
import { createServer as createTlsServer, TLSSocket } from "node:tls";
import { NarsesError, type Logger } from "@narses/core";
import { CommandError, EXIT, readCertificate, reloadCertificate, usage, type CertificateFiles } from "@narses/cli";
import { formatAddress, isLoopback, type Address } from "./address.ts";
import { tlsFilesOf, type TlsFlags } from "./tls.ts";

/** The most connections of one gateway. A further one is closed at once. */
const CONNECTIONS_MAX = 16_384;
/** A client that connects while the gateway starts waits this long. Its connection is then closed. */
const STARTING_WAIT_MS = 10_000;
const HANDSHAKE_MS = 10_000;
/** TCP probes a silent client after this long, so that the watches of a machine that has vanished are closed. */
const KEEP_ALIVE_MS = 30_000;
/** A client that retries with a wrong certificate gets one line in the log in this time. */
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

export interface ListenerOptions {
  readonly address: Address;
  readonly tls: TlsFlags;
  /** The protocols that TLS offers, with the preferred one first. */
  readonly protocols: readonly string[];
  /** What a client is sent if it has waited in vain for the gateway to start. */
  readonly notReadyAnswer?: string | undefined;
  /** Whether the service asks every client for a token. It is undefined if the service has no tokens. */
  readonly checksTokens?: boolean | undefined;
  readonly logger: Logger;
}

async function bind(server: Server, address: Address): Promise<void> {
  try {
    await once(server.listen(address), "listening");
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const text = formatAddress(address);
    if (code !== "EADDRINUSE") {
      const problem = `the gateway cannot listen on ${text} (${message}); pass an address of this machine to --listen`;
      throw new CommandError("CONFIG_INVALID", EXIT.setup, problem, { field: "listen" });
    }
    const problem = `${text} is in use; stop the program that listens there, or pass another address to --listen`;
    throw new NarsesError("PORT_IN_USE", problem, { address: text });
  }
}

function commonNameOf(socket: Socket): string | undefined {
  if (!(socket instanceof TLSSocket) || !socket.authorized) return undefined;
  const name: unknown = socket.getPeerCertificate().subject?.CN;
  return typeof name === "string" ? name : undefined;
}

function warnOfHandshakes(server: Server, logger: Logger): void {
  let warnedMs = -Infinity;
  server.on("tlsClientError", (error: NodeJS.ErrnoException, socket: TLSSocket) => {
    const problem = String(socket.authorizationError ?? error.code);
    socket.destroy();
    // A probe that only opens the port resets the connection.
    if (problem === "ECONNRESET" || performance.now() - warnedMs < WARNING_MS) return;
    warnedMs = performance.now();
    logger.warn({ problem }, "a client failed the TLS handshake; check that it uses TLS and the right certificates");
  });
}

/** A gateway acts with its own key for whoever reaches it, so beyond loopback it must know its clients. */
function requireProtection({ address, checksTokens }: ListenerOptions, secure: CertificateFiles | undefined): void {
  if (isLoopback(address.host) || (secure !== undefined && (secure.ca !== undefined || checksTokens === true))) return;
  const [proof, flag] =
    checksTokens === undefined ? ["with client certificates", "--trusted-ca-file"] : ["and tokens", "--tokens"];
  const problem = `other machines could reach the gateway, so it needs TLS ${proof}`;
  const advice = `pass --cert-file, --key-file and ${flag}, or listen on 127.0.0.1`;
  throw usage(`--listen ${formatAddress(address)}: ${problem}; ${advice}`, "listen");
}

function serverOf({ protocols, logger }: ListenerOptions, files: CertificateFiles | undefined): Server {
  const tcp = { noDelay: true, keepAlive: true, keepAliveInitialDelay: KEEP_ALIVE_MS };
  if (files === undefined) return createServer(tcp);
  const handshake = { ALPNProtocols: [...protocols], handshakeTimeout: HANDSHAKE_MS };
  const clients = { requestCert: files.ca !== undefined, rejectUnauthorized: true };
  const server = createTlsServer({ ...tcp, ...handshake, ...clients, ...readCertificate(files) });
  server.once("listening", () =>
    reloadCertificate(server, files, (text, isProblem) => (isProblem ? logger.warn({}, text) : logger.info({}, text))),
  );
  return server;
}

/**
 * Opens the port.
 * @throws CommandError if the options are unsafe or wrong, and NarsesError PORT_IN_USE.
 */
export async function openListener(options: ListenerOptions): Promise<Listener> {
  const { address, tls, logger } = options;
  const secure = tlsFilesOf(tls);
  requireProtection(options, secure);
  const server = serverOf(options, secure);
  server.maxConnections = CONNECTIONS_MAX;
  const sockets = new Set<Socket>();
  const waiting = new Map<Socket, NodeJS.Timeout>();
  let handler: ConnectionHandler | undefined;
  const handOver = (socket: Socket): void =>
    handler?.(socket, tls.clientCertAuth === true ? commonNameOf(socket) : undefined);

  server.on("connection", (socket) => {
    sockets.add(socket);
    socket.once("close", () => sockets.delete(socket));
  });
  server.on(secure === undefined ? "connection" : "secureConnection", (socket: Socket) => {
    socket.on("error", () => socket.destroy());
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
  warnOfHandshakes(server, logger);
  await bind(server, address);
  server.on("error", ({ message }) => logger.error({ problem: message }, "the gateway could not accept a connection"));
  return {
    address: { host: address.host, port: (server.address() as AddressInfo).port },
    isSecure: secure !== undefined,
    accept: (given) => {
      handler = given;
      for (const [socket, timer] of waiting) {
        clearTimeout(timer);
        handOver(socket);
      }
      waiting.clear();
    },
    close: async () => {
      const closed = new Promise((resolve) => server.close(resolve));
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}
