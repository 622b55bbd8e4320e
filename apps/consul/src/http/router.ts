/** Finds the handler of a request, and refuses by name what the gateway does not support. */
import { ConsulError, unsupported } from "../protocol/errors.ts";
import { AGENT_ROUTES } from "./agent.ts";
import type { Routes } from "./call.ts";
import { CATALOG_ROUTES } from "./catalog.ts";
import { HEALTH_ROUTES } from "./health.ts";
import { KV_ROUTES } from "./kv.ts";
import { MEMBER_ROUTES } from "./members.ts";
import { cleanPath } from "./paths.ts";
import { QUERY_ROUTES } from "./prepared-queries.ts";
import { SESSION_ROUTES } from "./sessions.ts";
import { TXN_ROUTES } from "./txn.ts";

/** The longest path comes first, so that the most specific route matches. */
export const ROUTES: readonly (readonly [path: string, route: Routes[string]])[] = [
  KV_ROUTES,
  TXN_ROUTES,
  SESSION_ROUTES,
  CATALOG_ROUTES,
  HEALTH_ROUTES,
  AGENT_ROUTES,
  MEMBER_ROUTES,
  QUERY_ROUTES,
]
  .flatMap((routes) => Object.entries(routes))
  .sort(([a], [b]) => b.length - a.length);

const MESH = "the service mesh";
const UNSUPPORTED_PATHS: readonly (readonly [RegExp, string])[] = [
  [/^\/v1\/(?:connect|config|discovery-chain|(?:agent|catalog|health)\/(?:connect|ingress|gateway-services))\b/, MESH],
  [/^\/v1\/(?:acl|agent\/token)\b/, "Consul's ACLs; start the gateway with --tokens"],
  [/^\/v1\/snapshot\b/, "Consul's snapshots; use narses-consul snapshot save, or consul kv export"],
  [/^\/v1\/(?:operator|agent\/join)\b/, "Consul's Raft and gossip; use narses-consul status and narses-consul cluster"],
  [/^\/v1\/agent\/(?:reload|leave)\b/, "this way to reload or stop a gateway; send it SIGTERM, and start it again"],
  [/^\/v1\/agent\/(?:metrics|monitor)\b/, "Consul's metrics and log stream; see consul info, and --log-file"],
  [/^\/v1\/event\b/, "events; watch a key instead"],
  [/^\/v1\/coordinate\b/, "network coordinates"],
  [/^\/v1\/peerings?\b/, "cluster peering; start the gateway with --peer"],
  [/^\/ui\b/, "Consul's web pages; it serves the API under /v1/"],
];

/** Each of these options would change the answer. The values beside it change nothing. */
const UNSUPPORTED_OPTIONS: ReadonlyMap<string, readonly string[]> = new Map([
  ["near", [""]],
  ["hash", [""]],
  ["peer", [""]],
  ["sameness-group", [""]],
  ["ns", ["", "default"]],
  ["partition", ["", "default"]],
  ["segment", ["", "_all"]],
  ["connect", ["false"]],
  ["wan", []],
  ["merge-central-config", []],
]);

export function checkOptions(query: URLSearchParams, { hasFilter }: Routes[string]): void {
  if (query.get("filter") && hasFilter !== true) throw unsupported("the option ?filter on this path");
  for (const [name, value] of query)
    if (UNSUPPORTED_OPTIONS.get(name)?.includes(value) === false) throw unsupported(`the option ?${name}`);
}

const find = (path: string): (typeof ROUTES)[number] | undefined =>
  ROUTES.find(([known]) => (known.endsWith("/") ? path.startsWith(known) : path === known));

/** Returns the path that a client means if its own has no route only because of its slashes or dots. */
export function correctionOf(path: string): string | undefined {
  if (find(path) !== undefined) return undefined;
  const clean = cleanPath(path);
  return [clean, `${clean}/`].find((candidate) => find(candidate) !== undefined);
}

export function routeOf(path: string): { readonly route: Routes[string]; readonly rest: string } {
  const found = find(path);
  if (found !== undefined) return { route: found[1], rest: path.slice(found[0].length) };
  const feature = UNSUPPORTED_PATHS.find(([pattern]) => pattern.test(path))?.[1];
  if (feature !== undefined) throw new ConsulError(501, `narses-consul does not support ${feature}`);
  throw new ConsulError(404, `narses-consul does not support the path ${path}`);
}
