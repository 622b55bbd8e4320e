/**
 * The unsigned frame with which replicas compare their blocks:
 *
 *   BLOCK_REPORT  header, seq u64, hash 32, count u16, and if the count is not 0:
 *                 hashes 32 × count, seq u64, count u16, results u32 × count, length u8, program
 */
import { FORK_HASHES_MAX, FORK_RESULTS_MAX, fromHex, type StateMessage } from "@narses/core";
import { writeHeader, type Context } from "../binary/context.ts";
import { hexDigest } from "../binary/hex-digest.ts";
import type { Reader } from "../binary/reader.ts";
import { TAG } from "../binary/tags.ts";
import type { Writer } from "../binary/writer.ts";
import { DIGEST_BYTES, HEADER_BYTES } from "../limits.ts";

type BlockReport = Extract<StateMessage, { type: "block-report" }>;

/** The longest description of a replica's program, whose length must fit one byte. */
const PROGRAM_BYTES_MAX = 255;
/** The size of the largest BLOCK_REPORT. A larger frame is rejected. */
export const BLOCK_REPORT_BYTES_MAX: number =
  HEADER_BYTES + 21 + (1 + FORK_HASHES_MAX) * DIGEST_BYTES + 4 * FORK_RESULTS_MAX + PROGRAM_BYTES_MAX;

export function writeBlockReport(w: Writer, c: Context, { seq, hash, fork }: BlockReport): void {
  writeHeader(w, TAG.BLOCK_REPORT, c.epoch);
  w.u64(seq);
  w.fixed("a block hash", fromHex(hash), DIGEST_BYTES);
  w.u16(fork?.hashes.length ?? 0);
  if (fork === undefined) return;
  for (const each of fork.hashes) w.fixed("a block hash", fromHex(each), DIGEST_BYTES);
  w.u64(fork.seq);
  w.u16(fork.results.length);
  for (const result of fork.results) w.u32(result);
  w.u8(fork.program.length);
  w.raw(Uint8Array.from(fork.program, (character) => character.charCodeAt(0)));
}

export function readBlockReport(r: Reader): BlockReport {
  const readHash = (): BlockReport["hash"] => hexDigest(r.take("block-report hash", DIGEST_BYTES));
  const head = { type: "block-report", seq: r.seq64("block-report seq", 1), hash: readHash() } as const;
  const count = r.count("block-report hashes", r.u16("block-report hashes"), FORK_HASHES_MAX, DIGEST_BYTES);
  if (count === 0) return head;
  const hashes = Array.from({ length: count }, readHash);
  const seq = r.seq64("block-report fork", count - 1);
  if (seq > head.seq) r.fail("block-report fork", `${seq}, after the last block ${head.seq}`);
  const length = r.count("block-report results", r.u16("block-report results"), FORK_RESULTS_MAX, 4);
  const results = Array.from({ length }, () => r.u32("block-report result"));
  const program = String.fromCharCode(...r.take("block-report program", r.u8("block-report program")));
  if (!/^[ -~]*$/.test(program)) r.fail("block-report program", "is not printable");
  return { ...head, fork: { seq, hashes, results, program } };
}
