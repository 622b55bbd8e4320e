/**
 * Four parties run every command of the operator's pages on a cluster that admits by party. Each has a folder of its own,
 * and the admin.key in its home has no party.
 */
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { Child } from "../support/processes.ts";
import { eventually } from "../support/wait.ts";
import { pages, root } from "./pages.ts";

const PROGRAM = join(root, "packages/narses/bin/narses.js");
const APP = `export const app = {
  genesis(keys, store) { for (const key of keys) store.put(key, "acme"); },
  partyOf: (key, { store }) => store.get(Buffer.from(key).toString("hex")),
  apply(operation, { store }) {
    while (operation === "spin");
    if (operation.remove) store.delete(operation.remove);
    else if (operation.add) store.put(operation.add, "acme");
    else store.put("last", operation);
    return null;
  },
  query: (_, { store }) => store.get("last") ?? null,
};`;

const ran: string[] = [];

class Party {
  readonly directory = temporaryDirectory();
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }

  spawn(command: string): Child {
    ran.push(command);
    return new Child(process.execPath, [PROGRAM, ...command.split(" ")], { cwd: this.directory }).logOnFailure();
  }

  async run(command: string, status = 0): Promise<string> {
    ran.push(command);
    const ended = await new Child(process.execPath, [PROGRAM, ...command.split(" ")], { cwd: this.directory }).ended();
    const text = ended.stdout + ended.stderr;
    expect(ended.status, `${this.name}: ${command}\n${text}`).toBe(status);
    return text;
  }

  async serve(command: string): Promise<Child> {
    const child = this.spawn(command);
    await child.printed(/^ready/m);
    return child;
  }

  start(flags = "--home home"): Promise<Child> {
    return this.serve(`start --app rules ${flags}`);
  }

  path(file: string): string {
    return join(this.directory, file);
  }

  json(file: string): Readonly<Record<string, string>> {
    return JSON.parse(readFileSync(this.path(file), "utf8"));
  }

  send(file: string, to: readonly Party[], as = file): void {
    for (const party of to)
      if (party !== this || as !== file) cpSync(this.path(file), party.path(as), { recursive: true });
  }
}

type Parties = readonly [Party, Party, Party, Party];

const MEMBERS = "--member acme.json --member birch.json --member cobalt.json --member delta.json";

async function makeHomes(parties: Parties, home: string): Promise<void> {
  const ports = await reservePorts(parties.length);
  for (const [i, party] of parties.entries()) {
    await party.run(`member new ${home} --name ${party.name} --host 127.0.0.1:${ports[i]}`);
    party.send(`${home}/member.json`, parties, `${party.name}.json`);
  }
}

async function joinCluster(party: Party, operands: string, flags = ""): Promise<void> {
  const { fingerprint } = JSON.parse(await party.run(`member review ${operands} --json`)) as { fingerprint: string };
  await party.run(`member join ${operands} --fingerprint ${fingerprint.replaceAll(" ", "")}${flags}`);
}

async function found(parties: Parties): Promise<void> {
  const [acme] = parties;
  writeFileSync(acme.path("app.mjs"), APP);
  await acme.run("build app.mjs");
  for (const key of ["user", "gateway"]) await acme.run(`key new ${key}.key`);
  await acme.run("key show user.key");
  const keys = ["user.key", "gateway.key"].map((file) => acme.json(file)["publicKey"]);
  writeFileSync(acme.path("genesis.json"), JSON.stringify(keys));
  await makeHomes(parties, "home");
  await acme.run(`init founding --app rules --clients application --genesis genesis.json ${MEMBERS}`);
  for (const folder of ["rules", "founding"]) acme.send(folder, parties);
  for (const party of parties) {
    await joinCluster(party, "home --cluster founding/cluster.json");
    // The default would let an endless operation run for a minute.
    const settings = { ...party.json("home/replica.json"), operationTimeoutMs: 3_000 };
    writeFileSync(party.path("home/replica.json"), JSON.stringify(settings));
  }
  await acme.run("doctor --home home");
  await Promise.all(parties.map((party) => party.start()));
}

/** Runs a command that saves a proof, and then the command that it prints. */
async function proveAndVerify(party: Party, command: string): Promise<void> {
  const printed = await party.run(`${command} --dir home --key user.key`);
  expect(await party.run(/narses (verify .*)/.exec(printed)?.[1] ?? printed)).toContain("valid");
}

async function reconfigure([acme, birch, cobalt, delta]: Parties): Promise<void> {
  await acme.run("cluster plan withdrawn.json --set requestTimeoutTicks=700 --dir home");
  await acme.run("cluster approve withdrawn.json --home home");
  await acme.run("cluster withdraw withdrawn.json --home home --dir home");

  await birch.run("cluster plan signed.json --set requestTimeoutTicks=800 --dir home");
  await birch.run("cluster sign signed.json --home home --dry-run");
  for (const [party, next] of [
    [birch, cobalt],
    [cobalt, delta],
    [delta, birch],
  ] as const) {
    await party.run("cluster sign signed.json --home home");
    party.send("signed.json", [next]);
  }
  await birch.run("cluster apply signed.json --dir home");

  await cobalt.run("cluster plan approved.json --set requestTimeoutTicks=900 --dir home");
  await cobalt.run("cluster approve approved.json --home home");
  for (const party of [delta, birch]) {
    const id = /cluster approve ([0-9a-f]+)/.exec(await party.run("status --dir home"))?.[1];
    await party.run(`cluster approve ${id} --home home`);
  }
  await delta.run("cluster show --dir home --save latest.json");
  expect(delta.json("latest.json")["links"]).toHaveLength(2);
  const [port] = await reservePorts(1);
  await delta.run(`cluster member spare --as 3 --host 127.0.0.1:${port} --cluster latest.json`);
}

async function abandon([acme, birch, cobalt, delta]: Parties): Promise<void> {
  const spinning = acme.spawn('submit "spin" --dir home --key user.key --timeout 300');
  await eventually(() => birch.run("cluster abandon plan stuck.json --dir home"));
  for (const [party, next] of [
    [birch, cobalt],
    [cobalt, delta],
    [delta, birch],
  ] as const) {
    await party.run("cluster abandon sign stuck.json --home home");
    party.send("stuck.json", [next]);
  }
  await eventually(() => birch.run("cluster abandon apply stuck.json --dir home"));
  expect((await spinning.ended()).stderr).toContain("ABANDONED");
}

async function loseAndRegainGatewayKey(acme: Party): Promise<void> {
  const command = "serve --dir home --key gateway.key --app rules --mirror --port 0";
  const key = acme.json("gateway.key")["publicKey"];
  const gateway = await acme.serve(command);
  await acme.run(`submit {"remove":"${key}"} --dir home --key user.key`);
  expect(await gateway.ended()).toMatchObject({ status: 5, stderr: expect.stringContaining("belongs to no party") });
  await acme.run(`submit {"add":"${key}"} --dir home --key user.key`);
  const again = await acme.serve(command);
  expect((await fetch(`${/ready (\S+)/.exec(again.stdout)?.[1]}/ready`)).status).toBe(200);
  await again.kill("SIGTERM");
}

async function backUp([acme, birch, , delta]: Parties): Promise<void> {
  const { block } = JSON.parse(await acme.run("submit 7 --dir home --key user.key --json")) as { block: number };
  const saved = JSON.parse(await birch.run("snapshot save monday.snapshot --dir home --json")) as { seq: number };
  expect(saved.seq).toBeGreaterThanOrEqual(block);
  await birch.run("snapshot verify monday.snapshot --dir home");
  expect(await birch.run("drill restore monday.snapshot --dir home --app rules")).toMatch(/would be lost +0 slots/);
  await birch.run("archive history --dir home");
  await birch.run("verify chain --archive history --dir home --app rules");
  await birch.run("archive history --restore --home home");
  await acme.run("verify chain --dir home --app rules --receipt last.receipt");

  await delta.run("stop --home home");
  await delta.run("wal inspect --home home --last 20");
  await delta.run("why --home home");
  rmSync(delta.path("home/data"), { recursive: true });
  birch.send("monday.snapshot", [delta]);
  birch.send("monday.snapshot.cluster.json", [delta]);
  await delta.run("snapshot restore monday.snapshot --home home --cluster monday.snapshot.cluster.json");
  await delta.start("--home home --rejoin");
}

async function recover(parties: Parties): Promise<void> {
  const [acme, birch, cobalt] = parties;
  const old = "--cluster monday.snapshot.cluster.json";
  for (const party of parties) await party.run("stop --home home");
  await makeHomes(parties, "home-2");
  await birch.run(`recover plan again ${old} --survivor home --archive history --reason fire --app rules ${MEMBERS}`);
  birch.send("monday.snapshot.cluster.json", parties);
  birch.send("again", parties);
  for (const party of [acme, birch, cobalt]) {
    await party.run(`recover sign again ${old} --home home`);
    party.send("again/recovery.json", parties);
  }
  await acme.run(`recover verify again ${old}`);
  for (const party of parties)
    await joinCluster(party, "home-2 --cluster again/cluster.json", " --snapshot again/first.snapshot");
  await Promise.all(parties.map((party) => party.start("--home home-2")));
  await birch.run("status --dir home-2");
  expect(await acme.run("query null --dir home-2 --key user.key")).toMatch(/^7 /m);

  for (const receipt of ["first.receipt", "last.receipt"]) {
    const advice = await acme.run(`verify receipt ${receipt} --dir home-2`, 6);
    expect(advice).toContain("Use the last cluster file of the old cluster");
    await acme.run(`verify receipt ${receipt} ${old}`);
  }
}

function commandsOfManual(): readonly string[] {
  const texts = pages
    .filter((page) => /docs\/(operate|runbooks)\//.test(page))
    .map((page) => readFileSync(join(root, page), "utf8"));
  const command =
    /npx narses ((?:cluster abandon|cluster|deploy|drill|key|member|recover|snapshot|verify|wal) \w+|\w+)/g;
  return [...new Set(texts.flatMap((text) => [...text.matchAll(command)].map(([, name = ""]) => name)))];
}

test("four parties run every command, each with only its own home", { timeout: 900_000 }, async () => {
  const parties = [new Party("acme"), new Party("birch"), new Party("cobalt"), new Party("delta")] as const;
  const [acme, birch] = parties;
  await found(parties);
  await proveAndVerify(acme, "submit 1 --receipt first.receipt");
  await acme.run("submit 2 --dir home", 3);
  await birch.run("why --dir home");
  await reconfigure(parties);
  await proveAndVerify(acme, "submit 3 --receipt last.receipt");
  await proveAndVerify(acme, "read last --prove last.proof");
  await loseAndRegainGatewayKey(acme);
  await abandon(parties);
  await backUp(parties);
  for (const platform of ["systemd", "compose"])
    await birch.run(`deploy ${platform} ${platform} --dir home --app rules`);
  await recover(parties);

  const missed = commandsOfManual().filter((name) => !ran.some((command) => command.startsWith(name)));
  // Evidence needs a Byzantine replica, and a chart needs the host names of its pods. Neither command uses a key.
  expect(missed.toSorted()).toEqual(["deploy kubernetes", "verify evidence"]);
});
