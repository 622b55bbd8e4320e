/** A plan waits for replicas that have just started, but only if they would complete its quorum. */
import type { ClusterConfig } from "@narses/core";
import { expect, test } from "vitest";
import { checkQuorum, isStarting } from "../src/change/quorum-check.ts";
import type { ReplicaReport } from "../src/cluster/replica-report.ts";

const cluster = {
  f: 1,
  replicas: ["a", "b", "c", "d"].map((publicKey) => ({ publicKey })),
} as unknown as ClusterConfig;

function reportOf(state: string, replica: number): ReplicaReport {
  const silence = state === "votes" ? undefined : { cause: state, reason: "" };
  return { replica, status: state === "down" ? undefined : { silence }, problem: undefined } as ReplicaReport;
}

test.each([
  ["recalling recalling recalling recalling", true],
  ["votes votes recalling down", true],
  ["votes votes votes recalling", false],
  ["votes recalling down down", false],
  ["votes votes amnesia down", false],
])("the replicas '%s' are worth waiting for: %s", (states, expected) => {
  const reports = states.split(" ").map(reportOf);
  expect(isStarting(checkQuorum(reports, cluster, cluster), reports)).toBe(expected);
});
