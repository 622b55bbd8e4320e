/** Decides who may use the admin endpoint: a client with the token, or with a certificate from the trusted authority. */
import { createHash, timingSafeEqual } from "node:crypto";
import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { TLSSocket } from "node:tls";
import { NarsesError } from "@narses/core";
import { readCertificate, type CertificateFiles } from "@narses/gateway";
import { CREDENTIALS_POLL_MS } from "@narses/gateway/internal";
import { ADMIN_TOKEN_LENGTH_MIN } from "../limits.ts";

/** The files that protect the admin endpoint. */
export interface AdminProtection {
  /** Serves HTTPS. With `ca`, a certificate from that authority admits a client. */
  readonly tls?: CertificateFiles | undefined;
  /** The file whose first line is the bearer token that admits a client. */
  readonly tokenFile?: string | undefined;
}

const hashOf = (token: string): Buffer => createHash("sha256").update(token).digest();

function readToken(file: string): Buffer {
  const refuse = (problem: string): NarsesError =>
    new NarsesError("CONFIG_INVALID", `the admin token ${file} ${problem}`, { field: "adminTokenFile", file });
  let token: string;
  try {
    token = readFileSync(file, "utf8").trim().split(/\r?\n/, 1)[0] ?? "";
  } catch (error) {
    throw refuse(`cannot be read: ${(error as Error).message}`);
  }
  if (token.length >= ADMIN_TOKEN_LENGTH_MIN && !/\s/.test(token)) return hashOf(token);
  throw refuse(
    `must be one word of at least ${ADMIN_TOKEN_LENGTH_MIN} characters; make one with: openssl rand -hex 24`,
  );
}

/** @throws NarsesError CONFIG_INVALID if a file cannot be used. */
export function checkProtection({ tls, tokenFile }: AdminProtection): void {
  if (tls !== undefined) readCertificate(tls);
  if (tokenFile !== undefined) readToken(tokenFile);
}

/** Returns what an endpoint beyond loopback lacks, as the end of a sentence, or undefined if it is protected. */
export function exposureOf({ tls, tokenFile }: AdminProtection): string | undefined {
  if ((tokenFile ?? tls?.ca) === undefined)
    return "has no authentication: pass --admin-token-file and --admin-tls-cert, or allow only trusted machines to reach it";
  return tls === undefined
    ? "has no TLS, so its token travels unencrypted: pass --admin-tls-cert and --admin-tls-key"
    : undefined;
}

/** Node calls a resumed TLS 1.3 session authorized even if its client never showed a certificate. */
const hasTrustedCertificate = (socket: unknown): boolean =>
  socket instanceof TLSSocket && socket.authorized && socket.getPeerX509Certificate() !== undefined;

/**
 * Returns the check for a request. The token is read again when it is needed, so it can change without a restart. While
 * its file is unusable, no token is accepted.
 */
export function createAdmission({ tls, tokenFile }: AdminProtection): (request: IncomingMessage) => boolean {
  if ((tokenFile ?? tls?.ca) === undefined) return () => true;
  let known: Buffer | undefined;
  let readMs = -Infinity;
  const currentToken = (): Buffer | undefined => {
    if (tokenFile === undefined || performance.now() - readMs < CREDENTIALS_POLL_MS) return known;
    readMs = performance.now();
    try {
      known = readToken(tokenFile);
    } catch {
      known = undefined;
    }
    return known;
  };
  return ({ socket, headers }) => {
    if (tls?.ca !== undefined && hasTrustedCertificate(socket)) return true;
    const given = /^Bearer (\S+)$/i.exec(headers.authorization ?? "")?.[1];
    const token = currentToken();
    return given !== undefined && token !== undefined && timingSafeEqual(hashOf(given), token);
  };
}
