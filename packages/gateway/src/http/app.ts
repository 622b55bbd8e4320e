/** Assembles the gateway's routes, and applies the checks, headers and error format that all of them share. */
import type { HttpBindings } from "@hono/node-server";
import { SOCKET_PATH } from "@narses/client";
import { atOnce, type ClusterConfig } from "@narses/core";
import { Hono, type MiddlewareHandler } from "hono";
import { bodyLimit } from "hono/body-limit";
import { RESPONSE_ALREADY_SENT } from "@hono/node-server/utils/response";
import { ArrivingBodies } from "./arriving-bodies.ts";
import { EventStreams, isEventSource, retryLater } from "./event-streams.ts";
import { Forwards } from "./forward.ts";
import { allowedOriginOf, checkSender, createGuard, type Guard } from "./guard.ts";
import { answerTo, HttpError } from "./http-error.ts";
import { addInspectRoutes } from "./inspect-routes.ts";
import { jsonResponse, readBody } from "./json.ts";
import { openApiDocument } from "./openapi.ts";
import type { GatewayOptions, MirrorGatewayOptions } from "./options.ts";
import { KeyGate } from "./key-gate.ts";
import { addRoutes } from "./routes.ts";
import { sendPage } from "../listen/http.ts";
import { gatewayPages, replicaMetrics, type Pages } from "../listen/pages.ts";
import { whyNotReady } from "./quorum.ts";
import { LiveStreams } from "./live-streams.ts";
import { streamResponse } from "./outlet.ts";
import { createUpgrade, type Upgrade } from "./socket-route.ts";
import { UnreadWrites } from "./unread-writes.ts";

/** The largest request body of a gateway, unless its program sets another limit. A larger one gets the status 413. */
export const GATEWAY_BODY_BYTES_MAX: number = 1 << 20;

const PREFLIGHT = {
  "access-control-allow-methods": "GET, POST",
  "access-control-allow-headers": "authorization, content-type, idempotency-key, last-event-id",
  "access-control-max-age": "600",
};

/** Adds the headers of every response, including errors. */
const withHeaders =
  (options: GatewayOptions): MiddlewareHandler =>
  async (context, next) => {
    await next();
    // `context.header` would copy the response each time, and turn its text into a stream.
    const { headers } = context.res;
    headers.set("x-content-type-options", "nosniff");
    headers.set("referrer-policy", "no-referrer");
    // A proxy that compresses or buffers a stream holds its events back. The second header is for nginx.
    if (headers.get("content-type")?.startsWith("text/event-stream") === true) {
      headers.append("cache-control", "no-transform");
      headers.set("x-accel-buffering", "no");
    }
    if (options.allowedOrigins !== undefined) headers.set("vary", "origin");
    const origin = allowedOriginOf(context.req.raw, options);
    if (origin !== undefined) headers.set("access-control-allow-origin", origin);
  };

const admitting =
  (options: GatewayOptions): MiddlewareHandler =>
  async ({ req }, next) => {
    checkSender(req.raw, options);
    if (req.method !== "OPTIONS" || allowedOriginOf(req.raw, options) === undefined) return next();
    return new Response(null, { status: 204, headers: PREFLIGHT });
  };

function limitingBody(bytesMax: number, arriving: ArrivingBodies, guard: Guard): MiddlewareHandler {
  const limit = bodyLimit({
    maxSize: bytesMax,
    onError: ({ req }) => {
      const field = ["/submit", "/submit-many", "/query", "/query/live"].includes(req.path) ? undefined : "bundle";
      const message = `the body may have at most ${bytesMax} bytes; split the work into several requests`;
      throw new HttpError(413, "BODY_TOO_LARGE", message, field);
    },
  });
  // Hono's check turns every body into a stream. Node itself ends a body at its declared length.
  return (context, next) => {
    const { headers } = context.req.raw;
    const length = headers.has("transfer-encoding") ? NaN : Number(headers.get("content-length") ?? NaN);
    const expected = headers.has("transfer-encoding") ? bytesMax : length <= bytesMax ? length : 0;
    arriving.admit((context.env as HttpBindings).incoming, expected, () => guard.callerOf(context));
    return length <= bytesMax ? next() : limit(context, next);
  };
}

const ADVICE_BY_PATH: ReadonlyMap<string, string> = new Map([
  [SOCKET_PATH, "it is a WebSocket, so a proxy must pass the header Upgrade on"],
  ["/inspect", "only `narses serve --mirror --inspect` has that page"],
]);

function notFound(app: Pick<Hono, "routes">, method: string, path: string): HttpError {
  const other = app.routes.find((route) => route.path === path)?.method;
  if (other !== undefined)
    return new HttpError(405, "METHOD_WRONG", `${path} accepts only ${other}`).withHeader("allow", other);
  const advice = ADVICE_BY_PATH.get(path) ?? "/openapi.json lists the routes";
  return new HttpError(404, "NOT_FOUND", `there is no ${method} ${path.slice(0, 200)}; ${advice}`);
}

/** Hono would close the connection during a refused upload, so `sendPage` sends such a refusal. */
async function outlastingUpload(response: Response, { incoming, outgoing }: HttpBindings): Promise<Response> {
  if (response.status < 400 || incoming.complete) return response;
  for (const [name, value] of response.headers) outgoing.appendHeader(name, value);
  sendPage(outgoing, { status: response.status, headers: {}, body: new Uint8Array(await response.arrayBuffer()) });
  return RESPONSE_ALREADY_SENT;
}

/** In a cluster that admits by party, a gateway needs a mirror, unless its program relies on tokens. */
async function whyNotServing(options: MirrorGatewayOptions): Promise<string | undefined> {
  const { ownMirror, routesShareOwnKey = false, trustsTokens = false } = options;
  const connection = await options.connection();
  const { admitsByParty = false } = connection.epochs.current.cluster.parameters;
  const needsMirror = admitsByParty && !routesShareOwnKey && !trustsTokens;
  const hasMirror = ownMirror?.admit !== undefined && ownMirror.isOpen?.() !== false;
  if (needsMirror && !hasMirror)
    return "this cluster admits by party, and the gateway has no open mirror to check the keys";
  return whyNotReady(connection);
}

export interface GatewayApp {
  readonly fetch: (request: Request, env: unknown) => Response | Promise<Response>;
  readonly upgrade: Upgrade;
  readonly routes: Hono["routes"];
  readonly pages: Pages;
  /** Ends the event streams. */
  readonly close: () => void;
}

export function createApp(options: MirrorGatewayOptions): GatewayApp {
  const { connection, note, signer, bodyBytesMax = GATEWAY_BODY_BYTES_MAX, refusalStatus = {} } = options;
  const app = new Hono();
  const guard = createGuard(options);
  const gate = new KeyGate(options, guard);
  const forwards = new Forwards(options, gate);
  const arriving = new ArrivingBodies();
  const unread = new UnreadWrites();
  const streams = new EventStreams(guard, unread);
  const further = atOnce(options.routes?.(gate.forFurtherRoutes), "startGateway: `routes` must be synchronous");
  const pages = gatewayPages(
    async () => (await whyNotServing(options)) === undefined,
    async () => replicaMetrics(await connection()),
    () => whyNotServing(options),
  );
  app.onError(async (thrown, context) => {
    const cluster = async (): Promise<ClusterConfig> => (await connection()).epochs.file;
    const { status, error } = await answerTo(thrown, { cluster, refusalStatus, note });
    if ((status >= 500 || status === 429) && isEventSource(context)) return retryLater(error);
    return jsonResponse({ error }, status, thrown instanceof HttpError ? thrown.headers : {});
  });
  app.use(withHeaders(options), admitting(options), limitingBody(bodyBytesMax, arriving, guard));
  addRoutes(app, { options, guard, gate, forwards, streams });
  const { ownMirror: mirror } = options;
  const live = mirror && new LiveStreams({ ...options, guard, gate, mirror, unread });
  if (live !== undefined)
    app.post("/query/live", (context) =>
      streamResponse(context, (outlet) => live.serve(context, () => readBody(context.req.raw), outlet)),
    );
  if (mirror?.inspect !== undefined) addInspectRoutes(app, { options, guard, gate, inspect: mirror.inspect });
  app.get("/openapi.json", async () =>
    jsonResponse(
      openApiDocument({
        signs: signer !== undefined,
        hasMirror: mirror !== undefined,
        inspects: mirror?.inspect !== undefined,
        app: await signer?.app?.(),
        further: atOnce(further?.openApi?.(), "openApi must be synchronous"),
      }),
    ),
  );
  app.all("*", async ({ req, env }) => {
    if (further !== undefined) await gate.glance();
    const response = await further?.fetch(req.raw, env as HttpBindings);
    // The headers of a program's response may be immutable, or shared between requests.
    if (response !== undefined) return new Response(response.body, response);
    // These pages come last, because a program may have its own at the same paths.
    const page = req.method === "GET" || req.method === "HEAD" ? pages.get(req.path) : undefined;
    if (page === undefined) throw notFound(app, req.method, req.path);
    if (req.path === "/metrics") guard.allow({ req, env }, "reader", 1);
    const { body, ...head } = await page();
    return new Response(body, head as ResponseInit);
  });
  const fetch: GatewayApp["fetch"] = async (request, env) =>
    outlastingUpload(await app.fetch(request, env), env as HttpBindings);
  const upgrade = createUpgrade({ options, guard, gate, forwards, arriving, events: streams, live, bodyBytesMax });
  return { fetch, upgrade, routes: app.routes, pages, close: () => streams.close() };
}
