/** Opens the formats of the service's state. Never write a sample again: a new format gets a new one. */
import { expect, test } from "vitest";
import { etcdApp } from "../../src/state-machine/index.ts";
import { benchWith } from "../../../../test/support/services/stored-state.ts";
import { bytes, callOf, serve, text } from "./on-bench.ts";

test("a state of format 1 keeps its history, lease, users and unfinished deletion", async () => {
  const bench = await benchWith(etcdApp, new URL("state-1.json.gz", import.meta.url));
  const etcd = await serve(bench);
  const valueOf = async (key: string, revision = 0) =>
    (await etcd.range(key, "", { revision })).kvs?.map((kv) => text(kv.value));
  expect([await valueOf("a", 2), await valueOf("a"), await valueOf("gone", 4), await valueOf("gone")]).toEqual([
    ["1"],
    ["2"],
    ["x"],
    [],
  ]);
  expect(await valueOf("\xff".repeat(300))).toEqual(["v".repeat(70_000)]);
  await expect(valueOf("a", 1)).rejects.toThrow(/compacted/);

  expect(await etcd.range("job/", "job0")).toMatchObject({ header: { revision: 9 }, count: 200 });
  bench.apply({ type: "continue-deletion" });
  expect(await etcd.range("job/", "job0")).toMatchObject({ header: { revision: 10 }, count: 0 });

  expect(await valueOf("leased")).toEqual(["y"]);
  bench.apply({ type: "lease-tick" });
  await etcd.advance(60_000);
  expect(await valueOf("leased")).toEqual([]);

  await etcd.Auth.AuthEnable({}, callOf());
  const root = callOf(await etcd.Auth.Authenticate({ name: "root", password: "sample" }, callOf()));
  expect((await etcd.Auth.RoleGet({ role: "r" }, root)).perm).toMatchObject([{ permType: "READ" }]);
});

test("a state of version 3 keeps its marks, jobs, lease and lifetimes", async () => {
  const bench = await benchWith(etcdApp, new URL("state-3.json.gz", import.meta.url));
  const etcd = await serve(bench);
  const counts = async () => [(await etcd.range("/", "0", { revision: 6 })).count, (await etcd.range("/", "0")).count];
  expect([await counts(), etcd.meta().marks]).toEqual([[6, 1], 2]);
  const put = { type: "put", key: bytes("/kept"), value: null, lease: null, reads: false } as const;
  bench.apply(
    { type: "write", caller: null, txn: { type: "txn", compare: [], success: [put], failure: [] } },
    { as: "bob" },
  );
  await etcd.advance(2_000);
  expect([await counts(), etcd.meta()]).toMatchObject([[6, 1], { keys: 1, sweptRevision: 5 }]);
  await etcd.advance(30_000);
  expect(etcd.meta().keys).toBe(0);
});
