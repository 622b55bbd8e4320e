/** The TLS options of a gateway. The flags have etcd's names and meanings. */
import { usage, type CertificateFiles, type Command } from "@narses/cli";

export interface TlsFlags {
  readonly certFile?: string;
  readonly keyFile?: string;
  readonly trustedCaFile?: string;
  readonly clientCertAuth?: boolean;
}

export function addTlsOptions(command: Command): Command {
  return command
    .option("--cert-file <FILE>", "serve TLS with this certificate (PEM); changes are reloaded")
    .option("--key-file <FILE>", "private key of the certificate (PEM)")
    .option("--trusted-ca-file <FILE>", "admit only clients with a certificate from this authority (PEM)")
    .option("--client-cert-auth", "treat the common name of a client's certificate as its user name");
}

/**
 * Returns the files that the flags name, or undefined if the flags do not ask for TLS.
 * @throws CommandError if a flag is missing.
 */
export function tlsFilesOf({
  certFile,
  keyFile,
  trustedCaFile,
  clientCertAuth,
}: TlsFlags): CertificateFiles | undefined {
  if ((certFile ?? keyFile ?? trustedCaFile ?? clientCertAuth) === undefined) return undefined;
  if (certFile === undefined || keyFile === undefined)
    throw usage("TLS needs both --cert-file and --key-file", certFile === undefined ? "cert-file" : "key-file");
  if (clientCertAuth === true && trustedCaFile === undefined)
    throw usage("--client-cert-auth needs --trusted-ca-file, the authority that signs the clients", "trusted-ca-file");
  return { cert: certFile, key: keyFile, ca: trustedCaFile };
}
