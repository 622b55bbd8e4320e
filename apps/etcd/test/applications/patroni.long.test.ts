/** Tests two PostgreSQL servers under an unchanged Patroni, which uses the JSON gateways of two parties. */
import { expect, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { EtcdClient, type KeyValue } from "../support/client.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { startTwoParties } from "../../../../test/support/services/two-parties.ts";
import { NARSES_ETCD } from "../support/servers.ts";
import { startDatabase } from "./patroni.ts";

const LOGIN = { username: "root", password: "secret" };

test.runIf(hasPrograms("patroni", "pg_config"))("Patroni fails over when the primary's lease has ended", async () => {
  const [address, otherAddress] = await startTwoParties(NARSES_ETCD, ["/service/"], "--right=acme=users");
  const store = new EtcdClient(address);
  await store.call("Auth.UserAdd", { name: "root", password: "secret" });
  await store.call("Auth.UserGrantRole", { user: "root", role: "root" });
  await store.call("Auth.AuthEnable", {});
  const logIn = async () => ({
    token: (await store.call("Auth.Authenticate", { name: "root", password: "secret" })).token,
  });
  const leader = async (): Promise<KeyValue | undefined> =>
    (await store.call("KV.Range", { key: "/service/shop/leader" }, await logIn())).kvs?.[0];

  const first = await startDatabase("first", { host: address, ...LOGIN });
  await first.becomes("primary");
  const elected = await leader();
  const second = await startDatabase("second", { host: otherAddress, ...LOGIN });
  await second.becomes("sync");
  await first.sql("create table orders as select 'tea' as item");
  expect(elected?.value).toBe("first");
  expect(await leader()).toEqual(elected);

  await first.crash();
  const crashedMs = performance.now();
  const { TTL: left = 0 } = await store.call("Lease.LeaseTimeToLive", { ID: elected?.lease }, await logIn());
  await second.becomes("primary");
  expect(performance.now() - crashedMs).toBeGreaterThan((left - 1) * 1_000);
  expect((await leader())?.value).toBe("second");
  await eventually(() => second.sql("insert into orders values ('milk')"));
  expect(await second.sql("select item from orders order by item")).toBe("milk\ntea");
});
