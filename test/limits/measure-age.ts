/**
 * Compares the CPU time of a ledger that has applied many plans with that of a new one: for a start, for a command and
 * for the verification of a receipt. It prints medians. It needs Linux.
 * Usage: pnpm bench:age [PLANS]
 */
import { spawn, execFileSync, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type * as Narses from "narses";
import { ageCluster } from "../support/ageing.ts";
import { reservePorts } from "../support/ports.ts";

const checkout = new URL("../../packages/narses/build/checkout.mjs", import.meta.url);
const { freshBundle } = (await import(checkout.href)) as { freshBundle: () => Promise<URL> };
/** The launcher of a checkout would add its search for changed sources to both clusters, and lower the ratios. */
const bundle = await freshBundle();
const PROGRAM = fileURLToPath(new URL("program-narses-ledger.js", bundle));
const { connect, loadCluster, verifyReceipt } = (await import(new URL("index.js", bundle).href)) as typeof Narses;
const PLANS = Number(process.argv[2] ?? 1_040);
const REPLICAS = [0, 1, 2, 3];
const START_ROUNDS = 3;
const COMMAND_ROUNDS = 9;
const RECEIPT_ROUNDS = 301;
const RECEIPTS = 20;
const MS_PER_TICK = 10;

const running = new Set<ChildProcess>();
const run = (...args: readonly string[]): unknown => execFileSync(process.execPath, [PROGRAM, ...args]);
const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

/** Returns the CPU time of a process with all its threads, or that of its ended children. */
function cpuMsOf(pid: number | undefined, whose: "own" | "children"): number {
  const fields =
    readFileSync(`/proc/${String(pid)}/stat`, "utf8")
      .split(") ")[1]
      ?.split(" ") ?? [];
  const at = whose === "own" ? 11 : 13;
  return (Number(fields[at]) + Number(fields[at + 1])) * MS_PER_TICK;
}

/** Starts a replica, and returns the CPU time that it has used when it is ready. */
function start(home: string): Promise<number> {
  const child = spawn(process.execPath, [PROGRAM, "start", "--home", home], { stdio: ["ignore", "pipe", "ignore"] });
  running.add(child);
  return new Promise((resolve, reject) => {
    child.stdout.once("data", () => resolve(cpuMsOf(child.pid, "own")));
    child.once("exit", () => {
      running.delete(child);
      reject(new Error(`the replica in ${home} has ended`));
    });
  });
}

const startAll = (directory: string): Promise<number[]> =>
  Promise.all(REPLICAS.map((id) => start(join(directory, `replica-${id}`))));

async function stopAll(): Promise<void> {
  const ended = [...running].map((child) => once(child, "exit"));
  for (const child of running) child.kill();
  await Promise.all(ended);
}

async function create(directory: string, plans: number): Promise<void> {
  const [port] = await reservePorts(REPLICAS.length);
  run("init", directory, "--port", String(port));
  await startAll(directory);
  await stopAll();
  if (plans > 0) await ageCluster(directory, { plans });
  // This start verifies and stores the links.
  await startAll(directory);
  await stopAll();
}

async function timeStarts(directory: string): Promise<number[]> {
  const times = await startAll(directory);
  await stopAll();
  return times;
}

function timeCommand(directory: string): number[] {
  const before = cpuMsOf(process.pid, "children");
  run("totals", "--dir", directory);
  return [cpuMsOf(process.pid, "children") - before];
}

/** Fetches receipts, and returns a function that times their verification against the cluster file. */
async function receiptTimer(directory: string): Promise<() => number[]> {
  const cluster = await loadCluster(join(directory, "cluster.json"));
  await using client = await connect({ cluster, key: join(directory, "admin.key") });
  const answers = [await client.query({ type: "summary" })];
  while (answers.length < RECEIPTS) answers.push(await client.query({ type: "summary" }));
  return () => {
    const before = process.cpuUsage();
    for (const { receipt } of answers) verifyReceipt(receipt, cluster);
    const { user, system } = process.cpuUsage(before);
    return [(user + system) / 1_000 / RECEIPTS];
  };
}

const msText = (times: readonly number[]): string => String(Number(median(times).toPrecision(3)));

type Timer = () => number[] | Promise<number[]>;

/** The two clusters take turns, so that a busy machine slows both alike. */
async function compare(what: string, rounds: number, timeYoung: Timer, timeOld: Timer): Promise<void> {
  const young: number[] = [];
  const old: number[] = [];
  for (let round = 0; round < rounds; round++) {
    young.push(...(await timeYoung()));
    old.push(...(await timeOld()));
  }
  const times = `${msText(young)} ms when new, ${msText(old)} ms after ${PLANS} plans`;
  process.stdout.write(`${what}: ${times}, ratio ${(median(old) / median(young)).toFixed(2)}\n`);
}

const root = mkdtempSync(join(tmpdir(), "narses-age-"));
process.env["XDG_CACHE_HOME"] = root;
try {
  const young = join(root, "young");
  const old = join(root, "old");
  await create(young, 0);
  await create(old, PLANS);
  // No process can make a cache below a missing folder.
  const caches = { "": root, " without the cache": join(root, "missing/cache") };
  const compareWithAndWithoutCache = async (
    what: string,
    rounds: number,
    time: (directory: string) => ReturnType<Timer>,
  ) => {
    for (const [suffix, cache] of Object.entries(caches)) {
      process.env["XDG_CACHE_HOME"] = cache;
      await compare(
        what + suffix,
        rounds,
        () => time(young),
        () => time(old),
      );
    }
  };
  await compareWithAndWithoutCache("start", START_ROUNDS, timeStarts);
  await startAll(young);
  await startAll(old);
  await compare("receipt", RECEIPT_ROUNDS, await receiptTimer(young), await receiptTimer(old));
  await compareWithAndWithoutCache("command", COMMAND_ROUNDS, timeCommand);
} finally {
  await stopAll();
  rmSync(root, { recursive: true, force: true });
}
