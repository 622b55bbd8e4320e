/** Runs two datacenters of real processes, and asks `dig` while replicas crash and lie. */
import { once } from "node:events";
import { createServer, type AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { Cluster, type Engine } from "../../../../test/support/services/cluster.ts";
import { run } from "../../../../test/support/processes.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { Api, ask, dataOf } from "../support/api.ts";
import { SCRIPT } from "../support/servers.ts";

const startCluster = (engine: Engine, datacenter: string, gatewayFlags: (index: number) => string[] = () => []) =>
  Cluster.of(
    {
      script: SCRIPT,
      liar: new URL("../support/liar.ts", import.meta.url),
      gatewayFlags: (index) => ["--dns-listen=127.0.0.1:0", ...gatewayFlags(index)],
    },
    engine,
    `--datacenter=${datacenter}`,
  );

const dig = async (port: number, name: string) =>
  (await run("dig", ["@127.0.0.1", "-p", String(port), "+short", name])).split("\n").filter(Boolean).sort();

test.runIf(hasPrograms("dig"))(
  "a query fails over to the other datacenter, and no client gets a forged address",
  { timeout: 600_000 },
  async () => {
    const far = await startCluster("pbft", "dc2");
    // The second gateway home of dc2 goes to a gateway of dc1.
    await far.processOf(far.machineOfGateway(1)).kill("SIGTERM");
    const near = await startCluster("pbft", "dc1", (index) =>
      index === 0 ? [`--peer=dc2=${far.homeOfGateway(1)}`] : [],
    );
    const [client, host, farHost] = [near.addressOfGateway(0), near.addressOfGateway(1), far.addressOfGateway(0)].map(
      (address) => new Api(address),
    ) as [Api, Api, Api];
    const port = await client.dnsPort();
    const finds = (name: string, ...addresses: string[]) =>
      eventually(async () => expect(await dig(port, name)).toEqual(addresses));

    const seen = new Set<unknown>();
    let isAsking = true;
    onTestFinished(() => void (isAsking = false));
    const asking = (async () => {
      for (let index = 0; isAsking;) {
        const answer = await client.get(`health/service/web?dc=dc2&index=${index}&wait=100ms`);
        index = answer.index || 0;
        for (const { Service } of answer.json ?? []) seen.add(Service.Address);
        for (const address of dataOf((await ask(port, "web.query.consul")).answers)) seen.add(address);
      }
    })();
    asking.catch(() => undefined);

    const service = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
    onTestFinished(() => void service.close());
    await once(service, "listening");
    const Check = { TCP: `127.0.0.1:${(service.address() as AddressInfo).port}`, Interval: "1s" };
    await host.put("agent/service/register", { Name: "web", Address: "10.1.1.1", Check });
    await farHost.put("agent/service/register", { Name: "web", Address: "10.1.1.2" });
    await client.put("query", { Name: "web", Service: { Service: "web", Failover: { Datacenters: ["dc2"] } } }, "POST");
    await finds("web.query.consul", "10.1.1.1");
    await finds("web.service.dc2.consul", "10.1.1.2");

    const primary = await near.primary();
    await near.processOf(primary).kill();
    service.close();
    await finds("web.service.consul");
    await finds("web.query.consul", "10.1.1.2");
    await near.startReplica(primary);

    // A mirror takes blocks from one replica at a time. Its other links are cut in turn, until it has asked the liar.
    const liar = await far.corrupt(3);
    for (let round = 0; !liar.stdout.includes("lied about the text"); round++) {
      expect(round).toBeLessThan(30);
      far.cutLink(far.machineOfGateway(1), round % 3);
      await farHost.put("agent/service/register", { Name: "web", Address: `10.1.1.${10 + round}` });
      await finds("web.query.consul", `10.1.1.${10 + round}`);
      far.heal();
    }

    // Nobody deregisters the services of a host that has died.
    await far.processOf(far.machineOfGateway(0)).kill();
    await finds("web.query.consul");
    isAsking = false;
    await asking;
    expect(seen.size).toBeGreaterThan(2);
    expect([...seen].filter((address) => !String(address).startsWith("10.1.1."))).toEqual([]);
  },
);

test.each(["raft", "paxos"] as const)(
  "with %s, a lock survives the leader's crash, and leaves a gateway that is cut off",
  { timeout: 300_000 },
  async (engine) => {
    const cluster = await startCluster(engine, "dc1");
    const [first, second] = [0, 1].map((index) => new Api(cluster.addressOfGateway(index))) as [Api, Api];
    const [holder, waiter] = [
      await first.put("session/create", { LockDelay: "1s" }),
      await second.put("session/create", { Checks: [] }),
    ];
    expect(await first.put(`kv/lock?acquire=${holder.ID}`)).toBe(true);
    const acquire = () => second.put(`kv/lock?acquire=${waiter.ID}`);
    await cluster.processOf(await cluster.primary()).kill();
    expect(await eventually(acquire)).toBe(false);

    const watching = first.get(`kv/lock?index=${(await second.get("kv/lock")).index}`);
    cluster.partition(cluster.machineOfGateway(0));
    expect((await watching).status).toBe(500);
    await eventually(async () => expect(await acquire()).toBe(true));
    cluster.heal();
    await eventually(async () =>
      expect((await second.get("health/node/gateway-0")).json).toMatchObject([{ Status: "passing" }]),
    );
    expect((await first.get("kv/lock")).json).toMatchObject([{ Session: waiter.ID, LockIndex: 2 }]);
  },
);
