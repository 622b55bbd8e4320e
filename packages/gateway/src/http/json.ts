/** Reads and writes the JSON bodies of the gateway. */
import { parseExactJson, toJson } from "./exact-json.ts";
import { HttpError } from "./http-error.ts";

export const JSON_HEADERS = { "content-type": "application/json; charset=utf-8", "cache-control": "no-store" };

export function jsonResponse(value: unknown, status = 200, headers: Readonly<Record<string, string>> = {}): Response {
  return new Response(`${toJson(value)}\n`, { status, headers: { ...JSON_HEADERS, ...headers } });
}

/** @throws HttpError unless the body is JSON in UTF-8 whose numbers JavaScript holds exactly. */
export async function readJson(request: Request): Promise<unknown> {
  if (!/^application\/json\s*(;|$)/i.test(request.headers.get("content-type") ?? "")) {
    const message = "the body must be JSON, sent with the header content-type: application/json";
    throw new HttpError(415, "JSON_NEEDED", message);
  }
  try {
    return parseExactJson(new TextDecoder("utf-8", { fatal: true }).decode(await request.arrayBuffer()));
  } catch (error) {
    if (error instanceof RangeError) throw new HttpError(400, "NUMBER_INEXACT", error.message);
    throw new HttpError(400, "JSON_INVALID", `the body is not JSON: ${(error as Error).message}`);
  }
}
