/** An operation that never ends, or that uses up the memory, is named, and the operators have a safe way out. */
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { abandonmentOf, signChange, type AppClient, type ClusterChange } from "@narses/client";
import { toHex, type StateMachine } from "@narses/core";
import { deriveReplicaSeeds, loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { startReplica } from "@narses/host";
import { silentLogger } from "@narses/runtime";
import { afterEach, beforeEach, expect, test } from "vitest";
import { withConnection } from "../src/connection.ts";
import { until } from "../../../test/support/wait.ts";
import { Site } from "./site.ts";

const PROGRAM = fileURLToPath(new URL("../../narses/bin/narses.js", import.meta.url));
const APP = `export const app = {
  apply(op, { store, time, schedule }) {
    store.put("count", (store.get("count") ?? 0) + 1);
    if (op === "later") schedule("spin", time + 1, "spin");
    if (op === "slow") for (const end = performance.now() + 300; performance.now() < end; );
    for (const heap = []; op === "eat"; ) heap.push(new Array(1e6).fill(heap.length));
    while (op === "spin");
    return store.get("count");
  },
  query(question, { store }) {
    while (question === "spin");
    return store.get("count");
  },
};`;
const LIMIT = { operationTimeoutMs: 1_000 };

let site: Site;
const children: ChildProcess[] = [];
beforeEach(() => {
  site = new Site();
  writeFileSync(site.path("app.mjs"), APP);
});
afterEach(async () => {
  for (const child of children.splice(0)) child.kill("SIGKILL");
  await site.close();
});

const submitMany = (...operations: string[]): Promise<unknown[]> =>
  withConnection({ dir: site.path("old"), timeout: 120 }, {}, async ({ client }) =>
    (await client.submitMany(operations)).map((outcome) =>
      outcome.status === "fulfilled" ? outcome.value.result : (outcome.reason as { data: { code: string } }).data.code,
    ),
  );

const allStuck = (pattern: RegExp): Promise<unknown> =>
  until(() => site.replicas.every((replica) => pattern.test(replica.status().halted ?? "")));

async function planAndSign(file: string, signers: number, flags = ""): Promise<void> {
  await site.ok(`cluster abandon plan @${file} --dir @old${flags}`);
  for (let id = 0; id < signers; id++) await site.ok(`cluster abandon sign @${file} --home @old/replica-${id}`);
}

test.each([
  ["PBFT", {}, 3],
  ["Raft", { engine: "raft", replicas: 3 }, 2],
] as const)("%s: a quorum abandons an endless operation, and the chain still verifies", async (_, options, quorum) => {
  await site.createCluster(options, LIMIT);
  await site.submit("old", 2);
  await site.expectOutput("cluster abandon plan @early.json --dir @old", 4, /none of the \d replicas .* is stuck/);
  const results = submitMany("first", "spin", "last");
  await allStuck(/^operation 1 of bundle 0 in block \d \(request 2 of client \w{64}\) does not end/);
  expect((await site.run("why --dir @old")).text).toMatch(/needs an operator: operation 1 of bundle 0/);
  expect((await site.run("status --dir @old")).exit).not.toBe(0);

  await planAndSign("stuck.json", quorum - 1);
  await site.expectOutput("cluster abandon apply @stuck.json --dir @old", 4, new RegExp(`of ${quorum} signatures`));
  await site.ok(`cluster abandon sign @stuck.json --home @old/replica-${quorum - 1}`);
  await site.ok("cluster abandon apply @stuck.json --dir @old");
  expect(await results).toEqual([3, "ABANDONED", 4]);

  // The restart replays the block, because no checkpoint covers it yet.
  await site.stop();
  await site.start("old");
  expect((await site.submit("old", 1)).result).toBe(5);
  const verified = await site.ok("verify chain --dir @old --app @app.mjs");
  expect(verified).toMatchObject({ valid: true, abandoned: [{ bundle: 0, index: 1 }] });
  await site.stop();
  const port = await site.port();
  await site.ok(
    `recover plan @again --survivor @old/replica-0 --cluster @first.json --app @app.mjs --reason fire --port ${port}`,
  );
});

test("a timer that never ends is abandoned, and so is the rest of a block on request", async () => {
  await site.createCluster({ replicas: 1 }, LIMIT);
  await submitMany("later");
  await allStuck(/^operation 0 of the timers in block 2 \(timer "spin"/);
  await planAndSign("timer.json", 1);
  await site.ok("cluster abandon apply @timer.json --dir @old");
  const results = submitMany("first", "spin", "spin", "last");
  await allStuck(/^operation 1 of bundle 0/);
  await site.expectOutput("cluster abandon apply @timer.json --dir @old", 4, /is in force, but .* are now stuck at/);
  await planAndSign("rest.json", 1, " --rest");
  await site.ok("cluster abandon apply @rest.json --dir @old");
  expect(await results).toEqual([2, "ABANDONED", "ABANDONED", "ABANDONED"]);
  expect((await site.ok("verify chain --dir @old --app @app.mjs"))["abandoned"]).toHaveLength(4);
});

test("an operation that the other replicas have executed cannot be abandoned, and a retry gets past it", async () => {
  await site.createCluster();
  await site.replicas.pop()?.stop();
  site.configure("old/replica-3", { operationTimeoutMs: 100 });
  await site.start("old/replica-3");
  expect(await submitMany("slow")).toEqual([1]);
  await until(() => site.replicas[3]?.status().halted?.includes("does not end"));
  await site.expectOutput("cluster abandon plan @no.json --dir @old", 4, /replicas 0, 1, 2 have executed it/);

  await site.replicas.pop()?.stop();
  site.configure("old/replica-3", { operationTimeoutMs: 60_000 });
  const { app } = (await import(site.path("app.mjs"))) as { readonly app: StateMachine };
  const home = site.path("old/replica-3");
  site.replicas.push(await startReplica({ home, app, logger: silentLogger, retryOperation: true }));
  expect((await site.submit("old", 1)).result).toBe(2);
});

/** On replicas that run this, the operation "spin" ends in time. */
const FAST: StateMachine = { apply: () => "done" };

test("an operation that two replicas answered cannot be abandoned after one of them loses its disk", async () => {
  await site.createCluster({}, LIMIT);
  await site.stop();
  for (const id of [2, 3, 0, 1]) await site.start(`old/replica-${id}`, id < 2 ? { app: FAST } : {});
  expect(await submitMany("spin")).toEqual(["done"]);
  await site.replicas.pop()?.stop();
  rmSync(site.path("old/replica-1/data"), { recursive: true });
  await site.start("old/replica-1", { rejoin: true });
  await until(() => site.replicas.filter((replica) => !replica.status().halted?.includes("does not end")).length === 1);
  await site.expectOutput(
    "cluster abandon plan @no.json --dir @old",
    4,
    /replica 0 has executed it, and replica 1 may have executed it/,
  );
});

/** This gives the results of `FAST` on a machine that is too slow for the time limit. */
const SLOWER: StateMachine = {
  apply(operation) {
    if (operation === "spin") for (const end = performance.now() + 1_200; performance.now() < end;);
    return "done";
  },
};

async function answerAndStop(): Promise<void> {
  await site.start("old", { app: FAST });
  expect(await submitMany("spin")).toEqual(["done"]);
  await site.stop();
}

async function expectReplay(app: StateMachine): Promise<void> {
  await site.start("old", { app });
  await until(() => site.replicas.every((replica) => replica.status().halted || replica.status().head.seq > 0));
  expect(site.replicas[0]?.status().halted).toBeFalsy();
  expect((await site.submit("old", 1)).seq).toBe(2);
}

test.each(["is stored", "was lost in a crash"])("a slower machine replays an answered block that %s", async (fate) => {
  await site.createCluster({ replicas: 1 }, LIMIT);
  await site.stop();
  const blocks = site.path("old/replica-0/data/blocks");
  cpSync(blocks, site.path("no-blocks"), { recursive: true });
  await answerAndStop();
  if (fate === "is stored") rmSync(site.path("old/replica-0/data/recent-blocks"));
  else {
    rmSync(blocks, { recursive: true });
    cpSync(site.path("no-blocks"), blocks, { recursive: true });
  }
  await expectReplay(SLOWER);
});

test("a replica replays a stored block of which release 0.3 has abandoned an operation", async () => {
  await site.createCluster({ replicas: 1 }, LIMIT);
  await site.stop();
  await site.start("old", { app: FAST });
  const { clusterId, batch } = await withConnection(
    { dir: site.path("old"), timeout: 120 },
    {},
    async ({ client, epochs }) => {
      const { receipt } = await client.submit("spin");
      return { clusterId: epochs.clusterId, batch: receipt.header.batchDigest };
    },
  );
  await site.stop();
  const place = { seq: 1, batch, bundle: 0, index: 0 };
  const key = signingKeyFromSeed(deriveReplicaSeeds(loadKeyFile(site.path("old/replica-0/replica.key")).seed).signing);
  const { config, signatures } = signChange(clusterId, abandonmentOf({ ...place, rest: false }), key);
  const decision = { config, signatures: signatures.map((one) => ({ ...one, signature: toHex(one.signature) })) };
  const attempt = { seq: 1, timedOut: true, operation: { ...place, client: "cd", rid: 1 } };
  const decisions = site.path("old/replica-0/data/abandoned.json");
  writeFileSync(decisions, JSON.stringify([decision]));
  writeFileSync(site.path("old/replica-0/data/executing"), JSON.stringify(attempt));
  await expectReplay(FAST);
  expect(readFileSync(decisions, "utf8")).toBe("[]\n");
});

test("an endless operation is named although the replica replays a slow block before it", async () => {
  await site.createCluster({ replicas: 1 }, LIMIT);
  await submitMany("slow", "slow", "slow", "slow");
  const results = submitMany("spin");
  // The slow bundle is in block 1. After the restart, it may be ordered again in block 2.
  await allStuck(/^operation 0 of bundle 0 in block [23] /);
  await planAndSign("stuck.json", 1);
  await site.ok("cluster abandon apply @stuck.json --dir @old");
  expect(await results).toEqual(["ABANDONED"]);
});

/** Lists the distinct changes in the chain. A primary that has restarted may order a retransmitted bundle twice. */
const changesUpTo = (last: number): Promise<string[]> =>
  withConnection({ dir: site.path("old"), timeout: 120 }, {}, async ({ client }) => {
    const texts = new Set<string>();
    for await (const { seq, operations } of (client as AppClient).blocks({ from: 1 })) {
      for (const { kind, operation } of operations)
        if (kind === "change") texts.add((operation as ClusterChange).config);
      if (seq >= last) break;
    }
    return [...texts];
  });

test("an unreachable replica needs an override that each approver accepts, and it follows later", async () => {
  await site.createCluster({}, LIMIT);
  await site.replicas.pop()?.stop();
  const results = submitMany("spin");
  await allStuck(/does not end/);
  const plan = "cluster abandon plan @stuck.json --dir @old";
  await site.expectOutput(plan, 4, /replica 3 does not answer.*--override 3/);
  await site.expectOutput(`${plan} --override 4`, 2, /ids from 0 to 3/);
  await site.expectOutput(`${plan} --override 3`, 0, /may contradict a receipt from replicas 3/);
  const sign = "cluster abandon sign @stuck.json --home @old/replica-";
  await site.expectOutput(`${sign}0`, 4, /Nothing was signed. If you accept that risk, pass --override 3/);
  for (const id of [0, 1, 2]) await site.ok(`${sign}${id} --override 3`);
  await site.ok("cluster abandon apply @stuck.json --dir @old");
  expect(await results).toEqual(["ABANDONED"]);
  expect(await changesUpTo((await site.submit("old", 1)).seq)).toEqual([
    expect.stringMatching(/^abandon operation 0 of bundle 0 in block 1 with batch \w+$/),
    expect.stringMatching(/^abandon operation 0 .*; this may contradict a receipt from replicas 3$/),
  ]);

  await site.start("old/replica-3");
  await until(() => site.replicas[3]?.status().halted?.includes("does not end"));
  expect(await site.ok("cluster abandon apply @stuck.json --dir @old")).toMatchObject({ replicas: [0, 1, 2, 3] });
  expect((await site.submit("old", 1)).result).toBe(2);
  expect(await site.ok("verify chain --dir @old --app @app.mjs")).toMatchObject({ valid: true });
});

test("a block that is slow only as a whole is executed, and an endless query costs one restart", async () => {
  await site.createCluster({ replicas: 1 }, LIMIT);
  expect(await submitMany("slow", "slow", "slow", "slow", "slow")).toEqual([1, 2, 3, 4, 5]);
  await withConnection({ dir: site.path("old"), timeout: 120 }, {}, async ({ client }) => {
    await expect(client.call(0, "app-query", { question: "spin" })).rejects.toThrow();
    expect((await client.query("count")).result).toBe(5);
  });
  expect(site.replicas[0]?.why().problems.map(({ message }) => message)).toContainEqual(
    expect.stringContaining("did not finish a query that was not ordered"),
  );
});

test("an operation that uses up the memory kills the process three times, and is then named", async () => {
  await site.createCluster({ replicas: 1 });
  await site.stop();
  let log = "";
  const start = (): ChildProcess => {
    const flags = ["start", "--home", "old/replica-0", "--app", "app.mjs"];
    const child = spawn(process.execPath, ["--max-old-space-size=200", PROGRAM, ...flags], { cwd: site.root });
    child.stderr.on("data", (chunk) => (log += String(chunk)));
    children.push(child);
    return child;
  };
  const results = submitMany("first", "eat");
  for (let deaths = 0; deaths < 3; deaths++) expect(await once(start(), "close")).not.toEqual([0, null]);
  const survivor = start();
  await until(() => /STUCK: operation 1 of bundle 0 in block 1 .* kills the process/.test(log));
  await planAndSign("stuck.json", 1);
  await site.ok("cluster abandon apply @stuck.json --dir @old");
  expect(await results).toEqual([1, "ABANDONED"]);
  survivor.kill("SIGTERM");
  expect(await once(survivor, "close")).toEqual([0, null]);
});
