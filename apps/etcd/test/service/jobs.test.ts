/** Tests what clients see of deletions and compactions whose jobs are unfinished. */
import { createTestBench } from "narses/testing";
import { expect, test } from "vitest";
import { useTinySteps } from "../../../../test/support/services/tiny-steps.ts";
import { foundService } from "../../../../test/support/services/parties.ts";
import { eventually } from "../../../../test/support/wait.ts";
import { backlog } from "../../src/state-machine/backlog.ts";
import { etcdApp } from "../../src/state-machine/index.ts";
import { metaOf } from "../../src/state-machine/meta.ts";
import { callOf, deleteRequest, putRequest, serve, text } from "./on-bench.ts";

/** The ten keys under k/ have the lease 1. A job takes a second for each key. */
async function start() {
  useTinySteps(backlog, undefined, 1_000);
  const { bench, cluster } = await foundService(etcdApp, {});
  const etcd = await serve(bench);
  await etcd.Lease.LeaseGrant({ ID: 1n, TTL: 600 }, callOf());
  await etcd.fill("k/", 10, { lease: 1n });
  const remove = (kind: string) =>
    kind === "lease"
      ? etcd.Lease.LeaseRevoke({ ID: 1n }, callOf())
      : etcd.KV.DeleteRange(deleteRequest("k/", "k0"), callOf());
  return { bench, cluster, etcd, remove };
}

const DELETIONS = Array.from({ length: 10 }, (_, i) => `DELETE k/${i} 3`);

test.each(["lease", "range"])("the deletion of a %s holds up only the watches of its keys", async (kind) => {
  const { etcd, remove } = await start();
  const watch = etcd.watch();
  const seen = () => watch.events().map(({ type, kv }) => `${type} ${text(kv?.key)} ${kv?.mod_revision}`);
  await watch.create("k/", "k0");
  await watch.create("other");
  await remove(kind);
  await etcd.Lease.LeaseGrant({ ID: 2n, TTL: 600 }, callOf());
  await etcd.put("other", "", { lease: 2n });
  await etcd.Lease.LeaseRevoke({ ID: 2n }, callOf());
  expect((await etcd.put("k/9", "again", { prev_kv: true })).prev_kv).toBeUndefined();
  await watch.progress();
  await eventually(() => expect(seen()).toEqual(["PUT other 4", "DELETE other 5"]));
  expect(watch.responses.filter(({ watch_id }) => watch_id === -1n)).toEqual([]);
  expect(etcd.meta().marks).toBe(1);
  await etcd.advance(10_000);
  await eventually(() => expect(watch.responses.at(-1)).toMatchObject({ watch_id: -1n, header: { revision: 6 } }));
  expect(seen().slice(2)).toEqual([...DELETIONS, "PUT k/9 6"]);
  expect((await etcd.range("k/", "k0")).kvs).toMatchObject([{ version: 1, create_revision: 6 }]);
});

test("a watch gets the put of a transaction whose deletion is unfinished", async () => {
  const { etcd } = await start();
  const watch = etcd.watch();
  await watch.create("other");
  await etcd.txn([{ request_delete_range: deleteRequest("k/", "k0") }, { request_put: putRequest("other", "") }]);
  await eventually(() => expect(watch.events()).toHaveLength(1));
  expect(etcd.meta().marks).toBe(1);
});

test.each(["lease", "range"])("a restore during the deletion of a %s leaves nothing of it", async (kind) => {
  const { bench, cluster, remove } = await start();
  await remove(kind);
  cluster.id = "cd".repeat(32);
  const restored = await serve(bench, cluster.id);
  // A restore compacts the whole history, including the unfinished revision.
  expect(restored.meta()).toMatchObject({ marks: 1, compactRevision: restored.meta().revision });
  expect((await restored.range("k/", "k0")).count).toBe(0);
  await restored.advance(60_000);
  const prefixes = ["r/", "k/", "d/", "doomed", "unfinished", "backlog", "lease-key"];
  expect(prefixes.flatMap((prefix) => bench.store.keys({ prefix }))).toEqual([]);
});

test("a deletion and a sweep of version 2 go on after the switch to version 3", async () => {
  const bench = await createTestBench(etcdApp, { guard: false });
  const etcd = await serve(bench);
  bench.upgrade(2);
  for (let round = 0; round < 2; round++) await etcd.fill("k/", 300);
  await etcd.compact(7);
  bench.outage(1_000);
  const deletion = etcd.KV.DeleteRange(deleteRequest("k/", "k0"), callOf());
  expect(metaOf(bench.store)).toMatchObject({ isDeleting: true, keptRevision: 7, sweptRevision: -1 });
  bench.upgrade(3);
  const again = etcd.put("k/99", "again");
  expect((await etcd.range("k/", "k0")).count).toBe(0);
  expect((await etcd.finish(deletion)).deleted).toBe(300);
  await etcd.compact((await again).header!.revision!);
  await etcd.advance(2_000);
  expect(bench.store.keys({ prefix: "r/" })).toHaveLength(1);
});
