/**
 * Tests that bad input gets etcd's answer in bounded time and memory. `leases.long.test.ts` covers a gateway without a
 * quorum.
 */
import { expect, test } from "vitest";
import { EtcdClient, type Failure, outcomeOf, prefix, type WatchStream } from "../support/client.ts";
import { eventually, PATIENCE_MS } from "../../../../test/support/wait.ts";
import { startServer } from "../support/servers.ts";

const MIB = 2 ** 20;
/** Every answer must arrive within this time, even on a busy machine. */
const SOON = { timeoutMs: 60_000 };
/** The growth of the server's memory that a test allows, in megabytes. */
const GROWTH_MAX = 300;

const failure = async (call: Promise<object>): Promise<Failure | undefined> => (await outcomeOf(call)).error;
const etcdError = (code: number, text: string): Failure => ({ code, message: `etcdserver: ${text}` });

async function createWatches(stream: WatchStream, keys: readonly string[]): Promise<void> {
  for (const key of keys) stream.send({ create_request: { key } });
  for (const id of keys.keys()) {
    const { created, canceled, watch_id = 0 } = await stream.next();
    expect({ created, canceled, watch_id }).toEqual({ created: true, watch_id: id });
  }
}

test("a wrong request is refused, changes nothing and keeps no memory", async () => {
  const { address, child } = await startServer();
  const client = new EtcdClient(address);
  const puts = (count: number): { success: { request_put: { key: string } }[] } => ({
    success: Array.from({ length: count }, (_, i) => ({ request_put: { key: `key ${i}` } })),
  });
  await client.call("KV.Txn", puts(128));
  await client.call("KV.Put", { key: "large", value: "x".repeat(1.5 * MIB - 100) });
  await client.call("KV.Compact", { revision: 3 });
  const before = child.peakMegabytes();

  const tooLarge = { key: "large", value: "x".repeat(1.5 * MIB + 1) };
  const farTooLarge = { key: "large", value: "x".repeat(8 * MIB) };
  // Together these requests are larger than the allowed growth.
  for (let i = 0; i < 50; i++) {
    expect(await failure(client.call("KV.Put", tooLarge, SOON))).toEqual(etcdError(3, "request is too large"));
    expect(await failure(client.call("KV.Put", farTooLarge, SOON))).toMatchObject({ code: 8 });
  }
  const refusals = [
    [client.call("KV.Txn", puts(129), SOON), 3, "too many operations in txn request"],
    [client.call("KV.Put", { key: "k", lease: 5 }, SOON), 5, "requested lease not found"],
    [client.call("Lease.LeaseRevoke", { ID: 5 }, SOON), 5, "requested lease not found"],
    [client.call("KV.Range", { key: "k", revision: 2 }, SOON), 11, "mvcc: required revision has been compacted"],
    [client.call("KV.Range", { key: "k", revision: 4 }, SOON), 11, "mvcc: required revision is a future revision"],
    [client.call("KV.Compact", { revision: 2 ** 52 }, SOON), 11, "mvcc: required revision is a future revision"],
  ] as const;
  expect(await Promise.all(refusals.map(([call]) => failure(call)))).toEqual(
    refusals.map(([, code, text]) => etcdError(code, text)),
  );

  await client.call("Auth.UserAdd", { name: "root", password: "secret" });
  await client.call("Auth.UserGrantRole", { user: "root", role: "root" });
  await client.call("Auth.AuthEnable", {});
  const { token = "" } = await client.call("Auth.Authenticate", { name: "root", password: "secret" });
  for (const wrong of ["wrong", `x${token}`, "x".repeat(4_000)]) {
    const refused = await failure(client.call("KV.Put", { key: "k" }, { ...SOON, token: wrong }));
    expect(refused).toEqual(etcdError(16, "invalid auth token"));
  }
  expect((await client.call("KV.Range", { key: "k" }, { token })).header?.revision).toBe(3);
  expect(child.peakMegabytes() - before).toBeLessThan(GROWTH_MAX);
});

test("a full quota raises the alarm and refuses writes, until space is freed and the alarm is disarmed", async () => {
  const { address } = await startServer("--quota-backend-bytes", String(4 * MIB));
  const client = new EtcdClient(address);
  const NO_SPACE = etcdError(8, "mvcc: database space exceeded");
  const put = (i: number): Promise<object> =>
    client.call("KV.Put", { key: `k/${i}`, value: "x".repeat(MIB / 4) }, SOON);
  let stored = 0;
  await eventually(async () => {
    const refused = await failure(put(stored));
    if (refused === undefined) stored++;
    expect(refused).toEqual(NO_SPACE);
  });
  expect(stored).toBeGreaterThan(4);
  expect(stored).toBeLessThan(20);

  const { alarms = [] } = await client.call("Maintenance.Alarm", { action: "GET" });
  expect(alarms).toMatchObject([{ alarm: "NOSPACE" }]);
  expect(await failure(client.call("KV.Put", { key: "small" }, SOON))).toEqual(NO_SPACE);
  expect(await failure(client.call("Lease.LeaseGrant", { TTL: 60 }, SOON))).toEqual(NO_SPACE);
  expect((await client.call("KV.Range", { key: "k/0" }, SOON)).count).toBe(1);

  const { header } = await client.call("KV.DeleteRange", prefix("k/"), SOON);
  await client.call("KV.Compact", { revision: header?.revision, physical: true }, SOON);
  // A real etcd would need a defragmentation here.
  await client.call("Maintenance.Alarm", { action: "DEACTIVATE", ...alarms[0] }, SOON);
  for (let i = 0; i < 4; i++) await put(i);
});

test("a client that stops reading its watches costs little memory, delays nobody and misses nothing", async () => {
  const { address, child } = await startServer();
  const writer = new EtcdClient(address);
  const WATCHES = 200;
  const WRITES = 100;
  const stalled = new EtcdClient(address).stream("Watch.Watch");
  await createWatches(stalled, new Array<string>(WATCHES).fill("k"));
  const attentive = writer.stream("Watch.Watch");
  await createWatches(attentive, ["k"]);
  const before = child.peakMegabytes();

  // The unread events amount to 2 GB.
  for (let revision = 2; revision < 2 + WRITES; revision++) {
    await writer.call("KV.Put", { key: "k", value: "x".repeat(100_000) }, SOON);
    expect((await attentive.next()).events?.map(({ kv }) => kv?.mod_revision)).toEqual([revision]);
  }
  expect(child.peakMegabytes() - before).toBeLessThan(GROWTH_MAX);

  // The gateway holds the history through four compactions. After the fifth, each watch gets an unbroken run of events
  // and then learns that it has lost the rest.
  let bound: number | undefined;
  for (let count = 0; count < 5; count++) {
    bound = (await writer.call("KV.Put", { key: "other" })).header?.revision;
    await writer.call("KV.Compact", { revision: bound, physical: true });
  }
  const reached = new Map<unknown, number>();
  for (let open = WATCHES; open > 0;) {
    const { watch_id, events = [], compact_revision } = await stalled.next();
    for (const { kv } of events) {
      expect(kv?.mod_revision).toBe((reached.get(watch_id) ?? 1) + 1);
      reached.set(watch_id, kv?.mod_revision ?? 0);
    }
    if (compact_revision === bound) open--;
  }
  expect(Math.max(...reached.values())).toBeLessThan(WRITES);
  expect(child.peakMegabytes() - before).toBeLessThan(GROWTH_MAX);
});

test("10,000 watches each get their own events, and writes to other keys go on", async () => {
  const { address, child } = await startServer();
  const client = new EtcdClient(address);
  const before = child.peakMegabytes();
  const keysOf = (stream: number): readonly string[] =>
    Array.from({ length: 1_000 }, (_, id) => (id % 2 === 0 ? "shared" : `own/${stream}/${id}`));
  const streams = Array.from({ length: 10 }, () =>
    new EtcdClient(address).stream("Watch.Watch", { timeoutMs: PATIENCE_MS }),
  );
  await Promise.all(streams.map((stream, i) => createWatches(stream, keysOf(i))));

  for (let i = 0; i < 100; i++) await client.call("KV.Put", { key: `unwatched/${i}` }, SOON);
  await client.call("KV.Put", { key: "shared" }, SOON);
  for (const [i, stream] of streams.entries()) {
    await client.call("KV.Put", { key: `own/${i}/7` }, SOON);
    const received = new Map<unknown, unknown>();
    for (let count = 0; count < 501; count++) {
      const { watch_id = 0, events = [] } = await stream.next();
      received.set(watch_id, events.map(({ kv }) => kv?.key).join());
    }
    expect(received).toEqual(new Map([...keysOf(i).entries()].filter(([id]) => id % 2 === 0 || id === 7)));
  }
  expect(child.peakMegabytes() - before).toBeLessThan(GROWTH_MAX);
});
