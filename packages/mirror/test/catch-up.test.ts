/** Fetches the state of a real replica through a donor that fails while the next pages are on their way. */
import { clusterIdOf, connect, systemTimers, type AppClient } from "@narses/client";
import { defineStateMachine, NarsesError } from "@narses/core";
import { generateSeed, hasher, signingKeyFromSeed } from "@narses/crypto";
import { createCluster, startReplica, type RunningReplica } from "@narses/host";
import { createClientTransport } from "@narses/network";
import { silentLogger } from "@narses/runtime";
import { memoryStateStore, type AuthenticatedState } from "@narses/storage";
import { afterAll, beforeAll, expect, test } from "vitest";
import { suiteDirectory } from "../../../test/support/directories.ts";
import { reservePorts } from "../../../test/support/ports.ts";
import { eventually } from "../../../test/support/wait.ts";
import { catchUpFrom } from "../src/follow/catch-up.ts";

const app = defineStateMachine<unknown, null>({
  apply(operation, { store }) {
    for (let i = 0; i < 300; i++) store.put(`${Number(operation)}/${i}`, Uint8Array.of(1));
    return null;
  },
});

const directory = suiteDirectory();
let replica: RunningReplica;
let client: AppClient;

beforeAll(async () => {
  const [port = 0] = await reservePorts(1);
  const { cluster, homes } = await createCluster(directory, {
    replicas: 1,
    port,
    parameters: { checkpointInterval: 16, logWindow: 32 },
  });
  replica = await startReplica({ home: homes[0] as string, app, logger: silentLogger });
  const transport = createClientTransport({ cluster, clusterId: clusterIdOf(cluster) });
  client = await connect({ cluster, key: signingKeyFromSeed(generateSeed()), transport });
  for (let operation = 1; operation <= 16; operation++) await client.submit(operation);
  await eventually(async () => expect(await client.call(0, "snapshot", { part: "head" })).toMatchObject({ seq: 16 }));
});

afterAll(async () => {
  await client.close();
  await replica.stop();
});

type Answer = "honest" | "forged" | "lost";

/** The donor treats the requests for pages as `answers` says, and is honest after that. */
function catchUp(state: AuthenticatedState, answers: readonly Answer[]) {
  const asked: number[][] = [];
  const call: AppClient["call"] = async (donor, method, question) => {
    const { buckets } = question as { buckets?: number[] };
    const kind = buckets && answers[asked.push(buckets) - 1];
    if (kind === "lost") throw new NarsesError("UNAVAILABLE", "the donor is gone");
    const answer = await client.call(donor, method, question);
    return kind === "forged" ? { pages: (answer as { pages: Uint8Array[] }).pages.toReversed() } : answer;
  };
  const ignore = () => undefined;
  const options = { client: { call, epochs: client.epochs }, state, after: 0, onPages: ignore, onSwitch: ignore };
  const installed = catchUpFrom([0], { ...options, timers: systemTimers, onFailure: ignore });
  return { asked, header: installed.then(({ header }) => header) };
}

test.each([
  { answers: ["honest", "lost"], error: "the donor is gone" },
  { answers: ["honest", "forged"], error: "it sent a wrong page" },
] as const)(
  "after the answers $answers, the next donor continues from the verified pages",
  async ({ answers, error }) => {
    const state = await memoryStateStore({ hasher });
    const before = state.root();
    const first = catchUp(state, answers);
    await expect(first.header).rejects.toThrow(error);
    expect(first.asked.length).toBeGreaterThanOrEqual(answers.length);
    expect(state.root()).toBe(before);

    const second = catchUp(state, []);
    const { stateRoot } = await second.header;
    expect(state.root()).toBe(stateRoot);
    expect(second.asked[0]).toEqual(first.asked[1]);
  },
);
