/** Tests the checks before a reconfiguration: every replica's program supports it, and a quorum keeps voting. */
import { DEFAULT_PARAMETERS, epoch, faultsTolerated, replicaId, seqNum, view, type ClusterConfig } from "@narses/core";
import { expect, test } from "vitest";
import { checkQuorum, quorumText, requireQuorum } from "../src/change/quorum-check.ts";
import { refuseSilencing, silencingWarnings } from "../src/change/shared-views.ts";
import { refuseMissingFeatures, refuseOldPrograms } from "../src/cluster/old-programs.ts";
import type { ReplicaReport, ReplicaState } from "../src/cluster/replica-report.ts";

const status: ReplicaState = {
  view: 0,
  active: true,
  primary: 0,
  seq: 1,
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
  voters: undefined,
};
/** Builds reports in order of replica id. Undefined stands for a replica that does not answer. */
const reports = (...states: readonly (Partial<ReplicaState> | undefined)[]): readonly ReplicaReport[] =>
  states.map((one, replica) => ({
    replica,
    status: one && { ...status, ...one },
    problem: one === undefined ? "no answer" : undefined,
  }));
const OLD = { appVersion: undefined };

/** Builds a cluster with one replica for each of the given keys. */
const clusterOf = (...keys: readonly string[]): ClusterConfig => ({
  version: 1,
  name: "n",
  epoch: epoch(0),
  f: faultsTolerated(keys.length),
  signatureSuite: "ed25519-strict",
  clients: "open",
  clientKeys: [],
  genesis: null,
  parameters: DEFAULT_PARAMETERS,
  replicas: keys.map((publicKey, id) => ({ id: replicaId(id), publicKey, networkKey: publicKey, addresses: [] })),
});
const four = clusterOf("a", "b", "c", "d");

test("replicas of release 0.1 are named, and a replica that does not answer blocks nothing", () => {
  expect(() => refuseOldPrograms(reports(OLD, {}, OLD, {}))).toThrow("replicas 0, 2 still run release 0.1");
  expect(() => refuseOldPrograms(reports({}, {}, {}, OLD))).toThrow("replica 3 still runs release 0.1");
  expect(refuseOldPrograms(reports({}, undefined, {}, {}))).toBeUndefined();
});

test("a plan is refused if it would silence a replica of release 0.6 that stays", () => {
  const NEW = { features: ["shared-views"] };
  const silenced = (states: readonly Partial<ReplicaState>[], { firstView = 0, cluster = four, next = four } = {}) => {
    const start = { seq: seqNum(0), root: undefined, firstView: view(firstView) };
    try {
      refuseSilencing(reports(...states), { cluster, start }, next);
      return [];
    } catch (error) {
      return (error as { data: { replicas: number[] } }).data.replicas;
    }
  };
  const mixed = (at: number) => [{ ...NEW, view: at }, { ...NEW, view: at }, { view: at }, { view: 0 }];
  expect([1_000_000, 2 ** 20 - 10, 3_000_000].map((at) => silenced(mixed(at)))).toEqual([[], [2, 3], [2, 3]]);
  expect(silenced(mixed(2 ** 20 + 5), { firstView: 2 ** 20 })).toEqual([]);
  expect(silenced(mixed(3_000_000), { next: clusterOf("a", "b", "e", "d") })).toEqual([3]);
  expect(silenced(mixed(2 ** 32 - 2 ** 20), { firstView: 2 ** 32 - 2 ** 20 })).toEqual([2, 3]);
  // Each term of Raft is four views here, and uses two of the epoch's.
  const cluster = { ...four, engine: "raft" } as const;
  expect([2 ** 20, 2 ** 21].map((at) => silenced(mixed(at), { cluster }))).toEqual([[], [2, 3]]);
  // One liar cannot block a plan by claiming a high view.
  expect(silenced([{ ...NEW, view: 2 ** 30 }, {}, {}, {}])).toEqual([]);
});

test("a replica of release 0.6 gets a warning if a plan may have silenced it, or if the next one would", () => {
  const NEW = { features: ["shared-views"] };
  const LOST = { silence: { cause: "amnesia", reason: "" } };
  const warnings = (seq: number, ...states: readonly Partial<ReplicaState>[]) =>
    silencingWarnings(reports(...states), {
      cluster: four,
      start: { seq: seqNum(seq), root: undefined, firstView: view(0) },
    });
  expect(warnings(8, LOST, { ...NEW, ...LOST }, {}, LOST)).toEqual([
    expect.stringMatching(/^replicas 0, 3 run release 0.6 or earlier, which can take its votes for lost/),
  ]);
  expect(warnings(0, LOST, {}, {}, {})).toEqual([]);
  const old = { view: 3_000_000 };
  expect(warnings(0, { ...NEW, ...old }, old, { ...NEW, ...old }, NEW)).toEqual([
    expect.stringMatching(/^replica 1 runs .* before anybody applies a plan/),
  ]);
});

test("a change is refused while a replica that answers lacks a feature that the change needs", () => {
  const needed = [{ name: "b", description: "the setting b" }];
  const mixed = reports({ features: ["a", "b"] }, { features: ["a"] }, {}, undefined);
  const message = "replicas 1, 2 run a program that does not support the setting b";
  expect(() => refuseMissingFeatures(mixed, needed)).toThrow(message);
  expect(() => refuseMissingFeatures(mixed, needed)).toThrow(expect.objectContaining({ code: "PROGRAM_OLD" }));
  expect(() => refuseMissingFeatures(mixed, [])).not.toThrow();
  expect(() => refuseMissingFeatures(reports({ features: ["b"] }, undefined), needed)).not.toThrow();
});

test("four replicas with one down cannot grow, but can replace the one that is down", () => {
  const now = reports({}, {}, {}, undefined);
  const growing = checkQuorum(now, four, clusterOf("a", "b", "c", "d", "new"));
  expect(quorumText(growing)).toContain("replicas 0, 1, 2 vote; not voting: 3");
  expect(() => requireQuorum(growing)).toThrow(
    "4 of the replicas that stay must vote, but only 3 do; start replica 3 first",
  );
  expect(requireQuorum(checkQuorum(now, four, clusterOf("a", "b", "c", "new")))).toBeUndefined();
  expect(() => requireQuorum(checkQuorum(now, four, clusterOf("a", "b", "new", "d")))).toThrow(
    "3 of the replicas that stay must vote, but only 2 do",
  );
});

test("a replica that only its peers reach counts as a voter, but a silent or halted one does not", () => {
  const five = clusterOf("a", "b", "c", "d", "new");
  expect(requireQuorum(checkQuorum(reports({ voters: [0, 1, 2, 3] }, {}, {}, undefined), four, five))).toBeUndefined();
  for (const ill of [{ halted: "its state diverged" }, { silence: { cause: "amnesia", reason: "" } }]) {
    expect(checkQuorum(reports({}, {}, {}, ill), four, five)).toMatchObject({
      voting: [0, 1, 2],
      missing: [3],
      needed: 4,
    });
  }
});
