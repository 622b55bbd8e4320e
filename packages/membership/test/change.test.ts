/** Tests how a reconfiguration is signed, and which ones are refused although every old and new replica has signed. */
import {
  DEFAULT_PARAMETERS,
  epoch,
  withParameters,
  type ClusterConfig,
  type Parameters,
  type ReplicaInfo,
} from "@narses/core";
import { expect, test } from "vitest";
import { clusterOf, keyOf, member, members, names } from "../../execution/test/support/members.ts";
import {
  changeTo,
  clusterIdOf,
  configDigestOf,
  judgeChange,
  signChange,
  withPredecessor,
  type ClusterChange,
} from "../src/index.ts";

const KEYS = [...names(4), "new"].map(keyOf);
const cluster: ClusterConfig = { ...clusterOf(4), appVersion: 2 };

const changeOf = (current: ClusterConfig, fields: Partial<ClusterConfig> = {}): ClusterChange =>
  changeTo({ ...current, epoch: epoch(1), ...fields });

const setting = (parameters: Partial<Parameters>): Partial<ClusterConfig> => ({
  parameters: withParameters(DEFAULT_PARAMETERS, { ...cluster.parameters, ...parameters }),
});

function verdict(current: ClusterConfig, change: ClusterChange): string {
  const clusterId = clusterIdOf(current);
  const signed = KEYS.reduce((partly, key) => signChange(clusterId, partly, key), change);
  const judged = judgeChange({ clusterId, current, isRetired: () => false }, signed);
  return judged.ok ? "accepted" : `${judged.code}: ${judged.message}`;
}

test("the next configuration must be written in its canonical form", () => {
  const change = changeOf(cluster);
  expect(verdict(cluster, change)).toBe("accepted");
  expect(verdict(cluster, { ...change, config: `${change.config} ` })).toMatch(/^CHANGE_INVALID/);
});

test("a change that names its predecessor follows no other configuration", () => {
  const change = withPredecessor(changeOf(cluster), configDigestOf(cluster));
  expect(verdict(cluster, change)).toBe("accepted");
  expect(verdict({ ...cluster, appVersion: 1 }, change)).toMatch(/^EPOCH_STALE/);
});

test.each<[string, Partial<ClusterConfig>, string]>([
  ["rename the cluster", { name: "another" }, "name"],
  ["exchange the engine", { engine: "raft", f: 0 }, "engine"],
  ["remove the key index", setting({ orderedKeys: false }), "parameters.orderedKeys"],
  ["resize the state tree", setting({ stateBits: 18 }), "parameters.stateBits"],
  ["return to older rules", { appVersion: 1 }, "appVersion"],
  [
    "shrink the session window",
    setting({ sessionWindow: cluster.parameters.sessionWindow - 1 }),
    "parameters.sessionWindow",
  ],
  [
    "give a new replica the network key of the one that it replaces",
    { replicas: [...members(3), { ...member(3, "new"), networkKey: member(3).networkKey }] },
    "replica 3 has a key of another place",
  ],
])("a change cannot %s", (_, fields, reason) => {
  expect(verdict(cluster, changeOf(cluster, fields))).toContain(`CHANGE_UNSAFE: ${reason}`);
});

test("a change may set the size at which pages split, and later ones must keep it", () => {
  const split = { ...cluster, ...setting({ pageSplitBytes: 8_192 }) };
  expect(verdict(cluster, changeOf(split))).toBe("accepted");
  expect(verdict(split, changeOf(split))).toBe("accepted");
  for (const pageSplitBytes of [0, 4_096])
    expect(verdict(split, changeOf(split, setting({ pageSplitBytes })))).toContain("cannot change once it is set");
});

test.each<[string, number, readonly ReplicaInfo[], string]>([
  ["may give a single replica a second one", 1, members(2), "accepted"],
  ["cannot give a single replica two more", 1, members(3), "CHANGE_UNSAFE"],
  ["cannot replace a single replica with two others", 1, [member(0, "new"), member(1)], "CHANGE_UNSAFE"],
  ["cannot replace one of two replicas", 2, [member(0), member(1, "new")], "CHANGE_UNSAFE"],
])("a change that names its predecessor %s", (_, n, replicas, expected) => {
  const current = clusterOf(n);
  const change = withPredecessor(changeOf(current, { replicas }), configDigestOf(current));
  expect(verdict(current, change)).toContain(expected);
});

test("the two epochs must share a checkpoint within 2^18 slots", () => {
  const every = (slots: number): Partial<ClusterConfig> => setting({ checkpointInterval: slots, logWindow: 2 * slots });
  const current = { ...cluster, ...every(512) };
  expect(verdict(current, changeOf(current, every(511)))).toBe("accepted");
  expect(verdict(current, changeOf(current, every(513)))).toMatch(/^CHANGE_UNSAFE: .*meet too rarely/);
});

test("a key that signs again replaces its earlier signature", () => {
  const sign = (change: ClusterChange): ClusterChange => signChange(clusterIdOf(cluster), change, keyOf("replica 0"));
  const change = changeOf(cluster);
  const { signatures } = sign(changeOf(cluster, { appVersion: 3 }));
  expect(sign({ ...change, signatures })).toEqual(sign(change));
});
