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

const PARTY = { n: 4, load: [{ clients: 2 }], distances: 20, strikes: "primary", outOfOffice: ["blames"] } as const;

function correctShareOf(terms: readonly { view: number; lengthMs: number }[]): number {
  const timeOf = (chosen: typeof terms) => chosen.reduce((sum, { lengthMs }) => sum + lengthMs, 0);
  return timeOf(terms.filter(({ view }) => view % 4 !== 0)) / timeOf(terms);
}

test("a party that gets its slower successor skipped cannot cut another term short as well", async () => {
  const { terms } = await runTerms({ ...PARTY, inOffice: "races", slowness: [1, 1.5, 1, 1], seconds: 96 });
  const cycles = terms.filter(({ view }) => view >= 4 && view < 12);
  // The attack must have worked, or the share would prove nothing.
  expect(cycles.map(({ view }) => view)).toEqual([4, 6, 7, 8, 10, 11]);
  expect(correctShareOf(cycles)).toBeGreaterThanOrEqual(0.63);
});

test.each(["parts", "floods"] as const)("a primary that %s keeps no request waiting for 12 s", async (inOffice) => {
  const { groups } = await runTerms({ ...PARTY, inOffice, seconds: 54 });
  expect(groups[0].longestMs).toBeGreaterThan(9_000);
  expect(groups[0].longestMs).toBeLessThan(12_000);
});

test.each([1, 2, 3])(
  "a party that loads the slower replica %i, and then withholds its votes, takes one term",
  async (slower) => {
    const slowness = [0, 1, 2, 3].map((id) => (id === slower ? 1.5 : 1));
    const outOfOffice = ["frames", "abstains"] as const;
    const { terms, groups } = await runTerms({
      ...PARTY,
      inOffice: "floods",
      outOfOffice,
      distances: 50,
      slowness,
      seconds: 80,
    });
    // Only the backlog of the slower replica lets a request wait that long.
    expect(groups[0].longestMs).toBeGreaterThan(11_500);
    expect(correctShareOf(terms.filter(({ view }) => view >= 4 && view < 8))).toBeGreaterThanOrEqual(0.63);
  },
);
