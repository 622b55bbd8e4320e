/** Checks that each benchmark runs, meets its closed forms and writes a report. Speed is left to the benchmarks. */
import { statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { compare } from "../src/compare.ts";
import { bench, directory, report, ROOT, stored } from "./tiny-runs.ts";

beforeAll(() => bench("all", "--tiny", "--out", directory));

test("complexity meets every closed form, in memory and over sockets", () => {
  const result = stored("complexity");
  expect(result.checks.failed).toEqual([]);
  expect(result.checks.total).toBeGreaterThan(200);
  expect(result.metrics["real: pbft, n = 4, messages"]?.value).toBe(24);
  expect(result.metrics["batch: raft, n = 3, messages"]?.value).toBe(4);
  expect(report("complexity")).toContain("<svg");
  expect(statSync(join(directory, "complexity", "messages.png")).size).toBeGreaterThan(10_000);
});

test("throughput measures clusters of processes, with and without fsync", () => {
  for (const cluster of ["bundled: pbft, n = 4", "bundled: raft, n = 3", "not-durable: pbft, n = 4"])
    expect(stored("throughput").metrics[`${cluster}, throughput`]?.value).toBeGreaterThan(0);
});

test("latency measures one operation at a time", () => {
  for (const cluster of ["pbft, n = 4", "raft, n = 3"])
    expect(stored("latency").metrics[`one-at-a-time: ${cluster}, latency`]?.value).toBeGreaterThan(0);
});

test("keys compares many keys and aimed keys with the baseline", async () => {
  await bench("keys", "--tiny", "--baseline", ROOT, "--out", join(directory, "keys"));
  expect(report("keys")).toMatch(/A random update among 20,000 keys[^]*this checkout, aimed/);
}, 600_000);

test.each([
  ["pageLgo=false", /^error: --variant names pageLgo, but there is no such parameter\n$/m],
  ["cacheMib=abc", /^error: --variant needs a whole number for cacheMib, but got "abc"\n$/],
])("the wrong variant %s is explained without a stack trace", async (variant, message) => {
  await expect(bench("replay", "--tiny", "--variant", variant)).rejects.toThrow(message);
});

test("compare finds nothing between a run and itself, and refuses different benchmarks", () => {
  const a = join(directory, "complexity");
  expect(compare(a, a, 5)).not.toMatch(/better|Different conditions/);
  const result = stored("complexity");
  const other = join(directory, "other.json");
  writeFileSync(
    other,
    JSON.stringify({
      ...result,
      environment: { ...result.environment, command: "pnpm bench complexity", node: "v0" },
    }),
  );
  expect(compare(a, other, 5)).toMatch(/\*\*Different conditions: the commands .*, the versions of Node differ\.\*\*/);
  expect(() => compare(a, join(directory, "throughput"), 5)).toThrow(/of complexity/);
});
