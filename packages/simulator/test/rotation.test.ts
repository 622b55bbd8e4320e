/**
 * Runs seeds with primary rotation, heartbeats and strict monitoring of the primary. Views change constantly, and
 * nothing else may go wrong.
 */
import { describe, expect, test } from "vitest";
import type { Parameters } from "@narses/core";
import { simulateEngine } from "../src/index.ts";

const restless: Partial<Parameters> = {
  rotationCheckpoints: 1,
  heartbeatTicks: 15,
  proposalDelayTicksMax: 10,
};

describe("primary rotation", () => {
  test.each(["none", "crash", "network", "byzantine", "all"] as const)(
    "with faults %s, replicas agree and every request is executed exactly once",
    (faults) => {
      for (const seed of ["a", "b"]) {
        const run = simulateEngine({ seed: `rotation ${seed}`, faults, parameters: restless });
        expect(run.detail).toBeUndefined();
        expect(run.outcome).toBe("ok");
      }
    },
  );
});
