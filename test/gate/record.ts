/**
 * Reads and writes the record of earlier runs. It has one line for each check and size, so that git can merge two
 * records line by line. A line that is missing or unreadable only makes its check run.
 */
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";

export type Size = "small" | "full";

/** The latest pass of one check. */
export interface Run {
  readonly check: string;
  readonly size: Size;
  /** The hash of the files that concerned the check, or "failed" if it has failed since. */
  readonly inputs: string;
  /** The commit that was checked out. Uncommitted changes count in `inputs`. */
  readonly commit: string;
  readonly date: string;
  /** The duration, while other checks ran beside it. */
  readonly seconds: number;
}

const HEADER = "check\tsize\tinputs\tcommit\tdate\tseconds";
const LINE = /^([^\t]+)\t(small|full)\t(\w+)\t(\w+)\t([\dTZ:-]+)\t(\d+)$/;

export class Runs {
  readonly #latest = new Map<string, Run>();

  constructor(text = "") {
    for (const line of text.split(/\r?\n/)) {
      const [, check, size, inputs = "", commit = "", date = "", seconds] = LINE.exec(line) ?? [];
      if (check === undefined) continue;
      const run = { check, size: size as Size, inputs, commit, date, seconds: Number(seconds) };
      // A merge leaves the lines of both branches.
      if (date >= (this.of(check, run.size)?.date ?? "")) this.add(run);
    }
  }

  of(check: string, size: Size): Run | undefined {
    return this.#latest.get(`${check}\t${size}`);
  }

  add(run: Run): void {
    this.#latest.set(`${run.check}\t${run.size}`, run);
  }

  /** A pass at full size counts for the small size too, which keeps its own duration. */
  passed(run: Omit<Run, "inputs">, inputs: Readonly<Record<Size, string>>): void {
    const seconds = this.of(run.check, "small")?.seconds ?? run.seconds;
    this.add({ ...run, size: "small", inputs: inputs.small, seconds });
    this.add({ ...run, inputs: inputs[run.size] });
  }

  /** The check is then due at both sizes, even if no file that concerns it changes. */
  failed(check: string): void {
    for (const run of this.#latest.values()) if (run.check === check) this.add({ ...run, inputs: "failed" });
  }

  /** Leaves out the checks that no longer exist. */
  text(checks: ReadonlySet<string>): string {
    const lines = [...this.#latest.values()]
      .filter(({ check }) => checks.has(check))
      .map(({ check, size, inputs, commit, date, seconds }) => [check, size, inputs, commit, date, seconds].join("\t"));
    return `${[HEADER, ...lines.sort()].join("\n")}\n`;
  }
}

export const readRuns = (path: string): Runs => new Runs(existsSync(path) ? readFileSync(path, "utf8") : "");

/** Replaces the file in one step, so that an interrupted gate keeps what has passed. */
export function writeRuns(path: string, runs: Runs, checks: ReadonlySet<string>): void {
  writeFileSync(`${path}.new`, runs.text(checks));
  renameSync(`${path}.new`, path);
}
