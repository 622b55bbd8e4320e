/**
 * Implements `demo --serve`: a cluster that stays up, a continuous stream of payments, and the explorer page with
 * buttons that inject faults.
 */
import { join } from "node:path";
import { z } from "@hono/zod-openapi";
import type { OpenAPIHono } from "@hono/zod-openapi";
import { clusterIdOf } from "narses";
import { DEMO_ACTIONS } from "../gateway/api.ts";
import { HttpError, type GatewayGuard } from "narses/cli";
import { startGateway, type Gateway } from "../gateway/server.ts";
import { readSite } from "../gateway/site.ts";
import { Director } from "./director.ts";
import { loadDay, type Stage } from "./scenario.ts";
import { startTraffic } from "./traffic.ts";
import { Visitors } from "./visitors.ts";

const BLOCKS = 5_000;

const ACTION = z.strictObject({
  action: z.enum(DEMO_ACTIONS, { error: `action must be one of ${DEMO_ACTIONS.join(", ")}` }),
});
const VISITOR_REQUEST = z.strictObject({
  publicKey: z.string().regex(/^[0-9a-f]{64}$/, { error: "publicKey must be 64 lower-case hex digits" }),
});

async function bodyOf<T>(schema: z.ZodType<T>, json: Promise<unknown>): Promise<T> {
  const parsed = schema.safeParse(await json.catch(() => undefined));
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new HttpError(400, "REQUEST_INVALID", issue?.message ?? "the request is not valid", issue?.path.join("."));
}

function addRoutes(
  app: OpenAPIHono,
  guard: GatewayGuard,
  { director, visitors }: { readonly director: Director; readonly visitors: Visitors },
): void {
  app.post("/api/v1/demo/replicas/:replica", async (context) => {
    guard.allow(context, "operator", 1);
    const { action } = await bodyOf(ACTION, context.req.json());
    await director.act(Number(context.req.param("replica")), action);
    return context.json(director.view());
  });
  app.post("/api/v1/demo/reset", async (context) => {
    guard.allow(context, "operator", 1);
    await director.reset();
    return context.json(director.view());
  });
  app.post("/api/v1/demo/welcome", async (context) => {
    guard.allow(context, "operator", 1);
    const { publicKey } = await bodyOf(VISITOR_REQUEST, context.req.json());
    return context.json(await visitors.welcome(publicKey));
  });
}

export interface ServeOptions {
  readonly port: number;
  readonly signal: AbortSignal;
  readonly happened: (text: string) => void;
}

/**
 * Resolves once the gateway is listening. `page` is the URL to open. Close the gateway before stopping the replicas.
 */
export async function serveDemo(
  stage: Stage,
  { port, signal, happened }: ServeOptions,
): Promise<{ readonly gateway: Gateway; readonly page: string }> {
  const { ledger } = stage.main;
  const director = new Director({
    replicas: stage.replicas,
    cluster: stage.cluster,
    homeOf: (replica) => stage.homes[replica] ?? "",
    happened,
    primary: () => gateway.source.view().primary,
    onChange: () => gateway.source.feed.notify("demo"),
  });
  const gateway: Gateway = await startGateway(stage.main, {
    host: "127.0.0.1",
    port,
    tokens: undefined,
    blocks: BLOCKS,
    state: join(stage.directory, "statements"),
    site: await readSite(),
    note: happened,
    otherClients: stage.banks.map(({ client }) => client),
    extend: (app, guard, source) => {
      addRoutes(app, guard, { director, visitors: new Visitors(ledger, stage.banks) });
      source.addEvent("demo", () => director.view());
    },
  });
  startTraffic({
    ledger,
    banks: stage.banks,
    plan: loadDay(),
    signal,
    happened: (text) => director.happened(text),
  }).catch((error: unknown) => void (signal.aborted || happened(String(error))));
  return { gateway, page: `${gateway.url}/#cluster=${clusterIdOf(stage.cluster)}` };
}
