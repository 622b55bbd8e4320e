/** Serves etcd's methods as JSON over HTTP/1.1, below /v3/. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { sendPage, whenAnswered } from "@narses/gateway";
import { encode } from "./binary-codec.ts";
import { OpenCall, type Dispatcher, type Peer, type Received, type Sink } from "./dispatch.ts";
import { fromJson, JsonTooLarge, splitObjects, toJson, toJsonInSteps } from "./json-codec.ts";
import type { Method } from "./methods.ts";
import { EtcdError } from "./service.ts";

/** The largest request fits, with room for base64 and for the names of its fields. */
const JSON_BYTES_MAX = 4 * 2 ** 20;
/** The time in which a call with one request must send it. */
const BODY_MS = 60_000;

/** The HTTP status for each gRPC status code. */
const HTTP_STATUS = [200, 499, 500, 400, 504, 404, 409, 403, 429, 400, 409, 400, 501, 500, 503, 500, 401];
const HEADERS = { "content-type": "application/json", "x-content-type-options": "nosniff" };

const httpStatusOf = (error: EtcdError): number =>
  error instanceof JsonTooLarge ? 413 : (HTTP_STATUS[error.code] ?? 500);

function sendText(response: ServerResponse, status: number, text: string): void {
  sendPage(response, { status, headers: HEADERS, body: Buffer.from(text) });
}

function sendJson(response: ServerResponse, status: number, value: unknown): void {
  sendText(response, status, JSON.stringify(value));
}

/** Clients of etcd 3.4 read the text from `error`, and later ones from `message`. */
export function sendError(response: ServerResponse, error: EtcdError, status: number = httpStatusOf(error)): void {
  sendJson(response, status, { error: error.message, code: error.code, message: error.message });
}

function received(method: Method, text: string): Received {
  const request = fromJson(method.request, text);
  return { request, bytes: encode(method.request, request).length };
}

async function* requestsOf(method: Method, body: IncomingMessage): AsyncGenerator<Received> {
  const chunks = body.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>;
  try {
    for await (const text of splitObjects(chunks, JSON_BYTES_MAX)) yield received(method, text);
  } catch (error) {
    throw error instanceof EtcdError || !body.destroyed ? error : new EtcdError(1, "context canceled");
  } finally {
    // The rest is discarded, so that a client that is still sending gets to read the answer.
    body.resume();
  }
}

/** An empty body is a request without fields. */
async function onlyRequestOf(method: Method, body: IncomingMessage): Promise<Received> {
  if (Number(body.headers["content-length"]) > JSON_BYTES_MAX) throw new JsonTooLarge(JSON_BYTES_MAX);
  const timer = setTimeout(() => body.destroy(), BODY_MS);
  try {
    for await (const request of requestsOf(method, body)) return request;
    return received(method, "{}");
  } finally {
    clearTimeout(timer);
  }
}

function sinkOf(method: Method, response: ServerResponse): Sink {
  return {
    write: (message, onSent) => {
      const line = `${JSON.stringify({ result: toJson(method.response, message) })}\n`;
      if (!response.headersSent) response.writeHead(200, HEADERS);
      response.write(line, onSent);
      return line.length;
    },
    end: (error) => {
      const status = error === undefined ? 200 : httpStatusOf(error);
      const fields = error && { code: error.code, message: error.message, grpc_code: error.code, http_code: status };
      const line = fields === undefined ? "" : `${JSON.stringify({ error: fields })}\n`;
      if (response.headersSent) response.end(line);
      else sendText(response, status, line);
    },
  };
}

export interface JsonCall {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly peer: Peer | undefined;
}

/** Answers one call. It never rejects. */
export async function serveJson(dispatcher: Dispatcher, method: Method, json: JsonCall): Promise<void> {
  const { request, response, peer } = json;
  // Patroni reads its state from a watch without a time limit, so the watch must end when the gateway is cut off.
  const requireLeader = method.name === "Watch.Watch" || request.headers["grpc-metadata-hasleader"] === "true";
  const call = new OpenCall(request.headers.authorization, peer, requireLeader);
  whenAnswered(response, () => {
    if (!response.writableEnded) call.abort();
    call.answer.release();
  });
  try {
    if (method.kind === "unary") {
      const answer = await dispatcher.unary(method, call, await onlyRequestOf(method, request));
      if (!call.hasLargeAnswer) return sendJson(response, 200, toJson(method.response, answer));
      const parts = await call.answer.run(toJsonInSteps(method.response, answer));
      response.writeHead(200, { ...HEADERS, "content-length": parts.reduce((sum, { length }) => sum + length, 0) });
      for (const part of parts) response.write(part);
      response.end();
    } else {
      const requests = method.kind === "bidi" ? requestsOf(method, request) : [await onlyRequestOf(method, request)];
      await dispatcher.stream(method, call, requests, sinkOf(method, response));
    }
  } catch (error) {
    if (!call.isOver) sendError(response, dispatcher.explain(method, error));
  }
}
