/**
 * Encodes reply records. A record keeps the results of consecutive bundles in the replicated state until the client
 * acknowledges them.
 */
import { bytesEqual, copyInto, fromHex, NarsesError, seqNum, type Digest, type SeqNum } from "@narses/core";

export interface KeptReply {
  /** The digest of the bundle. A different bundle that reuses the same request ids does not get these results. */
  readonly bundleDigest: Digest;
  /** The slot of the block that holds the results. `leafIndex` is the bundle's index in that block. */
  readonly seq: SeqNum;
  readonly leafIndex: number;
  /** One result per operation. The list is empty when the results are too large to keep. */
  readonly results: readonly Uint8Array[];
}

/**
 * The size of a reply's header. A record is a sequence of replies, and all integers are big-endian:
 * - header: digest (32 bytes), seq u64, leafIndex u32, count u32
 * - for each result: length u32, bytes
 */
const HEADER_BYTES = 48;

export function replyBytes(results: readonly Uint8Array[]): number {
  let bytes = HEADER_BYTES;
  for (const result of results) bytes += 4 + result.length;
  return bytes;
}

/** Writes a reply at `start`. The target must have room there for {@link replyBytes} bytes. */
export function putReply(
  target: Uint8Array,
  start: number,
  { bundleDigest, seq, leafIndex, results }: KeptReply,
): void {
  target.set(fromHex(bundleDigest), start);
  putU32(target, start + 32, Math.floor(seq / 2 ** 32));
  putU32(target, start + 36, seq >>> 0);
  putU32(target, start + 40, leafIndex);
  putU32(target, start + 44, results.length);
  let at = start + HEADER_BYTES;
  for (const result of results) {
    putU32(target, at, result.length);
    copyInto(target, at + 4, result);
    at += 4 + result.length;
  }
}

function putU32(target: Uint8Array, at: number, value: number): void {
  for (let i = 0; i < 4; i++) target[at + i] = value >>> (24 - 8 * i);
}

/**
 * Returns the reply to exactly this bundle, if the record holds one.
 * @throws NarsesError DATA_CORRUPT if the record is malformed. Only {@link putReply} writes records, so the state is
 * then damaged.
 */
export function findReply(bytes: Uint8Array, bundleDigest: Digest): KeptReply | undefined {
  const wanted = fromHex(bundleDigest);
  const data = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let found: KeptReply | undefined;
  for (let start = 0; start < bytes.length;) {
    if (start + HEADER_BYTES > bytes.length) throw corrupt();
    const results: Uint8Array[] = [];
    let at = start + HEADER_BYTES;
    for (let left = data.getUint32(start + 44); left > 0; left--) {
      if (at + 4 > bytes.length) throw corrupt();
      const end = at + 4 + data.getUint32(at);
      if (end > bytes.length) throw corrupt();
      results.push(bytes.slice(at + 4, end));
      at = end;
    }
    if (bytesEqual(bytes.subarray(start, start + 32), wanted)) {
      found = {
        bundleDigest,
        seq: seqNum(Number(data.getBigUint64(start + 32))),
        leafIndex: data.getUint32(start + 40),
        results,
      };
    }
    start = at;
  }
  return found;
}

/**
 * Returns the slot of each reply in a record. A slot may appear more than once.
 * @throws NarsesError DATA_CORRUPT if the record is malformed.
 */
export function blocksOfReplies(bytes: Uint8Array): readonly SeqNum[] {
  const data = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const found: SeqNum[] = [];
  for (let at = 0; at < bytes.length;) {
    if (at + HEADER_BYTES > bytes.length) throw corrupt();
    found.push(seqNum(Number(data.getBigUint64(at + 32))));
    const results = data.getUint32(at + 44);
    at += HEADER_BYTES;
    for (let i = 0; i < results; i++) {
      if (at + 4 > bytes.length) throw corrupt();
      at += 4 + data.getUint32(at);
    }
  }
  return found;
}

const corrupt = (): NarsesError =>
  new NarsesError(
    "DATA_CORRUPT",
    "a reply record of the replicated state cannot be decoded; follow the runbook for a lost disk",
  );
