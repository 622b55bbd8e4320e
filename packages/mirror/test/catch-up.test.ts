/** Fetches the state of real replicas, through donors that fail while the next pages are on their way. */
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
let replicas: RunningReplica[];
let client: AppClient;

beforeAll(async () => {
  const [port = 0] = await reservePorts(4);
  const { cluster, homes } = await createCluster(directory, {
    replicas: 4,
    port,
    parameters: { checkpointInterval: 16, logWindow: 32 },
  });
  replicas = await Promise.all(homes.map((home) => startReplica({ home, app, logger: silentLogger })));
  const transport = createClientTransport({ cluster, clusterId: clusterIdOf(cluster) });
  client = await connect({ cluster, key: signingKeyFromSeed(generateSeed()), transport });
  for (let operation = 1; operation <= 16; operation++) await client.submit(operation);
  await eventually(() =>
    expect(replicas.map((replica) => replica.status().engine.stableSeq)).toEqual([16, 16, 16, 16]),
  );
});

afterAll(async () => {
  await client.close();
  await Promise.all(replicas.map((replica) => replica.stop()));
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

test.each([undefined, 0, 1])("two donors work on different pages at once, and forger %s is dropped", async (forger) => {
  const state = await memoryStateStore({ hasher });
  const firstAsked = new Map<number, readonly number[]>();
  const bothAsked = Promise.withResolvers<void>();
  const call: AppClient["call"] = async (donor, method, question) => {
    const { buckets } = question as { buckets?: number[] };
    if (buckets === undefined) return client.call(donor, method, question);
    firstAsked.getOrInsert(donor, buckets);
    if (firstAsked.size === 2) bothAsked.resolve();
    await bothAsked.promise;
    const { pages } = (await client.call(donor, method, question)) as { pages: Uint8Array[] };
    return { pages: donor === forger ? pages.toReversed() : pages };
  };
  const dropped: number[] = [];
  const ignore = () => undefined;
  const { header } = await catchUpFrom([0, 1], {
    client: { call, epochs: client.epochs },
    state,
    after: 0,
    // No time passes, so no request is late and repeated.
    timers: { now: () => 0, set: ignore, clear: ignore },
    onPages: ignore,
    onSwitch: ignore,
    onFailure: (donor) => dropped.push(donor),
  });
  expect(new Set(firstAsked.get(0)).isDisjointFrom(new Set(firstAsked.get(1)))).toBe(true);
  expect(state.root()).toBe(header.stateRoot);
  expect(dropped).toEqual(forger === undefined ? [] : [forger]);
});
