/** Tests how the backlog and the expiry of leases share the blocks between parties. All services use this code. */
import { getLease } from "@narses/coordination/machine";
import { expect, test } from "vitest";
import { foundService, partyOf } from "../../../../test/support/services/parties.ts";
import { useTinySteps } from "../../../../test/support/services/tiny-steps.ts";
import { backlog } from "../../src/state-machine/backlog.ts";
import { etcdApp } from "../../src/state-machine/index.ts";
import { metaOf } from "../../src/state-machine/meta.ts";
import type { Step } from "../../src/state-machine/operations.ts";
import { prefix as spanOf } from "../support/client.ts";
import { newCluster } from "../support/in-process.ts";
import { bytes } from "./on-bench.ts";

const parties = [partyOf("alice", ["alice"], ["compact"]), partyOf("bob", ["bob"])];
const idOf = (number: number) => String(number).padStart(16, "0");

/** Each party writes under its name. */
async function start() {
  const { bench, send } = await foundService(etcdApp, { parties });
  const write = (as: string, success: Step[]) =>
    send({ type: "write", caller: null, txn: { type: "txn", compare: [], success, failure: [] } }, as);
  const putOf = (key: string, size: number | null): Step => ({
    type: "put",
    key: bytes(key),
    value: size === null ? null : new Uint8Array(size),
    lease: "",
    reads: false,
  });
  return {
    bench,
    write,
    putOf,
    meta: () => metaOf(bench.store),
    nextBlock: () => bench.query(null),
    grant: (as: string, id: number, ttl: number) =>
      bench.apply({ type: "grant", caller: null, id: idOf(id), ttl, sentAt: 0 }, { as }),
    fill: (as: string, folder: string, count: number, size = 0) =>
      write(
        as,
        Array.from({ length: count }, (_, i) => putOf(`${as}${folder}/${i}`, size)),
      ),
    clear: (as: string, folder: string) =>
      write(as, [{ type: "delete", key: bytes(`${as}${folder}/`), end: bytes(`${as}${folder}0`), reads: false }]),
  };
}

test.each([
  ["alice", "bob"],
  ["bob", "alice"],
])("many earlier leases of %s do not delay the expiry of one of %s", async (many, one) => {
  const { bench, grant, nextBlock } = await start();
  for (let id = 1; id <= 200; id++) grant(many, id, 0);
  grant(one, 999, 1);
  bench.outage(1_000);
  nextBlock();
  expect(getLease(bench.store, idOf(999))).toBeUndefined();
  expect(getLease(bench.store, idOf(200))).toBeDefined();
});

test("a lease ends on time while another party keeps writing and deleting many keys", async () => {
  const { bench, grant, fill, clear } = await start();
  grant("alice", 1, 1);
  for (let round = 0; round < 20; round++) {
    for (const half of ["/a", "/b"]) fill("bob", half, 65);
    expect(clear("bob", "")).toMatchObject({ wrote: true });
    bench.advance(90);
  }
  expect(getLease(bench.store, idOf(1))).toBeUndefined();
});

test("a lease ends on time while a deletion of another party is unfinished", async () => {
  useTinySteps(backlog, undefined, 1_000);
  const { bench, meta, grant, fill, clear } = await start();
  grant("alice", 1, 1);
  fill("bob", "", 10);
  clear("bob", "");
  bench.advance(1_800);
  expect([getLease(bench.store, idOf(1)), meta().marks]).toEqual([undefined, 1]);
});

test("large leases that expire together go in small steps, and another write passes them", async () => {
  const { bench, meta, grant, write, putOf } = await start();
  for (const id of [1, 2]) {
    grant("alice", id, 1);
    for (let part = 0; part < 4; part++) {
      const puts = Array.from({ length: 128 }, (_, i) => putOf(`alice/${id}/${part}/${i}`, 0));
      write(
        "alice",
        puts.map((put) => ({ ...put, lease: idOf(id) })),
      );
    }
  }
  bench.outage(1_000);
  expect(write("bob", [putOf("bob", 0)])).toMatchObject({ wrote: true });
  expect(meta().marks).toBeGreaterThan(0);
  bench.advance(1_000);
  expect(meta().keys).toBe(1);
});

test("a party's job gets every second turn, however many jobs another party has", async () => {
  useTinySteps(backlog, undefined, 1_000);
  const { bench, fill, clear } = await start();
  for (const [as, folder] of [...["1", "2", "3", "4", "5"].map((own) => ["alice", own]), ["bob", "1"]] as [
    string,
    string,
  ][]) {
    fill(as, folder, 4);
    clear(as, folder);
  }
  bench.advance(6_000);
  expect(bench.store.keys({ prefix: "k/bob" })).toEqual([]);
  expect(bench.store.keys({ prefix: "k/alice" }).length).toBeGreaterThan(8);
});

test("the share of a job grows from block to block, and stays far below the budget", async () => {
  const { bench, meta, fill, clear, nextBlock } = await start();
  for (let part = 0; part < 8; part++) fill("alice", `/${part}`, 128);
  clear("alice", "");
  const [first = 0, , third = 0] = [1, 2, 3].map(() => meta().keys - nextBlock().keys);
  expect(third).toBeGreaterThan(2 * first);
  bench.advance(0);
  expect(meta().keys).toBe(0);
  expect(bench.work).toBeLessThan(60_000);
});

test("a party that outruns the compaction is slowed, so that the store stops growing, and another writes on", async () => {
  const { bench, meta, fill, write, putOf } = await start();
  for (let folder = 0; folder < 6; folder++) fill("alice", String(folder), 4, 60_000);
  // These puts keep their values, so a small request adds 1.4 MB of history.
  const puts = Array.from({ length: 24 }, (_, i) => putOf(`alice${i >> 2}/${i % 4}`, null));
  const sizes: number[] = [];
  const outcomes = { alice: new Set<unknown>(), bob: new Set<unknown>() };
  for (let round = 0; round < 8; round++) {
    for (let block = 0; block < 8; block++) outcomes.alice.add(write("alice", puts));
    outcomes.bob.add(fill("bob", "", 1));
    bench.apply({ type: "compact", caller: null, revision: meta().revision });
    bench.outage(1_000);
    sizes.push(meta().bytes);
  }
  expect([outcomes.alice.has("BUSY"), outcomes.bob.has("BUSY")]).toEqual([true, false]);
  expect(Math.max(...sizes.slice(4))).toBeLessThan(1.1 * Math.max(...sizes.slice(0, 4)));
});

test("a restarted replica and a new gateway show an unfinished deletion whole, and its job as a metric", async () => {
  useTinySteps(backlog, undefined, 3_600_000);
  const cluster = await newCluster();
  const replica = await cluster.startReplica();
  const first = await cluster.startGateway(0);
  await first.call("KV.Txn", { success: [1, 2, 3, 4, 5].map((i) => ({ request_put: { key: `k/${i}` } })) });
  expect(await first.call("KV.DeleteRange", spanOf("k/"))).toMatchObject({ deleted: 5 });
  await replica.stop();
  await cluster.startReplica();
  const second = await cluster.startGateway(1);
  await second.call("KV.Put", { key: "k/5" });
  expect((await second.call("KV.Range", spanOf("k/"))).kvs).toMatchObject([{ key: "k/5", version: 1 }]);
  expect(await (await fetch(`http://127.0.0.1:${second.port}/metrics`)).text()).toContain(
    "narses_gateway_backlog_jobs 1\n",
  );
});
