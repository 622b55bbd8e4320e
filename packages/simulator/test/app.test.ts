/** Tests simulating a user's application. It runs in whole replicas, and the simulator must catch its mistakes. */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, test, vi } from "vitest";
import type { StateMachine } from "@narses/core";
import * as counter from "../examples/counter.ts";
import * as broken from "../examples/not-deterministic.ts";
import { stateMachineOf } from "@narses/rules/sources";
import { simulate } from "../src/index.ts";

const bin = fileURLToPath(new URL("../bin/narses-sim.js", import.meta.url));
const example = (name: string): string => fileURLToPath(new URL(`../examples/${name}.ts`, import.meta.url));

describe("simulate(app, options)", () => {
  test.each(["none", "byzantine", "all"] as const)(
    "a deterministic application is linearizable, including its rejections (%s)",
    async (faults) => {
      const result = await simulate(counter.app as StateMachine, {
        seed: 3,
        replicas: 4,
        faults,
        chaosMs: 500,
        operation: counter.operation,
      });
      expect([result.outcome, result.detail]).toEqual(["ok", undefined]);
      expect(result.plan.quorums.n).toBe(4);
      expect(result.accepted).toBeGreaterThan(3);
    },
  );

  test("asking for Byzantine faults gives at least one Byzantine replica, whatever the seed", async () => {
    for (const seed of [1, 42]) {
      const { plan, outcome } = await simulate(counter.app as StateMachine, {
        seed,
        faults: "byzantine",
        chaosMs: 100,
        operation: counter.operation,
      });
      expect([seed, plan.byzantine > 0, outcome]).toEqual([seed, true, "ok"]);
    }
  });

  test("the same seed gives the same trace", async () => {
    const run = async (): Promise<string> =>
      (await simulate(counter.app as StateMachine, { seed: 5, n: 4, chaosMs: 300, operation: counter.operation }))
        .traceHash;
    expect(await run()).toBe(await run());
  });

  test("a non-deterministic application is caught, and the report shows two replicas' answers", async () => {
    // Fix the random numbers. With others, two replicas might agree on a wrong answer and another oracle fire first.
    let drawn = 1;
    const chance = vi
      .spyOn(Math, "random")
      .mockImplementation(() => (drawn = (drawn * 16_807) % 2_147_483_647) / 2_147_483_647);
    const result = await simulate(broken.app as StateMachine, {
      seed: 42,
      n: 4,
      faults: "none",
      operation: broken.operation,
    }).finally(() => chance.mockRestore());
    expect([result.outcome, result.oracle]).toEqual(["safety", "state"]);
    expect(result.detail).toMatch(
      /^two replicas executed the same operations at slot \d+ with different results: r\d answers request \d+:\d+, r\d answers \d+:\d+\. Is the application deterministic\?$/,
    );
  });

  test("replicas that give equal answers but write different values are caught", async () => {
    const app: StateMachine = {
      apply: (_op, { store }) => {
        store.put("x", Math.random());
        return null;
      },
    };
    const result = await simulate(app, { seed: 1, n: 4, faults: "none", operation: () => 1 });
    expect(result.detail).toMatch(/the answers of r\d and r\d are equal, but they wrote different values/);
  });

  test("state that is kept outside the store is caught", async () => {
    const app = (): StateMachine => ({
      apply: (_op, { store }) => {
        store.put("calls", ++calls);
        return null;
      },
    });
    let calls = 0;
    const result = await simulate(app(), { seed: 1, n: 4, faults: "none", operation: () => 1 });
    expect([result.outcome, result.oracle]).toEqual(["safety", "state"]);
  });

  test.each<[string, StateMachine["apply"], RegExp]>([
    [
      "an error other than an AppRejection",
      () => {
        throw new RangeError("a bug in here");
      },
      /^apply failed on operation c\w+:1 \(RangeError: a bug in here\), so its writes were undone and the client got INTERNAL\. To refuse an operation, throw an AppRejection$/,
    ],
    ["a promise", () => Promise.resolve(1), /apply returned a promise: it must be synchronous/],
    ["a result that cannot be encoded", () => new Map(), /is a Map: only plain objects, arrays and Uint8Array/],
  ])("%s in apply is reported as a crash of the application, with an explanation", async (_, apply, detail) => {
    const result = await simulate({ apply }, { seed: 1, n: 4, faults: "none", chaosMs: 200, operation: () => 1 });
    expect([result.outcome, result.oracle]).toEqual(["crash", "application"]);
    expect(result.detail).toMatch(detail);
  });

  test("an AppRejection, even from another copy of the class, is not a crash and its writes are undone", async () => {
    class AppRejection extends Error {
      override readonly name = "AppRejection";
      readonly code = "ODD";
      readonly data = {};
    }
    const app: StateMachine = {
      apply: (_op, { store }) => {
        const next = ((store.get("calls") as number | undefined) ?? 0) + 1;
        store.put("calls", next);
        if (next % 2 === 1) store.put("odd", true);
        if (store.get("odd") === true && next > 1) throw new AppRejection("odd");
        return { next, bytes: Uint8Array.of(1, 2) };
      },
    };
    const result = await simulate(app, { seed: 2, n: 4, faults: "crash", chaosMs: 300, operation: () => 1 });
    expect([result.outcome, result.detail]).toEqual(["ok", undefined]);
  });

  test("an operation that cannot be encoded, or a generator that throws, is reported clearly", async () => {
    const app: StateMachine = { apply: () => null };
    const run = async (operation: () => unknown): Promise<string | undefined> =>
      (await simulate(app, { seed: 1, n: 1, faults: "none", operation })).detail;
    expect(await run(() => ({ f: () => 1 }))).toMatch(
      /^operation\(random, \d\) did not return an encodable operation: TypeError: payload: value.f /,
    );
    expect(
      await run(() => {
        throw new RangeError("boom");
      }),
    ).toMatch(/^operation\(random, \d\) did not return an encodable operation: RangeError: boom$/);
  });

  test("the error names a missing state machine or operation generator", async () => {
    await expect(simulate({} as StateMachine, { seed: 1, operation: () => 1 })).rejects.toThrow(
      /an object with a function `apply`/,
    );
    await expect(simulate(counter.app as StateMachine, { seed: 1 } as never)).rejects.toThrow(/options.operation/);
    await expect(simulate(counter.app as never)).rejects.toThrow(/options.operation/);
    await expect(simulate((() => 1) as never, { seed: 1, operation: () => 1 })).rejects.toThrow(
      /an object with a function `apply`/,
    );
    expect(() => stateMachineOf({ default: function apply() {} }, "app.js")).toThrow(
      /app\.js exports no state machine \(it exports a function/,
    );
    expect(() =>
      stateMachineOf(
        {
          default: class {
            static apply(): void {}
          },
        },
        "app.js",
      ),
    ).not.toThrow();
  });
});

describe("narses-sim --app", () => {
  test("catches the non-deterministic example, with exit code 2, a readable trace and the repeat command", () => {
    // Seed V8's `Math.random`, for the same reason as above.
    const { status, stdout } = spawnSync(
      process.execPath,
      ["--random-seed=7", bin, "--app", example("not-deterministic"), "--seed", "42", "--faults", "none", "--n", "4"],
      { encoding: "utf8" },
    );
    expect(status).toBe(2);
    expect(stdout).toMatch(/safety \(state\): two replicas executed the same operations at slot \d+/);
    expect(stdout).toMatch(/> all: (pre-prepare|prepare|commit) v0 n\d+/);
    expect(stdout).toMatch(/^repeat: npx narses-sim 42 --faults none --n 4 --app .* --trace 60$/m);
  });

  test("explains a module that exports no application, and exits with code 64", () => {
    const { status, stdout } = spawnSync(
      process.execPath,
      [bin, "--app", example("../test/random.test"), "--seed", "1"],
      { encoding: "utf8" },
    );
    expect(status).toBe(64);
    expect(stdout).toMatch(/APP|cannot load|exports no state machine/);
  });
});
