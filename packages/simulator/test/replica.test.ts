/** Runs simulated clusters of whole replicas under each kind of fault, and checks that runs are repeatable. */
import { describe, expect, test } from "vitest";
import { describePlan, FAULT_KINDS, simulate, type SimResult } from "../src/index.ts";

const CHAOS_MS = 600;

const failure = (result: SimResult): string | undefined =>
  result.outcome === "ok"
    ? undefined
    : [
        ...describePlan(result.plan),
        ...result.cast,
        `${result.outcome} (${result.oracle}): ${result.detail}`,
        `repeat: pnpm sim ${result.plan.seed} --no-features --faults ${result.plan.faults} --chaos ${result.plan.chaosMs}`,
      ].join("\n");

describe("whole replicas", () => {
  test.each(FAULT_KINDS)("%s: two seeds pass and serve their clients", async (faults) => {
    let accepted = 0;
    for (let seed = 1; seed <= 2; seed++) {
      const result = await simulate({ seed, faults, chaosMs: CHAOS_MS });
      expect(failure(result)).toBeUndefined();
      accepted += result.accepted;
    }
    expect(accepted).toBeGreaterThan(10);
  });

  test("real signatures give the same answers as fake ones", async () => {
    const [real, fake] = await Promise.all(
      [true, false].map((realCrypto) => simulate({ seed: 3, n: 4, faults: "none", chaosMs: 200, realCrypto })),
    );
    expect(failure(real as SimResult)).toBeUndefined();
    expect(real?.accepted).toBe(fake?.accepted);
    expect(real?.traceHash).not.toBe(fake?.traceHash); // digests cover keys and signatures
  });

  test("the same seed twice gives the same trace, byte for byte", async () => {
    for (const seed of [1, 2]) {
      const options = { seed, faults: "all", chaosMs: CHAOS_MS, traceLines: 50_000 } as const;
      const first = await simulate(options);
      const second = await simulate(options);
      expect(first.trace).toEqual(second.trace);
      expect(first.traceHash).toBe(second.traceHash);
      expect(first.trace.length).toBeGreaterThan(100);
    }
  });

  test("negative control: f + 1 equivocating replicas break safety", async () => {
    const outcomes: string[] = [];
    for (let seed = 0; seed < 8; seed++)
      outcomes.push(
        (await simulate({ seed, n: 4, byzantine: 2, faults: "byzantine", policies: ["equivocate"], chaosMs: CHAOS_MS }))
          .outcome,
      );
    expect(outcomes.filter((outcome) => outcome === "safety" || outcome === "crash").length).toBeGreaterThan(2);
  });
});
