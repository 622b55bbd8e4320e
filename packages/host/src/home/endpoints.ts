/** Turns host names and ports into the addresses at which replicas are reached, and those on which they listen. */
import { isIPv4, isIPv6 } from "node:net";
import { networkInterfaces } from "node:os";
import { isEngineName, NarsesError, REPLICAS_MAX } from "@narses/core";

/** The port of a replica whose host names none. */
export const PORT_DEFAULT = 7_100;
/** The host of all replicas of a new cluster, unless others are given. */
const HOST_DEFAULT = "127.0.0.1";

const invalid = (message: string, data: Readonly<Record<string, unknown>>): NarsesError =>
  new NarsesError("CONFIG_INVALID", message, data);

/** See `CreateClusterOptions`. */
interface Layout {
  readonly engine?: string;
  readonly replicas?: number;
  readonly hosts?: readonly string[];
  readonly port?: number;
  readonly websocketPort?: number | undefined;
}

export interface Endpoint {
  readonly address: string;
  readonly listen: string;
}

interface Host {
  readonly kind: "ip4" | "ip6" | "dns";
  readonly host: string;
  readonly port: number | undefined;
}

export function readHost(text: string): Host {
  const [, bracketed, plain, port] = /^(?:\[([^\]]+)\]|([^:]+))(?::(\d{1,5}))?$/.exec(text ?? "") ?? [];
  const host = isIPv6(text) ? text : (bracketed ?? plain ?? "");
  const kind = isIPv4(host) ? "ip4" : isIPv6(host) ? "ip6" : "dns";
  // A name has no empty label and does not end in a number. "10.0.0.256" is a mistyped IP address.
  const isName = /^[A-Za-z0-9.-]{1,253}$/.test(host) && !/^\.|\.\.|(^|\.)\d+\.?$/.test(host);
  if (kind === "dns" && !isName)
    throw invalid(`host ${JSON.stringify(text)} is neither an IP address nor a host name; write HOST or HOST:PORT`, {
      field: "hosts",
    });
  return { kind, host, port: port === undefined ? undefined : Number(port) };
}

/**
 * Returns the address at which others reach a replica, and the address on which it listens. `shared` is true if all
 * replicas run on one host.
 *
 * On separate machines a replica listens on all interfaces, because a machine may not own the address that others use
 * for it. The same goes for any host name except "localhost", because many machines resolve their own name to a
 * loopback address.
 */
export function endpointOf({ kind, host }: Host, port: number, shared: boolean): Endpoint {
  if (port < 1 || port > 65_535)
    throw invalid(
      `port ${port} of host ${host} must be from 1 to 65535; each further replica on a host takes the next port`,
      {
        field: "port",
      },
    );
  const address = `/${kind}/${host}/tcp/${port}`;
  const known = shared && (kind !== "dns" || host === "localhost");
  return { address, listen: known ? address : `/${kind === "ip6" ? "ip6/::" : "ip4/0.0.0.0"}/tcp/${port}` };
}

/** Returns the endpoints of each replica: one for TCP, and then one for WebSockets if the options ask for it. */
export function endpointsOf({ port = PORT_DEFAULT, websocketPort, ...options }: Layout): readonly Endpoint[][] {
  const hosts = (options.hosts ?? [HOST_DEFAULT]).map(readHost);
  const [only] = hosts;
  const n = options.replicas ?? (hosts.length > 1 ? hosts.length : isEngineName(options.engine) ? 3 : 4);
  if (!Number.isSafeInteger(n) || n < 1 || n > REPLICAS_MAX)
    throw invalid(`replicas must be from 1 to ${REPLICAS_MAX}, got ${n}`, { field: "replicas" });
  if (only === undefined || (hosts.length > 1 && hosts.length !== n))
    throw invalid(`${hosts.length} hosts for ${n} replicas: give one host for all of them, or one for each`, {
      field: "hosts",
    });
  const shared = hosts.length === 1;
  const endpoints = Array.from({ length: n }, (_, i) => {
    const host = hosts[i] ?? only;
    const tcp = endpointOf(host, (host.port ?? port) + (shared ? i : 0), shared);
    if (websocketPort === undefined) return [tcp];
    const earlierOnHost = shared ? i : hosts.slice(0, i).filter((other) => other.host === host.host).length;
    const { address, listen } = endpointOf(host, websocketPort + earlierOnHost, shared);
    return [tcp, { address: `${address}/ws`, listen: `${listen}/ws` }];
  });
  const sockets = endpoints.flat().map(({ address }) => address.replace(/\/ws$/, ""));
  const twice = sockets.find((socket, i) => sockets.indexOf(socket) !== i);
  if (twice !== undefined)
    throw invalid(`two replicas have the address ${twice}: give each its own host or port`, { field: "hosts" });
  return endpoints;
}

export const addressesOf = (endpoints: readonly Endpoint[] = []): string[] => endpoints.map(({ address }) => address);

/** Returns whether only this machine can reach a multiaddr. */
export const isLoopbackAddress = (address: string): boolean =>
  /^\/(?:ip4\/127\.[\d.]+|ip6\/::1|dns[46]?\/localhost)\//.test(address);

/** Returns the address on which a replica that has its own machine listens, if others reach it at `address`. */
export function listenAddressOf(address: string): string {
  if (isLoopbackAddress(address)) return address;
  return address.replace(/^\/[^/]+\/[^/]+/, address.startsWith("/ip6/") ? "/ip6/::" : "/ip4/0.0.0.0");
}

function hasIPv4(): boolean {
  try {
    return Object.values(networkInterfaces())
      .flat()
      .some((each) => each?.family === "IPv4" && !each.internal);
  } catch {
    return true; // A sandbox may hide the interfaces.
  }
}

/**
 * Adds IPv6 to each listener on all IPv4 interfaces, if others can reach the `published` name only over IPv6. It is not
 * added elsewhere, because the machine's firewall may cover only IPv4. A joining replica has published nothing yet.
 */
export function withIPv6(listen: readonly string[], published: readonly string[] | undefined): readonly string[] {
  const isNeeded =
    published?.some((address) => address.startsWith("/dns6/") || (address.startsWith("/dns/") && !hasIPv4())) ??
    !hasIPv4();
  if (!isNeeded || listen.some((address) => address.startsWith("/ip6/"))) return listen;
  return [...new Set([...listen, ...listen.map((address) => address.replace("/ip4/0.0.0.0/", "/ip6/::/"))])];
}
