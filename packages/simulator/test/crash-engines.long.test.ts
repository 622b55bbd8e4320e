/** Runs whole replicas with Raft and Multi-Paxos under all faults of machines, links and disks. */
import type { EngineName } from "@narses/core";
import { expect, test } from "vitest";
import { describePlan, simulate, type SimOptions } from "../src/index.ts";

async function failures(
  engine: EngineName,
  seeds: readonly number[],
  options: Omit<SimOptions, "seed"> = {},
): Promise<readonly string[]> {
  const failed: string[] = [];
  for (const seed of seeds) {
    const { plan, outcome, oracle, detail } = await simulate({ seed, engine, ...options });
    if (outcome !== "ok")
      failed.push(
        `${describePlan(plan)[0] ?? ""}: ${outcome} (${oracle}): ${detail}. Repeat: pnpm sim ${seed} --no-features --engine ${engine}`,
      );
  }
  return failed;
}

const ENGINES = ["raft", "paxos"] as const;

test.each(ENGINES)(
  "%s: replicas agree, answers are linearizable, and all requests finish once the faults end",
  async (engine) => {
    // In seed 97 a leader holds more bundles than it may admit, mostly from its log. It must not forget admitted ones.
    expect(
      await failures(engine, [1, 2, 3, 5, 8, 13, 21, 34, 97], { changes: 0, parameters: { leaseTicks: 0 } }),
    ).toEqual([]);
  },
);

test.each(ENGINES)(
  "%s: a leader with a lease never serves a stale read, despite partitions, pauses and clock drift",
  async (engine) => {
    const options = {
      n: 3,
      parameters: { requestTimeoutTicks: 50, disconnectTimeoutTicks: 5, statusIntervalTicks: 3, leaseTicks: 20 },
    };
    for (const faults of ["none", "crash", "network", "clock"] as const)
      expect(await failures(engine, [1, 2, 3], { ...options, faults })).toEqual([]);
    const { reads } = await simulate({ seed: 1, engine, faults: "none", ...options });
    expect(reads).toBeGreaterThan(50);
  },
);

test.each(ENGINES)("%s: a replica that lost its disk votes again", async (engine) => {
  expect(await failures(engine, [1, 2, 3], { n: 3, faults: "crash", wipes: 1 })).toEqual([]);
});

test("raft: the leader loses its disk while a joining replica wants a state that all peers have dropped", async () => {
  expect(await failures("raft", [2903419], { n: 3, chaosMs: 1_000, mirrors: 1 })).toEqual([]);
});

test.each(ENGINES)("%s: the same seed gives the same trace, and f above 0 is refused", async (engine) => {
  const hashes = await Promise.all([1, 2].map(async () => (await simulate({ seed: 4, engine })).traceHash));
  expect(hashes[0]).toBe(hashes[1]);
  await expect(simulate({ seed: 1, engine, n: 4, f: 1 })).rejects.toThrow(/tolerates no Byzantine replicas/);
});
