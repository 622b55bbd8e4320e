/** Tests the work that spans slots, the quota, and clients that read slowly. */
import { SLOT_WORK_MAX } from "@narses/coordination/machine";
import { expect, onTestFinished, test, vi } from "vitest";
import { callOf, deleteRequest, newBench, putRequest, rangeRequest, serve, text } from "./on-bench.ts";
import { eventually } from "../../../../test/support/wait.ts";

test("a large deletion takes many slots, becomes visible at once, and holds up only other writes", async () => {
  const bench = await newBench();
  const etcd = await serve(bench);
  await etcd.fill("k/", 1_000);
  await etcd.Lease.LeaseGrant({ ID: 1n, TTL: 60 }, callOf());
  const before = etcd.meta().revision;
  const watch = etcd.watch();
  await watch.create("\0", "\0");

  const deletion = etcd.txn([
    { request_delete_range: deleteRequest("k/", "k0") },
    { request_put: putRequest("after", "1") },
    { request_delete_range: deleteRequest("k/999") },
    { request_range: rangeRequest("\0", "\0") },
  ]);
  const later = etcd.put("k/1", "again");
  expect(bench.apply({ type: "renew", ids: ["0000000000000001"], sentAt: 0 }).lifetimes).toEqual([60_000]);
  for (let keys = etcd.meta().keys; keys > 3 * SLOT_WORK_MAX;) {
    const { header, count } = await etcd.range("\0", "\0", { count_only: true });
    expect([header!.revision!, count, watch.events().length]).toEqual([before, 1_000, 0]);
    const left = etcd.meta().keys; // The question takes one slot.
    expect(keys - left).toBe(SLOT_WORK_MAX);
    keys = left;
  }
  const { header, responses } = await etcd.finish(deletion);
  expect(header!.revision!).toBe(before + 1);
  expect([responses?.[0]?.response_delete_range?.deleted, responses?.[2]?.response_delete_range?.deleted]).toEqual([
    1_000, 0,
  ]);
  expect(responses?.[3]?.response_range?.kvs?.map(({ key }) => text(key))).toEqual(["after"]);
  expect((await later).header!.revision!).toBe(before + 2);
  await eventually(() => expect(watch.events()).toHaveLength(1_002));
  expect(
    watch
      .events()
      .slice(999)
      .map(({ type }) => type),
  ).toEqual(["DELETE", "PUT", "PUT"]);
});

test("a full quota raises the alarm, and a compaction gives the space back", async () => {
  const etcd = await serve(await newBench({ quotaBytes: 100_000 }));
  const alarms = async () =>
    (await etcd.Maintenance.Alarm({ action: "GET", memberID: 0n, alarm: "NONE" }, callOf())).alarms;
  const value = "v".repeat(30_000);
  for (let i = 0; i < 3; i++) await etcd.put("k", value);
  const full = { code: 8, message: "etcdserver: mvcc: database space exceeded" };
  await expect(etcd.put("k", value)).rejects.toMatchObject(full);
  await expect(etcd.put("small", "")).rejects.toMatchObject(full);
  expect(await alarms()).toMatchObject([{ alarm: "NOSPACE" }]);
  expect(await etcd.condition()).toBe("full");

  const { header } = await etcd.KV.DeleteRange(deleteRequest("k"), callOf());
  const compaction = etcd.KV.Compact({ revision: header!.revision!, physical: true }, callOf());
  await etcd.advance(1_000);
  await compaction;
  expect(await alarms()).toEqual([]);
  expect(etcd.meta().bytes).toBeLessThan(200);
  await etcd.put("k", value);
});

test("a watcher that stops reading gets nothing queued, and later misses nothing", async () => {
  const etcd = await serve(await newBench());
  const [slow, fast] = [etcd.watch(), etcd.watch()];
  for (const watch of [slow, fast]) await watch.create("k", "l");
  slow.isFull = true;
  for (let i = 0; i < 30; i++) await etcd.finish(etcd.put(`k${i}`, "v".repeat(50_000)));
  await eventually(() => expect(fast.events()).toHaveLength(30));
  expect(slow.events()).toHaveLength(1);

  const progress = slow.progress();
  slow.drain();
  await progress;
  await eventually(() => expect(slow.responses.at(-1)).toMatchObject({ watch_id: -1n, header: { revision: 31 } }));
  expect(slow.events().map(({ kv }) => kv?.mod_revision)).toEqual(Array.from({ length: 30 }, (_, i) => i + 2));
});

test("a watcher whose compacted history is no longer held is cancelled, and its neighbour goes on", async () => {
  const etcd = await serve(await newBench());
  const watch = etcd.watch();
  await watch.create("k");
  await watch.create("k", "", { start_revision: 5 });
  watch.isFull = true;
  for (let i = 0; i < 5; i++) await etcd.finish(etcd.put("k", String(i)));
  await etcd.compact(5);
  await etcd.advance(1_000);
  etcd.mirror.held.clear();
  await etcd.advance(0);
  watch.drain();
  await eventually(() => expect(watch.responses).toHaveLength(5));
  expect(watch.responses.slice(2)).toMatchObject([
    { watch_id: 0n, events: [{ kv: { mod_revision: 2 } }] },
    { watch_id: 0n, canceled: true, compact_revision: 5 },
    { watch_id: 1n, events: [{ kv: { mod_revision: 5 } }, { kv: { mod_revision: 6 } }] },
  ]);
});

test("a revision that is too large for one response comes in fragments", async () => {
  const etcd = await serve(await newBench());
  for (let i = 0; i < 10; i++) await etcd.put(`k${i}`, "v".repeat(200_000));
  const watch = etcd.watch();
  await watch.create("k", "l", { prev_kv: true, fragment: true });
  await etcd.KV.DeleteRange(deleteRequest("k", "l"), callOf());
  await eventually(() => expect(watch.events()).toHaveLength(10));
  expect(watch.responses.slice(1).map(({ events, fragment }) => [events?.length, fragment])).toEqual([
    [7, true],
    [3, false],
  ]);
});

test("a large range lets writes pass, and still shows the revision at which it began", async () => {
  const etcd = await serve(await newBench());
  for (let i = 10; i < 40; i++) await etcd.put(`k${i}`, "v".repeat(50_000));
  // On a busy machine, the answer to a write could use up its turn too, and would then wait behind the range.
  const clock = vi.spyOn(performance, "now").mockReturnValue(performance.now());
  onTestFinished(() => clock.mockRestore());
  let isAnswered = false;
  const range = etcd.range("k", "l").finally(() => (isAnswered = true));
  await etcd.advance(0);
  await etcd.KV.DeleteRange(deleteRequest("k39"), callOf());
  await etcd.put("k38", "new");
  expect(isAnswered).toBe(false);
  const { header, kvs } = await range;
  expect([header!.revision!, kvs?.length, kvs?.[28]?.value?.length]).toEqual([31, 30, 50_000]);
});
