/**
 * Receipts for a range of keys. They begin like a state receipt, with the block header and CHECKPOINTs, followed by:
 *
 *   range   flags u8 (1 prefix, 2 from, 4 to, 8 reverse), (length u16, UTF-8) for each text present, limit u16
 *   proofs  count u16, (key length u16, state key in UTF-8, state proof) × count
 *
 * A verifier that walks the key index through these proofs finds the same keys.
 */
import { RANGE_LIMIT_MAX, type KeyRange, type RangeReceipt, type StateProof } from "@narses/core";
import type { Context } from "../binary/context.ts";
import { decoding, type Decoded } from "../binary/malformed.ts";
import { Reader } from "../binary/reader.ts";
import { readProof, readText, readSignedHeader, writeProof, writeText, writeSignedHeader } from "./state-receipt.ts";
import { RECEIPT_VERSION, TAG } from "../binary/tags.ts";
import type { Writer } from "../binary/writer.ts";

const TEXTS = ["prefix", "from", "to"] as const;
const REVERSE = 8;
/** The longest state key or range bound, in bytes of UTF-8. */
const STATE_KEY_BYTES_MAX = 512;
/** The most proofs in one receipt. They cover the entries and the index nodes that lead to them. */
const PROOFS_MAX: number = 2 * RANGE_LIMIT_MAX;

function writeRange(w: Writer, range: KeyRange): void {
  const named = TEXTS.filter((name) => (range[name] ?? "") !== "");
  w.u8(named.reduce((bits, name) => bits | (1 << TEXTS.indexOf(name)), range.reverse === true ? REVERSE : 0));
  for (const name of named) writeText(w, range[name] ?? "");
  w.u16(range.limit ?? RANGE_LIMIT_MAX);
}

function readRange(r: Reader): KeyRange {
  const bits = r.u8("range receipt range");
  if (bits >= 2 * REVERSE) r.fail("range receipt range", `${bits} names what no range has`);
  const texts = TEXTS.filter((_, i) => (bits & (1 << i)) !== 0).map(
    (name) => [name, readText(r, STATE_KEY_BYTES_MAX)] as const,
  );
  return {
    ...Object.fromEntries(texts),
    limit: r.u16("range receipt limit"),
    ...((bits & REVERSE) !== 0 && { reverse: true }),
  };
}

export function encodeRangeReceipt(c: Context, receipt: RangeReceipt): Uint8Array {
  const w = c.writer.begin();
  writeSignedHeader(w, c, TAG.RANGE_RECEIPT, receipt);
  writeRange(w, receipt.range);
  w.u16(receipt.proofs.size);
  for (const [key, proof] of receipt.proofs) {
    writeText(w, key);
    writeProof(w, proof);
  }
  return w.finish();
}

function readRangeReceipt(r: Reader, c: Context): RangeReceipt {
  const signedHeader = readSignedHeader(r, c, TAG.RANGE_RECEIPT);
  const range = readRange(r);
  const proofs = new Map<string, StateProof>();
  for (
    let left = r.count("range receipt proofs count", r.u16("range receipt proofs count"), PROOFS_MAX, 9);
    left > 0;
    left--
  ) {
    proofs.set(readText(r, STATE_KEY_BYTES_MAX), readProof(r));
  }
  r.finish("range receipt");
  return { version: RECEIPT_VERSION, ...signedHeader, range, proofs };
}

/** Checks only the structure. The client's `verifyRangeReceipt` decides whether it proves anything. */
export const decodeRangeReceipt = (c: Context, bytes: Uint8Array): Decoded<RangeReceipt> =>
  decoding(() => readRangeReceipt(new Reader(bytes), c));
