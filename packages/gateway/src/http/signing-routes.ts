/** The routes on which a gateway signs for its users. */
import { outcomeOf, WAITING_READS_MAX } from "@narses/client";
import { conforming, NarsesError } from "@narses/core";
import { encodePayload } from "@narses/wire";
import type { Context, Hono } from "hono";
import { FairShare } from "./fair-share.ts";
import { ORDERED_COST, tokenOf, type Guard } from "./guard.ts";
import { answerTo, HttpError, invalidRequest } from "./http-error.ts";
import { jsonResponse, readJson } from "./json.ts";
import type { GatewaySigner, MirrorGatewayOptions, SignedAnswer } from "./options.ts";
import { whileConnected } from "./outlet.ts";
import type { KeyGate } from "./key-gate.ts";
import { awaitQuorum } from "./quorum.ts";
import { bytesReaderOf } from "./request-bytes.ts";

/** The most operations in one request to `/submit-many`. A longer list gets the status 400. */
export const GATEWAY_OPERATIONS_MAX = 100;

function checkedKey(key: unknown, field: string): string | undefined {
  if (key === undefined || (typeof key === "string" && /^[\x20-\x7e]{1,255}$/.test(key))) return key;
  throw invalidRequest(`${field} must have 1 to 255 printable ASCII characters`, field);
}

/** Refuses unknown fields, because a misspelt key would let a repeat execute twice. */
function entriesOf(body: unknown): { readonly operation: unknown; readonly key: string | undefined }[] {
  if (!Array.isArray(body) || body.length > GATEWAY_OPERATIONS_MAX)
    throw invalidRequest(`the body must be a list of at most ${GATEWAY_OPERATIONS_MAX} entries`, "body");
  return body.map((entry: unknown, i) => {
    const isObject = typeof entry === "object" && entry !== null && !Array.isArray(entry);
    const { operation, idempotencyKey, ...others } = (isObject ? entry : {}) as Record<string, unknown>;
    if (operation === undefined || Object.keys(others).length > 0)
      throw invalidRequest(`entry ${i} needs the field operation, and may only add idempotencyKey`, `[${i}]`);
    return { operation, key: checkedKey(idempotencyKey, `[${i}].idempotencyKey`) };
  });
}

const wantsReceipt = ({ req }: Context): boolean => req.query("receipt") === "true";

const bodyOf = (context: Context, { result, seq, receipt }: SignedAnswer): object => ({
  result: result ?? null,
  seq,
  ...(wantsReceipt(context) && { receipt: receipt() }),
});

/** Returns undefined if the mirror gives no answer. An ordered read then gets the answer or the error of the replicas. */
async function askMirror(
  question: unknown,
  { token, signal }: { readonly token: string | undefined; readonly signal: AbortSignal },
  { ownMirror, signer, connection }: MirrorGatewayOptions,
): Promise<object | undefined> {
  if (ownMirror?.ask === undefined) return undefined;
  const { ask } = ownMirror;
  await awaitQuorum(await connection());
  const attempt = async (): Promise<Awaited<ReturnType<typeof ask>> | undefined> => {
    conforming("question", (await signer?.app?.())?.question, question);
    const publicKey = await ownMirror.callerOf(token);
    return publicKey && ask(encodePayload(question), { publicKey, isForwarded: false }, signal);
  };
  const answer = await attempt().catch((error: unknown) => {
    signal.throwIfAborted();
    // Ordering the excess would pass one gateway's overload on to every replica.
    if (error instanceof NarsesError && error.code === "OVERLOADED") throw error;
  });
  if (answer === undefined) return undefined;
  const { result, error } = outcomeOf(answer.bytes, answer.seq);
  if (error !== undefined) throw error;
  return { result, seq: answer.seq };
}

async function query(
  context: Context,
  signal: AbortSignal,
  signer: GatewaySigner,
  options: MirrorGatewayOptions,
): Promise<object> {
  const { raw } = context.req;
  const asked = context.req.query("consistency");
  if (asked !== undefined && asked !== "fast" && asked !== "ordered")
    throw invalidRequest("consistency must be ordered or fast", "consistency");
  const tried = wantsReceipt(context) ? "ordered" : (asked ?? "ordered");
  const body = await readJson(raw);
  const question = bytesReaderOf((await signer.app?.())?.question)(body);
  const token = tokenOf(raw);
  const local =
    asked === undefined && !wantsReceipt(context) ? await askMirror(question, { token, signal }, options) : undefined;
  if (local !== undefined) return local;
  const answer = await signer.query(question, { token, consistency: tried, signal });
  if (asked === undefined) return bodyOf(context, answer);
  const reason = tried === asked ? "this gateway orders every read" : "only an ordered read has a receipt";
  const { consistency = "ordered", fallback = reason } = answer;
  return { ...bodyOf(context, answer), consistency, ...(consistency !== asked && { fallback }) };
}

export function addSigningRoutes(
  app: Hono,
  { guard, gate }: { readonly guard: Guard; readonly gate: KeyGate },
  signer: GatewaySigner,
  options: MirrorGatewayOptions,
): void {
  const { note, refusalStatus = {} } = options;
  async function submit(context: Context, body: unknown, key: string | undefined): Promise<object> {
    const operation = bytesReaderOf((await signer.app?.())?.operation)(body);
    return bodyOf(context, await signer.submit(operation, key, { token: tokenOf(context.req.raw) }));
  }
  app.post("/submit", async (context) => {
    await gate.allowToken(context, "writer", ORDERED_COST);
    const key = checkedKey(context.req.header("idempotency-key"), "idempotency-key");
    return jsonResponse(await submit(context, await readJson(context.req.raw), key));
  });
  app.post("/submit-many", async (context) => {
    await gate.allowToken(context, "writer", ORDERED_COST);
    const { raw } = context.req;
    if (raw.headers.has("idempotency-key"))
      throw invalidRequest("give each entry its own idempotencyKey instead of this header", "idempotency-key");
    // Before execution version 3, each receipt holds its whole bundle, so the answer would grow with the square of the list.
    if (wantsReceipt(context))
      throw invalidRequest("to get a receipt, repeat the operation with its key at /submit?receipt=true", "receipt");
    const entries = entriesOf(await readJson(raw));
    guard.charge(context, ORDERED_COST * Math.max(0, entries.length - 1));
    const outcomes = await Promise.all(
      entries.map(async ({ operation, key }) => {
        try {
          return { status: 200, ...(await submit(context, operation, key)) };
        } catch (error) {
          return answerTo(error, { refusalStatus, note });
        }
      }),
    );
    if (outcomes.every(({ status }) => status < 500)) return jsonResponse({ outcomes });
    const message = "some operations may or may not have executed; repeat the request with the same keys";
    return jsonResponse({ error: { code: "IN_DOUBT", message }, outcomes }, 503);
  });
  const reads = new FairShare(WAITING_READS_MAX);
  const overloaded = (): HttpError =>
    new HttpError(503, "OVERLOADED", `${WAITING_READS_MAX} reads already wait for the gateway; try again later`);
  app.post("/query", async (context) => {
    await gate.allowToken(context, "reader", ORDERED_COST);
    return whileConnected(context, async (signal, abort) => {
      const release = reads.take(guard.callerOf(context), 1, () => abort(overloaded()));
      if (release === undefined) throw overloaded();
      try {
        return jsonResponse(await query(context, signal, signer, options));
      } catch (error) {
        throw signal.aborted ? signal.reason : error;
      } finally {
        release();
      }
    });
  });
}
