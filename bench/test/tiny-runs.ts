/** Runs benchmarks at their smallest size, and reads what they have written. A test file has one folder of results. */
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { StoredResult } from "@narses/lab";
import { readFigures } from "../src/figures/pages.ts";

const MAIN = fileURLToPath(new URL("../src/main.ts", import.meta.url));
export const ROOT = fileURLToPath(new URL("../..", import.meta.url));
export const directory = mkdtempSync(join(tmpdir(), "narses-bench-smoke-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

/** Runs the benchmark command as a user would, and returns its notes of progress. */
export function bench(...args: readonly string[]): Promise<string> {
  return new Promise((resolve, reject) => {
    execFile(process.execPath, ["--conditions=@narses/source", MAIN, ...args], { cwd: ROOT }, (error, _, stderr) =>
      error === null ? resolve(stderr) : reject(new RangeError(stderr)),
    );
  });
}

export const stored = (name: string): StoredResult =>
  JSON.parse(readFileSync(join(directory, name, "result.json"), "utf8")) as StoredResult;
export const report = (name: string): string =>
  readFileSync(join(directory, name, "report.html"), "utf8") + readFileSync(join(directory, name, "report.md"), "utf8");

/** The parts of `bench figures` that measure a service or a mirror, and that have no baseline. */
export const SERVICE_PARTS = ["zookeeper", "consul", "mirrors"];

/** Measures these parts of `bench figures` before the tests of the file, and tests that they yield these figures. */
export function measureFigures(names: readonly string[], figures: readonly string[]): void {
  const out = join(directory, "figures");
  let progress = "";
  beforeAll(async () => {
    progress = await bench("figures", "--tiny", "--baseline", ROOT, "--out", out, "--only", ...names);
  }, 1_800_000);

  test("figures measures every chosen part", () => {
    const { parts, length } = readFigures(join(out, "figures.json"));
    expect([length, Object.keys(parts).sort()]).toEqual(["tiny", names.toSorted()]);
    const reasons = progress.match(/.* failed: .*/g)?.join("\n");
    expect(JSON.stringify(parts), reasons).not.toMatch(/"failed"|failed under/);
    // The other checkout is not published. The baseline of a fault is a run of this one.
    expect(JSON.stringify({ ...parts, faults: undefined })).not.toContain("baseline");
  });

  test.each(figures)("figures has a value for %s", (name) => {
    expect(stored("figures").metrics[name]?.value).toBeGreaterThan(0);
  });
}
