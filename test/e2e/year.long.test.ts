/**
 * Runs a year of a ledger that makes a block every four hours, on four replicas with real disks and accelerated clocks.
 * Three replicas prune blocks older than 30 days, and one keeps them all. Both kinds of chain must verify with an
 * auditor's command. NARSES_YEAR_BLOCKS=8760 makes one block an hour. With fewer than 2,000 blocks, a month has too few
 * to be pruned.
 */
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { hasher } from "@narses/crypto";
import { startReplica, type RunningReplica } from "@narses/host";
import { silentLogger, systemClock } from "@narses/runtime";
import { afterAll, expect, test } from "vitest";
import { openConnection } from "../../apps/ledger/src/cli/connection.ts";
import { createLedger } from "../../apps/ledger/src/index.ts";
import { reservePorts } from "../support/ports.ts";
import { ledger } from "./cluster.ts";
import { until } from "./seats.ts";
import { suiteDirectory } from "../support/directories.ts";

const BLOCKS = Number(process.env["NARSES_YEAR_BLOCKS"] ?? 2_190);
const DAY_MS = 86_400_000;
const ARCHIVE = 3;
/** The number of concurrent payments. Each gets a block of its own. */
const WORKERS = 8;

const root = suiteDirectory();
const dir = join(root, "bank");
const replicas: RunningReplica[] = [];
const stopAll = (): Promise<unknown> => Promise.all(replicas.splice(0).map((replica) => replica.stop()));
afterAll(async () => {
  await stopAll();
});

function edit(file: string, change: (json: Record<string, object>) => object): void {
  const json = JSON.parse(readFileSync(file, "utf8")) as Record<string, object>;
  writeFileSync(file, JSON.stringify({ ...json, ...change(json) }));
}

const megabytes = (path: string): number =>
  readdirSync(path).reduce((sum, name) => sum + statSync(join(path, name)).size, 0) / 1e6;

interface Verified {
  readonly blocks: number;
  readonly pruned?: number;
  readonly certified?: { readonly signers: readonly number[] };
}

test("a year of blocks is pruned to its last month, and verifies", async () => {
  const [port = 0] = await reservePorts(4);
  expect(await ledger(["init", dir, "--replicas", "4", "--port", String(port)])).toMatchObject({ status: 0 });
  const homes = [0, 1, 2, 3].map((id) => join(dir, `replica-${id}`));
  const often = {
    checkpointInterval: 4,
    logWindow: 16,
    bundleOperationsMax: 1,
    batchOperationsMax: 1,
    batchDelayTicks: 0,
    timestampPrecisionMs: DAY_MS,
  };
  for (const at of [dir, ...homes])
    edit(join(at, "cluster.json"), ({ parameters }) => ({ parameters: { ...parameters, ...often } }));
  for (const home of homes.slice(0, ARCHIVE))
    edit(join(home, "replica.json"), () => ({ keepBlocks: { days: 30, archive: "none" } }));

  let wallMs = Date.UTC(2026, 0, 1);
  const clock = { monotonicMs: systemClock.monotonicMs, wallMs: () => wallMs };
  replicas.push(
    ...(await Promise.all(
      homes.map((home) => startReplica({ home, app: createLedger(hasher), clock, logger: silentLogger })),
    )),
  );
  const { ledger: bank, close } = await openConnection({ dir, timeout: 600 });
  await bank.submit({ type: "account.create", id: "payer", opening: [{ asset: "EUR", amount: "1000000.00" }] });
  await bank.submit({ type: "account.create", id: "payee" });
  const startedMs = performance.now();
  const cpu = process.cpuUsage();
  let paid = 0;
  await Promise.all(
    Array.from({ length: WORKERS }, async () => {
      while (paid < BLOCKS) {
        wallMs += (365 * DAY_MS) / BLOCKS;
        await bank.submit({
          type: "transfer",
          from: "payer",
          to: "payee",
          asset: "EUR",
          amount: "0.01",
          idempotencyKey: `payment-${paid++}`,
        });
      }
    }),
  );
  const seconds = (performance.now() - startedMs) / 1_000;
  const { user, system } = process.cpuUsage(cpu);
  await close();
  const month = BLOCKS / 12;
  await until("the blocks older than a month to be pruned", () =>
    replicas.slice(0, ARCHIVE).every((replica) => (replica.status().prunedSeq ?? 0) > BLOCKS - 2 * month),
  );
  await stopAll();

  const verify = async (id: number): Promise<Verified> => {
    const { status, stdout, stderr } = await ledger([
      "verify",
      "chain",
      "--data",
      join(dir, `replica-${id}`, "data"),
      "--dir",
      dir,
      "--json",
    ]);
    expect([status, stderr]).toEqual([0, expect.any(String)]);
    return JSON.parse(stdout) as Verified;
  };
  const print = (what: string, id: number, { blocks }: Verified, sinceMs: number): void =>
    void process.stdout.write(
      `${what}: ${blocks} blocks, ${megabytes(join(dir, `replica-${id}`, "data", "blocks")).toFixed(1)} MB, verified in ${((performance.now() - sinceMs) / 1_000).toFixed(1)} s\n`,
    );
  process.stdout.write(
    `${paid} payments in ${seconds.toFixed(0)} s, ${((user + system) / 1e6).toFixed(0)} s of CPU time\n`,
  );
  let sinceMs = performance.now();
  const pruned = await verify(0);
  print("a month", 0, pruned, sinceMs);
  expect([(pruned.pruned ?? 0) > BLOCKS - 2 * month, pruned.certified?.signers.length]).toEqual([true, 3]);
  sinceMs = performance.now();
  const whole = await verify(ARCHIVE);
  print("the year", ARCHIVE, whole, sinceMs);
  expect(whole.blocks).toBeGreaterThan(BLOCKS);
}, 7_200_000);
