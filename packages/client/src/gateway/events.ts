/** Follows a gateway's events, and resumes after the last one whenever a stream ends. */
import { NarsesError } from "@narses/core";
import { Signal } from "../support/signal.ts";
import { systemTimers } from "../support/timers.ts";
import { isTransient, SILENCE_MS } from "./attempt.ts";
import type { GatewayEvent } from "./gateway-api.ts";
import type { Gateways } from "./gateways.ts";
import { request } from "./requests.ts";
import type { Stream, Streams } from "./streams.ts";
import { untilNextPoll } from "./tab.ts";

const RETRY_MS = 500;
const PAGE_EVENTS = 1_000;
/** A stream that fails with one of these codes keeps it. */
const OWN_FAILURES = ["POSITION_INVALID", "ACCESS_DENIED", "READ_DENIED"] as const;

interface Page {
  readonly events: readonly GatewayEvent[];
  readonly next: string;
  readonly more: boolean;
}

/** The parameter of `/events` from which to go on. It is empty for "now". */
interface Position {
  query: string;
}

const after = (id: string): string => `after=${encodeURIComponent(id)}`;

async function* fromStream({ events }: Stream, position: Position): AsyncGenerator<GatewayEvent> {
  for await (const fields of events) {
    const data = JSON.parse(fields.get("data") ?? "null") as
      | (GatewayEvent & { code?: string; message?: string })
      | null;
    if (fields.get("event") === "failure")
      throw new NarsesError(OWN_FAILURES.find((code) => code === data?.code) ?? "UNAVAILABLE", String(data?.message));
    if (data !== null) yield data;
    const id = fields.get("id");
    if (id !== undefined) position.query = after(id);
  }
}

/** Reads one page of events, and waits for the next poll if that was the last. */
async function* fromPage(gateways: Gateways, position: Position, signal: AbortSignal): AsyncGenerator<GatewayEvent> {
  const path = `/events?limit=${PAGE_EVENTS}${position.query && "&"}${position.query}`;
  const answer = await request(gateways, path, { signal, patienceMs: SILENCE_MS, field: "next" }).catch(
    (error: unknown) => {
      if (!(error instanceof NarsesError)) throw error;
      if (error.data["code"] === "EVENTS_GONE") throw new NarsesError("UNAVAILABLE", error.message);
      // Unlike a stream, a page cannot begin at a block that does not exist yet.
      if (error.code !== "POSITION_INVALID" || !position.query.startsWith("from=")) throw error;
    },
  );
  const page = answer?.value as Page | undefined;
  if (page !== undefined) {
    yield* page.events;
    position.query = after(page.next);
  }
  if (page?.more !== true) await untilNextPoll(signal);
}

/** Ends only by throwing. */
export async function* followEvents(
  gateways: Gateways,
  streams: Streams,
  query: string,
  signal: AbortSignal,
): AsyncGenerator<GatewayEvent> {
  const position = { query };
  for (;;) {
    signal.throwIfAborted();
    try {
      const stream = await streams.open(`/events${position.query && "?"}${position.query}`, undefined, signal);
      yield* stream === undefined ? fromPage(gateways, position, signal) : fromStream(stream, position);
    } catch (error) {
      if (!isTransient(error)) throw error;
      await new Signal(systemTimers).wait(RETRY_MS);
    }
  }
}
