/** Tests `follow` and `client.blocks` against real replicas. The simulator covers liars and unlucky schedules. */
import { readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { until } from "../../../test/support/wait.ts";
import { flipByte, Site } from "../../cli/test/site.ts";
import {
  connect,
  follow,
  silentLogger,
  type AppClient,
  type DecodedBlock,
  type FollowOptions,
  type Mirror,
  type StateMachine,
} from "../src/index.ts";

/** Counts operations, and emits the count. The operation n also stores n rows of 1,000 characters. */
const APP = `export const app = {
  apply(rows, { store, emit }) {
    const count = (store.get("count") ?? 0) + 1;
    store.put("count", count);
    for (let i = 0; i < rows; i++) store.put("row/" + count + "/" + i, "x".repeat(1000));
    emit({ count });
    return count;
  },
  query: (question, { store }) => (question === "rows" ? store.range({ prefix: "row/" }) : (store.get("count") ?? 0)),
};`;
const SHORT_LOG = { checkpointInterval: 1, logWindow: 4 };

let site: Site;
let app: StateMachine;
const opened: { close(): Promise<void> }[] = [];

beforeEach(async () => {
  site = new Site();
  writeFileSync(site.path("app.mjs"), APP);
  ({ app } = (await import(site.path("app.mjs"))) as { readonly app: StateMachine });
});
afterEach(async () => {
  await Promise.all(opened.splice(0).map((one) => one.close()));
  await site.close();
});

async function openMirror(options: Partial<FollowOptions> = {}): Promise<Mirror> {
  const mirror = await follow({ cluster: site.path("first.json"), app, startMs: 30_000, ...options });
  opened.push(mirror);
  return mirror;
}

async function openClient(): Promise<AppClient> {
  const client = await connect({ cluster: site.path("first.json") });
  opened.push(client);
  return client;
}

/** Checks that the next query shows each write of another client. */
async function expectFresh(mirror: Mirror, writer: AppClient, writes = 3): Promise<void> {
  for (let i = 0; i < writes; i++) {
    const { result } = await writer.submit(0);
    expect((await mirror.query("count")).result).toBe(result);
  }
}

async function collect(blocks: AsyncIterable<DecodedBlock>): Promise<readonly DecodedBlock[]> {
  const all: DecodedBlock[] = [];
  for await (const block of blocks) all.push(block);
  return all;
}

const slots = (first: number, last: number): number[] => Array.from({ length: last - first + 1 }, (_, i) => first + i);
const prunedPast = (seq: number): Promise<unknown> =>
  until(() => site.replicas.every((replica) => (replica.status().prunedSeq ?? 0) > seq));

test.each(["pbft", "raft", "paxos"] as const)("a mirror of a %s cluster reads every write", async (engine) => {
  await site.createCluster({ ...(engine !== "pbft" && { engine }), parameters: { orderedKeys: true } });
  const blocks: DecodedBlock[] = [];
  const mirror = await openMirror({ onBlock: (block) => void blocks.push(block) });
  const writer = await openClient();
  await expectFresh(mirror, writer, 10);

  const { result, seq } = await mirror.submit(0);
  expect(result).toBe(11);
  expect((await mirror.query("count", { consistency: "local" })).result).toBe(11);
  expect(mirror.seq).toBeGreaterThanOrEqual(seq);

  for (let i = 0; i < 6; i++) await writer.submit(500);
  await expect(writer.query("rows")).rejects.toMatchObject({ data: { code: "RANGE_TOO_LONG" } });
  expect((await mirror.query("rows")).result).toHaveLength(3_000);
  const written = await writer.submit(1);
  await mirror.sync();
  expect(mirror.read(({ store }) => [store.get("count"), store.keys({ prefix: "row/" }).length])).toEqual([18, 3_001]);
  expect(mirror.read(({ seq: at }) => at)).toBeGreaterThanOrEqual(written.seq);
  expect(() => mirror.read(({ store }) => store).get("count")).toThrow(TypeError);
  expect(blocks.map((block) => block.seq)).toEqual(slots(1, mirror.seq));
  expect(blocks.flatMap((block) => block.events)).toEqual(slots(1, 18).map((count) => ({ count })));
});

test("a mirror continues from its directory, and takes a snapshot once its blocks are pruned", async () => {
  await site.createCluster({ parameters: SHORT_LOG }, { keepBlocks: { blocks: 4, archive: "none" } });
  const seen: (number | string)[] = [];
  const options: Partial<FollowOptions> = {
    dir: site.path("mirror"),
    onBlock: ({ seq }) => void seen.push(seq),
    onReset: ({ seq }) => void seen.push(`reset to ${seq}`),
  };
  const writer = await openClient();
  const visit = async (): Promise<number> => {
    const mirror = await openMirror(options);
    await expectFresh(mirror, writer);
    await mirror.close();
    expect(await mirror.stopped).toBeUndefined();
    await expect(mirror.query("count")).rejects.toMatchObject({ code: "CLOSED" });
    return mirror.seq;
  };
  await visit();
  await writer.submit(5);
  const left = await visit();
  expect(seen.splice(0)).toEqual(slots(1, left));

  await site.submit("old", 36, 5); // Replicas prune 32 checkpoint intervals at a time.
  await prunedPast(left + 1);
  const last = await visit();
  const reset = Number(/^reset to (\d+)$/.exec(String(seen[0]))?.[1]);
  expect(reset).toBeGreaterThan(left);
  expect(seen.splice(0).slice(1)).toEqual(slots(reset + 1, last));
  const end = await visit();
  expect(seen).toEqual(slots(last + 1, end));

  await expectFresh(await openMirror(), writer, 1);
  await expect(collect(writer.blocks({ from: 1 }))).rejects.toMatchObject({ code: "BLOCKS_PRUNED", data: { seq: 1 } });
});

test("a new mirror gives onBlock every block of a long chain, unless onReset accepts a snapshot", async () => {
  await site.createCluster({ replicas: 1 });
  const writer = await openClient();
  for (let i = 0; i < 1_030; i++) await writer.submit(0);
  const events: unknown[] = [];
  await openMirror({ onBlock: (block) => void events.push(...block.events) });
  expect(events).toEqual(slots(1, 1_030).map((count) => ({ count })));

  const onReset = vi.fn();
  await openMirror({ onBlock: () => undefined, onReset });
  expect(onReset).toHaveBeenCalledOnce();
});

test("a mirror with onBlock alone fails rather than skip pruned blocks, and keeps its place", async () => {
  await site.createCluster({ replicas: 1, parameters: SHORT_LOG }, { keepBlocks: { blocks: 4, archive: "none" } });
  const dir = site.path("mirror");
  const first = await openMirror({ dir });
  await first.submit(0);
  await first.close();
  await site.submit("old", 45, 0);
  await prunedPast(first.seq + 1);

  const seen: number[] = [];
  const onBlock = ({ seq }: DecodedBlock) => void seen.push(seq);
  const error = await openMirror({ onBlock }).catch((reason: unknown) => reason);
  // The replica may still have a block in memory that it has sent before.
  expect(error).toMatchObject({ code: "BLOCKS_PRUNED", data: { seq: seen.length + 1 } });
  expect(seen).toEqual(slots(1, seen.length));

  seen.length = 0;
  for (let start = 0; start < 2; start++)
    await expect(openMirror({ dir, onBlock })).rejects.toMatchObject({ code: "BLOCKS_PRUNED" });
  expect(seen).toEqual(slots(first.seq + 1, first.seq + seen.length));
});

test.each(["pbft", "raft"] as const)("mirrors of a %s cluster follow a reconfiguration", async (engine) => {
  await site.createCluster(engine === "pbft" ? {} : { engine });
  const seen: number[] = [];
  const running = await openMirror({ onBlock: ({ seq }) => void seen.push(seq) });
  const writer = await openClient();
  const away = await openMirror({ dir: site.path("mirror") });
  await expectFresh(away, writer);
  await away.close();

  await site.change("old", "--set batchDelayTicks=1");
  await expectFresh(running, writer);
  expect(seen).toEqual(slots(1, running.seq));
  await expectFresh(await openMirror({ dir: site.path("mirror") }), writer);
  await expectFresh(await openMirror(), writer);
  const blocks = await collect(writer.blocks({ to: running.seq }));
  expect(blocks.flatMap((block) => block.events)).toEqual(slots(1, 12).map((count) => ({ count })));
});

test.each(["pbft", "raft"] as const)(
  "a mirror of a %s cluster outlives whichever replica is its source",
  async (engine) => {
    await site.createCluster(engine === "pbft" ? { parameters: { disconnectTimeoutTicks: 50 } } : { engine });
    const mirror = await openMirror();
    const writer = await openClient();
    for (const id of slots(0, site.replicas.length - 1)) {
      await site.replicas.shift()?.stop();
      await expectFresh(mirror, writer, 2);
      await site.start(`old/replica-${id}`);
      await until(() => site.replicas.every((replica) => replica.status().head.seq >= mirror.seq));
    }
  },
);

test("without a quorum, only local queries are answered, until the replicas are back", async () => {
  await site.createCluster();
  const mirror = await openMirror();
  await mirror.submit(0);
  await Promise.all(site.replicas.splice(2).map((replica) => replica.stop()));
  await expect(mirror.query("count", { timeoutMs: 1_500 })).rejects.toMatchObject({
    code: "TIMEOUT",
    message: expect.stringContaining("reaches 2 of 4 replicas") as string,
  });
  expect((await mirror.query("count", { consistency: "local" })).result).toBe(1);
  await site.start("old/replica-2");
  expect((await mirror.query("count")).result).toBe(1);
});

test("a mirror with other rules than the cluster stops, and leaves its directory usable", async () => {
  await site.createCluster({ parameters: SHORT_LOG });
  const dir = site.path("mirror");
  const other: StateMachine = { ...app, apply: (rows, context) => app.apply(rows === 1 ? 2 : rows, context) };
  const otherGenesis: StateMachine = { ...app, genesis: (_data, store) => store.put("count", 7) };
  await expect(openMirror({ app: otherGenesis })).rejects.toThrow("`genesis` gives another state");
  const mirror = await openMirror({ app: other, dir });
  const writer = await openClient();
  await expectFresh(mirror, writer);
  await writer.submit(1);
  const refusal = { code: "APP_VERSION", message: expect.stringContaining("other rules") as string };
  expect(await mirror.stopped).toMatchObject(refusal);
  await expect(mirror.query("count", { consistency: "local" })).rejects.toMatchObject(refusal);
  await expect(openMirror({ app: other })).rejects.toMatchObject(refusal);
  await expect(openMirror({ app: { ...app, version: 2 } })).rejects.toMatchObject({ code: "APP_VERSION" });
  await expectFresh(await openMirror({ dir }), writer);
});

test("a mirror refuses a directory that is in use or of another cluster, and rebuilds a damaged one three times", async () => {
  await site.createCluster({ engine: "raft" });
  const dir = site.path("mirror");
  const naming = (code: string): object => ({ code, message: expect.stringContaining(dir) as string });
  const mirror = await openMirror({ dir });
  await mirror.submit(200);
  await expect(openMirror({ dir })).rejects.toMatchObject(naming("DATA_DIR_LOCKED"));
  await expectFresh(mirror, await openClient(), 1);
  await mirror.close();

  const other = new Site();
  opened.push(other);
  await other.createCluster({ engine: "raft" });
  await expect(openMirror({ dir, cluster: other.path("first.json") })).rejects.toMatchObject(
    naming("DATA_DIR_FOREIGN"),
  );

  const warn = vi.fn();
  const damage = () => flipByte(join(dir, readdirSync(dir).find((name) => name.startsWith("MANIFEST")) ?? ""), 20);
  for (let rebuilds = 1; rebuilds <= 3; rebuilds++) {
    damage();
    const rebuilt = await openMirror({ dir, logger: { ...silentLogger, warn } });
    expect((await rebuilt.query("count")).result).toBe(2);
    expect(warn).toHaveBeenCalledTimes(rebuilds);
    await rebuilt.close();
  }
  damage();
  await expect(openMirror({ dir })).rejects.toMatchObject(naming("DATA_CORRUPT"));
});

test("a running mirror that reads a damaged page rebuilds its state, and never goes back", async () => {
  await site.createCluster({ parameters: { checkpointInterval: 8, logWindow: 16, orderedKeys: true } });
  const dir = site.path("mirror");
  const first = await openMirror({ dir });
  await first.submit(200);
  while (first.seq < 10) await first.submit(0);
  await first.close();
  const seen: number[] = [];
  const onReset = vi.fn(({ seq }: { seq: number }) => void seen.push(seq));
  const mirror = await openMirror({ dir, onReset, onBlock: ({ seq }) => void seen.push(seq) });
  for (const file of readdirSync(dir)
    .filter((name) => name.endsWith(".pages"))
    .map((name) => join(dir, name)))
    writeFileSync(file, Buffer.alloc(statSync(file).size));
  await expect(mirror.query("rows")).rejects.toMatchObject({ code: "UNAVAILABLE" });
  expect((await mirror.query("rows", { consistency: "local" })).result).toHaveLength(200);
  await expectFresh(mirror, await openClient());
  expect(onReset).toHaveBeenCalledOnce();
  expect(seen).toEqual(seen.toSorted((a, b) => a - b));
});

test("client.blocks gives the decoded operations of a range of blocks, and waits for new ones", async () => {
  await site.createCluster();
  const client = await openClient();
  await client.submit(1);
  const { seq } = await client.submit(2);
  const waiting = collect(client.blocks({ from: seq, to: seq + 1 }));
  await client.query("count");
  expect(await waiting).toMatchObject([
    {
      seq,
      operations: [{ kind: "apply", client: client.id, operation: 2, result: { status: "ok", value: 2 } }],
      events: [{ count: 2 }],
    },
    { seq: seq + 1, operations: [{ kind: "query", operation: "count" }], events: [] },
  ]);

  await expect(collect(client.blocks({ to: NaN }))).rejects.toThrow(/to must be a number/);
  const endless = collect(client.blocks()).catch((error: unknown) => error);
  await client.close();
  expect(await endless).toMatchObject({ code: "CLOSED" });
});

test("async listeners take effect in order, and a block whose listener has failed comes again", async () => {
  await site.createCluster({ replicas: 1, parameters: SHORT_LOG });
  const writer = await openClient();
  for (let i = 0; i < 6; i++) await writer.submit(0);
  const seen: number[] = [];
  const failure = new Error("the database is down");
  const failingAt = (failing: number) => ({
    dir: site.path("mirror"),
    async onBlock({ seq }: DecodedBlock) {
      if (seq % 2 === 1) await writer.call(0, "head");
      if (seq === failing) throw failure;
      seen.push(seq);
    },
  });
  await expect(openMirror(failingAt(5)).then(async ({ stopped }) => Promise.reject(await stopped))).rejects.toBe(
    failure,
  );
  expect(seen.splice(0)).toEqual(slots(1, 4));
  await (await openMirror(failingAt(0))).close();
  expect(seen.slice(-2)).toEqual([5, 6]);
});

test("an async listener may wait for the start, a query, a submission and the end of its own mirror", async () => {
  await site.createCluster({ replicas: 1 });
  await (await openClient()).submit(0);
  const seen: unknown[] = [];
  const starting: Promise<Mirror> = openMirror({
    dir: site.path("mirror"),
    async onBlock({ seq }) {
      const mirror = await starting;
      if (seq < 4) await mirror.submit(0);
      seen.push([seq, (await mirror.query("count")).result].join());
      if (seq === 4) seen.push(await mirror.close().then(() => "closed"));
    },
  });
  await until(() => seen.includes("closed"));
  await openMirror({ dir: site.path("mirror"), onBlock: ({ seq }) => seen.push(seq) });
  expect(seen).toEqual(["1,2", "2,3", "3,4", "4,4", "closed"]);
});

test("a mirror that runs ahead of a listener saves none of the blocks that it has not finished", async () => {
  await site.createCluster({ replicas: 1, parameters: SHORT_LOG });
  const seen: number[] = [];
  const mirror = await openMirror({ dir: site.path("mirror") });
  mirror.onBlock(async () => {
    for (let i = 0; i < 3; i++) await mirror.submit(0);
    throw new RangeError();
  });
  mirror.onBlock(({ seq }) => seen.push(seq - mirror.seq));
  await (await openClient()).submit(0);
  expect(await mirror.stopped).toBeInstanceOf(RangeError);
  expect(seen.splice(0)).toEqual([0, 0, 0, 0]);
  await openMirror({ dir: site.path("mirror"), onBlock: ({ seq }) => seen.push(seq) });
  expect(seen).toEqual(slots(1, 4));
});

test("many slow calls of a listener do not add up to a timeout, and it still gets every block in order", async () => {
  await site.createCluster({ replicas: 1 });
  const seen: number[] = [];
  // No single call takes a second, but all of them together take longer than a query may wait.
  let callMs = 800;
  const mirror = await openMirror({ onBlock: ({ seq }) => delay(callMs).then(() => seen.push(seq)) });
  for (let i = 0; i < 100; i++) await mirror.client.submit(0);
  expect((await mirror.query("count")).result).toBe(100);
  expect(seen.length).toBeLessThan(100);
  callMs = 0;
  await until(() => seen.length >= mirror.seq);
  expect(seen).toEqual(slots(1, mirror.seq));
});

test("an unfinished listener does not use up the short time limit of a query", async () => {
  await site.createCluster({ replicas: 1 });
  const mirror = await openMirror();
  const answer = new Promise((resolve) => {
    const called = new Promise((onCall) =>
      mirror.onBlock(() => {
        onCall(undefined);
        return answer;
      }),
    );
    resolve(called.then(() => mirror.query("count", { consistency: "local", timeoutMs: 400 })));
  });
  await mirror.client.submit(0);
  expect(await answer).toMatchObject({ result: 1 });
});

test("a reset whose listener has failed comes again", async () => {
  await site.createCluster({ replicas: 1, parameters: SHORT_LOG }, { keepBlocks: { blocks: 4, archive: "none" } });
  await site.submit("old", 45, 0);
  await prunedPast(1);
  const dir = site.path("mirror");
  await expect(openMirror({ dir, onReset: () => Promise.reject(new RangeError()) })).rejects.toThrow(RangeError);
  const resets: number[] = [];
  await openMirror({ dir, onReset: ({ seq }) => resets.push(seq) });
  expect(resets).toHaveLength(1);
});
