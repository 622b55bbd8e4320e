/** A new mirror does not replay a short chain of full blocks to its end, unless a listener relies on every block. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { LogSite } from "../../cli/test/gateway-site.ts";
import { connect, defineStateMachine, follow, type Application } from "../src/index.ts";

const [BLOCKS, KEYS] = [120, 1_000];
const app = defineStateMachine<number, null, number, unknown>({
  apply(block, { store }) {
    for (let i = 0; i < KEYS; i++) store.put(`${block}/${i}`, block);
    return null;
  },
  query: (block, { store }) => store.get(`${block}/${KEYS - 1}`),
}) as Application;
const site = new LogSite();
const options = { cluster: site.path("log/cluster.json"), app };

beforeAll(async () => {
  site.app = app;
  await site.createCluster({ replicas: 1 });
  await using client = await connect(options);
  for (let block = 1; block <= BLOCKS; block++) await client.submit(block, { timeoutMs: 120_000 });
});
afterAll(() => site.close());

test.each([true, false])("with an onReset listener: %s", async (maySkip) => {
  let [blocks, resets] = [0, 0];
  const listeners = { onBlock: () => void blocks++, ...(maySkip && { onReset: () => void resets++ }) };
  await using mirror = await follow({ ...options, ...listeners });
  expect((await mirror.query(BLOCKS, { consistency: "local" })).result).toBe(BLOCKS);
  expect([resets, blocks < BLOCKS - 10]).toEqual(maySkip ? [1, true] : [0, false]);
});
