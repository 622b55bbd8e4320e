/**
 * Generates load on a cluster. Under open load, units arrive at fixed times whether or not earlier ones were answered.
 * Latency counts from the time at which a unit was due, which avoids coordinated omission. A stall of the cluster or of
 * this process therefore shows in every unit that was due during it.
 */
import { createHistogram, type RecordableHistogram } from "node:perf_hooks";
import { setImmediate as nextTurn } from "node:timers/promises";

/** The most operations that may be due and unanswered. Further ones are shed and counted, which indicates overload. */
const BACKLOG_MAX = 30_000;
const OPERATION_TIMEOUT_MS = 20_000;
const NS = 1e6;

export interface Load {
  /**
   * Under closed load, every client keeps `inFlight` units outstanding. Under open load, units arrive at a fixed rate
   * whether or not earlier ones were answered.
   */
  readonly arrival:
    | { readonly type: "closed"; readonly inFlight: number }
    | { readonly type: "open"; readonly operationsPerSecond: number };
  /** The number of operations that are submitted together, under one signature. */
  readonly unit: number;
  readonly durationMs: number;
  /** Ends the run early once this many operations have been submitted. */
  readonly operationsMax?: number;
  /** How long an operation may take before it counts as failed. */
  readonly timeoutMs?: number;
  /** Ends the run early. */
  readonly signal?: AbortSignal;
}

/** The width of one entry of `LoadReport.timeline`. */
export const TIMELINE_PART_MS = 50;

export interface LoadReport {
  readonly operations: number;
  readonly failed: number;
  /** The operations that were not submitted because the backlog was full. They indicate an overloaded cluster. */
  readonly shed: number;
  readonly firstFailure: string | undefined;
  /** The time from the first arrival to the last answer. */
  readonly seconds: number;
  /**
   * The latency in milliseconds. It counts from the time at which a unit was due, so a stalled generator hides nothing.
   */
  readonly latency: Percentiles;
  /** The longest time without an answer during the run, in milliseconds. */
  readonly longestGapMs: number;
  readonly retransmissions: number;
  /** The operations answered in each `TIMELINE_PART_MS` since the start. */
  readonly timeline: readonly number[];
}

interface Percentiles {
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly p999: number;
  readonly max: number;
  readonly mean: number;
}

/** A client of the system under test. */
export interface LoadClient<Op = Uint8Array> {
  /** Submits the operations under one signature, or as one transaction. Rejects when any of them fails. */
  submit(operations: readonly Op[], timeoutMs: number): Promise<void>;
  /** Returns the number of requests retransmitted so far. */
  resent(): number;
  close(): Promise<void>;
}

/** Returns the `unit` operations that the client with this index submits next. */
export type NextUnit<Op> = (client: number) => readonly Op[];

export async function generate<Op>(
  clients: readonly LoadClient<Op>[],
  request: Load,
  next: NextUnit<Op>,
): Promise<LoadReport> {
  const run = new Run(clients, request, next);
  const before = resent(clients);
  await (request.arrival.type === "closed"
    ? run.closed(request.arrival.inFlight)
    : run.open(request.arrival.operationsPerSecond));
  return { ...run.report(), retransmissions: resent(clients) - before };
}

const resent = (clients: readonly Pick<LoadClient, "resent">[]): number =>
  clients.reduce((sum, client) => sum + client.resent(), 0);

class Run<Op> {
  readonly #clients: readonly LoadClient<Op>[];
  readonly #request: Load;
  readonly #histogram: RecordableHistogram = createHistogram();
  readonly #next: NextUnit<Op>;
  readonly #startMs = performance.now();
  #issued = 0;
  #operations = 0;
  #failed = 0;
  #shed = 0;
  #firstFailure: string | undefined;
  #lastArrivalMs = this.#startMs;
  #lastAnswerMs = this.#startMs;
  #longestGapMs = 0;
  /** The operations answered in each `TIMELINE_PART_MS` of the run. */
  readonly #timeline: number[] = [];

  constructor(clients: readonly LoadClient<Op>[], request: Load, next: NextUnit<Op>) {
    this.#clients = clients;
    this.#request = request;
    this.#next = next;
  }

  get #over(): boolean {
    const { durationMs, operationsMax, signal } = this.#request;
    if (signal?.aborted === true) return true;
    return (
      performance.now() - this.#startMs >= durationMs || (operationsMax !== undefined && this.#issued >= operationsMax)
    );
  }

  async closed(inFlight: number): Promise<void> {
    const worker = async (client: number): Promise<void> => {
      while (!this.#over) await this.#unit(client, performance.now());
    };
    await Promise.all(this.#clients.flatMap((_, client) => Array.from({ length: inFlight }, () => worker(client))));
  }

  async open(operationsPerSecond: number): Promise<void> {
    const { unit } = this.#request;
    const periodMs = (1_000 * unit) / operationsPerSecond;
    const running = new Set<Promise<void>>();
    for (let i = 0, dueMs = this.#startMs; !this.#over;) {
      for (; dueMs <= performance.now() && !this.#over; dueMs += periodMs, i++) {
        if (this.#issued - this.#operations - this.#failed + unit > BACKLOG_MAX) {
          this.#shed += unit;
          continue;
        }
        const done = this.#unit(i % this.#clients.length, dueMs).finally(() => running.delete(done));
        running.add(done);
      }
      await new Promise((resolve) => setTimeout(resolve, Math.max(0, dueMs - performance.now())));
    }
    await Promise.all(running);
  }

  async #unit(client: number, dueMs: number): Promise<void> {
    const { unit, timeoutMs = OPERATION_TIMEOUT_MS } = this.#request;
    this.#issued += unit;
    this.#lastArrivalMs = Math.max(this.#lastArrivalMs, dueMs);
    try {
      await this.#clients[client]?.submit(this.#next(client), timeoutMs);
    } catch (error) {
      this.#failed += unit;
      this.#firstFailure ??= error instanceof Error ? error.message : String(error);
      // A failure that needs no IO must not keep timers and signals from running.
      await nextTurn();
      return;
    }
    const nowMs = performance.now();
    this.#operations += unit;
    const part = Math.floor((nowMs - this.#startMs) / TIMELINE_PART_MS);
    this.#timeline[part] = (this.#timeline[part] ?? 0) + unit;
    this.#histogram.record(Math.max(1, Math.round((nowMs - dueMs) * NS)));
    if (nowMs <= this.#lastArrivalMs + timeoutMs)
      this.#longestGapMs = Math.max(this.#longestGapMs, nowMs - this.#lastAnswerMs);
    this.#lastAnswerMs = nowMs;
  }

  report(): Omit<LoadReport, "retransmissions"> {
    return {
      operations: this.#operations,
      failed: this.#failed,
      shed: this.#shed,
      firstFailure: this.#firstFailure,
      seconds: (this.#lastAnswerMs - this.#startMs) / 1_000,
      latency: percentiles(this.#histogram),
      longestGapMs: this.#longestGapMs,
      timeline: Array.from(this.#timeline, (answered) => answered ?? 0),
    };
  }
}

function percentiles(histogram: RecordableHistogram): Percentiles {
  if (histogram.count === 0) return { p50: 0, p90: 0, p99: 0, p999: 0, max: 0, mean: 0 };
  const at = (percentile: number): number => histogram.percentile(percentile) / NS;
  return { p50: at(50), p90: at(90), p99: at(99), p999: at(99.9), max: histogram.max / NS, mean: histogram.mean / NS };
}
