/** Tests that a malformed state proof is refused even if its hashes lead to the root. */
import { digest, STATE_PAGE_BYTES_MAX, toHex, type StateProof } from "@narses/core";
import { describe, expect, test } from "vitest";
import { hasher, sha256 } from "../src/index.ts";
import { verifyStateProof, type ProofVerdict } from "../src/state-proof.ts";

const KEY = Buffer.from("key");
const VALUE = Buffer.from("value");
const bucketAt = (bits: number): number => Buffer.from(sha256(KEY)).readUInt32BE() >>> (33 - bits);
const levels = (...hashes: readonly number[]): Uint8Array[] => hashes.map((count) => new Uint8Array(32 * count));

function pageOf(keys: readonly Uint8Array[], { bucket = bucketAt(4), value = VALUE } = {}): Uint8Array {
  const header = Buffer.alloc(8);
  header.writeUInt32BE(bucket);
  header.writeUInt32BE(keys.length, 4);
  const entries = keys.flatMap((key) => {
    const lengths = Buffer.alloc(6);
    lengths.writeUInt16BE(key.length);
    lengths.writeUInt32BE(value.length, 2);
    return [lengths, key, value];
  });
  return Buffer.concat([header, ...entries]);
}

/** Verifies a proof against the root to which it leads. */
function verdict(parts: Partial<StateProof>, key = "key"): ProofVerdict {
  const { bits = 4, siblings = levels(15), page = pageOf([KEY], { bucket: bucketAt(bits) }) } = parts;
  let hash = sha256(page);
  for (const [level, others] of siblings.entries()) {
    const offset = 32 * ((bucketAt(bits) >>> (4 * level)) % 16);
    hash = sha256(others.subarray(0, offset), hash, others.subarray(offset));
  }
  const root = digest(toHex(sha256(Buffer.from("narses/state-root/1"), Uint8Array.of(bits), hash)));
  return verifyStateProof(hasher, root, key, { ...parts, bits, page, siblings });
}

const refusal = (reason: string): unknown => ({ ok: false, reason: expect.stringContaining(reason) as unknown });

test.each([
  ["the smallest tree", {}],
  ["the largest tree", { bits: 20, siblings: levels(15, 15, 15, 15, 15) }],
  ["a page with a key of 512 bytes", { page: pageOf([KEY, Buffer.alloc(512, "z")]) }],
])("a proof for %s is accepted", (_, proof) => {
  expect(verdict(proof)).toEqual({ ok: true, value: VALUE });
});

test.each([
  ["the number of another bucket", pageOf([KEY], { bucket: bucketAt(4) + 1 })],
  ["a header and no entries", pageOf([])],
  ["an empty key", pageOf([Buffer.alloc(0), KEY])],
  ["a key of 513 bytes", pageOf([KEY, Buffer.alloc(513, "z")])],
  ["a key that is not UTF-8", pageOf([KEY, Buffer.of(0xff)])],
  ["a truncated value", pageOf([KEY]).subarray(0, -1)],
  ["a byte after its last entry", Buffer.of(...pageOf([KEY]), 0)],
])("a page with %s is refused", (_, page) => {
  expect(verdict({ page })).toEqual(refusal("not a canonical page"));
});

test("a page above the size limit is refused", () => {
  const page = pageOf([KEY], { value: Buffer.alloc(STATE_PAGE_BYTES_MAX) });
  expect(verdict({ page }).ok).toBe(false);
});

test.each([
  ["too few bits", { bits: 3, siblings: levels(7) }, "bits, not 3"],
  ["too many bits", { bits: 21, siblings: levels(15, 15, 15, 15, 15, 1) }, "bits, not 21"],
  ["a fraction of a bit", { bits: 4.5, siblings: levels(15, 1) }, "bits, not 4.5"],
  ["a level too few", { bits: 8, siblings: levels(15) }, "has 1 levels"],
  ["a level too many", { siblings: levels(15, 0) }, "has 2 levels"],
  ["a sibling too many", { siblings: levels(16) }, "has 512 bytes, not 480"],
])("a proof with %s is refused", (_, proof, reason) => {
  expect(verdict(proof)).toEqual(refusal(reason));
});

test.each([
  ["more than 512 bytes", "é".repeat(257)],
  ["a lone surrogate", "\ud800"],
])("a key with %s has no proof", (_, key) => {
  expect(() => verdict({}, key)).toThrow(RangeError);
});

describe("a proof with subpages", () => {
  const leaf = pageOf([KEY]);
  /** Returns the cell of the key in the branch at this depth, for a child that covers `bits` bits. */
  const cellOf = (depth: number, bits: number): number =>
    (16 + Number.parseInt(toHex(sha256(KEY)).charAt(8 + depth), 16)) >>> (4 - bits);
  const branchOf = (cell: number, child: Uint8Array, bucket = bucketAt(4)): Uint8Array =>
    Buffer.concat([pageOf([], { bucket }), Buffer.of(cell, 0, 0), sha256(child)]);
  const large = Buffer.concat([pageOf([]), VALUE]);
  const stub = Buffer.from(pageOf([KEY], { value: Buffer.from(sha256(large)) })).fill(0x80, 10, 11);
  const inner = branchOf(cellOf(1, 2), leaf);

  test.each<[string, Uint8Array, Uint8Array[]]>([
    ...[1, 2, 3, 4].map((bits): [string, Uint8Array, Uint8Array[]] => [
      `a cell of ${bits} bits`,
      branchOf(cellOf(0, bits), leaf),
      [leaf],
    ]),
    ["two branches", branchOf(cellOf(0, 4), inner), [inner, leaf]],
    ["a stub", stub, [large]],
  ])("leads through %s", (_, page, subpages) => {
    expect(verdict({ page, subpages })).toEqual({ ok: true, value: VALUE });
  });

  test("shows an absence with a branch that has no child for the key", () => {
    expect(verdict({ page: branchOf(cellOf(0, 4) ^ 1, leaf) })).toEqual({ ok: true, value: undefined });
  });

  test.each<[string, Uint8Array, Uint8Array[], string]>([
    ["a missing child", branchOf(cellOf(0, 4), leaf), [], "subpage 1 is missing"],
    ["another child", branchOf(cellOf(0, 4), leaf), [pageOf([Buffer.from("other")])], "subpage 1 is missing"],
    ["a missing value", stub, [], "subpage 1 is missing"],
    ["another value", stub, [leaf], "subpage 1 is missing"],
    ["the child of another cell", branchOf(cellOf(0, 4) ^ 1, leaf), [leaf], "needs only 0"],
    ["a branch of another bucket", branchOf(cellOf(0, 4), leaf, bucketAt(4) + 1), [leaf], "not a canonical page"],
    ["a byte after a branch", Buffer.of(...branchOf(cellOf(0, 4), leaf), 0), [leaf], "not a canonical page"],
  ])("is refused with %s", (_, page, subpages, reason) => {
    expect(verdict({ page, subpages })).toEqual(refusal(reason));
  });

  test("takes a page with the length of a branch for what it is", () => {
    const value = Buffer.alloc(35 - 6 - KEY.length);
    expect(verdict({ page: pageOf([KEY], { value }) })).toEqual({ ok: true, value });
  });
});
