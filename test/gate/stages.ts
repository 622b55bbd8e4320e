/** Runs the stages of the gate as processes, and keeps their times and results. */
import { spawn } from "node:child_process";
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isExpected } from "./skips.ts";
import type { Report } from "./summary-reporter.ts";

export interface Stage {
  readonly name: string;
  readonly command: readonly [program: string, ...args: string[]];
  readonly variables?: NodeJS.ProcessEnv;
  /** If this is given, the command runs Vitest, and these files must be among those that ran. */
  readonly tests?: readonly string[];
}

/** Returns the exit status, the signal, or the reason why the command did not start. */
async function endingOf({ command: [program, ...args] }: Stage, env: NodeJS.ProcessEnv, log: string): Promise<unknown> {
  const output = openSync(log, "w");
  try {
    return await new Promise((resolve) => {
      const child = spawn(program, args, { env, stdio: ["ignore", output, output] });
      child.once("error", (error) => resolve(error.message));
      child.once("exit", (status, signal) => resolve(status ?? signal));
    });
  } finally {
    closeSync(output);
  }
}

export class Stages {
  readonly failures: string[] = [];
  readonly #times: string[] = [];
  readonly #print: (text: string) => void;
  #passed = 0;
  #skipped = 0;

  constructor(print: (text: string) => void) {
    this.#print = print;
  }

  /** Prints the output when the stage ends, because several stages run at a time. */
  async run(stage: Stage): Promise<void> {
    const directory = mkdtempSync(join(tmpdir(), "narses-gate-"));
    const [log, report] = [join(directory, "log"), join(directory, "report.json")];
    const env = { ...process.env, ...stage.variables, ...(stage.tests && { NARSES_TEST_REPORT: report }) };
    this.#print(`started ${stage.name}`);
    const began = performance.now();
    const ending = await endingOf(stage, env, log);
    const seconds = (performance.now() - began) / 1_000;

    const failures = stage.tests === undefined ? [] : this.#count(stage, report, env);
    if (ending !== 0 && failures.length === 0) failures.push(`the stage "${stage.name}" ended with ${String(ending)}`);
    if (ending === 0 && stage.tests === undefined) this.#passed++;
    this.failures.push(...failures);
    this.#times.push(`${seconds.toFixed(0).padStart(6)} s  ${stage.name}`);
    const verdict = failures.length === 0 ? "passed" : "FAILED";
    this.#print(`${readFileSync(log, "utf8").trimEnd()}\n${verdict} ${stage.name} after ${seconds.toFixed(0)} s`);
    rmSync(directory, { recursive: true });
  }

  /** Counts the tests of a report, and returns their failures. An unexpected skip is a failure. */
  #count({ name, tests = [] }: Stage, path: string, env: NodeJS.ProcessEnv): string[] {
    if (!existsSync(path)) return [`the stage "${name}" reported no tests`];
    const { passed, failures, skipped, files } = JSON.parse(readFileSync(path, "utf8")) as Report;
    const unexpected = skipped.filter((test) => !isExpected(test, env));
    this.#passed += passed;
    this.#skipped += skipped.length - unexpected.length;
    return [
      ...failures,
      ...unexpected.map(
        (test) => `${test.file} > ${test.name}: it was skipped, and test/gate/skips.ts does not expect that`,
      ),
      ...tests.filter((file) => !files.includes(file)).map((file) => `${file} did not run`),
    ];
  }

  /** The summary repeats the failures, so that nobody has to search a long log for them. */
  summary(notes: readonly string[] = []): string {
    return [
      ...this.#times,
      ...notes,
      ...this.failures.map((failure) => `FAILED ${failure}`),
      `${this.#skipped} skipped as expected`,
      `${this.#passed} passed, ${this.failures.length} failed`,
    ].join("\n");
  }
}
