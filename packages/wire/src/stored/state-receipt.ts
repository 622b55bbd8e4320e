/**
 * Receipts for one key of the state. See `range-receipt.ts` for ranges.
 *
 *   receipt      [version u8][tag u8][epoch u32], block header, count u16, CHECKPOINT envelopes,
 *                key length u16, key (UTF-8), state proof
 *   state proof  bits u8, levels u8, (length u16, hashes) × levels, page length u32, page
 *
 * A proof with subpages has 128 added to its bits, and ends with: count u8, (length u32, subpage) × count
 */
import {
  STATE_PAGE_BYTES_MAX,
  SUBPAGE_LEVELS_MAX,
  type Checkpoint,
  type Signed,
  type StateProof,
  type StateReceipt,
} from "@narses/core";
import { readBlockHeader, writeBlockHeader } from "./block-header.ts";
import { readEpoch, writeHeader, type Context } from "../binary/context.ts";
import { fromUtf8, utf8 } from "../binary/host.ts";
import { CHECKPOINT_BYTES, DIGEST_BYTES, STATE_FAN_OUT, STATE_LEVEL_MAX } from "../limits.ts";
import { decoding, type Decoded } from "../binary/malformed.ts";
import { Reader } from "../binary/reader.ts";
import { RECEIPT_VERSION, TAG } from "../binary/tags.ts";
import { readCheckpoint } from "../pbft/votes.ts";
import type { Writer } from "../binary/writer.ts";

/** The prefix of the application's keys in the replicated state. */
export const APP_STATE_PREFIX = "a/";
const KEY_BYTES_MAX: number = 512 - APP_STATE_PREFIX.length;
const LEVEL_BYTES_MAX: number = (STATE_FAN_OUT - 1) * DIGEST_BYTES;
const HAS_SUBPAGES = 128;

/** Writes the common start of a state proof's container: header, block header and CHECKPOINT envelopes. */
export function writeSignedHeader(w: Writer, c: Context, tag: number, { header, checkpoints }: SignedHeader): void {
  writeHeader(w, tag, c.epoch, RECEIPT_VERSION);
  writeBlockHeader(w, header);
  w.u16(checkpoints.length);
  for (const checkpoint of checkpoints) w.raw(checkpoint.bytes);
}

/** A block header and the signed checkpoints that attest it. */
export type SignedHeader = Pick<StateReceipt, "header" | "checkpoints">;

export function readSignedHeader(r: Reader, c: Context, wanted: number): SignedHeader {
  const version = r.u8("state receipt");
  if (version !== RECEIPT_VERSION) r.fail("state receipt", `version ${version}, this is ${RECEIPT_VERSION}`);
  const tag = r.u8("state receipt");
  if (tag !== wanted) r.fail("state receipt", `type tag ${tag}, must be ${wanted}`);
  readEpoch(r, c.epoch, "state receipt");
  const header = readBlockHeader(r);
  const count = r.count(
    "state receipt checkpoints count",
    r.u16("state receipt checkpoints count"),
    c.replicas,
    CHECKPOINT_BYTES,
  );
  const checkpoints: Signed<Checkpoint>[] = [];
  for (let i = 0; i < count; i++) checkpoints.push(readCheckpoint(r, c));
  return { header, checkpoints };
}

export function writeText(w: Writer, text: string): void {
  const bytes = utf8(text);
  w.u16(bytes.length);
  w.raw(bytes);
}

/** Reads a non-empty UTF-8 string with a u16 length. */
export function readText(r: Reader, bytesMax: number): string {
  const length = r.count("state receipt key length", r.u16("state receipt key length"), bytesMax, 1);
  const key = fromUtf8(r.take("state receipt key", length));
  if (key === undefined || key === "") r.fail("state receipt key", "is empty or not UTF-8");
  return key;
}

export function writeProof(w: Writer, proof: StateProof): void {
  const { subpages = [] } = proof;
  w.u8(proof.bits + (subpages.length > 0 ? HAS_SUBPAGES : 0));
  w.u8(proof.siblings.length);
  for (const level of proof.siblings) {
    w.u16(level.length);
    w.raw(level);
  }
  writePage(w, proof.page);
  if (subpages.length === 0) return;
  w.u8(subpages.length);
  for (const subpage of subpages) writePage(w, subpage);
}

function writePage(w: Writer, page: Uint8Array): void {
  w.u32(page.length);
  w.raw(page);
}

function readPage(r: Reader): Uint8Array {
  const size = r.count("state receipt page length", r.u32("state receipt page length"), STATE_PAGE_BYTES_MAX, 1);
  return r.take("state receipt page", size);
}

export function readProof(r: Reader): StateProof {
  const bits = r.u8("state receipt bits");
  const levels = r.count("state receipt levels", r.u8("state receipt levels"), STATE_LEVEL_MAX, 2);
  const siblings: Uint8Array[] = [];
  for (let i = 0; i < levels; i++) {
    const length = r.count("state receipt level length", r.u16("state receipt level length"), LEVEL_BYTES_MAX, 1);
    siblings.push(r.take("state receipt level", length));
  }
  const page = readPage(r);
  if (bits < HAS_SUBPAGES) return { bits, siblings, page };
  const count = r.count("state receipt subpages", r.u8("state receipt subpages"), SUBPAGE_LEVELS_MAX, 4);
  if (count === 0) r.fail("state receipt subpages", "0, at least 1");
  return { bits: bits - HAS_SUBPAGES, siblings, page, subpages: Array.from({ length: count }, () => readPage(r)) };
}

export function encodeStateReceipt(c: Context, receipt: StateReceipt): Uint8Array {
  const w = c.writer.begin();
  writeSignedHeader(w, c, TAG.STATE_RECEIPT, receipt);
  writeText(w, receipt.key);
  writeProof(w, receipt.proof);
  return w.finish();
}

function readStateReceipt(r: Reader, c: Context): StateReceipt {
  const signedHeader = readSignedHeader(r, c, TAG.STATE_RECEIPT);
  const key = readText(r, KEY_BYTES_MAX);
  const proof = readProof(r);
  r.finish("state receipt");
  return { version: RECEIPT_VERSION, ...signedHeader, key, proof };
}

/** Checks only the structure. The client's `verifyStateReceipt` decides whether it proves anything. */
export const decodeStateReceipt = (c: Context, bytes: Uint8Array): Decoded<StateReceipt> =>
  decoding(() => readStateReceipt(new Reader(bytes), c));
