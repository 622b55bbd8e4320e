/** Reads and writes the JSON bodies of the gateway. */
import { JsonScanner } from "@narses/core";
import { parseExactJson, toJson } from "./exact-json.ts";
import { HttpError } from "./http-error.ts";

export const JSON_HEADERS = { "content-type": "application/json; charset=utf-8", "cache-control": "no-store" };

export function jsonResponse(value: unknown, status = 200, headers: Readonly<Record<string, string>> = {}): Response {
  return new Response(`${toJson(value)}\n`, { status, headers: { ...JSON_HEADERS, ...headers } });
}

/** A signed body has a few fields, and lists with a text for each live question. */
const SIGNED_BODY_VALUES_MAX = 1_000;

/**
 * Returns whether a body has so few values that parsing it costs about as much as reading it. Only such a body may be
 * parsed for a caller who is still unknown, because the body names its key.
 */
export const hasFewValues = (body: Uint8Array): boolean =>
  new JsonScanner().scan(body).values <= SIGNED_BODY_VALUES_MAX;

const notJson = (error: unknown): HttpError =>
  new HttpError(400, "JSON_INVALID", `the body is not JSON: ${(error as Error).message}`);

/** @throws HttpError unless the request declares JSON, and its body arrives. */
export async function readBody(request: Request): Promise<Uint8Array> {
  if (!/^application\/json\s*(;|$)/i.test(request.headers.get("content-type") ?? "")) {
    const message = "the body must be JSON, sent with the header content-type: application/json";
    throw new HttpError(415, "JSON_NEEDED", message);
  }
  try {
    return new Uint8Array(await request.arrayBuffer());
  } catch (error) {
    throw notJson(error);
  }
}

/** @throws HttpError unless the body is JSON in UTF-8 whose numbers JavaScript holds exactly. */
export function parseBody(body: Uint8Array): unknown {
  try {
    return parseExactJson(new TextDecoder("utf-8", { fatal: true }).decode(body));
  } catch (error) {
    throw error instanceof RangeError ? new HttpError(400, "NUMBER_INEXACT", error.message) : notJson(error);
  }
}

/** Reads and parses the body of a caller who has passed the guard. */
export const readJson = async (request: Request): Promise<unknown> => parseBody(await readBody(request));
