/** Searches for a test that fails with a mutant and passes without it. */
import { join } from "node:path";
import { mutantsOf, read } from "./catalogue.ts";
import { hashOf, type Journal } from "./journal.ts";
import { instrument } from "./probe.ts";
import { filesOf, ROOT, type Target } from "./targets.ts";
import type { Outcome } from "./trial-runner.ts";
import { Trials } from "./trials.ts";

/** The slower tests of a file run only after the quick tests of all files have missed a mutant. */
const QUICK_MS = 100;

interface Suite {
  readonly file: string;
  /** The hash of the test file and of the target's sources. */
  readonly version: string;
  readonly baseline: Outcome;
}

interface Attempt {
  readonly key: string;
  readonly suite: Suite;
  readonly tests: readonly number[];
  readonly ms: number;
}

export class Hunt {
  readonly #target: Target;
  readonly #journal: Journal;
  readonly #trials: Trials;
  readonly #version: string;
  readonly #suites: Suite[] = [];

  constructor(target: Target, journal: Journal) {
    const mutants = mutantsOf(target);
    const sources = new Map<string, string>();
    for (const file of new Set(mutants.map((mutant) => mutant.file))) {
      const own = mutants.filter((mutant) => mutant.file === file);
      sources.set(join(ROOT, file), instrument(read(file), own));
    }
    this.#target = target;
    this.#journal = journal;
    this.#trials = new Trials(sources);
    this.#version = hashOf([...sources.values()]);
  }

  /** Runs each test without a mutant, to learn which mutants it reaches. Returns the failures, whose files kill nothing. */
  async survey(): Promise<readonly string[]> {
    const failures: string[] = [];
    for (const file of filesOf(this.#target.tests, ".test.ts")) {
      const version = hashOf(this.#version, file, read(file));
      const baseline = this.#journal.get<Outcome>(version) ?? (await this.#trials.run({ file }));
      if (baseline.failure !== undefined) {
        failures.push(`${file} fails without a mutant, in ${baseline.failure.text}`);
        continue;
      }
      await this.#journal.remember(version, async () => baseline);
      this.#suites.push({ file, version, baseline });
    }
    return failures;
  }

  /** A mutant is "unreached" if it changes no value in any test. */
  async judge(mutant: string): Promise<"killed" | "survived" | "unreached"> {
    const attempts = this.#attemptsOn(mutant);
    if (attempts.some(({ key }) => this.#journal.get(key) === true)) return "killed";
    for (const { key, suite, tests } of attempts)
      if (await this.#journal.remember(key, () => this.#kills(mutant, suite, tests))) return "killed";
    return attempts.length === 0 ? "unreached" : "survived";
  }

  close(): Promise<void> {
    return this.#trials.close();
  }

  #attemptsOn(mutant: string): readonly Attempt[] {
    const attempts = this.#suites.flatMap((suite) => {
      const reaching = [...suite.baseline.tests.entries()].filter(([, { reached }]) => reached.includes(mutant));
      return [true, false].map((isQuick) => {
        const chosen = reaching.filter(([, { ms }]) => ms < QUICK_MS === isQuick);
        const tests = chosen.map(([position]) => position);
        const ms = chosen.reduce((sum, [, test]) => sum + test.ms, 0);
        return { key: hashOf(suite.version, mutant, tests), suite, tests, ms };
      });
    });
    return attempts.filter(({ tests }) => tests.length > 0).sort((a, b) => a.ms - b.ms);
  }

  async #kills(mutant: string, suite: Suite, tests: readonly number[] | undefined): Promise<boolean> {
    const { file, version, baseline } = suite;
    const { failure } = await this.#trials.run({ file, tests, mutant, callsMax: 20 * baseline.calls + 1_000_000 });
    if (failure === undefined) return false;
    // A test may depend on one that was left out, so the same tests must pass without the mutant.
    const ran = tests?.filter((test) => failure.test < 0 || test <= failure.test);
    const passes = async (): Promise<boolean> => (await this.#trials.run({ file, tests: ran })).failure === undefined;
    if (await this.#journal.remember(hashOf(version, "control", ran), passes)) return true;
    return tests !== undefined && this.#kills(mutant, suite, undefined);
  }
}
