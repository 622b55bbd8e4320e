/**
 * Receipts for an operation:
 *
 *   [version u8][tag u8][epoch u32], block header, count u16, OUTCOME envelopes, leaf proof, and then either
 *   results, operation u16, the client's bundle to the end, or
 *   bundle digest, public key, ridFirst u64, count u16, operation u16, salt, kind u8, payload, result, groups
 */
import type { BundleReceipt, ExcerptReceipt, Outcome, Receipt, ReceiptHead, RequestId, Signed } from "@narses/core";
import { readBlockHeader, writeBlockHeader } from "./block-header.ts";
import { readExecutedBundle, ridFirstMax } from "../client/bundle.ts";
import { groupLengths, SALT_BYTES } from "../client/operation-tree.ts";
import { readEpoch, writeHeader, type Context } from "../binary/context.ts";
import { BUNDLE_OPERATIONS_MAX, CHECKPOINT_BYTES, PUBLIC_KEY_BYTES, RESULT_BYTES_MAX } from "../limits.ts";
import { decoding, type Decoded } from "../binary/malformed.ts";
import { readLeafProof, writeLeafProof } from "../binary/merkle-path.ts";
import { Reader } from "../binary/reader.ts";
import type { Writer } from "../binary/writer.ts";
import { readResults, writeResults } from "../client/results.ts";
import { RECEIPT_VERSION, TAG } from "../binary/tags.ts";
import { readOutcome } from "../pbft/votes.ts";

/** An OUTCOME has the size of a CHECKPOINT: a sequence number and a digest. */
const OUTCOME_BYTES = CHECKPOINT_BYTES;

type Proven = Omit<ReceiptHead, "operation">;

function writeExcerpt(w: Writer, { excerpt, operation }: ExcerptReceipt): void {
  w.digest(excerpt.bundleDigest);
  w.fixed("a public key", excerpt.publicKey, PUBLIC_KEY_BYTES);
  w.u64(excerpt.ridFirst);
  w.u16(excerpt.operationCount);
  w.u16(operation);
  w.fixed("a salt", excerpt.salt, SALT_BYTES);
  w.u8(excerpt.kind);
  for (const bytes of [excerpt.payload, excerpt.result]) {
    w.u32(bytes.length);
    w.raw(bytes);
  }
  for (const group of excerpt.groups) w.raw(group);
}

function readExcerpt(r: Reader, proven: Proven): ExcerptReceipt {
  const bundleDigest = r.digest("excerpt bundle digest");
  const publicKey = r.take("excerpt public key", PUBLIC_KEY_BYTES);
  const ridFirst = r.u64("excerpt ridFirst") as RequestId;
  const operationCount = r.u16("excerpt count");
  const operation = r.u16("receipt operation");
  if (operation >= operationCount) r.fail("receipt operation", `${operation}, the bundle has ${operationCount}`);
  if (ridFirst === 0 || ridFirst > ridFirstMax(operationCount))
    r.fail("excerpt ridFirst", `${ridFirst}, the ids must be from 1 to 2^53 − 1`);
  const salt = r.take("excerpt salt", SALT_BYTES);
  const kind = r.u8("excerpt kind");
  const payload = r.take("excerpt payload", r.u32("excerpt payload length"));
  const result = r.take("excerpt result", r.u32("excerpt result length"));
  if (result.length > RESULT_BYTES_MAX) r.fail("excerpt result", `${result.length} bytes, at most ${RESULT_BYTES_MAX}`);
  const groups = groupLengths(operation, operationCount).map((length) => r.take("excerpt group", length));
  r.finish("receipt");
  const excerpt = { bundleDigest, publicKey, ridFirst, operationCount, salt, kind, payload, result, groups };
  return { ...proven, operation, excerpt };
}

function writeWhole(w: Writer, { results, operation, bundle }: BundleReceipt): void {
  writeResults(w, results);
  w.u16(operation);
  w.raw(bundle);
}

function readWhole(r: Reader, c: Context, proven: Proven): BundleReceipt {
  const results = readResults(r, BUNDLE_OPERATIONS_MAX);
  const operation = r.u16("receipt operation");
  if (operation >= results.length) r.fail("receipt operation", `${operation}, there are ${results.length} results`);
  const bundle = readExecutedBundle(r.part("receipt bundle", r.remaining, "REQUEST_INVALID"), c);
  if (bundle.operationCount !== results.length)
    r.fail("receipt bundle", `${bundle.operationCount} operations, ${results.length} results`);
  return { ...proven, bundle: bundle.bytes, results, operation };
}

export function encodeReceipt(c: Context, receipt: Receipt): Uint8Array {
  const w = c.writer.begin();
  const tag = "excerpt" in receipt ? TAG.EXCERPT_RECEIPT : TAG.RECEIPT;
  // The header names the epoch of the replicas that signed, which may differ from the epoch of this codec.
  writeHeader(w, tag, receipt.outcomes[0]?.body.epoch ?? c.epoch, RECEIPT_VERSION);
  writeBlockHeader(w, receipt.header);
  w.u16(receipt.outcomes.length);
  for (const outcome of receipt.outcomes) w.raw(outcome.bytes);
  writeLeafProof(w, receipt);
  if ("excerpt" in receipt) writeExcerpt(w, receipt);
  else writeWhole(w, receipt);
  return w.finish();
}

function readReceipt(r: Reader, c: Context): Receipt {
  const version = r.u8("receipt");
  if (version !== RECEIPT_VERSION) r.fail("receipt", `version ${version}, this is ${RECEIPT_VERSION}`);
  const tag = r.u8("receipt");
  const isExcerpt = tag === TAG.EXCERPT_RECEIPT;
  if (!isExcerpt && tag !== TAG.RECEIPT)
    r.fail("receipt", `type tag ${tag}, must be ${TAG.RECEIPT} or ${TAG.EXCERPT_RECEIPT}`);
  readEpoch(r, c.epoch, "receipt");
  const header = readBlockHeader(r);
  const count = r.count("receipt outcomes count", r.u16("receipt outcomes count"), c.replicas, OUTCOME_BYTES);
  const outcomes: Signed<Outcome>[] = [];
  for (let i = 0; i < count; i++) outcomes.push(readOutcome(r, c));
  const proven: Proven = { version: RECEIPT_VERSION, header, outcomes, ...readLeafProof(r) };
  return isExcerpt ? readExcerpt(r, proven) : readWhole(r, c, proven);
}

/** Checks only the structure. The client's `verifyReceipt` decides whether it proves anything. */
export const decodeReceipt = (c: Context, bytes: Uint8Array): Decoded<Receipt> =>
  decoding(() => readReceipt(new Reader(bytes), c));
