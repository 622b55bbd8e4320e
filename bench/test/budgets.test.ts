/**
 * Holds what an operation costs one replica of the shipped programs, with the defaults of a new cluster. Nothing is
 * timed. After an intended change, run this file with BUDGETS_REWRITE=1, which stores the new counts in budgets.json.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { inLockStep, measureInLockStep, submitOpening } from "../src/replay/lock-step.ts";
import type { Counts } from "../src/replay/probe.ts";
import { withSolos } from "../src/replay/solo.ts";
import { payments, puts } from "../src/replay/workloads.ts";

const FILE = new URL("budgets.json", import.meta.url);
/** Each run has new keys, which move entries between pages, and LevelDB chooses when it compacts. */
const MARGINS: Counts = { hashes: 1.05, reads: 1.3, syncs: 1.1, writtenBytes: 1.15 };
/** A checkpoint reads each small page that it replaces, because the earlier checkpoints keep that page. */
const SMALL_PAGES_READ_MAX = 4;
const COUNTS = Object.keys(MARGINS) as (keyof Counts)[];
/** The vote log allocates its space during the first slots. The measured slots include one checkpoint. */
const FIRST_SLOT = 96;
const END_SLOT = 224;

test.each([
  ["a payment in a state larger than its cache", payments(100, 100), 1],
  ["a put of 3 KB", puts(200, 5), undefined],
  ["a lone operation", puts(50, 1, 128), undefined],
])("%s stays within its budget", async (name, workload, cacheMib) => {
  const [costs] = await withSolos(
    workload.product,
    [{ cacheMib, env: { NARSES_BENCH_SCRUB: "off" } }],
    async (solos) => {
      for (const solo of solos) await submitOpening(solo, workload);
      await inLockStep(solos, workload, 0, FIRST_SLOT * workload.perSlot);
      return measureInLockStep(solos, workload, FIRST_SLOT * workload.perSlot, END_SLOT * workload.perSlot);
    },
  );
  const budgets = JSON.parse(readFileSync(FILE, "utf8")) as Record<string, Partial<Counts>>;
  if (process.env["BUDGETS_REWRITE"] === "1") {
    budgets[name] = Object.fromEntries(COUNTS.map((what) => [what, Number(costs?.[what].toPrecision(3))]));
    writeFileSync(FILE, `${JSON.stringify(budgets, undefined, 2)}\n`);
  }
  for (const what of COUNTS) {
    if (what === "writtenBytes" && Number.isNaN(costs?.[what])) continue; // Only Linux reports them.
    const fixed = what === "reads" ? SMALL_PAGES_READ_MAX / ((END_SLOT - FIRST_SLOT) * workload.perSlot) : 0;
    expect.soft(costs?.[what], what).toBeLessThanOrEqual((budgets[name]?.[what] ?? 0) * MARGINS[what] + fixed);
    // A probe that no longer sees a kind of call must not pass for a saving.
    if (what !== "reads" || cacheMib !== undefined) expect.soft(costs?.[what], what).toBeGreaterThan(0);
  }
});
