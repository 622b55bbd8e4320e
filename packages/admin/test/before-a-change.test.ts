/** Tests the checks before a reconfiguration: every replica's program supports it, and a quorum keeps voting. */
import { DEFAULT_PARAMETERS, epoch, faultsTolerated, replicaId, VERSION, type ClusterConfig } from "@narses/core";
import { expect, test } from "vitest";
import { checkQuorum, quorumText, requireQuorum } from "../src/change/quorum-check.ts";
import { refuseOldPrograms } from "../src/change/program-check.ts";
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
  features: [],
  release: VERSION,
  voters: undefined,
};
/** Builds reports in order of replica id. Undefined stands for a replica that does not answer. */
const reports = (...states: readonly (Partial<ReplicaState> | undefined)[]): readonly ReplicaReport[] =>
  states.map((one, replica) => ({
    replica,
    status: one && { ...status, ...one },
    problem: one === undefined ? "no answer" : undefined,
  }));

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

const stepWith = (parameters: object) => ({
  current: four,
  next: { ...four, parameters: { ...four.parameters, ...parameters } },
});
const naming = (...replicas: number[]) => expect.objectContaining({ code: "PROGRAM_OLD", data: { replicas } });

test("a switch changes only once every replica that answers has this release, but any other plan works before", () => {
  const mixed = reports({ release: "0.7.9" }, { release: "0.10.0" }, { release: "0.7.0" }, undefined);
  expect(() => refuseOldPrograms(mixed, stepWith({ executionVersion: 2 }))).toThrow(naming(0, 2));
  expect(() => refuseOldPrograms(mixed, stepWith({ sessionsMax: 5_000, linear: false }))).not.toThrow();
  expect(() => refuseOldPrograms(reports({}, {}, {}, undefined), stepWith({ executionVersion: 2 }))).not.toThrow();
});

test("a cluster admits by party only if the state machine of every replica names parties", () => {
  const mixed = reports({ features: ["party-of"] }, { features: ["may-read"] }, undefined);
  expect(() => refuseOldPrograms(mixed, stepWith({ admitsByParty: true }))).toThrow(naming(1));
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
