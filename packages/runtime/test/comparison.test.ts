/** The rules by which a replica decides that its peers contradict it. */
import { digest, quorums, replicaId, seqNum } from "@narses/core";
import { expect, test } from "vitest";
import { Comparison } from "../src/forks/comparison.ts";

const [A, B, C] = [replicaId(1), replicaId(2), replicaId(3)];
/** Returns a block of the chain that leaves the right one at `split`. */
const block = (seq: number, split = Infinity) => ({
  seq,
  hash: digest(`${seq}${seq >= split ? `f${split}` : "a"}`.padStart(64, "0")),
});
const withHashes = (seq: number, split: number, count: number) => ({
  ...block(seq, split),
  fork: {
    seq: seqNum(seq),
    hashes: Array.from({ length: count }, (_, at) => block(seq - count + 1 + at, split).hash),
    results: [],
    program: "",
  },
});

function executedUpTo(head: number, n = 4, f = 1): Comparison {
  const comparison = new Comparison(quorums(n, f), block(0));
  for (let seq = 1; seq <= head; seq++) comparison.executed(block(seq));
  return comparison;
}

test("one peer contradicts nobody, however often it reports a false hash", () => {
  const comparison = executedUpTo(9);
  for (let seq = 1; seq <= 9; seq++) comparison.reported(A, block(seq, 1));
  expect([comparison.contradiction, comparison.differenceWith(A)?.seq]).toEqual([undefined, 1]);
});

test("two peers contradict a replica, and a liar among them cannot name an earlier block", () => {
  const comparison = executedUpTo(9);
  comparison.reported(A, withHashes(9, 2, 9));
  comparison.reported(B, withHashes(9, 6, 9));
  expect(comparison.contradiction).toMatchObject({ difference: { seq: 6, isFirst: true }, signedSeq: 9 });
});

test("the first block is not called the first until the one before it is seen to be equal", () => {
  const comparison = executedUpTo(9);
  comparison.reported(A, withHashes(9, 3, 2));
  expect(comparison.differenceWith(A)).toMatchObject({ seq: 8, isFirst: false });
  comparison.reported(A, withHashes(8, 3, 7));
  expect(comparison.differenceWith(A)).toMatchObject({ seq: 3, isFirst: true });
});

test("a replica that always lags compares the oldest report when it gets there", () => {
  const comparison = executedUpTo(1);
  for (const seq of [3, 5, 7]) for (const peer of [A, B]) comparison.reported(peer, block(seq, 2));
  comparison.executed(block(2));
  expect(comparison.contradiction).toBeUndefined();
  comparison.executed(block(3));
  expect(comparison.contradiction?.signedSeq).toBe(3);
});

test("only a quorum that agrees on the contested block ends a contradiction", () => {
  const comparison = executedUpTo(9);
  comparison.reported(C, block(9));
  for (const peer of [A, B]) comparison.reported(peer, block(9, 5));
  comparison.reported(A, block(2)); // It was wiped, and replays.
  expect(comparison.contradiction).toBeDefined();
  comparison.reported(A, block(9));
  expect(comparison.contradiction).toBeUndefined();
});

test("a replaced state ends a contradiction", () => {
  const comparison = executedUpTo(9);
  for (const peer of [A, B]) comparison.reported(peer, block(9, 5));
  comparison.reset(block(8, 5));
  expect([comparison.contradiction, comparison.differences]).toEqual([undefined, []]);
});

test("in a crash cluster the majority goes on, until it splits too", () => {
  const comparison = executedUpTo(9, 3, 0);
  comparison.reported(B, block(6));
  comparison.reported(A, block(5, 5));
  expect(comparison.contradiction).toBeUndefined();
  comparison.reported(B, block(9, 8));
  expect(comparison.contradiction).toBeDefined();
});
