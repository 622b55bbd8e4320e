/** Tests that seeds draw the optional features, that a run counts those that occur, and that a campaign needs them. */
import { todaysSwitches } from "@narses/core";
import { describe, expect, test } from "vitest";
import { planWithFeatures, type FeatureOptions } from "../src/features/draw.ts";
import {
  canSwitchOff,
  canSwitchOn,
  FEATURES,
  isEverOn,
  isOn,
  parametersIn,
  type Feature,
} from "../src/features/features.ts";
import { WITH_LEASES } from "../src/features/leases.ts";
import { missingFeatures } from "../src/features/report.ts";
import { featureId } from "../src/features/watch.ts";
import { planRun, type RunPlan } from "../src/options.ts";
import { runPlan } from "../src/simulate.ts";

const plansOf = (options: Omit<FeatureOptions, "seed">): readonly RunPlan[] =>
  Array.from({ length: 1_000 }, (_, seed) => planWithFeatures({ seed, drawsFeatures: true, ...options }, "replica"));

const ADOPTED = [
  "eventsOnce",
  "workMax",
  "idempotencyMs",
  "compactViewChange",
  "executionVersion",
  "pageSplitBytes",
] as const;
const AUDITED = ["receipts", "time limit", "abandon"] as const;

describe("drawing features", () => {
  test("every feature is drawn with and without every other one that it allows", () => {
    const epochs = plansOf({}).flatMap(({ features }) => features?.epochs ?? []);
    for (const one of FEATURES) {
      for (const other of FEATURES.filter((feature) => feature !== one)) {
        const cases = new Set(epochs.filter((on) => on.includes(one)).map((on) => on.includes(other)));
        const pair = [one, other];
        // The application's upgrade comes with a reconfiguration, which ends the old epoch.
        const isExcluded =
          (pair.includes("leases") && !pair.every((feature) => WITH_LEASES.has(feature))) ||
          (pair.includes("old epoch") && pair.includes("upgrade"));
        expect(cases.size, `${one} and ${other}`).toBe(isExcluded ? 1 : 2);
      }
    }
  });

  test.each(FEATURES)("reconfigurations switch %s in the directions that a cluster allows", (feature) => {
    const steps = plansOf({ changes: 2 }).flatMap(({ features }) =>
      [1, 2].map((epoch) => Number(isOn(features, feature, epoch)) - Number(isOn(features, feature, epoch - 1))),
    );
    expect([steps.includes(1), steps.includes(-1)]).toEqual([canSwitchOn(feature), canSwitchOff(feature)]);
  });

  test("an old epoch lacks some switches of a new cluster, and the next epoch has all that it can adopt", () => {
    const { orderedKeys: _fixed, pageSplitBytes: _small, ...adopted } = todaysSwitches();
    const lacked = new Set<string>();
    for (const { features, parameters } of plansOf({})) {
      const absent = Object.keys(todaysSwitches()).filter((name) => !(name in parameters));
      expect(absent).toEqual(features?.lacking ?? []);
      for (const name of absent) lacked.add(name);
      const next = parametersIn(features, 1, parameters);
      expect(next).toMatchObject({ ...adopted, pageSplitBytes: expect.any(Number) });
      expect(next.orderedKeys).toBe(parameters.orderedKeys);
    }
    expect(lacked).toEqual(new Set(Object.keys(todaysSwitches())));
  });

  test("the options win over the seed", () => {
    for (const { features, parameters } of plansOf({ parameters: { compactViewChange: false } }))
      expect(parametersIn(features, 1, parameters).compactViewChange).toBeUndefined();
    for (const plan of plansOf({ mirrors: 0, parameters: { linear: true } }))
      expect([plan.mirrors, plan.parameters.linear]).toEqual([undefined, true]);
    for (const { features } of plansOf({ engine: "raft" })) expect(isEverOn(features, "linear mode")).toBe(false);
  });

  test("a plan stays as it is in a negative control, and when nobody asks for features", () => {
    for (const options of [{ drawsFeatures: false }, { n: 4, byzantine: 2 }])
      for (const plan of plansOf(options)) expect(plan).toEqual(planRun({ ...options, seed: plan.seed }));
  });
});

describe("a run with features", () => {
  const planOf = (epochs: readonly (readonly Feature[])[], reads: "listed" | "application"): RunPlan => ({
    ...planRun({
      seed: 1,
      n: 4,
      faults: "none",
      clients: 1,
      changes: 2,
      mirrors: 1,
      chaosMs: 1_000,
      parameters: { checkpointInterval: 2, logWindow: 4, pipelineDepth: 1 },
    }),
    clockSkewMaxMs: 1_000,
    features: {
      epochs,
      reads,
      rotationCheckpoints: 1,
      pageSplitBytes: 64,
      ...(epochs[0]?.includes("old epoch") === true && { lacking: ADOPTED }),
    },
  });

  test.each(["listed", "application"] as const)("switches all of them on and off, with reads: %s", async (reads) => {
    // Parties would replace the choice of readers, so they have their own test.
    const all = FEATURES.filter((feature) => feature !== "parties" && feature !== "old epoch");
    const plan = planOf([["mirrors", "pruning", "small pages", "old epoch"], all, ["mirrors", "upgrade"]], reads);
    const parameters = parametersIn(plan.features, 0, plan.parameters);
    const { outcome, detail, coverage } = await runPlan({ ...plan, parameters }, "replica");
    expect(outcome, detail).toBe("ok");
    const missing = missingFeatures(coverage, { seeds: Infinity, depth: "replica", options: { drawsFeatures: true } });
    expect(
      missing.filter(
        (id) =>
          ![...AUDITED, "leases", "expensive operations", "repeated operations", "parties"].some((feature) =>
            id.includes(feature),
          ),
      ),
    ).toEqual([]);
  });

  test("switches parties on and off, and refuses a removed visitor in a block", async () => {
    // A visitor reaches a block only if it loses its party on the way, so not every seed shows that.
    const unseen = new Set(["feature: parties, switched on", "feature: parties, switched off"]);
    const { features } = planOf([["mirrors"], ["mirrors", "parties"], ["mirrors"]], "listed");
    for (let seed = 1; seed <= 20 && unseen.size > 0; seed++) {
      const parameters = { checkpointInterval: 4, logWindow: 8, pipelineDepth: 2 };
      const options = { seed, n: 4, faults: "network", changes: 2, mirrors: 1, chaosMs: 8_000, parameters } as const;
      const plan = { ...planRun(options), clockSkewMaxMs: 1_000, ...(features && { features }) };
      const { outcome, detail, coverage } = await runPlan(plan, "replica");
      expect(outcome, detail).toBe("ok");
      for (const id of unseen) if ((coverage[id] ?? 0) > 0) unseen.delete(id);
    }
    expect([...unseen]).toEqual([]);
  });

  test.each(["pbft", "raft"] as const)(
    "fetches receipts, and abandons some slow operations but not others, with engine %s",
    async (engine) => {
      const occurred = new Set<string>();
      for (let seed = 1; seed <= 20 && occurred.size < 4; seed++) {
        const plan = planRun({
          seed,
          n: 4,
          faults: "none",
          clients: 1,
          changes: 0,
          chaosMs: 300,
          ...(engine === "raft" && { engine }),
        });
        const features = { epochs: [AUDITED], reads: "listed", rotationCheckpoints: 1 } as const;
        const { outcome, detail, coverage } = await runPlan({ ...plan, features }, "replica");
        expect(outcome, detail).toBe("ok");
        const seen = AUDITED.filter((feature) => featureId(feature, "occurred") in coverage);
        for (const feature of seen) occurred.add(feature);
        if (!seen.includes("abandon")) occurred.add("retry");
      }
      expect([...occurred].sort()).toEqual(["abandon", "receipts", "retry", "time limit"]);
    },
  );

  test("refuses operations that exceed the budget of work", async () => {
    const plan = { ...planOf([["expensive operations"]], "listed"), changes: 0, chaosMs: 200 };
    const { outcome, detail, coverage } = await runPlan(plan, "replica");
    expect(outcome, detail).toBe("ok");
    expect(coverage[featureId("expensive operations", "occurred")]).toBe(1);
  });

  test("answers a repeated idempotency key with its first result", async () => {
    const plan = { ...planOf([["repeated operations"]], "listed"), changes: 0, mirrors: 0, chaosMs: 200 };
    const { outcome, detail, coverage } = await runPlan(plan, "replica");
    expect(outcome, detail).toBe("ok");
    expect(coverage[featureId("repeated operations", "occurred")]).toBe(1);
  });

  test("replaces a primary that ignores renewals within the bound of the leases", async () => {
    const options = { seed: 1, n: 4, faults: "none", chaosMs: 500, drawsFeatures: true, oracles: ["leases"] } as const;
    const plan = planWithFeatures({ ...options, traceLines: 100_000 }, "replica");
    const { outcome, detail, coverage, trace } = await runPlan({ ...plan, policies: ["deaf-primary"] }, "replica");
    expect(outcome, detail).toBe("ok");
    expect(coverage[featureId("leases", "occurred")]).toBe(1);
    expect(trace.some((line) => line.includes("ROTATION"))).toBe(true);
  });

  test("has the same trace each time, although the challenges for readers are random", async () => {
    const plan = { ...planOf([["restricted reading"]], "listed"), changes: 0, chaosMs: 200 };
    expect((await runPlan(plan, "replica")).traceHash).toBe((await runPlan(plan, "replica")).traceHash);
  });

  test("does not count the features of an epoch that it never reaches", async () => {
    const plan = { ...planOf([[], FEATURES], "listed"), changes: 0, mirrors: 0, chaosMs: 200 };
    const counted = Object.keys((await runPlan(plan, "replica")).coverage).filter((id) => id.startsWith("feature:"));
    expect(counted).toEqual(FEATURES.map((feature) => featureId(feature, "drawn")).sort());
  });
});

describe("a campaign in which rotation never occurred", () => {
  const fails = (seeds: number, options: Omit<FeatureOptions, "seed">): boolean =>
    missingFeatures(
      { [featureId("rotation", "drawn")]: 50 },
      { seeds, depth: "replica", options: { drawsFeatures: true, ...options } },
    ).includes(featureId("rotation", "occurred"));

  test("fails only if it is large enough to rule out bad luck", () => {
    expect([fails(299, {}), fails(300, {})]).toEqual([false, true]);
  });

  test("passes if its options exclude rotation or may make it rare", () => {
    for (const options of [{ engine: "raft" }, { drawsFeatures: false }, { chaosMs: 1 }] as const)
      expect(fails(10_000, options)).toBe(false);
  });
});

test.each([
  ["a client learns of a later epoch from a reply, after a stuck replica refused its first call", 382438061],
  ["a replica serves a stranger once it holds the link to an epoch with open reading", 382437357],
])("%s", async (_, seed) => {
  const plan = planWithFeatures({ seed, drawsFeatures: true }, "replica");
  // These runs failed without expensive operations.
  const drawn = plan.features as NonNullable<RunPlan["features"]>;
  const features = {
    ...drawn,
    epochs: drawn.epochs.map((on) => on.filter((feature) => feature !== "expensive operations")),
  };
  const { outcome } = await runPlan(
    { ...plan, features, parameters: parametersIn(features, 0, plan.parameters) },
    "replica",
  );
  expect(outcome).toBe("ok");
});

test("a new primary proposes a FIFO bundle again that came too early in a slot which it carries over", async () => {
  const plan = planWithFeatures({ seed: 571903956, drawsFeatures: true }, "replica");
  const { outcome, detail } = await runPlan(plan, "replica");
  expect(outcome, detail).toBe("ok");
});
