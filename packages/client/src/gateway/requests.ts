/** Sends HTTP requests to a gateway, and reads its server-sent events. Nothing that comes back is verified here. */
import { NarsesError } from "@narses/core";

/** The gateways of a client. It uses one until that fails, and then the next. */
export class Gateways {
  readonly token: string | undefined;
  readonly urls: readonly string[];
  #current = 0;

  constructor(url: string | readonly string[], token: string | undefined) {
    this.urls = [...new Set([url].flat())];
    this.token = token;
    if (this.urls.length === 0) throw new TypeError("connectGateway: `url` must name at least one gateway");
  }

  get url(): string {
    return this.urls[this.#current] as string;
  }

  /** Requests that fail together move on by only one gateway. */
  leave(url: string): void {
    if (url === this.url) this.#current = (this.#current + 1) % this.urls.length;
  }
}

/** The longest line of an event stream that is accepted, in characters. */
const LINE_LENGTH_MAX = 4 << 20;

/** Returns whether the same request may succeed later. */
export const isTransient = (error: unknown): boolean => error instanceof NarsesError && error.code === "NOT_CONNECTED";

export const isTimeout = (error: unknown): boolean => (error as Error | undefined)?.name === "TimeoutError";

/** @throws NarsesError NOT_CONNECTED for a failure that may pass, and CALL_FAILED if the gateway refuses. */
export async function request(
  gateways: Gateways,
  path: string,
  { body, signal }: { readonly body?: unknown; readonly signal: AbortSignal },
): Promise<Response> {
  const { url, token } = gateways;
  const headers = {
    ...(token !== undefined && { authorization: `Bearer ${token}` }),
    ...(body !== undefined && { "content-type": "application/json" }),
  };
  const posting = body !== undefined && { method: "POST", body: JSON.stringify(body) };
  let response: Response;
  try {
    response = await fetch(url.replace(/\/$/, "") + path, { headers, signal, ...posting });
  } catch (cause) {
    if (!signal.aborted || isTimeout(signal.reason)) gateways.leave(url);
    signal.throwIfAborted();
    const advice = "check that it runs. For a page of another origin, start it with --allow-origin";
    throw new NarsesError("NOT_CONNECTED", `the gateway at ${url} cannot be reached; ${advice}`, { url }, { cause });
  }
  if (response.ok) return response;
  const { status } = response;
  const answer = (await response.json().catch(() => null)) as { error?: { code?: string; message?: string } } | null;
  const message = `the gateway at ${url} answered ${path} with ${status}: ${answer?.error?.message ?? "no reason"}`;
  if (answer?.error?.code === "POSITION_INVALID") throw new NarsesError("POSITION_INVALID", message, { status });
  const code = status > 500 || status === 429 ? "NOT_CONNECTED" : "CALL_FAILED";
  if (code === "NOT_CONNECTED") gateways.leave(url);
  throw new NarsesError(code, message, { status, code: answer?.error?.code });
}

/** Yields the fields of each server-sent event. It ends when the connection does, and drops a half-received event. */
export async function* serverSentEvents(
  response: Response,
  onBytes?: () => void,
): AsyncGenerator<ReadonlyMap<string, string>> {
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  let fields = new Map<string, string>();
  try {
    while (rest.length <= LINE_LENGTH_MAX) {
      const chunk = await reader?.read().catch(() => undefined);
      if (chunk === undefined || chunk.done) return;
      onBytes?.();
      const lines = (rest + chunk.value).split("\n");
      rest = lines.pop() ?? "";
      for (const line of lines) {
        const [, name, value = ""] = /^(id|event|data): ?(.*)$/s.exec(line) ?? [];
        if (name !== undefined) fields.set(name, value);
        if (line !== "") continue;
        yield fields;
        fields = new Map();
      }
    }
    throw new NarsesError("FRAME_INVALID", `the gateway sent a line of more than ${LINE_LENGTH_MAX} characters`);
  } finally {
    await reader?.cancel().catch(() => undefined);
  }
}
