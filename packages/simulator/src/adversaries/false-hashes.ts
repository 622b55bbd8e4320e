/** Falsifies the block hashes that a Byzantine replica reports, to make correct replicas believe in a fork. */
import { seqNum, toHex, type Digest, type StateMessage } from "@narses/core";
import type { Random } from "../base/random.ts";

type BlockReport = Extract<StateMessage, { type: "block-report" }>;

export function falsifyReport(report: BlockReport, random: Random): BlockReport {
  if (random.chance(0.2)) return report;
  const invented = (): Digest => toHex(Uint8Array.from({ length: 32 }, () => random.int(0, 255))) as Digest;
  const seq = seqNum(Math.max(1, report.seq + random.pick([0, 0, 0, -1, -9, 1, 2 ** 40])));
  const head = { type: "block-report", seq, hash: invented() } as const;
  if (random.chance(0.5)) return head;
  const first = random.int(1, Math.min(seq, report.seq));
  const hashes = Array.from({ length: Math.min(first, 3) }, invented);
  return { ...head, fork: { seq: seqNum(first), hashes, results: [random.int(0, 9)], program: "a lie" } };
}
