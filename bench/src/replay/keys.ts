/** Runs `bench keys`, which measures whether the cost of a key depends on what else is stored. */
import { createHash } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { figure, markdownTable, type Outcome, type Table } from "@narses/lab";
import { hasher } from "@narses/crypto";
import { BUCKET_BITS_DEFAULT, bucketOf } from "@narses/storage";
import { Child } from "../load/ipc.ts";
import { BASELINE, ROOT, variantsOf, type Variant, type VariantFlags } from "../load/variant.ts";
import { byLength, type Length } from "../presets.ts";
import { inLockStep, measureInLockStep, type Stepper } from "./lock-step.ts";
import type { Probed } from "./probe.ts";
import { settled, withSolos, type Solo } from "./solo.ts";
import type { Slots } from "./workloads.ts";

const UPDATES_PER_SLOT = 100;
const WARM_UP_BYTES_PER_KEY = 200;
/** The keys that are measured lie in this many pages. Every other key is aimed at the same pages, or at none. */
const AIMED_PAGES = 8;
const LARGE_BYTES = 250_000;
const COLUMNS = ["CPU µs", "ratio", "bytes written", "ratio"];

const randomBelow = (end: number, seed: number): number =>
  createHash("sha256").update(String(seed)).digest().readUInt32BE() % end;

async function storeOf({ checkout = ROOT }: Variant, directory: string): Promise<Stepper> {
  const node = ["--conditions=@narses/source"];
  const args = [...node, fileURLToPath(new URL("store-process.ts", import.meta.url)), checkout, directory];
  const replica = new Child({ name: `the store of ${checkout}`, args, cwd: ROOT });
  await replica.ready;
  return { replica, submit: (indexes) => replica.call("slot", indexes), settle: () => settled(replica) };
}

async function compare(
  names: readonly string[],
  steppers: readonly Stepper[],
  slots: Slots,
  count: number,
): Promise<Table["rows"]> {
  const costs = await measureInLockStep(steppers, slots, 0, count);
  const { cpuUs: firstUs = NaN, writtenBytes: firstBytes = NaN } = costs[0] ?? {};
  return costs.map(({ cpuUs, writtenBytes }, i) => [
    names[i] ?? "",
    cpuUs,
    cpuUs / firstUs,
    writtenBytes,
    writtenBytes / firstBytes,
  ]);
}

/** Overwrites keys until the store has written as much as it holds, because only then does it begin to clean. */
async function warmUp(store: Stepper, keys: number): Promise<void> {
  const written = async (): Promise<number> => (await store.replica.call<Probed>("sample")).writtenBytes;
  const goal = (await written()) + keys * WARM_UP_BYTES_PER_KEY;
  for (let seed = -1; (await written()) < goal && -seed < keys;)
    await store.submit(Array.from({ length: UPDATES_PER_SLOT }, () => randomBelow(keys, seed--)));
}

/** Measures the state store alone, because filling a replica with ten million keys would take hours. */
async function manyKeys(variants: ReadonlyMap<string, Variant>, length: Length): Promise<Table> {
  const keys = byLength(length, 20_000, 1_000_000, 10_000_000);
  const directory = mkdtempSync(join(tmpdir(), "narses-bench-"));
  const stores: Stepper[] = [];
  try {
    for (const variant of variants.values()) stores.push(await storeOf(variant, join(directory, `${stores.length}`)));
    await Promise.all(stores.map(({ replica }) => replica.call("fill", keys)));
    const updates = { perSlot: UPDATES_PER_SLOT, operation: (index: number) => randomBelow(keys, index) };
    await Promise.all(stores.map((store) => warmUp(store, keys)));
    const rows = await compare([...variants.keys()], stores, updates, byLength(length, 1_000, 51_200, 128_000));
    return {
      title: `A random update among ${figure(keys)} keys, in the state store`,
      columns: ["variant", ...COLUMNS],
      rows,
    };
  } finally {
    for (const { replica } of stores) await replica.end();
    rmSync(directory, { recursive: true, force: true });
  }
}

function aimedKeys(prefix: string, count: number): readonly string[] {
  const keys: string[] = [];
  for (let i = 0; keys.length < count; i++)
    if (bucketOf(hasher, `a/${prefix}${i}`, BUCKET_BITS_DEFAULT) < AIMED_PAGES) keys.push(prefix + String(i));
  return keys;
}

/** Stores tiny values, and every eighth one large. */
async function storeNeighbours(solo: Solo, keys: readonly string[]): Promise<void> {
  const large = new Uint8Array(LARGE_BYTES);
  for (let at = 0; at < keys.length; at += 8)
    await solo.submit(keys.slice(at, at + 8).map((put, i) => ({ put, value: i === 0 ? large : 1 })));
}

async function aimedAgainstRandom(variants: ReadonlyMap<string, Variant>, length: Length): Promise<Table> {
  const own = aimedKeys("own/", byLength(length, 8, 200, 200));
  const aimed = aimedKeys("other/", byLength(length, 16, 800, 3_200));
  const puts = {
    perSlot: 1,
    operation: (index: number) => ({ put: own[randomBelow(own.length, index)], value: index }),
  };
  const rows: Table["rows"][number][] = [];
  for (const [name, variant] of variants) {
    if (name === BASELINE) continue; // Release 0.4 refuses the aimed keys with STATE_FULL.
    await withSolos("narses", [variant, variant], async (solos) => {
      const neighbours = [aimed.map((key) => `${key}.`), aimed];
      await Promise.all(solos.map((solo, i) => storeNeighbours(solo, neighbours[i] ?? [])));
      await Promise.all(solos.map((solo) => inLockStep([solo], puts, -own.length, 0)));
      rows.push(
        ...(await compare([`${name}, random`, `${name}, aimed`], solos, puts, byLength(length, 20, 1_024, 2_560))),
      );
    });
  }
  const title = `A lone put on one replica, beside ${figure(aimed.length)} other keys`;
  return { title, columns: ["variant and other keys", ...COLUMNS], rows };
}

export const KEY_LOADS: Readonly<Record<string, typeof manyKeys>> = { many: manyKeys, aimed: aimedAgainstRandom };

export async function keys(
  options: Length & VariantFlags & { readonly only?: readonly string[] },
  progress: (text: string) => void,
): Promise<Outcome> {
  const summary: Table[] = [];
  for (const [name, measure] of Object.entries(KEY_LOADS)) {
    if (options.only?.includes(name) === false) continue;
    progress(name);
    const table = await measure(variantsOf(options), options);
    summary.push(table);
    progress(`${markdownTable(table)}\n`);
  }
  return { summary, metrics: {} };
}
