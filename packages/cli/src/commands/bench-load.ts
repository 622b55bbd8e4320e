/** `bench throughput` and `bench latency` load a cluster with the user's own operations. */
import { writeFileSync } from "node:fs";
import { Option, type Command } from "commander";
import { REPLICAS_MAX } from "@narses/core";
import type { Measurement, Round } from "../bench/measure.ts";
import { REPLICA_COMMAND, runReplica } from "../bench/replica-process.ts";
import type { TargetFlags } from "../bench/target.ts";
import { argument, type CommandContext, type Runner } from "../context.ts";
import { EXIT, usage, type Exit } from "../failure.ts";
import { inShell, parseJson } from "../json-argument.ts";
import { addClusterOptions, examples, integerOption, list } from "../options.ts";
import { count, plural, table } from "../table.ts";

const BUILT_IN = "narses:log";
const MESSAGE = "x".repeat(128);
/** Code that runs once per slot needs about this many slots until the JIT compiler has optimised it. */
const WARM_UP_SLOTS = 4_000;

interface Flags extends TargetFlags {
  readonly running?: boolean;
  readonly operation?: string;
  readonly rate?: number;
  readonly rounds: number;
  readonly seconds: number;
  readonly warmUp: number;
  readonly csv?: string;
}

const FIGURES = [
  ["operationsPerSecond", "operations per second"],
  ["p50Ms", "median latency, ms"],
  ["p99Ms", "99th percentile, ms"],
  ["maxMs", "longest latency, ms"],
  ["cpuUs", "CPU of all replicas, µs per operation"],
] as const;

const figure = (value: number): string => (value >= 100 ? count(Math.round(value)) : value.toPrecision(3));

function spreadOf(rounds: readonly Round[], name: keyof Round): Record<"median" | "lowest" | "highest", number> {
  const values = rounds.map((round) => round[name]).sort((a, b) => a - b);
  const median = ((values[(values.length - 1) >> 1] ?? NaN) + (values[values.length >> 1] ?? NaN)) / 2;
  return { median, lowest: values[0] ?? NaN, highest: values.at(-1) ?? NaN };
}

function csvOf(rounds: readonly Round[]): string {
  const names = ["operations", ...FIGURES.map(([name]) => name)] as const;
  const cell = (value: number): string => (Number.isNaN(value) ? "" : String(Number(value.toFixed(3))));
  const lines = rounds.map((round, index) => [index + 1, ...names.map((name) => cell(round[name]))].join(","));
  return `${[["round", ...names].join(","), ...lines].join("\n")}\n`;
}

function report({ output }: CommandContext, measurement: Measurement): Exit {
  const { rounds, refused, warmUpSlots } = measurement;
  const known = FIGURES.filter(([name]) => !Number.isNaN(spreadOf(rounds, name).median));
  const columns = [{ title: "" }, ...["median", "lowest", "highest"].map((title) => ({ title, right: true }))];
  const rows = known.map(([name, title]) => [title, ...Object.values(spreadOf(rounds, name)).map(figure)]);
  const operations = rounds.reduce((sum, round) => sum + round.operations, 0);
  const accepted = Object.values(refused).reduce((rest, each) => rest - each, operations);
  const lines = [
    table(columns, rows),
    "",
    `${plural(operations, "operation")} in ${plural(rounds.length, "round")}, after a warm-up of ${plural(warmUpSlots, "slot")}.`,
    ...Object.entries(refused).map(
      ([code, times]) => `The application refused ${count(times)} with ${JSON.stringify(code)}.`,
    ),
    ...(accepted === 0 ? ["NO OPERATION SUCCEEDED, so these figures measure only refusals."] : []),
  ];
  const summary = Object.fromEntries(known.map(([name]) => [name, spreadOf(rounds, name)]));
  output.result({ ...summary, operations, accepted, ...measurement }, lines.join("\n"));
  return accepted === 0 ? EXIT.refused : EXIT.ok;
}

/** Refuses options that the chosen kind of cluster would ignore. NARSES_DIR alone never aims a benchmark at a cluster. */
function checkOptions(command: Command, { running = false }: Flags): void {
  const ignored = running ? ["engine", "replicas", "set", "clients"] : ["dir", "cluster", "key"];
  const name = ignored.find((each) => command.getOptionValueSource(each) === "cli");
  if (name === undefined) return;
  const problem = running
    ? `--${name} describes a temporary cluster, so it cannot be combined with --running`
    : `--${name} needs --running, which confirms that the operations are really executed on that cluster`;
  throw usage(problem, name);
}

async function load(context: CommandContext, flags: Flags): Promise<Exit> {
  const [{ loadAppModule }, { runningTarget, temporaryTarget }, { measure }] = await Promise.all([
    import("@narses/simulator/loader"),
    import("../bench/target.ts"),
    import("../bench/measure.ts"),
  ]);
  const module = await loadAppModule(flags.app);
  const isDefault = flags.app === BUILT_IN && flags.running !== true;
  const fixed = flags.operation === undefined ? undefined : parseJson(flags.operation, "--operation", inShell);
  const fallback = module.nextOperation ?? (isDefault ? (): string => MESSAGE : undefined);
  const nextOperation = fixed === undefined ? fallback : (): unknown => fixed;
  if (nextOperation === undefined) {
    const how = "pass --operation JSON, or an --app that has `export const operation = (random, client) => …`";
    throw usage(`the benchmark needs operations: ${how}`, "operation");
  }
  // An unwritable file is reported before the measurement and not after it.
  if (flags.csv !== undefined) writeFileSync(flags.csv, "", { flag: "a" });
  const { rate, inFlight, bundle, rounds } = flags;
  const arrival =
    rate === undefined
      ? ({ type: "closed", inFlight } as const)
      : ({ type: "open", operationsPerSecond: rate } as const);
  const plan = {
    load: { arrival, unit: bundle, timeoutMs: flags.timeout * 1_000 },
    rounds,
    roundMs: flags.seconds * 1_000,
    warmUpSlots: WARM_UP_SLOTS,
    warmUpMs: flags.warmUp * 1_000,
  };
  const target = await (flags.running === true
    ? runningTarget(context, flags)
    : temporaryTarget(context, flags, module.genesis));
  const measurement = await measure(context, target, plan, nextOperation).finally(() => target.close());
  if (flags.csv !== undefined) writeFileSync(flags.csv, csvOf(measurement.rounds));
  return report(context, measurement);
}

function addOptions(command: Command, clients: number): Command {
  command
    .option("--app <FILE>", "module that exports `app`, and optionally `operation` and `genesis`", BUILT_IN)
    .option("--operation <JSON>", "submit this operation again and again, instead of those that --app generates")
    .option(
      "--bundle <N>",
      "operations under one signature; with --running, the client may merge bundles",
      integerOption(1, 256),
      1,
    )
    .option("--rounds <N>", "number of measurements", integerOption(1, 1_000), 5)
    .option("--seconds <N>", "length of each measurement", integerOption(1, 3_600), 2)
    .option(
      "--warm-up <SECONDS>",
      `longest warm-up; it ends sooner after ${WARM_UP_SLOTS} slots`,
      integerOption(0, 3_600),
      20,
    )
    .option("--csv <FILE>", "write one line per round to FILE")
    .addOption(
      new Option("--engine <NAME>", "engine of the temporary cluster")
        .choices(["pbft", "raft", "paxos"])
        .default("pbft"),
    )
    .option(
      "--replicas <N>",
      "its number of replicas (default: 4, and 3 with raft or paxos)",
      integerOption(1, REPLICAS_MAX),
    )
    .option("--set <NAME=VALUE>", "set one of its parameters, such as checkpointRoots=true; may be repeated", list)
    .option("--clients <N>", "its number of clients, each with its own key", integerOption(1, 64), clients)
    .option("--running", "load the cluster of --dir instead, with one client; the operations really change its state");
  return addClusterOptions(command, { signs: true });
}

export function addLoadBenchmarks(group: Command, runner: Runner): void {
  const throughput = addOptions(group.command("throughput"), 8)
    .description("measure how many operations per second a cluster orders")
    .option("--in-flight <N>", "bundles that each client keeps in flight", integerOption(1, 32), 16);
  const latency = addOptions(group.command("latency"), 1)
    .description("measure how long an operation takes, one at a time or at a fixed rate")
    .option(
      "--rate <N>",
      "submit N operations per second, whether or not earlier ones are answered",
      integerOption(1, 1e6),
    );
  examples(throughput, [
    "narses bench throughput --app app.ts --bundle 100 --csv rounds.csv",
    `narses bench throughput --running --dir ./cluster --operation '{"type": "add", "amount": 1}'`,
  ]);
  examples(latency, [
    "narses bench latency --app app.ts --engine raft",
    "narses bench latency --app app.ts --rate 500",
  ]);
  runner.run(throughput, async (context, _args, flags: Flags) => {
    checkOptions(throughput, flags);
    return await load(context, flags);
  });
  runner.run(latency, async (context, _args, flags: Flags) => {
    checkOptions(latency, flags);
    return await load(context, { ...flags, inFlight: flags.rate === undefined ? 1 : 32 });
  });
  runner.run(group.command(`${REPLICA_COMMAND} <HOME> <APP>`, { hidden: true }), async (_context, args) => {
    await runReplica(argument(args, 0), argument(args, 1));
    return undefined;
  });
}
