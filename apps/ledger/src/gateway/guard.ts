/**
 * Access control for the gateway. It admits programs and the gateway's own page. It refuses pages of other origins and,
 * if it has no tokens, DNS rebinding. If tokens are configured, every API request needs one.
 */
import { getConnInfo } from "@hono/node-server/conninfo";
import type { Context, MiddlewareHandler } from "hono";
import { HttpError } from "./http-error.ts";
import { PAGE_HEADER } from "./page-header.ts";
import { createRateLimit, type Rate } from "./rate-limit.ts";
import { mayAct, type TokenRole, type Tokens } from "./tokens.ts";

/**
 * The default rate limit per address. The burst allows for the few hundred requests of a page that loads and verifies.
 */
export const RATE_DEFAULT: Rate = { perSecond: 100, burst: 400 };
/** The rate-limit cost of a request that the replicas must order. */
export const ORDERED_COST = 5;

/** Returns whether `host` names this machine's loopback interface. */
export const isLoopback = (host: string): boolean => /^(127\.\d+\.\d+\.\d+|localhost|::1|\[::1\])$/.test(host);

const hostNameOf = (host: string): string => host.replace(/:\d+$/, "");

export interface GuardOptions {
  /** The host to listen on. */
  readonly host: string;
  readonly tokens: Tokens | undefined;
  readonly rate: Rate;
  readonly nowMs: () => number;
}

export interface Guard {
  readonly site: MiddlewareHandler;
  /** Charges `cost` against the rate limit and checks that the request's token has the needed role. */
  allow(context: Context, needed: TokenRole, cost: number): void;
}

/** Without tokens, only the host name tells a local user from a page whose name was rebound to this machine. */
function checkHost(context: Context, listensOn: string): void {
  const host = context.req.header("host") ?? "";
  if (isLoopback(hostNameOf(host))) return;
  throw new HttpError(
    403,
    "HOST_REFUSED",
    `the gateway does not accept the host name ${JSON.stringify(host.slice(0, 100))}; ` +
      `use http://${listensOn} and its port, or start the gateway with --tokens`,
  );
}

function checkOrigin(context: Context): void {
  // The page's script and style are public, and a browser names an origin when it loads them.
  if (context.req.path.startsWith("/assets/") || context.req.header(PAGE_HEADER) !== undefined) return;
  const host = context.req.header("host") ?? "";
  const origin = context.req.header("origin");
  if (origin !== undefined && origin !== `http://${host}` && origin !== `https://${host}`) {
    throw new HttpError(
      403,
      "ORIGIN_REFUSED",
      `pages of ${JSON.stringify(origin.slice(0, 100))} may not use this gateway; ` +
        "send the request from a program, or through your own server",
    );
  }
  // Some browser requests, such as those for images, have no Origin header. Sec-Fetch-Site still shows their source.
  const site = context.req.header("sec-fetch-site");
  if ((site === "cross-site" || site === "same-site") && context.req.header("sec-fetch-mode") !== "navigate") {
    throw new HttpError(403, "ORIGIN_REFUSED", "pages of other origins may not use this gateway");
  }
}

export function createGuard({ host, tokens, rate, nowMs }: GuardOptions): Guard {
  const limit = createRateLimit(rate, nowMs);
  return {
    site: async (context, next) => {
      context.header("x-content-type-options", "nosniff");
      context.header("referrer-policy", "no-referrer");
      if (tokens === undefined) checkHost(context, host);
      checkOrigin(context);
      await next();
    },
    allow(context, needed, cost) {
      const waitMs = limit.take(getConnInfo(context).remote.address ?? "", cost);
      if (waitMs > 0) {
        context.header("retry-after", String(Math.ceil(waitMs / 1_000)));
        throw new HttpError(
          429,
          "RATE_LIMITED",
          `more than ${rate.perSecond} requests a second came from this address; ` +
            `try again in ${Math.ceil(waitMs / 1_000)} s`,
        );
      }
      if (tokens === undefined) return;
      const token = /^Bearer (\S+)$/.exec(context.req.header("authorization") ?? "")?.[1];
      const role = token === undefined ? undefined : tokens.roleOf(token);
      if (role === undefined) {
        context.header("www-authenticate", "Bearer");
        const problem = token === undefined ? "requires a token" : "does not know this token";
        throw new HttpError(
          401,
          "TOKEN_NEEDED",
          `this gateway ${problem}; send the header "authorization: Bearer TOKEN"`,
        );
      }
      if (!mayAct(role, needed))
        throw new HttpError(
          403,
          "ROLE_LACKING",
          `this request needs a token with the role ${needed}, but yours has the role ${role}`,
        );
    },
  };
}
