/**
 * Runs `bench state`, which grows the state of one replica of the etcd service from 10 MB to 1 GB and empties it again.
 * It measures the CPU time of a put, memory, pauses, disk space and the start of a mirror.
 */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { figure, type Metric } from "@narses/complexity/internal";
import { EtcdStore, GROUPS, PUTS_IN_FLIGHT, stateChild, VALUE_BYTES } from "./etcd-store.ts";
import { createHomes } from "./homes.ts";
import type { Program } from "./program.ts";
import type { BenchOptions, Measured } from "./shapes.ts";
import type { StateSample } from "./state-process.ts";

const PUT_RATIO_MAX = 2.5;
const RSS_MB_MAX = 1_000;
const PAUSE_MS_MAX = 200;
/** The parameters of the etcd service that matter here. */
const PARAMETERS = { orderedKeys: true, stateBits: 20, bundleBytesMax: 2 << 20, batchBytesMax: 4 << 20 };
const SETTINGS = { replica: 0, keepBlocks: { blocks: 256 } };
const DELETED_GROUPS = 3;

interface Plan {
  readonly smallKeys: number;
  readonly largeKeys: number;
  /** The puts at each size are this many times `smallKeys`. */
  readonly rounds: number;
}

function planOf({ quick, tiny }: Pick<BenchOptions, "quick" | "tiny">): Plan {
  if (tiny) return { smallKeys: 100, largeKeys: 1_000, rounds: 1 };
  return quick
    ? { smallKeys: 3_300, largeKeys: 33_400, rounds: 3 }
    : { smallKeys: 3_300, largeKeys: 333_400, rounds: 10 };
}

export const stateSeconds = (options: Pick<BenchOptions, "quick" | "tiny">): number =>
  20 + planOf(options).largeKeys / 225;

/** Returns the replica's CPU microseconds per put, including the background work that the puts leave behind. */
async function putUs(store: EtcdStore, puts: number): Promise<number> {
  const before = await store.settle();
  await store.put(puts);
  return ((await store.settle()).cpuUs - before.cpuUs) / puts;
}

/** Compacts the history between rounds, to keep the state small. The first round only warms the process up. */
async function smallPutUs(store: EtcdStore, { smallKeys, rounds }: Plan): Promise<number> {
  let sum = 0;
  for (let round = 0; round <= rounds; round++) {
    const us = await putUs(store, smallKeys);
    if (round > 0) sum += us;
    await store.compact();
  }
  return sum / rounds;
}

/** Starts a mirror in a new process, and stops it once it is up to date. */
async function visit(program: Program, home: string): Promise<StateSample & { readonly seconds: number }> {
  const mirror = stateChild(program, "mirror");
  try {
    await mirror.ready;
    const startMs = performance.now();
    await mirror.call("follow", { cluster: join(home, "cluster.json"), dir: join(home, "mirror") });
    const seconds = (performance.now() - startMs) / 1_000;
    await mirror.call("close");
    return { ...(await mirror.call<StateSample>("sample")), seconds };
  } finally {
    await mirror.end();
  }
}

async function measure(store: EtcdStore, home: string, options: BenchOptions): Promise<Measured> {
  const plan = planOf(options);
  const metrics: Record<string, Metric> = {};
  const note = (name: string, value: number, unit: string, kind: Metric["kind"]): number => {
    metrics[name] = { value, unit, kind, better: "lower" };
    options.progress(`${name}: ${figure(value)} ${unit}`);
    return value;
  };
  const sizeOf = (keys: number): string => `${figure(Math.round((keys * VALUE_BYTES) / 1e6))} MB`;
  const [small, large] = [sizeOf(plan.smallKeys), sizeOf(plan.largeKeys)];

  await store.fill(plan.smallKeys);
  const smallUs = note(`CPU of a put at ${small}`, await smallPutUs(store, plan), "µs", "cpu");
  await store.fill(plan.largeKeys);
  const largeUs = note(`CPU of a put at ${large}`, await putUs(store, plan.rounds * plan.smallKeys), "µs", "cpu");
  note(`disk at ${large}`, store.diskBytes() / 1e6, "MB", "count");

  for (const start of ["first start", "restart"]) {
    const { seconds, peakRssBytes } = await visit(options.program, home);
    note(`${start} of a mirror`, seconds, "s", "time");
    note(`peak memory in the ${start} of a mirror`, peakRssBytes / 1e6, "MB", "memory");
  }

  await store.settle();
  await store.delete(DELETED_GROUPS);
  const deletion = `longest pause while ${figure((plan.largeKeys * DELETED_GROUPS) / GROUPS)} keys are deleted`;
  const pauseMs = note(deletion, (await store.settle()).pauseMs, "ms", "time");
  await store.delete(GROUPS);
  await store.compact();
  const { peakRssBytes } = await store.settle();
  note("disk after all keys are deleted and compacted", store.diskBytes() / 1e6, "MB", "count");
  const rssMb = note("peak memory of the replica", peakRssBytes / 1e6, "MB", "memory");

  const title = `One etcd replica, values of ${figure(VALUE_BYTES)} bytes, ${PUTS_IN_FLIGHT} puts in flight`;
  const rows = Object.entries(metrics).map(([name, { value, unit }]) => [name, value, unit]);
  const atMost = (name: string, value: number, most: number, unit: string): Measured["targets"][number] => ({
    name,
    target: `at most ${figure(most)} ${unit}`,
    measured: `${figure(value)} ${unit}`,
    met: value <= most,
  });
  return {
    summary: [{ title, columns: ["measure", "value", "unit"], rows }],
    sections: [],
    targets: [
      atMost(`CPU of a put at ${large}, relative to ${small}`, largeUs / smallUs, PUT_RATIO_MAX, "times"),
      atMost("peak memory of the replica", rssMb, RSS_MB_MAX, "MB"),
      atMost(deletion, pauseMs, PAUSE_MS_MAX, "ms"),
    ],
    metrics,
  };
}

export async function state(options: BenchOptions): Promise<Measured> {
  const { directory, homes } = await createHomes("narses", 1, { parameters: PARAMETERS });
  const [home = directory] = homes;
  writeFileSync(join(home, "replica.json"), JSON.stringify(SETTINGS));
  try {
    const store = await EtcdStore.open(options.program, home);
    return await measure(store, home, options).finally(() => store.close());
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}
