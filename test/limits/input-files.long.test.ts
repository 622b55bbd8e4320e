/** Gives each reader in the manual's table a file that is too large, too deep or too long, through its real command. */
import { cpSync, mkdirSync, readFileSync, truncateSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { beforeAll, expect, test } from "vitest";
import { run } from "../../packages/cli/test/run.ts";
import { suiteDirectory, temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { Child, run as runProgram } from "../support/processes.ts";

const at = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const PROGRAMS: Readonly<Record<string, string>> = {
  narses: at("packages/narses/bin/narses.js"),
  ledger: at("apps/ledger/bin/narses-ledger.js"),
  etcd: at("apps/etcd/bin/narses-etcd.js"),
  sim: at("packages/simulator/bin/narses-sim.js"),
};
const HEAP_MEGABYTES = 300;
const PEAK_MEGABYTES_MAX = 450;
const MESSAGE_LENGTH_MAX = 11_000;
const REPORT_PEAK = 'process.on("exit", () => console.log("peak", process.resourceUsage().maxRSS >> 10))';

interface Reader {
  readonly command: string;
  /** The file that the command reads, if it is not `input`. */
  readonly file?: string;
  readonly prepare?: (directory: string) => Promise<unknown>;
  /** Any content within the limit may be correct, or has tests of its own. */
  readonly isOnlySized?: true;
  /** The reader checks the size itself, and words its error differently. */
  readonly hasOwnCheck?: true;
}

function start(directory: string, command: string, nodeFlags: readonly string[] = []): Child {
  const [program = "", ...args] = command.split(" ");
  return new Child(process.execPath, [...nodeFlags, PROGRAMS[program] ?? "", ...args], { cwd: directory });
}

async function initService(directory: string): Promise<void> {
  const [port] = await reservePorts(1);
  expect(await start(directory, `etcd init etcd --replicas 1 --port ${port}`).ended()).toMatchObject({ status: 0 });
}

async function startService(directory: string): Promise<void> {
  await initService(directory);
  await start(directory, "etcd start --home etcd/replica-0").printed(/^ready/m);
}

function makeCertificate(directory: string): Promise<string> {
  const request = "req -x509 -newkey ed25519 -nodes -subj /CN=localhost -keyout key -out crt";
  return runProgram("openssl", request.split(" "), { cwd: directory });
}

const READERS: Readonly<Record<string, Reader>> = {
  "cluster file": { command: "narses status --cluster input" },
  "link file": { command: "narses status --dir c", file: "c/cluster.json.links.1" },
  "`recovery.json`": {
    command: "narses recover verify again --cluster c/cluster.json",
    file: "again/recovery.json",
  },
  genesis: { command: "narses init other --genesis input" },
  "`replica.json`": { command: "narses start --home c/replica-0 --app narses:log", file: "c/replica-0/replica.json" },
  "member file": { command: "narses init other --member input" },
  plan: { command: "narses cluster sign input --home c/replica-0 --dry-run" },
  decision: { command: "narses cluster abandon sign input --home c/replica-0" },
  "key file": { command: "narses key show input", hasOwnCheck: true },
  passphrase: { command: "narses key show c/admin.key --passphrase-file input", isOnlySized: true },
  tokens: { command: "narses serve --dir c --port 0 --tokens input" },
  "certificate or its key": {
    command: "narses serve --dir c --port 0 --tls-cert input --tls-key input",
    prepare: (directory) => start(directory, "narses start --home c/replica-0 --app narses:log").printed(/^ready/m),
  },
  "revocation list": {
    command:
      "etcd gateway --home etcd/gateway-0 --listen 127.0.0.1:0 --tls-cert crt --tls-key key --tls-ca crt --client-crl-file input",
    prepare: (directory) => Promise.all([initService(directory), makeCertificate(directory)]),
  },
  "receipt file": { command: "narses verify receipt input --dir c" },
  "state proof": { command: "narses verify state input --dir c" },
  evidence: { command: "narses verify evidence input --dir c" },
  "segment of an archive": {
    command: "narses verify chain --archive c --dir c",
    file: "c/000000000000000.blocks",
    hasOwnCheck: true,
  },
  snapshot: { command: "narses snapshot verify input --dir c", hasOwnCheck: true },
  "rules file": {
    command: "narses init other --app rules",
    file: "rules/v1.cjs",
    isOnlySized: true,
    hasOwnCheck: true,
  },
  "payment file": { command: "ledger import input --guess", isOnlySized: true },
  mapping: { command: "ledger import c/cluster.json --map input --dir c" },
  "grants of the ledger": { command: "ledger grants show input --dir c" },
  "grants of a service": { command: "etcd grants show input --dir etcd", prepare: startService },
  scenario: { command: "sim replay input" },
};

const rows = [
  ...readFileSync(at("apps/docs/reference/input-files.md"), "utf8").matchAll(
    /^\| (.+) \| .+ \| (.+) \| (?:`(\w+)`|none) \|$/gm,
  ),
].map(([, name = "", size = "", code = ""]) => ({ name, size, code }));

/** A snapshot has no limit, so it gets a file of the largest one. */
const bytesOf = (size: string): number =>
  size === "none" ? 512 << 20 : parseInt(size) << (size.endsWith("MiB") ? 20 : 10);

/** All but the first input are within the limit of size. */
const INPUTS: Readonly<Record<string, (file: string, limit: number) => void>> = {
  large: (file, limit) => truncateSync(file, limit + (1 << 20)),
  deep: (file, limit) =>
    writeFileSync(file, "[".repeat(Math.min(limit / 2, 1 << 20)).padEnd(Math.min(limit, 2 << 20), "]")),
  "long list": (file, limit) => writeFileSync(file, `[${"[],".repeat(Math.min(limit / 4, limit / 64 + (1 << 20)))}0]`),
  "long name": (file, limit) => {
    const name = "n".repeat(Math.min(limit / 4, 1 << 20));
    writeFileSync(file, JSON.stringify({ [name]: name }));
  },
};

const template = suiteDirectory();
beforeAll(async () => {
  const [port] = await reservePorts(1);
  expect(await run("init", join(template, "c"), "--replicas", "1", "--port", String(port))).toMatchObject({ exit: 0 });
  const origin = { cluster: "0".repeat(64), name: "old", seq: 1, bits: 8, timestampMs: 0, reason: "fire" };
  const genesis = { "narses/restored": { ...origin, block: origin.cluster, stateRoot: origin.cluster } };
  const cluster = JSON.parse(readFileSync(join(template, "c/cluster.json"), "utf8")) as object;
  mkdirSync(join(template, "again"));
  writeFileSync(join(template, "again/cluster.json"), JSON.stringify({ ...cluster, genesis }));
});

function workplace(): string {
  const directory = temporaryDirectory();
  cpSync(template, directory, { recursive: true });
  return directory;
}

/** Runs a command under a cap on its heap, checks that it refuses briefly, and returns its error and its cost. */
async function refusal(directory: string, command: string): Promise<{ error: string; cost: string }> {
  const started = performance.now();
  const flags = [`--max-old-space-size=${HEAP_MEGABYTES}`, `--import=data:text/javascript,${REPORT_PEAK}`];
  const { status, stdout, stderr } = await start(directory, command, flags).ended();
  const peak = Number(/peak (\d+)/.exec(stdout)?.[1]);
  const error = stdout + stderr;
  expect.soft(status, error).toBeGreaterThan(1);
  expect.soft(peak).toBeLessThan(PEAK_MEGABYTES_MAX);
  expect.soft(error.length).toBeLessThan(MESSAGE_LENGTH_MAX);
  return { error, cost: `${Math.round(performance.now() - started)} ms, ${peak} MB` };
}

test("the manual lists exactly these readers", () => {
  expect(rows.map(({ name }) => name)).toEqual(Object.keys(READERS));
});

test.for(rows)("$name: a wrong one is refused", async ({ name, size, code }, { annotate }) => {
  const { command, file = "input", prepare, isOnlySized, hasOwnCheck } = READERS[name] as Reader;
  const directory = workplace();
  await prepare?.(directory);
  const path = join(directory, file);
  mkdirSync(dirname(path), { recursive: true });
  const costs: string[] = [];
  for (const [kind, write] of Object.entries(INPUTS)) {
    if (kind !== "large" && isOnlySized === true) continue;
    // An object with one long name is a correct genesis.
    if (kind === "long name" && name === "genesis") continue;
    writeFileSync(path, "", { mode: 0o600 });
    write(path, bytesOf(size));
    const { error, cost } = await refusal(directory, command);
    expect.soft(error, kind).toContain(code);
    // A command that fails for another reason has the same code, but names neither the limit nor the file.
    const cause = kind === "large" ? `larger than ${size}` : `${basename(file)}|the ${name}`;
    if (hasOwnCheck !== true) expect.soft(error, kind).toMatch(new RegExp(cause));
    costs.push(`${kind}: ${cost}`);
  }
  await annotate(costs.join("; "));
});

test.for([
  ["a cluster file", "narses status --cluster input", "CONFIG_INVALID", { replicas: Array(4_000_000).fill(1) }],
  ["a plan", READERS["plan"]?.command ?? "", "PLAN_INVALID", { next: {}, signatures: Array(50_000).fill(1) }],
] as const)("%s with many wrong elements gets one short error", async ([, command, code, json], { annotate }) => {
  const directory = workplace();
  writeFileSync(join(directory, "input"), JSON.stringify(json));
  const { error, cost } = await refusal(directory, command);
  expect(error).toContain(code);
  expect(error.length).toBeLessThan(500);
  await annotate(cost);
});
