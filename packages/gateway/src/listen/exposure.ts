/** Refuses to expose a gateway without protection. A gateway checks this when it starts, and `deploy` does so earlier. */
import { CommandError, EXIT, usage } from "@narses/core";
import { formatAddress, isLoopback, type Address } from "./address.ts";
import type { CertificateFiles } from "./certificates.ts";

/** The options of an HTTP gateway. For the tokens and the certificate, it matters only whether they are present. */
interface Protection {
  readonly host: string;
  readonly tokens?: unknown;
  readonly tls?: unknown;
  readonly tlsFiles?: unknown;
  readonly behindProxy?: boolean | undefined;
}

/** @throws CommandError TOKENS_NEEDED or TLS_NEEDED if other machines could use the gateway, or read its traffic. */
export function checkExposure(options: Protection): void {
  const { host, tokens, tls, tlsFiles, behindProxy = false } = options;
  if (isLoopback(host) && !behindProxy) return;
  const exposed = `${isLoopback(host) ? "a gateway behind a proxy" : `the address ${host}`} can be reached from other machines`;
  if (tokens === undefined) {
    const advice = 'pass --tokens FILE, with a line "reader TOKEN" or "writer TOKEN user=NAME" for each user';
    throw new CommandError("TOKENS_NEEDED", EXIT.usage, `${exposed}; ${advice}`, { field: "tokens" });
  }
  if ((tls ?? tlsFiles) !== undefined || behindProxy) return;
  const advice = "pass --tls-cert and --tls-key, or --behind-proxy if a proxy terminates TLS";
  const message = `${exposed}, and tokens would travel unencrypted; ${advice}`;
  throw new CommandError("TLS_NEEDED", EXIT.usage, message, { field: "tls-cert" });
}

/**
 * A service's gateway acts with its own key for whoever reaches it, so beyond loopback it must know its clients.
 * `checksTokens` is undefined if the service has no tokens.
 */
export function checkServiceExposure(
  { address, checksTokens }: { readonly address: Address; readonly checksTokens?: boolean | undefined },
  secure: CertificateFiles | undefined,
): void {
  if (isLoopback(address.host) || (secure !== undefined && (secure.ca !== undefined || checksTokens === true))) return;
  const [proof, flag] =
    checksTokens === undefined ? ["with client certificates", "--tls-ca"] : ["and tokens", "--tokens"];
  const problem = `other machines could reach the gateway, so it needs TLS ${proof}`;
  const advice = `pass --tls-cert, --tls-key and ${flag}, or listen on 127.0.0.1`;
  throw usage(`--listen ${formatAddress(address)}: ${problem}; ${advice}`, "listen");
}
