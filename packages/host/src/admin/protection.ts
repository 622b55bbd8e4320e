/** Decides who may use the admin endpoint: a client with the token, or with a certificate from the trusted authority. */
import type { IncomingMessage } from "node:http";
import { NarsesError } from "@narses/core";
import {
  bearerToken,
  CREDENTIALS_POLL_MS,
  hasTrustedCertificate,
  isLoopback,
  parseSingleToken,
  parseTokens,
  readTokenText,
  readCertificate,
  type CertificateFiles,
  type Tokens,
} from "@narses/gateway";

/** The files that protect the admin endpoint. */
export interface AdminProtection {
  /** Serves HTTPS. With `ca`, a certificate from that authority admits a client. */
  readonly tls?: CertificateFiles | undefined;
  /** The file with one bearer token, or with a role and a token on each line. Every role admits a client. */
  readonly tokenFile?: string | undefined;
}

function readAdminTokens(file: string): Tokens {
  try {
    const text = readTokenText(file);
    const advice = "The file may instead hold only a token of at least 24 characters";
    return parseSingleToken(text) ?? parseTokens(text, (problem) => new RangeError(`${problem}. ${advice}`));
  } catch (error) {
    const message = `the admin token ${file} cannot be read: ${(error as Error).message}`;
    throw new NarsesError("CONFIG_INVALID", message, { field: "adminTokenFile", file });
  }
}

/** @throws NarsesError CONFIG_INVALID if a file cannot be used. */
export function checkProtection({ tls, tokenFile }: AdminProtection): void {
  if (tls !== undefined) readCertificate(tls);
  if (tokenFile !== undefined) readAdminTokens(tokenFile);
}

/** Returns whether the endpoint can tell its clients from others. */
export const knowsClients = ({ tls, tokenFile }: AdminProtection): boolean => (tokenFile ?? tls?.ca) !== undefined;

/**
 * Returns the check for a request. Without a token or an authority, only an endpoint on loopback admits anybody. The token
 * is read again when it is needed, so it can change without a restart. While its file is unusable, no token is accepted.
 */
export function createAdmission(protection: AdminProtection, host: string): (request: IncomingMessage) => boolean {
  if (!knowsClients(protection)) return () => isLoopback(host);
  const { tls, tokenFile } = protection;
  let known: Tokens | undefined;
  let readMs = -Infinity;
  const currentTokens = (): Tokens | undefined => {
    if (tokenFile === undefined || performance.now() - readMs < CREDENTIALS_POLL_MS) return known;
    readMs = performance.now();
    try {
      known = readAdminTokens(tokenFile);
    } catch {
      known = undefined;
    }
    return known;
  };
  return ({ socket, headers }) => {
    if (tls?.ca !== undefined && hasTrustedCertificate(socket)) return true;
    const given = bearerToken(headers.authorization);
    return given !== undefined && currentTokens()?.roleOf(given) !== undefined;
  };
}
