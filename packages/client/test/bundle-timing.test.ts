/** A client gathers the operations of a turn, and holds a small bundle back while others are unanswered. */
import { expect, onTestFinished, test, vi } from "vitest";
import { HOLD_MS_MAX } from "../src/submit/bundle-timing.ts";
import { systemTimers } from "../src/support/timers.ts";
import type { FakeCluster } from "./support/fake-cluster.ts";
import { FakeTimers, turn } from "./support/fake-timers.ts";
import { open, type Opened } from "./support/open.ts";

const sizes = (cluster: FakeCluster): number[] => cluster.bundles().map(({ operations }) => operations.length);

/** Opens a client that has one unanswered operation, and one that it holds back. No time has passed. */
async function openHolding(): Promise<Opened & { submit: (operation: unknown) => void; settled: Promise<unknown> }> {
  const timers = Object.assign(new FakeTimers(), { afterTurn: (run: () => void) => void setImmediate(run) });
  const { cluster, client } = await open({ parameters: { bundleBytesMax: 8_192 } }, { timers });
  cluster.holding = true;
  const first = client.submit(1);
  await turn();
  const settled = Promise.allSettled([first, client.submit(2)]);
  await turn();
  expect(sizes(cluster)).toEqual([1]);
  return { cluster, client, timers, settled, submit: (operation) => void client.submit(operation) };
}

test("operations from separate callbacks of one turn share a bundle", async () => {
  const { cluster, client } = await open({}, { timers: systemTimers });
  await Promise.all([1, 2, 3].map((n) => turn().then(() => client.submit(n))));
  expect(sizes(cluster)).toEqual([3]);
  await client.close();
});

test("a held bundle leaves as soon as the others are answered", async () => {
  const { cluster, settled } = await openHolding();
  cluster.release();
  await settled;
  expect(sizes(cluster)).toEqual([1, 1]);
});

test("later operations join a held bundle without prolonging its wait, and the next bundle is held again", async () => {
  const { cluster, timers, submit } = await openHolding();
  await timers.advance(HOLD_MS_MAX - 1);
  submit(3);
  await timers.advance(1);
  submit(4);
  await turn();
  expect(sizes(cluster)).toEqual([1, 2]);
});

test("a bundle with many operations or many bytes is not held", async () => {
  const { cluster, submit } = await openHolding();
  for (let i = 0; i < 31; i++) submit(i);
  await turn();
  submit(new Uint8Array(5_000));
  await turn();
  expect(sizes(cluster)).toEqual([1, 32, 1]);
});

test("closing rejects a held operation and leaves no timer", async () => {
  const { client, timers, settled } = await openHolding();
  await client.close();
  expect(await settled).toMatchObject([{ status: "rejected" }, { reason: { code: "CLOSED" } }]);
  expect(timers.pending).toBe(0);
});

test("a program that fakes the global timers can still submit", async () => {
  const { client } = await open({}, { timers: systemTimers });
  onTestFinished(async () => {
    vi.useRealTimers();
    await client.close();
  });
  vi.useFakeTimers();
  expect(await client.submit(1)).toMatchObject({ result: 1 });
});
