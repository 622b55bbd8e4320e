/**
 * A receipt proves an operation and its result to anyone who holds the cluster file. It has f + 1 outcome signatures
 * over one block hash. A Merkle path ties the bundle's leaf to that block's header, and the leaf covers the operation.
 */
import type { KeyRange } from "../application/application.ts";
import type { Digest, RequestId } from "./ids.ts";
import type { BlockHeader, Checkpoint, Outcome, Signed } from "./messages.ts";

/** The part of a receipt that ties the leaf of one bundle to an attested block. */
export interface ReceiptHead {
  /** The version of the receipt format. */
  readonly version: 1;
  /** The header of the block that holds the result. */
  readonly header: BlockHeader;
  /** Signed outcomes from f + 1 distinct replicas. */
  readonly outcomes: readonly Signed<Outcome>[];
  /** The position of the bundle's results among the leaves of the block's result tree. */
  readonly leafIndex: number;
  /** The number of leaves of that tree. */
  readonly leafCount: number;
  /** The Merkle path from that leaf to `header.resultRoot`. */
  readonly path: readonly Uint8Array[];
  /** The index of this receipt's operation in the bundle. */
  readonly operation: number;
}

/** A receipt with the whole bundle. Since `executionVersion` 3, callers get one only for a bundle of one operation. */
export interface BundleReceipt extends ReceiptHead {
  /** The client's signed bundle, as sent. */
  readonly bundle: Uint8Array;
  /** The encoded result of each operation in the bundle. */
  readonly results: readonly Uint8Array[];
}

/**
 * An excerpt shows one operation of a bundle, and its result. The other operations appear only as hashes. Each hash
 * includes a secret value, its salt, so the holder of an excerpt cannot check a guess about them.
 */
export interface Excerpt {
  readonly bundleDigest: Digest;
  /** The key that has signed the bundle. */
  readonly publicKey: Uint8Array;
  /** The request id of the bundle's first operation. */
  readonly ridFirst: RequestId;
  readonly operationCount: number;
  readonly salt: Uint8Array;
  /** The operation's kind with its flags, as the bundle encodes it. */
  readonly kind: number;
  /** The operation's payload, as the bundle encodes it. */
  readonly payload: Uint8Array;
  /** The encoded result. */
  readonly result: Uint8Array;
  /** The groups of hashes that lead from the operation to the bundle's leaf. */
  readonly groups: readonly Uint8Array[];
}

/** A receipt that shows one operation of a larger bundle. */
export interface ExcerptReceipt extends ReceiptHead {
  readonly excerpt: Excerpt;
}

/** A proof of an operation and its result. `verifyReceipt` checks it offline, and `encodeReceipt` serialises it. */
export type Receipt = BundleReceipt | ExcerptReceipt;

/**
 * Ties a key to the root of the state tree. It holds the page where the key is or would be, and the sibling hashes
 * along the page's path.
 */
export interface StateProof {
  /** log2 of the number of pages. */
  readonly bits: number;
  /** The whole page, including the other keys in it. */
  readonly page: Uint8Array;
  /** `siblings[l]` holds the hashes of the other children of the path's node at level l + 1, concatenated in order. */
  readonly siblings: readonly Uint8Array[];
  /** If the page was split or the value is large, these lead from `page` to the value or to its absence. */
  readonly subpages?: readonly Uint8Array[];
}

/**
 * A state receipt proves the value of a key, or its absence, after block `header.seq`. It has f + 1 CHECKPOINT
 * signatures on that block, and a proof that ties the key to the block's state root. It proves nothing about later
 * blocks.
 */
export interface StateReceipt {
  /** The version of the receipt format. */
  readonly version: 1;
  /** The header of the block after which the key had this value. */
  readonly header: BlockHeader;
  /** Signed checkpoints from f + 1 distinct replicas, in ascending order. */
  readonly checkpoints: readonly Signed<Checkpoint>[];
  /** The application's key. */
  readonly key: string;
  /** Ties the key to `header.stateRoot`. */
  readonly proof: StateProof;
}

/**
 * A range receipt proves which of the application's keys were in a range after block `header.seq`, and their values.
 * `proofs` maps state keys to their proofs. It covers the entries, and the nodes of the key index that the range
 * visits.
 */
export interface RangeReceipt extends Pick<StateReceipt, "version" | "header" | "checkpoints"> {
  readonly range: KeyRange;
  readonly proofs: ReadonlyMap<string, StateProof>;
}

/** The start of a snapshot. It names the block that the state belongs to, and holds the signatures on that block. */
export interface SnapshotHead {
  readonly header: BlockHeader;
  /** Signed checkpoints from distinct replicas, in ascending order: a quorum with PBFT, and one with Raft or Paxos. */
  readonly checkpoints: readonly Signed<Checkpoint>[];
  /** The log2 of the number of pages. The state root commits to it. */
  readonly bits: number;
}
