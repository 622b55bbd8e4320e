/** Answers reads: their three modes, their waiting, and the headers that say how fresh the answer is. */
import type { Steps } from "@narses/coordination/gateway";
import { NS_PER_MS, parseDuration } from "../protocol/durations.ts";
import { badRequest } from "../protocol/errors.ts";
import { parseUint64 } from "../protocol/fields.ts";
import type { Datacenter } from "../service/datacenter.ts";
import type { Query, Result } from "../service/waiting-queries.ts";
import { indexOfTopic } from "../state-machine/topics.ts";
import type { View } from "../state-machine/work.ts";
import { datacenterOf, JSON_TYPE, type Call, type Reply } from "./call.ts";

/** A blocking query without `wait` waits this long, as in Consul. */
const WAIT_MS_DEFAULT = 300_000;
/** A longer `wait` counts as this one, as in Consul. */
const WAIT_MS_MAX = 600_000;
/** The most that is added to a wait by chance, so that clients do not all return together. Patroni allows one second. */
const JITTER_MS_MAX = 500;

/** These options do not change the result of a query. */
const NOT_IN_RESULT = new Set(["index", "wait", "stale", "max_stale", "consistent", "cached", "token", "dc", "pretty"]);

/** "leader" is Consul's name for the default mode. Here it is linearizable, like "consistent". */
export type Mode = "leader" | "consistent" | "stale";

function millisecondsOf({ query }: Call, name: string, problem: string): number | undefined {
  const text = query.get(name) || undefined;
  const ns = text === undefined ? undefined : parseDuration(text);
  if (text !== undefined && ns === undefined) throw badRequest(problem);
  return ns === undefined || ns <= 0 ? undefined : ns / NS_PER_MS;
}

export function modeOf(call: Call, datacenter: Datacenter): Mode {
  const { query } = call;
  const maxStaleMs = millisecondsOf(call, "max_stale", "Invalid max_stale value");
  const allowsStale = query.has("stale") || maxStaleMs !== undefined;
  if (query.has("consistent")) {
    if (allowsStale) throw badRequest("Cannot specify ?stale with ?consistent, conflicting semantics.");
    return "consistent";
  }
  return allowsStale && datacenter.quorum.lastContactMs <= (maxStaleMs ?? Infinity) ? "stale" : "leader";
}

export function freshnessHeaders(
  { path }: Call,
  { quorum }: Datacenter,
  mode: Mode,
  index: number,
): Record<string, string> {
  const isStale = mode === "stale";
  return {
    "x-consul-index": String(index),
    "x-consul-knownleader": String(!isStale || quorum.hasQuorum),
    "x-consul-lastcontact": String(isStale ? quorum.lastContactMs : 0),
    "x-consul-query-backend": "blocking-query",
    ...(/^\/v1\/(?:catalog|health|query)/.test(path) && { "x-consul-effective-consistency": mode }),
  };
}

function idOf({ path, query }: Call): string {
  return JSON.stringify([path, [...query].filter(([name]) => !NOT_IN_RESULT.has(name))]);
}

export type Reader = Omit<Query, "id" | "read"> & {
  read(view: View, datacenter: Datacenter): Steps<Result>;
  /** The headers of an answer with a body. The default says that it is JSON. */
  readonly headers?: Reply["headers"];
};

export async function answerRead(call: Call, reader: Reader): Promise<Reply> {
  const index = parseUint64(call.query.get("index") || "0");
  if (index === undefined) throw badRequest("Invalid index");
  const waitMs = Math.min(WAIT_MS_MAX, millisecondsOf(call, "wait", "Invalid wait time") ?? WAIT_MS_DEFAULT);
  const datacenter = datacenterOf(call);
  const mode = modeOf(call, datacenter);
  const startMs = performance.now();
  if (mode !== "stale") await datacenter.sync();
  function* read(view: View): Steps<Result> {
    const found = yield* reader.read(view, datacenter);
    // A client may wait with the index of a change that a restore has undone.
    return { ...found, index: Math.max(found.index, view.meta.restoredIndex ?? 0) };
  }
  let result: Result | undefined;
  if (index !== "0") {
    const jitterMs = Math.random() * Math.min(JITTER_MS_MAX, waitMs / 16);
    const timeoutMs = Math.max(0, startMs + waitMs + jitterMs - performance.now());
    const wait = { index: Number(index), timeoutMs, allowsStale: mode === "stale", onClose: call.onClose };
    result = await datacenter.waiting.wait({ ...reader, id: idOf(call), read }, wait);
  }
  result ??= await datacenter.readInTurns(read, call.answer);
  const headers = freshnessHeaders(call, datacenter, mode, result.index);
  if (result.body === undefined) return { status: 404, headers, body: "" };
  return {
    status: 200,
    headers: Object.assign(headers, reader.headers ?? { "content-type": JSON_TYPE }),
    body: result.body,
  };
}

/** Answers a read whose result has the index of one topic. Undefined stands for "not found". */
export function answerTopic(
  call: Call,
  topic: string,
  read: (view: View, datacenter: Datacenter) => Steps<Result["body"]>,
): Promise<Reply> {
  return answerRead(call, {
    topic,
    *read(view, datacenter) {
      return { index: indexOfTopic(view, topic), body: yield* read(view, datacenter) };
    },
  });
}
