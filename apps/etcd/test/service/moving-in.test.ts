/** Tests that revisions never go back when data comes from a snapshot of etcd or from a backup. */
import { expect, test } from "vitest";
import { bytes, newBench, serve } from "./on-bench.ts";
import { etcdApp } from "../../src/state-machine/index.ts";
import { foundService } from "../../../../test/support/services/parties.ts";

const LEASE = Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 9);
const KEY = { key: bytes("k"), value: bytes("v"), createRevision: 4, modRevision: 70, position: 2, version: 3 };

test("a slow and interrupted import keeps revisions and leases, and watchers must list again", async () => {
  const bench = await newBench();
  for (let attempt = 0; attempt < 2; attempt++) {
    bench.apply({ type: "import-begin", snapshot: "one" });
    bench.apply({ type: "import-leases", leases: [{ id: LEASE, ttl: 5 }] });
    bench.apply({ type: "import-keys", keys: [{ ...KEY, lease: LEASE }] });
    bench.advance(10_000);
  }
  expect(() => bench.apply({ type: "import-begin", snapshot: "two" })).toThrow(/another snapshot/);
  await expect(serve(bench)).rejects.toThrow(/import is in progress/);
  bench.apply({ type: "import-end", revision: 80 });
  expect(() => bench.apply({ type: "import-begin" })).toThrow(/needs a new cluster/);

  const etcd = await serve(bench);
  expect(await etcd.range("k")).toMatchObject({
    header: { revision: 81 },
    kvs: [{ create_revision: 4, mod_revision: 70, version: 3, lease: 9n }],
  });
  const watch = etcd.watch();
  await watch.create("k", "", { start_revision: 80 });
  expect(watch.responses[1]).toMatchObject({ canceled: true, compact_revision: 81 });
  await etcd.advance(5_500);
  expect(etcd.meta()).toMatchObject({ revision: 82, keys: 0 });
});

test("each restore of one backup continues above what the cluster before it can have reached", async () => {
  const restoreAfter = async (ms: number, cluster: string) => {
    const bench = await newBench();
    await (await serve(bench)).put("k", "v");
    expect((await serve(bench)).meta().revision).toBe(2);
    bench.outage(ms);
    return serve(bench, cluster.repeat(32));
  };
  const first = await restoreAfter(1_000, "01");
  expect(first.meta().revision).toBeGreaterThan(100_000);
  await expect(first.range("k", "", { revision: 2 })).rejects.toThrow(/compacted/);
  const { header } = await first.put("k", "lost");
  const second = await restoreAfter(2_000, "02");
  expect(second.meta().revision).toBeGreaterThanOrEqual(header!.revision! + 99_000);
  await second.advance(1_000);
  expect((await second.range("k")).kvs).toMatchObject([{ mod_revision: 2 }]);
});

/** Imports up to a revision, takes a backup in 2030 before any gateway has run, and restores it. */
async function revisionAfterRestore(revision: number, laterMs: number, version = etcdApp.version) {
  const { bench, cluster } = await foundService(etcdApp, {}, version);
  bench.outage(Date.UTC(2030, 0) - bench.time);
  bench.apply({ type: "import-begin" });
  bench.apply({ type: "import-end", revision });
  Object.assign(cluster, { id: "restored", backupTime: bench.time });
  bench.outage(laterMs);
  const restored = bench.apply({ type: "adopt", cluster: "restored" }).revision;
  expect(bench.apply({ type: "adopt", cluster: "restored" }).revision).toBe(restored);
  return restored;
}

test.each([80, 5e13])(
  "a backup at revision %i that no gateway has served continues higher, within 14 digits",
  async (revision) => {
    const [first, second] = [await revisionAfterRestore(revision, 1_000), await revisionAfterRestore(revision, 2_000)];
    expect(first).toBeGreaterThanOrEqual(revision + 100_000);
    expect(second).toBeGreaterThanOrEqual(first + 100_000);
    expect(second).toBeLessThan(1e14);
  },
);

test("version 1 of the rules still overlooks that restore, so that its blocks replay", async () => {
  expect(await revisionAfterRestore(80, 1_000, 1)).toBe(81);
});
