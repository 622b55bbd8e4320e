/** Tests how sessions end, and what then happens to their locks. */
import { expect, test } from "vitest";
import { checkOf } from "../../src/state-machine/catalog-records.ts";
import { storedSession, sessions } from "../../src/state-machine/session-records.ts";
import { checkNamed, newBench, nodeNamed } from "./bench.ts";

test("a session lives for twice its TTL after each renewal", async () => {
  const { bench, session } = await newBench({}, true);
  const id = session({ ttlMs: 10_000 });
  bench.advance(19_000);
  expect(bench.apply({ type: "renew", sessions: [id, "other"], sentAt: bench.time })).toEqual([true, false]);
  bench.advance(19_900);
  expect(storedSession(bench.store, id)).toBeDefined();
  bench.advance(700);
  expect(storedSession(bench.store, id)).toBeUndefined();
});

test("a session and its node last although the primary dates their renewals back by 50 seconds", async () => {
  const { bench, session } = await newBench();
  bench.upgrade();
  const sentAt = bench.time + 50_000;
  bench.apply({ type: "join", node: nodeNamed("n1"), sentAt });
  const id = session({ ttlMs: 10_000, nodeChecks: ["serfHealth"] });
  bench.apply({ type: "renew", sessions: [id], sentAt });
  bench.advance(59_999);
  expect(storedSession(bench.store, id)).toBeDefined();
  bench.advance(501);
  expect(storedSession(bench.store, id)).toBeUndefined();
});

test("an outage of the cluster ends neither a session, a node nor a lock delay", async () => {
  const { bench, session, write } = await newBench();
  bench.apply({ type: "join", node: nodeNamed("n1"), sentAt: bench.time });
  const [holder, next] = [session({ lockDelayNs: 15e9 }), session({ ttlMs: 10_000, nodeChecks: ["serfHealth"] })];
  write("lock", "lock", { session: holder });
  bench.apply({ type: "destroy-session", id: holder });
  bench.outage(3_600_000);
  bench.advance(5_000);
  expect(checkOf(bench.store, "n1", "serfHealth")?.spec.status).toBe("passing");
  expect(write("lock", "lock", { session: next })).toBe(false);
});

test.each(["release", "delete"] as const)("nobody acquires a key within the lock delay after %s", async (behavior) => {
  const { bench, session, write, entry } = await newBench({}, true);
  const [holder, next] = [session({ behavior, lockDelayNs: 15e9 }), session()];
  for (const key of ["kept", "returned"]) write("lock", key, { session: holder });
  write("unlock", "returned", { session: holder });
  bench.apply({ type: "destroy-session", id: holder });
  expect(entry("kept")?.holder).toBe(behavior === "release" ? null : undefined);
  expect(write("lock", "returned", { session: next })).toBe(true);
  bench.advance(14_999);
  expect(write("lock", "kept", { session: next })).toBe(false);
  bench.advance(1);
  expect(write("lock", "kept", { session: next })).toBe(true);
  expect(bench.store.keys({ prefix: "lock-delay/" })).toEqual([]);
});

test("a lock delay above a minute counts as a minute", async () => {
  const { bench, session, write } = await newBench();
  const holder = session({ lockDelayNs: 3_600e9 });
  write("lock", "lock", { session: holder });
  bench.apply({ type: "destroy-session", id: holder });
  bench.advance(60_000);
  expect(write("lock", "lock", { session: session() })).toBe(true);
});

test("a node without heartbeats turns critical, and only the sessions that are tied to it end", async () => {
  const { bench, session } = await newBench({}, true);
  const heartbeat = () => bench.apply({ type: "heartbeat", node: "n1", sentAt: bench.time });
  bench.apply({ type: "join", node: nodeNamed("n1"), sentAt: bench.time });
  const [tied, free] = [session({ nodeChecks: ["serfHealth"] }), session()];
  bench.advance(9_000);
  expect(heartbeat()).toBe(true);
  bench.advance(9_900);
  expect(storedSession(bench.store, tied)).toBeDefined();
  bench.advance(700);
  expect(checkOf(bench.store, "n1", "serfHealth")?.spec.status).toBe("critical");
  expect(sessions.all(bench.store).map(({ id }) => id)).toEqual([free]);
  expect(heartbeat()).toBe(false);
});

test("the keys of a large session are freed over several slots, and none is acquired early", async () => {
  const { bench, session, write, fill, entry } = await newBench();
  const [holder, next] = [session({ behavior: "delete", lockDelayNs: 1e9 }), session()];
  fill("k/", 700, "lock", { session: holder });
  bench.apply({ type: "destroy-session", id: holder });
  expect(entry("k/99")?.holder?.session).toBe(holder);
  expect(write("lock", "k/99", { session: next })).toBe(false);
  bench.advance(0);
  expect(bench.store.keys({ prefix: "kv/" })).toEqual([]);
  expect(write("lock", "k/99", { session: next })).toBe(false);
  bench.advance(1_000);
  expect(bench.store.keys({ prefix: "l" })).toEqual(["lease-clock"]);
});

test("a check that fails ends its many sessions, but none that begins after it has recovered", async () => {
  const { bench, session } = await newBench();
  const set = (status: "passing" | "critical") =>
    bench.apply({ type: "report", node: "n1", check: "disk", status, output: "" });
  bench.apply({
    type: "register",
    node: nodeNamed("n1"),
    keepsNode: true,
    service: null,
    checks: [checkNamed("disk")],
  });
  for (let i = 0; i < 700; i++) session({ checks: ["disk"] });
  set("critical");
  set("passing");
  const late = session({ checks: ["disk"] });
  expect(sessions.all(bench.store).length).toBeGreaterThan(1);
  bench.advance(0);
  expect(sessions.all(bench.store).map(({ id }) => id)).toEqual([late]);
});
