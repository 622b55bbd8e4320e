/** Lists the benchmarks, runs them and reports their results. */
import { basename, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { observeEnvironment, resultOf, type BenchResult, type Outcome } from "@narses/lab";
import { commit } from "./commit.ts";
import { furtherCounts } from "./complexity/run.ts";
import { figures } from "./figures/figures.ts";
import { measureParts, RATIO_PARTS } from "./figures/parts.ts";
import { consulService } from "./load/consul-service.ts";
import { etcdService } from "./load/etcd-service.ts";
import { ledger } from "./load/ledger.ts";
import { mirrors } from "./load/mirrors.ts";
import { prepare, type Program } from "./load/program.ts";
import { sideBySide } from "./load/side-by-side.ts";
import { zooKeeperService } from "./load/zookeeper-service.ts";
import type { BenchOptions } from "./load/shapes.ts";
import { unreplicated } from "./load/unreplicated.ts";
import {
  byLength,
  complexityParts,
  isInterrupted,
  latencyParts,
  runParts,
  sizesParts,
  throughputParts,
} from "./presets.ts";
import { growth } from "./replay/growth.ts";
import { keys } from "./replay/keys.ts";
import { replay } from "./replay/replay.ts";
import { state } from "./replay/state.ts";
import { writeResult } from "./write.ts";
import { worstRequests } from "./worst/worst-requests.ts";

export const RESULTS: string = fileURLToPath(new URL("../results", import.meta.url));

export interface Flags {
  readonly quick: boolean;
  readonly tiny: boolean;
  readonly orders?: string;
  readonly n?: readonly number[];
  readonly only?: readonly string[];
  readonly baseline?: string;
  readonly variant?: readonly string[];
  /** The directory for the report. The default is a new directory below `results`. */
  readonly out?: string | undefined;
}

export interface Benchmark {
  readonly name: string;
  readonly title: string;
  readonly run: (flags: Flags, progress: (text: string) => void) => Promise<Outcome>;
}

interface Preset extends Benchmark {
  /** Estimates the duration on two idle cores. */
  readonly seconds: (flags: Flags) => number;
}

const COMPLEXITY: Preset = {
  name: "complexity",
  title: "Message complexity",
  seconds: (flags) => byLength(flags, 10, 60, 300),
  run: (flags, progress) => runParts(complexityParts(flags), progress, () => furtherCounts(flags, progress)),
};

const onProgram =
  (measure: (options: BenchOptions) => Promise<Outcome>): Benchmark["run"] =>
  async (flags, progress) =>
    measure({ ...flags, program: await programOf(progress), progress });
const THROUGHPUT: Preset = {
  name: "throughput",
  title: "Throughput and CPU per operation",
  seconds: (flags) => byLength(flags, 15, 110, 450),
  run: (flags, progress) =>
    runParts(throughputParts(flags), progress, async () =>
      unreplicated(await programOf(progress), flags.tiny ? 50 : 1_000),
    ),
};
const LATENCY: Preset = {
  name: "latency",
  title: "Latency and failover",
  seconds: (flags) => byLength(flags, 10, 50, 480),
  run: (flags, progress) => runParts(latencyParts(flags), progress),
};

/** The benchmarks that `bench all` runs. */
export const WHOLE: readonly Preset[] = [COMPLEXITY, THROUGHPUT, LATENCY];

export const BENCHMARKS: readonly Benchmark[] = [
  { name: "figures", title: "All figures of the manual", run: onProgram(figures) },
  {
    name: "ratios",
    title: "Ratios to an earlier release, or else to etcd",
    run: onProgram((options) => measureParts(options.only ?? RATIO_PARTS, { ...options, onlyRatios: true })),
  },
  { name: "replay", title: "The same slots on one executor of each variant, in lock-step", run: replay },
  ...WHOLE,
  { name: "peers", title: "Narses beside etcd and CometBFT", run: onProgram(sideBySide) },
  {
    name: "sizes",
    title: "Plain PBFT and linear mode as the cluster grows",
    run: (flags, progress) => runParts(sizesParts(flags), progress),
  },
  { name: "ledger", title: "Payments of the ledger", run: ledger },
  { name: "growth", title: "One replica of the ledger as its state grows", run: growth },
  { name: "mirrors", title: "Reads from a mirror, and what mirrors cost a replica", run: onProgram(mirrors) },
  { name: "etcd", title: "narses-etcd beside three etcd servers", run: onProgram(etcdService) },
  { name: "zookeeper", title: "narses-zookeeper beside three ZooKeeper servers", run: onProgram(zooKeeperService) },
  { name: "consul", title: "narses-consul beside three Consul servers", run: onProgram(consulService) },
  { name: "state", title: "A large state", run: onProgram(state) },
  { name: "keys", title: "The cost of a key beside many keys, and beside aimed ones", run: keys },
  { name: "worst", title: "The most expensive valid requests", run: worstRequests },
];

let prepared: Promise<Program> | undefined;

/** Prepares the program for the child processes, once per run. */
const programOf = (progress: (text: string) => void): Promise<Program> => (prepared ??= prepare(progress));

const minutes = (seconds: number): string =>
  seconds < 90 ? `${Math.ceil(seconds)} seconds` : `${Math.ceil(seconds / 60)} minutes`;
export const estimate = (benchmarks: readonly Preset[], flags: Flags): string =>
  `about ${minutes(benchmarks.reduce((sum, { seconds }) => sum + seconds(flags), 0))} on two quiet cores`;

function flagsOf({ quick, tiny, orders, only, variant }: Flags): string {
  const words = [
    quick && "--quick",
    tiny && "--tiny",
    orders && `--orders ${basename(orders)}`,
    only && `--only ${only.join(" ")}`,
    variant && `--variant ${variant.join(" ")}`,
  ];
  return words.map((word) => (word ? ` ${word}` : "")).join("");
}

export interface RunOptions extends Flags {
  /** The command that was typed after `pnpm bench`, if it is not the benchmark's name. */
  readonly command?: string;
}

/** Runs a benchmark, writes its report and prints a summary. The exit status is 1 if a check fails. */
export async function runBenchmark(
  { name, title, run }: Benchmark,
  { out, command = name, ...flags }: RunOptions,
): Promise<BenchResult> {
  const finish = observeEnvironment(`pnpm bench ${command}${flagsOf(flags)}`, flags, commit());
  const startedMs = performance.now();
  const outcome = await run({ ...flags, out }, (text) =>
    process.stderr.write(`${((performance.now() - startedMs) / 1_000).toFixed(1).padStart(6)} s  ${text}\n`),
  );
  const result = resultOf(name, title, finish(), outcome);
  const directory = out ?? join(RESULTS, `${result.environment.startedAt.slice(0, 19).replaceAll(":", "-")}-${name}`);
  writeResult(result, directory);
  const failed = result.checks.filter((check) => !check.ok);
  for (const { name: what, measured, expected } of failed.slice(0, 20))
    process.stderr.write(`MISMATCH ${what}: measured ${measured}, theory ${expected}\n`);
  if (result.checks.length > 0)
    process.stdout.write(`${result.checks.length - failed.length} of ${result.checks.length} checks passed\n`);
  process.stdout.write(`report: ${join(relative(process.cwd(), directory), "report.html")}\n`);
  if (failed.length > 0) process.exitCode = 1;
  return result;
}

/** Runs the benchmarks one after another, each with its own directory below `out`. */
export async function runAll(
  benchmarks: readonly Preset[],
  out: string,
  command: string,
  flags: Flags,
): Promise<readonly BenchResult[]> {
  process.stderr.write(`${benchmarks.map(({ name }) => name).join(", ")}: ${estimate(benchmarks, flags)}\n`);
  const results: BenchResult[] = [];
  for (const benchmark of benchmarks) {
    if (isInterrupted()) break;
    process.stderr.write(`${benchmark.name}: ${estimate([benchmark], flags)}\n`);
    results.push(await runBenchmark(benchmark, { ...flags, out: join(out, benchmark.name), command }));
  }
  return results;
}
