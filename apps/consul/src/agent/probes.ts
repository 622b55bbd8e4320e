/** Runs one HTTP or TCP probe. Only a gateway calls out, and only for the checks that were registered with it. */
import { once } from "node:events";
import { request as requestHttp, type IncomingMessage } from "node:http";
import { request as requestHttps } from "node:https";
import { connect } from "node:net";
import { OUTPUT_LENGTH_MAX } from "../protocol/registrations.ts";
import type { Status } from "../state-machine/operations.ts";
import type { HttpProbe, TcpProbe } from "./definitions.ts";

/** The most redirects that a check follows, as in Consul. After more, the check is critical. */
const REDIRECTS_MAX = 10;
const REDIRECTS = [301, 302, 303, 307, 308];

export interface Finding {
  readonly status: Status;
  readonly output: string;
}

function send(probe: HttpProbe, signal: AbortSignal): Promise<IncomingMessage> {
  const url = new URL(probe.url);
  const headers = Object.fromEntries(probe.headers.map(([name, values]) => [name.toLowerCase(), values.join(", ")]));
  const options = {
    method: probe.method,
    headers: { "user-agent": "Consul Health Check", accept: "text/plain, text/*, */*", ...headers },
    agent: false,
    rejectUnauthorized: !probe.skipsVerification,
    ...(probe.serverName !== "" && { servername: probe.serverName }),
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
  return { ...probe, url: url.href, headers, ...(status < 307 && { method: "GET", body: "" }) };
}

/** Reads only the beginning, so that an endless answer ends the probe too. */
async function beginningOf(response: IncomingMessage): Promise<string> {
  let text = "";
  for await (const chunk of response.setEncoding("utf8")) {
    text += chunk as string;
    if (text.length >= OUTPUT_LENGTH_MAX) break;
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
