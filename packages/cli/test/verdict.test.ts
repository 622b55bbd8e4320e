/** Tests the verdict of `status` on replicas that all answer. `scrape.long.test.ts` does so with a real cluster. */
import { DEFAULT_PARAMETERS, type ClusterConfig, type EngineName } from "@narses/core";
import { expect, test } from "vitest";
import { testCluster } from "../../execution/test/support/cluster.ts";
import { healthOf } from "../../admin/src/cluster/health.ts";
import type { ReplicaState } from "../../admin/src/cluster/replica-report.ts";
import { verdictOf, type Verdict } from "../src/cluster/verdict.ts";

const WORKING: ReplicaState = {
  view: 0,
  active: true,
  primary: 0,
  seq: 1_000,
  stableSeq: 0,
  stateRoot: "",
  block: "",
  uptimeMs: 1,
  halted: undefined,
  silence: undefined,
  transfer: undefined,
  lastTransfer: undefined,
  prunedSeq: undefined,
  appVersion: 1,
  features: [],
  release: "0.8.0",
  voters: [0, 1, 2, 3],
};

const reportsOf = (states: readonly Partial<ReplicaState>[]) =>
  states.map((state, replica) => ({ replica, status: { ...WORKING, ...state }, problem: undefined }));

function verdict(states: readonly Partial<ReplicaState>[], engine?: EngineName): Promise<Verdict> {
  const cluster: ClusterConfig = {
    ...testCluster(4).cluster,
    ...(engine !== undefined && { engine, f: 0 }),
    parameters: DEFAULT_PARAMETERS,
  };
  return verdictOf(reportsOf(states), cluster, { name: "narses", operation: "operation", directory: "." });
}

const containing = (healthy: boolean, text: string): Verdict => ({
  healthy,
  text: expect.stringContaining(text) as string,
});

test.each([
  ["frozen", { frozen: true }],
  ["halted", { halted: "its state has diverged" }],
  ["refusing proposals for its clock", { voters: [0, 1] }],
])("a replica that is %s does not count as a voter", async (_, state) => {
  expect(await verdict([{}, {}, {}, state])).toEqual(containing(true, "all replicas answer, 3 of 4 vote"));
  expect(await verdict([{}, {}, state, state])).toEqual(containing(false, "2 of 4 replicas vote, 3 are needed"));
});

test("replicas that all vote are not healthy if their blocks differ, although their states are equal", async () => {
  const states = [{}, {}, { block: "another" }, { block: "another" }];
  expect(await verdict(states)).toMatchObject({ healthy: false });
  const health = healthOf(reportsOf(states), testCluster(4).cluster);
  expect(health).toMatchObject({ healthy: false, ordering: true, divergedAt: WORKING.seq });
});

test("a rotation does not change the verdict, but another view change does", async () => {
  const changing = { view: 1, primary: 1, active: false };
  const rotating = { ...changing, rotated: true };
  expect(await verdict([{}, rotating, rotating, rotating])).toEqual(await verdict([{}, {}, {}, {}]));
  expect(await verdict([{}, changing, changing, changing])).toMatchObject({ healthy: false });
});

test("damage that is not repaired shows in the verdict", async () => {
  const damage = { what: "block 5", repaired: false };
  expect(await verdict([{}, {}, { damage }, {}])).toEqual(containing(true, "replica 2 has damage on its disk"));
});

test("replicas that reach the operator but not each other order nothing", async () => {
  const [left, right] = [{ voters: [0, 1] }, { voters: [2, 3] }];
  expect(await verdict([left, left, right, right])).toEqual(containing(false, "too few of them hear each other"));
});

test("followers need to hear only their leader", async () => {
  const followers = [1, 2, 3].map((id) => ({ voters: [0, id] }));
  expect(await verdict([{}, ...followers], "raft")).toEqual(containing(true, "have the same state root"));
});

test("a cluster in which requests wait for long is not healthy", async () => {
  const stalled = { pendingOldestMs: 60_000 };
  expect(await verdict([stalled, stalled, stalled, {}])).toEqual(containing(false, "waiting for too long"));
  expect(await verdict([stalled, {}, {}, {}], "raft")).toEqual(containing(false, "waiting for too long"));
  expect(await verdict([stalled, {}, {}, {}])).toMatchObject({ healthy: true });
});

test("a long lag is not called a few blocks", async () => {
  expect(await verdict([{}, {}, {}, { seq: 998 }])).toEqual(containing(true, "a few blocks behind"));
  expect(await verdict([{}, {}, {}, { seq: 100 }])).toEqual(containing(true, "the slowest is 900 blocks behind"));
});

test("an agreed time that is ahead of most clocks is reported, but one slow clock is not mistaken for it", async () => {
  const ahead = { timeAheadMs: 86_400_000 };
  expect(await verdict([ahead, ahead, ahead, {}])).toEqual(containing(true, "ahead of the clocks of 3 replicas"));
  expect(await verdict([ahead, {}, {}, {}])).toEqual(containing(true, "same state root"));
});
