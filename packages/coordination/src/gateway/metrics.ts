/** The metrics that the gateways of all services have. */
import { atOnce, NarsesError, type OrderedReader } from "@narses/core";
import { replicaMetrics, type Metric } from "@narses/gateway";
import type { Mirror } from "@narses/mirror";
import { backlogIn } from "../machine/backlog.ts";
import { leaseIds } from "../machine/leases.ts";
import { AnswerBuilder, type Steps } from "./answer-builder.ts";

const BOUNDS_SECONDS = [0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, Infinity];
const NAMES = { total: "narses_gateway_requests_total", seconds: "narses_gateway_request_seconds", code: "code" };

interface Series {
  readonly codes: Map<string | number, number>;
  readonly buckets: { readonly bound: number; count: number }[];
  seconds: number;
}

/**
 * Counts requests by their outcomes, and measures how long they take.
 * @example
 * const requests = new RequestMetrics();
 * requests.add('method="GET"', 200, performance.now() - startMs);
 */
export class RequestMetrics {
  readonly #names: { readonly total: string; readonly seconds: string; readonly code: string };
  readonly #series = new Map<string, Series>();

  /** Takes the names of the counter, the histogram and the outcome's label, if the original server has its own. */
  constructor(names: { readonly total: string; readonly seconds: string; readonly code: string } = NAMES) {
    this.#names = names;
  }

  /** The labels and the code must come from fixed lists, because each new one is kept for ever. */
  add(labels: string, code: string | number, ms: number): void {
    let series = this.#series.get(labels);
    if (series === undefined) {
      series = { codes: new Map(), buckets: BOUNDS_SECONDS.map((bound) => ({ bound, count: 0 })), seconds: 0 };
      this.#series.set(labels, series);
    }
    series.codes.set(code, (series.codes.get(code) ?? 0) + 1);
    series.seconds += ms / 1_000;
    for (const bucket of series.buckets) if (ms / 1_000 <= bucket.bound) bucket.count++;
  }

  get metrics(): readonly Metric[] {
    const totals = new Map<string, number>();
    const times = new Map<string, number>();
    for (const [labels, { codes, buckets, seconds }] of this.#series) {
      for (const [code, count] of codes) totals.set(`{${this.#names.code}="${code}",${labels}}`, count);
      for (const { bound, count } of buckets)
        times.set(`_bucket{${labels},le="${bound === Infinity ? "+Inf" : bound}"}`, count);
      times.set(`_sum{${labels}}`, seconds).set(`_count{${labels}}`, buckets.at(-1)?.count ?? 0);
    }
    return [
      [this.#names.total, "Requests that have ended, by their outcome.", totals, "counter"],
      [this.#names.seconds, "Time from a request's arrival to its end.", times, "histogram"],
    ];
  }
}

interface Usage {
  readonly bytes: number;
  readonly quotaBytes: number;
  readonly watches: number;
  /** The metrics that have the original server's names. */
  readonly own: readonly Metric[];
}

/**
 * Returns a function that collects the metrics of the replicas, the quota, the watches, the leases and the jobs.
 * @example
 * const pages = gatewayPages(isReady, stateMetrics(mirror, (store) => ({ ...metaOf(store), watches, own: [] })));
 */
export function stateMetrics(
  mirror: Pick<Mirror, "client" | "read" | "hold">,
  usageIn: (store: OrderedReader) => Usage,
): () => Promise<readonly Metric[]> {
  function* read(store: OrderedReader): Steps<readonly Metric[]> {
    const { bytes, quotaBytes, watches, own } = atOnce(usageIn(store), "usageIn must be synchronous");
    const backlog = backlogIn(store);
    let leases = 0;
    for (const _id of leaseIds(store)) if (++leases % 256 === 0) yield 0;
    return [
      ["narses_gateway_used_bytes", "Size of the data that counts against the quota.", bytes],
      ["narses_gateway_quota_bytes", "Size of the data at which writes are refused.", quotaBytes],
      ["narses_gateway_watches", "Watches or blocking queries of this gateway.", watches],
      ["narses_gateway_leases", "Leases in the cluster, including those behind sessions.", leases],
      ["narses_gateway_backlog_jobs", "Jobs that still remove or release old data.", backlog.jobs],
      ["narses_gateway_backlog_blocks", "Blocks for which the busiest queue has had jobs.", backlog.blocks],
      ["narses_gateway_slowed_parties", "Parties whose writes are paced by the jobs.", backlog.slowedParties],
      ...own,
    ];
  }
  async function collect(): Promise<readonly Metric[]> {
    try {
      return [...replicaMetrics(mirror), ...(await new AnswerBuilder().read(mirror, read))];
    } catch (error) {
      // The mirror is installing a snapshot, or is overloaded. The other metrics matter most at such a time.
      if (error instanceof NarsesError) return replicaMetrics(mirror);
      throw error;
    }
  }
  // Anybody may scrape, so scrapes that overlap share one count of the leases.
  let running: Promise<readonly Metric[]> | undefined;
  return () => (running ??= collect().finally(() => (running = undefined)));
}
