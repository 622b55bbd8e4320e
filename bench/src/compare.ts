/**
 * Compares two results. Counts must agree and CPU times should be close. Wall-clock times are comparable only on the
 * same idle machine.
 */
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { describeEnvironment, type Environment, figure, type Metric, type StoredResult } from "@narses/lab";

function load(path: string): StoredResult {
  const file = statSync(path).isDirectory() ? join(path, "result.json") : path;
  const result = JSON.parse(readFileSync(file, "utf8")) as StoredResult;
  if (result.version !== 1) throw new RangeError(`${file} is not a benchmark result in format version 1`);
  return result;
}

/** Returns the change from `a` to `b` in percent of `a`. It is infinite when only `a` is 0. */
const change = (a: number, b: number): number =>
  a === b ? 0 : a === 0 ? Number.POSITIVE_INFINITY : (100 * (b - a)) / a;

function line(name: string, a: Metric, b: Metric): string {
  const percent = change(a.value, b.value);
  const better = percent === 0 ? "" : percent < 0 === (b.better === "lower") ? "better" : "worse";
  return `| ${name} | ${figure(a.value)} | ${figure(b.value)} | ${b.unit} | ${percent > 0 ? "+" : ""}${Number.isFinite(percent) ? percent.toFixed(1) : "∞"} % | ${better} |`;
}

/** Returns a warning if the two runs were made under different conditions. */
function caution(a: Environment, b: Environment): string | undefined {
  const differing = [
    ...(a.command === b.command
      ? []
      : ["the commands (a shorter run warms up less, so it uses more CPU per operation)"]),
    ...(a.processor === b.processor && a.cores === b.cores && a.platform === b.platform ? [] : ["the machines"]),
    ...(a.node === b.node ? [] : ["the versions of Node"]),
    ...(a.signatures === b.signatures ? [] : ["the implementations of Ed25519"]),
  ];
  return differing.length === 0
    ? undefined
    : `**Different conditions: ${differing.join(", ")} differ.** Only the counts are comparable.`;
}

/**
 * Returns the comparison as Markdown.
 * @throws RangeError when a file is not a result, or the results are from different benchmarks.
 */
export function compare(pathA: string, pathB: string, thresholdPercent: number): string {
  const a = load(pathA);
  const b = load(pathB);
  if (a.benchmark !== b.benchmark)
    throw new RangeError(`cannot compare a result of ${a.benchmark} (${pathA}) with one of ${b.benchmark} (${pathB})`);
  const names = Object.keys(a.metrics).filter((name) => name in b.metrics);
  const out = [`# ${b.title}: A against B`, ""];
  const environments = [describeEnvironment(a.environment), describeEnvironment(b.environment)] as const;
  environments[0].forEach(([name, value], i) => out.push(`- ${name}: A ${value}; B ${environments[1][i]?.[1] ?? "–"}`));
  const warning = caution(a.environment, b.environment);
  if (warning !== undefined) out.push("", warning);
  for (const kind of ["count", "cpu", "memory", "time"] as const) {
    const rows = names.flatMap((name) => {
      const metricA = a.metrics[name];
      const metricB = b.metrics[name];
      return metricA?.kind === kind && metricB !== undefined ? [{ name, metricA, metricB }] : [];
    });
    if (rows.length === 0) continue;
    const shown = rows.filter(
      ({ metricA, metricB }) => Math.abs(change(metricA.value, metricB.value)) >= thresholdPercent,
    );
    const caveat = kind === "time" ? ": compare only runs on the same quiet machine" : "";
    out.push(
      "",
      `## ${kind}${caveat}`,
      "",
      `${rows.length - shown.length} of ${rows.length} figures differ by less than ${thresholdPercent} %.`,
    );
    if (shown.length > 0)
      out.push(
        "",
        "| figure | A | B | unit | change | |",
        "| --- | ---: | ---: | --- | ---: | --- |",
        ...shown.map(({ name, metricA, metricB }) => line(name, metricA, metricB)),
      );
  }
  const missing = [
    ...Object.keys(a.metrics).filter((name) => !(name in b.metrics)),
    ...Object.keys(b.metrics).filter((name) => !(name in a.metrics)),
  ];
  if (missing.length > 0)
    out.push(
      "",
      `Present in only one result: ${missing.length} figures, ` +
        `${missing.slice(0, 5).join("; ")}${missing.length > 5 ? " …" : ""}`,
    );
  return `${out.join("\n")}\n`;
}
