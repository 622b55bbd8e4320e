/**
 * The stored form of a block: a format byte, a CRC-32 over the slot and the encoding, and then the codec's encoding.
 */
import { crc32 } from "node:zlib";
import type { Block, NarsesError, SeqNum } from "@narses/core";
import { getU32, putU32, putU64 } from "../bytes.ts";
import { dataCorrupt, dataVersion, FETCH_STATE } from "../errors.ts";

export interface BlockCodec {
  encodeBlock(block: Block): Uint8Array;
  /** Throws if the bytes are not a block. */
  decodeBlock(bytes: Uint8Array): Block;
}

const FORMAT = 1;
const HEADER_BYTES = 5;

const slot = new Uint8Array(8);

/** The checksum covers the slot, so a block that is read under another slot's key does not validate. */
function checksum(seq: SeqNum, bytes: Uint8Array): number {
  putU64(slot, 0, seq);
  return crc32(bytes, crc32(slot));
}

export function packBlock(codec: BlockCodec, block: Block): Uint8Array {
  const bytes = codec.encodeBlock(block);
  const value = new Uint8Array(HEADER_BYTES + bytes.length);
  value[0] = FORMAT;
  putU32(value, 1, checksum(block.header.seq, bytes));
  value.set(bytes, HEADER_BYTES);
  return value;
}

export const isIntact = (seq: SeqNum, value: Uint8Array): boolean =>
  value.length >= HEADER_BYTES && getU32(value, 1) === checksum(seq, value.subarray(HEADER_BYTES));

/** @throws NarsesError DATA_CORRUPT with `seq` in its data, or DATA_VERSION. */
export function unpackBlock(codec: BlockCodec, seq: SeqNum, value: Uint8Array, store: string): Block {
  if (!isIntact(seq, value)) throw blockCorrupt(store, seq, "fails its checksum");
  if (value[0] !== FORMAT) throw dataVersion(`block ${seq} of ${store}`, value[0], FORMAT);
  let block: Block;
  try {
    block = codec.decodeBlock(value.subarray(HEADER_BYTES));
  } catch (error) {
    throw blockUnreadable(store, seq, "cannot be decoded", error);
  }
  if (block.header.seq !== seq) throw blockUnreadable(store, seq, `says it is block ${block.header.seq}`);
  return block;
}

/** The block is as it was written, so the disk is not at fault. `isIntact` keeps a replica from discarding it. */
function blockUnreadable(store: string, seq: SeqNum, why: string, cause?: unknown): NarsesError {
  const remedy = "its checksum is right, so check the cluster file and the version of this program";
  return dataCorrupt(`block ${seq} of ${store} ${why}`, remedy, { path: store, seq, isIntact: true }, cause);
}

export function blockCorrupt(store: string, seq: SeqNum, why: string): NarsesError {
  return dataCorrupt(`block ${seq} of ${store} ${why}`, FETCH_STATE, { path: store, seq });
}

/**
 * Checks that blocks arrive in order. An existing block may be stored again, as happens in a replay after a crash.
 * @throws RangeError if the block would leave a gap.
 */
export function checkNext(seq: SeqNum, head: SeqNum | undefined): void {
  const next = head === undefined ? 0 : head + 1;
  if (seq > next) throw new RangeError(`block ${seq} leaves a gap: the next one is ${next}`);
}
