/**
 * Flips seeded bits in all files of one replica, while it is stopped and while it runs. The replica must never give a
 * wrong answer or abort, which would end this process. Each flip must be harmless, or reported and repaired. Only a
 * flip in a file that the operator has written may keep the replica from starting.
 *
 * A seed chooses the files and the positions in them. Their content differs from run to run, because keys and times do.
 */
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { NarsesError } from "@narses/core";
import { afterAll, expect, test } from "vitest";
import { FULL } from "../../../test/support/size.ts";
import { Random } from "../../crash/test/random.ts";
import { eventually } from "../../../test/support/wait.ts";
import { DamagedCluster, flipBit } from "./damaged-cluster.ts";

const ENGINES = ["pbft", "raft", "paxos"] as const;
const SEEDS = FULL ? 20 : 3;
const FLIPS_PER_SEED = FULL ? 25 : 15;
/** No peer has these files, so the replica cannot repair them. */
const OPERATORS_FILES = ["cluster.json", "replica.json", "replica.key"];

type Outcome = "harmless" | "repaired" | "refused";
const outcomes = new Map<string, Record<Outcome, number>>();
afterAll(() => console.table(Object.fromEntries([...outcomes].sort())));

const kindOf = (name: string): string => name.replace(/\d{6,}/, "N");

/** Chooses a file that is not empty. The state and the blocks get more flips, because they hold most of the bytes. */
function chooseFile(home: string, random: Random): string {
  const names = readdirSync(home, { recursive: true, encoding: "utf8" })
    .sort()
    .filter((name) => {
      const stat = statSync(`${home}/${name}`, { throwIfNoEntry: false });
      return stat?.isFile() === true && stat.size > 0 && !name.includes(".damaged");
    });
  const weighted = names.flatMap((name) => (/\.(ldb|log|wal)$/.test(name) ? [name, name, name] : [name]));
  return random.pick(weighted);
}

/** Chooses a bit of a byte that is in use. Addresses are left alone, so that nothing dials a stranger. */
function chooseBit(file: string, random: Random): number {
  const text = readFileSync(file, "latin1").replace(/\/ip4\/[\d.]+\/tcp\/\d+/g, (address) =>
    "\0".repeat(address.length),
  );
  // Preallocated zeros would take nearly all flips, so only the zeros right after other bytes count.
  const used = [...text.matchAll(/[^\0](?:[^\0]|\0{1,8}(?!\0))*/g)].flatMap(({ index, 0: run }) =>
    Array.from(run, (_, at) => index + at),
  );
  return 8 * random.pick(used) + random.int(0, 7);
}

/** Waits for the repair of any damage, and returns whether the replica has reported some. */
async function untilWhole(cluster: DamagedCluster, victim: number, healthy: number): Promise<boolean> {
  await cluster.expectNoWrongAnswer(victim);
  await cluster.replica(victim).scrub();
  // With PBFT, a replica that has lost its votes waits until the others have moved on.
  await eventually(async () => {
    const { engine, transfer } = cluster.replica(victim).status();
    if (engine.name === "pbft" && engine.silence?.cause === "amnesia" && transfer === null) await cluster.order(1);
    expect(engine.silence).toBeUndefined();
  });
  await cluster.expectWhole(victim, healthy);
  const isReported = cluster.replica(victim).status().damage !== undefined;
  expect(cluster.log(victim).includes("DAMAGE on disk")).toBe(isReported);
  return isReported;
}

async function flipOne(cluster: DamagedCluster, victim: number, healthy: number, random: Random): Promise<void> {
  await cluster.order(random.int(1, 4));
  await cluster.expectWhole(victim, healthy);
  const isRunning = random.chance(1 / 3);
  if (!isRunning) await cluster.stop(victim);
  const name = chooseFile(cluster.path(victim), random);
  const file = cluster.path(victim, name);
  const before = { content: readFileSync(file), names: readdirSync(cluster.path(victim)) };
  const bit = chooseBit(file, random);
  flipBit(file, bit);

  let outcome: Outcome = "harmless";
  try {
    if (isRunning) {
      const known = cluster.replica(victim).status().damage?.foundMs;
      await cluster.replica(victim).scrub();
      await untilWhole(cluster, victim, healthy);
      if (cluster.replica(victim).status().damage?.foundMs !== known) outcome = "repaired";
      // Most small files are read only at a start.
      await cluster.stop(victim);
    }
    await cluster.start(victim).catch(async (error: unknown) => {
      if (!(error instanceof NarsesError && OPERATORS_FILES.includes(name))) throw error;
      outcome = "refused";
      writeFileSync(file, before.content);
      await cluster.start(victim);
    });
    if (await untilWhole(cluster, victim, healthy)) outcome = "repaired";
  } catch (cause) {
    const when = isRunning ? "running" : "stopped";
    throw new RangeError(`bit ${bit} of ${name}, replica ${when}. It logged:\n${cluster.log(victim)}`, { cause });
  }
  if (OPERATORS_FILES.includes(name)) writeFileSync(file, before.content);
  // A flip in the path of the data directory leaves an empty one behind.
  for (const made of readdirSync(cluster.path(victim))) {
    if (!before.names.includes(made)) rmSync(cluster.path(victim, made), { recursive: true });
  }
  const counts = outcomes.get(kindOf(name)) ?? { harmless: 0, repaired: 0, refused: 0 };
  outcomes.set(kindOf(name), { ...counts, [outcome]: counts[outcome] + 1 });
}

const seeds = Array.from({ length: SEEDS }, (_, seed) => ({ seed: seed + 1, engine: ENGINES[seed % 3] ?? "pbft" }));

test.for(seeds)(
  `${FLIPS_PER_SEED} flipped bits cause no wrong answer and no abort: $engine, seed $seed`,
  async ({ seed, engine }) => {
    const random = new Random(seed);
    const cluster = await DamagedCluster.create({ engine });
    const victim = random.pick(cluster.ids);
    const healthy = (victim + 1) % cluster.ids.length;
    // A restart turns LevelDB's logs into tables.
    await cluster.order(18);
    await cluster.expectWhole(victim, healthy);
    await cluster.stop(victim);
    await cluster.start(victim);
    for (let flip = 0; flip < FLIPS_PER_SEED; flip++) await flipOne(cluster, victim, healthy, random);
    // The repairs are durable, and no flip has left damage that nobody has seen.
    await cluster.stop(victim);
    await cluster.start(victim);
    expect(await untilWhole(cluster, victim, healthy)).toBe(false);
  },
);
