/** Tests leases against the agreed time: expiry, outages, and a primary that holds the time back. */
import { getLease } from "@narses/coordination/machine";
import { DEFAULT_PARAMETERS } from "@narses/core";
import { expect, test } from "vitest";
import { bytes, callOf, newBench, serve } from "./on-bench.ts";

async function withLease(TTL: number, version = 1) {
  const bench = await newBench();
  const etcd = await serve(bench);
  if (version > 1) bench.upgrade();
  await etcd.Lease.LeaseGrant({ ID: 1n, TTL }, callOf());
  await etcd.put("held", "v", { lease: 1n });
  const renew = () => bench.apply({ type: "renew", ids: ["0000000000000001"], sentAt: Date.now() }).lifetimes?.[0];
  return { bench, etcd, renew, isHeld: async () => (await etcd.range("held")).count === 1 };
}

test("a lease ends one lifetime after its last renewal, and leaves no timer behind", async () => {
  const { bench, etcd, renew, isHeld } = await withLease(5);
  await etcd.advance(4_000);
  expect(renew()).toBe(5_000);
  await etcd.advance(4_999);
  expect(await isHeld()).toBe(true);
  await etcd.advance(501);
  expect(await isHeld()).toBe(false);
  expect(renew()).toBe(0);
  expect(bench.store.keys({ prefix: "lease" })).toEqual(["lease-clock"]);
  // The bench refuses to run the 170,000 ticks that a day would have.
  await etcd.advance(86_400_000);
});

test("an outage of an hour costs a lease one second", async () => {
  const { bench, etcd, isHeld } = await withLease(5);
  bench.outage(3_600_000);
  await etcd.advance(3_999);
  expect(await isHeld()).toBe(true);
  await etcd.advance(1);
  expect(await isHeld()).toBe(false);
});

test("a primary that holds the time back and then lets it race ends no lease early", async () => {
  const { bench, etcd, renew, isHeld } = await withLease(5);
  const realTime = bench.time + 20_000;
  etcd.clock.mockReturnValue(realTime);
  renew();
  await etcd.advance(realTime + 4_999 - bench.time);
  expect(await isHeld()).toBe(true);
  await etcd.advance(501);
  expect(await isHeld()).toBe(false);
});

test.each([
  [1, 40_000],
  [2, 60_000],
])("under version %i, a grant of ten seconds that is dated back by 50 ends after %i ms", async (version, ms) => {
  const { bench, etcd, isHeld } = await withLease(5, version);
  etcd.clock.mockReturnValue(bench.time + 50_000);
  await etcd.Lease.LeaseGrant({ ID: 2n, TTL: 10 }, callOf());
  await etcd.put("held", "v", { lease: 2n });
  await etcd.advance(ms - 1);
  expect(await isHeld()).toBe(true);
  await etcd.advance(1);
  expect(await isHeld()).toBe(false);
});

test("a renewal gets the largest lag that backups allow by default, and is refused far beyond it", async () => {
  const { bench, etcd, renew } = await withLease(5, 2);
  const { timestampDelayMs, backoffExponentMax, timestampPrecisionMs } = DEFAULT_PARAMETERS;
  const lagMs = timestampDelayMs * 2 ** backoffExponentMax + timestampPrecisionMs;
  etcd.clock.mockReturnValue(bench.time + lagMs);
  expect(renew()).toBe(5_000);
  etcd.clock.mockReturnValue(bench.time + 2 * lagMs);
  expect(renew).toThrow(/ahead of the agreed time/);
  await expect(etcd.Lease.LeaseGrant({ ID: 2n, TTL: 10 }, callOf())).rejects.toThrow(/ahead of the agreed time/);
  expect(getLease(bench.store, "0000000000000001")?.deadline).toBe(lagMs + 5_000);
});

test("the keys of a large lease go in one revision, and 300 leases that end together all end", async () => {
  const { etcd } = await withLease(2);
  await etcd.fill("large/", 500, { lease: 1n });
  for (let ID = 2n; ID <= 301n; ID++) {
    await etcd.Lease.LeaseGrant({ ID, TTL: 2 }, callOf());
    await etcd.put(`small/${ID}`, "v", { lease: ID });
  }
  await etcd.put("large/7", "no longer attached");
  const { revision } = etcd.meta();
  await etcd.advance(2_000);
  expect(etcd.meta()).toMatchObject({ revision: revision + 301, keys: 1 });
  expect((await etcd.range("large/", "large0", { revision: revision + 1 })).count).toBe(1);
  expect((await etcd.Lease.LeaseLeases({}, callOf())).leases).toEqual([]);
});

test("a lock passes to the next contender when the holder's lease ends, and a cancelled one leaves", async () => {
  const { etcd } = await withLease(2);
  const lock = (lease: bigint, call = callOf()) => etcd.Lock.Lock({ name: bytes("lock"), lease }, call);
  for (const ID of [2n, 3n]) await etcd.Lease.LeaseGrant({ ID, TTL: 60 }, callOf());
  await lock(1n);
  const cancel = new AbortController();
  const second = lock(2n, callOf({ signal: cancel.signal })).catch((error) => error);
  let isThirdHolder = false;
  const third = lock(3n).then(() => (isThirdHolder = true));
  await etcd.advance(1_000);
  cancel.abort();
  expect(await second).toBeInstanceOf(Error);
  await etcd.advance(500);
  expect([isThirdHolder, (await etcd.range("lock/", "lock0")).count]).toEqual([false, 2]);
  await etcd.advance(500);
  await third;
  expect((await etcd.range("lock/", "lock0")).kvs).toMatchObject([{ lease: 3n }]);
});
