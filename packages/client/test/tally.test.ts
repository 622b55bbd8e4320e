import { epoch, NULL_DIGEST, replicaId, seqNum, type Outcome, type Reply } from "@narses/core";
import { encodeResult } from "@narses/wire";
import { expect, test } from "vitest";
import { createMembership, type Membership } from "../src/cluster/membership.ts";
import { HeardOutcomes } from "../src/submit/heard-outcomes.ts";
import { createTally, findQuorum, supersedes, type Vote } from "../src/submit/tally.ts";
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

test("an execution replaces a refusal, a final refusal a passing one, and an earlier block a later one", () => {
  const replyOf = (seq: number, code?: string) => {
    const result = encodeResult(code ? { status: "not-executed", code, message: "" } : { status: "ok", value: 1 });
    return { reply: { header: { seq }, results: [result] }, isExecution: code === undefined } as unknown as Vote;
  };
  const bestFirst = [
    replyOf(7),
    replyOf(8),
    replyOf(5, "STATE_FULL"),
    replyOf(6, "STATE_FULL"),
    replyOf(4, "OUT_OF_ORDER"),
  ];
  for (const [i, newer] of bestFirst.entries())
    expect(bestFirst.map((held) => supersedes(newer, held))).toEqual(bestFirst.map((_, j) => i < j));
});
