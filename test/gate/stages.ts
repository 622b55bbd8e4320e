/** Runs the stages of the gate as processes, and keeps their times and results. */
import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Report } from "./summary-reporter.ts";
import type { Case } from "./select.ts";
import { isExpected, wasChosen } from "./skips.ts";

type Command = readonly [program: string, ...args: string[]];

export class Stages {
  readonly failures: string[] = [];
  readonly #times: string[] = [];
  #passed = 0;
  #skipped = 0;

  /** Returns why the command failed, or undefined if it succeeded. */
  async #run(name: string, [program, ...args]: Command, env: NodeJS.ProcessEnv): Promise<string | undefined> {
    const began = performance.now();
    const ending = await new Promise((resolve) => {
      const child = spawn(program, args, { env, stdio: ["ignore", "inherit", "inherit"] });
      child.once("error", (error) => resolve(error.message));
      child.once("exit", (status, signal) => resolve(status ?? signal));
    });
    this.#times.push(`${((performance.now() - began) / 1_000).toFixed(0).padStart(6)} s  ${name}`);
    return ending === 0 ? undefined : `the stage "${name}" ended with ${String(ending)}`;
  }

  /** Runs a command, which counts as one test. */
  async step(name: string, command: Command): Promise<void> {
    const failure = await this.#run(name, command, process.env);
    if (failure === undefined) this.#passed++;
    else this.failures.push(failure);
  }

  /** Runs Vitest and counts its tests. An unexpected skip is a failure. Returns the durations of the files. */
  async tests(
    name: string,
    command: Command,
    variables: NodeJS.ProcessEnv,
    cases: readonly Case[] = [],
  ): Promise<Report["seconds"]> {
    const directory = mkdtempSync(join(tmpdir(), "narses-gate-"));
    const file = join(directory, "report.json");
    const env = { ...process.env, ...variables, NARSES_TEST_REPORT: file };
    const failure = await this.#run(name, command, env);
    const report = existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Report) : undefined;
    rmSync(directory, { recursive: true });
    if (report === undefined) {
      this.failures.push(failure ?? `the stage "${name}" reported no tests`);
      return {};
    }
    this.#passed += report.passed;
    this.failures.push(...report.failures);
    if (failure !== undefined && report.failures.length === 0) this.failures.push(failure);
    for (const test of report.skipped.filter((skipped) => wasChosen(skipped, cases))) {
      if (isExpected(test, env)) this.#skipped++;
      else
        this.failures.push(`${test.file} > ${test.name}: it was skipped, and test/gate/skips.ts does not expect that`);
    }
    for (const chosen of cases) if (!(chosen.file in report.seconds)) this.failures.push(`${chosen.file} did not run`);
    return report.seconds;
  }

  /** The summary repeats the failures, so that nobody has to search a long log for them. */
  summary(): string {
    return [
      ...this.#times,
      ...this.failures.map((failure) => `FAILED ${failure}`),
      `${this.#skipped} skipped as expected`,
      `${this.#passed} passed, ${this.failures.length} failed`,
    ].join("\n");
  }
}
