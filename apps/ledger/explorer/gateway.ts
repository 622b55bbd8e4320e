/**
 * The page's HTTP client for the gateway. It does not verify responses, which is the job of `trust.ts` and `proofs.ts`.
 */
import { signal, type Signal } from "@preact/signals";
import type { ApiError } from "../src/gateway/api.ts";
import { PAGE_HEADER } from "../src/gateway/page-header.ts";

/** An error response from the gateway. */
export class Refused extends Error {
  readonly status: number;
  readonly code: string;
  readonly field: string | undefined;
  readonly receipt: string | undefined;
  constructor(status: number, { code, message, field, receipt }: ApiError["error"]) {
    super(message);
    this.status = status;
    this.code = code;
    this.field = field;
    this.receipt = receipt;
  }

  /** Whether the gateway says that it has not passed the request on. A timeout of a proxy leaves that open. */
  get isDefinite(): boolean {
    return this.code === "CLUSTER_UNREACHABLE" || (this.status >= 400 && this.status < 500 && this.status !== 408);
  }
}

export const NO_ANSWER = "the replicas do not answer";

/** Describes an error as a clause. The advice in a timeout's message is meant for programs, and would mislead here. */
export function causeOf(error: unknown): string {
  if (error instanceof Refused && (error.code === "TIMEOUT" || error.code === "IN_DOUBT")) return NO_ANSWER;
  return error instanceof Error ? error.message : String(error);
}

/** The feed sends something every five seconds. One that is silent for this long has lost its connection. */
const SILENCE_MS = 12_000;

const TOKEN = "narses.token";
/** The access token for gateways that require one. It is kept until the tab is closed. */
export const token: Signal<string> = signal(sessionStorage.getItem(TOKEN) ?? "");
/** Why the gateway has refused the token, as a clause. */
export const tokenProblem: Signal<string | undefined> = signal(undefined);

export function setToken(text: string): void {
  token.value = text.trim();
  sessionStorage.setItem(TOKEN, token.value);
  tokenProblem.value = undefined;
}

/** The gateway words these refusals for programs, so the page has its own words for them. */
function tokenRefused(status: number, used: string): Refused {
  const unknown = used === "" ? "this gateway requires a token" : "this gateway does not know the token of this tab";
  const message = status === 401 ? unknown : "the token of this tab may only read";
  if (used === token.peek()) tokenProblem.value = message;
  return new Refused(status, { code: status === 401 ? "TOKEN_NEEDED" : "ROLE_LACKING", message });
}

async function request(path: string, init: RequestInit): Promise<Response> {
  const used = token.peek();
  // A header cannot hold other characters, and the browser's error would pass for a lost connection.
  if (!/^[ -~]*$/.test(used)) throw tokenRefused(401, used);
  const headers = {
    [PAGE_HEADER]: "1",
    ...(used !== "" && { authorization: `Bearer ${used}` }),
    ...(init.body !== undefined && { "content-type": "application/json" }),
  };
  let response: Response;
  try {
    // The path is relative, because a proxy may serve the page under a prefix.
    response = await fetch(`api/v1/${path}`, { ...init, headers });
  } catch (error) {
    if (init.signal?.aborted === true) throw error;
    throw new Refused(0, {
      code: "GATEWAY_LOST",
      message: "the gateway does not answer; restart it, and this page will reconnect",
    });
  }
  if (response.ok) return response;
  const body = (await response.json().catch(() => ({}))) as Partial<ApiError>;
  if (response.status === 401 || body.error?.code === "ROLE_LACKING") throw tokenRefused(response.status, used);
  throw new Refused(
    response.status,
    body.error ?? { code: "INTERNAL", message: `the gateway answered ${response.status}` },
  );
}

/** @throws Refused. */
export const get = async <T>(path: string, abort?: AbortSignal): Promise<T> =>
  (await (await request(path, abort === undefined ? {} : { signal: abort })).json()) as T;
/** @throws Refused. */
export const post = async <T>(path: string, body: unknown): Promise<T> =>
  (await (await request(path, { method: "POST", body: JSON.stringify(body) })).json()) as T;

/**
 * Yields the server-sent events of one connection in order. `EventSource` is not used, because it cannot send a token.
 * @throws Refused.
 */
export async function* events(abort: AbortSignal): AsyncGenerator<{ readonly event: string; readonly data: unknown }> {
  const { body } = await request("feed", { signal: abort });
  tokenProblem.value = undefined;
  if (body === null) return;
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  for (;;) {
    const silence = setTimeout(() => void reader.cancel().catch(() => undefined), SILENCE_MS);
    const { done, value } = await reader.read().finally(() => clearTimeout(silence));
    if (done) return;
    text += value;
    for (let end = text.indexOf("\n\n"); end >= 0; end = text.indexOf("\n\n")) {
      const fields = new Map(
        text
          .slice(0, end)
          .split("\n")
          .map((line) => [line.slice(0, line.indexOf(":")), line.slice(line.indexOf(":") + 1).trim()]),
      );
      text = text.slice(end + 2);
      const event = fields.get("event");
      if (event !== undefined) yield { event, data: JSON.parse(fields.get("data") ?? "null") };
    }
  }
}
