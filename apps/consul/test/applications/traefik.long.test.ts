/** Tests an unchanged Traefik that takes its routes from the catalog, with the tags that the manual shows. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { Child } from "../../../../test/support/processes.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { reserveAddress } from "../../../../test/support/ports.ts";
import { startDev } from "../support/servers.ts";

test.runIf(hasPrograms("traefik"))(
  "Traefik routes to a new service, and leaves an instance whose check fails",
  async () => {
    const api = await startDev();
    const sick = new Set<string>();
    async function startInstance(ID: string): Promise<void> {
      const server = createServer(({ url }, response) =>
        response.writeHead(url === "/health" && sick.has(ID) ? 503 : 200).end(ID),
      );
      onTestFinished(() => void server.close());
      await once(server.listen(0, "127.0.0.1"), "listening");
      const Port = (server.address() as AddressInfo).port;
      const Tags = ["traefik.enable=true", "traefik.http.routers.shop.rule=PathPrefix(`/shop`)"];
      await api.put("agent/service/register", {
        ID,
        Name: "shop",
        Port,
        Tags,
        Check: { HTTP: `http://127.0.0.1:${Port}/health`, Interval: "1s" },
      });
    }
    const entry = await reserveAddress();
    new Child("traefik", [
      "--global.checknewversion=false",
      "--global.sendanonymoususage=false",
      `--entrypoints.web.address=${entry}`,
      `--providers.consulcatalog.endpoint.address=${api.address}`,
      "--providers.consulcatalog.exposedbydefault=false",
      "--providers.consulcatalog.watch=true",
      // Only the blocking queries can bring a change within the test's time.
      "--providers.consulcatalog.refreshinterval=10m",
      "--providers.providersthrottleduration=100ms",
    ]).logOnFailure();
    const isServedBy = (...ids: string[]) =>
      eventually(async () => {
        const pages = await Promise.all(
          Array.from({ length: 6 }, async () => (await fetch(`http://${entry}/shop`)).text()),
        );
        expect(new Set(pages)).toEqual(new Set(ids));
      });

    await startInstance("first");
    await isServedBy("first");
    await startInstance("second");
    await isServedBy("first", "second");
    sick.add("first");
    await isServedBy("second");
  },
);
