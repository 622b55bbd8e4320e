/**
 * Tests recovery after more replicas are lost than the cluster tolerates. Every provably decided block is kept, nothing
 * else is trusted, and the approvals can be verified.
 */
import { cpSync, readdirSync, readFileSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { clusterIdOf } from "@narses/client";
import { seqNum, type Block } from "@narses/core";
import { createKeyFile, generateSeed } from "@narses/crypto";
import { loadCluster } from "@narses/host";
import { openBlockStore } from "@narses/storage";
import { afterEach, beforeEach, expect, test } from "vitest";
import { codecOf } from "@narses/mirror";
import { until } from "../../../test/support/wait.ts";
import { flipByte, Site } from "./site.ts";

let site: Site;
beforeEach(() => void (site = new Site()));
afterEach(() => site.close());

const plan = (name: string, flags: string): string =>
  `recover plan @${name} --cluster @first.json --app @app.mjs --reason fire ${flags}`;
const verify = "recover verify @new --cluster @first.json";
const sign = "recover sign @new --cluster @first.json";
const leftOf = (name: string): readonly string[] => readdirSync(site.root).filter((each) => each.startsWith(name));
/** Copies a home directory. A copy of a running replica is what kill -9 would leave behind. */
const copy = (from: string, to: string): void =>
  cpSync(site.path(from), site.path(to), { recursive: true, filter: (path) => !path.endsWith("holder.json") });

async function forge(home: string, seq: number, edit: (block: Block) => Block): Promise<void> {
  const blocks = await openBlockStore({
    directory: site.path(`${home}/data/blocks`),
    codec: codecOf(await loadCluster(site.path("first.json"))),
  });
  blocks.put(edit((await blocks.get(seqNum(seq))) as Block));
  await blocks.sync();
  await blocks.close();
}

test("one survivor killed before any checkpoint restores every acknowledged operation, the remaining keys sign, and the new cluster is recoverable too", async () => {
  await site.createCluster();
  await site.submit("old", 5);
  await site.expectOutput(plan("new", "--survivor @old/replica-1"), 3, /DATA_DIR_LOCKED/);
  copy("old/replica-1", "killed");
  await site.stop();
  const killed = await site.run("verify chain --dir @old --data @killed/data --json");
  // The vote log alone has the blocks.
  expect([killed.exit, JSON.parse(killed.text)]).toMatchObject([
    5,
    { head: { seq: 0 }, absent: { first: 1, last: 5 } },
  ]);
  copy("killed", "voteless");
  rmSync(site.path("voteless/data/votes"), { recursive: true });
  await site.expectOutput(
    "verify chain --dir @old --data @voteless/data",
    5,
    /NOT COMPARED +with the replica's vote log/,
  );
  await site.expectOutput(
    plan("new", `--survivor @killed --port ${await site.port()}`),
    0,
    /from genesis[^]*may be void +receipts for blocks after 5:[^]*NOT A REPAIR/,
  );
  await site.expectOutput(plan("new", "--survivor @killed"), 3, /exists/);
  await site.expectOutput(verify, 6, /NOT APPROVED[^]*prove nothing/);
  for (const id of [0, 1, 1]) await site.ok(`${sign} --home @old/replica-${id}`);
  await site.expectOutput(verify, 6, /signed by 2 replicas[^]*one honest replica has[^]*--accept 2/);
  expect(await site.ok(`${verify} --accept 2`)).toMatchObject({ valid: true, approved: false });
  await site.start("new");
  expect(await site.submit("new", 1)).toEqual({ seq: 1, result: 6 });
  await site.stop();
  const again = plan("third", "--survivor @new/replica-0 --cluster @new/cluster.json");
  await site.expectOutput(again, 3, /no proven state is left/);
  expect(await site.ok(`${again} --snapshot @new/first.snapshot`)).toMatchObject({ origin: { seq: 1 } });
  await site.expectOutput(plan("foreign", "--survivor @new/replica-0"), 3, /belongs to cluster/);
});

test("the new cluster has the last epoch's configuration, is signed by its administrators, and can be reconfigured", async () => {
  const [alice = "", bob = "", eve = ""] = ["alice", "bob", "eve"].map(
    (name) => createKeyFile(site.path(name), { kind: "client", seed: generateSeed() }).publicKey,
  );
  await site.createCluster({ clients: "listed", clientKeys: [eve], appVersion: 1 });
  await site.submit("old", 8);
  await site.stable(8);
  await site.ok("snapshot save @early --dir @old");
  copy("old/replica-2", "behind");
  await site.change("old", `--admins 2:${alice},${bob} --expel ${eve} --set requestTimeoutTicks=7000`, [
    ...[0, 1, 2].map((id) => `old/replica-${id}/replica.key`),
    "alice",
    "bob",
  ]);
  // The epoch has no checkpoint yet, so this is the state with which it began.
  expect(await site.ok("snapshot save @running --dir @old")).toMatchObject({ seq: 32 });
  const { seq } = await site.submit("old", 3);
  await site.ok("archive @history --dir @old");
  copy("old/replica-1", "killed");
  await site.stop();
  await site.expectOutput("snapshot save @stopped --home @old/replica-2", 5, /lacks blocks 33 to 35/);

  const made = await site.ok(
    plan("new", `--survivor @behind --survivor @old/replica-0 --survivor @old/replica-3 --port ${await site.port()}`),
  );
  expect(made).toMatchObject({ origin: { seq }, base: { seq: 32, proven: true }, lastSeen: seq, changeDropped: false });
  expect(made["damage"]).toEqual({});
  expect(await site.ok(plan("same", "--snapshot @early --archive @history"))).toMatchObject({
    origin: made["origin"],
    base: { seq: 8 },
  });
  expect(await site.ok(plan("both", "--snapshot @running --snapshot @early"))).toMatchObject({ origin: { seq: 32 } });
  await site.ok("snapshot verify @running --cluster @first.json");
  rmSync(site.path("killed/data/epochs"), { recursive: true });
  copy("first.json", "killed/cluster.json");
  expect(await site.ok(plan("linkless", "--survivor @killed --snapshot @running"))).toMatchObject({ origin: { seq } });
  await site.ok("snapshot restore @running --cluster @first.json --new-cluster @restored --reason fire");
  for (const name of ["new", "restored"]) {
    const cluster = await loadCluster(site.path(`${name}/cluster.json`));
    expect(cluster).toMatchObject({
      admins: { threshold: 2 },
      appVersion: 1,
      parameters: { requestTimeoutTicks: 7_000 },
    });
    expect(cluster.clientKeys).not.toContain(eve);
  }
  await site.ok(plan("stale", "--snapshot @early"));
  await site.expectOutput(
    "recover verify @stale --dir @old",
    6,
    /continues from epoch 0, but the last known epoch is 1/,
  );
  flipByte(site.path("running"), -1);
  await site.expectOutput("snapshot restore @running --dir @old --new-cluster @half --reason fire", 6, /is damaged/);
  expect(leftOf("half")).toEqual([]);

  await site.expectOutput(`${sign} --home @old/replica-0`, 3, /does not belong to an administrator/);
  for (const key of ["alice", "bob"]) await site.ok(`${sign} --key @${key}`);
  const { clusterId } = await site.ok(verify);
  const other = await site.ok("recover sign @same --dir @old --key @bob --second-successor");
  copy("new/recovery.json", "same/recovery.json");
  await site.expectOutput("recover verify @same --dir @old", 6, /one of the two files was changed/);
  writeFileSync(
    site.path("same/recovery.json"),
    readFileSync(site.path("new/recovery.json"), "utf8").replace(String(clusterId), String(other["clusterId"])),
  );
  await site.expectOutput("recover verify @same --dir @old", 6, /signed by 0 administrators/);
  const edit = (file: string, from: string, to: string): void =>
    writeFileSync(site.path(file), readFileSync(site.path(file), "utf8").replace(from, to));
  edit("same/cluster.json", '"parameters": {', '$&"workMaks":1,');
  const mistyped = await loadCluster(site.path("same/cluster.json"));
  edit("same/recovery.json", String(other["clusterId"]), clusterIdOf(mistyped));
  await site.expectOutput(
    "recover sign @same --dir @old --key @bob --second-successor",
    3,
    /parameters\.workMaks is unknown/,
  );

  await site.start("new");
  // Submit past the block at which the old cluster's first epoch ended.
  expect(await site.submit("new", 40)).toEqual({ seq: 40, result: 51 });
  await site.change("new", "--set requestTimeoutTicks=8000", ["alice", "bob"]);
  expect(await site.submit("new", 1)).toMatchObject({ result: 52 });
  await site.ok("verify chain --dir @new");
});

test("a copy from before a change is compared with its own vote log, also under the newer cluster file", async () => {
  await site.createCluster();
  await site.submit("old", 5);
  copy("old/replica-1", "before");
  await site.change("old", "--set requestTimeoutTicks=7000");
  await site.expectOutput("verify chain --dir @old --data @before/data", 5, /NOT HERE +slots 1 to/);
});

test("recovery stops at conflicting decisions, at a wrong state root, and at a block without a certificate", async () => {
  await site.createCluster({ replicas: 1 });
  await site.submit("old", 2);
  await site.stop();
  copy("old", "twin");
  for (const [name, times] of [
    ["old", 8],
    ["twin", 2],
  ] as const) {
    await site.start(name);
    await site.submit(name, times, name);
    await site.stop();
  }
  const both = "--survivor @old/replica-0 --survivor @twin/replica-0";
  await site.expectOutput(
    plan("new", both),
    6,
    /different histories at block \d:\n {2}batch \w+: \S+old.replica-0\n {2}batch \w+: \S+twin.replica-0/,
  );
  expect(await site.ok(plan("agreed", `${both} --until 2`))).toMatchObject({ origin: { seq: 2 }, lastSeen: 10 });
  await forge("twin/replica-0", 4, (block) => ({
    ...block,
    header: { ...block.header, stateRoot: block.header.parent },
  }));
  await site.expectOutput(
    plan("new", "--survivor @twin/replica-0"),
    6,
    /at block 4:\n {2}hash \w+: \S+twin.replica-0\n.*as computed here/,
  );
  await forge("twin/replica-0", 3, (block) => ({
    ...block,
    certificate: block.certificate && { ...block.certificate, commits: [] },
  }));
  await site.expectOutput(plan("new", "--survivor @twin/replica-0"), 3, /no source has block 3.*--until 2/);
  expect(leftOf("new")).toEqual([]);
});

test("unchecked, missing and damaged blocks are reported, and a receipt reveals a wrong application", async () => {
  await site.createCluster({ replicas: 1 });
  await site.submit("old", 2);
  await site.ok("archive @short --dir @old");
  await site.submit("old", 2);
  await site.ok("submit 0 --dir @old --receipt @receipt");
  copy("old/replica-0", "killed");
  await site.ok("archive @long --dir @old");
  await site.stop();
  writeFileSync(site.path("wrong.mjs"), "export default { apply: () => 7 };");
  await site.expectOutput(
    plan("blind", "--survivor @killed --app @wrong.mjs"),
    0,
    /NOT COMPARED +results of blocks 1 to 5/,
  );
  expect(readFileSync(site.path("blind/findings.txt"), "utf8")).toContain("NOT COMPARED");
  await site.expectOutput(
    plan("new", "--survivor @killed --app @wrong.mjs --receipt @receipt"),
    6,
    /at block 5:\n.*a receipt/,
  );
  expect(await site.ok(plan("seen", "--survivor @killed --receipt @receipt"))).toMatchObject({ compared: 5 });
  await site.expectOutput(plan("new", "--archive @short --receipt @receipt"), 3, /no source has block 3/);

  writeFileSync(site.path("secret"), "a long passphrase");
  expect(await site.ok(plan("both", "--archive @long --archive @short --passphrase-file @secret"))).toMatchObject({
    origin: { seq: 5 },
  });
  await site.expectOutput("start --home @both/replica-0 --app @app.mjs", 3, /KEY_PASSPHRASE/);
  flipByte(site.path("long/000000000000000.blocks"), -1);
  await site.expectOutput(
    plan("cut", "--archive @long"),
    0,
    /after 4: SUCH BLOCKS MAY BE IN THE DAMAGED DATA[^]*block 5/,
  );
  rmSync(site.path("killed/data/votes"), { recursive: true });
  mkdirSync(site.path("killed/data/votes"));
  await site.expectOutput(
    plan("emptied", "--survivor @killed"),
    0,
    /SUCH BLOCKS MAY BE IN THE DAMAGED DATA[^]*are missing/,
  );
});

test("an unsigned state to which no blocks lead is used only with --trust-state", async () => {
  await site.createCluster(
    { replicas: 1, parameters: { checkpointInterval: 2, logWindow: 4 } },
    { keepBlocks: { blocks: 10, archive: "none" } },
  );
  const { seq } = await site.submit("old", 110);
  await until(() => site.replicas[0]?.status().prunedSeq);
  await site.stop();
  rmSync(site.path("old/replica-0/data/votes"), { recursive: true });
  await site.expectOutput(plan("new", "--survivor @old/replica-0"), 3, /no source has block.*--trust-state/);
  await site.expectOutput(
    plan("new", "--survivor @old/replica-0 --trust-state"),
    0,
    new RegExp(`TAKEN ON TRUST[^]*up to block ${seq} [^]*damaged.*no vote log`),
  );
});

test.each(["raft", "paxos"] as const)(
  "a cluster of %s is recovered from one survivor, or its archive",
  async (engine) => {
    await site.createCluster({ engine });
    await site.submit("old", 11);
    await site.ok("archive @history --dir @old");
    await site.stable(8);
    copy("old/replica-1", "killed");
    await site.stop();
    for (const [name, flags] of [
      ["one", "--survivor @old/replica-1"],
      ["logged", "--survivor @killed --trust-log"],
      ["other", "--archive @history"],
    ] as const) {
      await site.ok(plan(name, `${flags} --port ${await site.port()}`));
      await site.start(name);
      expect(await site.submit(name, 1)).toMatchObject({ result: 12 });
      await site.stop();
    }
  },
);

const STATE_MB = Number(process.env["NARSES_SNAPSHOT_MB"] ?? 8);

test(
  `a snapshot of a state of ${STATE_MB} MB is restored into a new cluster`,
  async () => {
    const figures: string[] = [];
    const timed = async (what: string, line: string): ReturnType<Site["ok"]> => {
      const started = performance.now();
      return site
        .ok(line)
        .finally(() => figures.push(`${what} in ${((performance.now() - started) / 1_000).toFixed(1)} s`));
    };
    await site.createCluster({ replicas: 1 });
    await site.submit("old", STATE_MB, 64);
    await site.stable((await site.submit("old", 8 - (STATE_MB % 8))).seq);
    const { bytes, seq } = await timed("saved", "snapshot save @large --dir @old");
    expect(bytes).toBeGreaterThan(STATE_MB * 2 ** 20);
    await site.stop();
    rmSync(site.path("old"), { recursive: true });
    await timed("checked", "snapshot verify @large --cluster @first.json");
    const { stateRoot } = await timed(
      "restored into 4 homes",
      `snapshot restore @large --cluster @first.json --new-cluster @new --replicas 4 --reason fire --port ${await site.port()}`,
    );
    await site.start("new");
    expect(site.replicas.map((replica) => replica.status().head.stateRoot)).toEqual(Array(4).fill(stateRoot));
    expect(await site.submit("new", 1)).toEqual({ seq: 1, result: Number(seq) + 1 });
    process.stdout.write(`a snapshot of ${String(bytes)} bytes: ${figures.join(", ")}\n`);
  },
  600_000 + STATE_MB * 3_000,
);
