/**
 * Measures what the ledger's reading commands cost as the ledger grows: `npm run bench:reads [SIZES…]`. The replica and
 * the commands are the real programs. To save CPU, the cluster has one replica.
 */
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { freePorts, table } from "@narses/cli";
import { fetchBlock } from "@narses/mirror";
import { codecOf } from "narses";
import { withConnection } from "../src/cli/connection.ts";

const PROGRAM = fileURLToPath(new URL("../bin/narses-ledger.js", import.meta.url));
const SIZES = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [2_000, 200_000];
const ACCOUNTS = 1_000;
/** The account whose statement is measured has this many payments, which are spread over the whole file. */
const LINES = 10;
const PROBE = `data:text/javascript,process.on("exit", () => console.error(JSON.stringify(process.resourceUsage())))`;

function fileOf(size: number): string {
  const rows = Array.from({ length: size }, (_, i) => {
    const payee = i % (size / LINES) === 0 ? "rare" : `shop-${(i * 7) % ACCOUNTS}`;
    return `P${i},client-${i % ACCOUNTS},${payee},${1 + (i % 89)}.25,EUR,Invoice ${i}\n`;
  });
  return `id,from,to,amount,asset,reference\n${rows.join("")}`;
}

function run(...args: readonly string[]) {
  const beganMs = performance.now();
  const { status, stderr } = spawnSync(process.execPath, ["--import", PROBE, PROGRAM, ...args], {
    stdio: ["ignore", "ignore", "pipe"],
    encoding: "utf8",
    maxBuffer: Infinity,
  });
  assert.equal(status, 0, stderr.slice(-2_000));
  const usage = JSON.parse(stderr.slice(stderr.lastIndexOf("{"))) as NodeJS.ResourceUsage;
  const cpu = (usage.userCPUTime + usage.systemCPUTime) / 1e6;
  return [(performance.now() - beganMs) / 1_000, cpu, (usage.maxRSS * 1_024) / 1e6].map((value) => value.toFixed(1));
}

/** Returns the last block, and the bytes of those after `from`. */
const chainAfter = (dir: string, from: number) =>
  withConnection({ dir, timeout: 120 }, {}, async ({ client, cluster }) => {
    const { executedSeq: last } = (await client.call(0, "status")) as { readonly executedSeq: number };
    let bytes = 0;
    for (let seq = from + 1; seq <= last; seq++)
      bytes += (await fetchBlock(client, 0, seq, codecOf(cluster))).bytes.length;
    return { last, bytes };
  });

async function measure(size: number, dir: string): Promise<string[][]> {
  run("init", dir, "--replicas", "1", "--port", String(await freePorts(1)), "--asset", "EUR:2");
  const file = join(dir, "payments.csv");
  writeFileSync(file, fileOf(size));
  const start = [PROGRAM, "start", "--home", join(dir, "replica-0"), "--log-level", "silent"];
  const replica = spawn(process.execPath, start, { stdio: ["ignore", "pipe", "inherit"] });
  const pay = ["import", file, "--batch-id", "day", "--opening-balance", "1000000.00", "--new-accounts", "any"];
  const commands = {
    "dry run before": [...pay, "--dry-run"],
    import: pay,
    "dry run after": [...pay, "--dry-run"],
    "account list": ["account", "list"],
    [`statement of ${LINES} lines`]: ["statement", "rare"],
  };
  try {
    await once(replica.stdout, "data");
    const rows = [];
    let chain = { last: 0, bytes: 0 };
    for (const [name, args] of Object.entries(commands)) {
      const cost = run(...args, "--dir", dir);
      chain = await chainAfter(dir, chain.last);
      rows.push([String(size), name, String(chain.bytes), ...cost]);
    }
    return rows;
  } finally {
    replica.kill();
    await once(replica, "exit");
  }
}

const columns = ["payments", "command", "bytes of blocks", "seconds", "CPU seconds", "peak MB"];
for (const size of SIZES) {
  const dir = mkdtempSync(join(tmpdir(), "narses-measure-"));
  const rows = await measure(size, dir).finally(() => rmSync(dir, { recursive: true }));
  process.stdout.write(
    `${table(
      columns.map((title) => ({ title, right: title !== "command" })),
      rows,
    )}\n`,
  );
}
