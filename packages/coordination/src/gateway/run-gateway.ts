/** Starts and stops a gateway: its mirror, and the service's protocol on its port. */
import { basename, resolve } from "node:path";
import { follow } from "@narses/connect";
import { atOnce, NarsesError, type Logger, type StateMachine } from "@narses/core";
import { loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { createFileLogger, loadCluster } from "@narses/host";
import type { Mirror } from "@narses/mirror";
import { silentLogger } from "@narses/runtime";
import { addressOption, CommandError, EXIT, failureOf, integerOption, Option, type Command } from "@narses/cli";
import {
  formatAddress,
  gatewayPages,
  openProbePorts,
  parseProbeUrls,
  type Address,
  type Listener,
  type Pages,
} from "@narses/gateway";
import { addTlsOptions, openListener, tlsFilesOf, type TlsFlags } from "./listener.ts";
import { gatewayFiles } from "./service-cluster.ts";
import type { GatewayParts, Service } from "./service.ts";
import { partySeal } from "./party-seal.ts";

/** A gateway may start before its replicas, and waits this long for them. */
const START_MS = 3_600_000;

type LogLevel = keyof Logger | "silent";

export interface GatewayFlags extends TlsFlags {
  readonly listenMetricsUrls?: string;
  readonly listen: Address;
  readonly logLevel: LogLevel;
  readonly logFile?: string;
  readonly cacheBytes?: number;
}

/** Adds the options that `gateway` and `dev` share. */
export function addGatewayOptions(command: Command, service: Service, logLevel: LogLevel): void {
  const address = { host: "127.0.0.1", port: service.port };
  const needs = service.checksTokens === undefined ? "--tls-ca" : "TLS and --tokens";
  const listen = new Option("--listen <HOST:PORT>", `address for clients; beyond loopback, it needs ${needs}`);
  const level = new Option("--log-level <LEVEL>", "least severe message to log");
  addTlsOptions(command.addOption(listen.argParser(addressOption).default(address, formatAddress(address))));
  service.addServeOptions(command);
  const cache = "bytes of the gateway's state to keep in memory (default: 64 MiB)";
  command
    .option("--listen-metrics-urls <URL,…>", "also serve probes and metrics here, from the start")
    .option("--cache-bytes <BYTES>", cache, integerOption(2 ** 20, Number.MAX_SAFE_INTEGER))
    .addOption(level.choices(["debug", "info", "warn", "error", "silent"]).default(logLevel))
    .option("--log-file <FILE>", "append the log (JSON lines) to FILE (default: stderr)");
}

export const loggerOf = ({ logLevel, logFile }: GatewayFlags): Logger =>
  logLevel === "silent" ? silentLogger : createFileLogger(logFile ?? process.stderr.fd, logLevel);

/** The port is opened before anything else starts, so that a wrong option or a port in use fails at once. */
export function listenFor(service: Service, flags: GatewayFlags, logger: Logger): Promise<Listener> {
  atOnce(service.checkFlags?.(flags), "checkFlags must be synchronous");
  if (flags.listenMetricsUrls !== undefined) parseProbeUrls(flags.listenMetricsUrls);
  return openListener({
    address: flags.listen,
    tls: flags,
    protocols: service.protocols,
    notReadyAnswer: service.notReadyAnswer,
    checksTokens: service.checksTokens?.(flags),
    logger,
  });
}

export interface GatewayOptions {
  readonly home: string;
  readonly passphrase?: string | undefined;
  readonly listener: Listener;
  /** The values of the options, including the service's own. */
  readonly flags: Partial<GatewayFlags>;
  readonly logger: Logger;
  /** Aborts the start. */
  readonly signal: AbortSignal;
}

export interface RunningGateway {
  /** Resolves with the cause if the mirror stops by itself. */
  readonly failed: Promise<Error>;
  /** Stops serving, and closes the listener and the mirror. */
  stop(): Promise<void>;
}

/** After a restore, a gateway has the new cluster file and the old cluster's state. */
function explainStart(data: string, error: unknown): unknown {
  if (error instanceof NarsesError && error.code === "DATA_DIR_LOCKED") {
    // The advice for a locked replica would name `stop`, which does not stop gateways.
    const problem = `another gateway uses ${data}; end that process, or give this gateway a home of its own`;
    return new CommandError(error.code, EXIT.setup, problem, error.data);
  }
  if (!(error instanceof NarsesError) || error.code !== "DATA_DIR_FOREIGN") return error;
  const advice = `if this one was restored from that one, delete ${data}, and the gateway fetches the state again`;
  const message = `the gateway holds the state of another cluster than its cluster.json names; ${advice}`;
  return new NarsesError("DATA_DIR_FOREIGN", message, error.data, { cause: error });
}

function explainStop(home: string, cause: Error): CommandError {
  const { code, exit, message, data } = failureOf(cause);
  return new CommandError(code, exit, `the gateway ${home} has stopped, because its mirror did: ${message}`, data);
}

function followFrom(app: StateMachine, { home, passphrase, flags, logger, signal }: GatewayOptions): Promise<Mirror> {
  const { cluster, key, data } = gatewayFiles(home);
  return follow({
    cluster,
    key,
    ...(passphrase !== undefined && { passphrase }),
    app,
    dir: data,
    ...(flags.cacheBytes !== undefined && { cacheBytes: flags.cacheBytes }),
    timeouts: { connectMs: START_MS },
    startMs: START_MS,
    logger,
    signal,
  }).catch((error: unknown) => {
    throw explainStart(data, error);
  });
}

/**
 * Resolves when the gateway serves clients, which is after its first linearizable read.
 * @throws the errors of `follow`.
 * @example
 * const gateway = await startServiceGateway(service, { home, listener, flags: {}, logger, signal });
 * await gateway.stop();
 */
export async function startServiceGateway(service: Service, options: GatewayOptions): Promise<RunningGateway> {
  let pages = service.startingPages ?? gatewayPages(() => false);
  const { flags, logger } = options;
  const secure = { tls: tlsFilesOf(flags), crl: flags.clientCrlFile };
  const closePorts = await openProbePorts(flags.listenMetricsUrls, { ...secure, logger, pages: () => pages });
  try {
    const gateway = await startServing(service, options);
    pages = gateway.pages;
    return { failed: gateway.failed, stop: () => closePorts().then(() => gateway.stop()) };
  } catch (error) {
    await closePorts();
    throw error;
  }
}

async function startServing(
  service: Service,
  options: GatewayOptions,
): Promise<RunningGateway & { readonly pages: Pages }> {
  const { home, listener, flags, logger, passphrase } = options;
  // The gateway may wait an hour for its replicas, so it first checks what its file shows.
  if (service.checkCluster !== undefined) service.checkCluster(await loadCluster(gatewayFiles(home).cluster), flags);
  const createApp = await service.loadApp();
  const app = createApp();
  const mirror = await followFrom(app, options);
  let pages = gatewayPages(
    () => mirror.client.status().connected.length >= mirror.client.epochs.current.quorums.strong,
  );
  const parts: GatewayParts = {
    name: basename(resolve(home)),
    home,
    mirror,
    app,
    listener,
    logger,
    follow: (otherHome, otherApp, signal) => followFrom(otherApp, { ...options, home: otherHome, signal }),
    setPages(own) {
      pages = own;
    },
    loadSeal() {
      const { seed } = loadKeyFile(gatewayFiles(home).key, passphrase === undefined ? {} : { passphrase });
      return partySeal(mirror, signingKeyFromSeed(seed));
    },
  };
  const serve = async (): ReturnType<Service["serve"]> => {
    service.checkCluster?.(mirror.client.epochs.current.cluster, flags);
    return service.serve(parts, flags);
  };
  const stopServing = await serve().catch(async (error: unknown) => {
    await mirror.close();
    throw error;
  });
  return {
    pages,
    failed: new Promise((report) => void mirror.stopped.then((cause) => cause && report(explainStop(home, cause)))),
    stop: async () => {
      await stopServing();
      await listener.close();
      await mirror.close();
    },
  };
}
