/**
 * Tests the preflight check with real replicas and commands. An operator's mistake is reported before anything is
 * ordered, and the same plan succeeds once the mistake is fixed.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { termsOf, type AppClient } from "@narses/client";
import { defineStateMachine, type Application, type EngineName } from "@narses/core";
import { createKeyFile, loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import {
  createCluster,
  startReplica,
  type CreatedCluster,
  type ReplicaOptions,
  type RunningReplica,
} from "@narses/host";
import { silentLogger, systemClock } from "@narses/runtime";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { readPlan } from "../../admin/src/change/plan-file.ts";
import { runCommandLine } from "../src/command-line.ts";
import { until } from "../../../test/support/wait.ts";

const KEYS = 300;
const VALUE = "x".repeat(1_000);
const first: Application = defineStateMachine({
  apply: (key, { store }) => store.put(String(key), VALUE),
  query: (_, { store, version }) => [version, store.get("note") ?? null],
});
const second = (note: () => string): Application => ({
  ...first,
  version: 2,
  oldestVersion: 1,
  upgrade: (store) => store.put("note", note()),
});
const good = second(() => "alike");

describe.each<[string, EngineName | undefined, number]>([
  ["pbft", undefined, 4],
  ["raft", "raft", 3],
])("a cluster with %s", (_, engine, n) => {
  const root = mkdtempSync(join(tmpdir(), "narses-preflight-"));
  const dir = join(root, "cluster");
  const replicas: RunningReplica[] = [];
  const homes: string[] = [];
  const last = n - 1;
  let made: CreatedCluster;
  let port = 0;
  let plans = 0;

  async function run(...args: readonly string[]): Promise<{ readonly exit: number; readonly printed: string }> {
    let printed = "";
    const stream = { write: (text: string) => void (printed += text) };
    const exit = await runCommandLine([...args, "--dir", dir], {
      stdout: stream,
      stderr: stream,
      env: {},
      signal: new AbortController().signal,
    });
    return { exit, printed };
  }
  const expectOutput = async (exit: number, pattern: RegExp, ...args: readonly string[]): Promise<void> =>
    expect(await run(...args)).toEqual({ exit, printed: expect.stringMatching(pattern) as string });
  const start = (home: string, more: Partial<ReplicaOptions> = {}): Promise<RunningReplica> =>
    startReplica({ home, app: first, logger: silentLogger, ...more });
  const allVote = (): Promise<unknown> =>
    until(() => replicas.every((replica) => replica.status().voters.length === n && replica.status().halted === null));
  const client = (): Promise<AppClient> =>
    (replicas[0] as RunningReplica).client(signingKeyFromSeed(loadKeyFile(made.adminKeyPath).seed));

  async function restart(id: number, app: Application): Promise<void> {
    await replicas[id]?.stop();
    replicas[id] = await start(homes[id] as string, { app });
    await allVote();
  }

  async function signed(flags: readonly string[], ...joiningHomes: readonly string[]): Promise<string> {
    await allVote();
    const file = join(root, `plan-${plans++}.json`);
    await expectOutput(0, /send it/, "cluster", "plan", file, ...flags);
    for (const home of [...homes, ...joiningHomes])
      await expectOutput(0, /signed by/, "cluster", "sign", file, "--home", home);
    return file;
  }

  beforeAll(async () => {
    [port = 0] = await reservePorts(8);
    made = await createCluster(dir, {
      port,
      replicas: n,
      clients: "listed",
      ...(engine && { engine }),
      parameters: { checkpointInterval: 8, logWindow: 16, pipelineDepth: 4 },
    });
    homes.push(...made.homes);
    replicas.push(...(await Promise.all(homes.map((home) => start(home)))));
    const writer = await client();
    await writer.submitMany(Array.from({ length: KEYS }, (_key, i) => i));
    for (let i = 0; i < 20; i++) await writer.submit(0);
  });

  afterAll(async () => {
    await Promise.all(replicas.map((replica) => replica.stop()));
    rmSync(root, { recursive: true, force: true });
  });

  test("a plan that would prevent further reconfigurations is refused", async () => {
    const plan = ["cluster", "plan", join(root, "never.json")];
    const [own = ""] = made.cluster.clientKeys;
    await expectOutput(3, /no client would be admitted/, ...plan, "--expel", own);
    await expectOutput(3, /set bundleBytesMax to at least/, ...plan, "--set", "bundleBytesMax=512");
    await expectOutput(3, /set timestampPrecisionMs to at least/, ...plan, "--set", "timestampPrecisionMs=1");
    await expectOutput(
      3,
      /time out after at most 20 ms/,
      ...plan,
      "--set",
      "viewChangeTimeoutTicks=2",
      "--set",
      "backoffExponentMax=0",
    );
    const key = join(root, "other.key");
    const { publicKey } = createKeyFile(key, { kind: "client" });
    await expectOutput(
      3,
      /the key that applies this plan would not be admitted/,
      "cluster",
      "apply",
      await signed(["--expel", own, "--admit", publicKey]),
    );
    const admins = await signed(["--admins", `1:${publicKey}`]);
    await expectOutput(4, /1 more of the new administrators must sign/, "cluster", "apply", admins);
    await expectOutput(0, new RegExp(`${publicKey}.*nothing was signed`, "s"), "cluster", "sign", admins, "--dry-run");
    await expectOutput(0, /^epoch.*complete/s, "cluster", "sign", admins, "--key", key);
    await expectOutput(0, /ready; nothing was changed/, "cluster", "apply", admins, "--dry-run");
  });

  test("signing with a key that cannot approve the plan is refused", async () => {
    const plan = await signed([]);
    await expectOutput(
      3,
      /cannot approve changes.*nothing was signed/,
      "cluster",
      "sign",
      plan,
      "--key",
      made.adminKeyPath,
    );
    await expectOutput(0, /"counts": ?true/, "cluster", "sign", plan, "--home", homes[0] as string, "--json");
  });

  test("cluster show reports whether a quorum confirms the epoch", async () => {
    await expectOutput(0, /"confirmed": ?true/, "cluster", "show", "--json");
    // With PBFT, two of four replicas are f + 1 but no quorum.
    if (n !== 4) return;
    for (const id of [2, 3]) await replicas[id]?.stop();
    await expectOutput(0, /"confirmed": ?false/, "cluster", "show", "--json", "--timeout", "3");
    for (const id of [2, 3]) replicas[id] = await start(homes[id] as string);
    await allVote();
  });

  test("a new address is accepted once the replica listens there, and a newly admitted client can submit", async () => {
    const address = `/ip4/127.0.0.1/tcp/${port + 4}`;
    const key = join(root, "admitted.key");
    const plan = await signed([
      "--address",
      `1=${address}`,
      "--admit",
      createKeyFile(key, { kind: "client" }).publicKey,
    ]);
    await expectOutput(
      3,
      new RegExp(`replica 1 at ${address}.*ECONNREFUSED.*NOT_READY`, "s"),
      "cluster",
      "apply",
      plan,
      "--timeout",
      "10",
    );
    const file = join(homes[1] as string, "replica.json");
    writeFileSync(file, JSON.stringify({ ...(JSON.parse(readFileSync(file, "utf8")) as object), listen: [address] }));
    await restart(1, first);
    await expectOutput(0, /replica 1 is reachable by the others.*epoch 1 has begun/s, "cluster", "apply", plan);
    await expectOutput(0, /block/, "submit", "0", "--key", key);
  });

  test("a new version takes effect once every dry run of the upgrade agrees, and preflight signatures cannot order it", async () => {
    for (let id = 0; id < last; id++) await restart(id, good);
    const plan = await signed(["--app-version", "2"]);
    await expectOutput(3, new RegExp(`program of replica ${last} lacks version 2`), "cluster", "apply", plan);
    await restart(
      last,
      second(() => JSON.parse("{") as string),
    );
    await expectOutput(3, new RegExp(`fails on replica ${last} \\(SyntaxError`), "cluster", "apply", plan);
    await restart(
      last,
      second(() => "another"),
    );
    await expectOutput(3, new RegExp(`different states.* on ${last}\\)`), "cluster", "apply", plan);
    await expectOutput(0, /identical results/, "cluster", "apply", plan, "--dry-run", "--without", String(last));
    await expectOutput(3, /would stop/, "cluster", "apply", plan, "--without", `0,${last}`);

    const [{ change, preflight }] = await readPlan(plan);
    const other = await client();
    await expect(other.change(preflight)).rejects.toMatchObject({ data: { code: "CHANGE_INVALID" } });
    // An expiring change without valid signatures keeps the refusal of release 0.2.
    for (const [config, code] of [
      [change.config, "CHANGE_INVALID"],
      [termsOf(change).config, "CHANGE_UNSIGNED"],
    ] as const) {
      await expect(other.change({ config, signatures: preflight.signatures })).rejects.toMatchObject({
        data: { code },
      });
    }
    await until(() => other.status().missing.length === 0);
    const alone = { ...preflight, signatures: preflight.signatures.map(() => preflight.signatures[0]) };
    await expect(other.call(0, "ready", { trial: alone })).rejects.toThrow("NOT_ALLOWED");
    await expect(other.call(0, "rehearse", { trial: alone, cue: "a cue of somebody else" })).rejects.toThrow(
      "NOT_ALLOWED",
    );
    expect((await other.query(null)).result).toEqual([1, null]);

    await restart(last, good);
    await expectOutput(0, /identical results.*epoch 2 has begun/s, "cluster", "apply", plan);
    expect((await other.query(null)).result).toEqual([2, "alike"]);
    await expectOutput(0, /\d +2 +2 +1 to 2 +none/, "cluster", "status");
    for (let i = 0; i < 20; i++) await other.submit(0);
  });

  test("a joining replica is admitted once it runs with the right clock, version and state, and the replaced one cannot restart", async () => {
    const home = join(root, "joiner");
    await expectOutput(0, /waits/, "cluster", "member", home, "--as", String(last), "--host", `127.0.0.1:${port + 5}`);
    cpSync(home, join(root, "image"), { recursive: true });
    const plan = await signed(["--member", join(home, "member.json")], home);
    await expectOutput(
      3,
      new RegExp(`replica ${last} at .* does not answer`),
      "cluster",
      "apply",
      plan,
      "--timeout",
      "10",
    );
    await expect(start(home)).rejects.toMatchObject({ code: "APP_VERSION" });
    await expect(start(home, { app: good, admin: String(port) })).rejects.toMatchObject({ code: "PORT_IN_USE" });
    const stop = new AbortController();
    const early = start(home, {
      app: good,
      signal: stop.signal,
      clock: { ...systemClock, wallMs: () => Date.now() + 3_600_000 },
    });
    await expectOutput(3, new RegExp(`clock of replica ${last} is 3\\d{3}.\\d s ahead`), "cluster", "apply", plan);
    stop.abort(new RangeError("enough"));
    await expect(early).rejects.toThrow("enough");

    const joining = start(home, { app: good });
    await expectOutput(0, /it has (\d+) of \1 pages.*epoch 3 has begun/s, "cluster", "apply", plan);
    expect(await replicas[last]?.stopped).toBeUndefined();
    const joiner = (replicas[last] = await joining);
    const other = await client();
    await other.submit(0);
    await until(() => joiner.status().lastTransfer !== null && other.status().missing.length === 0);
    expect(joiner.status().lastTransfer?.bytes).toBeLessThan((KEYS * VALUE.length) / 4);
    // It came after the upgrade, and its chain begins as that of the others does.
    expect(await other.call(last, "block", { seq: 0 })).toEqual(await other.call(0, "block", { seq: 0 }));
    await expect(start(homes[last] as string, { app: good })).rejects.toThrow("has been removed from the cluster");
  });

  if (engine !== undefined)
    test("a replica restarted from an image of its new home does not vote, and does not serve a genesis that differs", async () => {
      for (const id of [1, last]) await replicas[id]?.stop();
      const again = (replicas[last] = await start(join(root, "image"), { app: { ...good, oldestVersion: 2 } }));
      await until(() => again.status().lastTransfer !== null || again.status().transfer !== null);
      expect(again.status().engine.silence).toMatchObject({ cause: "amnesia" });
      await restart(1, good);
      await until(() => again.status().lastTransfer !== null && again.status().blockGaps.length === 0);
      await expectOutput(5, /computes a different genesis/, "verify", "chain", "--from-replica", String(last));
    });
});
