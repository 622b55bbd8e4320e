/** Defines `complexity`, `throughput`, `latency` and `sizes` as lists of command lines of the installed `narses bench`. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { BenchResult, Outcome } from "@narses/lab";
import { EXIT } from "@narses/core";

const NARSES = fileURLToPath(new URL("../../packages/narses/bin/narses.js", import.meta.url));
const APP = fileURLToPath(new URL("app.ts", import.meta.url));
/** Turns off fsync, to measure what durability costs. LevelDB still syncs by itself, once per checkpoint. */
const NOT_DURABLE =
  'data:text/javascript,import fs from "node:fs"; import module from "node:module";' +
  "fs.fsyncSync = fs.fdatasyncSync = () => {}; module.syncBuiltinESMExports();";

export interface Part {
  readonly name: string;
  /** The words after `narses bench`. */
  readonly line: string;
  readonly payloadBytes?: number;
  readonly volatile?: true;
}

export interface Length {
  readonly quick: boolean;
  readonly tiny: boolean;
  readonly n?: readonly number[];
}

/** Chooses among the values for a tiny, a quick and a full run. */
export const byLength = <T>({ tiny, quick }: Length, ...values: readonly [T, T, T]): T =>
  values[tiny ? 0 : quick ? 1 : 2];

const roundsOf = (length: Length): string =>
  byLength(length, "--warm-up 0 --rounds 1 --seconds 1", "--warm-up 4 --rounds 2", "--warm-up 12");

export function complexityParts(length: Length): readonly Part[] {
  const sizes = `complexity --f ${byLength(length, "1,2", "1,2,5,10", "1,2,3,5,10,21,33")}`;
  return [
    { name: "batch", line: sizes },
    { name: "large-batch", line: `${sizes} --batch 1000` },
    { name: "checkpoint", line: `${sizes} --scenario checkpoint` },
    { name: "view-change", line: `${sizes} --scenario view-change --slots 4` },
    { name: "real", line: `complexity --real --n ${byLength(length, "4 --engine pbft", "4", "4,7,16")}` },
  ];
}

export function throughputParts(length: Length): readonly Part[] {
  const bundled = `throughput ${roundsOf(length)} --bundle 100 --in-flight 6`;
  const sizes = `--engine pbft,raft --f ${byLength(length, "1", "1,2", "1,2,3")}`;
  const parts: Part[] = [
    { name: "bundled", line: `${bundled} ${sizes}` },
    { name: "not-durable", line: bundled, volatile: true },
    { name: "signed-alone", line: `throughput ${roundsOf(length)} --in-flight 32 ${sizes}` },
    { name: "crashed-backup", line: `${bundled} --crashed 1` },
    { name: "one-replica", line: `${bundled} --replicas 1` },
    { name: "empty-operations", line: bundled, payloadBytes: 0 },
    { name: "large-operations", line: bundled, payloadBytes: 1_024 },
  ];
  return parts.slice(0, byLength(length, 2, 3, parts.length));
}

export function latencyParts(length: Length): readonly Part[] {
  const latency = `latency ${roundsOf(length)}`;
  const rates = `${latency} --clients 8 --rate ${byLength(length, "", "100,400", "50,100,200,400,800,1600")}`;
  const sizes = byLength(length, "1", "1 --kill-primary", "1,2,3 --kill-primary");
  const parts = [
    { name: "one-at-a-time", line: `${latency} --engine pbft,raft --f ${sizes}` },
    { name: "offered-load", line: rates },
    { name: "crashed-backup", line: `${rates} --crashed 1` },
  ];
  return parts.slice(0, byLength(length, 1, 2, parts.length));
}

export function sizesParts(length: Length): readonly Part[] {
  const sizes = length.n?.join() ?? byLength(length, "4", "4,7,16", "4,7,16,31,64");
  const line = `latency ${roundsOf(length)} --engine pbft,linear --replicas ${sizes} --kill-primary --timeout 300`;
  return [{ name: "sizes", line }];
}

/**
 * Runs one command line, and returns its report if it finished any row. A failure sets the exit status of this process.
 * Ctrl-C reaches the command too, so this process only waits for its rows.
 */
export async function runPart({ line, payloadBytes = 128, volatile }: Part): Promise<BenchResult | undefined> {
  const directory = mkdtempSync(join(tmpdir(), "narses-preset-"));
  const load = /^(?:complexity|faults)/.test(line) ? [] : ["--app", APP];
  const node = volatile ? ["--import", NOT_DURABLE] : [];
  const env = { ...process.env, NARSES_BENCH_PAYLOAD_BYTES: String(payloadBytes) };
  const args = [...node, NARSES, "bench", ...line.split(" "), ...load, "--csv", join(directory, "part.csv")];
  const child = spawn(process.execPath, args, { env, stdio: ["ignore", "ignore", "inherit"] });
  const onInterrupt = (): void => {
    process.exitCode = EXIT.interrupted;
  };
  const onTerminate = (): void => void child.kill();
  process.once("SIGINT", onInterrupt).once("SIGTERM", onTerminate);
  try {
    await once(child, "exit");
    if (child.exitCode !== 0 && !isInterrupted()) process.exitCode = child.exitCode ?? EXIT.internal;
    const file = join(directory, "part.json");
    return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as { report: BenchResult }).report : undefined;
  } finally {
    process.off("SIGINT", onInterrupt).off("SIGTERM", onTerminate);
    rmSync(directory, { recursive: true, force: true });
  }
}

export const isInterrupted = (): boolean => process.exitCode === EXIT.interrupted;

/** Puts the part's name before every name in its report, so that several parts can share a report. */
function named({ name, line }: Part, { summary, sections, checks, metrics }: BenchResult): Outcome {
  const section = {
    title: name,
    text: [`\`narses bench ${line}\``, ...sections.flatMap(({ text = [] }) => text)],
    plots: sections.flatMap(({ plots = [] }) => plots).map((plot) => ({ ...plot, id: `${name}-${plot.id}` })),
    tables: [...summary.slice(1), ...sections.flatMap(({ tables = [] }) => tables)],
  };
  return {
    summary: summary.slice(0, 1).map((table) => ({ ...table, title: `${name}: ${table.title}` })),
    sections: [section],
    checks: checks.map((check) => ({ ...check, name: `${name}: ${check.name}` })),
    metrics: Object.fromEntries(Object.entries(metrics).map(([key, metric]) => [`${name}: ${key}`, metric])),
  };
}

/** Runs the parts and then `rest`, which measures what only a checkout can. */
export async function runParts(
  parts: readonly Part[],
  progress: (text: string) => void,
  rest?: () => Promise<Outcome>,
): Promise<Outcome> {
  const all: Outcome[] = [];
  for (const part of parts) {
    if (isInterrupted()) break;
    progress(`narses bench ${part.line}`);
    const report = await runPart(part);
    all.push(report ? named(part, report) : { sections: [{ title: part.name, text: ["This part finished no row."] }] });
  }
  if (rest !== undefined && !isInterrupted()) all.push(await rest());
  return joinOutcomes(all);
}

export function joinOutcomes(all: readonly Outcome[]): Outcome {
  return {
    summary: all.flatMap(({ summary = [] }) => summary),
    sections: all.flatMap(({ sections = [] }) => sections),
    checks: all.flatMap(({ checks = [] }) => checks),
    metrics: Object.fromEntries(all.flatMap(({ metrics = {} }) => Object.entries(metrics))),
  };
}
