/** `deploy` for a party that runs only a part of a cluster, with its jobs, and with bad input. */
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Site } from "./site.ts";

/** Keeps the words within square brackets together, as quotes do in a shell. */
class QuotingSite extends Site {
  override argv(line: string): readonly string[] {
    return [...line.matchAll(/\[(.*?)\]|\S+/g)].map(([word, quoted]) => quoted ?? word);
  }
}

const site = new QuotingSite();
const previous = process.cwd();
const read = (file: string): string => readFileSync(file, "utf8");
const deploy = (line: string) => site.ok(`deploy ${line} --app narses:log`);
const serviceIn = (out: string, name: string): string =>
  read(`${out}/compose.yaml`)
    .split(/^ {2}(?=\S)/m)
    .find((text) => text.startsWith(`bank-${name}:`)) ?? "";

beforeAll(async () => {
  process.chdir(site.root);
  await site.ok("init seven --name bank --clients open --host r0:7100,r1:7101,r2:7100,r3,r4,r5,r6");
  await site.ok("init listed --name bank --clients listed");
  const parties = { two: [0, 1], clash: [0, 2], keyless: [3] };
  for (const [party, ids] of Object.entries(parties))
    for (const id of ids) cpSync(`seven/replica-${id}`, `${party}/replica-${id}`, { recursive: true });
  rmSync("keyless/replica-3/replica.key");
  cpSync("listed", "shared", { recursive: true });
  site.configure("shared/replica-1", { data: "../replica-0/data" });
  cpSync("seven/cluster.json", "edge/cluster.json");
  for (const key of ["web.key", "alice.key"]) await site.ok(`key new ${key}`);
  writeFileSync("users", `writer ${"a".repeat(48)} alice.key\n`, { mode: 0o600 });
});
afterAll(async () => {
  process.chdir(previous);
  await site.close();
});

test("two of seven replicas use the host's network, and provide the party's snapshot", async () => {
  await deploy("compose part --dir two --snapshot saved");
  for (const name of ["0", "1", "snapshot"]) expect(serviceIn("part", name)).toContain("network_mode: host");
  expect(serviceIn("part", "snapshot")).toContain('"--from-replica","0"');
  expect(read("part/monitoring/prometheus.yml").match(/127[\d.:]+/g)).toEqual(["127.0.0.1:9100", "127.0.0.1:9101"]);
});

test("each job gets only its own secrets, and a private network publishes the gateway", async () => {
  const jobs = "--dir seven --gateway [0.0.0.0:80 --key web.key --tokens users --behind-proxy] --snapshot saved";
  await deploy(`compose whole ${jobs}`);
  const names = (paths: readonly string[] | null) => paths?.map((path) => basename(path));
  const mounts = (name: string) => names(serviceIn("whole", name).match(/(?<=source: ")[^"]+/g));
  expect(mounts("gateway-0")).toEqual(["gateway", "web.key", "users", "cluster.json", "alice.key"]);
  expect(mounts("snapshot")).toEqual(["saved", "cluster.json"]);
  expect(serviceIn("whole", "gateway-0")).toContain('ports: ["0.0.0.0:80:80"]');
  await deploy(`systemd units ${jobs}`);
  const unit = (name: string) => read(`units/bank-${name}.service`);
  const hidden = (name: string) => [...new Set(names(unit(name).match(/(?<=^InaccessiblePaths=")[^"]+/gm)))];
  expect(hidden("gateway-0")).toEqual(["admin.key", "replica.key"]);
  expect(hidden("snapshot")).toEqual(["admin.key", "replica.key", "web.key", "users", "alice.key"]);
  expect(unit("gateway-0")).toContain("AmbientCapabilities=CAP_NET_BIND_SERVICE");
  expect(unit("0")).toMatch(/^RestartPreventExitStatus=2$[^]*^RestartForceExitStatus=SIGHUP/m);
});

test("the archive follows the cluster with only its own files, and no other job sees its key", async () => {
  const jobs = "--dir seven --archive [history --key web.key --every 60] --snapshot [saved --key alice.key]";
  expect(await deploy(`compose kept ${jobs}`)).toMatchObject({
    archiveLog: expect.stringMatching(/logs bank-archive$/),
  });
  const service = serviceIn("kept", "archive");
  const mounts = service.match(/(?<=source: ")[^"]+/g)?.map((path) => basename(path));
  expect(mounts).toEqual(["history", "web.key", "cluster.json"]);
  expect(JSON.parse(/command: (.*)/.exec(service)?.[1] ?? "").join(" ")).toBe(
    "narses archive /state --key /secret/key --every 60 --cluster /secret/cluster.json --follow",
  );
  const { commands } = await deploy(`systemd kept-units ${jobs}`);
  expect(commands).toContainEqual(expect.stringMatching(/enable --now .* bank-archive.service/));
  const unit = read("kept-units/bank-archive.service");
  expect(unit).toMatch(/^Restart=on-failure$/m);
  const hidden = unit.match(/(?<=^InaccessiblePaths=")[^"]+/gm)?.map((path) => basename(path));
  expect([...new Set(hidden)]).toEqual(["admin.key", "replica.key", "alice.key"]);
  expect(read("kept-units/bank-snapshot.service")).toMatch(/^InaccessiblePaths=.*history\/archive.key"$/m);
});

test("a machine may run only a gateway, and its edited unit is overwritten only with --force", async () => {
  const line = "systemd alone --dir edge --gateway [7070 --forward-only]";
  await deploy(line);
  const unit = "alone/bank-gateway-0.service";
  writeFileSync(unit, "edited");
  await site.expectOutput(`deploy ${line} --app narses:log`, 3, /FILE_EXISTS/);
  expect(read(unit)).toBe("edited");
  await deploy(`${line} --force`);
  expect(read(unit)).toContain('"--forward-only"');
});

test("a gateway gets a mirror only on request, because a mirror refuses slow questions", async () => {
  await deploy("systemd mirrors --dir edge --gateway [7070 --forward-only] --gateway [7071 --forward-only --mirror]");
  expect(read("mirrors/bank-gateway-0.service")).not.toContain('"--mirror"');
  expect(read("mirrors/bank-gateway-1.service")).toMatch(/"--mirror".*"--app"|"--app".*"--mirror"/);
});

test.each([
  ["clash", /replica 2 .*7100.*replica 0/],
  ["keyless", /replica 3 .*replica.key/],
  ["shared", /replica 0 .*data.*replica 1/],
  ["edge", /--dir edge/],
  ["listed --admin-port 7101", /replica 1 .*7101.*replica 0/],
  ["two --gateway [7101 --forward-only]", /gateway-0 .*replica 1/],
  ["two --gateway 7070", /--key/],
  ["two --gateway [--forward-only]", /address/],
  ["two --gateway [7070 --key 'web.key]", /quote/],
  ["two --gateway [7070 --rate many]", /--rate <N>/],
  ["two --gateway [7070 --unknown]", /option --unknown/],
  ["two --gateway [7070 --key missing]", /exist/],
  ["two --gateway [7070 --key two/replica-0/replica.key]", /client/],
  ["two --gateway [0.0.0.0:7070 --forward-only]", /--tokens/],
  ["two --gateway [0.0.0.0:7070 --forward-only --tokens users]", /--tls-cert/],
  ["two --gateway [7070 --forward-only --tokens users] --include users", /secret/],
  ["two --gateway [7070 --forward-only --tls-ca users]", /both --tls-cert and --tls-key/],
  ["seven --gateway [7070 --forward-only]", /0.0.0.0:7070/],
  ["listed --snapshot saved", /--key/],
  ["listed --snapshot [saved --key web.key]", /--admit [0-9a-f]{64}/],
  ["two --snapshot [saved --cluster listed/cluster.json]", /another cluster/],
  ["two --snapshot .", /snapshot .*replica 0/],
  ["listed --archive history", /--key/],
  ["two --archive two/replica-0/history", /archive .*replica 0/],
  ["two --archive saved --snapshot saved/daily", /snapshot uses .*daily/],
  ["two --archive [history --restore]", /(option|leave out) --restore|'--restore </],
  ["two --archive [history --home two/replica-0]", /(option|leave out) --home/],
])("deploy refuses --dir %s, and writes nothing", async (flags, reason) => {
  await site.expectOutput(`deploy compose refused --app narses:log --dir ${flags}`, 2, reason);
  expect(existsSync("refused")).toBe(false);
});

test("--keep removes only this cluster's oldest snapshots, also while new ones lack blocks", async () => {
  await site.createCluster();
  await site.submit("old", 1);
  const save = async (flags = "", exit = 0) => {
    expect((await site.run(`snapshot save series --dir old --keep 2 ${flags}`)).exit).toBe(exit);
    return readdirSync("series").sort();
  };
  const [oldest = ""] = await save();
  const foreign = ["0".repeat(16) + oldest.slice(16), "monday.snapshot"];
  for (const file of [...foreign, `${oldest}.part`]) writeFileSync(`series/${file}`, "");
  cpSync("old/cluster.json", `series/${oldest}.cluster.json`);
  writeFileSync(`series/${oldest.slice(0, 17)}99990101T000000000Z.snapshot`, "damaged");
  utimesSync(`series/${oldest}.part`, 0, 0);
  expect(await save()).toContain(oldest);
  const kept = await save();
  expect(kept).toEqual([foreign[0], expect.not.stringContaining(oldest), expect.any(String), foreign[1]]);
  await site.submit("old", 1);
  await Promise.all(site.replicas.splice(2).map((replica) => replica.stop()));
  expect(await save("--timeout 2", 5)).toHaveLength(kept.length);
});
