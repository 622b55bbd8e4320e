/**
 * Tests a single Twins round, and that the search can find a violation. `twins.long.test.ts` runs every scenario of
 * three rounds, and `pnpm sim:twins` runs all seven rounds.
 */
import { describe, expect, test } from "vitest";
import { CHECKPOINT_INTERVAL, runRound } from "./cluster.ts";
import { recoveredLogOf } from "./compact.ts";
import { enumerateTwins, LEADERS } from "./enumerate.ts";
import { type Disks, freshDisks } from "./nodes.ts";
import { Symmetry } from "./symmetry.ts";

const SHAPE = { n: 4, twinned: 1 } as const;
const symmetry = new Symmetry({ n: 4, twinned: 1, prepares: 2, checkpointInterval: CHECKPOINT_INTERVAL });
const keyOf = (disks: Disks): string => symmetry.keyOf(disks.map((disk, index) => symmetry.intern(index, disk)));

describe("twins", () => {
  test.each([0, 1, 2, 3])(
    "an unpartitioned cluster executes in the view of the round's leader, replica %i",
    (leader) => {
      const { disks, executed } = runRound(
        { n: 4, twinned: 0 },
        freshDisks({ n: 4, twinned: 0 }),
        { partition: 0, leader },
        1,
      );
      expect(executed).toBe(1);
      expect(disks.map(({ records }) => recoveredLogOf(records).entered?.view ?? 0)).toEqual([
        leader,
        leader,
        leader,
        leader,
      ]);
    },
  );

  test("a side of a partition without a quorum advances by only one view", () => {
    const { disks, executed } = runRound(
      { n: 4, twinned: 0 },
      freshDisks({ n: 4, twinned: 0 }),
      { partition: 0b1100, leader: 3 },
      1,
    );
    expect(executed).toBe(0);
    expect(disks.map(({ records }) => recoveredLogOf(records).left?.view)).toEqual([1, 1, 1, 1]);
  });

  test("negative control: f + 1 twins break agreement in the first round", () => {
    const { violations } = enumerateTwins({
      n: 4,
      twinned: 2,
      rounds: 1,
      firstLeader: 0,
      leaders: "in-turn",
      stopAtViolation: false,
    });
    expect(violations.length).toBeGreaterThan(0);
    expect(violations.every((v) => v.kind === "safety" && v.oracle === "agreement")).toBe(true);
  });

  test.each(LEADERS)("negative control: f + 1 twins break agreement with leaders %s", (leaders) => {
    const { violations } = enumerateTwins({
      n: 4,
      twinned: 2,
      rounds: 2,
      firstLeader: 1,
      leaders,
      stopAtViolation: true,
    });
    expect(violations[0]).toMatchObject({ kind: "safety", oracle: "agreement" });
  });

  test("negative control: f + 1 twins break agreement also when a correct replica leads first", () => {
    const { violations } = enumerateTwins({
      n: 4,
      twinned: 2,
      rounds: 3,
      firstLeader: 2,
      leaders: "in-turn",
      stopAtViolation: true,
    });
    expect(violations.length).toBeGreaterThan(0);
  });

  test("the search also works for n = 1 and n = 7", () => {
    expect(
      enumerateTwins({ n: 1, twinned: 0, rounds: 3, firstLeader: 0, leaders: "in-turn", stopAtViolation: true }),
    ).toMatchObject({ violations: [], executedMax: 3 });
    expect(
      enumerateTwins({ n: 7, twinned: 2, rounds: 1, firstLeader: 0, leaders: "in-turn", stopAtViolation: true })
        .violations,
    ).toEqual([]);
  });

  test("a round is deterministic and does not modify the disks that it is given", () => {
    const disks = freshDisks(SHAPE);
    const [first, second] = [1, 1].map((ordinal) => runRound(SHAPE, disks, { partition: 0b00110, leader: 0 }, ordinal));
    expect(keyOf(first?.disks ?? [])).toBe(keyOf(second?.disks ?? []));
    expect(keyOf(disks)).toBe(keyOf(freshDisks(SHAPE)));
  });

  test("states differ by what was prepared, and not by the signers or the values of digests", () => {
    const after = (partition: number, ordinal = 1): string =>
      keyOf(runRound(SHAPE, freshDisks(SHAPE), { partition, leader: 1 }, ordinal).disks);
    // The nodes are r0a r1 r2 r3 r0b. A different request changes the digest but gives an equivalent state.
    expect(after(0b11000, 2)).toBe(after(0b11000));
    expect(after(0b11000)).not.toBe(after(0b10000));
    expect(after(0b11000)).not.toBe(after(0b01001));
  });
});
