/** Checks that each benchmark runs, meets its closed forms and writes a report. Speed is left to the benchmarks. */
import { execFile, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { StoredResult } from "@narses/complexity/internal";
import { compare } from "../src/compare.ts";
import { GOALS } from "../src/load/goals.ts";
import { writeReadme, writeTargets } from "../src/reference.ts";

const MAIN = fileURLToPath(new URL("../src/main.ts", import.meta.url));
const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const MARKERS = [
  "<!-- figures: written by `pnpm bench reference`, do not edit -->",
  "<!-- end of figures -->",
] as const;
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
  await bench("targets", "--tiny", "--out", join(directory, "targets"));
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

  test("targets fills every row that it can measure, and marks the others", () => {
    const { targets, metrics } = stored("targets");
    const has = (program: string): boolean => spawnSync(program, ["--help"]).error === undefined;
    expect(targets.map(({ name }) => name)).toEqual(Object.values(GOALS).map(({ name }) => name));
    expect(targets.flatMap(({ name, met }) => (met === undefined ? [name] : []))).toEqual([
      ...(has("etcd") ? [] : [GOALS.p50ToEtcd.name]),
      GOALS.pause.name,
    ]);
    expect(Object.entries(metrics).filter(([, { value }]) => !(value > 0))).toEqual([]);
    expect(report("targets")).not.toContain("failed");
    expect(report("targets")).toContain(has("cometbft") ? "CometBFT, gossip tuned" : "`cometbft` is not on PATH");
  });

  test("mirrors measures both kinds of read, and a replica with 0, 1 and 16 mirrors", async () => {
    await bench("mirrors", "--tiny", "--out", join(directory, "mirrors"));
    const { metrics, targets } = stored("mirrors");
    expect(Object.values(metrics).map(({ value }) => value > 0)).toEqual(Array<boolean>(8).fill(true));
    expect(targets).toMatchObject([{ target: "at most 1/5" }]);
  });

  test("etcd measures gets and puts through a gateway with both engines", async () => {
    await bench("etcd", "--tiny", "--out", join(directory, "etcd"));
    const { metrics, targets } = stored("etcd");
    for (const name of ["Raft get", "Raft put", "PBFT get", "PBFT put"])
      expect(metrics[`${name} CPU`]?.value).toBeGreaterThan(0);
    expect(targets).toHaveLength(4);
  });

  test("state measures a replica and a mirror of the etcd state machine", async () => {
    await bench("state", "--tiny", "--out", join(directory, "state"));
    const { metrics, targets } = stored("state");
    expect(Object.entries(metrics).filter(([, { value }]) => !(value > 0))).toEqual([]);
    expect(targets).toHaveLength(3);
  });

  test("zookeeper measures writes, reads and watch events through a gateway with both engines", async () => {
    await bench("zookeeper", "--tiny", "--out", join(directory, "zookeeper"));
    const { metrics, targets } = stored("zookeeper");
    for (const name of ["Raft pipelined writes", "Raft reads", "PBFT single writes", "PBFT watch events"])
      expect(metrics[`${name} CPU`]?.value).toBeGreaterThan(0);
    expect(targets).toHaveLength(4);
  });

  test("consul measures writes, reads, DNS and wakings through a gateway with both engines", async () => {
    await bench("consul", "--tiny", "--out", join(directory, "consul"));
    const { metrics, targets } = stored("consul");
    for (const name of ["Raft writes", "Raft DNS answers", "PBFT reads", "PBFT wakings"])
      expect(metrics[`${name} CPU`]?.value).toBeGreaterThan(0);
    expect(targets).toHaveLength(6);
  });

  test("worst gets a refusal for a range over many large values, and measures the second client", async () => {
    await bench("worst", "--tiny", "--only", "kv", "--out", join(directory, "worst"));
    const { metrics, summary } = stored("worst");
    expect(summary[0]?.rows.find(([, request]) => String(request).startsWith("a range"))?.[2]).toBe("WORK_EXCEEDED");
    expect(metrics["longest wait"]?.value).toBeGreaterThan(0);
  });

  test("sizes measures both modes of PBFT in real processes", async () => {
    await bench("sizes", "--tiny", "--n", "5", "--out", join(directory, "sizes"));
    const { metrics } = stored("sizes");
    for (const mode of ["pbft", "linear"]) expect(metrics[`sizes: ${mode}, n = 5, pause`]?.value).toBeGreaterThan(0);
  });

  test("ratios measures every load with and without the parameters", async () => {
    await bench("ratios", "--tiny", "--out", join(directory, "ratios"));
    const { metrics, targets } = stored("ratios");
    expect(Object.keys(metrics).filter((name) => name.includes("with the parameters"))).toHaveLength(5);
    expect(Object.entries(metrics).filter(([, { value }]) => !(value > 0))).toEqual([]);
    expect(targets).toHaveLength(12);
  });

  test("no message bypasses the delay", () => {
    const { metrics } = stored("targets");
    expect(metrics["n = 4, 50 ms apart, p50"]?.value).toBeGreaterThan(5 * 50);
    expect(metrics["n = 3, Raft, 50 ms apart, p50"]?.value).toBeGreaterThan(4 * 50);
  });

  test("writing the target tables into the README leaves the reference tables unchanged", () => {
    const file = join(directory, "targets.md");
    const before = readFileSync(writeReadme(directory, file), "utf8");
    const after = readFileSync(writeTargets(stored("targets"), file), "utf8");
    expect(after.slice(0, before.length)).toBe(before);
    expect(after.slice(before.length)).toMatch(/targets --tiny[^]*payments by import[^]*Raft, n = 3/);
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

  test("the tables of the README come from the results, between its markers, and nothing else changes", () => {
    const file = join(directory, "README.md");
    const around = (figures: string): string => `before\n${MARKERS[0]}${figures}${MARKERS[1]}\nafter\n`;
    writeFileSync(file, around("\nold figures\n"));
    writeReadme(directory, file);
    const text = readFileSync(file, "utf8");
    expect(text.startsWith(`before\n${MARKERS[0]}`) && text.endsWith(`${MARKERS[1]}\nafter\n`)).toBe(true);
    expect(text).not.toContain("old figures");
    expect(text).toMatch(/\| pbft, n = 4 \| \d/);
    expect(text).toContain("closed forms are met");
    expect(text).toContain("[complexity](reference/complexity/report.md)");
    writeFileSync(file, MARKERS[0]);
    expect(() => writeReadme(directory, file)).toThrow(RangeError);
  });
});
