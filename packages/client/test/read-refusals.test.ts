/** A client takes READ_DENIED for the word of the cluster only if a quorum repeats it. */
import { NarsesError, quorums, replicaId } from "@narses/core";
import { expect, test } from "vitest";
import { ReadRefusals } from "../src/connection/read-refusals.ts";

const BEHAVIOURS = {
  refuses: () => Promise.reject(new NarsesError("CALL_FAILED", "refused", { answer: { code: "READ_DENIED" } })),
  answers: () => Promise.resolve({}),
  isDown: () => Promise.reject(new NarsesError("NOT_CONNECTED", "down")),
  isSilent: () => new Promise(() => undefined),
};

test.each([
  [["refuses", "refuses", "refuses", "isSilent"], true],
  [["refuses", "refuses", "refuses", "answers"], true],
  [["refuses", "answers", "answers", "isSilent"], false],
  [["refuses", "refuses", "answers", "isDown"], false],
] as const)("with replicas that %j, the refusal is confirmed: %s", async (replicas, isConfirmed) => {
  let probes = 0;
  const refusals = new ReadRefusals({
    membership: { quorums: quorums(4, 1), replicas: [0, 1, 2, 3].map(replicaId) },
    probe(replica) {
      probes++;
      return BEHAVIOURS[replicas[replica] ?? "isDown"]();
    },
  });
  expect(await Promise.all([refusals.isConfirmed(), refusals.isConfirmed()])).toEqual([isConfirmed, isConfirmed]);
  expect(probes).toBe(4);
});
