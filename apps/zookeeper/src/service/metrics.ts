/** The pages for probes and Prometheus. The names without a prefix are those of ZooKeeper's own exporter. */
import { stateMetrics } from "@narses/coordination/gateway";
import { gatewayPages, type Metric, type Pages } from "@narses/gateway";
import { metaOf } from "../state-machine/work.ts";
import type { Backend } from "./backend.ts";
import { outstanding, type Served } from "./words.ts";

export function monitoringPages(backend: Backend, served: Served): Pages {
  const ofState = stateMetrics(backend.mirror, (store) => {
    const meta = metaOf(store);
    const { watches } = backend.watches.counts;
    const { min, average, max } = backend.latency.summary;
    const own: Metric[] = [
      ["znode_count", "Nodes in the tree.", meta.nodes],
      ["ephemerals_count", "Ephemeral nodes in the tree.", meta.ephemerals],
      ["global_sessions", "Sessions in the cluster.", meta.sessions],
      ["approximate_data_size", "Bytes of all nodes.", meta.bytes],
      ["watch_count", "Watches of this gateway.", watches],
      ["num_alive_connections", "Sessions that this gateway serves.", served.size],
      ["outstanding_requests", "Requests that wait for their answers.", outstanding(served)],
      ["packets_received", "Frames from clients.", backend.packets.received],
      ["packets_sent", "Frames to clients.", backend.packets.sent],
      ["min_latency", "Milliseconds of the fastest request.", min],
      ["avg_latency", "Milliseconds of the average request.", Number(average)],
      ["max_latency", "Milliseconds of the slowest request.", max],
    ];
    return { ...meta, watches, own };
  });
  return gatewayPages(
    () => backend.quorum.hasQuorum,
    async () => [...(await ofState()), ...backend.requests.metrics],
  );
}
