/** Runs the manual's examples for the message log, while the primary, the gateway and the consumer are killed. */
import { execFile, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { createCluster } from "narses";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { hasPrograms } from "../support/programs.ts";
import { JsonProgram } from "../support/json-program.ts";
import { reservePorts } from "../support/ports.ts";
import { suiteDirectory } from "../support/directories.ts";

const at = (path: string) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const example = (name: string) => at(`apps/docs/examples/log/${name}`);
const root = suiteDirectory();
const env = { ...process.env, no_proxy: "127.0.0.1", NO_PROXY: "127.0.0.1" };
const MESSAGES = 40;

const programs: JsonProgram[] = [];
const scripts: ChildProcess[] = [];
let replicas: JsonProgram[];
let gateway: JsonProgram;
let port = 0;
let url = "";

async function narses(...args: string[]): Promise<JsonProgram> {
  const program = new JsonProgram(process.execPath, [at("packages/narses/bin/narses.js"), ...args, "--json"], {
    cwd: root,
  });
  programs.push(program);
  await program.until((line) => line["ready"] === true);
  return program;
}
const startReplica = (id: number) =>
  narses("start", "--home", `log/replica-${id}`, "--app", "narses:log", "--log-file", `${id}.log`);
const serve = () => narses("serve", "--dir", "log", "--port", String(port));

function script(...[program = "", ...args]: string[]): ChildProcess {
  const child = spawn(program, args, { cwd: root, env, detached: true, stdio: ["pipe", "ignore", "ignore"] });
  scripts.push(child);
  return child;
}
async function killGroup(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null || child.pid === undefined) return;
  process.kill(-child.pid, "SIGKILL");
  await once(child, "exit");
}

const run = async (program: string, ...args: string[]) =>
  (await promisify(execFile)(program, args, { cwd: root, env })).stdout;

async function stored(database: string, prefix: string): Promise<string[]> {
  const rows = await run("sqlite3", "-cmd", ".timeout 60000", database, "SELECT message FROM log ORDER BY rowid").catch(
    () => "",
  );
  const messages = rows.split("\n").flatMap((row) => (row === "" ? [] : [JSON.parse(row) as string]));
  return messages.filter((message) => message.startsWith(prefix));
}

async function primary(): Promise<number> {
  const status = await run(process.execPath, at("packages/narses/bin/narses.js"), "status", "--dir", "log", "--json");
  return Number(/"primary":(\d)/.exec(status)?.[1]);
}

beforeAll(async () => {
  const [first = 0] = await reservePorts(5);
  port = first + 4;
  url = `http://127.0.0.1:${port}`;
  await createCluster(join(root, "log"), { port: first });
  replicas = await Promise.all([0, 1, 2, 3].map(startReplica));
  gateway = await serve();
});

afterAll(async () => {
  for (const program of programs) program.kill();
  await Promise.all([...programs.map(({ exited }) => exited), ...scripts.map(killGroup)]);
});

async function expectExactlyOnce(interpreter: string, extension: string, lineOf: (message: string) => string) {
  const database = `${extension}.db`;
  const messages = Array.from({ length: MESSAGES }, (_, i) => `${extension} ${i}: it's "quoted" \\ $(é); --`);
  const receive = () => script(interpreter, example(`receive.${extension}`), url, database);
  const until = (count: number) =>
    vi.waitUntil(async () => (await stored(database, extension)).length >= count, { timeout: 240_000, interval: 100 });
  let consumer = receive();
  const producer = script(interpreter, example(`send.${extension}`), url, extension);
  const produced = once(producer, "exit");
  // Each kill comes while the producer is in the middle of the next ten messages.
  const sendTen = (first: number) => {
    producer.stdin?.write(
      messages
        .slice(first, first + 10)
        .map((message) => `${lineOf(message)}\n`)
        .join(""),
    );
    return until(first + 1);
  };

  await sendTen(0);
  const leader = await vi.waitFor(primary, 120_000);
  replicas[leader]?.kill();
  await sendTen(10);
  gateway.kill();
  await gateway.exited;
  gateway = await serve();
  await sendTen(20);
  await killGroup(consumer);
  consumer = receive();
  await sendTen(30);
  producer.stdin?.end();
  expect(await produced).toEqual([0, null]);
  replicas[leader] = await startReplica(leader);

  // A producer that was killed starts from its first line again.
  const again = script(interpreter, example(`send.${extension}`), url, extension);
  again.stdin?.end([...messages, `${extension} end`].map((message) => `${lineOf(message)}\n`).join(""));
  expect(await once(again, "exit")).toEqual([0, null]);
  await until(MESSAGES + 1);
  expect(await stored(database, extension)).toEqual([...messages, `${extension} end`]);
  await killGroup(consumer);
}

test.runIf(hasPrograms("python3", "sqlite3"))("with Python, each message reaches SQLite once and in order", () =>
  expectExactlyOnce("python3", "py", (message) => message),
);

test.runIf(hasPrograms("curl", "sqlite3"))("with curl alone, each message reaches SQLite once and in order", () =>
  expectExactlyOnce("sh", "sh", (message) => JSON.stringify(message)),
);

test.runIf(hasPrograms("go"))("the Go example appends its message once, and prints the log up to it", async () => {
  const printed = await run("go", "run", example("main.go"), url, "go-1", "from Go");
  expect(printed).toMatch(/"event":"from Go"}\n$/);
  expect(await run("go", "run", example("main.go"), url, "go-1", "from Go")).toBe(printed);
});
