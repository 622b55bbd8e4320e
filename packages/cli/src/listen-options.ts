/** The options with which a user tells a server where and how to listen. */
import { InvalidArgumentError, Option, type Command } from "commander";
import { usage } from "./failure.ts";
import { parseAddress, readTokens, type Address, type CertificateFiles, type GatewayOptions } from "@narses/gateway";
import { integerOption } from "./options.ts";

/** The values of the options that `addTlsOptions` adds. */
export interface TlsFlags {
  readonly tlsCert?: string;
  readonly tlsKey?: string;
}

/**
 * Adds `--tls-cert` and `--tls-key`, and returns the command.
 * @example
 * addTlsOptions(program.command("serve"));
 */
export const addTlsOptions = (command: Command): Command =>
  command
    .option("--tls-cert <FILE>", "certificate chain in PEM format, to serve HTTPS; changes are reloaded")
    .option("--tls-key <FILE>", "private key of the certificate");

/**
 * Returns the `tlsFiles` of `startGateway`, or undefined if the user asks for no TLS. `ca` is the value of `--tls-ca`.
 * @throws CommandError if only one of the two options is given.
 * @example
 * await startGateway({ host, port, connection, note, tlsFiles: tlsFilesOf(flags) });
 */
export function tlsFilesOf({ tlsCert, tlsKey }: TlsFlags, ca?: string): CertificateFiles | undefined {
  if ((tlsCert ?? tlsKey ?? ca) === undefined) return undefined;
  if (tlsCert === undefined || tlsKey === undefined) throw usage("pass both --tls-cert and --tls-key", "tls-cert");
  return { cert: tlsCert, key: tlsKey, ...(ca !== undefined && { ca }) };
}

/** @example command.option("--dns-listen <HOST:PORT>", "address for DNS", addressOption); */
export function addressOption(text: string): Address {
  const address = parseAddress(text);
  if (address !== undefined) return address;
  throw new InvalidArgumentError("It must be HOST:PORT, such as 127.0.0.1:2379 or [::1]:2379, or only a port.");
}

/** The values of the options that `addListenOptions` adds. */
export interface ListenFlags extends TlsFlags, Address {
  readonly listen?: Address;
  readonly listenMetricsUrls?: string;
  readonly tlsCa?: string;
  readonly tokens?: string;
}

/**
 * Adds the address, TLS and token options of an HTTP gateway whose default port is `port`, and returns the command.
 * @example addListenOptions(program.command("serve"), 7070);
 */
export function addListenOptions(command: Command, port: number): Command {
  const listen = new Option("--listen <HOST:PORT>", "address for clients; beyond loopback, use --tokens and TLS");
  command
    .addOption(listen.argParser(addressOption).conflicts(["host", "port"]))
    .option("--host <HOST>", "only the host of --listen", "127.0.0.1")
    .option("--port <PORT>", "only the port of --listen; 0 picks a free port", integerOption(0, 65_535), port)
    .option("--listen-metrics-urls <URL,…>", "also serve probes and metrics here, without a token");
  return addTlsOptions(command)
    .option("--tls-ca <FILE>", "admit only clients with a certificate from this authority (PEM)")
    .option("--tokens <FILE>", "file of access tokens; each line has a role (reader or writer) and a token");
}

/**
 * Turns the flags into options of `startGateway`.
 * @example await startGateway({ ...readListenOptions(flags), connection, note });
 */
export function readListenOptions(
  flags: ListenFlags,
): Pick<GatewayOptions, "host" | "port" | "tlsFiles" | "tokens" | "metricsUrls"> {
  const { host, port } = flags.listen ?? flags;
  const tlsFiles = tlsFilesOf(flags, flags.tlsCa);
  return {
    host,
    port,
    tlsFiles,
    metricsUrls: flags.listenMetricsUrls,
    tokens: flags.tokens === undefined ? undefined : readTokens(flags.tokens),
  };
}
