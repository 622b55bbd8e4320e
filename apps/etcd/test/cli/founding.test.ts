/** Tests what the founders of a service may do by default. All services share these commands. */
import { join } from "node:path";
import { createServiceCluster } from "@narses/coordination/gateway";
import { joinCluster, fingerprintOf, loadMember } from "@narses/host";
import { loadCluster, silentLogger, startReplica } from "narses";
import { expect, onTestFinished, test } from "vitest";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { reserveAddress } from "../../../../test/support/ports.ts";
import { ETCD } from "../../src/cli/etcd-service.ts";
import { etcdApp } from "../../src/state-machine/index.ts";
import { startGatewayIn } from "../support/in-process.ts";
import { runHere } from "./program.ts";

interface Party {
  readonly name: string;
  readonly prefixes: readonly string[];
  readonly rights: readonly string[];
}

const rowsOf = (parties: readonly Party[]) => parties.map(({ name, prefixes, rights }) => [name, prefixes, rights]);

async function json(...args: string[]) {
  const { status, stdout, stderr } = await runHere(...args, "--json");
  expect(status, stderr).toBe(0);
  return JSON.parse(stdout);
}

async function newMembers(...names: string[]) {
  const homes = names.map(() => join(temporaryDirectory(), "home"));
  for (const [id, home] of homes.entries())
    await json("member", "new", home, `--name=${names[id]}`, `--host=${await reserveAddress()}`);
  const files = homes.map((home) => join(home, "member.json"));
  return { homes: homes as [string, string], files, members: files.map((file) => `--member=${file}`) };
}

async function startReplicas(homes: readonly string[]): Promise<void> {
  for (const home of homes) {
    const replica = await startReplica({ home, app: etcdApp, logger: silentLogger });
    onTestFinished(() => replica.stop());
  }
}

async function foundersAfter(...flags: string[]) {
  const { cluster } = await json("init", temporaryDirectory(), ...flags);
  return rowsOf(((await loadCluster(cluster)).genesis as { parties: Party[] }).parties);
}

async function doctorOnGrants(home: string) {
  const { stdout } = await runHere("doctor", "--home", home, "--timeout", "2", "--json");
  const { findings } = JSON.parse(stdout) as { findings: { check: string; level: string }[] };
  return findings.find(({ check }) => check === "grants")?.level;
}

test("without further options, a founder cannot delete the keys of another, and the first can compact", async () => {
  const { homes, members } = await newMembers("acme", "birch");
  const { cluster, fingerprint } = await json("init", temporaryDirectory(), ...members);
  for (const home of homes) await json("member", "join", home, "--cluster", cluster, "--fingerprint", fingerprint);
  await startReplicas(homes);
  const acme = await startGatewayIn(join(homes[0], "gateway-0"));
  const birch = await startGatewayIn(join(homes[1], "gateway-0"));
  await acme.call("KV.Put", { key: "/acme/k", value: "v" });
  await birch.call("KV.Put", { key: "/birch/k", value: "v" });
  const everything = { key: "\0", range_end: "\0" };
  await expect(birch.call("KV.DeleteRange", everything)).rejects.toThrow("permission denied");
  await expect(birch.call("KV.Put", { key: "/acme/k" })).rejects.toThrow("permission denied");
  await expect(birch.call("KV.Compact", { revision: 2 })).rejects.toThrow("permission denied");
  await acme.call("KV.Compact", { revision: 2 });
  expect((await birch.call("KV.Range", everything)).kvs).toHaveLength(2);
  expect(await doctorOnGrants(homes[1])).toBe("ok");

  const leave = ["cluster", "plan", join(temporaryDirectory(), "plan.json"), "--dir", homes[0], "--replicas=1"];
  const refused = await runHere(...leave, "--leaving", join(homes[1], "member.json"));
  expect(refused).toMatchObject({ status: 2, stderr: expect.stringContaining('The grants of "birch" list its keys') });
});

test("a written grant replaces the prefix of its party, and a written right the first founder's", async () => {
  const { members } = await newMembers("acme", "birch");
  expect(await foundersAfter(...members, "--grant=acme=/orders/", "--right=birch=compact")).toEqual([
    ["acme", ["/orders/"], []],
    ["birch", ["/birch/"], ["compact"]],
  ]);
  expect(await foundersAfter(...members, "--grant-everything=acme", "--grant-everything=birch")).toEqual([
    ["acme", [""], ["compact"]],
    ["birch", [""], []],
  ]);
});

test.each([
  ["registry", ["--grant=acme=/registry/"], "grant"],
  ["registry", ["--grant=acme=/registry/secrets/"], "grant"],
  ["acme/secrets", [], "grant"],
  ["birch", ["--grant-everything=brich"], "grant-everything"],
])("a party named %s gets no share of another's prefix with %j", async (name, flags, field) => {
  const { members } = await newMembers("acme", name);
  const { status, stdout, stderr } = await runHere("init", temporaryDirectory(), ...members, ...flags, "--json");
  expect(status).toBe(2);
  expect(stdout + stderr).toContain(`"field":"${field}"`);
});

test("doctor fails for parties without grants, until they approve the prefixes that the plan proposes", async () => {
  const { homes, files, members } = await newMembers("acme", "birch");
  const options = { members: await Promise.all(files.map(loadMember)), appVersion: 3, genesis: ETCD.genesisOf({}) };
  const { cluster } = await createServiceCluster(temporaryDirectory(), 0, options);
  for (const home of homes) await joinCluster(home, cluster, { fingerprint: fingerprintOf(cluster) });
  expect(await doctorOnGrants(homes[1])).toBe("warning");
  await startReplicas(homes);
  const file = join(temporaryDirectory(), "grants.json");
  const plan = ["grants", "plan", file, "--dir", homes[0]];
  expect(await runHere(...plan)).toMatchObject({ status: 2, stderr: expect.stringContaining("--member") });
  expect(await doctorOnGrants(homes[1])).toBe("failure");

  expect(rowsOf((await json(...plan, ...members)).parties)).toEqual([
    ["acme", ["/acme/"], ["compact"]],
    ["birch", ["/birch/"], []],
  ]);
  await json("grants", "approve", file, "--home", homes[0], "--dir", homes[0]);
  await expect.poll(() => doctorOnGrants(homes[1]), { timeout: 60_000 }).toBe("ok");

  const joining = await newMembers("cobalt");
  const next = await json("grants", "plan", `${file}.2`, "--dir", homes[0], ...joining.members);
  expect(rowsOf(next.parties).at(-1)).toEqual(["cobalt", ["/cobalt/"], []]);

  const namesake = (await newMembers("acme")).files[0] as string;
  const another = ["grants", "plan", `${file}.3`, "--dir", homes[0]];
  expect(await runHere(...another, "--member", namesake)).toMatchObject({ status: 2 });
  expect(await runHere(...another, `--replace-keys=${joining.files[0]}`)).toMatchObject({ status: 2 });
  const { adminKey, clientKeys } = await loadMember(namesake);
  const [replaced] = (await json(...another, "--replace-keys", namesake)).parties;
  expect(replaced).toMatchObject({ keys: [adminKey, ...clientKeys], prefixes: ["/acme/"] });
});

test("a cluster with one owner has no parties, and doctor asks for none", async () => {
  const { cluster, replicas } = await json("init", temporaryDirectory(), "--replicas=1");
  expect((await loadCluster(cluster)).genesis).not.toHaveProperty("parties");
  expect(await doctorOnGrants(replicas[0])).toBeUndefined();
});
