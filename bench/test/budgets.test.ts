/**
 * Bounds the hashes, page reads, syncs and written bytes of an operation under each load. Nothing is timed. After an
 * intended change, run this file with BUDGETS_REWRITE=1, which stores the new counts in budgets.json.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { CASES } from "../src/replay/cases.ts";
import type { Counts } from "../src/replay/counts.ts";
import { measureCase } from "../src/replay/executors.ts";
import { inLockStep, measureInLockStep } from "../src/replay/lock-step.ts";
import { withSolos } from "../src/replay/solo.ts";
import { puts } from "../src/replay/workloads.ts";

const FILE = new URL("budgets.json", import.meta.url);
/** The speed of the disk decides when a page is read from a write in flight, and LevelDB chooses when it compacts. */
const MARGINS: Counts = { hashes: 1.05, reads: 1.3, syncs: 1.15, writtenBytes: 1.15 };
/** A whole run may have a few calls more or less, such as the syncs of a page file that ends at another moment. */
const CALLS_OF_SLACK = 8;
const COUNTS = Object.keys(MARGINS) as (keyof Counts)[];
const SLOTS = 128;

const work = mkdtempSync(join(tmpdir(), "narses-budgets-"));
afterAll(() => rmSync(work, { recursive: true, force: true }));

function expectWithinBudget(name: string, operations: number, costs: Counts | undefined): void {
  const budgets = JSON.parse(readFileSync(FILE, "utf8")) as Record<string, Partial<Counts>>;
  if (process.env["BUDGETS_REWRITE"] === "1") {
    budgets[name] = Object.fromEntries(COUNTS.map((what) => [what, Number(costs?.[what].toPrecision(3))]));
    writeFileSync(FILE, `${JSON.stringify(budgets, undefined, 2)}\n`);
  }
  for (const what of COUNTS) {
    if (what === "writtenBytes" && Number.isNaN(costs?.[what])) continue; // Only Linux reports them.
    const budget = budgets[name]?.[what] ?? 0;
    const fixed = CALLS_OF_SLACK / operations;
    expect.soft(costs?.[what], what).toBeLessThanOrEqual(budget * MARGINS[what] + fixed);
    // A probe that no longer sees a kind of call must not pass for a saving.
    expect.soft(costs?.[what], what).toBeGreaterThanOrEqual(budget / 2 - fixed);
  }
}

// The old records, the cache and the slots shrink together, so that the large states still outgrow their cache.
test.each(Object.keys(CASES))(
  "an operation of the load %s stays within its budget",
  async (name) => {
    const perSlot = Math.ceil((CASES[name]?.perSlot ?? 0) / 5);
    const [costs] = await measureCase({ name, work, perSlot, scale: 1 / 32, intervals: [1, 1] }, [{}]);
    expectWithinBudget(name, SLOTS * perSlot, costs);
  },
  120_000,
);

test("a lone operation of a whole replica stays within its budget", async () => {
  const workload = puts(50, 1, 128);
  // The vote log allocates its space during the first slots. The measured slots include one checkpoint.
  const first = 96;
  const [costs] = await withSolos(workload.product, [{ env: { NARSES_BENCH_SCRUB: "off" } }], async (solos) => {
    await inLockStep(solos, workload, 0, first);
    return measureInLockStep(solos, workload, first, first + SLOTS);
  });
  expectWithinBudget("a lone operation", SLOTS, costs);
});
