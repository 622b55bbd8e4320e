/** The routes that every gateway has. */
import { parseCursor, type AppClient } from "@narses/client";
import { NarsesError } from "@narses/core";
import type { Context, Hono } from "hono";
import { receiptDocument } from "./receipts.ts";
import type { EventStreams } from "./event-streams.ts";
import { forwardBundle } from "./forward.ts";
import { ORDERED_COST } from "./guard.ts";
import { HttpError } from "./http-error.ts";
import { jsonResponse, readJson } from "./json.ts";
import type { GatewayConnection, GatewayGuard, GatewayOptions, GatewaySigner, SignedAnswer } from "./options.ts";
import { executedSeq, requireQuorum } from "./quorum.ts";

const IDEMPOTENCY_KEY = /^[\x20-\x7e]{1,255}$/;

export interface RouteParts {
  readonly options: GatewayOptions;
  readonly guard: GatewayGuard;
  readonly streams: EventStreams;
}

async function statusOf(connection: GatewayConnection): Promise<object> {
  requireQuorum(connection);
  const { epochs, transport } = connection;
  const { name, epoch } = epochs.current.cluster;
  const replicas = transport.peers().map(({ replica, connected }) => ({ replica, connected }));
  return { name, clusterId: epochs.clusterId, epoch, head: await executedSeq(connection), replicas };
}

async function receiptAt(text: string, connection: GatewayConnection): Promise<object> {
  const cursor = parseCursor(text);
  if (cursor === undefined || cursor.index === Infinity || cursor.seq === 0)
    throw new HttpError(400, "REQUEST_INVALID", "name the event by its id, for example /receipts/7:0", "id");
  try {
    return receiptDocument(await (connection.client as AppClient).receipt(cursor), connection.epochs.file);
  } catch (error) {
    const reason = error instanceof NarsesError ? error.data["reason"] : undefined;
    const { message } = error as Error;
    if (reason === "NOT_FOUND" || reason === "NOT_IN_BLOCK") throw new HttpError(404, "NO_RECEIPT", message, "id");
    if (reason === "BLOCKS_MISSING") throw new HttpError(410, "BLOCKS_MISSING", message, "id");
    throw error;
  }
}

function addSigningRoutes(app: Hono, guard: GatewayGuard, signer: GatewaySigner): void {
  const respond = ({ req }: Context, { result, seq, receipt }: SignedAnswer): Response =>
    jsonResponse({ result: result ?? null, seq, ...(req.query("receipt") === "true" && { receipt: receipt() }) });
  app.post("/submit", async (context) => {
    guard.allow(context, "writer", ORDERED_COST);
    const key = context.req.header("idempotency-key");
    if (key !== undefined && !IDEMPOTENCY_KEY.test(key)) {
      const message = "the header idempotency-key must have 1 to 255 printable ASCII characters";
      throw new HttpError(400, "REQUEST_INVALID", message, "idempotency-key");
    }
    return respond(context, await signer.submit(await readJson(context.req.raw), key));
  });
  app.post("/query", async (context) => {
    guard.allow(context, "reader", ORDERED_COST);
    return respond(context, await signer.query(await readJson(context.req.raw)));
  });
}

export function addRoutes(app: Hono, { options, guard, streams }: RouteParts): void {
  const { connection, signer, status } = options;
  if (signer !== undefined) addSigningRoutes(app, guard, signer);
  app.post("/forward", async (context) => {
    guard.allow(context, "writer", ORDERED_COST);
    const { bundle } = ((await readJson(context.req.raw)) ?? {}) as { readonly bundle?: unknown };
    if (typeof bundle !== "string" || !/^[A-Za-z0-9+/]+={0,2}$/.test(bundle))
      throw new HttpError(400, "REQUEST_INVALID", "bundle must be the bytes of a signed bundle, as base64", "bundle");
    return jsonResponse({ outcomes: await forwardBundle(await connection(), Buffer.from(bundle, "base64")) });
  });
  app.get("/events", async (context) => {
    guard.allow(context, "reader", 1);
    return streams.serve(context, await connection());
  });
  app.get("/receipts/:id", async (context) => {
    guard.allow(context, "reader", ORDERED_COST);
    return jsonResponse(await receiptAt(context.req.param("id"), await connection()));
  });
  app.get("/cluster", async (context) => {
    guard.allow(context, "reader", 1);
    return jsonResponse((await connection()).epochs.file);
  });
  app.get("/status", async (context) => {
    guard.allow(context, "reader", 1);
    return jsonResponse(await (status?.() ?? statusOf(await connection())));
  });
}
