/** Takes real replicas through the life of rules files: founding, new versions, a failed upgrade, replay and restore. */
import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { readPlan, signPlan, writePlan } from "@narses/admin";
import { changeTo, signChange } from "@narses/client";
import { toHex, type Application } from "@narses/core";
import { deriveReplicaSeeds, loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { createCluster, loadCluster } from "@narses/host";
import { loadRules } from "@narses/rules";
import { assertSimulation, createTestBench } from "@narses/simulator";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { linkZod, shop, writeFiles } from "../../../test/support/rules-project.ts";
import { until } from "../../../test/support/wait.ts";
import { Child } from "../../../test/support/processes.ts";
import { Site } from "./site.ts";

const PROGRAM = fileURLToPath(new URL("../../narses/bin/narses.js", import.meta.url));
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

test("`init` builds a module, names its hash, and never replaces a rules file", async () => {
  const { site, build } = openSite();
  // These variables name the directory in which the user has run the command.
  vi.stubEnv("npm_package_json", "package.json").stubEnv("INIT_CWD", site.root);
  onTestFinished(() => void vi.unstubAllEnvs());
  const hash = await build(shop(1), "--out @own");
  await site.expectOutput("init @c --app app.ts", 0, /start --home \S+ --app rules &/);
  expect(await loadCluster(site.path("c/cluster.json"))).toMatchObject({ appVersion: 1, appHash: hash });
  await build(shop(1).replace("+ amount", "- amount"), "--out @other");
  await site.expectOutput("init @d --app app.ts", 3, /v1\.cjs differs/);
});

test("a cluster runs only the approved file of each version, and its chain replays across the switch", async () => {
  const { site, build, restart, add } = openSite();
  const first = await build(shop(1));
  await build(shop(1).replace("+ amount", "- amount"), "--out @other");
  await site.ok(`init @c --app @rules --port ${await site.port()} ${SMALL}`);
  expect(await loadCluster(site.path("c/cluster.json"))).toMatchObject({ appVersion: 1, appHash: first });
  await expect(restart(await loadRules(site.path("other")))).rejects.toThrow(`the parties approved ${first}`);
  await expect(restart({ ...(await loadRules(site.path("rules"))) })).rejects.toThrow("not loaded from rules files");
  await restart();
  expect(await add(5)).toBe(5);
  await site.ok("snapshot save @before.snapshot --dir @c");

  const second = await build(shop(2));
  await site.expectOutput("cluster plan @c.plan --dir @c --app-version 2", 2, /--app: this cluster runs rules files/);
  await restart();
  await expect(site.submit("c", 1, { type: "reset" })).rejects.toHaveProperty("data.code", "OPERATION_INVALID");
  await site.ok("cluster plan @careless.plan --dir @c --app @rules");
  for (const command of ["approve", "approve --dry-run", "sign"])
    await site.expectOutput(
      `cluster ${command} @careless.plan --home @c/replica-0`,
      3,
      /refuses 1 pending timer[^]*--fail-timers/,
    );
  // A program signs without the preview, so the preflight check must refuse the plan too.
  const careless = await readPlan(site.path("careless.plan"));
  const cluster = await loadCluster(site.path("c/cluster.json"));
  writePlan(
    site.path("careless.plan"),
    await signPlan(cluster, careless, { key: site.path("c/replica-0/replica.key") }),
  );
  await site.expectOutput("cluster apply @careless.plan --dir @c", 3, /refuses 1 pending timer[^]*--fail-timers/);
  await site.ok("cluster plan @c.plan --dir @c --app @rules --fail-timers");
  await site.expectOutput(
    "cluster approve @c.plan --home @c/replica-0 --dry-run",
    0,
    /meant to fail[^]*checked `upgrade`/,
  );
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
  expect(() => bench.upgrade()).toThrow(/refuses 1 of the pending timers, first "lease"[^]*failTimers: true/);
  expect([bench.version, bench.store.get("total")]).toEqual([1, 7]);
  bench.upgrade(2, { failTimers: true });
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
  // The command would refuse after its dry run, so this stands for a state that changes between that and the switch.
  const { cluster, clusterId } = site.replicas[0]!;
  const { next } = await site.ok("cluster plan @c.plan --dir @c --app @rules --app-version 2");
  await site.ok("cluster sign @c.plan --dir @c --home @c/replica-0");
  await add(13);
  for (const line of ["apply @c.plan --dir @c", "approve @c.plan --home @c/replica-0 --dry-run"])
    await site.expectOutput(`cluster ${line}`, 3, /`upgrade` fails on replica 0 \(RangeError: unlucky/);
  const key = signingKeyFromSeed(deriveReplicaSeeds(loadKeyFile(site.path(SIGNER[0]!)).seed).signing);
  const client = await site.replicas[0]!.client(key);
  await client.change(signChange(clusterId, changeTo({ ...cluster, ...(next as object) }), key));
  await until(() => site.replicas[0]!.cluster.appVersion === 2);
  await expect(site.submit("c", 1, { type: "reset" })).rejects.toHaveProperty("data.code", "OPERATION_INVALID");
  await restart();
  await change("--app @rules --fail-timers");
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

/** Returns one version of an application that needs no packages. */
const plain = (version: number, members: string, before = ""): string =>
  `${before}\nexport const app = { version: ${version}, ${members} };`;

test("a running replica and its client find the next file, and no file acts before it is in force", async () => {
  const { site, build, restart, add } = openSite();
  const upTo = (max: number) =>
    `operation: { "~standard": { validate: (value) => value.amount > ${max} ? { issues: [{ message: "too much" }] } : { value } } }`;
  await build(plain(1, `${upTo(1)}, apply: () => [typeof 1n.toJSON, typeof migrated]`));
  await site.ok(`init @c --app @rules --port ${await site.port()} ${SMALL}`);
  const warn = vi.spyOn(process, "emitWarning");
  onTestFinished(() => warn.mockRestore());
  writeFiles(site.root, { "rules/v9.cjs": 'process.emitWarning("a foreign file ran"); throw 1;' });
  await restart();
  const client = await site.replicas[0]!.client(signingKeyFromSeed(loadKeyFile(site.path("c/admin.key")).seed));
  await expect(client.submit({ amount: 2 })).rejects.toThrow("too much");

  onTestFinished(() => void Reflect.deleteProperty(globalThis, "migrated"));
  const members = `${upTo(2)}, upgrade() { globalThis.migrated = ++runs; }, apply: () => [typeof 1n.toJSON, runs]`;
  await build(plain(2, members, "let runs = 0; BigInt.prototype.toJSON = () => 1;"), "--out @built");
  const planning = "cluster plan @c.plan --dir @c --app @built";
  await site.expectOutput(planning, 3, /replica 0 finds no readable v2.cjs/);
  const bytes = readFileSync(site.path("built/v2.cjs"));
  writeFileSync(site.path("rules/v2.cjs"), bytes.subarray(0, 500));
  await site.expectOutput(planning, 3, /the v2.cjs of replica 0 is incomplete or another file/);
  writeFileSync(site.path("rules/v2.cjs"), bytes);
  await site.ok(planning);
  await site.ok("cluster sign @c.plan --dir @c --home @c/replica-0");
  await site.ok("cluster apply @c.plan --dir @c --dry-run");
  expect(await add(1)).toEqual(["undefined", "undefined"]);
  await site.ok("cluster apply @c.plan --dir @c");
  expect((await client.submit({ amount: 2 })).result).toEqual(["function", 1]);
  await expect(client.submit({ amount: 3 })).rejects.toThrow("too much");

  Reflect.deleteProperty(globalThis, "migrated");
  await site.expectOutput("verify chain --dir @c --app @rules", 0, /every result and state root is the same/);
  expect(warn).not.toHaveBeenCalledWith("a foreign file ran");
  await build(plain(3, "apply: () => 1"), "--out @built"); // Its call takes the polyfill away from later tests.
  (await createTestBench(await loadRules(site.path("built/v3.cjs")), { guard: false })).apply(0);
});

test("createCluster returns its cluster again when the folder has a later version", async () => {
  const { site, build } = openSite();
  const create = async () => createCluster(site.path("c"), { replicas: 1, app: await loadRules(site.path("rules")) });
  await build(plain(1, "apply: () => 1"));
  const { cluster } = await create();
  await build(plain(2, "apply: () => 2"));
  expect(await create()).toMatchObject({ created: false, cluster });
});

/** Version 1 changes its default by mistake. Each operation returns its limit, and the number of operations so far. */
const limits = (version: number): string =>
  plain(
    version,
    `apply({ amount }, { store }) {
      const account = ${version === 1 ? "DEFAULTS" : "{ ...DEFAULTS }"};
      if (amount > 0) account.limit = amount;
      store.put("count", (store.get("count") ?? 0) + 1);
      return [account.limit, store.get("count")];
    }`,
    "const DEFAULTS = { limit: 100 };",
  );

test("simulated replicas have a memory of their own", async () => {
  const { site, build } = openSite();
  // Replicas that shared this counter would disagree at the first operation.
  await build(plain(1, "apply: () => ++calls", "let calls = 0;"));
  const rules = await loadRules(site.path("rules"));
  const options = { operation: () => 0 } as const;
  await assertSimulation(rules, { ...options, seeds: 1, faults: "none" });
  await expect(assertSimulation(rules, { ...options, seeds: 5, faults: "crash" })).rejects.toThrow(/seed/);
});

describe("four replicas whose rules remember something", () => {
  async function openRemembering() {
    const { site, build, add } = openSite();
    const start = async (ids: readonly number[], options = {}) => {
      for (const id of ids)
        await site.start(`c/replica-${id}`, { app: await loadRules(site.path("rules")), ...options });
    };
    await build(limits(1));
    await site.ok(
      `init @c --app @rules --port ${await site.port()} --set checkpointInterval=8 --set logWindow=16 --set pipelineDepth=2`,
    );
    await start([0, 1, 2, 3]);
    await site.ok("snapshot save @early.snapshot --dir @c");
    await add(5);
    await site.ok("snapshot save @first.snapshot --dir @c");
    await site.stable(16);
    expect(await add(0)).toEqual([5, 2]);
    await build(limits(2));
    return { site, start, add };
  }

  test("switch without the one that cannot restart, which then rejoins", async () => {
    const { site, start, add } = await openRemembering();
    await site.replicas.pop()?.stop();
    const failure = await start([3]).then(
      () => site.replicas.pop()?.stopped,
      (error: unknown) => error,
    );
    expect(String(failure)).toContain("executed again gives block");
    await site.change("c", "--app @rules");
    expect(await add(0)).toEqual([100, 3]);
    renameSync(site.path("c/replica-3/data"), site.path("c/replica-3/forked"));
    await start([3], { rejoin: true });
    expect(await add(0)).toEqual([100, 4]);
    expect(site.replicas[3]?.status().head).toEqual(site.replicas[0]?.status().head);
  });

  test("start with --replay when none of them can restart, and then switch", async () => {
    const { site, start, add } = await openRemembering();
    await site.stop();
    const run = (flags: string) => new Child(process.execPath, [PROGRAM, ...site.argv(`start --app @rules ${flags}`)]);
    expect(await run("--home @c/replica-0").ended()).toMatchObject({
      status: 3,
      stderr: expect.stringContaining("--replay"),
    });
    const children = ["--replay", "--replay", "--replay @early.snapshot", "--replay @early.snapshot"].map((flag, id) =>
      run(`--home @c/replica-${id} ${flag}`),
    );
    for (const child of children) await child.printed(/^ready/m);
    expect(await add(0)).toEqual([5, 3]);
    await until(async () => (await site.run("status --dir @c")).exit === 0);
    await site.change("c", "--app @rules");
    await Promise.all(children.map((child) => child.kill()));
    await start([0, 1, 2, 3]);
    expect(await add(0)).toEqual([100, 4]);
  });

  test("can all restart right after a snapshot, and then switch", async () => {
    const { site, start, add } = await openRemembering();
    await site.stable(Number((await site.ok("snapshot save @last.snapshot --dir @c"))["seq"]));
    await site.stop();
    await start([0, 1, 2, 3]);
    await site.change("c", "--app @rules");
    expect(await add(0)).toEqual([100, 3]);
  });
});

describe("rules whose mayRead admits nobody", () => {
  const admitting = (version: number, answer: string) =>
    plain(version, `apply: () => ${version}, mayRead: () => ${answer}`);

  test.each(["open", "listed"])("are refused, and a replica's key repairs them, with %s clients", async (clients) => {
    const { site, build, restart, add } = openSite();
    const signed = async (name: string) => {
      await site.ok(`cluster plan @${name} --app @rules --dir @c/replica-0`);
      await site.ok(`cluster sign @${name} --dir @c --home @c/replica-0`);
      return `cluster apply @${name} --dir @c`;
    };
    await build(admitting(1, "true"));
    await site.ok(`init @c --app @rules --reads application --clients ${clients} --port ${await site.port()} ${SMALL}`);
    await restart();
    await build(admitting(2, "typo"));
    await site.expectOutput(await signed("typo"), 3, /throws ReferenceError: typo is not defined.*access\.md/s);
    rmSync(site.path("rules/v2.cjs"));
    await build(admitting(2, "false"));
    const applying = await signed("two");
    await site.expectOutput(applying, 3, /mayRead would lock out the key that applies it, and all keys/);
    await site.expectOutput(`${applying} --home @c/replica-0`, 0, /warning: after this plan, mayRead would lock out/);
    await expect(add(0)).rejects.toHaveProperty("code", "ACCESS_DENIED");
    await build(admitting(3, "true"));
    await site.ok(`${await signed("three")} --home @c/replica-0`);
    expect(await add(0)).toBe(3);
  });

  test.each(["false", "undefined.member"])("(%s) let an administrator apply a plan, but not read", async (answer) => {
    const { site, build, restart, add } = openSite();
    const locking = 'apply: (op, { store }) => store.put("locked", true)';
    await build(plain(1, `${locking}, mayRead: (key, { store }) => store.get("locked") ? ${answer} : true`));
    await site.ok(`init @c --app @rules --reads application --port ${await site.port()} ${SMALL}`);
    await restart();
    const admin = toHex(signingKeyFromSeed(loadKeyFile(site.path("c/admin.key")).seed).publicKey);
    await site.change("c", `--admins 1:${admin}`, [...SIGNER, "c/admin.key"]);
    await add(0);
    await site.expectOutput(
      "verify chain --dir @c --timeout 5",
      expect.toSatisfy((exit) => exit !== 0),
      /may not read|mayRead failed/,
    );
    if (answer === "false") await expect(add(0)).rejects.toHaveProperty("code", "ACCESS_DENIED");
    await build(admitting(2, "true"));
    rmSync(site.path("c.plan"));
    await site.change("c", "--app @rules", ["c/admin.key"]);
    expect(await add(0)).toBe(2);
  });
});
