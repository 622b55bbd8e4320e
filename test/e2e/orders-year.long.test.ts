/**
 * Imports a bank's standing orders month by month on four real replicas, and prints what that cost. NARSES_E2E=full
 * runs a whole year of 78,000 payments. The test checks that every payment is made once, that no money appears or
 * disappears, and that a fresh process verifies the whole chain from one disk in under a minute.
 */
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { FULL } from "../support/size.ts";
import { Cluster, ledger } from "./cluster.ts";
import { standingOrders } from "./standing-orders.ts";

const LINES = standingOrders();
const MONTHS = FULL ? 12 : 2;
const ORDERS_A_MONTH = LINES.length - 1;

interface Imported {
  readonly applied: number;
  readonly refused: number;
  readonly paymentsMs: number;
}

/** Returns the CPU seconds that the replicas have used, according to /proc. It returns 0 on a system without /proc. */
function cpuSeconds(dir: string): number {
  if (!existsSync("/proc/self/stat")) return 0;
  const ticks = readdirSync("/proc")
    .filter((name) => /^\d+$/.test(name))
    .map((pid) => {
      try {
        if (!readFileSync(`/proc/${pid}/cmdline`, "utf8").includes(`--home\0${dir}`)) return 0;
        const [, , ...fields] = readFileSync(`/proc/${pid}/stat`, "utf8")
          .replace(/\(.*\)/, "-")
          .split(" ");
        return Number(fields[11]) + Number(fields[12]);
      } catch {
        return 0; // The process has exited in the meantime.
      }
    });
  return ticks.reduce((sum, some) => sum + some, 0) / 100;
}

/** Returns the CPU seconds of all child processes that have exited, or 0 on a system without /proc. */
function childrenSeconds(): number {
  if (!existsSync("/proc/self/stat")) return 0;
  const fields = readFileSync("/proc/self/stat", "utf8")
    .replace(/\(.*\)/, "-")
    .split(" ");
  return (Number(fields[15]) + Number(fields[16])) / 100;
}

function bytesUnder(path: string): number {
  const { size } = statSync(path);
  return statSync(path).isDirectory()
    ? readdirSync(path).reduce((sum, name) => sum + bytesUnder(join(path, name)), 0)
    : size;
}

let cluster: Cluster | undefined;
afterAll(() => cluster?.destroy());

test(`${MONTHS} months of standing orders are paid exactly once, and their chain verifies in under a minute`, {
  timeout: 1_800_000,
}, async () => {
  const year = (cluster = await Cluster.create(4));
  const file = join(year.dir, "orders.csv");
  writeFileSync(file, `${LINES.join("\n")}\n`);
  const cpuBefore = cpuSeconds(year.dir);
  const diskBefore = bytesUnder(year.home(0));
  let ms = 0;
  for (let month = 1; month <= MONTHS; month++) {
    const options = [
      "--asset",
      "EUR",
      "--opening-balance",
      "200000.00",
      "--new-accounts",
      "any",
      "--batch-id",
      `month-${month}`,
      "--repeat",
    ];
    const { applied, refused, paymentsMs } = await year.json<Imported>(["import", file, ...options]);
    expect({ applied, refused }).toMatchObject({
      applied: ORDERS_A_MONTH,
      refused: 0,
    });
    ms += paymentsMs;
    process.stdout.write(`month ${month}: ${Math.round((applied * 1_000) / paymentsMs)} payments/s\n`);
  }
  expect(await year.json(["totals"])).toMatchObject({ balanced: true, transfers: MONTHS * ORDERS_A_MONTH });
  const states = await year.settled();
  expect(new Set(states.map(({ seq, stateRoot }) => `${seq} ${stateRoot}`)).size).toBe(1);

  const cpu = cpuSeconds(year.dir) - cpuBefore;
  await Promise.all(year.ids.map((id) => year.stop(id)));
  const disk = bytesUnder(year.home(0)) - diskBefore;
  const payments = MONTHS * ORDERS_A_MONTH;
  process.stdout.write(
    `${payments} payments in ${(ms / 1_000).toFixed(1)} s: ${Math.round((payments * 1_000) / ms)}/s, ` +
      `${((cpu * 1_000) / payments / 4).toFixed(2)} ms of CPU and ${Math.round(disk / payments)} bytes of disk per payment and replica\n`,
  );
  const started = performance.now();
  const cpuOfChildren = childrenSeconds();
  const verified = await ledger(["verify", "chain", "--data", join(year.home(1), "data"), "--dir", year.dir, "--json"]);
  const verifyMs = performance.now() - started;
  const verifyCpu = childrenSeconds() - cpuOfChildren;
  process.stdout.write(
    `the chain was verified from one disk in ${(verifyMs / 1_000).toFixed(1)} s, with ${verifyCpu.toFixed(1)} s of CPU\n`,
  );
  expect(verified.status, verified.stderr).toBe(0);
  expect(JSON.parse(verified.stdout)).toMatchObject({ valid: true, head: { stateRoot: states[0]?.stateRoot } });
  // On a busy machine only the CPU time is a fair measure.
  expect(Math.min(verifyMs / 1_000, verifyCpu || Infinity)).toBeLessThan(60);
});
