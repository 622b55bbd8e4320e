/** The pages that probes and Prometheus fetch from every HTTP server. */

/** A whole HTTP answer. */
export interface Page {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | number>>;
  readonly body: string | Uint8Array;
}

export const textPage = (status: number, body: string, type = "text/plain; charset=utf-8"): Page => ({
  status,
  headers: { "content-type": type, "cache-control": "no-store", "x-content-type-options": "nosniff" },
  body,
});

export const jsonPage = (status: number, value: unknown): Page =>
  textPage(status, `${JSON.stringify(value)}\n`, "application/json; charset=utf-8");

export const probePage = (passes: boolean, verdict: object): Page => jsonPage(passes ? 200 : 503, verdict);

type Metrics = Readonly<Record<string, number>>;

function metricsPage(own: Metrics): Page {
  const { user, system } = process.cpuUsage();
  const usage = {
    process_cpu_seconds_total: (user + system) / 1e6,
    process_resident_memory_bytes: process.memoryUsage.rss(),
  };
  const lines = Object.entries({ ...own, ...usage }).map(
    ([name, value]) => `# TYPE ${name} ${name.endsWith("seconds_total") ? "counter" : "gauge"}\n${name} ${value}\n`,
  );
  return textPage(200, lines.join(""));
}

/**
 * Returns a gateway's `/live`, `/ready` and `/metrics` by path. A gateway with tokens must ask for one at `/metrics`.
 * @example const page = await gatewayPages(() => monitor.hasQuorum).get(path)?.();
 */
export function gatewayPages(
  isReady: () => boolean | Promise<boolean>,
  metrics?: () => Metrics,
): ReadonlyMap<string, () => Promise<Page>> {
  const readyPage = (ready: boolean): Page => probePage(ready, { ready });
  return new Map([
    ["/live", async () => probePage(true, { live: true })],
    ["/ready", async () => readyPage(await isReady())],
    ["/metrics", async () => metricsPage(metrics?.() ?? { narses_gateway_ready: Number(await isReady()) })],
  ]);
}
