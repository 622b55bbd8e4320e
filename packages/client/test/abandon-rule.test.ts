/** Tests how many signatures let a decision to abandon take effect in a cluster of four replicas. */
import { abandonmentOf, clusterIdOf, signChange, type ClusterChange } from "@narses/membership";
import { expect, test } from "vitest";
import { clusterOf, keyOf } from "../../execution/test/support/members.ts";
import { acceptanceOf, missingPledges, overrideOf, pledgeOf, type AbandonRequest } from "../src/epochs/abandon-rule.ts";

const cluster = clusterOf(4);
const clusterId = clusterIdOf(cluster);
const decision = abandonmentOf({ seq: 7, batch: "ab".repeat(32), bundle: 0, index: 0, rest: false });
const ALL = [0, 1, 2, 3];
const STRANGER = 9;

const signed = (text: ClusterChange, signers: readonly number[]): ClusterChange["signatures"] =>
  signers.flatMap((id) => signChange(clusterId, text, keyOf(`replica ${id}`)).signatures);

const missing = (request: Omit<AbandonRequest, "decision">): readonly number[] =>
  missingPledges({ decision, ...request }, { cluster, clusterId });

test("every replica must pledge, and a quorum is not enough", () => {
  expect(missing({ pledges: signed(pledgeOf(decision), [0, 1, 2]) })).toEqual([3]);
  expect(missing({ pledges: signed(pledgeOf(decision), ALL) })).toEqual([]);
});

test("the acceptances of f + 1 different replicas replace the pledges", () => {
  expect(missing({ acceptances: signed(acceptanceOf(decision), [1, 1, STRANGER]) })).toEqual(ALL);
  expect(missing({ acceptances: signed(acceptanceOf(decision), [1, 2]) })).toEqual([]);
});

test("an approval is no pledge, and a pledge is no acceptance", () => {
  expect(missing({ pledges: signed(decision, ALL) })).toEqual(ALL);
  expect(missing({ acceptances: signed(pledgeOf(decision), ALL) })).toEqual(ALL);
});

test("an override needs a quorum of approvers, and waives only the pledges that they named", () => {
  const text = overrideOf(decision, { replicas: [3], signatures: [] });
  expect(missing({ override: { replicas: [3], signatures: signed(text, [0, 1, 1, STRANGER]) } })).toEqual(ALL);
  expect(missing({ override: { replicas: [3], signatures: signed(text, [0, 1, 2]) } })).toEqual([0, 1, 2]);
  expect(missing({ override: { replicas: [2, 3], signatures: signed(text, [0, 1, 2]) } })).toEqual(ALL);
});
