/**
 * Runs `bench sizes`, which compares plain PBFT with linear mode as the cluster grows. The two clusters of a size take
 * turns, so a change in the machine's load affects them alike. Large clusters run one after the other instead.
 */
import { availableParallelism } from "node:os";
import { DEFAULT_PARAMETERS, NarsesError } from "@narses/core";
import { colour, lines, logAxis } from "../report/encodings.ts";
import { figure, median, type Metric, type Plot, type Table } from "../result.ts";
import { STAGE_SECONDS, withStage, type BenchOptions, type Measured } from "./shapes.ts";
import { Stage, type Usage } from "./stage.ts";
import { SLOWDOWN, type Variant } from "./variant.ts";

const LOAD = { arrival: { type: "closed", inFlight: 1 }, unit: 1, payloadBytes: 128, timeoutMs: 300_000 } as const;
/** Above this size, two clusters at once would need more than 12 GB of memory. */
const TURNS_REPLICAS_MAX = 31;
/** The estimated time of the failover test, divided by n². */
const FAILOVER_SECONDS = 0.025;
const MODES = ["plain", "linear"] as const;

interface Plan {
  readonly sizes: readonly number[];
  readonly warmUpMs: number;
  readonly measureMs: number;
  readonly rounds: number;
}

interface Row {
  readonly n: number;
  readonly mode: (typeof MODES)[number];
  readonly usages: readonly Usage[];
  readonly pauseMs: number;
}

interface SizeFlags extends Pick<BenchOptions, "quick" | "tiny"> {
  readonly n?: readonly number[];
}

function planOf({ quick, tiny, n }: SizeFlags): Plan {
  if (tiny) return { sizes: n ?? [4], warmUpMs: 200, measureMs: 400, rounds: 1 };
  if (quick) return { sizes: n ?? [4, 7, 16], warmUpMs: 4_000, measureMs: 1_500, rounds: 3 };
  return { sizes: n ?? [4, 7, 16, 31, 64], warmUpMs: 12_000, measureMs: 3_000, rounds: 5 };
}

export function sizesSeconds(options: SizeFlags): number {
  const { sizes, warmUpMs, measureMs, rounds } = planOf(options);
  const loadSeconds = (warmUpMs + rounds * measureMs) / 1_000;
  return sizes.reduce(
    (sum, n) => sum + MODES.length * ((STAGE_SECONDS * n) / 4 + loadSeconds + FAILOVER_SECONDS * n ** 2),
    0,
  );
}

/** One CPU second per 100,000 operations is 0.01 ms per operation. */
const replicasMs = ({ cpuPer100k, clientCpuPer100k }: Usage): number => (cpuPer100k - clientCpuPer100k) / 100;
const cpuOf = ({ usages }: Row): number => median(usages.map(replicasMs));

/** Slows time down by the number of replicas that share a core. A lost connection is noticed about as soon as ever. */
function variantOf(n: number, mode: Row["mode"]): Variant {
  const factor = Math.max(1, Math.floor(n / availableParallelism()));
  const disconnectTimeoutTicks = Math.ceil(DEFAULT_PARAMETERS.disconnectTimeoutTicks / factor);
  return { env: { [SLOWDOWN]: String(factor) }, parameters: { disconnectTimeoutTicks, linear: mode === "linear" } };
}

/** A view change grows with the slots since the last checkpoint, so every cluster fails halfway to its next one. */
async function pauseAfterKill(stage: Stage): Promise<number> {
  const { checkpointInterval } = DEFAULT_PARAMETERS;
  const isHalfway = (slots: number): boolean => Math.abs((slots % checkpointInterval) - checkpointInterval / 2) <= 1;
  while (!isHalfway(await stage.slotsExecuted())) await latencyOfOne(stage);
  await stage.replicas[await stage.primary()]?.kill("SIGKILL");
  return latencyOfOne(stage);
}

async function latencyOfOne(stage: Stage): Promise<number> {
  const { operations, failed, firstFailure, longestGapMs } = await stage.run({ ...LOAD, durationMs: 1 });
  if (failed > 0) throw new NarsesError("CALL_FAILED", `n = ${stage.n}: ${String(firstFailure)}`);
  // So short a run may end before it has sent anything.
  return operations === 0 ? latencyOfOne(stage) : longestGapMs;
}

async function compare(stages: readonly (readonly [Row["mode"], Stage])[], options: BenchOptions): Promise<Row[]> {
  const { warmUpMs, measureMs, rounds } = planOf(options);
  const runs = stages.map(([mode, stage]) => ({ stage, mode, usages: [] as Usage[] }));
  for (let round = 0; round <= rounds; round++) {
    for (const { stage, mode, usages } of runs) {
      const { load, usage } = await stage.measure({ ...LOAD, durationMs: round === 0 ? warmUpMs : measureMs });
      if (load.failed > 0)
        throw new NarsesError("CALL_FAILED", `n = ${stage.n}, ${mode}: ${String(load.firstFailure)}`);
      options.progress(
        `n = ${stage.n}, ${mode}: ${load.operations} operations, ${figure(replicasMs(usage))} ms of CPU each`,
      );
      if (round > 0) usages.push(usage);
    }
  }
  const rows: Row[] = [];
  for (const { stage, mode, usages } of runs) {
    options.progress(`n = ${stage.n}, ${mode}: replacing the primary`);
    rows.push({ n: stage.n, mode, usages, pauseMs: await pauseAfterKill(stage) });
    await stage.close(); // Its survivors would otherwise compete with the next view change.
  }
  return rows;
}

function tableOf(rows: readonly Row[], failures: readonly string[]): Table {
  const ratiosOf = ({ n, usages }: Row): number[] => {
    const plain = rows.find((row) => row.n === n && row.mode === "plain") as Row;
    return usages.map((usage, round) => replicasMs(usage) / replicasMs(plain.usages[round] as Usage));
  };
  return {
    title: "One operation at a time, in real processes",
    columns: [
      "n",
      "mode",
      "messages",
      "CPU ms",
      "CPU ms per replica",
      "busiest main thread, ms",
      "relative to plain",
      "lowest",
      "highest",
      "view changes",
      "pause ms",
    ],
    rows: rows.map((row) => {
      const { n, mode, usages, pauseMs } = row;
      const ratios = ratiosOf(row);
      const messages = median(usages.map(({ messagesPerBatch }) => messagesPerBatch));
      const viewChanges = usages.reduce((sum, usage) => sum + usage.viewChanges, 0);
      const mainThreadMs = median(usages.map(({ mainThreadUs }) => mainThreadUs)) / 1_000;
      const spread = [median(ratios), Math.min(...ratios), Math.max(...ratios)];
      return [n, mode, messages, cpuOf(row), cpuOf(row) / n, mainThreadMs, ...spread, viewChanges, pauseMs];
    }),
    note: [
      "Messages are per batch, with those that answer a STATUS. The pause follows kill -9 of the primary, halfway between two checkpoints.",
      ...failures,
    ].join(" "),
  };
}

function plotOf(rows: readonly Row[]): Plot {
  const values = rows.map((row) => ({ n: row.n, mode: row.mode, ms: cpuOf(row) }));
  return {
    id: "sizes",
    title: "CPU time of all replicas for one operation",
    spec: lines(values, {
      x: logAxis("n", "replicas", "d", { fine: true }),
      y: logAxis("ms", "CPU ms", "~r", { fine: true }),
      color: colour("mode", null, values),
    }),
    caption: "Each point is the median of the rounds. All replicas run on one machine.",
  };
}

async function rowsOf(n: number, options: BenchOptions): Promise<readonly Row[]> {
  const open = (mode: Row["mode"]): Promise<Stage> => {
    options.progress(`n = ${n}, ${mode}: starting the replicas`);
    return Stage.open({ program: options.program, n, variant: variantOf(n, mode), clients: 1, bundlesInFlight: 1 });
  };
  if (n <= TURNS_REPLICAS_MAX) {
    return withStage(open("plain"), (plain) =>
      withStage(open("linear"), (linear) =>
        compare(
          [
            ["plain", plain],
            ["linear", linear],
          ],
          options,
        ),
      ),
    );
  }
  const rows: Row[] = [];
  for (const mode of MODES) rows.push(...(await withStage(open(mode), (stage) => compare([[mode, stage]], options))));
  return rows;
}

export async function sizes(options: BenchOptions & SizeFlags): Promise<Measured> {
  const rows: Row[] = [];
  const failures: string[] = [];
  for (const n of planOf(options).sizes) {
    try {
      rows.push(...(await rowsOf(n, options)));
    } catch (error) {
      // A size that is too large for the machine must not cost the figures of the smaller ones.
      if (rows.length === 0) throw error;
      const failure = `The run with n = ${n} failed: ${String(error).slice(0, 300)}`;
      failures.push(failure);
      process.exitCode = 1;
      options.progress(failure);
    }
  }
  const cpu = (row: Row): Metric => ({ value: cpuOf(row), unit: "ms", kind: "cpu", better: "lower" });
  const metrics = Object.fromEntries(rows.map((row) => [`n = ${row.n}, ${row.mode}, CPU`, cpu(row)]));
  return {
    summary: [tableOf(rows, failures)],
    sections: [{ title: "Plot", plots: [plotOf(rows)] }],
    targets: [],
    metrics,
  };
}
