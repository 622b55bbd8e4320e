/** The address on which a gateway listens. */
import { isIPv4, isIPv6 } from "node:net";
import { InvalidArgumentError } from "@narses/cli";

export interface Address {
  /** An IP address without brackets, or a host name. */
  readonly host: string;
  /** With 0, the system chooses the port. */
  readonly port: number;
}

/** Parses the value of `--listen`, which is HOST:PORT. */
export function addressOption(text: string): Address {
  const [, bracketed, plain, port] = /^(?:\[([^\]]+)\]|([\w.-]+)):(\d{1,5})$/.exec(text) ?? [];
  const host = bracketed !== undefined && isIPv6(bracketed) ? bracketed : plain;
  if (host === undefined || Number(port) > 65_535)
    throw new InvalidArgumentError("It must be HOST:PORT, such as 127.0.0.1:2379 or [::1]:2379.");
  return { host, port: Number(port) };
}

export const formatAddress = ({ host, port }: Address): string => `${isIPv6(host) ? `[${host}]` : host}:${port}`;

export const isLoopback = (host: string): boolean =>
  isIPv4(host) ? host.startsWith("127.") : ["localhost", "::1", "[::1]"].includes(host.toLowerCase());
