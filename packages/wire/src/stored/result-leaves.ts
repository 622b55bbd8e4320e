/** The leaves under a block's result root: one for each bundle, and a last one if timers have fired. */
import { NULL_DIGEST, toHex, type Block, type Bundle, type Hasher } from "@narses/core";
import { operationTree, type OperationTree } from "../client/operation-tree.ts";
import { resultLeaf } from "../client/results.ts";

/**
 * Returns the tree over a bundle's operations, or undefined if the bundle has a plain leaf. `itemises` is the behaviour
 * `itemisesResults` of the block's epoch. A bundle of one operation has nothing to hide.
 */
export const itemised = (
  hasher: Hasher,
  bundle: Bundle,
  results: readonly Uint8Array[],
  itemises: boolean,
): OperationTree | undefined =>
  itemises && results.length > 1 && results.length === bundle.operationCount
    ? operationTree(hasher, bundle, results)
    : undefined;

export const resultLeaves = (
  hasher: Hasher,
  { batch, results }: Pick<Block, "batch" | "results">,
  itemises: boolean,
): readonly Uint8Array[] =>
  results.map((own, i) => {
    const bundle = batch?.bundles[i];
    const tree = bundle && itemised(hasher, bundle, own, itemises);
    return tree?.leaf ?? resultLeaf(hasher, bundle?.digest ?? NULL_DIGEST, own);
  });

/**
 * Returns the tree that has the header's result root, or undefined if the results are not those of the header. Both
 * kinds of leaf cover all results, so a caller that trusts the header need not know the block's epoch.
 */
export function resultTreeOf<Tree extends { readonly root: Uint8Array }>(
  hasher: Hasher,
  block: Pick<Block, "header" | "batch" | "results">,
  treeOf: (leaves: readonly Uint8Array[]) => Tree,
): Tree | undefined {
  for (const itemises of [false, true]) {
    const tree = treeOf(resultLeaves(hasher, block, itemises));
    if (toHex(tree.root) === block.header.resultRoot) return tree;
  }
  return undefined;
}
