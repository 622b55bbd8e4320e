/** Tests that a validly signed answer is refused if it is for another question, or from an epoch that has ended. */
import type { KeyRange } from "@narses/core";
import { expect, test } from "vitest";
import { Forger } from "../../execution/test/support/forger.ts";
import { acceptAnswer, acceptRange, acceptReceipt, acceptSnapshotHead, acceptState } from "../src/verify/verifier.ts";
import { failing } from "./support/refusal.ts";
import { QUORUM, twoEpochs } from "./support/two-epochs.ts";

const epochs = await twoEpochs();
const live = new Forger(epochs.current, QUORUM, 32);
const retired = new Forger(epochs.first, QUORUM, 16);
const receipt = epochs.current.codec.encodeReceipt(live.receipt());
const { state, range } = await live.stateProofs();

test("a receipt must be from the block that the caller named", () => {
  expect(acceptReceipt(epochs, receipt, { seq: 32 }).facts.seq).toBe(32);
  expect(() => acceptReceipt(epochs, receipt, { seq: 33 })).toThrow(failing("sequence"));
});

test("a receipt must be for the bundle that the caller signed", () => {
  const decoded = epochs.current.codec.decodeBundle(live.receipt().bundle);
  const bundle = decoded.ok ? decoded.value : expect.unreachable();
  expect(acceptAnswer(epochs, receipt, bundle).receipt.header.seq).toBe(32);
  const other = { ...bundle, bytes: bundle.bytes.toReversed() };
  expect(() => acceptAnswer(epochs, receipt, other)).toThrow(failing("result-path"));
});

test("a receipt from an ended epoch is refused", () => {
  const old = epochs.first.codec.encodeReceipt(retired.receipt());
  expect(() => acceptReceipt(epochs, old, { seq: 16 })).toThrow(failing("epoch"));
});

test("a snapshot from an ended epoch is refused", () => {
  expect(acceptSnapshotHead(epochs, live.snapshotHead()).seq).toBe(32);
  expect(() => acceptSnapshotHead(epochs, retired.snapshotHead())).toThrow(failing("epoch", "SNAPSHOT_INVALID"));
});

test("the proof of one key does not answer a read of another", () => {
  expect(acceptState(epochs, state, "key").present).toBe(false);
  expect(() => acceptState(epochs, state, "another")).toThrow(failing("state-path"));
});

test.each<KeyRange>([{ prefix: "a" }, { from: "a" }, { to: "a" }, { limit: 2 }, { reverse: true }])(
  "the proof of a range does not answer a read that differs in %j",
  (difference) => {
    expect(acceptRange(epochs, range, { limit: 1 }).entries).toEqual([]);
    expect(() => acceptRange(epochs, range, { limit: 1, ...difference })).toThrow(failing("range-path"));
  },
);

test("the proofs of a key and of a range cannot stand in for each other", () => {
  expect(() => acceptState(epochs, range, "key")).toThrow(failing("encoding"));
  expect(() => acceptRange(epochs, state, { limit: 1 })).toThrow(failing("encoding"));
});
