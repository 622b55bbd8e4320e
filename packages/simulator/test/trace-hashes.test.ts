/**
 * A seed gives the same trace on every machine and every version of Node. The record beside this test holds the traces
 * of some seeds, so a refactoring that changes behaviour fails here. After a change that is meant to alter behaviour,
 * run this test with `TRACE_HASHES_REWRITE=1`, and give the reason in the commit.
 */
import { readFileSync, writeFileSync } from "node:fs";
import process from "node:process";
import { beforeAll, describe, expect, test } from "vitest";
import { simulate, simulateEngine, type SimResult } from "../src/index.ts";

const RECORD = new URL("trace-hashes.json", import.meta.url);
const REWRITE = process.env["TRACE_HASHES_REWRITE"] === "1";

const entry = ({ traceHash, events, outcome }: SimResult): string => `${traceHash} ${events} events ${outcome}`;
const RUNS: readonly (readonly [string, () => Promise<string>])[] = [
  ...[1, 2, 3, 4, 5, 6, 7, 8].map(
    (seed) =>
      [`engine ${seed}`, async () => entry(await Promise.resolve(simulateEngine({ seed, chaosMs: 600 })))] as const,
  ),
  ...[1, 2, 3, 4].map(
    (seed) => [`replica ${seed}`, async () => entry(await simulate({ seed, chaosMs: 300 }))] as const,
  ),
  ...([undefined, "raft", "paxos"] as const).map((engine) => {
    const options = {
      seed: 5,
      n: 4,
      faults: "network",
      changes: 2,
      chaosMs: 1_000,
      ...(engine && { engine }),
    } as const;
    return [`${engine ?? "pbft"} with reconfigurations`, async () => entry(await simulate(options))] as const;
  }),
  ...[1, 2, 3, 4].map((seed) => {
    const options = { seed, n: 4, faults: "all", changes: seed % 2, chaosMs: 800 } as const;
    const run = seed < 3 ? simulateEngine : simulate;
    return [`all faults ${seed}`, async () => entry(await run(options))] as const;
  }),
  ...[1, 2].map((seed) => {
    const options = { seed, n: 4, faults: "all", chaosMs: 800, parameters: { compactViewChange: false } } as const;
    const run = seed < 2 ? simulateEngine : simulate;
    return [`classic view change ${seed}`, async () => entry(await run(options))] as const;
  }),
];

const recorded = (): Record<string, string> => JSON.parse(readFileSync(RECORD, "utf8")) as Record<string, string>;

describe("the recorded traces", () => {
  beforeAll(async () => {
    if (!REWRITE) return;
    const traces: Record<string, string> = {};
    for (const [name, run] of RUNS) traces[name] = await run();
    writeFileSync(RECORD, `${JSON.stringify(traces, undefined, 2)}\n`);
  });

  test("are those of the seeds that this test runs, and all differ", () => {
    expect(Object.keys(recorded())).toEqual(RUNS.map(([name]) => name));
    expect(new Set(Object.values(recorded())).size).toBe(RUNS.length);
  });

  test.each(RUNS)("%s gives its recorded trace", async (name, run) => {
    expect(await run()).toBe(recorded()[name]);
  });
});
