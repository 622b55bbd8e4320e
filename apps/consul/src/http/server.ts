/** Serves the HTTP API: it checks who asks, reads the body within its limits, and sends the handler's answer. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { AnswerBuilder, RequestMetrics, whyPageIsRefused, type Listener } from "@narses/coordination/gateway";
import { createHttpServer, readBody, sendPage, whenAnswered, type Pages } from "@narses/gateway";
import type { Logger } from "narses";
import type { Tokens } from "@narses/cli";
import { badRequest, ConsulError, translate } from "../protocol/errors.ts";
import { VALUE_BYTES_MAX } from "../state-machine/operations.ts";
import { JSON_TYPE, type Call, type Gateway, type Reply } from "./call.ts";
import { indented } from "./json-steps.ts";
import { redirectTo } from "./paths.ts";
import { checkOptions, correctionOf, routeOf } from "./router.ts";
import { TXN_BYTES_MAX } from "./txn.ts";
import { monitoringPages } from "./metrics.ts";

/** The most bytes of all request bodies that a gateway holds at once. A further request gets status 429. */
const BODIES_BYTES_MAX: number = 128 << 20;
/** This many chunks of a body are joined, because a tiny chunk takes far more memory than its bytes. */
const JOINED_CHUNKS = 1_024;
/** The time in which a client must send its whole request. */
const REQUEST_MS = 60_000;
/** A connection is closed if nothing moves on it for this long, which is more than the longest wait of a query. */
const IDLE_MS = 660_000;
/** The most bytes of a request's line and headers. The longest key fits, even if all its bytes are escaped. */
const HEAD_BYTES_MAX: number = 48 << 10;

const METHODS = ["GET", "PUT", "POST", "DELETE"] as const;
const NO_BODY = Buffer.alloc(0);
const TEXT_HEADERS = { "content-type": "text/plain; charset=utf-8", "x-content-type-options": "nosniff" };

/** The whole answer for a client whose gateway is still starting. */
export const NOT_READY_ANSWER: string = [
  "HTTP/1.1 500 Internal Server Error",
  "Content-Type: text/plain; charset=utf-8",
  "Connection: close",
  "",
  "No cluster leader: the gateway is starting, and waits for a quorum of replicas and for their state",
].join("\r\n");

function decodePath(encoded: string): string {
  try {
    return decodeURIComponent(encoded);
  } catch {
    throw badRequest("the path must be UTF-8, and each % in it must begin an escape such as %25");
  }
}

/** Returns whether the client may write. */
function authenticate({ headers }: IncomingMessage, query: URLSearchParams, tokens: Tokens | undefined): boolean {
  if (tokens === undefined) return true;
  const token =
    query.get("token") || headers["x-consul-token"] || /^Bearer +(\S+)/i.exec(headers.authorization ?? "")?.[1];
  if (typeof token !== "string") throw new ConsulError(403, "Permission denied: send a token in X-Consul-Token");
  const role = tokens.roleOf(token);
  if (role === undefined) throw new ConsulError(403, "ACL not found");
  return role !== "reader";
}

function tooLarge(bytes: number, limit: number): ConsulError {
  const see = "See https://www.consul.io/docs/agent/config/config-files#kv_max_value_size.";
  return new ConsulError(413, `Request body(${bytes} bytes) too large, max size: ${limit} bytes. ${see}`);
}

/** Node's parser admits only known methods. Blocking queries are apart, because their time is no latency. */
const labelsOf = ({ method, url = "" }: IncomingMessage): string =>
  `method="${method}",blocking="${/[?&]index=[1-9]/.test(url)}"`;

class Server {
  readonly #gateway: Gateway;
  readonly #tokens: Tokens | undefined;
  readonly #logger: Logger;
  readonly #requests = new RequestMetrics();
  readonly pages: Pages;
  #bodiesBytes = 0;

  constructor(gateway: Gateway, tokens: Tokens | undefined, logger: Logger) {
    this.#gateway = gateway;
    this.#tokens = tokens;
    this.#logger = logger;
    this.pages = monitoringPages(gateway.datacenters.local, this.#requests);
  }

  async serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const startMs = performance.now();
    const held = { bytes: 0 };
    const { status, headers, body } = await this.#answer(request, response, held).catch((error) =>
      this.#explain(error),
    );
    this.#bodiesBytes -= held.bytes;
    this.#requests.add(labelsOf(request), status, performance.now() - startMs);
    const policy = this.#tokens === undefined ? "allow" : "deny";
    sendPage(response, { status, headers: { ...headers, "x-consul-default-acl-policy": policy }, body });
  }

  #explain(error: unknown): Reply {
    const known = translate(error);
    if (known === undefined)
      this.#logger.error({ stack: (error as Error).stack }, "a request failed unexpectedly; please report this defect");
    return {
      status: known?.status ?? 500,
      headers: TEXT_HEADERS,
      body: known?.message ?? "the gateway has a defect; see its log",
    };
  }

  async #answer(request: IncomingMessage, response: ServerResponse, held: { bytes: number }): Promise<Reply> {
    const refusal = whyPageIsRefused(request);
    if (refusal !== undefined) throw new ConsulError(403, refusal);
    const [, encoded = "", search] = /^([^?]*)\??(.*)$/s.exec(request.url ?? "") ?? [];
    const query = new URLSearchParams(search);
    const page = request.method === "GET" || request.method === "HEAD" ? this.pages.get(encoded) : undefined;
    if (encoded === "/metrics") authenticate(request, query, this.#tokens);
    if (page !== undefined) return (await page()) as Reply;
    const mayWrite = authenticate(request, query, this.#tokens);
    const requireWriter = (): void => {
      if (!mayWrite) throw new ConsulError(403, "Permission denied: this token may only read");
    };
    const path = decodePath(encoded);
    // Health checks ask for this page, which Consul also answers when its web pages are off.
    if (path === "/" && request.method === "GET")
      return { status: 200, headers: TEXT_HEADERS, body: "Consul Agent: narses-consul serves the API under /v1/" };
    // Many clients follow a redirect with GET, and would take a lost write for a success.
    const corrected = request.method === "GET" ? correctionOf(path) : undefined;
    if (corrected !== undefined) return redirectTo(corrected, query);
    const { route, rest } = routeOf(path);
    const method = METHODS.find((known) => known === request.method);
    const handler = method && route[method];
    if (handler === undefined) {
      response.setHeader("allow", METHODS.filter((known) => known in route).join(","));
      throw new ConsulError(405, `method ${request.method} not allowed`);
    }
    checkOptions(query, route);
    if (method !== "GET" && route.mayOnlyRead !== true) requireWriter();
    const limit = path === "/v1/txn" ? TXN_BYTES_MAX : VALUE_BYTES_MAX;
    const body = method === "PUT" || method === "POST" ? await this.#readBody(request, limit, held) : NO_BODY;
    const onClose: Call["onClose"] = (listener) => whenAnswered(response, listener);
    const answer = new AnswerBuilder();
    onClose(() => answer.release());
    const reply = await handler({ gateway: this.#gateway, path, rest, query, body, answer, requireWriter, onClose });
    if (!query.has("pretty") || reply.headers["content-type"] !== JSON_TYPE) return reply;
    return { ...reply, body: await answer.run(indented(reply.body)) };
  }

  async #readBody(request: IncomingMessage, limit: number, held: { bytes: number }): Promise<Buffer> {
    let chunks: Buffer[] = [];
    try {
      const bytes = await readBody(request, limit, (chunk) => {
        if (this.#bodiesBytes + chunk.length > BODIES_BYTES_MAX)
          throw new ConsulError(429, "too many writes are waiting in the gateway; try again later");
        held.bytes += chunk.length;
        this.#bodiesBytes += chunk.length;
        chunks.push(chunk);
        if (chunks.length === JOINED_CHUNKS) chunks = [Buffer.concat(chunks)];
      });
      if (bytes > limit) throw tooLarge(bytes, limit);
      return Buffer.concat(chunks);
    } catch (error) {
      chunks.length = 0;
      throw error instanceof ConsulError ? error : badRequest("the connection closed before the body was complete");
    }
  }
}

/** Serves the API on the listener's connections. Returns a function that stops the server, but not the listener. */
export function serveHttp(
  listener: Listener,
  gateway: Gateway,
  tokens: Tokens | undefined,
  logger: Logger,
  setPages?: (pages: Pages) => void,
): () => void {
  const server = new Server(gateway, tokens, logger);
  setPages?.(server.pages);
  const options = {
    requestTimeout: REQUEST_MS,
    headersTimeout: REQUEST_MS,
    keepAliveTimeout: 0,
    maxHeaderSize: HEAD_BYTES_MAX,
  };
  const http = createHttpServer(options, logger, (request, response) => server.serve(request, response));
  http.timeout = IDLE_MS;
  listener.accept((socket) => http.emit("connection", socket));
  return () => void http.close();
}
