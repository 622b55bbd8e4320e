/** The pages that probes and Prometheus fetch from every HTTP server. */
import type { Client } from "@narses/client";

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

/** The pages of a server, by their paths. */
export type Pages = ReadonlyMap<string, (query?: URLSearchParams) => Promise<Page>>;

/** A metric has one value, or several under what follows its name, such as `{code="200"}`. The default type is gauge. */
export type Metric = readonly [
  name: string,
  help: string,
  value: number | ReadonlyMap<string, number>,
  type?: "counter" | "histogram",
];

export function replicaMetrics({ client }: { readonly client: Pick<Client, "status"> }): readonly Metric[] {
  const { connected, missing } = client.status();
  const each = new Map([...connected, ...missing].map((id) => [`{replica="${id}"}`, Number(connected.includes(id))]));
  return [["narses_gateway_replica_reachable", "1 while the gateway is connected to this replica.", each]];
}

function metricsPage(isReady: boolean, own: readonly Metric[] = []): Page {
  const { user, system } = process.cpuUsage();
  const metrics: readonly Metric[] = [
    ["narses_gateway_ready", "1 while the gateway serves and reaches a quorum.", Number(isReady)],
    ...own,
    ["process_cpu_seconds_total", "User and system CPU time.", (user + system) / 1e6, "counter"],
    ["process_resident_memory_bytes", "Resident memory.", process.memoryUsage.rss()],
    ["process_start_time_seconds", "Unix time at which the process started.", performance.timeOrigin / 1_000],
  ];
  const lines = metrics.flatMap(([name, help, value, type = "gauge"]) => [
    `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n`,
    ...(typeof value === "number" ? [["", value]] : [...value]).map(([rest, sample]) => `${name}${rest} ${sample}\n`),
  ]);
  return textPage(200, lines.join(""));
}

/**
 * Returns a gateway's `/live`, `/ready` and `/metrics` by path. A gateway with tokens must ask for one at `/metrics`.
 * @example const page = await gatewayPages(() => monitor.hasQuorum).get(path)?.();
 */
export function gatewayPages(
  isReady: () => boolean | Promise<boolean>,
  metrics?: () => Promise<readonly Metric[]>,
  whyNotReady?: () => Promise<string | undefined>,
): Pages {
  const readyPage = async (ready: boolean): Promise<Page> =>
    probePage(ready, { ready, reason: ready ? undefined : await whyNotReady?.() });
  return new Map([
    ["/live", async () => probePage(true, { live: true })],
    ["/ready", async () => readyPage(await isReady())],
    ["/metrics", async () => metricsPage(await isReady(), await metrics?.())],
  ]);
}
