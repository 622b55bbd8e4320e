/** Runs `--real` and the sweeps as a user would. It checks counts and lower bounds, which hold on a busy machine. */
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import type { ComplexityRow } from "../src/bench/complexity-report.ts";
import type { LoadRow } from "../src/bench/load-report.ts";
import { Site } from "../../cli/test/site.ts";

const NARSES = fileURLToPath(new URL("../../narses/bin/narses.js", import.meta.url));
const SHORT = "--rounds 1 --seconds 1 --warm-up 0 --timeout 120";

let site: Site;
beforeEach(() => void (site = new Site()));
afterEach(() => site.close());

function rowsOf<Row>(line: string): Row[] {
  const { status, stdout, stderr } = spawnSync(process.execPath, [NARSES, ...site.argv(`bench ${line} --json`)], {
    encoding: "utf8",
  });
  expect(status, stderr).toBe(0);
  return JSON.parse(stdout).rows;
}

test.each(["--batch 1", "--batch 260", "--scenario checkpoint", "--scenario view-change --slots 3 --open 2"])(
  "four real replicas of each engine send what the model counts with %s",
  (flags) => {
    const rows = rowsOf<ComplexityRow>(`complexity --n 4 --real ${flags}`);
    expect(rows).toHaveLength(4);
    for (const {
      real,
      counted: { messages, bytes },
      byType,
      busiestBytes,
      requests,
      replies,
    } of rows) {
      expect(real).toMatchObject({ messages, bytes, byType, busiestBytes, requests, replies });
      expect(real?.transportBytes).toBeGreaterThanOrEqual(messages);
    }
  },
);

test("a sweep delays every message, and kills the primary halfway through the cluster's own interval", () => {
  const flags = "--engine linear,raft --f 1 --delay 30 --kill-primary --set checkpointInterval=8";
  const [linear, raft] = rowsOf<LoadRow>(`latency ${flags} ${SHORT}`);
  expect([linear, raft]).toMatchObject([
    { n: 4, pause: { slots: 4 } },
    { n: 3, pause: { slots: 4 } },
  ]);
  // A timer may fire a millisecond early.
  expect(linear?.rounds[0]?.p50Ms).toBeGreaterThan(7 * 29);
  expect(raft?.rounds[0]?.p50Ms).toBeGreaterThan(4 * 29);
});

test("a sweep of rates is plotted, and reports the rate that it could not sustain", () => {
  const [, high] = rowsOf<LoadRow>(`latency --replicas 1 --bundle 100 --rate 500,1000000 ${SHORT} --csv @load.csv`);
  expect(high?.limits.map(({ code }) => code)).toContain("RATE_MISSED");
  expect(readFileSync(site.path("load-latency.svg"), "utf8")).toContain(">1M<");
});

test("Ctrl-C keeps the finished rows, and leaves no process and no directory", async () => {
  const temporary = site.path("temporary");
  mkdirSync(temporary);
  const argv = site.argv(`bench latency --replicas 1,4,7 ${SHORT} --csv @out.csv`);
  const child = spawn(process.execPath, [NARSES, ...argv], {
    env: { ...process.env, TMPDIR: temporary },
    stdio: "ignore",
  });
  onTestFinished(() => void child.kill());
  const replicas = (): string[] =>
    execFileSync("ps", ["-Awwo", "args"], { encoding: "utf8" })
      .split("\n")
      .filter((line) => line.includes(temporary));
  await vi.waitUntil(() => replicas().length === 4, { timeout: 120_000, interval: 100 });
  child.kill("SIGINT");
  expect(await once(child, "exit")).toEqual([130, null]);
  expect(JSON.parse(readFileSync(site.path("out.json"), "utf8")).rows).toMatchObject([{ n: 1 }]);
  expect([...replicas(), ...readdirSync(temporary).filter((name) => name.startsWith("narses-bench"))]).toEqual([]);
});
