/**
 * A ticket stands in for a token in a URL, which proxies write to their logs. It has the form `EXPIRY.NAME.MAC`.
 * It depends only on the token, so it survives a restart, holds at every gateway with that token, and ends with it.
 */
import { createHash, createHmac, timingSafeEqual } from "node:crypto";

/** A ticket opens event streams for this long. A gateway then answers it with the status 401. */
export const GATEWAY_TICKET_AGE_MS_MAX: number = 24 * 3_600_000;

export const hashOf = (token: string): Buffer => createHash("sha256").update(token).digest();

const macOf = (tokenHash: Buffer, text: string): string => createHmac("sha256", tokenHash).update(text).digest("hex");
const nameOf = (tokenHash: Buffer): string => macOf(tokenHash, "name").slice(0, 16);
export const nameOfToken = (token: string): string => nameOf(hashOf(token));

export const ticketOf = (tokenHash: Buffer, expires: number): string =>
  `${expires}.${nameOf(tokenHash)}.${macOf(tokenHash, `events ${expires}`)}`;

/** Returns whether the ticket names this token. It does not check the ticket. */
export const isTicketOf = (tokenHash: Buffer, ticket: string): boolean => ticket.split(".", 2)[1] === nameOf(tokenHash);

export function createTicketCheck(tokenHashes: readonly Buffer[]): (ticket: string) => boolean {
  const byName = new Map(tokenHashes.map((hash) => [nameOf(hash), hash]));
  return (ticket) => {
    const [expires, name = ""] = ticket.split(".", 2);
    const hash = byName.get(name);
    const isCurrent = Number(expires) > Date.now();
    return hash !== undefined && isCurrent && timingSafeEqual(hashOf(ticket), hashOf(ticketOf(hash, Number(expires))));
  };
}
