/** Tests automatic compaction, and the reads that a compaction may overtake. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { silentLogger } from "narses";
import { expect, onTestFinished, test, vi } from "vitest";
import { foundService, partyOf } from "../../../../test/support/services/parties.ts";
import { eventually } from "../../../../test/support/wait.ts";
import type { RangeResponse } from "../../src/protocol/messages.ts";
import type { Retention } from "../../src/service/auto-compaction.ts";
import { etcdApp } from "../../src/state-machine/index.ts";
import { callOf, newBench, rangeRequest, serve } from "./on-bench.ts";

/** Writes once every six minutes, and returns the bound of the history after each hour. */
async function boundsByHour(retention: Retention, rights = ["compact"], logger = silentLogger) {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const { bench, cluster } = await foundService(etcdApp, { parties: [partyOf("alice", ["k"], rights)] });
  const etcd = await serve(bench, cluster.id, { retention, logger });
  const bounds = [];
  for (let step = 1; step <= 40; step++) {
    await etcd.put("k", "v");
    await vi.advanceTimersByTimeAsync(360_000);
    if (step % 10 === 0) bounds.push(etcd.meta().compactRevision);
  }
  return bounds;
}

test("a retention of two hours compacts once an hour, up to the revision of two hours before", async () => {
  expect(await boundsByHour({ ms: 7_200_000 })).toEqual([-1, -1, 2, 12]);
});

test("a retention of 15 revisions keeps that many", async () => {
  expect(await boundsByHour({ revisions: 15 })).toEqual([-1, 6, 16, 26]);
});

test("a party without the right to compact gains nothing by the option, and is warned", async () => {
  const warn = vi.fn();
  expect(await boundsByHour({ revisions: 1 }, [], { ...silentLogger, warn })).toEqual([-1, -1, -1, -1]);
  expect(warn).toHaveBeenCalledWith({ code: "PERMISSION_DENIED" }, expect.any(String));
});

test("a watch from the revision of a compaction gets the deletion of that revision", async () => {
  const etcd = await serve(await newBench());
  await etcd.put("k", "v");
  await etcd.KV.DeleteRange({ ...rangeRequest("k", ""), prev_kv: false }, callOf());
  await etcd.compact(3);
  await etcd.advance(2_000);
  const watch = etcd.watch();
  await watch.create("k", "", { start_revision: 3 });
  await eventually(() => expect(watch.events()).toMatchObject([{ type: "DELETE", kv: { mod_revision: 3 } }]));
});

async function filled(count: number) {
  const etcd = await serve(await newBench());
  await etcd.fill("k", count);
  /** With `isFull`, the socket takes one chunk, and more only after `drain`. */
  function stream(options = {}, isFull = false) {
    const chunks: RangeResponse[] = [];
    let onDrain: () => void;
    const ended = new Promise((end) =>
      etcd.KV.RangeStream(rangeRequest("k", "l", options), callOf(), {
        send: ({ range_response }) => chunks.push(range_response!) > 1 || !isFull,
        onDrain: (listener) => void (onDrain = listener),
        end,
      }),
    );
    return {
      chunks,
      ended,
      drain: () => onDrain(),
      merged: () => ({ ...chunks.at(-1), kvs: chunks.flatMap(({ kvs = [] }) => kvs) }),
    };
  }
  return { etcd, stream };
}

test("a long read of the current revision outlasts a compaction", async () => {
  const { etcd } = await filled(0);
  for (let index = 0; index < 80; index++) await etcd.put(`k${index}`, "x".repeat(100_000));
  const reading = etcd.range("k", "l");
  await nextTurn();
  await etcd.compact((await etcd.put("k9", "new")).header!.revision!);
  await etcd.advance(2_000);
  expect(etcd.meta().sweptRevision).toBe(82);
  expect((await reading).kvs?.map(({ version }) => version)).toEqual(Array(80).fill(1));
});

test("the chunks of RangeStream add up to the answer of Range, and only the last has a header", async () => {
  const { etcd, stream } = await filled(120);
  for (const options of [
    {},
    { limit: 30 },
    { limit: 120 },
    { revision: 2 },
    { revision: 1 },
    { keys_only: true },
    { count_only: true },
  ]) {
    const { chunks, ended, merged } = stream(options);
    expect(await ended).toBeUndefined();
    expect({ more: false, ...merged() }).toEqual(await etcd.range("k", "l", options));
    expect(chunks.filter(({ header }) => header)).toHaveLength(1);
  }
  for (const options of [{ sort_order: "DESCEND" }, { min_mod_revision: 1 }])
    expect(await stream(options).ended).toMatchObject({ code: 12 });
});

test("RangeStream waits for a slow client, and shows its first revision for as long as that is held", async () => {
  const { etcd, stream } = await filled(50);
  const before = await etcd.range("k", "l");
  const [slow, slower] = [stream({}, true), stream({}, true)];
  await eventually(() => expect([slow.chunks.length, slower.chunks.length]).toEqual([1, 1]));
  await etcd.put("k9", "new");
  await etcd.compact(3);
  await etcd.advance(2_000);
  slow.drain();
  await slow.ended;
  expect(slow.merged()).toEqual(before);
  etcd.mirror.held.clear();
  await etcd.advance(0);
  slower.drain();
  expect(await slower.ended).toMatchObject({ code: 11 });
  expect(slower.chunks).toHaveLength(1);
});
