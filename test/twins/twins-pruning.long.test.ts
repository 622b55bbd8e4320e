/**
 * Checks that the pruned Twins enumeration misses nothing. It must reach the same outcomes and find the same mutants as
 * an exhaustive search, which merges no states, runs whole rounds on whole disks and uses a new request in each round.
 * `TWINS_ROUNDS=4` goes one round deeper, for every first leader, and takes minutes.
 */
import process from "node:process";
import { describe, expect, test } from "vitest";
import { FULL } from "../support/size.ts";
import type { Disk } from "../../packages/simulator/src/engine/disk.ts";
import { runRound } from "./cluster.ts";
import { type EnumerationOptions, type Leaders, Search } from "./enumerate.ts";
import { type Disks, freshDisks, nodesOf, type Mutant } from "./nodes.ts";
import { compact } from "./compact.ts";
import { type LocalId, swapCopies, type Symmetry } from "./symmetry.ts";

const ROUNDS = Number(process.env["TWINS_ROUNDS"] ?? 3);
const N4 = { n: 4, twinned: 1, stopAtViolation: false } as const;

interface Everything {
  readonly keys: Set<string>;
  readonly sequences: number;
  /** The number of violations in each round. */
  readonly violations: ReadonlyMap<number, number>;
}

const keyOf = (symmetry: Symmetry, disks: Disks): string =>
  symmetry.keyOf(disks.map((disk, index) => symmetry.intern(index, disk)));

const canonicalKey = (symmetry: Symmetry, disks: Disks): string =>
  symmetry.canonical(disks.map((disk, index) => symmetry.intern(index, disk))).key;

function runWith(options: EnumerationOptions): Search {
  const search = new Search(options);
  search.run();
  return search;
}

function leadersAfter({ leaders, n }: EnumerationOptions, before: number): readonly number[] {
  const next = (before + 1) % n;
  return { "in-turn": [next], "same-or-next": [before, next], any: Array.from({ length: n }, (_, leader) => leader) }[
    leaders
  ];
}

/**
 * Runs every sequence on uncompacted disks. It numbers the twins as the pruned search does, because that numbering
 * determines the order of messages.
 */
function everything(options: EnumerationOptions, symmetry: Symmetry): Everything {
  const keys = new Set<string>();
  const violations = new Map<number, number>();
  let sequences = 0;
  const walk = (before: Disks, round: number, leader: number): void => {
    for (let partition = 0; partition < 2 ** before.length; partition += 2) {
      const { disks, violation } = runRound(options, before, { partition, leader }, round);
      if (violation !== undefined) {
        violations.set(round, (violations.get(round) ?? 0) + 1);
        continue;
      }
      const { key, swapped } = symmetry.canonical(disks.map((disk, index) => symmetry.intern(index, disk)));
      if (round < options.rounds)
        for (const next of leadersAfter(options, leader)) walk(swapCopies(disks, swapped, options.n), round + 1, next);
      else {
        sequences++;
        keys.add(options.leaders === "same-or-next" ? `${leader}|${key}` : key);
      }
    }
  };
  walk(freshDisks(options), 1, options.firstLeader);
  return { keys, sequences, violations };
}

describe("the pruned search compared with an exhaustive one", () => {
  const deep = ROUNDS > 3 ? [0, 1, 2, 3] : [2];
  test.each<[Leaders, number, number]>([
    ...deep.map((first): [Leaders, number, number] => ["in-turn", first, ROUNDS]),
    ...(ROUNDS > 3 ? [0, 1, 2, 3] : [3]).map((first): [Leaders, number, number] => ["same-or-next", first, ROUNDS - 1]),
    ["any", 0, ROUNDS - 1],
  ])(
    "with leaders %s from %i and %i rounds, both reach the same outcomes",
    (leaders, firstLeader, rounds) => {
      const options: EnumerationOptions = { ...N4, rounds, firstLeader, leaders, outcomes: true };
      const search = new Search(options);
      const { steps } = search.run();
      const { keys, sequences } = everything(options, search.symmetry);
      expect(sequences).toBe(16 * (16 * leadersAfter(options, 0).length) ** (rounds - 1));
      expect(steps).toBeLessThanOrEqual(sequences);
      expect([...keys].sort()).toEqual([...search.keys.keys()].sort());
    },
    1_800_000,
  );

  test.each<[string, Mutant, number]>([
    ["a quorum of two", { quorum: 2 }, 1],
    ["what was voted and decided is forgotten at a restart", { forgets: ["pre-prepared", "prepared", "committed"] }, 2],
  ])("both find the mutant (%s) in the same round", (_, bug, round) => {
    const options: EnumerationOptions = { ...N4, rounds: round, firstLeader: 0, leaders: "in-turn", bug };
    const search = new Search(options);
    const { violations } = search.run();
    expect(Math.min(...violations.map(({ scenario }) => scenario.length))).toBe(round);
    expect([...everything(options, search.symmetry).violations.keys()]).toEqual([round]);
  });

  test("the pruned search finds a violation between the two sides of a partition", () => {
    // In {r0a r1 | r2 r3 r0b} both sides decide, and neither sees the other.
    const search = new Search({ ...N4, rounds: 1, firstLeader: 0, leaders: "in-turn", bug: { quorum: 2 } });
    expect(
      search
        .run()
        .violations.some(({ oracle, scenario }) => oracle === "agreement" && scenario[0]?.partition === 0b11100),
    ).toBe(true);
  });
});

describe("merged states", () => {
  test.each<[Leaders, number, number, number]>([
    ["in-turn", 1, 4, 10],
    ["same-or-next", 0, FULL ? 3 : 2, FULL ? 10 : 5],
    ["any", 3, 2, 5],
  ])(
    "with leaders %s from %i and %i rounds, they stay equivalent after any further round",
    (leaders, firstLeader, rounds, samples) => {
      const pairs = new Map<string, readonly [readonly LocalId[], readonly LocalId[]]>();
      const onMerged = (kept: readonly LocalId[], other: readonly LocalId[]): void => {
        if (kept.join() !== other.join()) pairs.set(`${kept.join()}|${other.join()}`, [kept, other]);
      };
      const { symmetry, violations } = runWith({ ...N4, rounds, firstLeader, leaders, outcomes: true, onMerged });
      expect(pairs.size).toBeGreaterThanOrEqual(samples);
      const sample = [...pairs.values()].filter((_, i) => i % Math.floor(pairs.size / samples) === 0);
      for (const pair of sample) {
        const [kept, other] = pair.map((state) => state.map((id) => symmetry.local(id).disk));
        for (let partition = 0; partition < 32; partition += 2) {
          for (let leader = 0; leader < 4; leader++) {
            const [a, b] = [kept, other].map((disks) =>
              canonicalKey(symmetry, runRound(N4, disks as Disks, { partition, leader }, rounds + 1).disks),
            );
            expect(b).toBe(a);
          }
        }
      }
      expect(violations).toEqual([]);
    },
  );
});

describe("a compacted disk", () => {
  test("stays equivalent to the original disk after another round, in every partition", () => {
    const options: EnumerationOptions = { ...N4, rounds: 1, firstLeader: 0, leaders: "in-turn" };
    const { symmetry } = new Search(options);
    const round = (disks: readonly Disk[], partition: number, ordinal: number): Disks =>
      runRound(options, disks, { partition, leader: (ordinal - 1) % 4 }, ordinal).disks;
    // These rounds change views, re-propose and execute slots and stabilise checkpoints, so the full log holds many
    // superseded records.
    let disks: Disks = freshDisks(options);
    let dropped = 0;
    for (const [i, partition] of [0b00000, 0b00110, 0b11000, 0b10010, 0b00100, 0b00000, 0b01000].entries()) {
      disks = round(disks, partition, i + 1);
      const short = disks.map(compact);
      dropped += disks.reduce(
        (sum, disk, index) => sum + disk.records.length - (short[index] as Disk).records.length,
        0,
      );
      for (let next = 0; next < 2 ** nodesOf(options).length; next += 2) {
        expect(keyOf(symmetry, round(short, next, i + 2))).toBe(keyOf(symmetry, round(disks, next, i + 2)));
      }
    }
    expect(dropped).toBeGreaterThan(50);
  });
});
