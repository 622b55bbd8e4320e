/** Seeds across fault kinds and sizes. Failures print everything needed to repeat them. */
import { describe, expect, test } from "vitest";
import { simulateAt } from "../src/cli/seeds.ts";
import { describePlan, type FaultKind, simulate, simulateEngine, type SimResult } from "../src/index.ts";

const failure = (result: SimResult): string | undefined =>
  result.outcome === "ok"
    ? undefined
    : [
        ...describePlan(result.plan),
        ...result.cast,
        `${result.outcome} (${result.oracle}): ${result.detail}`,
        `repeat: pnpm sim ${result.plan.seed} --no-features ` +
          (result.plan.parameters.compactViewChange === true ? "" : "--classic ") +
          `--n ${result.plan.quorums.n} --faults ${result.plan.faults} --chaos ${result.plan.chaosMs}`,
      ].join("\n");

/** The runs are short so that more seeds fit. `pnpm sim` runs longer ones. */
const CHAOS_MS = 1_000;

interface Sum {
  readonly failures: string[];
  viewsLeft: number;
  crashes: number;
  executed: number;
  stable: number;
}

/** Runs `count` seeds, and returns their failures and summed counters. Every fourth has the classic view change. */
function runSeeds(faults: FaultKind, n: number | undefined, first: number, count: number): Readonly<Sum> {
  const sum: Sum = { failures: [], viewsLeft: 0, crashes: 0, executed: 0, stable: 0 };
  for (let seed = first; seed < first + count; seed++) {
    const result = simulateEngine({
      seed,
      parameters: { compactViewChange: seed % 4 !== 0 },
      faults,
      chaosMs: CHAOS_MS,
      ...(n !== undefined && { n }),
    });
    const problem = failure(result);
    if (problem !== undefined) sum.failures.push(problem);
    sum.viewsLeft += result.counters.viewsLeft;
    sum.crashes += result.counters.crashes;
    sum.executed += result.counters.executedSlots;
    sum.stable += result.counters.stableCheckpoints;
  }
  return sum;
}

describe("seeds", () => {
  test.each([1, 2, 3, 4, 5, 6, 7])(
    "n = %i survives crashes, bad networks and Byzantine replicas, separately and together",
    (n) => {
      for (const faults of ["none", "crash", "network", "byzantine", "all"] as const) {
        expect(runSeeds(faults, n, 100 * n, 4).failures).toEqual([]);
      }
    },
  );

  test.each(["crash", "network", "byzantine", "all"] as const)(
    "%s: the faults really happen, and the cluster recovers from them",
    (faults) => {
      const { failures, viewsLeft, crashes, executed, stable } = runSeeds(faults, undefined, 5_000, 36);
      expect(failures).toEqual([]);
      expect(viewsLeft).toBeGreaterThan(faults === "byzantine" ? 10 : 30);
      expect(crashes > 100).toBe(faults === "crash" || faults === "all");
      expect(executed).toBeGreaterThan(1_000);
      expect(stable).toBeGreaterThan(200);
    },
  );

  test("without faults no view is ever left and nobody is rejected for misbehaviour", () => {
    const { failures, viewsLeft } = runSeeds("none", undefined, 1, 20);
    expect(failures).toEqual([]);
    expect(viewsLeft).toBe(0);
  });

  test("f twinned replicas cause no failure", () => {
    for (let seed = 1; seed <= 20; seed++)
      expect(
        failure(
          simulateEngine({
            seed,
            n: 4,
            faults: "byzantine",
            policies: ["twins"],
            chaosMs: CHAOS_MS,
          }),
        ),
      ).toBeUndefined();
  });
});

test.each([
  [
    "disk",
    [
      "slow-disk",
      "full-disk",
      "failing-disk",
      "damage",
      "misdirected-write",
      "backup",
      "lying-disk",
      "power-loss",
      "crash-in-turn",
    ],
  ],
  ["network", ["weather", "uneven-weather", "partition", "flapping", "narrow-replica", "clog", "reset"]],
] as const)(
  "with whole replicas and %s faults, the listed faults occur and any disk damage is detected",
  async (faults, acts) => {
    const met = new Map<string, number>();
    let damageNoticed = 0;
    for (let seed = 1; seed <= 10; seed++) {
      const result = await simulate({ seed, n: 4, faults, chaosMs: 1_500, traceLines: 50_000 });
      expect(failure(result)).toBeUndefined();
      for (const [name, count] of result.counters.acts) met.set(name, (met.get(name) ?? 0) + count);
      damageNoticed += result.trace.filter((line) =>
        /# stops .*(is damaged|does not validate|has a damaged header|is missing)/.test(line),
      ).length;
    }
    for (const act of acts) expect(met.get(act), act).toBeGreaterThan(0);
    if (faults === "disk") expect(damageNoticed).toBeGreaterThan(0);
  },
);

describe("negative control: with more than f Byzantine replicas the oracles fire", () => {
  const broken = (policy: "equivocate" | "twins"): readonly SimResult[] =>
    Array.from({ length: 30 }, (_, seed) =>
      simulateEngine({ seed, n: 4, byzantine: 2, faults: "byzantine", policies: [policy] }),
    ).filter((r) => r.outcome === "safety" || r.outcome === "crash");

  test("f + 1 equivocating replicas break agreement", () => {
    const results = broken("equivocate");
    expect(results.length).toBeGreaterThan(10);
    expect(results.some((r) => r.oracle === "agreement")).toBe(true);
  });

  test("f + 1 twinned replicas break agreement, or show clients two histories", () => {
    const results = broken("twins");
    expect(results.length).toBeGreaterThan(5);
    // Only the expected failures may occur: lost agreement, its consequences (such as correct replicas that accuse each
    // other), or an engine that stops on a broken invariant.
    for (const r of results)
      expect(["agreement", "validity", "state", "engine", "execution", "accusation"]).toContain(r.oracle);
  });

  test.each(["linearizability", "linearizability-search"] as const)(
    "when f + 1 replicas give clients the same false answer, %s detects it alone",
    async (oracle) => {
      const options = {
        n: 4,
        byzantine: 2,
        faults: "byzantine",
        policies: ["status-liar"],
        oracles: [oracle],
        chaosMs: 800,
      } as const;
      const seeds = [1, 3];
      const engine = seeds.map((seed) => simulateEngine({ seed, ...options }));
      const replica = await Promise.all(seeds.map((seed) => simulate({ seed, ...options })));
      for (const results of [engine, replica]) {
        const told = results.filter((r) => r.outcome !== "ok");
        expect(told.length).toBeGreaterThan(0);
        for (const r of told) expect([r.outcome, r.oracle]).toEqual(["safety", oracle]);
      }
    },
  );
});

test.each([
  ["which slot is the last of its epoch", 9004397],
  ["the certificate of that slot", 9008731],
])("a single replica recovers after dying right after it writes %s", (_, seed) => {
  expect(simulateEngine({ seed }).outcome).toBe("ok");
});

test.each([
  ["a replica is killed while its vote log begins a segment, and later the power fails", 9100086],
  ["a narrow link is mended twice while bytes are on their way", 9100196],
])("%s", async (_, seed) => {
  expect((await simulate({ seed })).outcome).toBe("ok");
});

test.each([
  ["a client gets its answer although a reconfiguration has lowered the batch size since its block", 9820154],
  ["a replica whose last sync is damaged after a crash may contradict the votes that it lost", 9820253],
])("%s", async (_, seed) => {
  expect(failure(await simulate({ seed, chaosMs: 1_000, changes: 3 }))).toBeUndefined();
});

test("a subscriber gets all events when three replicas become the one that had skipped their blocks", async () => {
  const result = await simulateAt("replica", undefined, { seed: 921038333, drawsFeatures: true, traceLines: 10_000 });
  expect(failure(result)).toBeUndefined();
  expect(String(result.trace)).toContain("several replicas fewer");
});

test("the oracles hold after a liar has executed the operation that the others abandon", async () => {
  const cast = { faults: "byzantine", n: 4, chaosMs: 1_500 } as const;
  const options = { seed: 2, ...cast, aged: true, changes: 0, drawsFeatures: true, traceLines: 20_000 };
  const result = await simulateAt("replica", undefined, options);
  expect(failure(result)).toBeUndefined();
  expect(String(result.trace)).toMatch(/r\d! +# retries the slow operation/);
  expect(String(result.trace)).toContain("the slow operation is abandoned");
});
