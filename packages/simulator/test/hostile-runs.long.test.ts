/** A primary that packs hostile batches, and clients that flood a correct one. `NARSES_HOSTILE_SEEDS=1-2000` runs more. */
import { expect, test } from "vitest";
import { drawHostileRun, runHostile } from "../src/costs/hostile-runs.ts";
import { drawTermRun, runTerms } from "../src/costs/term-runs.ts";

const [FIRST = 1, LAST = 1] = (process.env["NARSES_HOSTILE_SEEDS"] ?? "1-40").split("-").map(Number);

test("every drawn run keeps the bounds on waiting and on work", { timeout: 3_600_000 }, async () => {
  const failures: string[] = [];
  for (let seed = FIRST; seed <= LAST; seed++) {
    const run = drawHostileRun(seed);
    await runHostile(run).catch((error: unknown) => failures.push(`${String(error)} in ${JSON.stringify(run)}`));
  }
  expect(failures).toEqual([]);
});

test("no combination of one party's tactics breaks the bound of the terms", { timeout: 3_600_000 }, async () => {
  const failures: string[] = [];
  // These runs are longer, so every fourth seed has one.
  for (let seed = FIRST; seed <= LAST; seed += 4) {
    const run = drawTermRun(seed);
    await runTerms(run).catch((error: unknown) => failures.push(`${String(error)} in ${JSON.stringify(run)}`));
  }
  expect(failures).toEqual([]);
});
