/** A Vitest runner that stays alive, and runs a test file for each request of `trials.ts`. The sources load only once. */
import { connect } from "node:net";
import { createInterface } from "node:readline";
import * as fc from "fast-check";
import { TestRunner, vi, type RunnerTask as Task, type RunnerTestCase as Test } from "vitest";
import { startTests } from "vitest/internal/browser";
import { Probe, PROBE_GLOBAL } from "./probe.ts";

export interface Trial {
  readonly file: string;
  /** The positions of the tests to run. Without them, all tests of the file run. */
  readonly tests?: readonly number[] | undefined;
  /** If there are any, only the tests whose full title contains one of them run. `%s` and `%i` match any text. */
  readonly titles?: readonly string[];
  readonly mutant?: string;
  readonly callsMax?: number;
}

export interface Outcome {
  /** The first failure, after which no test runs. `test` is -1 if the file failed outside its tests. */
  readonly failure?: { readonly test: number; readonly text: string };
  /** The number of calls of the probe. */
  readonly calls: number;
  readonly tests: readonly { readonly ms: number; readonly reached: readonly string[] }[];
}

/** A test that passes the probe more often than this is too slow to try. Unlike its time, this count is repeatable. */
const TEST_CALLS_MAX = 300_000;

const probe = new Probe();
Object.assign(globalThis, { [PROBE_GLOBAL]: probe });
// A kill must be repeatable, so property tests draw the same inputs in every trial.
fc.configureGlobal({ seed: 1, endOnFailure: true });

const hasFailed = (task: Task): boolean => task.result?.state === "fail" && task.result.errors !== undefined;

const tasksOf = (tasks: readonly Task[]): Task[] =>
  tasks.flatMap((task) => (task.type === "test" ? [task] : [task, ...tasksOf(task.tasks)]));

const testsOf = (files: readonly Task[]): Test[] => tasksOf(files).filter((task) => task.type === "test");

const titleOf = ({ suite, name }: Task): string => (suite === undefined ? name : `${titleOf(suite)} ${name}`);

const hasTitle = (test: Test, title: string): boolean =>
  title.split(/%[si]/).every((part) => titleOf(test).includes(part));

export default class TrialRunner extends TestRunner {
  #isServing = false;
  #hasFailed = false;
  #callsBefore = 0;
  #reachedBy = new Map<Task, Set<string>>();
  #reachedOutside = new Set<string>();

  /** Vitest evaluates only a setup file again on each import. */
  override importFile(path: string): unknown {
    return super.importFile(path, "setup");
  }

  async onBeforeCollect(): Promise<void> {
    if (this.#isServing) return;
    this.#isServing = true;
    // Vitest has added hooks that report to its main process, which needs to know nothing of the trials.
    Object.assign(this, { onTaskUpdate: undefined, onCollectStart: undefined });
    const socket = connect({ port: Number(process.env["TRIALS_PORT"]), host: "127.0.0.1", noDelay: true });
    socket.write(`${process.pid}\n`);
    for await (const line of createInterface(socket))
      socket.write(`${JSON.stringify(await this.#try(JSON.parse(line) as Trial))}\n`);
    process.kill(process.pid, "SIGKILL");
  }

  override onBeforeRunTask(test: Test): Promise<void> {
    if (this.#hasFailed) test.mode = "skip";
    if (test.mode === "run") {
      this.#callsBefore = probe.calls;
      probe.reached = new Set();
      this.#reachedBy.set(test, probe.reached);
    }
    return super.onBeforeRunTask(test);
  }

  override onAfterRunTask(test: Test): void {
    this.#hasFailed ||= hasFailed(test);
    if (probe.calls - this.#callsBefore > TEST_CALLS_MAX) this.#reachedBy.delete(test);
    probe.reached = this.#reachedOutside;
    super.onAfterRunTask(test);
  }

  async #try({ file, tests: chosen, titles = [], mutant, callsMax = Infinity }: Trial): Promise<Outcome> {
    this.#hasFailed = false;
    this.#reachedBy = new Map();
    this.#reachedOutside = new Set();
    Object.assign(probe, { active: mutant, reached: this.#reachedOutside, calls: 0, callsLeft: callsMax });
    const onCollected = (files: Task[]): void => {
      for (const [i, test] of testsOf(files).entries()) {
        const isNamed = titles.length === 0 || titles.some((title) => hasTitle(test, title));
        if (!isNamed || chosen?.includes(i) === false) test.mode = "skip";
      }
    };
    const files = await startTests([file], Object.assign(this, { onCollected }));
    Object.assign(probe, { active: undefined, callsLeft: Infinity });
    vi.useRealTimers().restoreAllMocks();

    const tests = testsOf(files);
    const failed = tasksOf(files).find(hasFailed);
    const text = `${failed?.name}: ${failed?.result?.errors?.[0]?.message.slice(0, 200)}`;
    return {
      ...(failed !== undefined && { failure: { test: tests.indexOf(failed as Test), text } }),
      calls: probe.calls,
      tests: (mutant === undefined && chosen === undefined ? tests : []).map((test) => ({
        ms: test.result?.duration ?? 0,
        reached: [...new Set([...this.#reachedOutside, ...(this.#reachedBy.get(test) ?? [])])],
      })),
    };
  }
}
