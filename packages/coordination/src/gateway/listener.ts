/** Opens the port of a service's gateway, and refuses to expose it without protection. */
import { CommandError, failureOf, usage, type Command } from "@narses/cli";
import { checkServiceExposure, listen, type CertificateFiles, type Listener, type PortOptions } from "@narses/gateway";

/** The fields have the names of etcd's flags. */
export interface TlsFlags {
  readonly certFile?: string;
  readonly keyFile?: string;
  readonly trustedCaFile?: string;
  readonly clientCertAuth?: boolean;
  readonly clientCrlFile?: string;
}

export function addTlsOptions(command: Command): Command {
  return command
    .option("--tls-cert, --cert-file <FILE>", "serve TLS with this certificate (PEM); changes are reloaded")
    .option("--tls-key, --key-file <FILE>", "private key of the certificate (PEM)")
    .option("--tls-ca, --trusted-ca-file <FILE>", "admit only clients with a certificate from this authority (PEM)")
    .option("--client-crl-file <FILE>", "refuse the client certificates in this revocation list (PEM or DER)")
    .option("--client-cert-auth", "require client certificates; etcd takes their common name as the user");
}

export interface ListenerOptions extends PortOptions {
  readonly tls: TlsFlags;
  /** Whether the service asks every client for a token. It is undefined if the service has no tokens. */
  readonly checksTokens?: boolean | undefined;
  /** Allows any address without TLS, for a port that serves only what everybody may read. */
  readonly isPublic?: boolean;
}

export function tlsFilesOf(flags: TlsFlags): CertificateFiles | undefined {
  const { certFile, keyFile, trustedCaFile, clientCertAuth, clientCrlFile } = flags;
  if (clientCrlFile !== undefined && trustedCaFile === undefined)
    throw usage("--client-crl-file needs --tls-ca, the authority that signs the clients", "trusted-ca-file");
  if ((certFile ?? keyFile ?? trustedCaFile ?? clientCertAuth) === undefined) return undefined;
  if (certFile === undefined || keyFile === undefined)
    throw usage("TLS needs both --tls-cert and --tls-key", certFile === undefined ? "cert-file" : "key-file");
  if (clientCertAuth === true && trustedCaFile === undefined)
    throw usage("--client-cert-auth needs --tls-ca, the authority that signs the clients", "trusted-ca-file");
  return { cert: certFile, key: keyFile, ca: trustedCaFile };
}

/**
 * Opens the port.
 * @throws CommandError for unsafe options or an unusable address, and NarsesError for a wrong certificate.
 * @example const listener = await openListener({ address: { host: "127.0.0.1", port: 0 }, tls: {}, logger });
 */
export async function openListener(options: ListenerOptions): Promise<Listener> {
  const tls = tlsFilesOf(options.tls);
  if (options.isPublic !== true) checkServiceExposure(options, tls);
  const { clientCrlFile: crl, clientCertAuth: namesClients } = options.tls;
  return listen({ ...options, tls, crl, namesClients }).catch((error: unknown) => {
    const { code, exit, message, data } = failureOf(error);
    throw "address" in data ? new CommandError(code, exit, message, data) : error;
  });
}
