/** The bench and the simulation of an application follow the rules of the cluster that `init` creates. */
import { defineStateMachine, todaysSwitches } from "@narses/core";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { Random } from "../src/base/random.ts";
import { policyId } from "../src/coverage/catalogue.ts";
import { assertSimulation, createTestBench, planRun, simulate, simulateEngine, type AppOptions } from "../src/index.ts";
import { drawNextParameters } from "../src/options.ts";

const app = defineStateMachine({
  apply({ keys = 0, units = 0, later }: { keys?: number; units?: number; later?: number }, context) {
    const { store, charge, schedule, cancel, emit, time } = context;
    const count = Number(store.get("count") ?? 0) + 1;
    store.put("count", count);
    for (let i = 0; i < keys; i++) store.put(`key/${i}`, i);
    emit(store.range({ limit: 2 }));
    store.delete("key/0");
    cancel("none");
    if (later !== undefined) for (const id of ["a", "b"]) schedule(id + count, time + 1, { units: later });
    charge?.(units);
    return count;
  },
});
const SHORT = { seed: 1, n: 1, clients: 3, faults: "none", changes: 0, chaosMs: 1_000 } as const;

function warnings() {
  const seen: unknown[][] = [];
  // The first bench of a process also warns that its application has no rules file.
  const warn = vi.spyOn(process, "emitWarning").mockImplementation((text) => {
    if (!String(text).includes("no rules file")) seen.push([text]);
  });
  onTestFinished(() => warn.mockRestore());
  return seen;
}

describe("a bench", () => {
  test("refuses 6,000 keys, as a new cluster does", async () => {
    const bench = await createTestBench(app, { guard: false });
    expect(() => bench.apply({ keys: 6_000 })).toThrow(expect.objectContaining({ code: "WORK_EXCEEDED" }));
    expect(bench.apply({ keys: 5 })).toBe(1);
  });

  test("executes expensive calls if the test turns the budget off", async () => {
    const bench = await createTestBench(app, { workMax: 0 });
    expect([bench.apply({ units: 300_000 }), bench.apply({ units: 300_000 })]).toEqual([1, 2]);
  });
});

describe("a simulation", () => {
  const expensive = (random: Pick<Random, "pick">) => ({ units: random.pick([1, 150_000, 300_000]) });

  test.each([{}, { profile: "current" }] as const)(
    "with %j counts refused operations, and accepts deferred ones",
    async (options) => {
      const run = await simulate(app, { ...SHORT, ...options, operation: expensive, traceLines: 10_000 });
      expect(run.detail).toBeUndefined();
      expect(Object.keys(run.results).sort()).toEqual(["WORK_EXCEEDED", "ok"]);
      expect(run.trace.join()).toContain(":deferred");
    },
  );

  test("of the built-in counter has the switches of a new cluster, and refuses the name of other rules", () => {
    expect(planRun({ seed: 1 }).parameters).toMatchObject(todaysSwitches());
    expect(planRun({ seed: 1, profile: "current" })).toEqual(planRun({ seed: 1 }));
    expect(() => planRun({ seed: 1, profile: "0.3" as "current" })).toThrow(/pass `parameters`/);
  });

  test("agrees with the replicas on the last unit of a budget", async () => {
    const bench = await createTestBench(app);
    bench.apply({ keys: 2 });
    bench.apply({ keys: 2, later: 1, units: 200_000 });
    const fitting = 450_000 - bench.work;
    const operation: AppOptions["operation"] = (random) =>
      random.chance(0.2) ? { keys: 2 } : { keys: 2, later: 1, units: fitting + random.int(0, 1) };
    const run = await simulate(app, { ...SHORT, operation });
    expect(run.detail).toBeUndefined();
    expect(run.results["WORK_EXCEEDED"]).toBeGreaterThan(3);
  });

  test("follows timers that exceed the budget or must wait for a later block", async () => {
    const operation: AppOptions["operation"] = (random) => ({ later: random.pick([1, 100_000, 300_000]) });
    expect((await simulate(app, { ...SHORT, operation })).detail).toBeUndefined();
  });

  test("in an assertion reports the operations that the budget has refused", async () => {
    const seen = warnings();
    const options = { ...SHORT, seeds: 1 } as const;
    await assertSimulation(app, { ...options, operation: expensive });
    expect(seen).toEqual([[expect.stringContaining("WORK_EXCEEDED")]]);
    await expect(assertSimulation(app, { ...options, operation: () => ({ units: 300_000 }) })).rejects.toThrow(
      /workMax/,
    );
  });

  test.each([undefined, "raft"] as const)("with the engine %s keeps its switches in later epochs", (engine) => {
    const plan = planRun({ seed: 1, ...(engine && { engine }) });
    expect(drawNextParameters(new Random("next"), plan.parameters, plan)).toMatchObject(todaysSwitches(engine));
  });

  test.each([true, false])("with compactViewChange %s survives the messages of the other mode", (compactViewChange) => {
    const options = {
      parameters: { compactViewChange },
      n: 4,
      faults: "network",
      byzantine: 1,
      policies: ["other-mode"],
      chaosMs: 1_500,
    } as const;
    const runs = [1, 2, 3].map((seed) => simulateEngine({ seed, ...options }));
    expect(runs.map(({ detail }) => detail)).toEqual([undefined, undefined, undefined]);
    expect(runs.some(({ coverage }) => (coverage[policyId("other-mode")] ?? 0) > 0)).toBe(true);
  });
});
