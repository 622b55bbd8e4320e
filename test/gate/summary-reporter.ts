/**
 * Prints the number of skipped tests, and a final line for machines: `N passed, N failed`. If NARSES_TEST_REPORT names
 * a file, the details go there for the gate.
 */
import { writeFileSync } from "node:fs";
import type { Reporter, TestModule } from "vitest/node";
import { LEFT_OUT_TEXT } from "./platforms.ts";

export interface Skipped {
  readonly file: string;
  readonly name: string;
}

export interface Report {
  passed: number;
  readonly failures: string[];
  readonly skipped: Skipped[];
  /** The files that ran. */
  readonly files: string[];
}

type Errors = readonly { readonly message: string; readonly actual?: unknown }[];

const MESSAGE_LENGTH_MAX = 1_000;

/** Vitest shortens the values in a message, so the whole received value follows it. */
function failure(where: string, [first]: Errors): string {
  const received = typeof first?.actual !== "string" ? "" : `; it received ${first.actual.replaceAll(/\s+/g, " ")}`;
  return `${where}: ${`${first?.message}${received}`.slice(0, MESSAGE_LENGTH_MAX)}`;
}

function addModule(report: Report, module: TestModule): void {
  const file = module.relativeModuleId;
  const tests = [...module.children.allTests()];
  for (const test of tests) {
    const result = test.result();
    if (result.state === "passed") report.passed++;
    else if (result.state === "failed") report.failures.push(failure(`${file} > ${test.fullName}`, result.errors));
    else report.skipped.push({ file, name: test.fullName });
  }
  if (module.state() === "failed" && tests.every((test) => test.ok())) {
    const errors = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors());
    report.failures.push(failure(`${file} failed outside its tests`, errors));
  }
  report.files.push(file);
}

export default class SummaryReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], errors: Errors): void {
    const failures = errors.map((error) => failure("an error was not caught", [error]));
    const report: Report = { passed: 0, failures, skipped: [], files: [] };
    for (const module of modules) addModule(report, module);
    const file = process.env["NARSES_TEST_REPORT"];
    if (file !== undefined) writeFileSync(file, JSON.stringify(report));
    process.stdout.write(LEFT_OUT_TEXT);
    process.stdout.write(`\n${report.skipped.length} skipped\n${report.passed} passed, ${failures.length} failed\n`);
  }
}
