/** Generates the tables of bench/results/README.md, which holds the raw output of the benchmark runs. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describeEnvironment, markdownTable, targetTable, type StoredResult } from "@narses/complexity/internal";
import { WHOLE, RESULTS } from "./benchmarks.ts";

export const REFERENCE: string = join(RESULTS, "reference");
const README = join(RESULTS, "README.md");
const END = "<!-- end of figures -->";

/**
 * Loads the stored results of a whole run.
 * @throws RangeError when a benchmark has no result in `directory`.
 */
function stored(directory: string): readonly StoredResult[] {
  return WHOLE.map(({ name }) => {
    const file = join(directory, name, "result.json");
    if (!existsSync(file))
      throw new RangeError(
        `${file} is missing; run \`pnpm bench reference\`, or \`pnpm bench all\` and pass its directory with --from`,
      );
    return JSON.parse(readFileSync(file, "utf8")) as StoredResult;
  });
}

export function figuresOf(results: readonly StoredResult[]): string {
  const [first] = results;
  const environment = new Map(first === undefined ? [] : describeEnvironment(first.environment));
  const load = results.map(({ benchmark, environment: e }) => `${benchmark} ${e.loadBefore}`).join(", ");
  const total = Math.round(results.reduce((sum, { environment: { seconds } }) => sum + seconds, 0) / 60);
  const parts = [
    `Commit ${first?.environment.commit ?? "unknown"}; ${environment.get("Machine") ?? ""}; Node ${environment.get("Node") ?? ""}; ${first?.environment.startedAt.slice(0, 10) ?? ""}, ${total} minutes. Load average before each part: ${load}. ` +
      `Reports: ${results.map(({ benchmark }) => `[${benchmark}](reference/${benchmark}/report.md)`).join(", ")}.`,
  ];
  for (const { checks, summary } of results) {
    if (checks.total > 0)
      parts.push(
        `${(checks.total - checks.failed.length).toLocaleString("en-US")} of ${checks.total.toLocaleString("en-US")} closed forms are met.`,
      );
    parts.push(...summary.map(markdownTable));
  }
  return parts.join("\n\n");
}

/** Writes the section of `command`, in place of its earlier one if the file has one. Returns the file written. */
function writeFigures(file: string, command: string, figures: string): string {
  const text = existsSync(file) ? readFileSync(file, "utf8") : "# Raw benchmark output\n\n";
  const marker = `<!-- figures: written by \`pnpm bench ${command}\`, do not edit -->`;
  const [before = "", rest = `${END}\n`] = text.split(marker);
  if (!rest.includes(END)) throw new RangeError(`${file} lacks the line "${END}"; add it, or delete the file`);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${before}${marker}\n\n${figures}\n\n${rest.slice(rest.indexOf(END))}`);
  return file;
}

export const writeReadme = (directory: string = REFERENCE, file: string = README): string =>
  writeFigures(file, "reference", figuresOf(stored(directory)));

export function writeTargets(
  { environment, targets, summary }: Omit<StoredResult, "checks">,
  file: string = README,
): string {
  const run = describeEnvironment(environment)
    .map(([what, text]) => `${what}: ${text}.`)
    .join(" ");
  return writeFigures(
    file,
    "targets --readme",
    [run, ...[targetTable(targets) ?? [], summary].flat().map(markdownTable)].join("\n\n"),
  );
}
