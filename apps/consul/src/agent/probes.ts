/** Runs one HTTP or TCP probe. Only a gateway calls out, and only for the checks that were registered with it. */
import { once } from "node:events";
import { request as requestHttp, type IncomingMessage } from "node:http";
import { request as requestHttps } from "node:https";
import { connect } from "node:net";
import { checkServerIdentity, type ConnectionOptions } from "node:tls";
import { OUTPUT_LENGTH_MAX } from "../protocol/registrations.ts";
import type { Status } from "../state-machine/operations.ts";
import { trustedAuthorities } from "./authorities.ts";
import type { HttpProbe, TcpProbe } from "./definitions.ts";

/** The most redirects that a check follows, as in Consul. After more, the check is critical. */
const REDIRECTS_MAX = 10;
const REDIRECTS = [301, 302, 303, 307, 308];
/** The most bytes of the headers of an answer to a check. With more, the check is critical. */
const CHECK_HEAD_BYTES_MAX: number = 256 << 10;

export interface Finding {
  readonly status: Status;
  readonly output: string;
}

function tlsOptionsOf({ serverName, skipsVerification }: HttpProbe, url: URL): ConnectionOptions {
  const consulName = serverName || url.hostname.replace(/^\[|\]$/g, "");
  return {
    secureContext: trustedAuthorities(),
    rejectUnauthorized: !skipsVerification,
    ...(serverName !== "" && { servername: serverName }),
    // Node expects the name in a Host header, and Consul the one in the URL. The registration names both.
    checkServerIdentity: (name, certificate) =>
      checkServerIdentity(name, certificate) && checkServerIdentity(consulName, certificate),
  };
}

function send(probe: HttpProbe, signal: AbortSignal): Promise<IncomingMessage> {
  const url = new URL(probe.url);
  const headers = Object.fromEntries(probe.headers.map(([name, values]) => [name.toLowerCase(), values.join(", ")]));
  // Without this, Node sends the body of a GET with nothing that announces it.
  if (probe.body !== "" && !("transfer-encoding" in headers))
    headers["content-length"] = String(Buffer.byteLength(probe.body));
  const options = {
    method: probe.method,
    headers: { "user-agent": "Consul Health Check", accept: "text/plain, text/*, */*", ...headers },
    agent: false,
    // Go accepts the loose HTTP of shell scripts. The connection carries one answer, so nothing can be smuggled.
    insecureHTTPParser: true,
    maxHeaderSize: CHECK_HEAD_BYTES_MAX,
    ...(url.protocol === "https:" && tlsOptionsOf(probe, url)),
    signal,
  };
  return new Promise((resolve, reject) => {
    const request = (url.protocol === "https:" ? requestHttps : requestHttp)(url, options, resolve);
    request.on("error", reject).on("close", () => reject(new RangeError("the connection closed without an answer")));
    request.end(probe.body);
  });
}

/** The headers may hold secrets, so they do not follow a redirect to another server. */
function redirected(probe: HttpProbe, status: number, location: string): HttpProbe {
  const url = new URL(location, probe.url);
  const headers = url.origin === new URL(probe.url).origin ? probe.headers : [];
  const method = probe.method === "HEAD" ? "HEAD" : "GET";
  return { ...probe, url: url.href, headers, ...(status < 307 && { method, body: "" }) };
}

/** Reads only the beginning, so that an endless answer ends the probe too. */
async function beginningOf(response: IncomingMessage): Promise<string> {
  let text = "";
  try {
    for await (const chunk of response.setEncoding("utf8")) {
      text += chunk as string;
      if (text.length >= OUTPUT_LENGTH_MAX) break;
    }
  } catch {
    // As in Consul, only the status counts, even if the body breaks off or outlasts the timeout.
  }
  return text;
}

async function probeHttp(first: HttpProbe, signal: AbortSignal): Promise<Finding> {
  let probe = first;
  for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
    const response = await send(probe, signal);
    const { statusCode = 0, statusMessage, headers } = response;
    if (probe.followsRedirects && REDIRECTS.includes(statusCode) && headers.location !== undefined) {
      response.destroy();
      probe = redirected(probe, statusCode, headers.location);
      continue;
    }
    const output = `${describe(first)}: ${statusCode} ${statusMessage} Output: ${await beginningOf(response)}`;
    if (statusCode === 429) return { status: "warning", output };
    return { status: statusCode >= 200 && statusCode < 300 ? "passing" : "critical", output };
  }
  throw new RangeError(`stopped after ${REDIRECTS_MAX} redirects`);
}

async function probeTcp(probe: TcpProbe, signal: AbortSignal): Promise<Finding> {
  const socket = connect(probe.port, probe.host).on("error", () => undefined);
  await once(socket, "connect", { signal }).finally(() => socket.destroy());
  return { status: "passing", output: `${describe(probe)}: Success` };
}

/** Every replica can read the output, so it leaves out a password in the URL. */
function describe(probe: HttpProbe | TcpProbe): string {
  if (probe.type === "tcp") return `TCP connect ${probe.host}:${probe.port}`;
  const { origin, pathname, search } = new URL(probe.url);
  return `HTTP ${probe.method} ${origin}${pathname}${search}`;
}

/** Never rejects, and ends within the probe's timeout or when `stop` is aborted. */
export async function runProbe(probe: HttpProbe | TcpProbe, stop: AbortController): Promise<Finding> {
  const timer = setTimeout(() => stop.abort(), probe.timeoutMs);
  try {
    return await (probe.type === "http" ? probeHttp(probe, stop.signal) : probeTcp(probe, stop.signal));
  } catch (error) {
    const { message, code } = error as NodeJS.ErrnoException;
    const cause = stop.signal.aborted ? `no answer within ${probe.timeoutMs} ms` : message || code;
    return { status: "critical", output: `${describe(probe)}: ${cause}` };
  } finally {
    clearTimeout(timer);
  }
}
