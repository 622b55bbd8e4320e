/**
 * The verifier of proofs and blocks that arrive from a replica or a gateway. An offline check shows only who signed.
 * This module also checks that the answer is for the question asked, and that the signing epoch may still speak.
 * Every function throws if it does not accept the answer.
 */
import {
  bytesEqual,
  NarsesError,
  NULL_DIGEST,
  type Block,
  type Bundle,
  type BundleReceipt,
  type Digest,
  type KeyRange,
  type Receipt,
} from "@narses/core";
import { hasher, merkleTree } from "@narses/crypto";
import { blockHash, hasResultsOf, itemised, resultLeaf, resultTreeOf, type OperationTree } from "@narses/wire";
import type { Epochs } from "../epochs/epochs.ts";
import { isItemised } from "./excerpts.ts";
import { invalid } from "./invalid.ts";
import { checkRangeReceiptBytes, isSameRange, type VerifiedRange } from "./range-receipt.ts";
import { checkLeaf, decodedReceipt, openReceipt, type VerifiedReceipt } from "./receipt.ts";
import { checkSnapshotHead, type VerifiedSnapshotHead } from "./snapshot.ts";
import { checkStateReceiptBytes, type VerifiedState } from "./state-receipt.ts";

/** The private member keeps an object literal, and a changed copy, from having this type. */
declare class Seal {
  private readonly isAccepted: true;
}

/** An answer that the verifier has accepted. No other code can construct a value of this type. */
export type Accepted<Answer> = Answer & Seal;

const accepted = <Answer>(answer: Answer): Accepted<Answer> => answer as Accepted<Answer>;
const SUBJECT = "the answer";

/**
 * The keys of an ended epoch count only for the block at which the current epoch starts. The link fixes that block's
 * hash, and those keys could forge any other.
 */
function whyNotLive(epochs: Epochs, bytes: Uint8Array, block: Digest): string | undefined {
  const { current } = epochs;
  const signers = epochs.in(bytes);
  if (signers === current || block === current.start.root) return undefined;
  return (
    `it is signed with the keys of epoch ${signers.cluster.epoch}, which has ended; ` +
    `those keys now count only for block ${current.start.seq}, where epoch ${current.cluster.epoch} starts`
  );
}

function requireLive(epochs: Epochs, bytes: Uint8Array, { seq, block }: Pick<VerifiedState, "seq" | "block">): void {
  const problem = whyNotLive(epochs, bytes, block);
  if (problem !== undefined) throw invalid(SUBJECT, "epoch", problem, { epoch: epochs.in(bytes).cluster.epoch, seq });
}

/** Accepts a receipt from the block that the caller named. */
export function acceptReceipt(
  epochs: Epochs,
  bytes: Uint8Array,
  asked: { readonly seq: number },
): Accepted<{ readonly receipt: Receipt; readonly facts: VerifiedReceipt }> {
  const { receipt, facts } = openReceipt(bytes, epochs.in(bytes));
  requireLive(epochs, bytes, facts);
  if (facts.seq !== asked.seq)
    throw invalid(SUBJECT, "sequence", `it is about block ${facts.seq}, and not about block ${asked.seq}`);
  return accepted({ receipt, facts });
}

export interface BundleAnswer {
  readonly receipt: BundleReceipt;
  readonly block: Digest;
  readonly tree: OperationTree | undefined;
}

/** Accepts the receipt of a whole bundle. The caller has signed that bundle, so its signature is not checked again. */
export function acceptAnswer(epochs: Epochs, bytes: Uint8Array, bundle: Bundle): Accepted<BundleAnswer> {
  const signers = epochs.in(bytes);
  const receipt = decodedReceipt(bytes, signers);
  if ("excerpt" in receipt || !bytesEqual(receipt.bundle, bundle.bytes))
    throw invalid(SUBJECT, "result-path", "it is about another operation");
  const { header, results } = receipt;
  const tree = itemised(hasher, bundle, results, isItemised(signers, header.seq));
  const leaf = tree?.leaf ?? resultLeaf(hasher, bundle.digest, results);
  const { block } = checkLeaf(receipt, { digest: bundle.digest, leaf }, signers);
  requireLive(epochs, bytes, { seq: header.seq, block });
  return accepted({ receipt, block, tree });
}

export function acceptState(epochs: Epochs, bytes: Uint8Array, key: string): Accepted<VerifiedState> {
  const state = checkStateReceiptBytes(bytes, epochs.in(bytes));
  requireLive(epochs, bytes, state);
  if (state.key !== key) throw invalid(SUBJECT, "state-path", "its proof is for another key");
  return accepted(state);
}

export function acceptRange(epochs: Epochs, bytes: Uint8Array, range: KeyRange): Accepted<VerifiedRange> {
  const state = checkRangeReceiptBytes(bytes, epochs.in(bytes));
  requireLive(epochs, bytes, state);
  if (!isSameRange(state.range, range)) throw invalid(SUBJECT, "range-path", "its proof is for another range");
  return accepted(state);
}

/** @throws NarsesError SNAPSHOT_INVALID, where the other functions throw RECEIPT_INVALID. */
export function acceptSnapshotHead(epochs: Epochs, bytes: Uint8Array): Accepted<VerifiedSnapshotHead> {
  const head = checkSnapshotHead(bytes, epochs.in(bytes));
  const problem = whyNotLive(epochs, bytes, head.block);
  if (problem === undefined) return accepted(head);
  const data = { part: "certificate", check: "epoch", seq: head.seq };
  throw new NarsesError("SNAPSHOT_INVALID", `the snapshot of block ${head.seq} is refused, because ${problem}`, data);
}

export type AgreedBlock = Accepted<{ readonly block: Block; readonly hash: Digest }>;

/** A block stays agreed without its certificate, because its hash does not cover that. */
export function withoutCertificate({ block, hash }: AgreedBlock): AgreedBlock {
  const bare: Block = { ...block, certificate: undefined };
  return { block: bare, hash } as AgreedBlock;
}

/**
 * Accepts the block whose hash at least f + 1 replicas of the current epoch have reported. The batch's digest covers
 * its bundles, and correct replicas have checked their signatures.
 */
export function acceptBlock(block: Block, agreed: { readonly seq: number; readonly hash: string }): AgreedBlock {
  const { header, batch, results } = block;
  const hash = blockHash(hasher, header);
  const isAgreed =
    header.seq === agreed.seq &&
    hash === agreed.hash &&
    (batch?.digest ?? NULL_DIGEST) === header.batchDigest &&
    hasResultsOf(batch, results) &&
    resultTreeOf(hasher, block, merkleTree) !== undefined;
  if (isAgreed) return accepted({ block, hash });
  throw invalid(SUBJECT, "contradiction", `its block ${agreed.seq} is not the agreed one`, { seq: agreed.seq });
}
