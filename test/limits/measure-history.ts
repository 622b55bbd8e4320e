/**
 * Measures the costs that grow with a cluster's history: `pnpm bench:history [BLOCKS] [PROGRAM]`. The ledger's replicas and
 * commands are the real programs. The large folder and manifest are made up. It reads /proc, so it runs on Linux.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { linkSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { connect, loadCluster } from "narses";
import { freePorts } from "@narses/cli";
import { readArchive } from "../../packages/admin/src/archive/files.ts";
import { SCRUB_FIRST_MS } from "../../packages/host/src/limits.ts";
import { varint } from "../../packages/storage/src/level/encoding.ts";
import { encodeLog } from "../../packages/storage/src/level/log-file.ts";
import { Manifest } from "../../packages/storage/src/level/manifest.ts";
import { TableSet } from "../../packages/storage/src/level/table-set.ts";

const BLOCKS = Number(process.argv[2] ?? 10_000);
const PROGRAM = process.argv[3] ?? fileURLToPath(new URL("../../apps/ledger/bin/narses-ledger.js", import.meta.url));
const FILES = 100_000;
const LINKS_MAX = 50_000;
const TABLES = 300_000;
/** /proc counts CPU time in hundredths of a second. */
const MS_PER_JIFFY = 10;

const dir = mkdtempSync(join(tmpdir(), "narses-measure-"));
const stops: (() => Promise<unknown>)[] = [];
const print = (name: string, value: number): void => void process.stdout.write(`${name}: ${value.toFixed(1)}\n`);
const ledger = (line: string): void =>
  void execFileSync(process.execPath, [PROGRAM, ...line.split(" ")], { cwd: dir, stdio: "pipe", maxBuffer: 2 ** 30 });

/** Returns the CPU time of a process, or that of its ended children. */
function cpuMsOf(pid: number | undefined, whose: "own" | "children" = "own"): number {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ").at(-1)?.split(" ") ?? [];
  const at = whose === "own" ? 11 : 13;
  return MS_PER_JIFFY * (Number(fields[at]) + Number(fields[at + 1]));
}

function cpuMsFor(work: () => unknown): number {
  const before = cpuMsOf(process.pid) + cpuMsOf(process.pid, "children");
  work();
  return cpuMsOf(process.pid) + cpuMsOf(process.pid, "children") - before;
}

async function start(id: number, ...flags: string[]) {
  const child = spawn(process.execPath, [PROGRAM, "start", "--home", `bank/replica-${id}`, ...flags], { cwd: dir });
  const exited = once(child, "exit");
  const stop = async (): Promise<unknown> => child.kill() && exited;
  stops.push(stop);
  let log = "";
  child.stderr.on("data", (text) => (log += String(text)));
  await once(child.stdout, "data");
  async function logged(text: string): Promise<{ readonly ms: number; readonly cpuMs: number }> {
    while (!log.includes(text)) await once(child.stderr, "data");
    return { ms: performance.now(), cpuMs: cpuMsOf(child.pid) };
  }
  return { logged, stop };
}

/** Makes one block for each payment. */
async function measureState(): Promise<void> {
  ledger("account create alice --asset EUR --opening 9000000.00 --dir bank");
  ledger("account create bob --dir bank");
  await using client = await connect({ cluster: join(dir, "bank/cluster.json"), key: join(dir, "bank/admin.key") });
  const payment = { type: "transfer", from: "alice", to: "bob", asset: "EUR", amount: "1.25" };
  for (let i = 0; i < BLOCKS; i++) await client.submit({ ...payment, idempotencyKey: crypto.randomUUID() });
  ledger("snapshot save bank.snapshot --dir bank");
  print("bytes of a snapshot for each payment", statSync(join(dir, "bank.snapshot")).size / BLOCKS);
}

function measureStatement(): void {
  const startMs = performance.now();
  const cpuMs = cpuMsFor(() => ledger("statement bob --from 2020-01-01 --csv bob.csv --dir bank"));
  print("statement, blocks a second", (1_000 * BLOCKS) / (performance.now() - startMs));
  print("statement, CPU µs of the command for each block", (1_000 * cpuMs) / BLOCKS);
}

async function measureBackfill(): Promise<void> {
  const replica = await start(3);
  const began = await replica.logged("asks the other replicas in the background");
  const ended = await replica.logged("all missing blocks were fetched");
  print("backfill, blocks a second", (1_000 * BLOCKS) / (ended.ms - began.ms));
  print("backfill, CPU µs of the receiver for each block", (1_000 * (ended.cpuMs - began.cpuMs)) / BLOCKS);
  await replica.stop();
}

async function measureScrub(): Promise<void> {
  for (const side of ["state", "blocks"]) rmSync(join(dir, `bank/replica-3/data/scrub-place-${side}`), { force: true });
  const port = await freePorts(1);
  await start(3, "--admin", String(port));
  const beginsMs = Date.now() + SCRUB_FIRST_MS;
  for (; ; await pause(1_000)) {
    const metrics = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
    const seconds = /^narses_scrubbed_timestamp_seconds (\S+)/m.exec(metrics)?.[1];
    if (seconds !== undefined) return print("scrub, blocks a second", BLOCKS / (Number(seconds) - beginsMs / 1_000));
  }
}

async function measureArchive(): Promise<void> {
  const folder = join(dir, "archive");
  mkdirSync(folder);
  const pathOf = (i: number): string => join(folder, `${String(i).padStart(15, "0")}.blocks`);
  for (let i = 0; i < FILES; i++) {
    if (i % LINKS_MAX === 0) writeFileSync(pathOf(i), "");
    else linkSync(pathOf(i - (i % LINKS_MAX)), pathOf(i));
  }
  const cluster = await loadCluster(join(dir, "bank/cluster.json"));
  // The folder is listed at once, and its empty last file is then refused.
  const cpuMs = cpuMsFor(() => void readArchive(folder, cluster).catch(() => undefined));
  print(`opening an archive of ${FILES} files, CPU ms`, cpuMs);
}

function measureTables(): void {
  const keyOf = (seq: number): readonly number[] => [
    16,
    ...Buffer.from(seq.toString(16).padStart(16, "0") + "0".repeat(16), "hex"),
  ];
  const added = (i: number): Buffer =>
    Buffer.from([7, 2, ...varint(i + 1), ...varint(2 << 20), ...keyOf(2 * i), ...keyOf(2 * i + 1)]);
  writeFileSync(join(dir, "MANIFEST-000002"), encodeLog(Array.from({ length: TABLES }, (_, i) => added(i))));
  writeFileSync(join(dir, "CURRENT"), "MANIFEST-000002\n");
  const manifest = new Manifest(dir);
  print(
    `reading a manifest of ${TABLES} tables, CPU ms`,
    cpuMsFor(() => manifest.readOn()),
  );
  print(
    `sorting ${manifest.tables.length} tables, CPU ms`,
    cpuMsFor(() => new TableSet(manifest.tables)),
  );
}

try {
  ledger(`init bank --port ${await freePorts(4)} --asset EUR:2`);
  await Promise.all([0, 1, 2].map((id) => start(id)));
  await measureState();
  measureStatement();
  await measureBackfill();
  await measureScrub();
  await measureArchive();
  measureTables();
  print("load average of the last five minutes", loadavg()[1] ?? NaN);
} finally {
  for (const stop of stops) await stop();
  rmSync(dir, { recursive: true });
}
