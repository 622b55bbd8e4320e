/**
 * Checks that no replica votes above the last slot of an epoch, by exploring every execution of one replica in a small
 * model. With a rule removed, it expects the shortest execution that violates this.
 */
import { describe, expect, test } from "vitest";
import type { Edit } from "../../../crash/test/mutant.ts";
import { explore, type World } from "../support/boundary.ts";

const [BACKUP, PRIMARY] = [
  { self: 1, logWindow: 1, last: 2 },
  { self: 0, logWindow: 1, last: 2 },
] as const;

/** Lost disks are in `boundary.long.test.ts`. */
test.each<[string, World]>([
  ["a backup", BACKUP],
  ["the primary", PRIMARY],
  ["a backup under release 0.3", { ...BACKUP, release: "0.3" }],
])("%s signs nothing for a slot above the last one, whatever happens to it", (_who, world) => {
  const { states, violation } = explore(world);
  expect(violation).toBeUndefined();
  expect(states).toBeGreaterThan(500);
});

const WINDOW_IGNORES_LAST_SLOT: Edit = {
  file: "state.ts",
  find: "Math.min(r.stable.seq + r.config.parameters.logWindow, r.lastSlot ?? Infinity)",
  replace: "r.stable.seq + r.config.parameters.logWindow",
};
const LOG_LACKS_LAST_SLOT: Edit = {
  file: "recover.ts",
  find: 'if (record.type === "last-slot") r.lastSlot = record.seq;',
  replace: "",
};

describe("a replica does vote above the last slot when", () => {
  test.each<[string, World, string]>([
    [
      "a backup's window extends past the last slot",
      { ...BACKUP, mistakes: [WINDOW_IGNORES_LAST_SLOT] },
      "checkpoint 2, proposal 3, has fetched a state",
    ],
    [
      "the primary's window extends past the last slot",
      { ...PRIMARY, mistakes: [WINDOW_IGNORES_LAST_SLOT] },
      "checkpoint 2, a request, has fetched a state",
    ],
    [
      "only the state records the last slot, and the state is lost",
      { ...BACKUP, mistakes: [LOG_LACKS_LAST_SLOT] },
      "checkpoint 2, has fetched a state, loses its state, proposal 3, has fetched a state",
    ],
    [
      "the epoch ends less than a window after the slot that decides it",
      { ...BACKUP, logWindow: 2, last: 1 },
      "proposal 2",
    ],
    [
      "the runtime reports the last slot too late",
      { ...BACKUP, late: 2 },
      "checkpoint 2, proposal 3, has fetched a state",
    ],
  ])("%s", (_name, world, way) => {
    expect(explore(world).violation?.join(", ")).toMatch(
      new RegExp(`^${way}: it signs a message for slot ${world.last + 1}`),
    );
  });
});
