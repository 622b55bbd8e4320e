/** Tests an unchanged Traefik that takes its routes from `narses-etcd dev`. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { EtcdClient, prefix } from "../support/client.ts";
import { Child } from "../../../../test/support/processes.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { reserveAddress } from "../../../../test/support/ports.ts";
import { startServer } from "../support/servers.ts";

/** Starts a web server that always answers with `text`, and returns its URL. */
async function startBackend(text: string): Promise<string> {
  const server = createServer((_, response) => response.end(text)).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test.runIf(hasPrograms("traefik"))("Traefik finds a route, follows its change, and drops it", async () => {
  const { address } = await startServer();
  const store = new EtcdClient(address);
  const put = (key: string, value: string): Promise<unknown> =>
    store.call("KV.Put", { key: `traefik/http/${key}`, value });
  await put("services/shop/loadbalancer/servers/0/url", await startBackend("old shop"));
  await put("routers/shop/service", "shop");
  await put("routers/shop/rule", "Path(`/shop`)");

  const entry = await reserveAddress();
  new Child("traefik", [
    "--global.checknewversion=false",
    "--global.sendanonymoususage=false",
    `--entrypoints.web.address=${entry}`,
    `--providers.etcd.endpoints=${address}`,
    "--providers.providersthrottleduration=100ms",
  ]).logOnFailure();
  const shows = (text: string): Promise<void> =>
    eventually(async () => expect(await (await fetch(`http://${entry}/shop`)).text()).toContain(text));
  await shows("old shop");

  await put("services/shop/loadbalancer/servers/0/url", await startBackend("new shop"));
  await shows("new shop");

  await store.call("KV.DeleteRange", prefix("traefik/http/routers/"));
  await shows("404 page not found");
});
