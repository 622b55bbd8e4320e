/** Copies of the hash tree share their hashes, and must still be independent of each other. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { HashTree } from "../src/state/tree.ts";
import { hasher } from "./helpers.ts";

type Leaves = ReadonlyMap<number, number>;

const hashOf = (byte: number): Uint8Array => new Uint8Array(32).fill(byte);

function rootOf(bits: number, leaves: Leaves): string {
  const tree = new HashTree(hasher, bits);
  for (const [bucket, byte] of leaves) tree.setLeaf(bucket, hashOf(byte));
  return tree.root();
}

function pagesOf(tree: HashTree): readonly (readonly [number, number | undefined])[] {
  const pages: [number, number | undefined][] = [];
  for (let bucket = tree.nextPage(0); bucket < 2 ** tree.bits; bucket = tree.nextPage(bucket + 1))
    pages.push([bucket, tree.node(0, bucket)[0]]);
  return pages;
}

test("a change to one copy of a tree never shows in another", async () => {
  const step = fc.record({ tree: fc.nat(), bucket: fc.nat(300), byte: fc.nat(3), copies: fc.boolean() });
  await fc.assert(
    fc.property(fc.constantFrom(4, 6, 9, 20), fc.array(step, { maxLength: 30 }), (bits, steps) => {
      const first = { tree: new HashTree(hasher, bits), leaves: new Map<number, number>() };
      const all = [first];
      for (const { tree: chosen, bucket, byte, copies } of steps) {
        const { tree, leaves } = all[chosen % all.length] ?? first;
        tree.setLeaf(bucket % 2 ** bits, hashOf(byte));
        tree.root();
        leaves.set(bucket % 2 ** bits, byte);
        if (copies) all.push({ tree: tree.copy(), leaves: new Map(leaves) });
      }
      for (const { tree, leaves } of all) {
        expect(tree.root()).toBe(rootOf(bits, leaves));
        expect(pagesOf(tree)).toEqual([...leaves].filter(([, byte]) => byte !== 0).sort(([a], [b]) => a - b));
      }
    }),
    { numRuns: 60, seed: 20_261_226 },
  );
});

test("a copy of the largest tree allocates almost nothing", () => {
  const tree = new HashTree(hasher, 20);
  const before = process.memoryUsage().arrayBuffers;
  const copies = Array.from({ length: 8 }, () => tree.copy());
  expect((process.memoryUsage().arrayBuffers - before) / copies.length).toBeLessThan(1 << 20);
});
