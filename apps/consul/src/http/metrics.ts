/** The pages for probes and Prometheus. */
import { stateMetrics, type RequestMetrics } from "@narses/coordination/gateway";
import { gatewayPages, type Metric, type Pages } from "@narses/gateway";
import type { Datacenter } from "../service/datacenter.ts";
import { metaOf } from "../state-machine/work.ts";

export function monitoringPages({ mirror, quorum, waiting }: Datacenter, requests: RequestMetrics): Pages {
  const ofState = stateMetrics(mirror, (store) => {
    const own: Metric[] = [
      ["consul_rpc_queries_blocking", "Blocking queries that wait in this gateway.", waiting.size],
    ];
    return { ...metaOf(store), watches: waiting.size, own };
  });
  return gatewayPages(
    () => quorum.hasQuorum,
    async () => [...(await ofState()), ...requests.metrics],
  );
}
