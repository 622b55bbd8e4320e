/** The budget of work and failed timers, as a program meets them in a new cluster. */
import { join } from "node:path";
import { freePorts } from "@narses/cli";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { recordingLogger } from "../../runtime/test/support/fakes.ts";
import { createOldCluster } from "../../../test/support/old-cluster.ts";
import { AppRejection, connect, createCluster, defineStateMachine, startReplica } from "../src/index.ts";
import { createTestBench } from "../src/testing.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const app = defineStateMachine({
  apply(units: number, { store, charge, schedule, timer }) {
    if (timer !== undefined) throw new AppRejection("BROKEN", "this entry is bad");
    if (units === 0) schedule("expiry", 0, 1);
    const count = Number(store.get("count") ?? 0) + 1;
    store.put("count", count);
    charge?.(units);
    return count;
  },
  query(units: number, { charge }) {
    try {
      charge?.(units);
    } catch {
      return "caught";
    }
    return "answered";
  },
});

const directory = suiteDirectory();
const logger = recordingLogger();
const warn = vi.spyOn(logger, "warn");
let replica: Awaited<ReturnType<typeof startReplica>>;
let cluster: string;

beforeAll(async () => {
  const made = await createCluster(join(directory, "new"), {
    replicas: 1,
    port: await freePorts(1),
    parameters: { fastReads: true },
  });
  cluster = made.clusterPath;
  replica = await startReplica({ home: made.homes[0] ?? "", app, logger });
});
afterAll(async () => {
  await replica.stop();
});

test("expensive operations that are submitted together execute once each, in order, in several blocks", async () => {
  await using client = await connect({ cluster, app, order: "fifo" });
  const { result: before } = await client.submit(1);
  const done = await Promise.all(Array.from({ length: 600 }, (_, i) => client.submit(i % 100 === 0 ? 200_000 : 1)));
  expect(done.map(({ result }) => result - before)).toEqual(done.map((_, i) => i + 1));
  expect(new Set(done.map(({ seq }) => seq)).size).toBeGreaterThanOrEqual(6);
});

test("operations, ordered questions and fast reads are refused past the budget, and the refusal names it", async () => {
  await using client = await connect({ cluster, app });
  const refusal = /WORK_EXCEEDED.*250000.*workMax.*split/;
  await expect(client.submit(250_001)).rejects.toThrow(refusal);
  await expect(client.query(250_001)).rejects.toThrow(refusal);
  await expect(client.query(250_001, { consistency: "fast" })).rejects.toThrow(refusal);
});

test("a failed timer shows in the log and in the status", async () => {
  await using client = await connect({ cluster, app });
  await client.submit(0);
  await client.submit(1);
  const text = expect.stringMatching(/"expiry".*BROKEN/);
  expect(replica.status()).toMatchObject({ notices: [{ kind: "warning", text }], counters: { timersFailed: 1 } });
  expect(warn).toHaveBeenCalledWith(expect.anything(), text);
});

test("the options that made a cluster without a budget still match it", async () => {
  const old = join(directory, "old");
  await createOldCluster(old, { parameters: { workMax: 0 } });
  expect((await createCluster(old)).cluster.parameters.workMax).toBeUndefined();
  await expect(createCluster(old, { parameters: { workMax: 50_000 } })).rejects.toThrow(/workMax is 0/);
});

test("the test bench reports the work, and refuses what a new cluster refuses", async () => {
  const counting = await createTestBench(app, { workMax: 0 });
  counting.apply(1_000_000);
  expect(counting.work).toBe(1_000_048);
  const usual = await createTestBench(app);
  expect(() => usual.apply(1_000_000)).toThrow(/workMax/);
});

test("a schema is not asked to describe 100,000 invalid entries", async () => {
  const validate = vi.fn((value: unknown) => ({ value }));
  const operation = { "~standard": { version: 1, vendor: "test", validate } } as const;
  const { apply } = defineStateMachine({ operation, apply: () => null });
  const bench = await createTestBench({ apply }, { workMax: 250_000, guard: false });
  expect(() => bench.apply(Array.from({ length: 100_000 }, () => ({})))).toThrow(/workMax/);
  expect(validate).not.toHaveBeenCalled();
});
