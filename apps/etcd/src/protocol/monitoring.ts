/** The pages that probes and Prometheus fetch from the client port. */
import type { ServerResponse } from "node:http";
import { gatewayPages, sendPage } from "narses/coordination";
import type { Dispatcher } from "./dispatch.ts";
import { sendJson } from "./json-gateway.ts";
import { ETCD_VERSION, type EtcdService } from "./service.ts";

export type Page = (response: ServerResponse, query: URLSearchParams) => void | Promise<void>;

const UNHEALTHY = "the gateway cannot read from the cluster, or an alarm is raised";

function sendText(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { "content-type": "text/plain; charset=utf-8" }).end(`${text}\n`);
}

/** Returns the pages by their paths. */
export function monitoringPages(service: EtcdService, dispatcher: Dispatcher): ReadonlyMap<string, Page> {
  const metrics = (): Record<string, number> => ({ ...service.stats(), narses_etcd_open_calls: dispatcher.openCalls });
  const common = [...gatewayPages(() => service.isHealthy(), metrics)];
  return new Map<string, Page>([
    ...common.map(([path, page]): [string, Page] => [path, async (response) => sendPage(response, await page())]),
    ["/version", (response) => sendJson(response, 200, { etcdserver: ETCD_VERSION, etcdcluster: ETCD_VERSION })],
    ["/livez", (response) => sendText(response, 200, "ok")],
    [
      "/readyz",
      async (response) => {
        if (await service.isHealthy()) sendText(response, 200, "ok");
        else sendText(response, 503, UNHEALTHY);
      },
    ],
    [
      "/health",
      async (response, query) => {
        // Liveness probes ask for a serializable check, because a restart does not bring a quorum back.
        const isHealthy = query.get("serializable") === "true" || (await service.isHealthy());
        sendJson(response, isHealthy ? 200 : 503, { health: String(isHealthy), reason: isHealthy ? "" : UNHEALTHY });
      },
    ],
  ]);
}
