/**
 * Parties in separate network namespaces found a ledger, pay, replace a member, and recover from the loss of two. Each
 * has its own folder, and only `send` moves a file between folders.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { Child, run } from "../support/processes.ts";

const LEDGER = fileURLToPath(new URL("../../apps/ledger/bin/narses-ledger.js", import.meta.url));
const hasNamespaces =
  spawnSync("unshare", "--net ip link add name one type veth peer name two".split(" ")).status === 0;
if (!hasNamespaces) process.stderr.write("skipped: the test of the parties needs root, `ip` and network namespaces\n");

const filesIn = (folder: string) =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((file) => join(folder, file))
    .filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile());

/** Returns the id of a process that holds a new network namespace. */
async function newNamespace(): Promise<string> {
  const holder = new Child("unshare", ["--net", "sh", "-c", "ip link set lo up && echo ready && exec sleep infinity"]);
  await holder.printed(/ready/);
  return String(holder.process.pid);
}
const shellIn = (namespace: string, script: string) =>
  run("nsenter", ["--net", "--target", namespace, "sh", "-ec", script]);

class Party {
  readonly folder: string;
  readonly host: string;
  readonly #namespace: string;
  replica: Child | undefined;

  constructor(folder: string, host: string, namespace: string) {
    this.folder = folder;
    this.host = host;
    this.#namespace = namespace;
    mkdirSync(folder);
  }

  #argv(line: string): string[] {
    return ["--net", "--target", this.#namespace, process.execPath, LEDGER, ...line.split(" ")];
  }

  async run(line: string): Promise<Record<string, unknown>> {
    return JSON.parse(await run("nsenter", this.#argv(`${line} --json`), { cwd: this.folder }));
  }

  start(home: string): Child {
    this.replica = new Child("nsenter", this.#argv(`start --home ${home}`), { cwd: this.folder }).logOnFailure();
    return this.replica;
  }

  /** Sends a file, and returns its name in the receiver's folder. */
  send(file: string, to: Party, name = `${basename(this.folder)}-${basename(file)}`): string {
    cpSync(join(this.folder, file), join(to.folder, name), { recursive: true });
    return name;
  }
}

test.runIf(hasNamespaces)(
  "four parties found a ledger, replace a member and recover, and keep their keys",
  async () => {
    const root = temporaryDirectory();
    const hub = await newNamespace();
    await shellIn(hub, "ip link add name hub type bridge; ip link set hub up");
    const parties: Party[] = [];
    const newParty = async (name: string) => {
      const [namespace, host] = [await newNamespace(), `192.0.2.${parties.length + 1}`];
      await shellIn(
        hub,
        `ip link add name ${name} type veth peer name eth0 netns ${namespace}; ip link set dev ${name} master hub up`,
      );
      await shellIn(namespace, `ip address add ${host}/24 dev eth0; ip link set eth0 up`);
      parties.push(new Party(join(root, name), host, namespace));
      return parties.at(-1) as Party;
    };
    const [acme, birch, cobalt, delta, elm] = [
      await newParty("acme"),
      await newParty("birch"),
      await newParty("cobalt"),
      await newParty("delta"),
      await newParty("elm"),
    ];

    const expectKeysAtHome = (count: number) => {
      const keys = parties.flatMap((owner) =>
        filesIn(owner.folder)
          .filter((file) => file.endsWith(".key"))
          .map((file) => ({ owner, file })),
      );
      expect(keys).toHaveLength(count);
      for (const { owner, file } of keys) {
        const seed = Buffer.from(JSON.parse(readFileSync(file, "utf8")).seed, "hex");
        expect(seed).toHaveLength(32);
        const forms = [seed, seed.toString("hex"), seed.toString("base64")];
        const foreign = parties.filter((party) => party !== owner).flatMap(({ folder }) => filesIn(folder));
        expect(foreign.filter((other) => forms.some((form) => readFileSync(other).includes(form)))).toEqual([]);
      }
    };
    const memberFlags = async (founders: Party[], home: string) => {
      await Promise.all(
        founders.map((party) => party.run(`member new ${home} --host ${party.host} --name ${basename(party.folder)}`)),
      );
      return founders.map((party) => `--member ${party.send(`${home}/member.json`, acme)}`).join(" ");
    };
    const joinAndStart = (founders: Party[], home: string, from: string, fingerprint: unknown, more = "") =>
      Promise.all(
        founders.map(async (party) => {
          const cluster = `--cluster ${acme.send(`${from}/cluster.json`, party)}`;
          expect(await party.run(`member review ${home} ${cluster}`)).toMatchObject({ fingerprint });
          await party.run(`member join ${home} ${cluster} --fingerprint ${String(fingerprint)}${more}`);
          await party.start(home).printed(/^ready/);
        }),
      );

    const founders = [acme, birch, cobalt, delta];
    const founded = await acme.run(
      `init founding --clients listed --asset EUR:2:acme ${await memberFlags(founders, "home")}`,
    );
    await joinAndStart(founders, "home", "founding", founded["fingerprint"]);
    await acme.run("account create acme:alice --asset EUR --opening 100.00 --dir home");
    await birch.run("account create birch:bob --dir home");
    await acme.run("transfer acme:alice birch:bob 30.00 EUR --dir home");
    await expect(birch.run("approvals show --dir home")).resolves.toMatchObject({ needed: 2 });
    expect(await cobalt.run("doctor --home home --timeout 60")).toMatchObject({ failures: 0 });
    expectKeysAtHome(8);

    await delta.replica?.kill();
    await elm.run(`member new home --host ${elm.host} --as 3 --cluster ${acme.send("home/cluster.json", elm)}`);
    const joining = elm.start("home");
    const swap = `--member ${elm.send("home/member.json", acme)} --leaving ${delta.send("home/member.json", acme)}`;
    await acme.run(`cluster plan plan.json --dir home ${swap} --keep-old-rights`);
    const copies = await Promise.all(
      [acme, birch, cobalt, elm].map(async (party) => {
        await party.run(`cluster sign ${acme.send("plan.json", party, "mine.json")} --home home`);
        return party.send("mine.json", acme);
      }),
    );
    await acme.run(`cluster apply plan.json ${copies.join(" ")} --dir home --timeout 120`);
    await joining.printed(/^ready/);
    await birch.run("transfer birch:bob acme:alice 5.00 EUR --dir home");
    expectKeysAtHome(10);

    for (const party of [acme, birch, cobalt, elm]) await party.replica?.kill();
    for (const party of [cobalt, elm]) rmSync(join(party.folder, "home"), { recursive: true });
    const successors = [acme, birch, cobalt, elm];
    // A survivor's data is read without its key, so Birch sends everything else.
    for (const part of ["data", "cluster.json", "replica.json"]) birch.send(`home/${part}`, acme, `birch/${part}`);
    const old = "--cluster home/cluster.json";
    const sources = "--survivor home --survivor birch --reason fire";
    const recovered = await acme.run(`recover plan again ${old} ${sources} ${await memberFlags(successors, "next")}`);
    await birch.run(`recover sign ${acme.send("again", birch, "again")} ${old} --home home`);
    await acme.run(`recover sign again ${old} --home home`);
    const merged = await acme.run(`recover merge again ${old} --from ${birch.send("again/recovery.json", acme)}`);
    expect(merged["signed"]).toHaveLength(2);
    for (const party of successors) acme.send("again/first.snapshot", party, "first.snapshot");
    await joinAndStart(successors, "next", "again", recovered["fingerprint"], " --snapshot first.snapshot");
    await acme.run("transfer acme:alice birch:bob 1.00 EUR --dir next --key home/admin.key");
    expect(JSON.stringify(await cobalt.run("account show birch:bob --dir next"))).toContain('"26.00"');
    expectKeysAtHome(14);
  },
);
