/** Tests the check for disk space with made-up reports. */
import type { ClusterConfig } from "@narses/core";
import { expect, test } from "vitest";
import { requireRoom, shortagesOf } from "../src/change/room-check.ts";
import type { ReplicaReport } from "../src/cluster/replica-report.ts";

const MIB = 1 << 20;
const config = (more: object) => ({ parameters: { checkpointInterval: 128, ...more } }) as ClusterConfig;
const SPLIT = { current: config({}), next: config({ pageSplitBytes: 8_192 }) };
const QUORUM = { voting: [0, 1, 2, 3], staying: [0, 1, 2, 3], missing: [], needed: 3 };

function reports(spareMib: number[], oversizedBytes = 800 * MIB) {
  const stored = { stateBytes: 800 * MIB, garbageBytes: 0, blockBytes: 0, oversizedBytes };
  return spareMib.map((spare, replica) => ({ replica, status: { stored, spareBytes: spare * MIB } }) as ReplicaReport);
}

test("one replica that lacks room is named, but does not block the plan", () => {
  const shortages = shortagesOf(SPLIT, reports([700, 700, 84, 700]));
  expect(shortages).toMatchObject([{ replica: 2, text: expect.stringContaining("528 MiB") }]);
  expect(() => requireRoom(shortages, QUORUM)).not.toThrow();
});

test("a split that would freeze two of four replicas is refused", () => {
  expect(() => requireRoom(shortagesOf(SPLIT, reports([700, 200, 200, 700])), QUORUM)).toThrow(/replica 1.*replica 2/s);
});

test("small disks only cause a warning if no page is known to need a split", () => {
  const shortages = shortagesOf(SPLIT, reports([9, 9, 9, 9], 0));
  expect(shortages).toHaveLength(4);
  expect(() => requireRoom(shortages, QUORUM)).not.toThrow();
});

test("a step that rewrites nothing needs no room", () => {
  expect(shortagesOf({ current: SPLIT.next, next: SPLIT.next }, reports([9, 9, 9, 9]))).toEqual([]);
  expect(shortagesOf({ current: config({}), next: config({ pageLog: true }) }, reports([9, 9, 9, 9]))).toEqual([]);
});
