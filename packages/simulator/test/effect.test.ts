/** Checks how a run with costs judges whether its fault has taken place. */
import { expect, test } from "vitest";
import { FAULTS, type Fault } from "../src/costs/faults.ts";
import { measureService } from "../src/costs/measure.ts";

const DISTANT = { distances: 100, load: [{ clients: 1 }], seconds: 1 } as const;

test.each(["request", "successor", "term"] as const)(
  "a tactic that does nothing has not taken place, although its %s has come",
  async (needs) => {
    const fault: Fault = { strikes: "primary", needs, begin: () => undefined };
    const { effect, seconds, replacedMs } = await measureService({ ...DISTANT, fault, secondsMax: 13 });
    expect(replacedMs).toBeLessThan(12_000);
    expect([effect?.tookPlace, seconds]).toEqual(["no", 13]);
  },
);

test("a run ends in the second in which the requests that a fault has held up are answered", async () => {
  const { seconds, effect, replacedMs = NaN } = await measureService({ ...DISTANT, fault: FAULTS.hang, secondsMax: 9 });
  expect(effect).toEqual({ tookPlace: "yes" });
  const earlier = await measureService({ ...DISTANT, fault: FAULTS.hang, seconds: seconds - 1 });
  expect(earlier.effect?.tookPlace).toBe("in part");

  const justReplaced = await measureService({ ...DISTANT, fault: FAULTS.hang, seconds: (replacedMs + 1) / 1_000 });
  expect(justReplaced.effect).toEqual({ tookPlace: "in part", missing: expect.stringContaining("still wait") });
});

test("a slow backup must lead in PBFT, but not in Raft, which keeps its leader", async () => {
  const run = { ...DISTANT, fault: FAULTS["slow-backup"], seconds: 3 };
  expect((await measureService(run)).effect?.tookPlace).toBe("no");
  expect((await measureService({ ...run, protocol: "raft" })).effect?.tookPlace).toBe("yes");
});
