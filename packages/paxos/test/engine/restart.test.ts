/** Tests what a Multi-Paxos replica restores from its vote log. */
import { type PaxosRecord, seqNum, view } from "@narses/core";
import { expect, test } from "vitest";
import { Driver } from "../../../crash/test/driver.ts";
import { configOf, digestOf, toolsOf } from "../../../crash/test/makers.ts";
import { createEngine } from "../../src/index.ts";
import { sizesOf } from "../../src/multi/quorum.ts";
import { freshReplica } from "../../src/multi/recover.ts";

test("a restarted replica reports its promise and executes its decisions, without writing either again", () => {
  const records: readonly PaxosRecord[] = [
    { type: "promised", ballot: view(4) },
    { type: "accepted", seq: seqNum(1), ballot: view(4) },
    { type: "decided", seq: seqNum(1) },
  ];
  const engine = createEngine(configOf(0, 3), toolsOf(), { records, executedSeq: seqNum(0) });
  const replica = new Driver(engine, { records });
  replica.start();
  const answer = replica.from(1, { type: "remind", nonce: digestOf("nonce") });
  expect(answer).toMatchObject([{ type: "send", message: { ballot: 4, last: 1 } }]);
  expect(replica.executions).toMatchObject([{ seq: 1 }]);
  expect(replica.records).toEqual(records);
});

test("a replica that restarts with a fetched state keeps only its votes after that state", () => {
  const target = { seq: seqNum(4), root: digestOf("root 4") };
  const votes = [3, 4, 5].map((seq): PaxosRecord => ({ type: "accepted", seq: seqNum(seq), ballot: view(1) }));
  const records: readonly PaxosRecord[] = [...votes, { type: "target", target }];
  const { log } = freshReplica(configOf(0, 3), toolsOf(), { records, executedSeq: target.seq }, sizesOf(3));
  expect([...log.votes.keys()]).toEqual([5]);
});
