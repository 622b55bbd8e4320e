/** Tests what a Multi-Paxos replica restores from its vote log. */
import { type PaxosRecord, seqNum, view } from "@narses/core";
import { expect, test } from "vitest";
import { Driver } from "../../../crash/test/driver.ts";
import { configOf, digestOf, toolsOf } from "../../../crash/test/makers.ts";
import { createEngine } from "../../src/index.ts";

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
