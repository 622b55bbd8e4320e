/** Tests that the end of sessions takes effect at once, although jobs store it later. */
import { describe, expect, test } from "vitest";
import { foundService } from "../../../../test/support/services/parties.ts";
import { useTinySteps } from "../../../../test/support/services/tiny-steps.ts";
import { createConsulApp } from "../../src/state-machine/app.ts";
import { backlog } from "../../src/state-machine/backlog.ts";
import { indexOfAbsence } from "../../src/state-machine/entries.ts";
import { sessionOf } from "../../src/state-machine/session-records.ts";
import { helpersOf, newBench, nodeNamed } from "./bench.ts";

describe.each(["destroy-session", "deregister"] as const)("after %s", (type) => {
  /** The session has held the keys k/0 to k/9, with a lock delay of 15 seconds. A job takes four for each step. */
  async function ended(behavior: "release" | "delete") {
    useTinySteps(backlog, undefined, 4_000);
    const consul = await newBench({}, true);
    const { bench, session, fill, view } = consul;
    bench.upgrade();
    bench.apply({ type: "register", node: nodeNamed("n2"), keepsNode: false, service: null, checks: [] });
    const other = { session: session({ node: "n2" }) };
    for (let earlier = 0; earlier < 4; earlier++) session();
    const id = session({ behavior, lockDelayNs: 15e9 });
    fill("k/", 10, "lock", { session: id });
    bench.apply(type === "deregister" ? { type, node: "n1", service: "", check: "" } : { type, id });
    return { ...consul, id, other, index: view().meta.index };
  }

  test("the keys are gone at one index, and a later write stays", async () => {
    const { bench, view, entry, write, id, index } = await ended("delete");
    const shown = () => [sessionOf(view(), id), entry("k/7"), indexOfAbsence(view(), "k/7")];
    expect(shown()).toEqual([undefined, undefined, index]);
    expect([write("check-session", "k/8", { session: id }), write("set", "k/9")]).toEqual([false, true]);
    expect(bench.store.get("kv/k/7")).toBeDefined();
    bench.advance(120_000);
    expect(shown()).toEqual([undefined, undefined, index]);
    expect(entry("k/9")).toMatchObject({ holder: null, createIndex: index + 1 });
    expect(view().meta.index).toBe(index + 1);
    const prefixes = ["kv/", "ending", "cut", "backlog", "lock-delay", "lease-key"];
    expect(prefixes.flatMap((prefix) => bench.store.keys({ prefix }))).toEqual(["kv/k/9"]);
  });

  test("the lock delay counts from the end, and outlasts a deletion of the prefix", async () => {
    const { bench, entry, write, other, index } = await ended("release");
    expect(entry("k/9")).toMatchObject({ holder: null, modifyIndex: index });
    bench.advance(5_000);
    write("delete-tree", "k/8");
    bench.advance(9_900);
    expect([write("lock", "k/8", other), write("lock", "k/9", other)]).toEqual([false, false]);
    bench.advance(200);
    expect([write("lock", "k/8", other), write("lock", "k/9", other)]).toEqual([true, true]);
  });
});

test("a restore during the end of a session keeps its index and a later write", async () => {
  useTinySteps(backlog, undefined, 1_000);
  const { bench, cluster } = await foundService(createConsulApp(), {});
  const { session, fill, view, entry, write } = helpersOf(bench);
  bench.apply({ type: "adopt", cluster: cluster.id });
  bench.apply({ type: "register", node: nodeNamed("n1"), keepsNode: false, service: null, checks: [] });
  const id = session({ behavior: "release" });
  fill("k/", 10, "lock", { session: id });
  bench.apply({ type: "destroy-session", id });
  const released = entry("k/8");
  expect(released).toMatchObject({ holder: null, modifyIndex: view().meta.index });
  cluster.id = "cd".repeat(32);
  bench.apply({ type: "adopt", cluster: cluster.id });
  write("set", "k/9");
  const written = entry("k/9");
  expect(written?.modifyIndex).toBeGreaterThan(2 ** 32);
  expect([entry("k/8"), bench.store.get("backlog")]).toEqual([released, expect.anything()]);
  bench.advance(30_000);
  expect([entry("k/8"), entry("k/9"), bench.store.get("backlog")]).toEqual([released, written, undefined]);
});

test("the jobs of version 2 finish after the switch to version 3", async () => {
  const { bench, session, fill, write, entry } = await newBench();
  bench.upgrade(2);
  fill("tree/", 200);
  for (const prefix of ["a/", "b/"]) fill(prefix, 130, "lock", { session: session({ behavior: "delete" }) });
  write("delete-tree", "tree/");
  bench.apply({ type: "deregister", node: "n1", service: "", check: "" });
  bench.upgrade(3);
  expect([entry("tree/99"), bench.store.get("kv/tree/99")]).toEqual([undefined, expect.anything()]);
  bench.advance(2_000);
  expect(["kv/", "session/", "jobs/"].flatMap((prefix) => bench.store.keys({ prefix }))).toEqual([]);
});
