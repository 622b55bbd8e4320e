/**
 * Access control for the gateway. It admits programs, its own page and the pages of allowed origins. It refuses other
 * pages and, if it has no tokens, DNS rebinding. If tokens are configured, every API request needs one.
 */
import type { HttpBindings } from "@hono/node-server";
import { atOnce } from "@narses/core";
import { HttpError } from "./http-error.ts";
import type { GatewayGuard, GatewayOptions, MirrorGatewayOptions } from "./options.ts";
import { createRateLimit } from "./rate-limit.ts";
import { nameOfToken } from "../listen/tickets.ts";
import { bearerToken, mayAct, type TokenRole, type Tokens } from "../listen/tokens.ts";
import type { Caller } from "./fair-share.ts";
import { isLoopback, networkOf } from "../listen/address.ts";
import { CHALLENGES } from "../listen/challenges.ts";

/** The rate-limit cost of a request that the replicas must order. */
export const ORDERED_COST = 5;

/** Without tokens, only the host name tells a local user from a page whose name was rebound to this machine. */
function checkHost({ headers }: Request, listensOn: string): void {
  const host = headers.get("host") ?? "";
  if (isLoopback(host.replace(/:\d+$/, ""))) return;
  throw new HttpError(
    403,
    "HOST_REFUSED",
    `the gateway does not accept the host name ${JSON.stringify(host.slice(0, 100))}; ` +
      `use http://${listensOn} and its port, or start the gateway with --tokens`,
  );
}

function checkOrigin({ headers }: Request, advice: string): void {
  const host = headers.get("host") ?? "";
  const origin = headers.get("origin");
  if (origin !== null && origin !== `http://${host}` && origin !== `https://${host}`) {
    const problem = `pages of ${JSON.stringify(origin.slice(0, 100))} may not use this gateway`;
    throw new HttpError(403, "ORIGIN_REFUSED", `${problem}; ${advice}`);
  }
  // Some browser requests, such as those for images, have no Origin header. Sec-Fetch-Site still shows their source.
  const site = headers.get("sec-fetch-site");
  if ((site === "cross-site" || site === "same-site") && headers.get("sec-fetch-mode") !== "navigate") {
    throw new HttpError(403, "ORIGIN_REFUSED", "pages of other origins may not use this gateway");
  }
}

/** Returns the request's origin if it is one of the allowed ones. */
export const allowedOriginOf = ({ headers }: Request, { allowedOrigins }: GatewayOptions): string | undefined =>
  allowedOrigins?.find((origin) => origin === headers.get("origin"));

/** @throws HttpError unless a program or an admitted page has sent the request. */
export function checkSender(request: Request, options: GatewayOptions): void {
  if (options.tokens === undefined) checkHost(request, options.host);
  const isOwn = atOnce(options.isOwnPage?.(request), "isOwnPage must be synchronous");
  if (isOwn === true || allowedOriginOf(request, options) !== undefined) return;
  const advice =
    options.allowedOrigins === undefined
      ? "send the request from a program, or through your own server"
      : "start it with --allow-origin and that origin";
  checkOrigin(request, advice);
}

export const tokenOf = ({ headers }: Request): string | undefined => bearerToken(headers.get("authorization"));

function checkToken(request: Request, tokens: Tokens, needed: TokenRole): void {
  const token = tokenOf(request);
  const role = token === undefined ? undefined : atOnce(tokens.roleOf(token), "roleOf must be synchronous");
  if (role === undefined) {
    const problem = token === undefined ? "requires a token" : "does not know this token";
    const message = `this gateway ${problem}; send the header "authorization: Bearer TOKEN"`;
    const challenge = token === undefined ? CHALLENGES.missing : CHALLENGES.invalid;
    throw new HttpError(401, "TOKEN_NEEDED", message).withHeader("www-authenticate", challenge);
  }
  if (mayAct(role, needed)) return;
  const message = `this request needs a token with the role ${needed}, but yours has the role ${role}`;
  throw new HttpError(403, "ROLE_LACKING", message).withHeader("www-authenticate", CHALLENGES.insufficient);
}

/** A request, as Hono's context or a stream of the WebSocket has it. */
export type Asked = Parameters<GatewayGuard["allow"]>[0];

export interface Guard extends GatewayGuard {
  /** Charges `cost` against the rate limit, and asks for no token. */
  admit(asked: Asked, cost: number): void;
  /** Names the caller of a request that was allowed. */
  callerOf(asked: Asked): Caller;
  /** Returns whether the gateway demands no token, and the caller has none that stands for the gateway's key. */
  isStranger(asked: Asked): boolean;
  /** Checks the token of a reader. A reader of events may have a ticket instead. */
  checkReader(asked: Asked): void;
  /** Adds to the cost of a request that was allowed. */
  charge(asked: Asked, cost: number): void;
}

/** Only `/events` checks a ticket. */
export function ticketIn({ url }: Request): string | undefined {
  const { pathname, searchParams } = new URL(url);
  return pathname === "/events" ? (searchParams.get("ticket") ?? undefined) : undefined;
}

const addressOf = (env: unknown): string => (env as HttpBindings).incoming.socket.remoteAddress ?? "";

export function createGuard({ tokens, ownTokens, rate, behindProxy }: MirrorGatewayOptions): Guard {
  const limit = rate === undefined ? undefined : createRateLimit(rate, () => performance.now());
  // A made-up token must not count as a caller of its own, and a signed request may have one.
  const nameOfCaller = (request: Request): string => {
    const given = tokenOf(request) ?? "";
    return tokens?.roleOf(given) === undefined ? "" : nameOfToken(given);
  };
  // All callers have the proxy's address, and a header could be forged. So each token has a rate of its own there.
  const payerOf = ({ req, env }: Asked): string =>
    behindProxy === true ? `${addressOf(env)} ${nameOfCaller(req.raw)}` : addressOf(env);
  const checkRate = (asked: Asked, cost: number): void => {
    const seconds = Math.ceil((limit?.take(payerOf(asked), cost) ?? 0) / 1_000);
    if (seconds === 0) return;
    const message = `more than ${rate?.perSecond} requests a second came from this address; try again in ${seconds} s`;
    throw new HttpError(429, "RATE_LIMITED", message).withHeader("retry-after", String(seconds));
  };
  return {
    admit: checkRate,
    callerOf({ req, env }) {
      // A ticket is checked in place of the token, and its second part stands for the token that it came from.
      const token = tokens && (ticketIn(req.raw)?.split(".")[1] ?? nameOfCaller(req.raw));
      // A proxy appends the address that it sees. Anything before that is the caller's own claim.
      const forwarded = behindProxy === true ? req.raw.headers.get("x-forwarded-for")?.split(",").at(-1) : undefined;
      return [token ?? "", networkOf(forwarded?.trim() ?? addressOf(env))];
    },
    allow(asked, needed, cost) {
      checkRate(asked, cost);
      if (tokens !== undefined) checkToken(asked.req.raw, tokens, needed);
    },
    isStranger({ req }) {
      if (tokens !== undefined) return false;
      const ticket = ticketIn(req.raw);
      if (ticket !== undefined) return ownTokens?.admitsTicket?.(ticket) !== true;
      return ownTokens?.roleOf(tokenOf(req.raw) ?? "") === undefined;
    },
    checkReader({ req }) {
      if (tokens === undefined) return;
      const ticket = ticketIn(req.raw);
      if (ticket === undefined) return checkToken(req.raw, tokens, "reader");
      if (atOnce(tokens.admitsTicket?.(ticket), "admitsTicket must be synchronous") === true) return;
      const message = "the ticket is invalid or has expired; get a new one from POST /events/ticket";
      throw new HttpError(401, "TOKEN_NEEDED", message, "ticket").withHeader("www-authenticate", CHALLENGES.invalid);
    },
    charge: (asked, cost) => limit?.charge(payerOf(asked), cost),
  };
}
