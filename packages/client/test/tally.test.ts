import { epoch, NULL_DIGEST, replicaId, seqNum, type Outcome, type Reply } from "@narses/core";
import { expect, test } from "vitest";
import { createMembership, type Membership } from "../src/cluster/membership.ts";
import { HeardOutcomes } from "../src/submit/heard-outcomes.ts";
import { createTally, findQuorum } from "../src/submit/tally.ts";
import { clusterConfig, keyOf } from "./support/fake-cluster.ts";

test("a receipt takes no outcome of an earlier epoch", () => {
  const founded = clusterConfig({ parameters: { fastReads: false } });
  const first = createMembership(founded);
  const second = createMembership({ ...founded, epoch: epoch(1) }, { first, start: first.start });
  const outcomes = new HeardOutcomes();
  const attest = ({ codec, cluster }: Membership, replica: number) => {
    const sender = replicaId(replica);
    const body: Outcome = { type: "outcome", epoch: cluster.epoch, sender, seq: seqNum(5), block: NULL_DIGEST };
    const unsigned = codec.unsigned(body);
    const outcome = codec.seal(body, unsigned, keyOf(`replica ${sender}`).sign(codec.signingInput(unsigned)));
    outcomes.add(sender, { view: 0 as Reply["view"], outcome, attestedLeaves: 1, replies: [] }, 0);
    return outcome;
  };
  attest(first, 0);
  const reply = { outcome: attest(second, 1), header: { seq: 5 }, leafCount: 1 } as Reply;
  const counting = { membership: second, outcomes, onForged: () => undefined };
  const count = () => findQuorum(createTally(), { reply, replyKey: "key", isExecution: true }, counting);
  expect(count()).toBeUndefined();
  attest(second, 2);
  expect(count()?.outcomes.map(({ body }) => [body.sender, body.epoch])).toEqual([
    [1, 1],
    [2, 1],
  ]);
});
