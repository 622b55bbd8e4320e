/** Keeps web pages away from a gateway. A browser on this machine reaches loopback, for any page that it shows. */
import type { IncomingMessage } from "node:http";
import { TLSSocket } from "node:tls";
import { isLoopback } from "./address.ts";

/** Returns why a request may come from a web page, or undefined if a program or the user has sent it. */
export function whyPageIsRefused({ headers, socket }: IncomingMessage): string | undefined {
  // Some requests of pages, such as those for images, have no Origin header. Sec-Fetch-Site still shows their source.
  if (headers.origin !== undefined || (headers["sec-fetch-site"] ?? "none") !== "none")
    return "web pages may not use this gateway; send the request from a program";
  // A page can point its own name at this machine. With TLS, the browser then rejects the gateway's certificate.
  const host = headers.host ?? "localhost";
  if (socket instanceof TLSSocket || isLoopback(host.replace(/:\d+$/, ""))) return undefined;
  return `the gateway does not accept the host name ${JSON.stringify(host.slice(0, 100))}; use its loopback address, or TLS`;
}
