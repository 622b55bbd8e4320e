import { expect, test } from "vitest";
import { countBatch, problemOf, type Protocol } from "../src/index.ts";

test.each<Protocol>(["pbft", "linear", "raft", "paxos"])(
  "%s meets its closed forms with any tolerated number of crashes",
  (protocol) => {
    let clusters = 0;
    for (let n = 3; n <= 14; n++) {
      for (let crashed = 0; problemOf({ protocol, n, crashed }) === undefined; crashed++, clusters++) {
        const { counted, closedForm } = countBatch(
          { protocol, n, crashed },
          { operations: 1 + 20 * crashed, payloadBytes: 70 * n },
        );
        expect(counted, `n = ${n}, ${crashed} crashed`).toEqual(closedForm);
      }
    }
    expect(clusters).toBeGreaterThan(30);
  },
);

test("with 16 replicas, linear mode takes 75 messages and 7 delays, and plain PBFT 480 and 5", () => {
  const costOf = (protocol: Protocol) =>
    countBatch({ protocol, n: 16, crashed: 0 }, { operations: 1, payloadBytes: 128 }).counted;
  expect([costOf("linear"), costOf("pbft")]).toMatchObject([
    { messages: 75, delays: 7 },
    { messages: 480, delays: 5 },
  ]);
});
