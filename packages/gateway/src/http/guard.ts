/**
 * Access control for the gateway. It admits programs, its own page and the pages of allowed origins. It refuses other
 * pages and, if it has no tokens, DNS rebinding. If tokens are configured, every API request needs one.
 */
import type { HttpBindings } from "@hono/node-server";
import { HttpError } from "./http-error.ts";
import type { GatewayGuard, GatewayOptions } from "./options.ts";
import { createRateLimit } from "./rate-limit.ts";
import { bearerToken, mayAct, type TokenRole, type Tokens } from "../listen/tokens.ts";
import { isLoopback } from "../listen/address.ts";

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
  if (options.isOwnPage?.(request) === true || allowedOriginOf(request, options) !== undefined) return;
  const advice =
    options.allowedOrigins === undefined
      ? "send the request from a program, or through your own server"
      : "start it with --allow-origin and that origin";
  checkOrigin(request, advice);
}

function checkToken({ headers }: Request, tokens: Tokens, needed: TokenRole): void {
  const token = bearerToken(headers.get("authorization"));
  const role = token === undefined ? undefined : tokens.roleOf(token);
  if (role === undefined) {
    const problem = token === undefined ? "requires a token" : "does not know this token";
    const message = `this gateway ${problem}; send the header "authorization: Bearer TOKEN"`;
    throw new HttpError(401, "TOKEN_NEEDED", message).withHeader("www-authenticate", "Bearer");
  }
  if (mayAct(role, needed)) return;
  const message = `this request needs a token with the role ${needed}, but yours has the role ${role}`;
  throw new HttpError(403, "ROLE_LACKING", message);
}

export function createGuard({ tokens, rate }: GatewayOptions): GatewayGuard {
  const limit = rate === undefined ? undefined : createRateLimit(rate, () => performance.now());
  return {
    allow({ req, env }, needed, cost) {
      const address = (env as HttpBindings).incoming.socket.remoteAddress ?? "";
      const seconds = Math.ceil((limit?.take(address, cost) ?? 0) / 1_000);
      if (seconds > 0) {
        const message = `more than ${rate?.perSecond} requests a second came from this address; try again in ${seconds} s`;
        throw new HttpError(429, "RATE_LIMITED", message).withHeader("retry-after", String(seconds));
      }
      if (tokens !== undefined) checkToken(req.raw, tokens, needed);
    },
  };
}
