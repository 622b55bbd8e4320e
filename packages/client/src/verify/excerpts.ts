/** Cuts the receipt of one operation out of the receipt of its bundle, and reads receipts of both forms. */
import { assert, behavioursOf, toHex, type Bundle, type BundleReceipt, type Digest, type Receipt } from "@narses/core";
import { hasher } from "@narses/crypto";
import { itemised, type OperationTree } from "@narses/wire";
import type { Membership } from "../cluster/membership.ts";
import { orderingEpoch } from "../epochs/bounds.ts";

/** Returns whether the epoch that has ordered a slot commits to each operation of a bundle separately. */
export const isItemised = (signers: Membership, seq: number): boolean =>
  behavioursOf(orderingEpoch(signers, seq).cluster.parameters).itemisesResults;

/** Returns the receipt that a caller gets for one operation. `tree` is absent if the bundle has a plain leaf. */
export function receiptFor(
  whole: Omit<BundleReceipt, "operation">,
  tree: OperationTree | undefined,
  operation: number,
): Receipt {
  const { version, header, outcomes, leafIndex, leafCount, path, bundle, results } = whole;
  return tree === undefined
    ? { version, header, outcomes, leafIndex, leafCount, path, bundle, results, operation }
    : { version, header, outcomes, leafIndex, leafCount, path, excerpt: tree.excerpt(operation), operation };
}

export interface OpenedBundle {
  readonly bundle: Bundle;
  readonly tree: OperationTree | undefined;
}

/** `whole` must be a decoded receipt. */
export function openBundle(whole: BundleReceipt, signers: Membership): OpenedBundle {
  const decoded = signers.codec.decodeExecutedBundle(whole.bundle);
  assert(decoded.ok, "a decoded receipt holds a decoded bundle");
  const bundle = decoded.value;
  return { bundle, tree: itemised(hasher, bundle, whole.results, isItemised(signers, whole.header.seq)) };
}

/** Leaves out the other operations of the bundle, if the block allows that. */
export const narrowed = (receipt: Receipt, signers: Membership): Receipt =>
  "excerpt" in receipt ? receipt : receiptFor(receipt, openBundle(receipt, signers).tree, receipt.operation);

export const bundleDigestOf = (receipt: Receipt): Digest =>
  "excerpt" in receipt ? receipt.excerpt.bundleDigest : (toHex(hasher.sha256(receipt.bundle)) as Digest);

/** Returns the encoded result of the receipt's own operation. */
export const resultIn = (receipt: Receipt): Uint8Array =>
  "excerpt" in receipt ? receipt.excerpt.result : (receipt.results[receipt.operation] as Uint8Array);
