/** The pages that probes and Prometheus fetch, and gRPC's health service. */
import { gatewayPages, type Metric, type Pages } from "@narses/gateway";
import { ETCD_VERSION, EtcdError, type EtcdService, type Monitored } from "./service.ts";

type PageMaker = NonNullable<ReturnType<Pages["get"]>>;
type Page = Awaited<ReturnType<PageMaker>>;

/** Only the linearizable read can fail. A damaged gateway exits, and a restart would not help one that is waiting. */
const CHECKS = {
  "/livez": ["serializable_read"],
  "/readyz": ["data_corruption", "serializable_read", "linearizable_read", "non_learner"],
};
const NO_LEADER = "RAFT NO LEADER";

const pageOf = (passes: boolean, type: string, body: string): Page => ({
  status: passes ? 200 : 503,
  headers: { "content-type": type, "x-content-type-options": "nosniff" },
  body,
});
const jsonPage = (passes: boolean, value: object): Page => pageOf(passes, "application/json", JSON.stringify(value));

async function checksPage(service: Monitored, checks: readonly string[], query?: URLSearchParams): Promise<Page> {
  const chosen = checks.filter((name) => query?.getAll("exclude").includes(name) !== true);
  const passes = !chosen.includes("linearizable_read") || (await service.condition()) !== "unreadable";
  const lines = chosen.map((name) =>
    passes || name !== "linearizable_read"
      ? `[+]${name} ok\n`
      : `[-]${name} failed: the gateway cannot read from the cluster\n`,
  );
  const details = !passes || query?.has("verbose") === true ? lines.join("") : "";
  return pageOf(passes, "text/plain; charset=utf-8", passes ? `${details}ok\n` : details);
}

async function healthPage(service: Monitored, query?: URLSearchParams): Promise<Page> {
  // Liveness probes ask for a serializable check, because a restart brings back neither a quorum nor space.
  const condition = query?.get("serializable") === "true" ? "healthy" : await service.condition();
  const full = query?.getAll("exclude").includes("NOSPACE") === true ? "" : "ALARM NOSPACE";
  const reason = { healthy: "", unreadable: NO_LEADER, full }[condition];
  return jsonPage(reason === "", { health: String(reason === ""), reason });
}

export function monitoringPages(service: Monitored, calls: { readonly metrics: readonly Metric[] }): Pages {
  const metrics = async (): Promise<Metric[]> => [
    ["etcd_server_has_leader", "1 while the gateway reaches a quorum.", Number(service.hasQuorum())],
    ...(await service.metrics()),
    ...calls.metrics,
  ];
  const pages = new Map<string, PageMaker>(gatewayPages(() => service.hasQuorum(), metrics));
  pages.set("/version", async () => jsonPage(true, { etcdserver: ETCD_VERSION, etcdcluster: ETCD_VERSION }));
  pages.set("/health", (query) => healthPage(service, query));
  for (const [path, checks] of Object.entries(CHECKS)) {
    pages.set(path, (query) => checksPage(service, checks, query));
    for (const name of checks) pages.set(`${path}/${name}`, (query) => checksPage(service, [name], query));
  }
  return pages;
}

export const STARTING_PAGES: Pages = monitoringPages(
  { hasQuorum: () => false, condition: async () => "unreadable", metrics: async () => [] },
  { metrics: [] },
);

/** As in etcd, only the empty name is known, and it is serving even without a quorum. */
export const HEALTH: EtcdService["Health"] = {
  async Check({ service }) {
    if (service !== "") throw new EtcdError(5, "unknown service");
    return { status: "SERVING" };
  },
  Watch: ({ service }, _call, outlet) => void outlet.send({ status: service === "" ? "SERVING" : "SERVICE_UNKNOWN" }),
};
