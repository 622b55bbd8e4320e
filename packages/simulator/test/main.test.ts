/**
 * Tests the command line. It prints the plan first and the repeat command last, and its exit code names the outcome.
 */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const sim = (...args: readonly string[]): { readonly status: number | null; readonly lines: readonly string[] } => {
  const { status, stdout } = spawnSync(process.execPath, ["packages/simulator/bin/narses-sim.js", ...args], {
    cwd: root,
    encoding: "utf8",
  });
  return { status, lines: stdout.trim().split("\n") };
};

describe("narses-sim", () => {
  test("a passing seed prints its plan, outcome and repeat command, and exits with code 0", () => {
    const { status, lines } = sim("5", "--engine", "pbft", "--faults", "crash", "--n", "4", "--chaos", "300");
    expect(status).toBe(0);
    expect(lines[0]).toMatch(/^seed 5: n = 4, f = 1, faults crash/);
    expect(lines.some((line) => line.startsWith("ok "))).toBe(true);
    expect(lines.at(-1)).toBe("repeat: npx narses-sim 5 --engine pbft --faults crash --n 4 --chaos 300 --trace 60");
  });

  test("a failing seed prints the failure and its trace with a legend, and exits with the code for safety", () => {
    const run = (seed: number): ReturnType<typeof sim> =>
      sim(String(seed), "--n", "4", "--byzantine", "2", "--faults", "byzantine", "--policies", "equivocate");
    // Find the first seed that fails. Each attempt starts a process.
    let found: ReturnType<typeof sim> | undefined;
    for (let seed = 0; seed <= 5 && found?.status !== 2; seed++) found = run(seed);
    expect(found?.status).toBe(2);
    expect(found?.lines.some((line) => /^safety \(/.test(line))).toBe(true);
    expect(found?.lines.join("\n")).toContain("v view, n sequence number");
  });

  test("a campaign with failing seeds prints a summary and exits with a failure code", () => {
    const { status, lines } = sim(
      "1",
      "--seeds",
      "6",
      "--n",
      "4",
      "--byzantine",
      "2",
      "--faults",
      "byzantine",
      "--policies",
      "equivocate",
    );
    expect([1, 2]).toContain(status);
    expect(lines.some((line) => /^seeds +6, [1-6] failed$/.test(line))).toBe(true);
    expect(lines.at(-2)).toMatch(/^failing seeds +[1-6](, [1-6])*$/);
    expect(lines.at(-1)).toMatch(/^6 seeds, [1-6] failed, \d+ events, [\d.]+ ms of CPU per 1,000 events, \d+ s$/);
  });

  test("a campaign prints the table of features, unless --no-features leaves them out", () => {
    const args = ["--seeds", "2", "--depth", "engine", "--chaos", "100", "--workers", "1"];
    expect(sim(...args).lines.join("\n")).toMatch(/^runs with a feature .*\n {2}linear mode( +\d){5}$/m);
    expect(sim(...args, "--no-features").lines.join("\n")).not.toContain("runs with a feature");
  });

  test("wrong usage is explained, and exits with code 64", () => {
    const { status, lines } = sim("--faults", "gremlins");
    expect(status).toBe(64);
    expect(lines[0]).toContain(
      "--faults must be one of none, crash, network, disk, clock, byzantine, all, got gremlins",
    );
    expect(lines[1]).toBe("(run npx narses-sim --help for usage)");
    expect(sim("replay", "not-there.json")).toEqual({
      status: 64,
      lines: ["ENOENT: no such file or directory, open 'not-there.json': check the path"],
    });
  });

  test("help shows the options of a run, examples and the exit codes", () => {
    const { status, lines } = sim("--help");
    expect(status).toBe(0);
    const help = lines.join("\n");
    for (const part of [
      "--faults <kind>",
      "npx narses-sim --app ./my-app.ts --seed 42 --faults byzantine",
      "   3  liveness",
      "  64  wrong usage",
    ])
      expect(help).toContain(part);
  });
});
