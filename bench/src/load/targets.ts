/**
 * Runs `bench targets`, which measures every figure of the target table. The parts are independent. A part that fails
 * reports the reason in its rows, and the rest continue.
 */
import { figure, median, type Table } from "@narses/complexity/internal";
import { isInterrupted } from "../presets.ts";
import { DELAYS_MS, distance } from "./distance.ts";
import { killPrimary } from "./failover.ts";
import { GOALS, measuredGoals, sortTargets, unmeasured, type Goal } from "./goals.ts";
import { ledger, ledgerSeconds } from "./ledger.ts";
import { startable, type Program } from "./program.ts";
import {
  openStage,
  saturating,
  shapeOf,
  STAGE_SECONDS,
  withStage,
  type BenchOptions,
  type Measured,
  type Shape,
} from "./shapes.ts";
import { sideBySide } from "./side-by-side.ts";
import { startup } from "./startup.ts";
import type { TurnPlan } from "./turns.ts";

interface Plan extends TurnPlan {
  readonly memoryOperations: number;
  readonly memoryMs: number;
  readonly kills: number;
  readonly starts: number;
}

function planOf({ quick, tiny }: Pick<BenchOptions, "quick" | "tiny">): Plan {
  if (tiny)
    return { warmUpMs: 100, measureMs: 400, repeats: 1, memoryOperations: 400, memoryMs: 2_000, kills: 0, starts: 1 };
  if (quick)
    return {
      warmUpMs: 5_000,
      measureMs: 3_000,
      repeats: 1,
      memoryOperations: 200_000,
      memoryMs: 30_000,
      kills: 2,
      starts: 3,
    };
  return {
    warmUpMs: 8_000,
    measureMs: 2_500,
    repeats: 5,
    memoryOperations: 1_000_000,
    memoryMs: 150_000,
    kills: 3,
    starts: 3,
  };
}

/** Estimates the duration, without the time for compiling. */
export function targetsSeconds(options: Pick<BenchOptions, "quick" | "tiny">): number {
  const { warmUpMs, measureMs, repeats, memoryOperations, kills, starts: count } = planOf(options);
  // The comparison runs six clusters of Narses and nine of other systems. Two more run over a delayed network.
  const loadedMs = (12 + 9 / 4) * warmUpMs + (15 * repeats + 4 * DELAYS_MS.length) * measureMs;
  return (
    loadedMs / 1_000 +
    (17 + repeats + kills) * STAGE_SECONDS +
    (repeats * memoryOperations) / 50_000 +
    kills * 10.5 +
    count * 4 +
    ledgerSeconds(options)
  );
}

interface Part {
  readonly name: string;
  /** The goals that stay unmeasured if this part fails. */
  readonly goals: readonly Goal[];
  readonly run: (options: BenchOptions, plan: Plan) => Promise<Measured>;
}

const NOTHING: Measured = { summary: [], sections: [], targets: [], metrics: {} };

/** Returns a row of the target table, with the table of the runs behind it. */
const found = (goal: Goal, value: number, table: Table): Measured => ({
  summary: [],
  sections: [{ title: goal.name, tables: [table] }],
  ...measuredGoals([[goal, value]]),
});

// ── the parts ────────────────────────────────────────────────────────────────────────────────────────────────────

const ALONE: Shape = shapeOf(4, 1, 128);
const BUNDLED: Shape = shapeOf(4, 100, 128);
/** The operations per second during a failover. The load is light, so the result shows the failover and not a queue. */
const FAILOVER_RATE = 200;

async function memory({ program }: BenchOptions, { repeats, memoryMs, memoryOperations }: Plan): Promise<Measured> {
  const rows: (readonly [number, number])[] = [];
  while (rows.length < repeats) {
    const { load, usage } = await withStage(openStage(program, BUNDLED), (stage) =>
      stage.measure({ ...saturating(BUNDLED), durationMs: memoryMs, operationsMax: memoryOperations }),
    );
    rows.push([load.operations, usage.rssBytes / 1e6]);
  }
  return found(GOALS.memory, median(rows.map(([, rss]) => rss)), {
    title: "Bundles of 100, each line a new cluster",
    columns: ["operations", "RSS MB"],
    rows,
  });
}

async function failover({ program, progress }: BenchOptions, { warmUpMs, kills }: Plan): Promise<Measured> {
  const pauses: number[] = [];
  for (let i = 0; i < kills; i++) {
    const run = await killPrimary({
      program,
      shape: ALONE,
      operationsPerSecond: FAILOVER_RATE,
      warmUpMs: Math.min(warmUpMs, 5_000),
      beforeMs: 1_500,
      afterMs: 4_000,
    });
    progress(`  pause of ${figure(Math.round(run.gapMs))} ms, ${run.load.failed} operations failed`);
    pauses.push(run.gapMs);
  }
  if (pauses.length === 0) return { ...NOTHING, targets: [unmeasured(GOALS.pause, "not in a tiny run")] };
  return found(GOALS.pause, Math.max(...pauses), {
    title: `kill -9 of the primary at ${FAILOVER_RATE} op/s: longest pause of answers`,
    columns: ["run", "ms"],
    rows: pauses.map((pause, i) => [i + 1, Math.round(pause)]),
  });
}

async function starts({ program, progress }: BenchOptions, { starts: count }: Plan): Promise<Measured> {
  const rows: (readonly [Program, number, number])[] = [];
  for (const started of count > 1
    ? startable(program, progress).filter((one) => one !== "sources" || program === one)
    : [program]) {
    for (let i = 0; i < count; i++) {
      const { readyMs, firstAnswerMs } = await startup(started, 4);
      progress(`  ${started}: first answer after ${figure(Math.round(firstAnswerMs))} ms`);
      rows.push([started, readyMs, firstAnswerMs]);
    }
  }
  const answers = rows.flatMap(([started, , answered]) => (started === program ? [answered] : []));
  return found(GOALS.start, median(answers), {
    title: "From four new processes to the first committed operation",
    columns: ["program", "ms until all listen", "ms until first answer"],
    rows: rows.map(([started, ready, answered]) => [started, Math.round(ready), Math.round(answered)]),
    note:
      "The client process is already running and connects as soon as it can. Bundled: each program is one file, " +
      "as a daemon is shipped; that is what the other parts measure too. Compiled: " +
      "the packages as they are installed.",
  });
}

const PARTS: readonly Part[] = [
  { name: "start of four processes", goals: [GOALS.start], run: starts },
  { name: "beside etcd and CometBFT", goals: [], run: sideBySide },
  { name: "memory", goals: [GOALS.memory], run: memory },
  { name: "the ledger", goals: [GOALS.ledgerRate, GOALS.ledgerCpu, GOALS.ledgerMemory], run: ledger },
  { name: "replicas apart", goals: [], run: (_options, { measureMs }) => distance(measureMs) },
  { name: "kill -9 of the primary", goals: [GOALS.pause], run: failover },
];

export async function targets(options: BenchOptions): Promise<Measured> {
  const plan = planOf(options);
  const all: Measured[] = [];
  for (const { name, goals, run } of PARTS) {
    if (isInterrupted()) break;
    options.progress(name);
    try {
      all.push(await run(options, plan));
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      options.progress(`  failed: ${why}`);
      all.push({
        ...NOTHING,
        targets: goals.map((g) => unmeasured(g, `failed: ${why.slice(0, 300)}`)),
        sections: [{ title: name, text: [`This part failed: ${why}`] }],
      });
    }
  }
  return {
    summary: all.flatMap((f) => f.summary),
    sections: all.flatMap((f) => f.sections),
    targets: sortTargets(all.flatMap((f) => f.targets)),
    metrics: Object.assign({}, ...all.map((f) => f.metrics)) as Measured["metrics"],
  };
}
