/** The routes that every gateway has. */
import { checkHistory, parseCursor, type AppClient } from "@narses/client";
import { NarsesError } from "@narses/core";
import type { Hono } from "hono";
import { receiptDocument } from "./receipts.ts";
import type { EventStreams } from "./event-streams.ts";
import { forwardBundle, forwardWhole, type Forwards } from "./forward.ts";
import { ORDERED_COST, tokenOf, type Guard } from "./guard.ts";
import { HttpError, invalidRequest } from "./http-error.ts";
import { hasFewValues, jsonResponse, parseBody, readBody } from "./json.ts";
import type { GatewayConnection, GatewayOptions } from "./options.ts";
import type { KeyGate, MayShowReceipt } from "./key-gate.ts";
import { awaitQuorum, executedSeq, whyNotReady } from "./quorum.ts";
import { addSigningRoutes } from "./signing-routes.ts";
import { GATEWAY_TICKET_AGE_MS_MAX, hashOf, ticketOf } from "../listen/tickets.ts";

export interface RouteParts {
  readonly options: GatewayOptions;
  readonly guard: Guard;
  readonly gate: KeyGate;
  readonly forwards: Forwards;
  readonly streams: EventStreams;
}

async function statusOf(connection: GatewayConnection): Promise<object> {
  const askHead = (): Promise<number> => awaitQuorum(connection).then(() => executedSeq(connection));
  // The end of an epoch cuts off the calls that are under way.
  const head = await askHead().catch((error: unknown) =>
    whyNotReady(connection) === undefined ? Promise.reject(error) : askHead(),
  );
  const { epochs, transport } = connection;
  const { name, epoch } = epochs.current.cluster;
  const replicas = transport.peers().map(({ replica, connected }) => ({ replica, connected }));
  return { name, clusterId: epochs.clusterId, epoch, head, replicas };
}

async function receiptAt(
  text: string,
  operation: string | undefined,
  connection: GatewayConnection,
  mayShow: MayShowReceipt,
): Promise<object> {
  const cursor = parseCursor(text);
  if (cursor === undefined || (cursor.index === Infinity) !== (operation !== undefined) || cursor.seq === 0)
    throw invalidRequest("name an event, as in /receipts/7:0, or an operation, as in /receipts/7?operation=0", "id");
  if (operation !== undefined && !/^\d{1,9}$/.test(operation))
    throw invalidRequest("operation must be a position in the block, such as 0", "operation");
  checkHistory(connection.epochs, cursor);
  const place = operation === undefined ? cursor : { seq: cursor.seq, operation: Number(operation) };
  try {
    const client = connection.client as AppClient;
    const receipt = await client.receipt(place);
    await mayShow(cursor.seq, async () => (await client.verify(receipt)).publicKey);
    return receiptDocument(receipt, connection.epochs.file);
  } catch (error) {
    const reason = error instanceof NarsesError ? error.data["reason"] : undefined;
    const { message } = error as Error;
    // Only a reader may learn how many operations and events a block has.
    if (reason === "NOT_IN_BLOCK") await mayShow(0);
    if (reason === "NOT_FOUND" || reason === "NOT_IN_BLOCK") throw new HttpError(404, "NO_RECEIPT", message, "id");
    if (reason === "BLOCKS_MISSING") throw new HttpError(410, "BLOCKS_MISSING", message, "id");
    throw error;
  }
}

function newTicket(request: Request, { tokens }: GatewayOptions): object {
  if (tokens !== undefined && tokens.admitsTicket === undefined)
    throw new HttpError(404, "NOT_FOUND", "this gateway gives no tickets; send the token in the header authorization");
  const expires = Date.now() + GATEWAY_TICKET_AGE_MS_MAX;
  return { ticket: ticketOf(hashOf(tokenOf(request) ?? ""), expires), expires };
}

export function addRoutes(app: Hono, { options, guard, gate, forwards, streams }: RouteParts): void {
  const { connection, signer, status } = options;
  if (signer !== undefined) addSigningRoutes(app, { guard, gate }, signer, options);
  app.post("/forward", async (context) => {
    await gate.allowSigned(context, "writer", ORDERED_COST);
    const body = await readBody(context.req.raw);
    if (!hasFewValues(body))
      throw invalidRequest("the body must have only the fields bundle, epoch and oneReceipt", "bundle");
    const { bundle, epoch, oneReceipt } = (parseBody(body) ?? {}) as Readonly<Record<string, unknown>>;
    if (typeof bundle !== "string" || !/^[A-Za-z0-9+/]+={0,2}$/.test(bundle))
      throw new HttpError(400, "REQUEST_INVALID", "bundle must be the bytes of a signed bundle, as base64", "bundle");
    const request = { asked: context, caller: guard.callerOf(context), bundle: Buffer.from(bundle, "base64"), epoch };
    return jsonResponse({ outcomes: await forwards.run(request, oneReceipt === true ? forwardWhole : forwardBundle) });
  });
  app.get("/events", async (context) => {
    const mayShow = await gate.allowReader(context, 1);
    return streams.serve(context, await connection(), mayShow);
  });
  app.post("/events/ticket", async (context) => {
    await gate.allowToken(context, "reader", 1);
    return jsonResponse(newTicket(context.req.raw, options));
  });
  app.get("/receipts/:id", async (context) => {
    const mayShow = await gate.allowReceipt(context, ORDERED_COST);
    return jsonResponse(
      await receiptAt(context.req.param("id"), context.req.query("operation"), await connection(), mayShow),
    );
  });
  app.get("/cluster", async (context) => {
    await gate.allowPublic(context);
    return jsonResponse((await connection()).epochs.file);
  });
  app.get("/status", async (context) => {
    await gate.allowPublic(context);
    return jsonResponse(await (status?.() ?? statusOf(await connection())));
  });
}
