/** Tests sessions against the agreed time, and what becomes of their ephemeral nodes. */
import { expect, test } from "vitest";
import { SESSION_GRACE_MS } from "../../src/state-machine/sessions.ts";
import { create, newTree, remove } from "./tree.ts";

const GONE = expect.objectContaining({ code: "SESSION_GONE" });
const ephemerals = (prefix: string, length: number) =>
  Array.from({ length }, (_, index) => create(prefix + index, { flags: 1 }));

test("a session expires with its nodes once its timeout and grace have passed since the last renewal", async () => {
  const { bench, ...tree } = await newTree();
  const own = tree.open(4_000);
  tree.write(own, [create("/lock", { flags: 1 }), create("/kept")]);
  bench.advance(3_000);
  const renew = () => bench.apply({ type: "renew", ids: [own.session], sentAt: bench.time }).lifetimes;
  expect(renew()).toEqual([4_000 + SESSION_GRACE_MS]);
  bench.advance(3_999 + SESSION_GRACE_MS);
  expect(tree.node("/lock")?.owner).toBe(own.session);
  tree.takeNotes();
  bench.advance(1);
  expect(tree.takeNotes().map(({ type }) => type)).toEqual(["expired", "change", "change", "cleaned"]);
  expect([tree.node("/lock"), tree.node("/kept")?.path]).toEqual([undefined, "/kept"]);
  expect(renew()).toEqual([0]);
  expect(bench.apply({ type: "resume", session: own.session, sentAt: bench.time }).generation).toBeUndefined();
  expect(() => tree.write(own, [create("/late")])).toThrow(GONE);
  expect([...tree.keys("lease"), ...tree.keys("session")]).toEqual(["lease-clock"]);
});

test("an outage of an hour costs a session one second", async () => {
  const { bench, ...tree } = await newTree();
  tree.open(4_000);
  bench.outage(3_600_000);
  bench.advance(2_999 + SESSION_GRACE_MS);
  expect(tree.meta().sessions).toBe(1);
  bench.advance(1);
  expect(tree.meta().sessions).toBe(0);
});

test("a session lasts its whole timeout although the primary dates its renewal back by 50 seconds", async () => {
  const { bench, ...tree } = await newTree();
  bench.apply({ type: "renew", ids: [tree.open(4_000).session], sentAt: bench.time + 50_000 });
  bench.advance(53_999 + SESSION_GRACE_MS);
  expect(tree.meta().sessions).toBe(1);
  bench.advance(1);
  expect(tree.meta().sessions).toBe(0);
});

test("after a reconnect, the earlier connection can neither write nor close the session", async () => {
  const { bench, ...tree } = await newTree();
  const old = tree.open();
  const { generation = 0 } = bench.apply({ type: "resume", session: old.session, sentAt: bench.time });
  const { zxid } = tree.meta();
  expect(() => tree.write(old, [create("/stale")])).toThrow(GONE);
  expect(() => bench.apply({ type: "close", ...old })).toThrow(GONE);
  expect(tree.meta()).toMatchObject({ zxid, sessions: 1 });
  expect(tree.errors({ ...old, generation }, create("/stale"))).toEqual([0]);
});

test("nobody can open a session under the id of another", async () => {
  const { bench, open } = await newTree();
  const second = { passwordHash: new Uint8Array(32).fill(1), timeoutMs: 4_000, sentAt: 0 };
  expect(() => bench.apply({ type: "open", session: open().session, ...second })).toThrow("has this id already");
});

test("a node that another session has created again outlives its first owner", async () => {
  const { bench, ...tree } = await newTree();
  const [first, second] = [tree.open(), tree.open()];
  tree.write(first, ephemerals("/e", 200));
  bench.apply({ type: "close", ...first });
  // The clean-up takes the names in order, so this node is among its last.
  expect(tree.node("/e99")?.owner).toBe(first.session);
  tree.write(second, [remove("/e99"), create("/e99", { flags: 1 })]);
  bench.advance(0);
  expect(tree.meta().ephemerals).toBe(1);
  expect(tree.node("/e99")?.owner).toBe(second.session);
});

test("under version 2, many ephemeral nodes go in steps, which do not hold up another session", async () => {
  const { bench, ...tree } = await newTree({}, 2);
  const { bytes } = tree.meta();
  const [large, small] = [tree.open(), tree.open()];
  tree.write(large, ephemerals("/many-", 500));
  tree.write(small, ephemerals("/lock-", 2));
  bench.apply({ type: "close", ...large });
  expect(tree.meta().ephemerals).toBe(502 - 128);
  bench.apply({ type: "close", ...small });
  expect(tree.meta().ephemerals).toBeGreaterThan(200);
  expect([tree.node("/lock-0"), tree.node("/lock-1")]).toEqual([undefined, undefined]);
  bench.advance(0);
  const notes = tree.takeNotes();
  expect(notes.filter(({ type }) => type === "cleaned")).toMatchObject([
    { session: small.session },
    { session: large.session },
  ]);
  expect(notes.at(-1)).toMatchObject({ type: "cleaned", zxid: tree.meta().zxid });
  expect(tree.meta()).toMatchObject({ ephemerals: 0, nodes: 4, bytes });
  expect([...tree.keys("jobs/"), ...tree.keys("lease-key/")]).toEqual([]);
});

test("150 sessions that expire together all end", async () => {
  const { bench, ...tree } = await newTree();
  for (let index = 0; index < 150; index++) tree.write(tree.open(4_000), ephemerals(`/${index}-`, 2));
  bench.advance(4_000 + SESSION_GRACE_MS);
  expect(tree.meta()).toMatchObject({ sessions: 0, ephemerals: 0, nodes: 4 });
});

test("under version 1, a restore raises the zxid once, and no session of the backup can be resumed", async () => {
  const { bench, ...tree } = await newTree({}, 1);
  bench.apply({ type: "adopt", cluster: "first" });
  const own = tree.open(4_000);
  tree.write(own, [create("/lock", { flags: 1 })]);
  expect(bench.apply({ type: "adopt", cluster: "first" }).zxid).toBe(2);
  const { zxid } = bench.apply({ type: "adopt", cluster: "restored" });
  expect(zxid).toBeGreaterThan(2 ** 32);
  expect(bench.apply({ type: "adopt", cluster: "restored" }).zxid).toBe(zxid);
  expect(bench.apply({ type: "resume", session: own.session, sentAt: bench.time }).generation).toBeUndefined();
  bench.advance(4_000 + SESSION_GRACE_MS);
  expect(tree.write(tree.open(), [create("/lock")])[0]?.stat?.czxid).toBe(zxid + 3);
});
