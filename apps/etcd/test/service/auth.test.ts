/** Tests the parts of authentication that the recorded calls do not reach. */
import { expect, test } from "vitest";
import { bytes, callOf, newBench, serve } from "./on-bench.ts";

async function withUsers() {
  const bench = await newBench();
  const etcd = await serve(bench);
  const { Auth } = etcd;
  await Auth.RoleAdd({ name: "team" }, callOf());
  for (const [name, role] of [
    ["root", "root"],
    ["ann", "team"],
  ] as const) {
    await Auth.UserAdd({ name, password: `secret of ${name}`, hashedPassword: "" }, callOf());
    await Auth.UserGrantRole({ user: name, role }, callOf());
  }
  for (const [permType, key, end] of [
    ["READWRITE", "a", "c"],
    ["READ", "c", "e"],
    ["WRITE", "f", "\0"],
  ] as const)
    await Auth.RoleGrantPermission(
      { name: "team", perm: { permType, key: bytes(key), range_end: bytes(end) } },
      callOf(),
    );
  await Auth.AuthEnable({}, callOf());
  const login = async (name: string) =>
    callOf(await Auth.Authenticate({ name, password: `secret of ${name}` }, callOf()));
  return { bench, etcd, root: await login("root"), ann: await login("ann") };
}

test("adjacent permissions add up, and a write that shows the old value also needs to read", async () => {
  const { etcd, ann } = await withUsers();
  await etcd.range("b", "e", {}, ann);
  await etcd.put("z", "v", {}, ann);
  const denied = [
    () => etcd.range("b", "e\0", {}, ann),
    () => etcd.range("a", "\0", {}, ann),
    () => etcd.put("d", "v", {}, ann),
    () => etcd.put("z", "v", { prev_kv: true }, ann),
    () => etcd.KV.Compact({ revision: 2, physical: false }, ann),
    () => etcd.Auth.UserGrantRole({ user: "ann", role: "root" }, ann),
    () => etcd.range("a", "", {}, callOf({ commonName: "stranger" })),
  ];
  for (const call of denied) await expect(call()).rejects.toMatchObject({ code: 7 });
  await etcd.range("a", "", {}, callOf({ commonName: "ann" }));
});

test("a user can neither revoke nor list a lease that holds keys of others", async () => {
  const { etcd, root, ann } = await withUsers();
  await etcd.Lease.LeaseGrant({ ID: 1n, TTL: 60 }, root);
  await etcd.put("e", "v", { lease: 1n }, root);
  await expect(etcd.Lease.LeaseRevoke({ ID: 1n }, ann)).rejects.toMatchObject({ code: 7 });
  await expect(etcd.Lease.LeaseTimeToLive({ ID: 1n, keys: true }, ann)).rejects.toMatchObject({ code: 7 });
  await expect(etcd.put("a", "v", { lease: 1n }, ann)).rejects.toMatchObject({ code: 7 });
});

test("a password that is changed through another gateway voids the token, and the state holds no password", async () => {
  const { bench, etcd, ann } = await withUsers();
  const other = await serve(bench);
  const asRoot = callOf({ commonName: "root" });
  await other.Auth.UserChangePassword({ name: "ann", password: "another secret", hashedPassword: "" }, asRoot);
  await expect(etcd.range("a", "", {}, ann)).rejects.toMatchObject({ code: 16 });
  await expect(etcd.put("a", "v", {}, ann)).rejects.toMatchObject({ code: 16 });
  const watch = etcd.watch(ann);
  await watch.create("a");
  expect(watch.responses[0]?.cancel_reason).toBe(
    "rpc error: code = Unauthenticated desc = etcdserver: invalid auth token",
  );
  expect(JSON.stringify(bench.store.range())).not.toMatch(/secret of|another secret/);
});

test("from version 2 of the rules on, a put checks all keys of its lease, and not only the first", async () => {
  const { bench, etcd, root, ann } = await withUsers();
  await etcd.Lease.LeaseGrant({ ID: 1n, TTL: 60 }, root);
  const foreign = "c".repeat(300);
  for (const key of ["a", "b".repeat(300), foreign, "g"]) await etcd.put(key, "v", { lease: 1n }, root);
  await etcd.put("b", "v", { lease: 1n }, ann);
  bench.upgrade();
  await expect(etcd.put("b", "v", { lease: 1n }, ann)).rejects.toMatchObject({ code: 7 });
  await etcd.put(foreign, "v", {}, root);
  await etcd.put("b", "v", { lease: 1n }, ann);
});
