/** Tests the verifier of a snapshot's signed head. */
import { NarsesError } from "@narses/core";
import { expect, test } from "vitest";
import { Forger } from "../../execution/test/support/forger.ts";
import { own } from "../../execution/test/support/links.ts";
import { clusterOf } from "../../execution/test/support/members.ts";
import { Epochs } from "../src/epochs/epochs.ts";
import { checkSnapshotHead, verifySnapshotHead } from "../src/verify/snapshot.ts";

const { first, file } = new Epochs(clusterOf(4));
const signedBy = (...replicas: readonly number[]): Uint8Array => new Forger(first, own(...replicas), 8).snapshotHead();

test.each([
  ["is truncated", signedBy(0, 1, 2).subarray(0, -1), "is not valid for this cluster"],
  ["no replica has signed", signedBy(), "If `recover plan` made it"],
  ["only f + 1 replicas have signed", signedBy(0, 1), "but 3 are needed"],
])("a head that %s is refused with its own reason", (_, head, reason) => {
  expect(() => verifySnapshotHead(head, file)).toThrow(expect.objectContaining({ code: "SNAPSHOT_INVALID" }));
  expect(() => verifySnapshotHead(head, file)).toThrow(reason);
});

test.each([
  ["with another code", new NarsesError("KEY_INVALID", "the key cannot be used")],
  ["of another class", Object.assign(new Error("the key cannot be used"), { code: "RECEIPT_INVALID" })],
])("an error %s, thrown while a key is looked up, is not blamed on the snapshot", (_, error) => {
  const keyOf = (): never => {
    throw error;
  };
  expect(() => checkSnapshotHead(signedBy(0, 1, 2), { ...first, keyOf })).toThrow(
    expect.objectContaining({ code: error.code }),
  );
});
