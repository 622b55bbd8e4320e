/** Serves probes and metrics on ports of their own, also while the gateway waits for its replicas. */
import { InvalidArgumentError, usage } from "@narses/cli";
import type { Logger } from "@narses/core";
import type { Address } from "@narses/gateway";
import {
  createHttpServer,
  parseAddress,
  sendPage,
  textPage,
  urlOf,
  type Listener,
  type Pages,
} from "@narses/gateway/internal";
import { openListener, type TlsFlags } from "./listener.ts";

const FLAG = "listen-metrics-urls";
/** The most connections to a gateway's port for probes. The oldest makes room, unless the port checks certificates. */
const PROBE_CONNECTIONS_MAX = 256;
const REQUEST_MS = 5_000;

interface ProbeUrl {
  readonly address: Address;
  readonly isSecure: boolean;
}

export interface ProbeFlags extends TlsFlags {
  readonly listenMetricsUrls?: readonly ProbeUrl[];
}

export function probeUrlsOption(text: string): readonly ProbeUrl[] {
  return text.split(",").map((url) => {
    const [, scheme, rest = ""] = /^(https?):\/\/(.*)$/.exec(url.trim()) ?? [];
    const address = parseAddress(rest);
    if (address === undefined)
      throw new InvalidArgumentError("It must be URLs with commas between them, such as http://127.0.0.1:2381.");
    return { address, isSecure: scheme === "https" };
  });
}

/** Returns a function that closes the ports. They show no keys or values, so they may be open to the network. */
export async function openProbePorts(
  flags: ProbeFlags,
  logger: Logger,
  pages: () => Pages,
): Promise<() => Promise<void>> {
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
    for (const { address, isSecure } of flags.listenMetricsUrls ?? []) {
      if (isSecure && flags.certFile === undefined)
        throw usage(`--${FLAG} with https needs --tls-cert and --tls-key`, FLAG);
      const tls: TlsFlags = isSecure ? flags : {};
      const bounds = { connectionsMax: PROBE_CONNECTIONS_MAX, admitsProbes: tls.trustedCaFile === undefined };
      const listener = await openListener({ ...bounds, address, tls, flag: FLAG, isPublic: true, logger });
      listeners.push(listener);
      listener.accept((socket) => http.emit("connection", socket));
      logger.info({ url: urlOf(listener) }, "the gateway serves probes and metrics");
    }
  } catch (error) {
    await close();
    throw error;
  }
  return close;
}
