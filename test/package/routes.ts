/** Lists the routes of every server, from the tables by which the servers dispatch. */
import { ROUTES as CONSUL_ROUTES } from "../../apps/consul/src/http/router.ts";
import { methodsOf } from "../../apps/etcd/src/protocol/methods.ts";
import { monitoringPages } from "../../apps/etcd/src/protocol/monitoring.ts";
import { createApi } from "../../apps/ledger/src/gateway/routes.ts";
import { OP } from "../../apps/zookeeper/src/protocol/requests.ts";
import { createApp } from "../../packages/gateway/src/http/app.ts";
import { PAGES } from "../../packages/host/src/admin/routes.ts";
import { gatewayPages } from "../../packages/gateway/src/listen/pages.ts";

/** No handler runs, so the servers need nothing behind them. */
const UNUSED = {} as never;

const listed = ({ routes }: { routes: readonly { method: string; path: string }[] }): string[] =>
  routes.filter(({ method }) => method !== "ALL").map(({ method, path }) => `${method} ${path}`);

export function routes(): Readonly<Record<string, readonly string[]>> {
  const byServer = {
    admin: PAGES,
    "every gateway": [...gatewayPages(UNUSED).keys()],
    gateway: listed(createApp({ signer: UNUSED, ownMirror: { inspect: UNUSED } } as never)),
    ledger: listed(createApi(UNUSED, UNUSED)),
    etcd: [
      ...methodsOf(UNUSED).flatMap((method) => [method.grpcPath, ...method.routes]),
      ...monitoringPages(UNUSED, UNUSED).keys(),
    ],
    zookeeper: Object.values(OP).map((code) => `operation ${code}`),
    consul: CONSUL_ROUTES.flatMap(([path, route]) =>
      Object.keys(route)
        .filter((key) => /^[A-Z]+$/.test(key))
        .map((method) => `${method} ${path}`),
    ),
  };
  return Object.fromEntries(Object.entries(byServer).map(([server, list]) => [server, [...new Set(list)].sort()]));
}
