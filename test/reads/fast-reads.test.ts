/**
 * Tests fast reads end to end, with a client and four replicas on an in-memory network. Codecs, keys and stores are
 * real.
 */
import { connect, type Client } from "@narses/client";
import { defineStateMachine } from "@narses/core";
import { afterEach, describe, expect, it } from "vitest";
import { InProcess } from "../../packages/runtime/test/support/cluster-in-process.ts";
import { clientKey, testCluster } from "../../packages/execution/test/support/cluster.ts";

let cluster: InProcess | undefined;
let client: Client | undefined;

async function start(fastReads: boolean): Promise<{ readonly cluster: InProcess; readonly client: Client }> {
  const tools = testCluster(4, { parameters: { fastReads } });
  cluster = new InProcess(tools);
  await cluster.startAll();
  client = await connect({
    cluster: tools.cluster,
    key: clientKey("reader"),
    transport: cluster.network.client(),
    timeouts: { fastReadMs: 60_000 },
  });
  return { cluster, client };
}

afterEach(async () => {
  await client?.close();
  await cluster?.stop();
});

describe("fast reads", () => {
  it("see every acknowledged write, are not ordered, and report their slot", async () => {
    const { client } = await start(true);
    for (let i = 1; i <= 10; i++) {
      const { seq } = await client.submit({ add: 1 });
      const answer = await client.query("total", { consistency: "fast" });
      // A quorum of replicas had executed the write before the client accepted its result.
      expect(answer).toMatchObject({ result: i, consistency: "fast", seq });
    }
    expect(await client.query("total")).toMatchObject({ result: 10, seq: 11, consistency: "ordered" });
  });

  it("are ordered if the answer depends on the caller, even if the state machine catches the refusal", async () => {
    const tools = testCluster(4, { parameters: { fastReads: true } });
    const app = defineStateMachine({
      apply: () => null,
      query(_question, { caller }) {
        try {
          return caller().client;
        } catch {
          return "nobody";
        }
      },
    });
    cluster = new InProcess(tools, app);
    await cluster.startAll();
    client = await connect({ cluster: tools.cluster, key: clientKey("reader"), transport: cluster.network.client() });
    const answer = await client.query(null, { consistency: "fast" });
    expect(answer).toMatchObject({ result: client.id, consistency: "ordered" });
  });

  it("keep working with f replicas down", async () => {
    const { cluster, client } = await start(true);
    await client.submit({ add: 5 });
    await cluster.crash(3, "kill");
    expect(await client.query("total", { consistency: "fast" })).toMatchObject({ result: 5, consistency: "fast" });
    await client.submit({ add: 1 });
    expect(await client.query("total", { consistency: "fast" })).toMatchObject({ result: 6, consistency: "fast" });
  });

  it("fall back to ordered reads in a cluster without fast reads", async () => {
    const { client } = await start(false);
    await client.submit({ add: 5 });
    expect(await client.query("total", { consistency: "fast" })).toMatchObject({
      result: 5,
      seq: 2,
      consistency: "ordered",
    });
  });
});
