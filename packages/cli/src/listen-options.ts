/** The options with which a user gives an HTTP gateway its certificate. */
import type { Command } from "commander";
import { usage } from "./failure.ts";
import type { GatewayOptions } from "@narses/gateway";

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
 * Returns the `tlsFiles` of `startGateway`, or undefined if the user asks for no TLS.
 * @throws CommandError if only one of the two options is given.
 * @example
 * await startGateway({ host, port, connection, note, tlsFiles: tlsFilesOf(flags) });
 */
export function tlsFilesOf({ tlsCert, tlsKey }: TlsFlags): GatewayOptions["tlsFiles"] {
  if (tlsCert === undefined && tlsKey === undefined) return undefined;
  if (tlsCert === undefined || tlsKey === undefined) throw usage("pass both --tls-cert and --tls-key", "tls-cert");
  return { cert: tlsCert, key: tlsKey };
}
