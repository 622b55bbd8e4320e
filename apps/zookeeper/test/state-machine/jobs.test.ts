/** Tests that the end of a session takes effect at once, although a job removes its nodes later. */
import { expect, test } from "vitest";
import { foundService } from "../../../../test/support/services/parties.ts";
import { useTinySteps } from "../../../../test/support/services/tiny-steps.ts";
import { createZooKeeperApp } from "../../src/state-machine/app.ts";
import { backlog } from "../../src/state-machine/backlog.ts";
import { shownNode } from "../../src/state-machine/endings.ts";
import { nodeAt } from "../../src/state-machine/nodes.ts";
import { sessions } from "../../src/state-machine/sessions.ts";
import { ERROR } from "../../src/state-machine/vocabulary.ts";
import { metaOf } from "../../src/state-machine/work.ts";
import { create, newTree, remove } from "./tree.ts";

const ephemerals = (prefix: string, length: number) =>
  Array.from({ length }, (_, i) => create(prefix + i, { flags: 1 }));

test("only a write that needs many of the nodes gone waits for their job, which takes no zxid", async () => {
  useTinySteps(backlog, undefined, 1_000);
  const { bench, ...tree } = await newTree();
  const [ended, other] = [tree.open(), tree.open()];
  tree.write(ended, [create("/p"), ...ephemerals("/p/", 8)]);
  bench.apply({ type: "close", ...ended });
  expect(tree.errors(other, remove("/p/6"))).toEqual([ERROR.NO_NODE]);
  expect(tree.errors(other, create("/p/7"))).toEqual([ERROR.OK]);
  expect(() => tree.errors(other, remove("/p"))).toThrow(/still being removed/);
  const { zxid } = tree.meta();
  bench.advance(8_000);
  expect(tree.node("/p")).toMatchObject({ children: 1, pzxid: zxid });
  expect([tree.meta().zxid, tree.meta().endings]).toEqual([zxid, undefined]);
});

test("a party with 16 unfinished endings delays only its own large sessions", async () => {
  useTinySteps(backlog, undefined, 200);
  const { bench, ...tree } = await newTree();
  const all = Array.from({ length: 18 }, () => tree.open(4_000));
  for (const [index, own] of all.entries()) tree.write(own, ephemerals(`/${index}-`, index < 17 ? 5 : 4));
  const foreign = { session: "f".repeat(16), generation: 0 };
  bench.apply(
    { type: "open", ...foreign, passwordHash: new Uint8Array(32), timeoutMs: 4_500, sentAt: 0 },
    { as: "bob" },
  );
  tree.write(foreign, ephemerals("/foreign-", 5));
  bench.advance(7_000);
  expect([...all, foreign].filter(({ session }) => sessions.get(bench.store, session))).toEqual([all[16]]);
  bench.advance(20_000);
  expect(tree.meta()).toMatchObject({ sessions: 0, ephemerals: 0 });
});

test("a restore during the end of a session keeps its nodes gone at the same zxid", async () => {
  useTinySteps(backlog, undefined, 1_000);
  const { bench, cluster } = await foundService(createZooKeeperApp(), {});
  const shown = (path: string) => shownNode(bench.store, metaOf(bench.store), nodeAt(bench.store, path));
  const ended = { session: "f".repeat(16), generation: 0 };
  bench.apply({ type: "adopt", cluster: cluster.id });
  bench.apply({ type: "open", ...ended, passwordHash: new Uint8Array(32), timeoutMs: 4_000, sentAt: bench.time });
  bench.apply({ type: "write", ...ended, identities: [], writes: [create("/p"), ...ephemerals("/p/", 8)] });
  const { zxid } = bench.apply({ type: "close", ...ended });
  cluster.id = "cd".repeat(32);
  expect(bench.apply({ type: "adopt", cluster: cluster.id }).zxid).toBeGreaterThan(2 ** 32);
  expect(nodeAt(bench.store, "/p/7")).toBeDefined();
  expect([shown("/p/7"), shown("/p")?.pzxid]).toEqual([undefined, zxid]);
  bench.advance(10_000);
  expect(nodeAt(bench.store, "/p")).toMatchObject({ children: 0, pzxid: zxid });
});

test("a job of version 2 finishes after the switch to version 3", async () => {
  const { bench, ...tree } = await newTree({}, 2);
  const ended = tree.open();
  tree.write(ended, ephemerals("/", 140));
  bench.apply({ type: "close", ...ended });
  bench.upgrade();
  expect(tree.meta().ephemerals).toBe(12);
  bench.advance(0);
  expect(tree.meta().ephemerals).toBe(0);
});

test.each([
  [20_000, 2],
  [20_000, 3],
  [200_000, 3],
])("deleting nodes of %i bytes from version %i costs so little that 1,000 fit the budget", async (size, version) => {
  const { bench, ...tree } = await newTree({}, version);
  const session = tree.open();
  const paths = Array.from({ length: 20 }, (_, i) => `/${i}`);
  const data = new Uint8Array(size).fill(7);
  for (const path of paths) tree.write(session, [create(path, { data })]);
  if (version < 3) bench.upgrade();
  bench.advance(1_000);
  expect(Buffer.compare(tree.data("/9")!, data)).toBe(0);
  expect(tree.errors(session, { type: "multi", parts: paths.map(remove) })).toEqual([ERROR.OK]);
  expect(bench.work / paths.length).toBeLessThan(200);
  bench.advance(0);
  expect([...tree.keys("chunk/"), ...tree.keys("discarded/")]).toEqual([]);
});

test("the job that removes discarded data spares that of a new node with the same path", async () => {
  const { bench, ...tree } = await newTree();
  const session = tree.open();
  const data = new Uint8Array(70_000).fill(7);
  tree.write(session, [create("/a", { data: new Uint8Array(200_000) })]);
  tree.write(session, [remove("/a"), create("/a", { data })]);
  expect(tree.keys("chunk/")).toHaveLength(4);
  bench.advance(0);
  expect(tree.keys("chunk/")).toHaveLength(2);
  expect(Buffer.compare(tree.data("/a")!, data)).toBe(0);
});
