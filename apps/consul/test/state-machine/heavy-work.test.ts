/** Tests that timers go on and stay within the budget of work, whatever clients have stored. */
import type { OperationContext } from "narses";
import { createTestBench, testKey } from "narses/testing";
import { expect, test } from "vitest";
import { createConsulApp, type ConsulApp } from "../../src/state-machine/app.ts";
import { checkOf } from "../../src/state-machine/catalog-records.ts";
import type { Operation, Registration } from "../../src/state-machine/operations.ts";
import { storedSession } from "../../src/state-machine/session-records.ts";
import { indexOfTopic, TOPIC } from "../../src/state-machine/topics.ts";
import { checkNamed, helpersOf, nodeNamed, serviceNamed, stepOf } from "./bench.ts";

const WORK_MAX = 250_000;
const LARGE = new Uint8Array(250_000);

async function start({ app = createConsulApp(), version = 3, quotaBytes = 2 ** 31 } = {}) {
  const genesis = { manager: testKey("admin"), quotaBytes };
  const bench = await createTestBench(app, { genesis, version, guard: false, workMax: WORK_MAX });
  const register = (node: string, more: Partial<Registration> = {}) =>
    bench.apply({ type: "register", node: nodeNamed(node), keepsNode: true, service: null, checks: [], ...more });
  const join = (node: string) => bench.apply({ type: "join", node: nodeNamed(node), sentAt: bench.time });
  register("n1");
  return { ...helpersOf(bench), register, join };
}

/** Returns a state machine whose timers exceed the budget whenever they read one of these keys. */
function failingOn(keys: ReadonlySet<string>): ConsulApp {
  const app = createConsulApp();
  const apply = (operation: Operation, context: OperationContext) => {
    const { store: real, timer, charge } = context;
    const store: typeof real = {
      get(key) {
        if (timer !== undefined && keys.has(key)) charge?.(WORK_MAX);
        return real.get(key);
      },
      keys: (range) => real.keys(range),
      range: (range) => real.range(range),
      put: (key, value) => real.put(key, value),
      delete: (key) => real.delete(key),
    };
    return app.apply(operation, { ...context, store });
  };
  return { ...app, apply };
}

test.each([2, 3])(
  "under version %i, a session whose expiry fails holds up no other, and ends later",
  async (version) => {
    const bad = new Set<string>();
    const { bench, session } = await start({ app: failingOn(bad), version });
    const ids = Array.from({ length: 5 }, () => session({ ttlMs: 5_000 }));
    const living = () => ids.filter((id) => storedSession(bench.store, id) !== undefined);
    bad.add(`session/${ids[2]}`);
    bench.advance(14_000);
    expect(living()).toEqual([ids[2]]);
    bad.clear();
    bench.advance(61_000);
    expect(living()).toEqual([]);
    expect(bench.store.keys({ prefix: "timer/" })).toEqual([]);
  },
);

test("under version 2, a job or sweep that fails moves behind the others", async () => {
  const { bench, session, fill, write, entry } = await start({
    app: failingOn(new Set(["kv/a/99", "kv/c/99"])),
    version: 2,
  });
  for (const prefix of ["a/", "b/"]) {
    const id = session();
    fill(prefix, 130, "lock", { session: id });
    bench.apply({ type: "destroy-session", id });
  }
  for (const prefix of ["c/", "d/"]) {
    fill(prefix, 130);
    write("delete-tree", prefix);
  }
  bench.advance(3_000);
  expect([entry("a/99")?.holder, entry("b/99")?.holder]).toEqual([expect.anything(), null]);
  expect([entry("c/99"), bench.store.keys({ from: "kv/c", to: "kv/e" })]).toEqual([undefined, ["kv/c/99"]]);
});

test.each([
  ["bob", 1_000],
  ["carol", 2_000],
  ["dave", 3_000],
])("many sessions whose expiry fails do not keep the turn from %s, who is due %i ms later", async (as, lagMs) => {
  const bad = new Set<string>();
  const { bench, session } = await start({ app: failingOn(bad) });
  for (let i = 0; i < 20; i++) bad.add(`session/${session({ ttlMs: 5_000 })}`);
  bench.apply({ type: "join", node: nodeNamed("other"), sentAt: bench.time + lagMs }, { as });
  bench.advance(15_000 + lagMs);
  expect(checkOf(bench.store, "other", "serfHealth")?.spec.status).toBe("critical");
});

test("a job that fails holds up no other, and finishes once the cause is gone", async () => {
  const bad = new Set(["kv/a/99"]);
  const { bench, fill, write } = await start({ app: failingOn(bad) });
  for (const prefix of ["a/", "b/"]) {
    fill(prefix, 140);
    write("delete-tree", prefix);
  }
  bench.advance(3_000);
  expect(bench.store.keys({ prefix: "kv/" })).toEqual(["kv/a/99"]);
  bad.clear();
  bench.advance(61_000);
  expect(bench.store.keys({ prefix: "kv/" })).toEqual([]);
});

test("the upgrade to version 2 revives a lease timer that has died", async () => {
  const { bench, session, register, join, write } = await start({ version: 1 });
  join("host");
  bench.apply({ type: "deregister", node: "host", service: "", check: "serfHealth" });
  register("host", { checks: Array.from({ length: 32 }, (_, i) => checkNamed(`c${i}`)) });
  const id = session({ ttlMs: 10_000 });
  bench.advance(60_000);
  expect(storedSession(bench.store, id)).toBeDefined();
  bench.upgrade();
  write("set", "any");
  bench.advance(15_000);
  expect(storedSession(bench.store, id)).toBeUndefined();
});

test.each([
  [1, "loses"],
  [2, "runs"],
])("version %i %s a job that another job adds", async (version) => {
  const { bench, session, fill, entry } = await start({ version });
  for (let i = 0; i < 2; i++) fill(`${i}/`, 130, "lock", { session: session() });
  bench.apply({ type: "deregister", node: "n1", service: "", check: "" });
  bench.advance(0);
  expect(entry("1/99")?.holder === null).toBe(version === 2);
});

test("the death of a host with large services and large locked values stays well within the budget", async () => {
  const { bench, view, session, register, join, write, entry } = await start();
  join("n1");
  const tags = Array<string>(15_000).fill("");
  for (let i = 10; i < 50; i++) register("n1", { service: { ...serviceNamed(`s${i}`), tags } });
  const id = session({ nodeChecks: ["serfHealth"] });
  for (let i = 10; i < 50; i++) write("lock", `k${i}`, { session: id, value: LARGE });
  const before = view().meta.index;
  bench.advance(11_000);
  expect([checkOf(bench.store, "n1", "serfHealth")?.spec.status, entry("k49")?.holder]).toEqual(["critical", null]);
  expect(indexOfTopic(view(), TOPIC.service("s49"))).toBeGreaterThan(before);
  expect(bench.work).toBeLessThan(WORK_MAX / 2);
});

test("a mirror that collects the results of a transaction does the same work as a replica", async () => {
  const keys: unknown[] = [];
  const mirror = createConsulApp();
  mirror.listen({ onChange: () => undefined, collectorFor: () => (result) => void keys.push(result?.[0].key) });
  const used: number[] = [];
  for (const app of [mirror, createConsulApp()]) {
    const { bench } = await start({ app });
    bench.apply({ type: "txn", ticket: "", steps: [stepOf("set", "k"), stepOf("get-tree", "")] });
    used.push(bench.work ?? Infinity);
  }
  expect([keys, used[0]]).toEqual([["k", "k"], used[1]]);
});

test("locks, new nodes and the outputs of checks can pass the quota only by the reserve", async () => {
  const { bench, view, session, fill, write, join } = await start({ quotaBytes: 10_000 });
  join("n1");
  const id = session();
  fill("k", 69, "lock", { session: id });
  for (let i = 0; i < 67; i++) write("lock", `k${i}`, { session: id, value: LARGE });
  write("lock", "k67", { session: id, value: new Uint8Array(10_000 + 2 ** 24 - view().meta.bytes) });
  for (const verb of ["lock", "unlock"] as const)
    expect(() => write(verb, "k68", { session: id, value: LARGE })).toThrow(/used its quota/);
  expect(() => join("new")).toThrow(/used its quota/);
  expect([write("unlock", "k68", { session: id }), join("n1")]).toEqual([true, true]);
  bench.apply({ type: "report", node: "n1", check: "serfHealth", status: "warning", output: "x".repeat(4_000) });
  expect(checkOf(bench.store, "n1", "serfHealth")?.spec).toMatchObject({ status: "warning", output: "" });
});

test("version 1 still fails a get of a missing key, whatever else its step holds", async () => {
  const { write } = await start({ version: 1 });
  expect([true, "other"].map((orEmpty) => write("get", "missing", { orEmpty }))).toEqual([false, false]);
});
