/**
 * Tests whole clusters of one engine under crashes, lost disks, partitions, and lost, repeated and very late messages.
 * The engine's oracles check them. A failure names its seed, and `runSeed` replays it.
 */
import { expect, test } from "vitest";
import { FULL } from "../../../test/support/size.ts";
import type { Mutation } from "./mutant.ts";
import { type Faults, runSeed } from "./nemesis.ts";
import type { EngineAdapter } from "./world.ts";

const SEEDS = 60;
const CHANGING_SEEDS = 30;
const LEASED_SEEDS = 30;
/** The number of seeds in each long test. */
export const LONG_SEEDS = FULL ? 1_000 : 200;
/** The number of seeds, counted from its `from`, within which a mutant must be detected. */
const MUTANT_SEEDS_MAX = 3_000;
export const LONG_TIMEOUT_MS = FULL ? 1_800_000 : 600_000;

/** Defines the short tests. */
export function testSeededRuns(adapter: EngineAdapter): void {
  test(`seeds 1 to ${SEEDS}: replicas agree, reads are linearizable, and all requests finish once faults end`, () => {
    const failures: string[] = [];
    let executed = 0;
    let reads = 0;
    for (let seed = 1; seed <= SEEDS; seed++) {
      try {
        const world = runSeed(adapter, seed);
        executed += world.oracles.history.length;
        reads += world.readsAnswered;
      } catch (cause) {
        failures.push(`seed ${seed}: ${String(cause)}`);
      }
    }
    expect(failures).toEqual([]);
    // The runs must do real work. Most seeds order dozens of batches.
    expect(executed).toBeGreaterThan(20 * SEEDS);
    expect(reads).toBeGreaterThan(SEEDS);
  });

  test(`seeds 1 to ${CHANGING_SEEDS} with reconfigurations: nothing is lost when members are replaced, added or removed`, () => {
    let epochs = 0;
    for (let seed = 1; seed <= CHANGING_SEEDS; seed++)
      epochs += runSeed(adapter, seed, { changes: 0.02 }).epochs.last.number;
    expect(epochs).toBeGreaterThan(CHANGING_SEEDS);
  });

  test(`seeds 1 to ${LEASED_SEEDS} with leases: no read is stale when clocks drift and leaders are paused, isolated or hand over`, () => {
    let reads = 0;
    for (let seed = 1; seed <= LEASED_SEEDS; seed++) reads += runSeed(adapter, seed, { leases: true }).readByLease;
    expect(reads).toBeGreaterThan(50 * LEASED_SEEDS);
  });

  test("the same seed gives the same history", () => {
    const history = (): readonly unknown[] => runSeed(adapter, 7).oracles.history;
    expect(history()).toEqual(history());
  });
}

/** Returns the first of `count` seeds that fails, with its error. */
export function firstFailure(
  adapter: EngineAdapter,
  faults: Faults = {},
  from = 1,
  count = LONG_SEEDS,
): string | undefined {
  for (let seed = from; seed < from + count; seed++) {
    try {
      runSeed(adapter, seed, faults);
    } catch (cause) {
      return `seed ${seed}: ${String(cause)}`;
    }
  }
  return undefined;
}

/** Defines a long test for each mutant, which checks that some seed detects it. */
export function testMutants(mutations: readonly Mutation[], mutate: (edits: Mutation["edits"]) => EngineAdapter): void {
  test.each(mutations)(
    "they detect the mutant: $name",
    ({ edits, from, ...faults }) => {
      const failure = firstFailure(mutate(edits), faults, from, MUTANT_SEEDS_MAX);
      expect(failure).toBeDefined();
      // A mutant that merely crashes proves nothing.
      expect(failure).not.toMatch(/TypeError|ReferenceError/);
    },
    LONG_TIMEOUT_MS,
  );
}
