/** Notices are claims of single replicas, so the commands compare them. */
import type { ClusterConfig, Notice } from "@narses/core";
import { expect, test } from "vitest";
import { noticesOf, noticeLines } from "@narses/admin";
import type { ReplicaReport } from "../../admin/src/cluster/replica-report.ts";

const real: Notice = { kind: "pending", text: "real" };
const invented: Notice = { kind: "pending", text: "invented" };
const shown = (...claims: readonly (readonly Notice[])[]): readonly string[] => {
  const reports = claims.map((notices, replica) => ({ replica, status: { notices } }) as ReplicaReport);
  return noticesOf(reports, { f: 1 }).map(({ text }) => text);
};

test("one replica cannot invent a notice or hide one unnoticed", () => {
  expect(shown([invented, invented], [real], [real])).toEqual(["real", expect.stringContaining("of replica 0;")]);
  expect(shown([], [real])).toEqual([expect.stringContaining("of replica 1;")]);
});

test("a power becomes a warning when a plan raises f to the number of parties that it takes", () => {
  const lines = (f: number) => noticeLines([{ kind: "power", text: "two\n", parties: 2 }], { f } as ClusterConfig);
  expect([lines(1), lines(2)]).toEqual([["note: two\\u{a}"], ["warning: two\\u{a}"]]);
});
