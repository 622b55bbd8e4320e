/** Runs every Twins scenario of a few rounds. `pnpm sim:twins` runs all seven rounds. */
import { describe, expect, test } from "vitest";
import { enumerateTwins, LEADERS } from "./enumerate.ts";

describe.each(["compact", "classic"])("twins with the %s view change", (form) => {
  const classic = form === "classic";

  test.each([0, 1, 2, 3])(
    "with n = 4, one twin and replica %i leading first, every scenario of three rounds keeps agreement",
    (firstLeader) => {
      const { violations, runs, executedMax, states } = enumerateTwins({
        classic,
        n: 4,
        twinned: 1,
        rounds: 3,
        firstLeader,
        leaders: "in-turn",
        stopAtViolation: true,
      });
      expect(violations).toEqual([]);
      // The test is not vacuous, because slots are executed and the scenarios differ.
      expect(executedMax).toBeGreaterThanOrEqual(3);
      expect(states[1]).toBeGreaterThan(30);
      expect(runs).toBeGreaterThan(300);
    },
  );

  test("views that last two rounds or are skipped add states but no violation", () => {
    const states = LEADERS.map((leaders) => {
      const {
        violations,
        states: [, after],
      } = enumerateTwins({
        classic,
        n: 4,
        twinned: 1,
        rounds: 2,
        firstLeader: 2,
        leaders,
        stopAtViolation: true,
        outcomes: true,
      });
      expect(violations).toEqual([]);
      return after ?? 0;
    });
    expect(states).toEqual([...new Set(states)].sort((a, b) => a - b));
  });
});
