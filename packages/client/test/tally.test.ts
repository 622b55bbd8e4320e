import { epoch, NULL_DIGEST, replicaId, seqNum, type Outcome, type Reply } from "@narses/core";
import { expect, test } from "vitest";
import { createMembership, type Membership } from "../src/cluster/membership.ts";
import { createTally, findQuorum, type VerifiedOutcomes } from "../src/submit/tally.ts";
import { clusterConfig, keyOf } from "./support/fake-cluster.ts";

/** Returns the epochs of the outcomes that a receipt would hold, if these replicas replied about the same block. */
function epochsInReceipt(membership: Membership, senders: readonly number[], verified: VerifiedOutcomes): unknown {
  const { codec, cluster } = membership;
  const tally = createTally();
  for (const sender of senders.map(replicaId)) {
    const body: Outcome = { type: "outcome", epoch: cluster.epoch, sender, seq: seqNum(5), block: NULL_DIGEST };
    const unsigned = codec.unsigned(body);
    const outcome = codec.seal(body, unsigned, keyOf(`replica ${sender}`).sign(codec.signingInput(unsigned)));
    tally.votes.set(sender, { replyKey: "key", reply: { outcome, header: { seq: body.seq } } as Reply });
  }
  return findQuorum(tally, "key", membership, verified, () => undefined)?.outcomes.map(({ body }) => body.epoch);
}

test("a receipt does not reuse an outcome that the client verified in an earlier epoch", () => {
  const founded = clusterConfig({ parameters: { fastReads: false } });
  const first = createMembership(founded);
  const second = createMembership({ ...founded, epoch: epoch(1) }, { first, start: first.start });
  const verified: VerifiedOutcomes = new Map();
  expect(epochsInReceipt(first, [0, 1], verified)).toEqual([0, 0]);
  expect(epochsInReceipt(second, [1, 2], verified)).toEqual([1, 1]);
});
