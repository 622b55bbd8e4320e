/** Runs the gateway's HTTP server. */
import { IncomingMessage } from "node:http";
import { SOCKET_PATH } from "@narses/client";
import { CommandError, EXIT, NarsesError, unawaited, type Logger } from "@narses/core";
import { isLoopback } from "../listen/address.ts";
import type { GatewayOptions } from "./options.ts";
import { Crowding } from "../listen/crowding.ts";
import { checkExposure } from "../listen/exposure.ts";
import { createHttpServer } from "../listen/http.ts";
import { listen, urlOf } from "../listen/listener.ts";
import { openProbePorts } from "../listen/probe-ports.ts";

/** A gateway keeps an idle connection this long. A load balancer usually keeps it for 60 s, and must close it first. */
const GATEWAY_IDLE_MS_MAX = 75_000;
/** The time limits for a request's headers and for the whole request, in milliseconds. */
const LIMITS = { headersTimeout: 10_000, requestTimeout: 30_000, keepAliveTimeout: GATEWAY_IDLE_MS_MAX };
/** The most open connections of a gateway. An idle one then makes room, or else one of the network that has most. */
export const GATEWAY_CONNECTIONS_MAX = 10_000;

/** Connections get at most this share of the process's open files, so that its mirror can still open its own. */
const OPEN_FILES_SHARE = 0.8;

function connectionsMax(): number {
  // A report otherwise asks DNS for the name of every peer.
  Object.assign(process.report, { excludeNetwork: true });
  const { userLimits } = process.report.getReport() as { userLimits?: { open_files?: { soft: number | "unlimited" } } };
  const files = userLimits?.open_files?.soft;
  return Math.min(GATEWAY_CONNECTIONS_MAX, typeof files === "number" ? Math.floor(OPEN_FILES_SHARE * files) : Infinity);
}

/**
 * Only a WebSocket at its path counts as an upgrade. Some HTTP clients offer HTTP/2 with every request, and Node would
 * no longer answer those once the server listens for upgrades.
 */
class GatewayRequest extends IncomingMessage {
  declare private offersUpgrade: boolean;

  get upgrade(): boolean {
    const isSocket = this.url === SOCKET_PATH && this.headers.upgrade?.toLowerCase() === "websocket";
    return this.offersUpgrade && (isSocket || this.method === "CONNECT");
  }

  set upgrade(isOffered: boolean) {
    this.offersUpgrade = isOffered;
  }
}

/** A running gateway. */
export interface Gateway {
  /** The base URL, for example http://127.0.0.1:7070. */
  readonly url: string;
  /** Closes the server and its connections. The connection to the cluster stays open. */
  close(): Promise<void>;
}

/** Gives a failure of `listen` the code that `startGateway` promises. */
function startError(error: Error, port: number): CommandError {
  if (!(error instanceof NarsesError) || error.data["field"] === "tls") {
    const message = `--tls-cert and --tls-key must be a valid certificate and its key, in PEM format: ${error.message}`;
    return new CommandError("TLS_INVALID", EXIT.setup, message, { field: "tls-cert" });
  }
  if (error.code !== "PORT_IN_USE")
    return new CommandError("ADDRESS_INVALID", EXIT.setup, error.message, { field: "host" });
  // `dev` and the demo have no --listen.
  const taken = `port ${port} is taken by another program; stop it, or choose another port`;
  return new CommandError(error.code, EXIT.setup, taken, { field: "port", port });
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
  const { fetch, upgrade, pages, close } = createApp(options);
  const { host, port, tls: certificate, tlsFiles: tls, note } = options;
  const log: Logger["info"] = ({ problem }, text) =>
    unawaited(note(typeof problem === "string" ? `${text} (${problem})` : text));
  const logger = { debug: log, info: log, warn: log, error: log };
  const http = createHttpServer({ ...LIMITS, IncomingMessage: GatewayRequest }, logger, getRequestListener(fetch));
  const crowding = new Crowding(http.on("upgrade", upgrade));
  const bounds = { connectionsMax: connectionsMax(), crowding };
  const listener = await listen({ address: { host, port }, tls, certificate, logger, ...bounds }).catch(
    (error: Error) => {
      http.close();
      throw startError(error, port);
    },
  );
  if (!listener.isSecure && !isLoopback(host))
    unawaited(note(`warning: ${host} is served without TLS, so let only your TLS proxy reach this port`));
  const closePorts = await openProbePorts(options.metricsUrls, { tls, logger, pages: () => pages }).catch(
    async (error: unknown) => {
      http.close();
      await listener.close();
      throw error;
    },
  );
  listener.accept((socket) => http.emit("connection", socket));
  return {
    url: urlOf(listener),
    async close() {
      close();
      http.close();
      await Promise.all([listener.close(), closePorts()]);
    },
  };
}
