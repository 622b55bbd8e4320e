/** Cuts the receipt of one operation out of the receipt of its bundle, and reads receipts of both forms. */
import {
  assert,
  behavioursOf,
  type Bundle,
  type BundleReceipt,
  type ExcerptReceipt,
  type Receipt,
  type ReceiptHead,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { itemised, type OperationTree } from "@narses/wire";
import type { Membership } from "../cluster/membership.ts";
import { orderingEpoch } from "../epochs/bounds.ts";

/** Returns whether the epoch that has ordered a slot commits to each operation of a bundle separately. */
export const isItemised = (signers: Membership, seq: number): boolean =>
  behavioursOf(orderingEpoch(signers, seq).cluster.parameters).itemisesResults;

/** The receipts of one bundle share their `path`. */
const treesByPath = new WeakMap<ReceiptHead["path"], OperationTree>();

/** Most callers never look at a receipt, so its excerpt is cut only when it is read or copied. */
const EXCERPT: PropertyDescriptor = {
  enumerable: true,
  configurable: true,
  get(this: ReceiptHead) {
    const value = treesByPath.get(this.path)?.excerpt(this.operation);
    Reflect.defineProperty(this, "excerpt", { value, writable: true });
    return value;
  },
};

/** Returns what gives a caller the receipt of each operation. `tree` is absent if the bundle has a plain leaf. */
export function receiptsOf(
  whole: Omit<BundleReceipt, "operation">,
  tree: OperationTree | undefined,
): (operation: number) => Receipt {
  const { version, header, leafIndex, leafCount, bundle, results } = whole;
  if (tree === undefined) {
    const { outcomes, path } = whole;
    return (operation) => ({ version, header, outcomes, leafIndex, leafCount, path, bundle, results, operation });
  }
  // These are views of a message that also holds the other results.
  const path = whole.path.map((hash) => new Uint8Array(hash));
  const outcomes = whole.outcomes.map(({ body, bytes }) => ({ body, bytes: new Uint8Array(bytes) }));
  treesByPath.set(path, tree);
  return (operation) => {
    const head: ReceiptHead = { version, header, outcomes, leafIndex, leafCount, path, operation };
    return Object.defineProperty(head, "excerpt", EXCERPT) as ExcerptReceipt;
  };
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
  "excerpt" in receipt ? receipt : receiptsOf(receipt, openBundle(receipt, signers).tree)(receipt.operation);

/** Returns the encoded result of the receipt's own operation. */
export const resultIn = (receipt: Receipt): Uint8Array =>
  "excerpt" in receipt ? receipt.excerpt.result : (receipt.results[receipt.operation] as Uint8Array);
