/** Tests which operations a replay skips, and which records in the chain justify that. */
import { digest, seqNum, type Batch, type Operation } from "@narses/core";
import { abandonmentOf, changeTo, clusterIdOf, signChange, type ClusterChange } from "@narses/membership";
import { encodePayload, encodeResult } from "@narses/wire";
import { expect, test } from "vitest";
import { AbandonedInChain } from "../src/executor/abandoned-in-chain.ts";
import { ABANDONED, type RunningOperation } from "../src/executor/intercept.ts";
import { clusterOf, keyOf, names } from "./support/members.ts";

const OK = encodeResult({ status: "ok", value: 1 });
const UNAPPROVED = "no later block records a signed decision";
const cluster = clusterOf(4);
const clusterId = clusterIdOf(cluster);
const place = { seq: seqNum(7), batch: digest("ab".repeat(32)), bundle: 0, index: 1 };
const decision = abandonmentOf({ ...place, rest: false });

const signedBy = (count: number, change: ClusterChange): Uint8Array =>
  encodePayload(names(count).reduce((partly, name) => signChange(clusterId, partly, keyOf(name)), change));

/** Replays a block of three operations, for which the chain records these results. */
function replay(recorded: readonly Uint8Array[]) {
  const chain = new AbandonedInChain({ at: () => ({ cluster, clusterId }) });
  chain.next({ batch: undefined, results: [recorded] });
  const interceptor = chain.intercept(place.seq, place.batch);
  const results = [0, 1, 2].map((index) => interceptor?.({ ...place, index } as unknown as RunningOperation, () => OK));
  return { chain, interceptor, results };
}

function record(chain: AbandonedInChain, kind: Operation["kind"], payload: Uint8Array): void {
  chain.next({ batch: { bundles: [{ operations: [{ kind, payload }] }] } as unknown as Batch, results: [] });
}

test("the operations of a block without a mark are not intercepted", () => {
  expect(replay([OK, OK, OK]).interceptor).toBeUndefined();
});

test("a replay skips only the marked operation, and runs one whose result is missing", () => {
  const { chain, results } = replay([OK, ABANDONED]);
  expect(results).toEqual([OK, ABANDONED, OK]);
  expect(chain.skipped).toEqual([place]);
});

test.each<[string, Operation["kind"], Uint8Array]>([
  ["a decision with too few signatures", "change", signedBy(2, decision)],
  ["a decision that was sent to the application", "apply", signedBy(3, decision)],
  ["a reconfiguration", "change", signedBy(3, changeTo(cluster))],
  ["a change of the wrong shape", "change", encodePayload("abandon")],
  ["a change that cannot be decoded", "change", Uint8Array.of(0xc1)],
])("%s does not justify a mark, but a later decision of a quorum does", (_, kind, payload) => {
  const { chain } = replay([OK, ABANDONED, OK]);
  record(chain, kind, payload);
  expect(() => chain.requireApproved()).toThrow(UNAPPROVED);
  record(chain, "change", signedBy(3, decision));
  expect(() => chain.requireApproved()).not.toThrow();
});
