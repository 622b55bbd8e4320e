/** Fetches and verifies the chain of a real replica that runs in this process. */
import { clusterIdOf, connect, type Client } from "@narses/client";
import { defineStateMachine, NarsesError, type ClusterConfig, type StateMachine } from "@narses/core";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { createClientTransport } from "@narses/network";
import { createCluster, startReplica, type RunningReplica } from "@narses/host";
import { silentLogger } from "@narses/runtime";
import { afterAll, beforeAll, expect, test } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { fetchBlocks, fetchHead, isBlockUnavailable, verifyChain } from "../src/index.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const multiplier = (factor: number): StateMachine =>
  defineStateMachine<unknown, number>({ apply: (operation) => factor * Number(operation) });

const directory = suiteDirectory();
let cluster: ClusterConfig;
let replica: RunningReplica;
let client: Client;
let last: number;

beforeAll(async () => {
  const [port = 0] = await reservePorts(1);
  const created = await createCluster(directory, { replicas: 1, port });
  cluster = created.cluster;
  replica = await startReplica({ home: created.homes[0] as string, app: multiplier(2), logger: silentLogger });
  const transport = createClientTransport({ cluster, clusterId: clusterIdOf(cluster) });
  client = await connect({ cluster, key: signingKeyFromSeed(generateSeed()), transport });
  for (let operation = 1; operation <= 12; operation++) await client.submit(operation);
  last = (await fetchHead(client, 0)).seq;
});

afterAll(async () => {
  await client.close();
  await replica.stop();
});

const chain = (from: Client = client): AsyncIterable<Uint8Array> => fetchBlocks(from, { replica: 0, first: 0, last });

test("a fetched chain verifies and leads to the replica's head", async () => {
  const report = await verifyChain(chain(), cluster, multiplier(2));
  expect(report).toMatchObject({ blocks: last + 1, operations: 12 });
  expect(report.head.hash).toBe((await fetchHead(client, 0)).block);
});

test("a replay under other rules fails at the first block with another result", async () => {
  await expect(verifyChain(chain(), cluster, multiplier(3))).rejects.toMatchObject({
    code: "RECEIPT_INVALID",
    data: { check: "execution", seq: 1, field: "resultRoot" },
  });
});

test.each([
  ["BLOCKS_MISSING", {}],
  ["BLOCKS_PRUNED", { prunedSeq: 4 }],
])("a replica that lacks a block is reported as %s", async (code, details) => {
  const answer = { code: "BLOCKS_MISSING", message: "it is not here", ...details };
  const lacking = { call: () => Promise.reject(new NarsesError("CALL_FAILED", "refused", { answer })) };
  const error = await verifyChain(chain(lacking as unknown as Client), cluster, undefined).catch((e: unknown) => e);
  expect(error).toMatchObject({ code, data: { replica: 0, seq: 0 } });
  expect(isBlockUnavailable(error)).toBe(true);
});
