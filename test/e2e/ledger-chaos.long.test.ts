/** Kills real processes that are 10 to 50 ms apart with SIGKILL, while they pay standing orders. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { Cluster } from "./cluster.ts";
import { CONTINENTAL } from "./fault-proxy.ts";
import { standingOrders } from "./standing-orders.ts";

interface Imported {
  readonly payments: number;
  readonly applied: number;
  readonly replayed: number;
  readonly refused: number;
}

const CHAOS_PAYMENTS = 1_500;
const FIRST_BATCH = ["--batch-id", "first"];
const CHAOS_BATCH = ["--batch-id", "chaos"];
const KILLS = 5;
/** A long timeout, because killed replicas must execute slots again, which is slow on a busy machine. */
const PATIENCE = ["--timeout", "500"];
const OPENING = ["--asset", "EUR", "--opening-balance", "100000.00"];

function expectOneState(states: Awaited<ReturnType<Cluster["settled"]>>): void {
  expect(states.filter((s) => s.reachable).length).toBe(4);
  expect(new Set(states.map((s) => `${s.seq} ${s.stateRoot}`)).size).toBe(1);
}

describe("a ledger on four real replicas", () => {
  let cluster: Cluster;
  let chaosFile: string;
  const lines = standingOrders();
  beforeAll(async () => {
    cluster = await Cluster.create(4, {}, CONTINENTAL);
    chaosFile = join(cluster.dir, "chaos.csv");
    writeFileSync(chaosFile, `${lines.slice(0, CHAOS_PAYMENTS + 1).join("\n")}\n`);
  }, 600_000);
  afterAll(() => cluster.destroy(), 600_000);

  const importFile = (file: string, batch: readonly string[]): Promise<Imported> =>
    cluster.json<Imported>(["import", file, ...OPENING, ...batch, ...PATIENCE]);

  test("imports every payment once, keeps the sum, agrees on one state, and its chain verifies", async () => {
    const total = lines.length - 1;
    const file = join(cluster.dir, "orders.csv");
    writeFileSync(file, `${lines.join("\n")}\n`);
    const first = await importFile(file, FIRST_BATCH);
    expect(first).toMatchObject({ payments: total, applied: total, replayed: 0, refused: 0 });
    expectOneState(await cluster.settled());
    const again = await importFile(file, FIRST_BATCH);
    expect(again).toMatchObject({ applied: 0, replayed: total, refused: 0 });
    const verified = await cluster.run(["verify", "chain", ...PATIENCE]);
    expect(verified.status, verified.stderr).toBe(0);
  }, 600_000);

  test("gives the same result when the replicas are killed in turn, five times at random moments", async () => {
    let seed = 20_261_121;
    const random = (): number => (seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32;
    let done = false;
    const chaos = async (): Promise<void> => {
      for (let i = 0; i < KILLS && !done; i++) {
        await new Promise((resolve) => setTimeout(resolve, 100 + random() * 600));
        await cluster.kill(i % 4);
        await new Promise((resolve) => setTimeout(resolve, random() * 400));
        await cluster.start(i % 4);
      }
    };
    const striking = chaos();
    const report = await importFile(chaosFile, CHAOS_BATCH).finally(() => (done = true));
    await striking;
    expect(report).toMatchObject({ payments: CHAOS_PAYMENTS, applied: CHAOS_PAYMENTS, replayed: 0, refused: 0 });
    expectOneState(await cluster.settled());
  }, 600_000);

  test("keeps every acknowledged payment when all four replicas are killed at once and restarted", async () => {
    await Promise.all(cluster.ids.map((id) => cluster.kill(id)));
    await Promise.all(cluster.ids.map((id) => cluster.start(id)));
    const again = await importFile(chaosFile, CHAOS_BATCH);
    expect(again).toMatchObject({ applied: 0, replayed: CHAOS_PAYMENTS, refused: 0 });
    expectOneState(await cluster.settled());
    const verified = await cluster.run(["verify", "chain", ...PATIENCE]);
    expect(verified.status, verified.stderr).toBe(0);
    expect(cluster.bypasses()).toEqual([]);
  }, 600_000);
});
