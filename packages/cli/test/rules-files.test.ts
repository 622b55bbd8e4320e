/** Takes real replicas through the life of rules files: founding, new versions, a failed upgrade, replay and restore. */
import { cpSync, readFileSync, rmSync } from "node:fs";
import { changeTo, signChange } from "@narses/client";
import type { Application } from "@narses/core";
import { deriveReplicaSeeds, loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { loadCluster } from "@narses/host";
import { loadRules } from "@narses/rules";
import { createTestBench } from "@narses/simulator/testing";
import { expect, onTestFinished, test } from "vitest";
import { linkZod, shop, writeFiles } from "../../../test/support/rules-project.ts";
import { until } from "../../../test/support/wait.ts";
import { Site } from "./site.ts";

const SIGNER = ["c/replica-0/replica.key"];
const SMALL = "--replicas 1 --set checkpointInterval=4 --set logWindow=8 --set pipelineDepth=2";

function openSite() {
  const site = new Site();
  onTestFinished(() => site.close());
  linkZod(site.root);
  const build = async (source: string, flags = "--out @rules") => {
    writeFiles(site.root, { "app.ts": source });
    return String((await site.ok(`build @app.ts ${flags}`))["hash"]);
  };
  const restart = async (app?: Application) => {
    await site.stop();
    await site.start("c", { app: app ?? (await loadRules(site.path("rules"))) });
  };
  const add = async (amount: number) => (await site.submit("c", 1, { type: "add", amount })).result;
  const change = async (flags: string) => {
    rmSync(site.path("c.plan"), { force: true });
    await site.change("c", flags, SIGNER);
  };
  return { site, build, restart, add, change };
}

test("a cluster runs only the approved file of each version, and its chain replays across the switch", async () => {
  const { site, build, restart, add } = openSite();
  const first = await build(shop(1));
  await build(shop(1).replace("+ amount", "- amount"), "--out @other");
  await site.expectOutput("init @c --app @app.mjs", 3, /only a rules file can be approved/);
  await site.ok(`init @c --app @rules --port ${await site.port()} ${SMALL}`);
  expect(await loadCluster(site.path("c/cluster.json"))).toMatchObject({ appVersion: 1, appHash: first });
  await expect(restart(await loadRules(site.path("other")))).rejects.toThrow(`the parties approved ${first}`);
  await expect(restart({ ...(await loadRules(site.path("rules"))) })).rejects.toThrow("not loaded from rules files");
  await restart();
  expect(await add(5)).toBe(5);
  await site.ok("snapshot save @before.snapshot --dir @c");

  const second = await build(shop(2));
  await site.expectOutput("cluster plan @c.plan --dir @c --app @rules", 3, new RegExp(`has the hash ${second}`));
  await site.expectOutput("cluster plan @c.plan --dir @c --app-version 2", 2, /--app: this cluster runs rules files/);
  await restart();
  await expect(site.submit("c", 1, { type: "reset" })).rejects.toHaveProperty("data.code", "OPERATION_INVALID");
  await site.ok("cluster plan @c.plan --dir @c --app @rules");
  await site.expectOutput("cluster sign @c.plan --dir @c --home @c/replica-0", 0, new RegExp(`rules file: ${second}`));
  await site.expectOutput("cluster apply @c.plan --dir @c", 0, /refuses 1 pending timer, first "lease" \(type: /);
  expect(await add(1)).toBe(11);

  await site.expectOutput("verify chain --dir @c --app @rules", 0, /every result and state root is the same/);
  await site.expectOutput("verify chain --dir @c --app @other", 3, new RegExp(`the parties approved ${first}`));
  await site.expectOutput(
    "verify chain --dir @c --app @rules --snapshot @before.snapshot",
    0,
    /from the snapshot: every/,
  );
  await site.expectOutput("doctor --home @c/replica-0", 0, /./);
  cpSync(site.path("rules/v2.cjs"), site.path("newest/v2.cjs"));
  const missing = new RegExp(`version 1 of the rules with the hash ${first}, but v1.cjs is missing`);
  await site.expectOutput("verify chain --dir @c --app @newest", 3, missing);

  const bench = await createTestBench(await loadRules(site.path("rules")), { snapshot: site.path("before.snapshot") });
  expect([bench.version, bench.apply({ type: "add", amount: 2 }, { as: "ab".repeat(32) })]).toEqual([1, 7]);
  bench.upgrade();
  expect(bench.store.get("total")).toBe(14);

  await site.ok("snapshot save @after.snapshot --dir @c");
  await site.ok(
    `snapshot restore @after.snapshot --new-cluster @again --dir @c --reason fire --port ${await site.port()}`,
  );
  expect(await loadCluster(site.path("again/cluster.json"))).toMatchObject({ appVersion: 2, appHash: second });
});

test("a new cluster starts on the newest file, with the genesis of that file", async () => {
  const { site, build, restart, add } = openSite();
  await build(shop(1));
  await build(shop(2).replace('store.put("founded", 2)', 'store.put("total", 100)'));
  await site.ok(`init @c --app @rules --port ${await site.port()} ${SMALL}`);
  await restart();
  expect(await add(1)).toBe(101);
});

test("a failed upgrade keeps the old file in force, and the next version starts from its state", async () => {
  const { site, build, restart, add, change } = openSite();
  await build(shop(1));
  await site.ok(`init @c --app @rules --port ${await site.port()} ${SMALL}`);
  await build(shop(2, 'if (store.get("total") === 13) throw new RangeError("unlucky");'));
  await build(shop(3));
  await restart();
  await site.expectOutput("cluster plan @c.plan --dir @c --app @rules", 2, /switch to 2 first/);
  await add(13);
  // The command would refuse after its dry run, so this stands for a state that changes between that and the switch.
  const { cluster, clusterId } = site.replicas[0]!;
  const { next } = await site.ok("cluster plan @c.plan --dir @c --app @rules --app-version 2");
  await site.ok("cluster sign @c.plan --dir @c --home @c/replica-0");
  await site.expectOutput("cluster apply @c.plan --dir @c", 3, /`upgrade` fails on replica 0 \(RangeError: unlucky/);
  const key = signingKeyFromSeed(deriveReplicaSeeds(loadKeyFile(site.path(SIGNER[0]!)).seed).signing);
  const client = await site.replicas[0]!.client(key);
  await client.change(signChange(clusterId, changeTo({ ...cluster, ...(next as object) }), key));
  await until(() => site.replicas[0]!.cluster.appVersion === 2);
  await expect(site.submit("c", 1, { type: "reset" })).rejects.toHaveProperty("data.code", "OPERATION_INVALID");
  await restart();
  await change("--app @rules");
  expect(await add(0)).toBe(26);
  await site.expectOutput("verify chain --dir @c --app @rules", 0, /every result and state root is the same/);
});

test("an existing application becomes the file of its old versions, and a replay names the first difference", async () => {
  const { site, build, restart, add, change } = openSite();
  const legacy = `export const app = { version: 2, oldestVersion: 1, apply: (op, { version }) => op.amount * version };`;
  writeFiles(site.root, { "legacy.mjs": legacy });
  await site.ok(`init @c --port ${await site.port()} ${SMALL}`);
  await restart(((await import(site.path("legacy.mjs"))) as { app: Application }).app);
  await add(3);
  await change("--app-version 2");
  expect(await add(3)).toBe(6);

  await build(legacy.replace("* version", "* version ** 2"));
  const difference = /operation 0 of bundle 0 {"type":"add","amount":3}, signed by \w{64}, gave .*6.* gives .*12.* now/;
  await site.expectOutput("verify chain --dir @c --app @rules", 6, difference);
  await build(legacy, "--out @rules --replace");
  await site.expectOutput("verify chain --dir @c --app @rules", 0, /every result and state root is the same/);
  await site.expectOutput("cluster plan @again.plan --dir @c --app @rules", 2, /has run version 2 already/);
  await build(shop(3));
  await restart();
  await change("--app @rules");
  expect(await add(4)).toBe(4);
  await site.expectOutput("verify chain --dir @c --app @rules", 0, /every result and state root is the same/);
  expect(readFileSync(site.path("rules/.gitattributes"), "utf8")).toContain("-text");
});
