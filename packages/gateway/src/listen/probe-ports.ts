/** Serves a gateway's probes and metrics on ports of their own. */
import { CommandError, failureOf, usage, type Logger } from "@narses/core";
import { parseAddress, type Address } from "./address.ts";
import type { CertificateFiles } from "./certificates.ts";
import { createHttpServer, sendPage } from "./http.ts";
import { listen, urlOf, type Listener } from "./listener.ts";
import { textPage, type Pages } from "./pages.ts";

const FLAG = "listen-metrics-urls";
/** The most connections to a gateway's port for probes. The oldest makes room, unless the port checks certificates. */
const PROBE_CONNECTIONS_MAX = 256;
const REQUEST_MS = 5_000;

interface ProbeUrl {
  readonly address: Address;
  readonly isSecure: boolean;
}

interface ProbeOptions {
  readonly tls: CertificateFiles | undefined;
  readonly crl?: string | undefined;
  readonly logger: Logger;
  readonly pages: () => Pages;
}

export function parseProbeUrls(text: string): readonly ProbeUrl[] {
  return text.split(",").map((url) => {
    const [, scheme, rest = ""] = /^(https?):\/\/(.*)$/.exec(url.trim()) ?? [];
    const address = parseAddress(rest);
    if (address === undefined)
      throw usage(`--${FLAG} must be URLs with commas between them, such as http://127.0.0.1:2381`, FLAG);
    return { address, isSecure: scheme === "https" };
  });
}

/** Returns a function that closes the ports. They show no keys or values, so they may be open to the network. */
export async function openProbePorts(
  list: string | undefined,
  { tls, crl, logger, pages }: ProbeOptions,
): Promise<() => Promise<void>> {
  const urls = list === undefined ? [] : parseProbeUrls(list);
  const limits = { requestTimeout: REQUEST_MS, headersTimeout: REQUEST_MS };
  const http = createHttpServer(limits, logger, async ({ method, url = "" }, response) => {
    const [path = "", query] = url.split("?");
    const page = pages().get(path);
    if (page === undefined)
      return sendPage(response, textPage(404, `this port serves ${[...pages().keys()].join(", ")}\n`));
    if (method === "GET" || method === "HEAD") return sendPage(response, await page(new URLSearchParams(query)));
    sendPage(response.setHeader("allow", "GET, HEAD"), textPage(405, "use GET or HEAD\n"));
  });
  const listeners: Listener[] = [];
  const close = async (): Promise<void> => {
    http.close();
    await Promise.all(listeners.map((listener) => listener.close()));
  };
  try {
    for (const { address, isSecure } of urls) {
      if (isSecure && tls === undefined) throw usage(`--${FLAG} with https needs --tls-cert and --tls-key`, FLAG);
      const bounds = { connectionsMax: PROBE_CONNECTIONS_MAX, admitsProbes: !isSecure || tls?.ca === undefined };
      const listener = await listen({ ...bounds, ...(isSecure && { tls, crl }), address, flag: FLAG, logger });
      listeners.push(listener);
      listener.accept((socket) => http.emit("connection", socket));
      logger.info({ url: urlOf(listener) }, "the gateway serves probes and metrics");
    }
  } catch (error) {
    await close();
    const { code, exit, message, data } = failureOf(error);
    throw "address" in data ? new CommandError(code, exit, message, data) : error;
  }
  return close;
}
