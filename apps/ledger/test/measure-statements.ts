/**
 * Measures a page of a statement, and the gateway's memory, as a ledger grows: `npm run bench:statements [SIZES…]`.
 * The replica and the gateway are the real programs, and every payment is signed, ordered and executed. To save CPU,
 * the cluster has one replica. The memory is read from /proc, so this runs on Linux.
 */
import assert from "node:assert/strict";
import { execFileSync, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { freePorts, table } from "@narses/cli";
import { withConnection } from "../src/cli/connection.ts";
import type { Found, Movements } from "../src/gateway/api.ts";

const PROGRAM = fileURLToPath(new URL("../bin/narses-ledger.js", import.meta.url));
const SIZES = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [50_000, 250_000, 500_000];
const ACCOUNTS = 200;
const AT_ONCE = 500;
const PAGES = 300;
/** Requests are this far apart, to stay below the gateway's rate limit. */
const PACE_MS = 10;
/** Runs in each program, and reports the memory that is in use after a garbage collection. */
const PROBE = `data:text/javascript,if (process.send) {
  process.on("message", () => { gc(); process.send(process.memoryUsage()); });
  process.channel.unref();
}`;

const dir = mkdtempSync(join(tmpdir(), "narses-measure-"));
const stops: (() => Promise<unknown>)[] = [];
const accountOf = (i: number): string => `account-${i % ACCOUNTS}`;
const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

async function start(...args: string[]): Promise<{ readonly child: ChildProcess; readonly ready: string }> {
  const child = spawn(process.execPath, ["--expose-gc", "--import", PROBE, PROGRAM, ...args], {
    stdio: ["ignore", "pipe", "inherit", "ipc"],
  });
  const exited = once(child, "exit");
  stops.unshift(async () => child.kill() && exited);
  const ready = String(await Promise.race([once(child.stdout!, "data"), exited]));
  assert.match(ready, /^ready/);
  return { child, ready };
}

async function get<T>(url: string): Promise<T & { readonly ms: number }> {
  await pause(PACE_MS);
  const beganMs = performance.now();
  const response = await fetch(url);
  assert.equal(response.status, 200);
  return { ...((await response.json()) as T), ms: performance.now() - beganMs };
}

/** Returns the median time of full pages, which are spread over all accounts and over the later 80% of the blocks. */
async function timePages(api: string, head: number): Promise<number> {
  const times = [];
  for (let i = 0; i < PAGES; i++) {
    const before = Math.ceil(head * (1 - (0.8 * i) / PAGES));
    const { movements, ms } = await get<Movements>(`${api}/accounts/${accountOf(i)}/statement?before=${before}.0`);
    assert.equal(movements.length, 50);
    times.push(ms);
  }
  return median(times);
}

async function measure(api: string, gateway: ChildProcess, head: number): Promise<Record<string, number>> {
  while ((await get<Movements>(`${api}/transfers?atLeast=${head}`)).through < head) continue;
  await timePages(api, head - 1); // Otherwise the first size would pay for compiling the code.
  const pageMs = await timePages(api, head);
  const status = readFileSync(`/proc/${gateway.pid}/status`, "utf8");
  const megabytes = (field: string): number => Number(new RegExp(`${field}:\\s*(\\d+)`).exec(status)?.[1]) / 1_000;
  gateway.send("measure");
  const [{ heapUsed }] = (await once(gateway, "message")) as [NodeJS.MemoryUsage];
  const searches = [await get<Found>(`${api}/search?q=nowhere`)];
  while (searches[0]?.before !== undefined)
    searches.unshift(await get(`${api}/search?q=nowhere&before=${searches[0].before}`));
  const state = join(dir, "statements");
  const files = readdirSync(state, { recursive: true, encoding: "utf8" });
  return {
    "page ms": pageMs,
    "live heap MB": heapUsed / 1e6,
    "resident MB": megabytes("VmRSS"),
    "of which files": megabytes("RssFile"),
    "peak MB": megabytes("VmHWM"),
    "disk MB":
      files.reduce((sum, file) => sum + (statSync(join(state, file), { throwIfNoEntry: false })?.size ?? 0), 0) / 1e6,
    "search requests": searches.length,
    "slowest search ms": Math.max(...searches.map(({ ms }) => ms)),
  };
}

try {
  const port = String(await freePorts(1));
  execFileSync(process.execPath, [
    PROGRAM,
    "init",
    dir,
    "--replicas",
    "1",
    "--port",
    port,
    "--asset",
    "EUR:2",
    "--clients",
    "open",
  ]);
  await start("start", "--home", join(dir, "replica-0"), "--log-level", "silent");
  const { child, ready } = await start("serve", "--dir", dir, "--port", "0");
  const api = `${/http:\/\/[^/]+/.exec(ready)?.[0]}/api/v1`;
  const rows: Record<string, number>[] = [];
  await withConnection({ dir, timeout: 120 }, {}, async ({ ledger }) => {
    const opening = [{ asset: "EUR", amount: "1000000.00" }];
    await Promise.all(
      Array.from({ length: ACCOUNTS }, (_, i) => ledger.submit({ type: "account.create", id: accountOf(i), opening })),
    );
    let payments = 0;
    let head = 0;
    const pay = async (): Promise<void> => {
      const i = payments++;
      const parties = { from: accountOf(i), to: accountOf(i + 1 + (i % (ACCOUNTS - 1))) };
      const texts = { reference: `Invoice ${i}`, idempotencyKey: `payment-${i}` };
      const { seq } = await ledger.submit({ type: "transfer", asset: "EUR", amount: "1.25", ...parties, ...texts });
      head = Math.max(head, seq);
    };
    for (const size of SIZES) {
      while (payments < size) await Promise.all(Array.from({ length: AT_ONCE }, pay));
      rows.push({ payments, blocks: head, ...(await measure(api, child, head)) });
    }
  });
  const columns = Object.keys(rows[0] ?? {}).map((title) => ({ title, right: true }));
  const cells = rows.map((row) => Object.values(row).map((value) => String(Number(value.toFixed(1)))));
  process.stdout.write(`${table(columns, cells)}\n`);
} finally {
  for (const stop of stops) await stop();
  rmSync(dir, { recursive: true });
}
