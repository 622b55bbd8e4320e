/** Tests that deletions, replays and expensive requests hold up no other client. */
import { createTestBench } from "narses/testing";
import { expect, test } from "vitest";
import type { RequestOp } from "../../src/protocol/messages.ts";
import { txnOf } from "../../src/service/txn-request.ts";
import { etcdApp } from "../../src/state-machine/index.ts";
import { metaOf } from "../../src/state-machine/meta.ts";
import { callOf, deleteRequest, putRequest, serve, text } from "./on-bench.ts";
import { foundService } from "../../../../test/support/services/parties.ts";
import { eventually } from "../../../../test/support/wait.ts";

const WORK_MAX = 250_000;
const nested = (success: RequestOp[]): RequestOp => ({ request_txn: { compare: [], success, failure: [] } });

async function start(genesis = {}) {
  const bench = await createTestBench(etcdApp, { genesis, guard: false, workMax: WORK_MAX });
  // Only version 1 lets a gateway adopt a state that has no cluster around it.
  const etcd = await serve(bench);
  bench.upgrade(2);
  return { bench, etcd };
}

test.each(["lease", "range"])(
  "other writes pass the deletion of a large %s, which stays one revision",
  async (kind) => {
    const { bench, etcd } = await start();
    await etcd.Lease.LeaseGrant({ ID: 1n, TTL: 60 }, callOf());
    await etcd.fill("k/", 700, { lease: 1n });
    const before = etcd.meta().revision;
    const watch = etcd.watch();
    await watch.create("\0", "\0");
    const deletion =
      kind === "lease"
        ? etcd.Lease.LeaseRevoke({ ID: 1n }, callOf())
        : etcd.KV.DeleteRange(deleteRequest("k/", "k0"), callOf());
    const passing = etcd.put("other", "1");
    expect(metaOf(bench.store)).toMatchObject({ isDeleting: true, revision: before + 2 });
    await passing;
    const [again, compaction] = [etcd.put("k/99", "again"), etcd.compact(before + 1)];
    await watch.progress();
    const counts = [etcd.range("\0", "\0"), etcd.range("k/99"), etcd.range("k/", "k0", { revision: before })];
    expect((await Promise.all(counts)).map(({ count }) => count)).toEqual([1, 0, 700]);
    await new Promise(setImmediate);
    expect([metaOf(bench.store).isDeleting, watch.responses.length]).toEqual([true, 1]);

    expect((await etcd.finish(deletion)).header?.revision).toBe(before + 1);
    await Promise.all([again, compaction]);
    expect((await etcd.range("k/", "k0")).kvs).toMatchObject([{ version: 1, create_revision: before + 3 }]);
    await eventually(() => expect(watch.events()).toHaveLength(702));
    expect(watch.events().map(({ kv }) => kv!.mod_revision! - before)).toEqual([...Array(700).fill(1), 2, 3]);
  },
);

test("a write that must wait for one expiring lease runs before the next lease expires", async () => {
  const { bench, etcd } = await start();
  for (const ID of [1n, 2n]) {
    await etcd.Lease.LeaseGrant({ ID, TTL: 2 }, callOf());
    await etcd.fill(`${ID}/`, 130, { lease: ID });
  }
  for (let ms = 0; ms < 5_000 && metaOf(bench.store).keys === 260; ms += 50) bench.advance(50);
  expect((await etcd.KV.DeleteRange(deleteRequest("2/99", "3"), callOf())).deleted).toBe(1);
  bench.advance(100);
  expect(metaOf(bench.store).keys).toBe(0);
});

test("no timer does much work at once when a large lease expires", async () => {
  const { bench, etcd } = await start();
  await etcd.Lease.LeaseGrant({ ID: 1n, TTL: 2 }, callOf());
  await etcd.fill("k/", 500, { lease: 1n });
  bench.advance(5_000);
  expect(metaOf(bench.store).keys).toBe(0);
  expect(bench.work).toBeLessThan(15_000);
});

test("a revision that is too large for one response reaches a watch whole, in fragments", async () => {
  const { bench, etcd } = await start();
  const keys = Array.from({ length: 24 }, (_, i) => `k${10 + i}${"k".repeat(200_000)}`);
  for (const key of keys) await etcd.put(key, "v");
  const watch = etcd.watch();
  await watch.create("k", "l", { prev_kv: true });
  await etcd.finish(etcd.KV.DeleteRange(deleteRequest("k", "l"), callOf()));
  expect(bench.work).toBeLessThan(WORK_MAX / 2);
  await eventually(() => expect(watch.events()).toHaveLength(24));
  expect(watch.events().every(({ prev_kv }, i) => text(prev_kv?.key) === keys[i])).toBe(true);
  expect(watch.responses.slice(1).map(({ fragment }) => fragment)).toEqual([true, false]);
});

test("a transaction past a limit is refused with that limit", async () => {
  const { etcd } = await start();
  const tree = (depth: number, width: number, key = ""): RequestOp[] =>
    Array.from({ length: width }, (_, i) =>
      depth === 1 ? { request_put: putRequest(`${key}/${i}`, "") } : nested(tree(depth - 1, width, `${key}/${i}`)),
    );
  await expect(etcd.txn(tree(3, 26))).rejects.toMatchObject({ code: 3, message: expect.stringContaining("16384") });
  await expect(etcd.txn(tree(2, 56))).rejects.toMatchObject({ code: 3, message: expect.stringContaining("workMax") });
  expect(etcd.meta().keys).toBe(0);
});

test("leases count against the quota, and an import may reach twice the quota", async () => {
  const { bench, etcd } = await start({ quotaBytes: 600 });
  const grant = (ID: bigint) => etcd.Lease.LeaseGrant({ ID, TTL: 2 }, callOf());
  for (const id of [1n, 2n]) await grant(id);
  await expect(grant(3n)).rejects.toMatchObject({ code: 8 });
  await etcd.advance(5_000);
  expect(etcd.meta().bytes).toBe(0);
  bench.apply({ type: "import-begin" });
  const leases = [1, 2, 3, 4, 5].map((id) => ({ id: new Uint8Array(8).fill(id), ttl: 5 }));
  bench.apply({ type: "import-leases", leases: leases.slice(1) });
  expect(() => bench.apply({ type: "import-leases", leases })).toThrow(/twice the quota/);
});

test("--max-txn-ops raises the limit of 128 from version 3 of the rules on", async () => {
  const { bench, send } = await foundService(etcdApp, {}, 2);
  const [usual, raised] = [await serve(bench), await serve(bench, undefined, { maxTxnOps: 200 })];
  const puts = (length: number) => Array.from({ length }, (_, i) => ({ request_put: putRequest(`k${i}`, "") }));
  const { txn } = txnOf({ compare: [], success: puts(129), failure: [] }, 200);
  expect(send({ type: "write", caller: null, txn })).toBe("OPERATION_INVALID");
  await expect(raised.txn(puts(129))).rejects.toThrow("too many operations");
  bench.upgrade();
  expect((await raised.txn(puts(200))).responses).toHaveLength(200);
  await expect(raised.txn(puts(201))).rejects.toThrow("too many operations");
  await expect(usual.txn(puts(129))).rejects.toThrow("too many operations");
});

test("a client hears the answer to its revocation before it hears that the lease is lost", async () => {
  const { etcd } = await start();
  await etcd.Lease.LeaseGrant({ ID: 1n, TTL: 60 }, callOf());
  // Version 2 answers the revocation of so many keys only after their job.
  await etcd.fill("k/", 300, { lease: 1n });
  const heard: unknown[] = [];
  const renewals = etcd.Lease.LeaseKeepAlive(callOf(), {
    send: ({ TTL }) => heard.push(TTL) > 0,
    onDrain: () => undefined,
    end: () => void heard.push("end"),
  });
  const revocation = etcd.Lease.LeaseRevoke({ ID: 1n }, callOf()).then(() => heard.push("revoked"));
  await renewals.receive({ ID: 1n });
  renewals.halfClose();
  await new Promise(setImmediate);
  await etcd.finish(revocation);
  await eventually(() => expect(heard).toEqual(["revoked", 0, "end"]));
});
