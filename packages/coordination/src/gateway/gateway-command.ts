/** `gateway`: serves the service's clients until SIGTERM. */
import { existsSync } from "node:fs";
import { tuneProcess } from "@narses/host";
import {
  CommandError,
  examples,
  EXIT,
  readPassphrase,
  type Command,
  type CommandContext,
  type Runner,
} from "@narses/cli";
import { untilStopped } from "./lifetime.ts";
import { addGatewayOptions, listenFor, loggerOf, startServiceGateway, type GatewayFlags } from "./run-gateway.ts";
import { gatewayFiles, gatewayHome } from "./service-cluster.ts";
import type { Service } from "./service.ts";

const NOTE_AFTER_MS = 3_000;

interface Flags extends GatewayFlags {
  readonly home: string;
  readonly passphraseFile?: string;
}

/** @throws CommandError, which names the option `field`, if the directory lacks a key or a cluster file. */
export function requireGatewayHome(home: string, field = "home"): void {
  const { key, cluster } = gatewayFiles(home);
  if (existsSync(key) && existsSync(cluster)) return;
  const first = gatewayHome(home, 0);
  const advice = existsSync(first) ? `pass ${first}` : "`init` creates one, which holds gateway.key and cluster.json";
  const message = `--${field} ${home} is not the home directory of a gateway; ${advice}`;
  throw new CommandError("CONFIG_INVALID", EXIT.setup, message, { field, home });
}

async function runGateway({ output, signal }: CommandContext, flags: Flags, service: Service): Promise<undefined> {
  const { home } = flags;
  requireGatewayHome(home);
  const passphrase = readPassphrase(flags.passphraseFile);
  const logger = loggerOf(flags);
  const listener = await listenFor(service, flags, logger);
  tuneProcess();
  const { cluster, key } = gatewayFiles(home);
  const status = `${service.name} status --cluster ${cluster} --key ${key}`;
  const waiting = `waiting for a quorum of replicas and for their state; to see them, run: ${status}`;
  const note = setTimeout(() => output.note(waiting), NOTE_AFTER_MS);
  try {
    const gateway = await startServiceGateway(service, { home, passphrase, listener, flags, logger, signal });
    clearTimeout(note);
    const endpoint = service.endpointOf(listener);
    output.result({ ready: true, endpoint, pid: process.pid }, `ready ${endpoint} pid ${process.pid}`);
    await untilStopped(signal, [gateway.failed]).finally(() => gateway.stop());
  } catch (error) {
    if (error !== signal.reason) throw error;
  } finally {
    clearTimeout(note);
    await listener.close();
  }
  return undefined;
}

/**
 * Adds the options and the action of `gateway`.
 * @example
 * addGateway(program.command("gateway"), runner, service);
 */
export function addGateway(command: Command, runner: Runner, service: Service): void {
  const line = `${service.name} gateway --home ${service.directory}/gateway-0`;
  command
    .requiredOption("--home <DIR>", "home directory of the gateway, made by `init`")
    .option("--passphrase-file <FILE>", "file with the passphrase of gateway.key, if it is encrypted");
  addGatewayOptions(command, service, "info");
  examples(command, [
    line,
    `${line} --listen 10.0.0.5:${service.port} --tls-cert server.crt --tls-key server.key --tls-ca ca.crt`,
  ]);
  runner.run(command, (context, _args, flags: Flags) => runGateway(context, flags, service), {
    isServer: true,
    homes: ({ home }) => [home],
  });
}
