/** Tests the decisions of the chart's guard. It is plain JavaScript, because a pod runs it from a ConfigMap. */
import { expect, test } from "vitest";

const { Decider } = await import(new URL("../deploy/chart/guard/decide.mjs", import.meta.url).href);
const TURN_MS = 15_000;
const ALL = [0, 1, 2, 3];

/** Returns an outdated pod. `claims` are the slots that its peers say they have executed. */
function pod(
  id: number,
  { state = "ready", voters = ALL, n = 4, seq = 9, claims = [9, 9, 9, 9], engine = "pbft" } = {},
) {
  const peers = claims.map((executedSeq, replica) => ({ replica, executedSeq }));
  const status = { replica: id, n, quorum: 3, voters, peers, head: { seq }, engine: { name: engine, primary: 0 } };
  return { name: `bank-${id}`, id, state, isOutdated: true, status };
}

/** Returns whether evictions are allowed, and the id of the pod to replace, once nothing has changed for long. */
function settled(...pods: readonly object[]): readonly [boolean, number | undefined] {
  const decider = new Decider(TURN_MS);
  decider.decide(pods, 0);
  const { hold, replace } = decider.decide(pods, 10 * TURN_MS);
  return [hold === undefined, replace?.id];
}

const WAITS = [false, undefined];

test("a ready pod goes only if a quorum of voters stays", () => {
  expect(settled(pod(1), pod(2))).toEqual([true, 2]);
  expect(settled(pod(1, { voters: [0, 1, 2] }))).toEqual(WAITS);
  expect(settled(pod(1), pod(2, { state: "leaving" }))).toEqual(WAITS);
  expect(settled(pod(1), { ...pod(2), status: undefined })).toEqual(WAITS);
});

test("a peer that is far behind does not count, unless the observer cannot know its progress", () => {
  const claims = [9, 9, 9, 2];
  expect(settled(pod(1, { claims }))).toEqual(WAITS);
  expect(settled(pod(0, { claims, engine: "raft" }))).toEqual(WAITS);
  expect(settled(pod(1, { claims, engine: "raft" }))).toEqual([true, 1]);
});

test("an unready pod goes first, but not while the quorum needs its vote", () => {
  expect(settled(pod(0, { state: "unready" }), pod(1))).toEqual([true, 0]);
  expect(settled(pod(0, { state: "unready" }), pod(1, { voters: [0, 1, 2] }))).toEqual(WAITS);
  expect(settled(...ALL.map((id) => pod(id, { state: "unready" })))).toEqual(WAITS);
  expect(settled({ ...pod(0, { state: "unready" }), isOutdated: false }, pod(1))).toEqual([true, undefined]);
});

test("a pod that casts no vote is replaced even without a quorum", () => {
  expect(settled(pod(0, { state: "idle" }), pod(1, { state: "unready", voters: [1] }))).toEqual([false, 0]);
});

test("a retired pod is no replica to spare", () => {
  const retired = { ...pod(3, { state: "idle" }), isOutdated: false };
  expect(settled(pod(2, { n: 3, voters: [0, 1, 2] }), retired)).toEqual(WAITS);
});

test("one lying replica cannot hide a missing replica, or make the others look slow", () => {
  expect(settled(pod(0), pod(1, { voters: [0, 1, 2] }))).toEqual(WAITS);
  expect(settled(pod(1, { claims: [1e15, 9, 9, 9] }))).toEqual([true, 1]);
});

test("waiting parties take turns when a replica returns", () => {
  const firstAction = (id: number): number | undefined => {
    const decider = new Decider(TURN_MS);
    const seconds = Array.from({ length: 200 }, (_, second) => second);
    return seconds.find((at) => decider.decide([pod(id, { voters: at < 100 ? [0, 1, 2] : ALL })], 1_000 * at).replace);
  };
  expect([0, 1, 2].map(firstAction)).toEqual([115, 130, 145]);
});
