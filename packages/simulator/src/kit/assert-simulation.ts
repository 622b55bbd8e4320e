/** Runs simulations as one assertion of a test. */
import { AssertionError } from "node:assert";
import process from "node:process";
import type { Application } from "@narses/core";
import type { NextOperation } from "../application.ts";
import { addCounts, type Counts } from "../coverage/coverage.ts";
import { nothingSucceeded, resultsText } from "../history/results.ts";
import { simulateQuietly, type AppOptions } from "../simulate.ts";

/** The options of `assertSimulation`. */
export interface SimulationOptions<Op = unknown> extends Omit<AppOptions, "seed" | "operation"> {
  /** Returns the next operation of a client. */
  readonly operation: NextOperation<Op>;
  /** The first seed. The default is 1. */
  readonly seed?: number;
  /** The number of runs. The default is 3. */
  readonly seeds?: number;
}

/** What the runs of `assertSimulation` did together. */
export interface SimulationSummary {
  /** The number of executed operations by result, which is "ok" or the code of a refusal. */
  readonly results: Counts;
}

/**
 * Simulates the application under faults, by default three times on four replicas with every kind of fault.
 *
 * @throws AssertionError that names the seed, if a run fails or breaks the invariant.
 * @throws AssertionError if no operation succeeded in any run, or if no run reached the `upgrade`.
 * @example
 * test("the replicas agree under faults", async () => {
 *   await assertSimulation(app, {
 *     operation: (random) => ({ type: "add", amount: random.int(1, 9) }),
 *   });
 * });
 */
export async function assertSimulation<Op>(
  app: Application<Op>,
  { seed: first = 1, seeds = 3, ...options }: SimulationOptions<NoInfer<Op>>,
): Promise<SimulationSummary> {
  let results: Counts = {};
  let isUpgraded = false;
  for (let seed = first; seed < first + seeds; seed++) {
    const run = await simulateQuietly(app, { replicas: 4, faults: "all", ...options, seed });
    if (run.outcome !== "ok") {
      const stack = run.stack === undefined ? "" : `\n${run.stack}`;
      throw new AssertionError({ message: `the run with seed ${seed} failed (${run.outcome}): ${run.detail}${stack}` });
    }
    results = addCounts(results, run.results);
    isUpgraded ||= run.version === (app.version ?? 1);
  }
  const warning = nothingSucceeded(results);
  if (warning !== undefined) throw new AssertionError({ message: warning });
  if ("WORK_EXCEEDED" in results)
    process.emitWarning(`the budget of work refused some operations (results: ${resultsText(results)})`);
  if (options.upgrade === true && !isUpgraded)
    throw new AssertionError({ message: `no run reached version ${app.version} of the rules; run more seeds` });
  return { results };
}
