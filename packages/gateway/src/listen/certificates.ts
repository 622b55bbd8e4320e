/** Reads TLS certificates, and gives a running server the new ones when their files change. */
import { createPrivateKey, X509Certificate } from "node:crypto";
import { createSecureContext } from "node:tls";
import { NarsesError, unawaited } from "@narses/core";
import { readInputFile } from "@narses/storage/input-file";

/** A changed certificate or admin token takes effect within this time. */
export const CREDENTIALS_POLL_MS = 2_000;
const EXPIRES_SOON_MS = 14 * 86_400_000;

/** The paths of a server's PEM files. */
export interface CertificateFiles {
  /** The certificate, followed by any intermediate ones. */
  readonly cert: string;
  /** Its private key. */
  readonly key: string;
  /** The authority that signs the certificates of clients. */
  readonly ca?: string | undefined;
}

/** The contents of `CertificateFiles`, in the form that Node's servers take. */
export interface Certificate {
  readonly cert: string;
  readonly key: string;
  readonly ca?: string;
}

/** What a reload needs of an HTTPS or TLS server. Public declarations must compile without Node's types. */
interface SecureServer {
  setSecureContext(certificate: Certificate): void;
  once(event: "close", listener: () => void): unknown;
}

export function checked<T>(file: string, advice: string, make: () => T): T {
  try {
    return make();
  } catch (cause) {
    const message = `${file}: ${advice} (${(cause as Error).message})`;
    throw new NarsesError("CONFIG_INVALID", message, { field: "tls", file }, { cause });
  }
}

/** A larger certificate, key or list of authorities is refused. */
const PEM_FILE_BYTES_MAX = 4 << 20;

const read = (file: string): string =>
  checked(file, "cannot be read", () => readInputFile(file, PEM_FILE_BYTES_MAX).toString());
const parse = (file: string, text: string): X509Certificate =>
  checked(file, "pass a certificate in PEM", () => new X509Certificate(text));

/** OpenSSL's note behind a certificate, which says that it is trusted to sign clients. */
const TRUSTED_FOR_CLIENTS = Buffer.from("300c300a06082b06010505070302", "hex");
const BEGIN = "-----BEGIN CERTIFICATE-----";
const END = "-----END CERTIFICATE-----";

/**
 * OpenSSL follows a chain up to a self-signed root, unless a certificate is marked as trusted. To add that root would
 * admit the clients of all its other authorities, so each intermediate authority in the file gets the mark.
 */
function asAnchors(file: string, text: string): string {
  const [head, ...entries] = text.split(BEGIN);
  const marked = entries.map((entry) => {
    const { raw, subject, issuer } = parse(file, BEGIN + entry);
    if (subject === issuer) return BEGIN + entry;
    const lines = Buffer.concat([raw, TRUSTED_FOR_CLIENTS])
      .toString("base64")
      .replace(/.{1,64}/g, "$&\n");
    const rest = entry.slice(entry.indexOf(END) + END.length);
    return `-----BEGIN TRUSTED CERTIFICATE-----\n${lines}-----END TRUSTED CERTIFICATE-----${rest}`;
  });
  return head + marked.join("");
}

/** Returns the time at which a certificate expires. */
export const expiryOf = ({ cert }: Certificate): Date => new Date(new X509Certificate(cert).validTo);

/** A short-lived certificate is renewed late by design, so only the last quarter of its life counts. */
function expiresSoon({ cert }: Certificate): boolean {
  const { validFrom, validTo } = new X509Certificate(cert);
  const endMs = Date.parse(validTo);
  return endMs - Date.now() < Math.min(EXPIRES_SOON_MS, (endMs - Date.parse(validFrom)) / 4);
}

/**
 * Reads and checks a server's certificate.
 * @throws NarsesError CONFIG_INVALID if a file holds something else, or if the certificate is not valid now.
 * @example
 * const files = { cert: "server.crt", key: "server.key" };
 * const server = https.createServer(readCertificate(files), handler);
 */
export function readCertificate(files: CertificateFiles): Certificate {
  const own = { cert: read(files.cert), key: read(files.key) };
  const leaf = parse(files.cert, own.cert);
  const { validFrom, validTo } = leaf;
  checked(`${files.cert} and ${files.key}`, "pass a certificate and its key in PEM", () => {
    createSecureContext(own);
    // Node accepts an empty key, or one of another algorithm, and then fails every handshake.
    if (!leaf.checkPrivateKey(createPrivateKey(own.key)))
      throw new RangeError("the key belongs to another certificate");
  });
  const refuse = (problem: string, date: string): NarsesError => {
    const advice = "so every client would refuse it; renew it, or correct this machine's clock";
    const message = `${files.cert}: the certificate ${problem} ${new Date(date).toISOString()}, ${advice}`;
    return new NarsesError("CONFIG_INVALID", message, { field: "tls", file: files.cert });
  };
  if (Date.parse(validTo) < Date.now()) throw refuse("expired at", validTo);
  if (Date.parse(validFrom) > Date.now()) throw refuse("is not valid before", validFrom);
  if (files.ca === undefined) return own;
  // OpenSSL accepts a file without any certificate, and then refuses every client.
  const ca = read(files.ca);
  parse(files.ca, ca);
  return { ...own, ca: asAnchors(files.ca, ca) };
}

/**
 * Checks the files every two seconds until the server closes, and uses a changed certificate for new connections. If
 * the files are invalid, the server keeps its certificate. `report` is called once for each change and each problem.
 * A certificate that expires soon is such a problem.
 * @example
 * reloadCertificate(server, files, (text, isProblem) => (isProblem ? console.warn(text) : console.log(text)));
 */
export function reloadCertificate(
  server: SecureServer,
  files: CertificateFiles,
  report: (text: string, isProblem: boolean) => void,
): void {
  // The files are compared by content, because Kubernetes renews them by swapping a link to their directory.
  let inUse: string | undefined;
  let problem: string | undefined;
  let expiring: string | undefined;
  const reload = (): void => {
    try {
      const certificate = readCertificate(files);
      const contents = JSON.stringify(certificate);
      problem = undefined;
      if (certificate.cert !== expiring && expiresSoon(certificate)) {
        expiring = certificate.cert;
        const advice = "after that, clients refuse it and this server cannot start, so renew it";
        unawaited(report(`${files.cert} expires at ${expiryOf(certificate).toISOString()}; ${advice}`, true));
      }
      if (contents === inUse) return;
      server.setSecureContext(certificate);
      if (inUse !== undefined)
        unawaited(report(`${files.cert} was reloaded; it expires at ${expiryOf(certificate).toISOString()}`, false));
      inUse = contents;
    } catch (error) {
      const { message } = error as Error;
      if (message !== problem) unawaited(report(`${message}. The server keeps the certificate that it has`, true));
      problem = message;
    }
  };
  reload();
  const timer = setInterval(reload, CREDENTIALS_POLL_MS).unref();
  server.once("close", () => clearInterval(timer));
}
