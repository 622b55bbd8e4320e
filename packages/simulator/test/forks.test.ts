/** Programs that differ on purpose, on one replica and on two, beside a replica that reports false hashes. */
import { expect, test } from "vitest";
import { simulateFork } from "../src/forks/simulate-fork.ts";

const SEEDS = Number(process.env["NARSES_FORK_SEEDS"] ?? 12);

test("every drawn fork is reported within two seconds, and the runbook's repair ends it", async () => {
  const casts = new Set<string>();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { cast } = await simulateFork(seed).catch((error: unknown) => {
      throw new RangeError(`seed ${seed}: ${String(error)}`, { cause: error });
    });
    casts.add(`${cast.deviants} of ${cast.n}`);
  }
  expect([...casts].sort()).toEqual(["1 of 3", "1 of 4", "1 of 7", "2 of 4"]);
});
