/**
 * A lost cluster continues as a new one from a snapshot. It keeps the state, drops the sessions, and always reports its
 * origin.
 */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { OrderedStore, StateMachine } from "@narses/core";
import { loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { createCluster, loadCluster, startReplica, type RunningReplica } from "@narses/host";
import { silentLogger } from "@narses/runtime";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { run } from "./run.ts";
import { withoutWaitingNote } from "./waiting-note.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const root = suiteDirectory();
const path = (name: string): string => join(root, name);
const file = path("last.snapshot");
const replicas: RunningReplica[] = [];
let keys = 0;
/** The block of the snapshot. */
let at = 0;

const app: StateMachine = {
  genesis: (_data, store) => store.put("born", true),
  apply: (op, { store }) => {
    const { put } = op as { readonly put: string };
    store.put(put, op);
    return [...(store as OrderedStore).range({ prefix: "k" })].length;
  },
  query: (key, { store }) => store.get(key as string) ?? null,
};

async function startAll(directory: string): Promise<void> {
  replicas.push(
    ...(await Promise.all(
      [0, 1, 2, 3].map((id) => startReplica({ home: join(directory, `replica-${id}`), app, logger: silentLogger })),
    )),
  );
}
const stopAll = async (): Promise<void> =>
  void (await Promise.all(replicas.splice(0).map((replica) => replica.stop())));

beforeAll(async () => {
  const [port = 0] = await reservePorts(4);
  const { adminKeyPath } = await createCluster(path("old"), {
    port,
    parameters: { checkpointInterval: 4, logWindow: 8, pipelineDepth: 4 },
  });
  await startAll(path("old"));
  const client = await (replicas[0] as RunningReplica).client(signingKeyFromSeed(loadKeyFile(adminKeyPath).seed));
  for (let i = 0; i < 10; i++) keys = (await client.submit({ put: `k${i}` })).result as number;
  await client.close();
  const saved = await run("snapshot", "save", file, "--dir", path("old"), "--json");
  expect([saved.exit, withoutWaitingNote(saved.err)]).toEqual([0, ""]);
  at = (JSON.parse(saved.out) as { readonly seq: number }).seq;
  await stopAll();
});
afterAll(async () => {
  await stopAll();
});

describe("a drill", () => {
  it("runs a temporary recovery, and reports its duration and what would be lost", async () => {
    const module = path("app.mjs");
    writeFileSync(
      module,
      "export const app = { apply: (op) => op, query: (key, { store }) => store.get(key) ?? null };\n",
    );
    const tried = await run("drill", "restore", file, "--dir", path("old"), "--app", module, "--data", root, "--json");
    expect([tried.exit, withoutWaitingNote(tried.err)]).toEqual([0, ""]);
    const report = JSON.parse(tried.out) as Readonly<Record<string, number>>;
    expect(report).toMatchObject({ seq: at, replicas: 4, lostSlots: null }); // The old cluster is not running.
    expect(report["recoveredMs"]).toBeGreaterThan(report["restoredMs"] ?? 0);
    expect(readdirSync(root).filter((name) => name.startsWith("narses-drill-"))).toEqual([]);
  });
});

describe("a new cluster restored from a snapshot", () => {
  it("is made only with a reason, and never by mistake", async () => {
    expect(await run("snapshot", "restore", file, "--dir", path("old"), "--new-cluster", path("new"))).toMatchObject({
      exit: 2,
      err: expect.stringContaining("--reason") as string,
    });
    expect(await run("snapshot", "restore", file)).toMatchObject({ exit: 2 });
    expect(existsSync(path("new"))).toBe(false);
  });

  it("has the old state, orders new operations, and shows its origin in status and receipts", async () => {
    const [port = 0] = await reservePorts(4);
    const made = await run(
      "snapshot",
      "restore",
      file,
      "--dir",
      path("old"),
      "--new-cluster",
      path("new"),
      "--port",
      String(port),
      "--reason",
      "fire in both sites",
    );
    expect([made.exit, made.err]).toEqual([0, expect.any(String)]);
    expect(made.out).toContain("A NEW CLUSTER, NOT A REPAIR");
    await startAll(path("new"));
    expect(new Set(replicas.map((replica) => replica.status().head.stateRoot)).size).toBe(1);
    const submitted = await run(
      "submit",
      '{"put": "k10"}',
      "--dir",
      path("new"),
      "--receipt",
      path("new.receipt"),
      "--json",
    );
    expect([submitted.exit, withoutWaitingNote(submitted.err)]).toEqual([0, ""]);
    const { result, block } = JSON.parse(submitted.out) as { readonly result: number; readonly block: number };
    expect(result).toBeGreaterThan(1); // keys up to the snapshot, in order, and the new one
    expect(result).toBeLessThanOrEqual(keys + 1);
    expect(block).toBe(1);
    expect((await run("query", '"born"', "--dir", path("new"))).out).toContain("true");
    for (const args of [["status"], ["verify", "receipt", path("new.receipt")]]) {
      expect(await run(...args, "--dir", path("new"))).toMatchObject({
        exit: 0,
        out: expect.stringMatching(
          new RegExp(`continues from block ${at} .* of cluster old .*: fire in both sites\\n.*NOT APPROVED: nobody`),
        ) as string,
      });
    }
    // Only the old cluster's file shows whose signatures count, so no signature makes these commands report an approval.
    const signer = join(path("old"), "replica-0");
    expect(await run("recover", "sign", path("new"), "--dir", path("old"), "--home", signer)).toMatchObject({
      exit: 0,
    });
    expect((await run("status", "--dir", path("new"))).out).toMatch(/approval NOT CHECKED.*recover verify/);
    const inHome = await run("status", "--dir", join(path("new"), "replica-0"));
    expect(inHome.out).toContain("recover verify DIR_WITH_RECOVERY_JSON");
    expect(await run("verify", "chain", "--dir", path("new"))).toMatchObject({ exit: 0 });
  });

  it("shares no key with the old cluster, and its receipts do not verify against the old cluster file", async () => {
    const [old, now] = await Promise.all(["old", "new"].map((name) => loadCluster(join(path(name), "cluster.json"))));
    const keys = new Set(old?.replicas.flatMap(({ publicKey, networkKey }) => [publicKey, networkKey]));
    expect(now?.replicas.some(({ publicKey, networkKey }) => keys.has(publicKey) || keys.has(networkKey))).toBe(false);
    expect(await run("verify", "receipt", path("new.receipt"), "--dir", path("old"))).toMatchObject({ exit: 6 });
  });

  it("does not start without its snapshot, nor with another one or a damaged one", async () => {
    await stopAll();
    const home = join(path("new"), "replica-1");
    rmSync(join(home, "data"), { recursive: true });
    await expect(startReplica({ home, app, logger: silentLogger, rejoin: true })).rejects.toThrow(
      /begins with the state after block \d+ of cluster old.*snapshot restore FILE --home/,
    );
    const damaged = readFileSync(file);
    damaged[damaged.length - 1] = (damaged.at(-1) ?? 0) ^ 1;
    writeFileSync(path("damaged.snapshot"), damaged);
    rmSync(join(home, "data"), { recursive: true });
    expect(await run("snapshot", "restore", path("damaged.snapshot"), "--home", home)).toMatchObject({ exit: 6 });
    expect(await run("snapshot", "restore", file, "--home", home)).toMatchObject({
      exit: 0,
      out: expect.stringContaining("as the initial state of its cluster") as string,
    });
    const again = await startReplica({ home, app, logger: silentLogger, rejoin: true });
    replicas.push(again);
    expect(again.status()).toMatchObject({
      head: { seq: 0 },
      restoredFrom: { seq: at, reason: "fire in both sites" },
      engine: { silence: { cause: "amnesia" } },
    });
  });
});
