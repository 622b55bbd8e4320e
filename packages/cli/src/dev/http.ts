/** The HTTP interface of `narses dev`. It serves only this machine and refuses cross-origin requests. */
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { parseExactJson } from "../exact-json.ts";
import { CommandError, EXIT, failureOf, type Exit } from "../failure.ts";
import { toJson } from "../output.ts";
import type { DevSession } from "./session.ts";

const BODY_BYTES_MAX = 1 << 20;
const HOST = "127.0.0.1";
const PORTS_TRIED = 20;

const HELP = `POST /submit   an operation, as JSON     curl -H 'content-type: application/json' -d '{"add": 5}' URL/submit
POST /query    a question, as JSON       curl -H 'content-type: application/json' -d '"total"' URL/query
GET  /status   state of the replicas     curl URL/status
`;

/** An answer that is not 200. */
class HttpError extends Error {
  readonly status: number;
  readonly code: string;
  constructor(status: number, code: string, message: string) {
    super(message);
    this.status = status;
    this.code = code;
  }
}

/** Returns whether the Host header names the loopback interface. This defeats DNS rebinding. */
const isLoopback = (host: string | undefined): boolean => /^(127\.0\.0\.1|localhost|\[::1\])(:\d+)?$/.test(host ?? "");

function requireOwnOrigin({ headers }: IncomingMessage): void {
  const { host, origin } = headers;
  if (!isLoopback(host))
    throw new HttpError(403, "HOST_REFUSED", `Host ${String(host)} is not this machine's loopback; use http://${HOST}`);
  if (origin !== undefined && origin !== `http://${String(host)}`)
    throw new HttpError(
      403,
      "ORIGIN_REFUSED",
      `cross-origin requests from ${origin} are refused; send the request from a program, or through your own server`,
    );
}

async function readJson(request: IncomingMessage): Promise<unknown> {
  if (!/^application\/json\s*(;|$)/i.test(request.headers["content-type"] ?? ""))
    throw new HttpError(
      415,
      "JSON_NEEDED",
      "the body must be JSON, sent with the header content-type: application/json",
    );
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > BODY_BYTES_MAX)
      throw new HttpError(413, "BODY_TOO_LARGE", `the body may have at most ${BODY_BYTES_MAX} bytes`);
    chunks.push(chunk);
  }
  try {
    return parseExactJson(Buffer.concat(chunks).toString("utf8"));
  } catch (error) {
    if (error instanceof RangeError) throw new HttpError(400, "NUMBER_INEXACT", error.message);
    throw new HttpError(
      400,
      "JSON_INVALID",
      `the body is not JSON: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
}

async function route(request: IncomingMessage, session: DevSession): Promise<unknown> {
  requireOwnOrigin(request);
  const [pathname = "/"] = (request.url ?? "/").split("?");
  const methods: Readonly<Record<string, string>> = {
    "/": "GET",
    "/status": "GET",
    "/submit": "POST",
    "/query": "POST",
  };
  const method = methods[pathname];
  if (method === undefined)
    throw new HttpError(
      404,
      "NOT_FOUND",
      `there is no ${pathname}; the routes are POST /submit, POST /query, GET /status`,
    );
  const asked = request.method === "HEAD" ? "GET" : request.method;
  if (asked !== method) throw new HttpError(405, "METHOD_WRONG", `${pathname} accepts only ${method}`);
  if (pathname === "/submit") return session.submit(await readJson(request));
  if (pathname === "/query") return session.query(await readJson(request));
  return pathname === "/status" ? { replicas: await session.status() } : HELP;
}

/** Maps the exit status of a failure to an HTTP status. */
const STATUS_OF_EXIT: Readonly<Partial<Record<Exit, number>>> = {
  [EXIT.refused]: 422,
  [EXIT.unreachable]: 503,
  [EXIT.setup]: 503,
};

function failed(error: unknown): { readonly status: number; readonly body: unknown } {
  if (error instanceof HttpError)
    return { status: error.status, body: { error: { code: error.code, message: error.message } } };
  const { code, message, exit, data } = failureOf(error);
  return { status: STATUS_OF_EXIT[exit] ?? 500, body: { error: { code, message, data } } };
}

function respond(response: ServerResponse, status: number, body: unknown, method: string | undefined): void {
  const text = typeof body === "string" ? body : `${toJson(body)}\n`;
  const type = typeof body === "string" ? "text/plain" : "application/json";
  response.writeHead(status, {
    "content-type": `${type}; charset=utf-8`,
    "x-content-type-options": "nosniff",
    "cache-control": "no-store",
  });
  response.end(method === "HEAD" ? undefined : text);
}

export interface DevServer {
  readonly url: string;
  close(): Promise<void>;
}

/**
 * Requests wait until the session is open. Listens on `port`, or on a free one from `first`.
 * @throws CommandError PORT_IN_USE when `port` is taken.
 */
export async function serve(
  session: Promise<DevSession>,
  { port, first }: { readonly port: number | undefined; readonly first: number },
): Promise<DevServer> {
  const server = createServer((request, response) => {
    session
      .then((open) => route(request, open))
      .then(
        (value) => respond(response, 200, value, request.method),
        (error: unknown) => {
          const { status, body } = failed(error);
          respond(response, status, body, request.method);
          request.resume(); // Discard the unread rest of the body.
        },
      );
  });
  const listen = (at: number): Promise<boolean> =>
    new Promise((resolve, reject) => {
      const refuse = (error: NodeJS.ErrnoException): void =>
        error.code === "EADDRINUSE" || error.code === "EACCES" ? resolve(false) : reject(error);
      server.once("error", refuse);
      server.listen(at, HOST, () => {
        server.off("error", refuse);
        resolve(true);
      });
    });
  let open = false;
  if (port === undefined) for (let i = 0; !open && i < PORTS_TRIED; i++) open = await listen(first + i);
  else open = await listen(port);
  const none = `no port from ${first} to ${first + PORTS_TRIED - 1} is free; choose one with --port`;
  const taken = `port ${String(port)} is taken by another program; stop it, or choose another --port`;
  if (!open)
    throw new CommandError("PORT_IN_USE", EXIT.setup, port === undefined ? none : taken, { field: "port", port });
  const address = server.address() as AddressInfo;
  return {
    url: `http://${HOST}:${address.port}`,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}
