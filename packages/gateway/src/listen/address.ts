/** The address on which a server listens. */
import { isIPv4, isIPv6 } from "node:net";

export interface Address {
  /** An IP address without brackets, or a host name. */
  readonly host: string;
  /** With 0, the system chooses the port. */
  readonly port: number;
}

/** Parses "127.0.0.1:9100", "[::1]:9100", or a bare port, which means 127.0.0.1. Any other form gives undefined. */
export function parseAddress(text: string): Address | undefined {
  const [, bracketed, plain, port] = /^(?:\[([^\]]+)\]:|([^\s:[\]/]+):)?(\d{1,5})$/.exec(text) ?? [];
  if (port === undefined || Number(port) > 65_535 || (bracketed !== undefined && !isIPv6(bracketed))) return undefined;
  return { host: bracketed ?? plain ?? "127.0.0.1", port: Number(port) };
}

/** @example formatAddress({ host: "::1", port: 2379 }); // "[::1]:2379" */
export const formatAddress = ({ host, port }: Address): string => `${isIPv6(host) ? `[${host}]` : host}:${port}`;

/** @example isLoopback("localhost"); // true, because only this machine reaches that host */
export const isLoopback = (host: string): boolean =>
  isIPv4(host) ? host.startsWith("127.") : ["localhost", "::1", "[::1]"].includes(host.toLowerCase());

/** Returns the first 64 bits of an IPv6 address, because one subscriber has all addresses in them. Others stay whole. */
export function networkOf(address: string): string {
  if (!address.includes(":") || address.includes(".")) return address.replace(/^::ffff:|:\d+$/g, "");
  const [head = [], tail = []] = address.split("::").map((part) => part.split(":").filter((group) => group !== ""));
  const zeros = Array.from({ length: Math.max(0, 8 - head.length - tail.length) }, () => "0");
  return [...head, ...zeros, ...tail].slice(0, 4).join(":");
}
