/** Checks that each benchmark runs, meets its closed forms and writes a report. Speed is left to the benchmarks. */
import { execFile, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { StoredResult } from "@narses/complexity/internal";
import { compare } from "../src/compare.ts";
import { readFigures } from "../src/figures/pages.ts";
import { PARTS, RATIO_PARTS } from "../src/figures/parts.ts";
import { RATIOS } from "../src/load/ratios.ts";

const MAIN = fileURLToPath(new URL("../src/main.ts", import.meta.url));
const ROOT = fileURLToPath(new URL("../..", import.meta.url));
let directory = "";

/** Runs the benchmark command as a user would. */
function bench(...args: readonly string[]): Promise<void> {
  return new Promise((resolve, reject) => {
    execFile(
      process.execPath,
      ["--import", "tsx", "--conditions=@narses/source", MAIN, ...args],
      { cwd: ROOT },
      (error, _, stderr) => (error === null ? resolve() : reject(new RangeError(stderr))),
    );
  });
}

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "narses-bench-smoke-"));
  await bench("all", "--tiny", "--out", directory);
  await bench("figures", "--tiny", "--baseline", ROOT, "--out", join(directory, "figures"));
}, 1_800_000);
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const stored = (name: string): StoredResult =>
  JSON.parse(readFileSync(join(directory, name, "result.json"), "utf8")) as StoredResult;
const report = (name: string): string =>
  readFileSync(join(directory, name, "report.html"), "utf8") + readFileSync(join(directory, name, "report.md"), "utf8");

describe("benchmarks", () => {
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

  test("figures measures every part, and names a peer that is not installed", () => {
    const { parts, length } = readFigures(join(directory, "figures", "figures.json"));
    expect(length).toBe("tiny");
    expect(Object.keys(parts)).toEqual(Object.keys(PARTS));
    const text = JSON.stringify(parts);
    expect(text).not.toMatch(/"failed"|failed under|baseline/);
    const hasComet = spawnSync("cometbft", ["--help"]).error === undefined;
    expect(text).toContain(hasComet ? "CometBFT had version" : "`cometbft` is not on PATH");
  });

  test.each([
    "peers: Narses Raft, one at a time, CPU µs per operation",
    "etcd: Raft get CPU",
    "etcd: PBFT put CPU",
    "zookeeper: Raft pipelined writes CPU",
    "zookeeper: PBFT watch events CPU",
    "consul: Raft DNS answers CPU",
    "consul: PBFT wakings CPU",
    "mirrors: from a mirror CPU",
    "mirrors: 64 in flight, 16 following CPU",
    "ledger: CPU of a payment",
    "state: Restart of a gateway and its mirror",
    "sizes: linear, n = 4, pause",
    "worst: longest wait",
  ])("figures has a value for %s", (name) => {
    expect(stored("figures").metrics[name]?.value).toBeGreaterThan(0);
  });

  test("a baseline gives every compared figure a ratio", () => {
    const sections = stored("figures").sections.filter(({ title }) => title === RATIOS);
    expect(sections).toHaveLength(RATIO_PARTS.length);
    expect(JSON.stringify(sections)).not.toMatch(/–|failed/);
  });

  test("a run that is too short to warm up says so", () => {
    for (const text of [report("figures"), JSON.stringify(stored("figures"))])
      for (const system of ["Narses PBFT", "Raft", "the control"])
        expect(text).toContain(`The cost of ${system} never became level`);
  });

  test("worst gets a refusal for a range over many large values", () => {
    const [table] = stored("figures").sections.find(({ title }) => title === "All expensive requests")?.tables ?? [];
    expect(table?.rows.find(([, request]) => String(request).startsWith("a range"))?.[2]).toBe("WORK_EXCEEDED");
  });

  test("keys compares many keys and aimed keys with the baseline", async () => {
    await bench("keys", "--tiny", "--baseline", ROOT, "--out", join(directory, "keys"));
    expect(report("keys")).toMatch(/A random update among 20,000 keys[^]*this checkout, aimed/);
  }, 600_000);

  test("no message bypasses the delay", () => {
    const { metrics } = stored("figures");
    expect(metrics["distance: PBFT, 50 ms apart, p50"]?.value).toBeGreaterThan(5 * 50);
    expect(metrics["distance: Raft, 50 ms apart, p50"]?.value).toBeGreaterThan(4 * 50);
  });

  test.each([
    ["pageLgo=false", /there is no parameter pageLgo \[USAGE\]\n$/],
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
    expect(compare(a, other, 5)).toMatch(
      /\*\*Different conditions: the commands .*, the versions of Node differ\.\*\*/,
    );
    expect(() => compare(a, join(directory, "throughput"), 5)).toThrow(/of complexity/);
  });
});
