/** The TLS options of a gateway. The flags have etcd's names and meanings. */
import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { createSecureContext, type TlsOptions } from "node:tls";
import { CommandError, EXIT, usage, type Command } from "narses/cli";

export interface TlsFlags {
  readonly certFile?: string;
  readonly keyFile?: string;
  readonly trustedCaFile?: string;
  readonly clientCertAuth?: boolean;
}

export function addTlsOptions(command: Command): Command {
  return command
    .option("--cert-file <FILE>", "serve TLS with this certificate (PEM)")
    .option("--key-file <FILE>", "private key of the certificate (PEM)")
    .option("--trusted-ca-file <FILE>", "admit only clients with a certificate from this authority (PEM)")
    .option("--client-cert-auth", "treat the common name of a client's certificate as its user name");
}

function checked<T>(flags: string, advice: string, make: () => T): T {
  try {
    return make();
  } catch (error) {
    const message = `${flags}: ${advice} (${(error as Error).message})`;
    throw new CommandError("CONFIG_INVALID", EXIT.setup, message, { field: "tls" });
  }
}

/**
 * Reads the files that the flags name. Returns undefined if the flags do not ask for TLS.
 * @throws CommandError if a flag is missing, or if a file does not hold what it should.
 */
export function readTls({ certFile, keyFile, trustedCaFile, clientCertAuth }: TlsFlags): TlsOptions | undefined {
  if ((certFile ?? keyFile ?? trustedCaFile ?? clientCertAuth) === undefined) return undefined;
  if (certFile === undefined || keyFile === undefined)
    throw usage("TLS needs both --cert-file and --key-file", certFile === undefined ? "cert-file" : "key-file");
  if (clientCertAuth === true && trustedCaFile === undefined)
    throw usage("--client-cert-auth needs --trusted-ca-file, the authority that signs the clients", "trusted-ca-file");
  const own = { cert: readFileSync(certFile), key: readFileSync(keyFile) };
  checked(`--cert-file ${certFile} --key-file ${keyFile}`, "pass a certificate and its key in PEM", () => {
    new X509Certificate(own.cert);
    createSecureContext(own);
  });
  if (trustedCaFile === undefined) return own;
  // OpenSSL accepts a file without any certificate, and then refuses every client.
  const ca = readFileSync(trustedCaFile, "utf8");
  checked(`--trusted-ca-file ${trustedCaFile}`, "pass a certificate in PEM", () => new X509Certificate(ca));
  return { ...own, ca, requestCert: true, rejectUnauthorized: true };
}
