/** Tests which operations a decision to abandon covers, and who may approve it. */
import { expect, test } from "vitest";
import { clusterOf, keyOf } from "../../execution/test/support/members.ts";
import {
  abandonmentOf,
  abandons,
  approvalsFor,
  clusterIdOf,
  parseAbandonment,
  signChange,
  type Abandonment,
  type OperationPlace,
} from "../src/index.ts";

const decision: Abandonment = { seq: 7, batch: "ab".repeat(32), bundle: 1, index: 1, rest: true };

test("only the exact text of a decision is read as one", () => {
  const { config } = abandonmentOf(decision);
  expect(parseAbandonment({ config })).toEqual(decision);
  expect(parseAbandonment({ config: `this replica pledges to ${config}` })).toBeUndefined();
  expect(parseAbandonment({ config: `${config}; this may contradict a receipt from replicas 1` })).toBeUndefined();
});

test.each<[string, Partial<OperationPlace>, boolean]>([
  ["covers the operation that it names", {}, true],
  ["covers a later operation of the bundle", { index: 2 }, true],
  ["covers a later bundle", { bundle: 2, index: 0 }, true],
  ["spares an earlier operation of the bundle", { index: 0 }, false],
  ["spares an earlier bundle", { bundle: 0, index: 2 }, false],
  ["spares the timers, which run first", { bundle: null }, false],
  ["spares another batch in the same slot", { batch: "cd".repeat(32) }, false],
])("a decision for the rest of a block %s", (_, place, isCovered) => {
  expect(abandons(decision, { ...decision, ...place })).toBe(isCovered);
});

test("a valid signature counts as an approval only if an approver made it", () => {
  const cluster = clusterOf(4);
  const clusterId = clusterIdOf(cluster);
  const keys = ["replica 0", "replica 1", "stranger"].map(keyOf);
  const signed = keys.reduce((partly, key) => signChange(clusterId, partly, key), abandonmentOf(decision));
  expect(approvalsFor(signed, { clusterId, cluster })).toEqual({ have: 2, needed: 3 });
});
