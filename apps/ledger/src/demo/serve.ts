/**
 * Implements `demo --serve`: a cluster that stays up, a continuous stream of payments, and the explorer page with
 * buttons that inject faults.
 */
import { join } from "node:path";
import { z } from "@hono/zod-openapi";
import type { OpenAPIHono } from "@hono/zod-openapi";
import { clusterIdOf } from "narses";
import { DEMO_ACTIONS } from "../gateway/api.ts";
import { HttpError, type GatewayGuard } from "@narses/cli";
import { startGateway, type Gateway } from "../gateway/server.ts";
import { readSite } from "../gateway/site.ts";
import { Director } from "./director.ts";
import { ENCODINGS } from "./file-api.ts";
import { FileDesk } from "./file-desk.ts";
import { planDay } from "./payment-day.ts";
import { sampleFile } from "./sample-file.ts";
import type { Stage } from "./scenario.ts";
import { StandInAccounts } from "./stand-in-accounts.ts";
import { startTraffic } from "./traffic.ts";
import { Visitors } from "./visitors.ts";

const BLOCKS = 5_000;

const ACTION = z.strictObject({
  action: z.enum(DEMO_ACTIONS, { error: `action must be one of ${DEMO_ACTIONS.join(", ")}` }),
});
const VISITOR_REQUEST = z.strictObject({
  publicKey: z.string().regex(/^[0-9a-f]{64}$/, { error: "publicKey must be 64 lower-case hex digits" }),
});
const FILE_REQUEST = z.strictObject({
  name: z.string().max(255, { error: "the name of the file must have at most 255 characters" }),
  content: z.base64({ error: "content must be the bytes of the file, as base64" }),
  batchId: z
    .string()
    .regex(/^[A-Za-z0-9._-]{1,48}$/, { error: "the name of a run must be 1 to 48 characters from A-Z a-z 0-9 . _ -" })
    .optional(),
  repeat: z.boolean().optional(),
  encoding: z.enum(Object.keys(ENCODINGS), { error: "encoding must be one that the page offers" }).optional(),
});

async function bodyOf<T>(schema: z.ZodType<T>, json: Promise<unknown>): Promise<T> {
  const parsed = schema.safeParse(await json.catch(() => undefined));
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new HttpError(400, "REQUEST_INVALID", issue?.message ?? "the request is not valid", issue?.path.join("."));
}

interface Services {
  readonly director: Director;
  readonly visitors: Visitors;
  readonly desk: FileDesk;
  /** Resolves once the banks have opened and funded their accounts. */
  readonly opened: () => Promise<void>;
}

function addRoutes(app: OpenAPIHono, guard: GatewayGuard, { director, visitors, desk, opened }: Services): void {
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
    await opened();
    return context.json(await visitors.welcome(publicKey));
  });
  const sample = sampleFile(new Date());
  app.get("/api/v1/demo/file", (context) => {
    guard.allow(context, "reader", 1);
    return context.json({ sample });
  });
  for (const step of ["preview", "pay"] as const) {
    app.post(`/api/v1/demo/file/${step}`, async (context) => {
      guard.allow(context, "operator", 1);
      const file = await bodyOf(FILE_REQUEST, context.req.json());
      await opened();
      return context.json(await desk[step](file));
    });
  }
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
    reported: () => gateway.source.view(),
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
      addRoutes(app, guard, {
        director,
        visitors: new Visitors(ledger, stage.banks),
        desk: new FileDesk(stage.banks, new StandInAccounts(ledger, stage.banks), signal),
        opened: () => opening,
      });
      source.addEvent("demo", () => director.view());
    },
  });
  const opening = startTraffic({
    ledger,
    banks: stage.banks,
    plan: planDay(),
    signal,
    happened: (text) => director.happened(text),
  }).catch((error: unknown) => void (signal.aborted || happened(String(error))));
  return { gateway, page: `${gateway.url}/#cluster=${clusterIdOf(stage.cluster)}` };
}
