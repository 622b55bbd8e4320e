/**
 * Gives one executor of each variant the same slots in short turns. A machine's speed drifts more slowly than that, so
 * the ratios of their CPU times hold on a busy machine too.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { serialize } from "node:v8";
import { checkParameters, PARAMETER_DEFAULTS } from "@narses/core";
import { bundleWith } from "../load/bundle.ts";
import { Child } from "../load/ipc.ts";
import { profiling } from "../load/program.ts";
import { ROOT, type Variant } from "../load/variant.ts";
import { caseNamed } from "./cases.ts";
import type { Described, Job } from "./executor-process.ts";
import { placeFilledState } from "./filled-states.ts";
import { costsOf, type Costs } from "./lock-step.ts";
import { batchesOf } from "./lone-cluster.ts";
import { settled } from "./solo.ts";

const SLOTS_PER_TURN = 8;
const PROGRAM = new URL("executor-process.ts", import.meta.url);

export interface Plan {
  readonly name: string;
  /** Shrinks the old records and the cache. */
  readonly scale: number;
  /** These replace the case's own. Only one interval of warm-up is needed for counts. */
  readonly intervals?: readonly [warm: number, measured: number] | undefined;
  readonly perSlot?: number | undefined;
  /** The folder of the runs and of the filled states. */
  readonly work: string;
}

export interface Measured extends Costs {
  readonly rssBytes: number;
  /** The 99th percentile of the time for which a slot holds the main thread. */
  readonly slotMs: number;
  /** Executors with the same cluster must end with the same block. */
  readonly clusterId: string;
  readonly lastBlock: string;
}

function parametersOf({ parameters = {} }: Variant): Job["parameters"] {
  const values = Object.entries(parameters).map(([name, value]) => {
    if (!Object.hasOwn(PARAMETER_DEFAULTS, name))
      throw new RangeError(`--variant names ${name}, but there is no such parameter`);
    if (!/^(\d+|true|false)$/.test(String(value)))
      throw new RangeError(`--variant needs a whole number, true or false for ${name}, but got "${value}"`);
    return [name, JSON.parse(String(value)) as unknown];
  });
  const own = Object.fromEntries(values) as Job["parameters"];
  checkParameters({ ...PARAMETER_DEFAULTS, ...own });
  return own;
}

async function prepare(variant: Variant, job: Job, work: string): Promise<readonly string[]> {
  const { checkout = ROOT } = variant;
  const program = `${job.directory}.mjs`;
  await bundleWith(checkout, PROGRAM, program);
  const args = [program, JSON.stringify(job)];
  // The filling has a process of its own, so that it leaves nothing in the memory of the measured one.
  const filler = new Child({ name: "the filling of a state", args });
  try {
    await filler.ready;
    const described = await filler.call<Described>("describe");
    const place = { kept: work, directory: job.directory, description: [checkout, described] };
    if (described.oldRecords > 0) await placeFilledState(place, (directory) => filler.call("fill", { directory }));
  } finally {
    await filler.end();
  }
  return args;
}

async function inTurns(executors: readonly Child[], slots: number): Promise<void> {
  for (let done = 0; done < slots; done += SLOTS_PER_TURN)
    for (const executor of executors) await executor.call("execute", { slots: SLOTS_PER_TURN });
}

/** The measured slots begin after a checkpoint and end with one, and their background work counts. */
async function measure(executors: readonly Child[], warm: number, slots: number, perSlot: number): Promise<Measured[]> {
  await inTurns(executors, warm);
  const started = await Promise.all(
    executors.map(async (executor) => {
      await executor.call("finish");
      await executor.call("takeSlotsMs");
      return { executor, before: await settled(executor) };
    }),
  );
  await inTurns(executors, slots);
  return Promise.all(
    started.map(async ({ executor, before }) => {
      const lastBlock = await executor.call<string>("finish");
      const after = await settled(executor);
      const { clusterId } = await executor.call<Described>("describe");
      const slotsMs = (await executor.call<number[]>("takeSlotsMs")).sort((a, b) => a - b);
      const slotMs = slotsMs[Math.ceil(0.99 * slots) - 1] ?? NaN;
      return { ...costsOf(before, after, slots * perSlot), rssBytes: after.rssBytes, slotMs, clusterId, lastBlock };
    }),
  );
}

/** Returns what an operation of the case costs each variant. */
export async function measureCase(plan: Plan, variants: readonly Variant[]): Promise<readonly Measured[]> {
  const { name, scale, work } = plan;
  const own = caseNamed(name);
  const perSlot = plan.perSlot ?? own.perSlot;
  const [warm = 0, slots = 0] = (plan.intervals ?? own.intervals).map(
    (count) => count * PARAMETER_DEFAULTS.checkpointInterval,
  );
  const settings = variants.map((variant) => ({ variant, parameters: parametersOf(variant) }));
  mkdirSync(work, { recursive: true });
  const run = mkdtempSync(join(work, "run-"));
  const executors: Child[] = [];
  try {
    const batches = join(run, "batches");
    writeFileSync(batches, serialize(batchesOf(own.load(scale), perSlot, warm + slots)));
    for (const [i, { variant, parameters }] of settings.entries()) {
      const cacheMib = variant.cacheMib ?? Math.max(1, scale * own.cacheMib);
      const job = { name, scale, parameters, cacheMib, batches, directory: join(run, String(i)) };
      const args = [...profiling(), ...(await prepare(variant, job, work))];
      const executor = new Child({ name: `the executor of ${name}`, args, env: { ...variant.env } });
      executors.push(executor);
      await executor.ready;
      await executor.call("open");
    }
    return await measure(executors, warm, slots, perSlot);
  } finally {
    for (const executor of executors) await executor.end();
    rmSync(run, { recursive: true, force: true });
  }
}
