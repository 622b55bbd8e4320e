/** Runs the gateway's HTTP server. */
import { CommandError, EXIT, unawaited } from "@narses/core/internal";
import { NarsesError, type Logger } from "@narses/core";
import { isLoopback } from "../listen/address.ts";
import type { GatewayOptions } from "./options.ts";
import { checkExposure } from "../listen/exposure.ts";
import { createHttpServer } from "../listen/http.ts";
import { listen, urlOf } from "../listen/listener.ts";
import { openProbePorts } from "../listen/probe-ports.ts";

/** The time limits for a request's headers and for the whole request, in milliseconds. */
const LIMITS = { headersTimeout: 10_000, requestTimeout: 30_000 };
/** The most open connections of a gateway. Further ones are closed at once. */
export const GATEWAY_CONNECTIONS_MAX = 500;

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
  const { fetch, pages, close } = createApp(options);
  const { host, port, tls: certificate, tlsFiles: tls, note } = options;
  const log: Logger["info"] = ({ problem }, text) =>
    unawaited(note(typeof problem === "string" ? `${text} (${problem})` : text));
  const logger = { debug: log, info: log, warn: log, error: log };
  const listening = { address: { host, port }, tls, certificate, logger, connectionsMax: GATEWAY_CONNECTIONS_MAX };
  const listener = await listen(listening).catch((error: Error) => Promise.reject(startError(error, port)));
  if (!listener.isSecure && !isLoopback(host))
    unawaited(note(`warning: ${host} is served without TLS, so let only your TLS proxy reach this port`));
  const closePorts = await openProbePorts(options.metricsUrls, { tls, logger, pages: () => pages }).catch(
    async (error: unknown) => {
      await listener.close();
      throw error;
    },
  );
  const http = createHttpServer(LIMITS, logger, getRequestListener(fetch));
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
