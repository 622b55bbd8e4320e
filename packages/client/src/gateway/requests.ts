/** Sends HTTP requests to a gateway. Nothing that comes back is verified here. */
import { Attempt, isTransient, SILENCE_MS } from "./attempt.ts";
import { addressOf, type Gateways } from "./gateways.ts";

/** A browser does not report the progress of an upload, so a request gets more time for each of this many bytes. */
const UPLOAD_BYTES_PER_MS = 5;
/** The last gateway of a round gets the time of a whole call, because nothing better is left to try. */
const LAST_PATIENCE_MS = 30_000;

interface Sending {
  readonly body?: unknown;
  readonly signal: AbortSignal;
  /** The field that the gateway's answer has, and a proxy's page lacks. */
  readonly field: string;
}

interface Answer {
  readonly text: string;
  readonly value: unknown;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Yields the body as it arrives. A cut ends it like a proper end, because a proxy can make the two look alike. */
export async function* chunksOf(attempt: Attempt, { body }: Response): AsyncGenerator<Uint8Array> {
  const reader = body?.getReader();
  if (reader === undefined) return;
  for (;;) {
    const reading = reader.read().catch(() => undefined);
    const chunk = (await attempt.hear(reading, SILENCE_MS))?.value as Uint8Array | undefined;
    if (chunk === undefined) return;
    yield chunk;
  }
}

async function textOf(attempt: Attempt, response: Response): Promise<string> {
  const decoder = new TextDecoder();
  let text = "";
  for await (const chunk of chunksOf(attempt, response)) text += decoder.decode(chunk, { stream: true });
  return text;
}

/** Returns a response with the status 200, whose body has not been read. */
export async function respond(attempt: Attempt, path: string, body: unknown, patienceMs: number): Promise<Response> {
  const { signal } = attempt;
  const token = await attempt.tokenFor(path);
  const headers = {
    ...(token !== undefined && { authorization: `Bearer ${token}` }),
    ...(body !== undefined && { "content-type": "application/json" }),
  };
  const text = body === undefined ? "" : JSON.stringify(body);
  const fetching = fetch(addressOf(attempt.url, path), {
    headers,
    signal,
    ...(text !== "" && { method: "POST", body: text }),
  });
  const unreachable = (cause: unknown): never => {
    signal.throwIfAborted();
    const advice = "check that it runs. For a page of another origin, start it with --allow-origin";
    throw attempt.lost(`cannot be reached; ${advice}`, {}, cause);
  };
  const response = await attempt.hear(fetching.catch(unreachable), patienceMs + text.length / UPLOAD_BYTES_PER_MS);
  if (response.status === 200) return response;
  throw attempt.refused(path, response.status, parsed(await textOf(attempt, response)));
}

/** @throws NarsesError NOT_CONNECTED for a failure that may pass, and CALL_FAILED if the gateway refuses. */
export function request(
  gateways: Gateways,
  path: string,
  { body, signal, field, patienceMs }: Sending & { readonly patienceMs: number },
): Promise<Answer> {
  return Attempt.withProofOrToken(gateways, signal, async (attempt) => {
    try {
      const text = await textOf(attempt, await respond(attempt, path, body, patienceMs));
      const value = parsed(text);
      if (typeof value === "object" && value !== null && field in value) return { text, value };
      throw attempt.lost(`sent an answer to ${path} that is cut off, or is a proxy's page`);
    } finally {
      attempt.end();
    }
  });
}

/** Tries each gateway once. */
export async function requestAnywhere(gateways: Gateways, path: string, sending: Sending): Promise<Answer> {
  for (let left = gateways.urls.length - 1; ; left--) {
    const patienceMs = left === 0 ? LAST_PATIENCE_MS : gateways.patienceFor(LAST_PATIENCE_MS);
    try {
      return await request(gateways, path, { ...sending, patienceMs });
    } catch (error) {
      if (left === 0 || !isTransient(error)) throw error;
    }
  }
}
