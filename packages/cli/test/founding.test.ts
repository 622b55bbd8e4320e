/** Founds clusters from member files, and checks that each kind of bad input is refused before anything starts. */
import { chmodSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { clientsChoiceOf, DEFAULT_PARAMETERS } from "@narses/core";
import { fingerprintOf, loadCluster, loadMember } from "@narses/host";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { rewriteParameters } from "../../../test/support/old-cluster.ts";
import { checkClock } from "../src/doctor/peers.ts";
import { Site } from "./site.ts";

let site: Site;
beforeEach(async () => {
  site = new Site();
  const port = await site.port();
  await site.ok(`member new @a --host 127.0.0.1:${port}`);
  await site.ok(`member new @b --host 127.0.0.1:${port + 1}`);
});
afterEach(() => site.close());

const BOTH = "--member @a/member.json --member @b/member.json";
const edit = (from: string, to: string, change: (text: string) => string) =>
  writeFileSync(site.path(to), change(readFileSync(site.path(from), "utf8")));

async function found(flags = ""): Promise<void> {
  const { fingerprint } = await site.ok(`init @all ${BOTH}${flags}`);
  for (const home of ["a", "b"])
    await site.ok(`member join @${home} --cluster @all/cluster.json --fingerprint ${String(fingerprint)}`);
}

test("init writes only the cluster file, and each party then uses the cluster with its own key", async () => {
  edit("a/member.json", "a/member.json", (text) => `\uFEFF${text.replaceAll("\n", "\r\n")}`);
  await found(" --clients listed");
  await found(" --clients listed");
  expect(readdirSync(site.path("all"))).toEqual(["cluster.json"]);
  await site.start("a");
  await site.start("b");
  expect([(await site.submit("a", 1)).result, (await site.submit("b", 1)).result]).toEqual([1, 2]);
});

test("init refuses a shared key, a shared address and an edited member file", async () => {
  await site.expectOutput("init @all --member @a/member.json --member @a/member.json", 3, /have the same key/);
  for (const name of ["c", "d"]) await site.ok(`member new @${name} --host ${name === "c" ? "X" : "x"}.example`);
  await site.expectOutput("init @all --member @c/member.json --member @d/member.json", 3, /have the same address/);
  edit("b/member.json", "b/member.json", (text) => text.replace("127.0.0.1", "127.0.0.9"));
  await site.expectOutput(`init @all ${BOTH}`, 3, /b.member\.json: its signature does not match/);
  expect(existsSync(site.path("all"))).toBe(false);
});

test("a party refuses a file that lacks its key, moves its replica or differs from the one that it reviewed", async () => {
  await site.ok("init @other --member @b/member.json");
  await site.expectOutput("member review @a --cluster @other/cluster.json", 3, /lacks your replica's key/);
  await site.ok(`init @all ${BOTH}`);
  const { fingerprint } = await site.ok("member review @a --cluster @all/cluster.json");
  const join = `member join @a --fingerprint ${String(fingerprint)} --cluster`;
  edit("all/cluster.json", "renamed.json", (text) => text.replace('"all"', '"ill"'));
  await site.expectOutput(`${join} @renamed.json`, 3, /not the file that you reviewed/);
  edit("all/cluster.json", "moved.json", (text) => text.replace("{", '{"moved":{"1":["/dns/evil.example/tcp/1"]},'));
  await site.expectOutput(`${join} @moved.json`, 3, /has "moved"/);
  await site.expectOutput("start --home @a --app @app.mjs", 3, /not the home directory.*member join/);

  await site.ok(`${join} @all/cluster.json`);
  edit("renamed.json", "a/cluster.json", (text) => text);
  await expect(site.start("a")).rejects.toThrow("is not the cluster file that this home has joined");
});

test("the review lists every difference from a new cluster, also a switch that the file omits", async () => {
  await site.ok(`init @usual ${BOTH}`);
  expect(await site.ok("member review @a --cluster @usual/cluster.json")).toHaveProperty("differences", []);
  await site.ok(`init @all ${BOTH} --set sessionsMax=9`);
  rewriteParameters(site.path("all/cluster.json"), { workMax: 0 });
  await site.expectOutput("member review @a --cluster @all/cluster.json", 0, /sessionsMax=9 .*\n +workMax=0 /);
});

describe("who may use a new cluster", () => {
  const HOSTS = "--host a.example,b.example,c.example,d.example";
  async function accessOf(line: string) {
    const { cluster } = await site.ok(`init ${line}`);
    const file = await loadCluster(String(cluster));
    return [clientsChoiceOf(file), file.reads ?? "open"];
  }

  test("is anybody on loopback, and only listed keys beyond it, unless the founder chooses", async () => {
    expect(await accessOf("@local")).toEqual(["open", "open"]);
    expect(await accessOf(`@far ${HOSTS}`)).toEqual(["listed", "listed"]);
    expect(await accessOf("@mixed --host 127.0.0.1,b.example")).toEqual(["listed", "listed"]);
    expect(await accessOf(`@open ${HOSTS} --clients open`)).toEqual(["open", "open"]);
    expect(await site.ok(`init @open ${HOSTS}`)).toMatchObject({ created: false, clients: "open" });
  });

  test("is each founder, if the parties bring their own keys", async () => {
    const { adminKey } = await site.ok("member new @far --host far.example");
    expect(await accessOf("@all --member @a/member.json --member @far/member.json")).toEqual(["listed", "listed"]);
    expect((await loadCluster(site.path("all/cluster.json"))).clientKeys).toContain(adminKey);
  });

  test("is decided by `partyOf` beyond loopback, if the application has it", async () => {
    writeFileSync(site.path("parties.mjs"), 'export const app = { apply: () => 1, partyOf: () => "acme" };');
    await site.ok("build @parties.mjs --out @rules");
    expect(await accessOf(`@far ${HOSTS} --app @rules`)).toEqual(["application", "application"]);
    expect(await accessOf("@local --app @rules")).toEqual(["open", "open"]);
  });

  test("makes doctor fail if it is anybody on the network, unless the operator says that this is meant", async () => {
    await site.ok(`init @open --replicas 1 --host a.example --port ${await site.port()} --clients open`);
    await site.expectOutput("doctor --home @open/replica-0", 3, /failure +access +anybody .* --clients listed/);
    await site.expectOutput("doctor --home @open/replica-0 --clients open", 0, /ok +access/);
  });
});

test("several new replicas neither start nor deploy with code that their cluster file does not name", async () => {
  await site.expectOutput("init @plain", 0, /names no rules[^]*start --home \S+ --app narses:log/);
  await site.ok("build @app.mjs --out @rules");
  for (const app of ["@app.mjs", "@rules"])
    for (const command of ["start --home @plain/replica-0", "deploy systemd @units --dir @plain"])
      await site.expectOutput(`${command} --app ${app}`, 3, /names no rules.*init DIR --app/);
});

test("a stored member file keeps its valid signature", async () => {
  const member = await loadMember(fileURLToPath(new URL("stored/member-1.json", import.meta.url)));
  expect(member).toMatchObject({ name: "acme", addresses: ["/dns/acme.example/tcp/7100"] });
});

test("doctor reaches a running peer, and fails for a readable key", async () => {
  await found(" --clients listed");
  await site.start("b");
  const { findings } = await site.ok("doctor --home @a --app @app.mjs --timeout 60");
  const fine = ["replica 1", "clock", "ports", "replica key"].map((check) =>
    expect.objectContaining({ check, level: "ok" }),
  );
  expect(findings).toEqual(expect.arrayContaining(fine));
  await site.stop();
  chmodSync(site.path("a/admin.key"), 0o644);
  await site.expectOutput("doctor --home @a --timeout 1", 3, /failure +key files .*admin\.key[^]*warning +replica 1/);
});

test("doctor does not blame the network when a listed cluster has not admitted a joining replica yet", async () => {
  await found(" --clients listed");
  await site.start("a");
  await site.start("b");
  await site.ok(`member new @c --host 127.0.0.1:${await site.port()} --cluster @all/cluster.json --as 2`);
  await site.expectOutput("doctor --home @c --timeout 60", 0, /ok +replica 1 .*once a plan admits it/);
});

test("a plan that replaces a party expels its keys, unless the planner says that it keeps them", async () => {
  for (const home of ["c", "d"]) await site.ok(`member new @${home} --host 127.0.0.1:${await site.port()}`);
  const members = `${BOTH} --member @c/member.json --member @d/member.json`;
  const { fingerprint } = await site.ok(`init @all ${members} --clients listed`);
  for (const home of ["a", "b", "c"]) {
    await site.ok(`member join @${home} --cluster @all/cluster.json --fingerprint ${String(fingerprint)}`);
    await site.start(home);
  }
  await site.ok(`member new @e --host 127.0.0.1:${await site.port()} --cluster @all/cluster.json --as 3`);
  const keysOf = (...homes: string[]) =>
    Promise.all(homes.map(async (home) => (await loadMember(site.path(`${home}/member.json`))).adminKey));
  const plan = (file: string, flags: string) => `cluster plan @${file} --dir @a --member @e/member.json${flags}`;
  await site.expectOutput(plan("plan.json", ""), 2, /party of replica 3 leaves.*--leaving FILE/);
  await site.expectOutput("cluster plan @plan.json --dir @a --replicas 3", 2, /party of replica 3 leaves/);
  await site.expectOutput(plan("plan.json", " --leaving @a/member.json"), 2, /neither replaces nor removes/);
  writeFileSync(site.path("number.json"), "5");
  await site.expectOutput(plan("plan.json", " --leaving @number.json"), 2, /names no client keys/);
  const expelling = await site.ok(plan("plan.json", " --leaving @d/member.json"));
  expect(expelling).toHaveProperty("next.clientKeys", await keysOf("a", "b", "c", "e"));
  const keeping = await site.ok(plan("other.json", " --keep-old-rights"));
  expect(keeping).toHaveProperty("next.clientKeys", await keysOf("a", "b", "c", "d", "e"));
});

test("doctor judges the clock by most of the peers, and Node by the supported versions", () => {
  const ready = { epoch: 0, wallMs: 0, versions: { oldest: 1, latest: 1 }, unreached: [] };
  const levelOf = (...offsets: number[]) =>
    checkClock(
      offsets.map((ms, replica) => ({ replica, ready, aheadMs: [ms - 10, ms + 10] as const })),
      { parameters: DEFAULT_PARAMETERS },
    ).level;
  expect([levelOf(0, 0, 60_000), levelOf(-9_000, -9_000, 0), levelOf()]).toEqual(["ok", "failure", "warning"]);
});

test("a party neither reviews nor joins a file with a mistyped parameter", async () => {
  await site.ok(`init @all ${BOTH}`);
  edit("all/cluster.json", "typo.json", (text) => text.replace('"parameters": {', '$&"workMaks":1,'));
  const fingerprint = fingerprintOf(await loadCluster(site.path("typo.json")));
  for (const command of ["review @a", `join @a --fingerprint ${fingerprint}`, "new @c --host c.example --as 2"])
    await site.expectOutput(`member ${command} --cluster @typo.json`, 3, /parameters\.workMaks is unknown/);
  expect(existsSync(site.path("a/cluster.json"))).toBe(false);
});
