/** Tests what a client sends while its answers are slow. */
import { describe, expect, it } from "vitest";
import { turn } from "./support/fake-timers.ts";
import { open, type Opened } from "./support/open.ts";

/** Submits an operation that is answered after `ms`, in a block of so many bundles. Returns its receivers. */
async function slowly({ cluster, timers, client }: Opened, ms: number, value = "x", bundles = 1) {
  const before = cluster.requests().length;
  cluster.holding = true;
  const answer = client.submit(value);
  await turn();
  await timers.advance(ms);
  cluster.order(Array.from({ length: bundles }, () => cluster.bundles().slice(-1)).flat());
  await answer;
  return cluster
    .requests()
    .slice(before)
    .map(({ to }) => to);
}

describe("the backups", () => {
  it("get a copy after 30 ms, however slow the earlier answers were", async () => {
    const opened = await open();
    for (let i = 0; i < 2; i++) await slowly(opened, 3_000);
    expect(await slowly(opened, 29)).toEqual([0]);
    expect(await slowly(opened, 30)).toEqual([0, 1, 2, 3]);
  });

  it("get one copy at once after a late answer, which proves the connection, and the next ten seconds later", async () => {
    const opened = await open();
    const isCopiedAtOnce = async () => (await slowly(opened, 1)).length > 1;
    expect(await isCopiedAtOnce()).toBe(false);
    await slowly(opened, 40);
    expect([await isCopiedAtOnce(), await isCopiedAtOnce()]).toEqual([true, false]);
    await slowly(opened, 40);
    expect(await isCopiedAtOnce()).toBe(false);
    await opened.timers.advance(9_990);
    await slowly(opened, 40);
    expect(await isCopiedAtOnce()).toBe(true);
  });

  it("get only a sample while many clients share each block, but one copy in each second", async () => {
    const opened = await open({}, { jitterSeed: 1 });
    let copies = 0;
    for (let i = 0; i < 20; i++) if ((await slowly(opened, 150, "x", 40)).length > 1) copies++;
    expect(copies).toBeGreaterThanOrEqual(3);
    expect(copies).toBeLessThanOrEqual(7);
  });

  it("get no copies with Raft, whose followers do not judge the leader", async () => {
    expect(await slowly(await open({ engine: "raft", n: 3, f: 0 }), 300)).toEqual([0]);
  });
});

it("a large bundle is not repeated while a slow link may still carry it", async () => {
  const large = "x".repeat(200_000);
  expect(await slowly(await open(), 1_900, large)).toHaveLength(4);
  expect(await slowly(await open(), 2_200, large)).toHaveLength(8);
});

it("with its first bundle, a new primary is sent those that only its predecessor has", async () => {
  const { cluster, client } = await open();
  cluster.holding = true;
  const first = client.submit("a");
  await turn();
  client.submit("b").catch(() => undefined);
  await turn();
  cluster.view = 1;
  cluster.order(cluster.bundles().slice(0, 1));
  await first;
  expect(cluster.requests()).toHaveLength(2);
  client.submit("c").catch(() => undefined);
  await turn();
  expect(cluster.requests().slice(2)).toMatchObject([{ to: 1, digest: cluster.bundles()[1]?.digest }, { to: 1 }]);
});

it.each([
  [{}, ["first", "fresh", "late"]],
  [{ order: "fifo" } as const, ["first", "late", "fresh"]],
])("with the options %j, an operation that is about to time out gives the order %j", async (given, order) => {
  const options = { ...given, limits: { bundlesInFlight: 1 } };
  const { cluster, timers, client } = await open({ parameters: { bundleOperationsMax: 1 } }, options);
  cluster.holding = true;
  const answers = [client.submit("first"), client.submit("late")];
  await turn();
  await timers.advance(25_000);
  answers.push(client.submit("fresh"));
  cluster.release();
  await Promise.all(answers);
  expect(cluster.executed).toEqual(order);
});

it("keeps operations that are about to time out in the queue while it waits for another answer", async () => {
  const options = { limits: { bundlesInFlight: 2 } };
  const { cluster, timers, client } = await open({ parameters: { bundleOperationsMax: 1 } }, options);
  cluster.holding = true;
  const answers = ["first", "second", "late", "later"].map((name) => client.submit(name));
  await turn();
  await timers.advance(25_000);
  cluster.order(cluster.bundles().slice(0, 1));
  await answers[0];
  await turn();
  expect(client.status()).toMatchObject({ bundlesInFlight: 1, queuedOperations: 2 });
  cluster.release();
  await Promise.all(answers);
  expect(cluster.executed.slice(-2)).toEqual(["late", "later"]);
});
