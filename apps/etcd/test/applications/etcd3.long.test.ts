/** Tests the npm package `etcd3`, which builds its locks, elections and transactions from etcd's basic calls. */
import { once } from "node:events";
import { Etcd3, EtcdPermissionDeniedError, type IOptions } from "etcd3";
import { expect, onTestFinished, test } from "vitest";
import { eventually } from "../../../../test/support/wait.ts";
import { startServer } from "../support/servers.ts";

function connect(options: IOptions): Etcd3 {
  const client = new Etcd3({ ...options, grpcOptions: { "grpc.enable_http_proxy": 0 } });
  onTestFinished(() => client.close());
  return client;
}

test("etcd3 uses keys, watches, leases, locks, elections, transactions and roles", async () => {
  const { address: hosts } = await startServer();
  const client = connect({ hosts });
  const other = connect({ hosts });

  const changes: string[] = [];
  const watcher = await other.watch().prefix("fruit/").create();
  watcher.on("put", ({ key }) => changes.push(`put ${String(key)}`));
  watcher.on("delete", ({ key }) => changes.push(`delete ${String(key)}`));
  const lease = client.lease(60);
  await client.put("fruit/apple").value("red");
  await lease.put("fruit/pear").value("green");
  expect(await other.getAll().prefix("fruit/").strings()).toEqual({ "fruit/apple": "red", "fruit/pear": "green" });
  expect((await lease.keepaliveOnce()).TTL).toBe("60");
  await lease.revoke();
  await eventually(() => expect(changes).toEqual(["put fruit/apple", "put fruit/pear", "delete fruit/pear"]));
  await watcher.cancel();

  const lock = await client.lock("door").acquire();
  await expect(other.lock("door").acquire()).rejects.toThrow(/Failed to acquire a lock/);
  await lock.release();
  expect(await other.lock("door").do(() => "inside")).toBe("inside");

  const first = client.election("chair").campaign("first");
  await once(first, "elected");
  const second = other.election("chair").campaign("second");
  const succeeded = once(second, "elected");
  const observer = await other.election("chair").observe();
  expect(observer.leader()).toBe("first");
  await first.resign();
  await succeeded;
  await eventually(() => expect(observer.leader()).toBe("second"));
  await observer.cancel();
  await second.resign();

  const increment = (through: Etcd3): Promise<unknown> =>
    through.stm({ retries: 100 }).transact(async (stm) => {
      const count = (await stm.get("count").number()) ?? 0;
      await stm.put("count").value(count + 1);
    });
  await Promise.all(Array.from({ length: 12 }, (_, i) => increment(i % 2 === 0 ? client : other)));
  expect(await client.get("count").number()).toBe(12);

  const role = await client.role("grocers").create();
  await role.grant({ permission: "Read", range: client.range({ prefix: "fruit/" }) });
  await (await client.user("root").create("secret")).addRole("root");
  await (await client.user("grocer").create("apples")).addRole(role);
  await client.auth.authEnable();
  const grocer = connect({ hosts, auth: { username: "grocer", password: "apples" } });
  expect(await grocer.get("fruit/apple").string()).toBe("red");
  await expect(grocer.get("count").string()).rejects.toThrow(EtcdPermissionDeniedError);
});
