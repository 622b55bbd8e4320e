/** Runs `bench state`, which fills one replica of the etcd service with 1 GB, and measures the work on that state. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { freePorts } from "@narses/cli";
import { figure, type Metric, type Outcome } from "@narses/lab";
import { NarsesError } from "@narses/core";
import type { Meta } from "@narses/etcd/state-machine";
import { ratiosOfValues } from "../load/ratios.ts";
import type { BenchOptions } from "../load/shapes.ts";
import { runCommand, variantsOf } from "../load/variant.ts";
import { byLength } from "../presets.ts";
import { inLockStep, measureInLockStep, overlapped } from "./lock-step.ts";
import type { Probed } from "./probe.ts";
import { startProbed, withSolos, type Solo } from "./solo.ts";
import { GROUPS, prefixOf, putOf, puts, VALUE_BYTES, writeOf, type Workload } from "./workloads.ts";

const PUTS_PER_SLOT = 20;
const KEYS_PER_FILL = 100;
const DELETED_GROUPS = 3;
const POLL_MS = 250;
const KINDS = { µs: "cpu", s: "time", ms: "time", MB: "memory", KB: "count" } as const;

type Note = (name: string, value: number, unit: keyof typeof KINDS) => void;

const FILL: Workload = {
  product: "etcd",
  perSlot: 1,
  opening: [],
  operation(index) {
    const first = index * KEYS_PER_FILL;
    return writeOf(Array.from({ length: KEYS_PER_FILL }, (_, i) => putOf(first + i, first + i)));
  },
};

const metaOf = async ({ client }: Solo): Promise<Meta> => (await client.query(null)).result as Meta;
const hasUnfinishedDeletion = ({ isDeleting, marks = 0 }: Meta): boolean => isDeleting || marks > 0;

async function expectKeys(solo: Solo, expected: number): Promise<void> {
  const { keys } = await metaOf(solo);
  if (keys !== expected) throw new NarsesError("CALL_FAILED", `the store has ${keys} keys instead of ${expected}`);
}

function stopwatch(): () => number {
  const startMs = performance.now();
  return () => (performance.now() - startMs) / 1_000;
}

async function startGateway({ directory, variant }: Solo, note: Note): Promise<void> {
  const home = join(directory, "gateway-0");
  const args = ["gateway", "--listen", `127.0.0.1:${await freePorts(1)}`];
  for (const start of ["First start", "Restart"]) {
    const seconds = stopwatch();
    const gateway = await startProbed("etcd", variant, home, args);
    note(`${start} of a gateway and its mirror`, seconds(), "s");
    const { peakRssBytes } = await gateway.call<Probed>("sample").finally(() => gateway.kill("SIGTERM"));
    note(`Peak memory of that ${start.toLowerCase()}`, peakRssBytes / 1e6, "MB");
  }
  rmSync(home, { recursive: true });
}

async function saveAndRestore({ directory, variant }: Solo, note: Note): Promise<void> {
  const file = join(directory, "state.snapshot");
  const restored = join(directory, "restored");
  const run = async (name: string, ...args: readonly string[]): Promise<void> => {
    const seconds = stopwatch();
    await runCommand("etcd", variant, ["snapshot", ...args, "--dir", directory]);
    note(name, seconds(), "s");
  };
  await run("Saving a snapshot", "save", file, "--timeout", "300");
  await run(
    "Restoring the snapshot into one home",
    "restore",
    file,
    "--new-cluster",
    restored,
    "--reason",
    "benchmark",
  );
  for (const path of [file, restored]) rmSync(path, { recursive: true });
}

async function deleteKeys(solo: Solo, note: Note): Promise<void> {
  const { keys } = await metaOf(solo);
  await solo.replica.call("watchPauses");
  const seconds = stopwatch();
  await solo.submit([writeOf([{ type: "delete", key: prefixOf(0), end: prefixOf(DELETED_GROUPS), reads: false }])]);
  while (hasUnfinishedDeletion(await metaOf(solo))) await delay(POLL_MS);
  await expectKeys(solo, keys - (keys * DELETED_GROUPS) / GROUPS);
  note("Deleting three tenths of the keys", seconds(), "s");
  const { pauseMs, peakRssBytes } = await solo.settle();
  note("Longest pause of the replica meanwhile", pauseMs, "ms");
  note("Peak memory of the replica", peakRssBytes / 1e6, "MB");
}

/** Returns a sentence for each step that failed. The steps after it still run. */
async function measure(
  solos: readonly Solo[],
  keys: number,
  count: number,
  noteOf: (i: number) => Note,
): Promise<string[]> {
  const measurePuts = async (where: string, workload: Workload, first: number, end: number): Promise<void> => {
    for (const [i, { cpuUs, writtenBytes }] of (await measureInLockStep(solos, workload, first, end)).entries()) {
      noteOf(i)(`CPU of a put ${where}`, cpuUs, "µs");
      noteOf(i)(`Written for a put ${where}`, writtenBytes / 1e3, "KB");
    }
  };
  const young = puts(1_000, PUTS_PER_SLOT);
  await Promise.all(solos.map((solo) => inLockStep([solo], young, 0, 2 * count)));
  await measurePuts("before the filling", young, 2 * count, 3 * count);
  await Promise.all(solos.map((solo) => overlapped(solo, FILL, 0, keys / KEYS_PER_FILL)));
  for (const solo of solos) await expectKeys(solo, keys);
  // The first puts pass a checkpoint, which writes the rest of the filling.
  const large = puts(keys, PUTS_PER_SLOT);
  await Promise.all(solos.map((solo) => inLockStep([solo], large, 3 * count, 3.5 * count)));
  await measurePuts("in the large state", large, 4 * count, 9 * count);
  for (const [i, solo] of solos.entries())
    for (const folder of ["state", "blocks"])
      noteOf(i)(`Disk space of the ${folder}`, solo.diskBytes(folder) / 1e6, "MB");
  const failures: string[] = [];
  for (const step of [startGateway, saveAndRestore, deleteKeys]) {
    for (const [i, solo] of solos.entries())
      await step(solo, noteOf(i)).catch((error: unknown) => failures.push(`${step.name}: ${String(error)}`));
  }
  return failures;
}

export async function state(options: BenchOptions): Promise<Outcome> {
  const variants = variantsOf(options);
  const names = [...variants.keys()];
  const keys = byLength(options, 1_000, 33_400, 333_400);
  const found = names.map(() => new Map<string, Metric>());
  const noteOf =
    (i: number): Note =>
    (name, value, unit) => {
      found[i]?.set(name, { value, unit, kind: KINDS[unit], better: "lower" });
      options.progress(`${names[i]}: ${name}: ${figure(value)} ${unit}`);
    };
  const failures = await withSolos("etcd", variants.values(), (solos) =>
    measure(solos, keys, byLength(options, 40, 2_560, 5_120), noteOf),
  );
  for (const failure of failures) options.progress(`failed: ${failure}`);
  if (failures.length > 0) process.exitCode = 1;
  const own = [...(found.at(-1) ?? [])];
  const table = {
    title: `One replica with ${figure(keys)} values of ${figure(VALUE_BYTES)} bytes`,
    columns: ["measure", "value", "unit"],
    rows: own.map(([name, { value, unit }]) => [name, value, unit]),
    ...(failures.length > 0 && { note: "A step of this benchmark failed, so rows may be missing." }),
  };
  const ratios = ratiosOfValues(own.map(([name, { value }]) => [name, value, found[0]?.get(name)?.value ?? NaN]));
  const sections = options.baseline === undefined ? [] : [ratios];
  return { summary: [table], sections, metrics: Object.fromEntries(own) };
}
