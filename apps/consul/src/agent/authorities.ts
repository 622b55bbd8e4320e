/** Finds the certificate authorities that HTTPS checks trust: Node's, and the system's where Go looks for them. */
import { readdirSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { createSecureContext, rootCertificates, type SecureContext } from "node:tls";

const SYSTEM_FILES = ["/etc/ssl/cert.pem", "/etc/ssl/ca-bundle.pem", "/etc/pki/tls/cacert.pem"];
const SYSTEM_DIRECTORIES = ["/etc/ssl/certs", "/etc/pki/tls/certs"];
const CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

/** Each system has only some of the paths. */
function ifReadable(read: () => string[] | null): string[] {
  try {
    return read() ?? [];
  } catch {
    return [];
  }
}

function readAuthorities(): string[] {
  const { SSL_CERT_FILE, SSL_CERT_DIR, NODE_EXTRA_CA_CERTS } = process.env;
  const directories = SSL_CERT_DIR ? SSL_CERT_DIR.split(delimiter) : SYSTEM_DIRECTORIES;
  const files = [
    ...(SSL_CERT_FILE ? [SSL_CERT_FILE] : SYSTEM_FILES),
    ...(NODE_EXTRA_CA_CERTS ? [NODE_EXTRA_CA_CERTS] : []),
    ...directories.flatMap((path) => ifReadable(() => readdirSync(path).map((name) => join(path, name)))),
  ];
  const found = files.flatMap((path) => ifReadable(() => readFileSync(path, "latin1").match(CERTIFICATE)));
  return [...new Set([...rootCertificates, ...found])];
}

let context: SecureContext | undefined;

/** Reads the files at the first call. As in Go, an intermediate authority among them needs no root. */
export function trustedAuthorities(): SecureContext {
  context ??= createSecureContext({ ca: readAuthorities(), allowPartialTrustChain: true });
  return context;
}
