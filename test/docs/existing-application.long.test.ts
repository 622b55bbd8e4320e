/** Runs the manual's converted Express application: its demo on SQLite, and its server under faults on both databases. */
import { execFileSync } from "node:child_process";
import { chmodSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { freePorts } from "@narses/cli";
import { deriveReplicaSeeds } from "@narses/crypto";
import { connect, createCluster, loadKeyFile, loadRules, signingKeyFromSeed, silentLogger, startReplica } from "narses";
import { expect, onTestFinished, test } from "vitest";
import { Forger, TRUE } from "../liar/forgeries.ts";
import { LyingReplica } from "../liar/lying-replica.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { Child, run } from "../support/processes.ts";
import { hasPrograms } from "../support/programs.ts";
import { FULL } from "../support/size.ts";
import { eventually, LONG_WAIT, until } from "../support/wait.ts";
import { root } from "./pages.ts";

const EXAMPLE = `${root}apps/docs/examples/parcels/`;
const NARSES = `${root}packages/narses/bin/narses.js`;
const WRITERS = 50;
const LIAR = 3;
const node = (...args: string[]) =>
  new Child(process.execPath, ["--conditions=@narses/source", ...args], {
    cwd: root,
  }).logOnFailure();
const outputOf = (program: string, ...args: string[]) =>
  execFileSync(program, args, { encoding: "utf8", maxBuffer: 1 << 26, stdio: "pipe" }).trim();

/** Starts a process again whenever it has ended, as systemd would. */
function supervised(start: () => Child) {
  const held = { child: start() };
  const timer = setInterval(() => (held.child = held.child.isRunning ? held.child : start()), 200);
  return Object.assign(held, { [Symbol.dispose]: () => clearInterval(timer) });
}

async function postgres(port: number) {
  const cwd = temporaryDirectory();
  chmodSync(cwd, 0o777);
  const program = (name: string) => join(outputOf("pg_config", "--bindir"), name);
  // PostgreSQL refuses to run as root.
  const id = (flag: string) => Number(outputOf("id", flag, "postgres"));
  const options = { cwd, ...(process.getuid?.() === 0 && { uid: id("-u"), gid: id("-g") }) };
  await run(program("initdb"), ["--pgdata=data", "--auth=trust", "--username=postgres", "--no-sync"], options);
  const server = supervised(
    () => new Child(program("postgres"), ["-D", "data", "-p", String(port), "-k", cwd], options),
  );
  const address = `postgres://postgres@127.0.0.1:${port}`;
  const select = (statement: string) => outputOf(program("psql"), "-XAt", "-c", statement, address);
  await eventually(() => select("SELECT 1"));
  const kill = async () => {
    const { pid } = server.child.process;
    server.child.process.kill("SIGSTOP"); // Its children now stay the same until they are killed too.
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").match(/\d+/g) ?? [];
    for (const child of children) process.kill(Number(child), "SIGKILL");
    await server.child.kill();
  };
  return { address, select, kill, [Symbol.dispose]: server[Symbol.dispose] };
}

/** SQLite is part of the web server, and is killed with it. */
async function sqlite() {
  const address = join(temporaryDirectory(), "parcels.sqlite");
  const select = (statement: string) => outputOf("sqlite3", "-cmd", ".timeout 5000", address, statement);
  return { address, select, kill: undefined, [Symbol.dispose]() {} };
}

/** Repeats a request with its idempotency key until it gets a definite answer. */
async function post(url: string, key: string, body: object) {
  const headers = { "content-type": "application/json", "idempotency-key": key };
  return eventually(
    async () => {
      const response = await fetch(url, { method: "POST", headers, body: JSON.stringify(body) });
      const answer: unknown = await response.json();
      if (response.status >= 500) throw new RangeError(JSON.stringify(answer));
      return answer;
    },
    { pollMs: 500 },
  );
}

test.runIf(hasPrograms("pg_config", "sqlite3")).each([
  { name: "PostgreSQL", open: postgres, writes: FULL ? 10_000 : 1_000, rounds: FULL ? 3 : 1 },
  { name: "SQLite", open: sqlite, writes: FULL ? 2_000 : 1_000, rounds: 1 },
])("$name holds each write once and in order, although processes are killed and a replica lies", async (size) => {
  const { open, writes, rounds } = size;
  const port = await freePorts(6);
  const genesis = (acme: string) => ({ acme, birch: "00".repeat(32) });
  const rules = join(temporaryDirectory(), "rules");
  await run(process.execPath, [NARSES, "build", `${EXAMPLE}app.ts`, "--out", rules]);
  const app = await loadRules(rules);
  const { homes, clusterPath, adminKeyPath } = await createCluster(temporaryDirectory(), { port, genesis, app });
  const startCorrect = (id: number) =>
    new Child(process.execPath, [NARSES, "start", "--home", homes[id] ?? "", "--app", rules]).logOnFailure();
  const correct = [0, 1, 2].map(startCorrect);
  const liar = new LyingReplica();
  const home = homes[LIAR] ?? "";
  const startLiar = () => startReplica({ home, app, logger: silentLogger, transport: liar.transport });
  let lying = await startLiar();
  onTestFinished(() => lying.stop());
  for (const replica of correct) await replica.printed(/^ready/m);
  await using client = await connect({ cluster: clusterPath });
  const key = signingKeyFromSeed(deriveReplicaSeeds(loadKeyFile(join(home, "replica.key")).seed).signing);
  const calls = ["reply", "follow", "events", "attest", "mark"];
  liar.telling = { lie: "changed fields", calls, forger: new Forger(client.epochs, key, LIAR) };
  using database = await open(port + 4);
  using web = supervised(() =>
    node(`${EXAMPLE}server.ts`, clusterPath, adminKeyPath, database.address, String(port + 5)),
  );

  let written = 0;
  let allowed = 0;
  const url = `http://127.0.0.1:${port + 5}/parcels`;
  const labelsOf = (writer: number) => Array.from({ length: writes / WRITERS / 2 }, (_, i) => `w${writer}-${i}`);
  const write = async (writer: number) => {
    for (const label of labelsOf(writer)) {
      await until(() => written < allowed, { ...LONG_WAIT, pollMs: 100 });
      const parcel = { id: `acme.${label}`, contents: TRUE };
      expect(await post(url, `new ${label}`, { label, contents: TRUE })).toEqual({ ...parcel, holder: "acme" });
      expect(await post(`${url}/${parcel.id}/handovers`, label, { to: "birch" })).toEqual({
        ...parcel,
        holder: "birch",
      });
      written += 2;
      const history = await eventually(async () => (await fetch(`${url}/${parcel.id}/history`)).json(), {
        pollMs: 500,
      });
      expect(history).toEqual([{ holder: "acme" }, { holder: "birch" }]);
    }
  };
  const killPrimary = async () => {
    const primary = lying.status().engine.view % homes.length;
    await (correct[primary]?.kill() ?? lying.stop());
    if (primary === LIAR) lying = await startLiar();
    else await (correct[primary] = startCorrect(primary)).printed(/^ready/m);
  };
  const killWeb = () => web.child.kill();
  const faults = Array.from({ length: rounds }, () => [killWeb, database.kill ?? killWeb, killPrimary]).flat();
  const disturb = async () => {
    const share = writes / (faults.length + 1);
    for (const [index, fault] of faults.entries()) {
      // The writers never get far ahead, so every fault meets writes that are under way.
      allowed = (index + 1.5) * share;
      await until(() => written >= (index + 1) * share, LONG_WAIT);
      await fault();
    }
    allowed = Infinity;
  };
  await Promise.all([disturb(), ...Array.from({ length: WRITERS }, (_, writer) => write(writer))]);
  expect([...liar.told]).toEqual(expect.arrayContaining(["reply", "follow"]));

  const rows = database.select("SELECT parcel, holder FROM history ORDER BY number").split("\n");
  expect([rows.length, database.select("SELECT DISTINCT contents FROM parcels")]).toEqual([writes, TRUE]);
  const ordered: string[] = [];
  for await (const { event } of await client.subscribe<{ id: string; holder: string }>({ from: 1 }))
    if (ordered.push(`${event.id}|${event.holder}`) === writes) break;
  expect(rows).toEqual(ordered);
  for (let writer = 0; writer < WRITERS; writer++) {
    const own = labelsOf(writer).flatMap((label) => [`acme.${label}|acme`, `acme.${label}|birch`]);
    expect(rows.filter((row) => row.startsWith(`acme.w${writer}-`))).toEqual(own);
  }

  const tables = () =>
    ["SELECT * FROM parcels ORDER BY id", "SELECT parcel, holder FROM history ORDER BY parcel, number"].map(
      database.select,
    );
  const followed = tables();
  database.select("DELETE FROM history; UPDATE parcels SET holder = 'nobody'");
  const copying = node(`${EXAMPLE}copy.ts`, clusterPath, adminKeyPath, database.address, rules);
  expect([(await copying.ended()).status, tables()]).toEqual([0, followed]);
});

test("the demo's commands do what it says, also after a restart", async () => {
  const args = [`${EXAMPLE}demo.ts`, "--dir", temporaryDirectory(), "--port", String(await freePorts(8))];
  for (let start = 0; start < 2; start++) {
    const demo = node(...args);
    await using _stopping = { [Symbol.asyncDispose]: () => demo.kill("SIGTERM") };
    await demo.printed(/Ctrl-C/);
    const commands = demo.stdout.match(/curl .*/g) ?? [];
    const answer = async (index: number): Promise<unknown> =>
      JSON.parse(await run("sh", ["-c", `${commands[index]} --noproxy '*'`]));
    expect([await answer(0), await answer(1)]).toMatchObject([{ holder: "birch" }, { code: "NOT_HOLDER" }]);
    await eventually(async () => expect(await answer(2)).toEqual([{ holder: "acme" }, { holder: "birch" }]));
  }
});
