/** The history survives restarts and plans in real clusters with listed clients, restricted reading and pruning. */
import { rmSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { CreateClusterOptions } from "@narses/host";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { Child } from "../../../test/support/processes.ts";
import { eventually, until } from "../../../test/support/wait.ts";
import { openConnection } from "../src/connection.ts";
import { Site } from "./site.ts";

const BIN = fileURLToPath(new URL("../../narses/bin/narses.js", import.meta.url));
const APPLY = "cluster apply @plan --dir @old";
const IDS = [0, 1, 2, 3];

let site: Site;
beforeEach(() => {
  site = new Site();
  onTestFinished(() => site.close());
});

async function newHome(id: number, settings: object = {}) {
  await site.ok(`cluster member @new-${id} --as ${id} --host 127.0.0.1:${await site.port()} --cluster @first.json`);
  site.configure(`new-${id}`, settings);
}

async function plan(joining: readonly number[], flags = joining.map((id) => `--member @new-${id}/member.json`)) {
  await site.ok(`cluster plan @plan --dir @old ${flags.join(" ")}`);
  for (const home of [...IDS.map((id) => `old/replica-${id}`), ...joining.map((id) => `new-${id}`)])
    await site.ok(`cluster sign @plan --dir @old --key @${home}/replica.key`);
}

async function expectWholeChain(replica: number) {
  const verified = await site.ok(`verify chain --dir @old --app @app.mjs --from-replica ${replica} --timeout 120`);
  expect(verified).toMatchObject({ valid: true });
  expect(verified).not.toHaveProperty("pruned");
  return verified["blocks"] as number;
}

test("four processes keep every block through a rolling restart and an interrupted move, both under load", async () => {
  const settings = { keepBlocks: { days: 90, archive: "none" } };
  const parameters = { checkpointInterval: 2, logWindow: 4, requestTimeoutTicks: 500, disconnectTimeoutTicks: 50 };
  await site.createCluster({ clients: "listed", parameters }, settings);
  await site.stop();
  const spawn = (line: string) => new Child(process.execPath, [BIN, ...site.argv(line)]).logOnFailure();
  const start = (home: string) => spawn(`start --home @${home} --app @app.mjs`);
  const old = IDS.map((id) => start(`old/replica-${id}`));
  const connection = await openConnection({ dir: site.path("old"), timeout: 300 });
  const results: unknown[] = [];
  let isLoading = true;
  let pauseMs = 0;
  const load = (async () => {
    for (; isLoading; await delay(pauseMs)) results.push((await connection.client.submit(0)).result);
  })().finally(() => connection.close());
  load.catch(() => undefined);
  /** Between these bursts the load is light, because up to nine processes share the machine. */
  async function served(count: number) {
    const goal = results.length + count;
    pauseMs = 0;
    await until(() => results.length >= goal);
    pauseMs = 500;
  }

  await served(80);
  for (const id of IDS.toReversed()) {
    await old[id]?.kill("SIGTERM");
    await served(20);
    old[id] = start(`old/replica-${id}`);
    const caughtUp = { lastTransfer: { reason: "behind" }, transfer: null };
    await eventually(async () => expect(await connection.client.call(id, "status")).toMatchObject(caughtUp));
  }

  for (const id of IDS) await newHome(id, settings);
  for (const id of IDS) start(`new-${id}`);
  await plan(IDS);
  const first = spawn(`${APPLY} --timeout 120`);
  await until(() => /epoch 2 begins/.test(first.stderr) || !first.isRunning, { patienceMs: 400_000 });
  expect(first.isRunning).toBe(true);
  await first.kill();
  await site.expectOutput(`${APPLY} --timeout 120`, 0, /the history is handed over/);
  for (const child of old) await child.kill();
  for (const id of IDS) rmSync(site.path(`old/replica-${id}`), { recursive: true });
  isLoading = false;
  await load;
  expect(results).toEqual(results.map((_, i) => i + 1));
  for (const id of IDS) {
    await eventually(async () => expect(await missingOn(id)).toEqual([]));
    expect(await expectWholeChain(id)).toBeGreaterThan(results.length);
  }
});

async function missingOn(id: number) {
  return ((await site.ok("status --dir @old"))["replicas"] as { missingBlocks?: unknown }[])[id]?.missingBlocks;
}

/** Starts a cluster in which only replica 3 has the first blocks. One of them needs several calls. */
async function withOneKeeper(options: CreateClusterOptions = {}) {
  const parameters = { checkpointInterval: 2, logWindow: 4 };
  await site.createCluster(
    { ...options, clients: "listed", parameters },
    { keepBlocks: { blocks: 40, archive: "none" } },
  );
  await site.replicas.pop()?.stop();
  site.configure("old/replica-3", { keepBlocks: undefined });
  await site.start("old/replica-3");
  await site.submit("old", 4, "x".repeat(200_000));
  for (let i = 0; i < 4; i++) await site.submit("old", 28);
  await until(() => site.replicas.slice(0, 3).every((replica) => replica.status().prunedSeq !== undefined));
  await until(() => site.replicas[3]?.status().backfill === null);
}

async function planSuccessor(settings: object = {}) {
  await newHome(3, settings);
  const stopping = new AbortController();
  onTestFinished(() => stopping.abort());
  const started = site.start("new-3", { signal: stopping.signal });
  started.catch(() => undefined);
  await plan([3]);
  return { started };
}

test.each([{}, { engine: "raft", replicas: 4 }] as const)(
  "the only replica with old blocks hands them to its successor, and then stops: %j",
  async (options) => {
    await withOneKeeper(options);
    await site.expectOutput("status --dir @old", 0, /warning: fewer than 2 .* blocks 1 to \d+.* replica 3/);
    await planSuccessor();
    await site.expectOutput(`${APPLY} --timeout 120`, 0, /no replica that stays holds blocks 1 to[^]*is handed over/);
    await expectWholeChain(3);
    expect(await site.replicas[3]?.stopped).toBeUndefined();
  },
);

test("a dead replica is removed, its blocks are named, and it hands them over when it comes back", async () => {
  await withOneKeeper();
  await site.replicas.pop()?.stop();
  await planSuccessor();
  await site.expectOutput(`${APPLY} --timeout 120`, 0, /warning: no member holds blocks 1 to \d+; the old replica 3/);
  await site.expectOutput("status --dir @old", 0, /lacks blocks 1 to[^]*no replica that answers holds blocks 1 to/);
  await site.start("old/replica-3");
  expect(await site.replicas.at(-1)?.stopped).toBeUndefined();
  await expectWholeChain(3);
});

test("a full disk on the joining replica stops the plan, and the leaving replica waits for it", async () => {
  await withOneKeeper();
  const { started } = await planSuccessor({ diskReserveBytes: 2 ** 50 });
  const { exit, text } = await site.run(`${APPLY} --timeout 120`);
  expect([exit === 0, text]).toEqual([false, expect.stringContaining("the disk of the new replica 3 is full")]);
  await started;
  await site.replicas.pop()?.stop();
  expect((await site.run(`${APPLY} --timeout 10`)).text).toMatch(/too few members hold blocks 1 to.*3 does not answer/);
  site.configure("new-3", { diskReserveBytes: undefined });
  await site.start("new-3");
  expect(await site.replicas[3]?.stopped).toBeUndefined();
  await expectWholeChain(3);
});

test("a cluster that has shrunk serves before it has the history, and gets that afterwards", async () => {
  await withOneKeeper();
  await site.replicas.pop()?.stop();
  await plan([], ["--replicas 2"]);
  await site.expectOutput(`${APPLY} --timeout 120`, 0, /epoch 1 has begun/);
  await site.stop();
  site.configure("old/replica-1", { keepBlocks: undefined });
  for (const id of [0, 1]) await site.start(`old/replica-${id}`);
  await site.submit("old", 1);
  await site.start("old/replica-3");
  expect(await site.replicas.at(-1)?.stopped).toBeUndefined();
  await expectWholeChain(1);
});

test("apply resumes a decided plan, and warns each time about blocks that no member keeps", async () => {
  await withOneKeeper();
  await planSuccessor({ keepBlocks: { blocks: 40, archive: "none" } });
  await site.expectOutput(`${APPLY} --timeout 120 --no-wait`, 0, /warning: no replica that stays holds blocks 1 to/);
  const warned = { epoch: 1, clusterFileUpdated: true, blocksAtRisk: [{ first: 1 }] };
  expect(await site.ok(`${APPLY} --timeout 120`)).toMatchObject(warned);
  await site.replicas[3]?.stopped;
  expect(await site.ok(`${APPLY} --timeout 120`)).toMatchObject(warned);
});
