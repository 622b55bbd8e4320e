/** `bench complexity` counts what one batch costs, for the sizes and engines that the user chooses. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { setImmediate as nextTurn } from "node:timers/promises";
import { InvalidArgumentError, type Command } from "commander";
import { COSTS, countBatch, problemOf, PROTOCOLS, toCsv, toPage, type Protocol, type Row } from "@narses/complexity";
import { REPLICAS_MAX } from "@narses/core";
import type { CommandContext, Runner } from "../context.ts";
import { EXIT, usage, type Exit } from "../failure.ts";
import { examples, integerOption } from "../options.ts";
import { toJson } from "../output.ts";
import { count, table } from "../table.ts";
import { addLoadBenchmarks } from "./bench-load.ts";

const GENERATOR = "narses bench complexity";
/** A batch of this many operations of this many bytes still fits into one bundle. */
const OPERATIONS_MAX = 256;
const PAYLOAD_BYTES_MAX = 1_000;

interface Flags {
  readonly n: readonly number[];
  readonly engine: readonly Protocol[];
  readonly batch: number;
  readonly payloadBytes: number;
  readonly crashed: number;
  readonly csv?: string;
}

const itemsOf = (text: string): string[] => text.split(",").map((item) => item.trim());

const sizesOption = (text: string): number[] =>
  [...new Set(itemsOf(text).map(integerOption(1, REPLICAS_MAX)))].sort((a, b) => a - b);

function enginesOption(text: string): Protocol[] {
  const names = [...new Set(itemsOf(text))];
  if (names.every((name) => Object.hasOwn(PROTOCOLS, name))) return names as Protocol[];
  throw new InvalidArgumentError(`The engines are ${Object.keys(PROTOCOLS).join(", ")}.`);
}

/** The user has named only the CSV file, so the other two replace nothing but earlier results. */
function filesFor(csv: string): Record<"csv" | "json" | "page", string> {
  const base = csv.replace(/\.csv$/i, "");
  const files = { csv, json: `${base}.json`, page: `${base}.html` };
  for (const path of [files.json, files.page])
    if (existsSync(path) && !readFileSync(path, "utf8").slice(0, 200).includes(`"${GENERATOR}"`))
      throw usage(`${path} exists and is no result of this command; pass another name to --csv`, "csv");
  return files;
}

function tableOf(rows: readonly Row[]): string {
  const columns = [
    { title: "engine" },
    ...["n", ...COSTS.map(([, title]) => title)].map((title) => ({ title, right: true })),
  ];
  const lines = rows.map(({ protocol, n, counted }) => [
    protocol,
    String(n),
    ...COSTS.map(([name]) => count(counted[name])),
  ]);
  return table(columns, lines);
}

function mismatchesOf({ protocol, n, counted, closedForm }: Row): string[] {
  return COSTS.filter(([name]) => counted[name] !== closedForm[name]).map(
    ([name, title]) =>
      `${protocol}, n = ${n}: ${counted[name]} ${title}, but the closed form gives ${closedForm[name]}`,
  );
}

async function complexity({ output, signal }: CommandContext, flags: Flags): Promise<Exit> {
  const clusters = flags.engine.flatMap((protocol) => flags.n.map((n) => ({ protocol, n, crashed: flags.crashed })));
  const [problem] = clusters.flatMap((cluster) => problemOf(cluster) ?? []);
  if (problem !== undefined) throw usage(`${problem}; change --n, --engine or --crashed`, "n");
  const files = flags.csv === undefined ? undefined : filesFor(flags.csv);
  const rows: Row[] = [];
  for (const cluster of clusters) {
    output.progress(
      `counting ${cluster.protocol} with ${cluster.n} replicas (${rows.length + 1} of ${clusters.length})`,
      false,
    );
    await nextTurn();
    signal.throwIfAborted();
    rows.push(countBatch(cluster, { operations: flags.batch, payloadBytes: flags.payloadBytes }));
  }
  const mismatches = rows.flatMap(mismatchesOf);
  const result = { generator: GENERATOR, rows, mismatches };
  if (files !== undefined) {
    writeFileSync(files.csv, toCsv(rows));
    writeFileSync(files.json, `${toJson(result)}\n`);
    writeFileSync(files.page, toPage(rows as [Row, ...Row[]], GENERATOR));
  }
  const verdict = mismatches.length === 0 ? ["Every count equals its closed form."] : mismatches;
  const written =
    files === undefined
      ? "--csv FILE also writes JSON and a page with plots."
      : `Written: ${Object.values(files).join(", ")}`;
  output.result({ ...result, files }, [tableOf(rows), "", ...verdict, written].join("\n"));
  return mismatches.length === 0 ? EXIT.ok : EXIT.internal;
}

export function addBench(group: Command, runner: Runner): void {
  const command = group
    .command("complexity")
    .description("count the messages, bytes, signatures, disk waits and delays of one batch, beside the closed forms")
    .option("--n <SIZES>", "numbers of replicas, separated by commas", sizesOption, [4, 7, 16, 31])
    .option(
      "--engine <NAMES>",
      "pbft, linear (PBFT in linear mode), raft or paxos",
      enginesOption,
      Object.keys(PROTOCOLS) as Protocol[],
    )
    .option("--batch <N>", "operations in the batch", integerOption(1, OPERATIONS_MAX), 1)
    .option("--payload-bytes <N>", "bytes of each operation", integerOption(0, PAYLOAD_BYTES_MAX), 128)
    .option("--crashed <N>", "backups that have crashed", integerOption(0, REPLICAS_MAX), 0)
    .option("--csv <FILE>", "write the counts to FILE, and beside it as .json and as a page with plots (.html)");
  examples(command, [
    `${GENERATOR} --n 4,7,16,100 --engine pbft,raft --csv out.csv`,
    `${GENERATOR} --n 16,31 --engine pbft,linear --batch 100 --crashed 5`,
  ]);
  runner.run(command, (context, _args, flags: Flags) => complexity(context, flags));
  addLoadBenchmarks(group, runner);
}
