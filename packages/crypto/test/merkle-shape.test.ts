/** Tests that a malformed Merkle path is refused even if its hashes lead to the root. */
import { expect, test } from "vitest";
import { merklePath, merkleRoot, merkleVerify, sha256 } from "../src/index.ts";

const leaf = Uint8Array.of(7);

test("the number of leaves must be an integer", () => {
  const leaves = [leaf, Uint8Array.of(8)];
  const verifies = (count: number): boolean => merkleVerify(leaf, 0, count, merklePath(leaves, 0), merkleRoot(leaves));
  expect([2, 1.5].map(verifies)).toEqual([true, false]);
});

test("a sibling must have the length of a hash", () => {
  const verifies = (length: number): boolean => {
    const sibling = new Uint8Array(length);
    const root = sha256(Uint8Array.of(1), merkleRoot([leaf]), sibling);
    return merkleVerify(leaf, 0, 2, [sibling], root);
  };
  expect([31, 32, 33].map(verifies)).toEqual([false, true, false]);
});
