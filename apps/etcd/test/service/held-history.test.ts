/** Tests that a compaction takes nothing from a reader that has begun, and that the held states stay bounded. */
import { expect, test, vi } from "vitest";
import { eventually } from "../../../../test/support/wait.ts";
import { bytes, callOf, deleteRequest, newBench, putRequest, serve, text } from "./on-bench.ts";

type Etcd = Awaited<ReturnType<typeof serve>>;
type Watch = ReturnType<Etcd["watch"]>;

const KEYS = 100;

/** Compacts up to the newest revision, and lets the sweep remove the records. */
async function sweep(etcd: Etcd, laterWrites = 1): Promise<void> {
  for (let count = 0; count < laterWrites; count++) await etcd.put("other", "v");
  const { revision } = etcd.meta();
  await etcd.compact(revision);
  await etcd.advance(2_000);
  expect(etcd.meta().sweptRevision).toBe(revision);
}

/** Returns a watch whose socket is full after the first fragment of a deletion. */
async function stalledInDeletion(): Promise<{ etcd: Etcd; watch: Watch }> {
  const etcd = await serve(await newBench());
  for (let index = 0; index < KEYS; index++) await etcd.put(`k${index}`.padEnd(8_000), "v".repeat(20_000));
  const watch = etcd.watch();
  await watch.create("k", "l", { prev_kv: true, fragment: true });
  watch.isFull = true;
  await etcd.finish(
    etcd.txn([{ request_delete_range: deleteRequest("k", "kz") }, { request_put: putRequest("kz", "last") }]),
  );
  await eventually(() => expect(watch.responses[1]).toMatchObject({ fragment: true }));
  return { etcd, watch };
}

test.each([0, 1])(
  "a watch gets a whole revision with its previous values after %i further writes and a compaction",
  async (laterWrites) => {
    const { etcd, watch } = await stalledInDeletion();
    await sweep(etcd, laterWrites);
    watch.drain();
    await eventually(() => expect(watch.events()).toHaveLength(KEYS + 1));
    expect(watch.events().filter(({ prev_kv }) => prev_kv?.value?.length === 20_000).length).toBe(KEYS);
    await etcd.put("k", "next");
    await eventually(() => expect(watch.events()).toHaveLength(KEYS + 2));
    await eventually(() => expect(etcd.mirror.held.size).toBe(0));
  },
);

test("a watch whose held state is given up finishes its revision, and is then cancelled", async () => {
  const { etcd, watch } = await stalledInDeletion();
  await etcd.put("kz", "missed");
  await sweep(etcd);
  etcd.mirror.held.clear();
  await etcd.advance(0);
  watch.drain();
  await eventually(() => expect(watch.responses.at(-1)?.canceled).toBe(true));
  expect(watch.responses.at(-2)?.fragment).toBe(false);
  expect(new Set(watch.events().map(({ kv }) => text(kv?.key))).size).toBe(KEYS + 1);
  expect(text(watch.events().at(-1)?.kv?.value)).toBe("last");
});

test("a watch that loses its history between two revisions of a batch gets no part of the second", async () => {
  const etcd = await serve(await newBench());
  for (let index = 0; index < 10; index++) await etcd.put(`k${index}`, "v".repeat(200_000));
  await etcd.put("k", "first");
  await etcd.KV.DeleteRange(deleteRequest("k", "l"), callOf());
  const watch = etcd.watch();
  await watch.create("k", "l", { prev_kv: true, fragment: true, start_revision: 12 });
  watch.isFull = true;
  await eventually(() => expect(watch.events()).toHaveLength(1));
  await sweep(etcd);
  etcd.mirror.held.clear();
  await etcd.advance(0);
  watch.drain();
  await eventually(() => expect(watch.responses.at(-1)).toMatchObject({ canceled: true, compact_revision: 14 }));
  expect(watch.events()).toHaveLength(1);
});

async function stalledWatch(etcd: Etcd, call = callOf()): Promise<Watch> {
  const watch = etcd.watch(call);
  await watch.create("k", "", { prev_kv: true });
  watch.isFull = true;
  await etcd.put("k", "first");
  await eventually(() => expect(watch.events()).toHaveLength(1));
  return watch;
}

test("a slow watch gets every revision across several compactions", async () => {
  const etcd = await serve(await newBench());
  const watch = await stalledWatch(etcd);
  for (const value of ["a", "b", "c"]) {
    await etcd.put("k", value);
    await sweep(etcd);
  }
  watch.drain();
  await eventually(() =>
    expect(watch.events().map(({ prev_kv }) => text(prev_kv?.value))).toEqual(["", "first", "a", "b"]),
  );
});

test("watches that never read share one state for each compaction, and hold none after the fifth", async () => {
  const etcd = await serve(await newBench());
  for (let count = 0; count < 20; count++) await stalledWatch(etcd);
  const held: number[] = [];
  for (let round = 0; round < 6; round++) {
    await sweep(etcd);
    held.push(etcd.mirror.held.size);
  }
  expect(held).toEqual([1, 2, 3, 4, 0, 0]);
});

test("neither a watch that has ended nor one that is up to date holds a state", async () => {
  const etcd = await serve(await newBench());
  const client = new AbortController();
  await etcd.watch().create("quiet");
  await stalledWatch(etcd, callOf({ signal: client.signal }));
  await sweep(etcd);
  expect(etcd.mirror.held.size).toBe(1);
  client.abort();
  await eventually(() => expect(etcd.mirror.held.size).toBe(0));
});

test("a write gets its answer although the replicas' reply arrives after a compaction", async () => {
  const etcd = await serve(await newBench());
  await etcd.put("k", "old");
  const submit = etcd.mirror.submit.bind(etcd.mirror);
  vi.spyOn(etcd.mirror, "submit").mockImplementationOnce(async (operation) => {
    await sweep(etcd);
    const reply = await submit(operation);
    await sweep(etcd);
    return reply;
  });
  expect(text((await etcd.put("k", "new", { prev_kv: true })).prev_kv?.value)).toBe("old");
  await eventually(() => expect(etcd.mirror.held.size).toBe(0));
});

test("a slow observer of an election gets every value across a compaction", async () => {
  const etcd = await serve(await newBench());
  await etcd.put("election/1", "a");
  const values: string[] = [];
  const drains: (() => void)[] = [];
  etcd.Election.Observe({ name: bytes("election") }, callOf(), {
    send: ({ kv }) => values.push(text(kv?.value)) > 1,
    onDrain: (listener) => void drains.push(listener),
    end: () => undefined,
  });
  await eventually(() => expect(values).toEqual(["a"]));
  for (const value of ["b", "c"]) await etcd.put("election/1", value);
  await sweep(etcd);
  for (const drain of drains) drain();
  await eventually(() => expect(values).toEqual(["a", "b", "c"]));
  await eventually(() => expect(etcd.mirror.held.size).toBe(0));
});
