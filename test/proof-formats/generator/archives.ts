/** The vectors of archives. */
import { crc32 } from "node:zlib";
import type { Input, Vector } from "../vector.ts";
import { chainFacts, type Block } from "./build-block.ts";
import { receipt, receiptDocument } from "./build-receipt.ts";
import { link, recordPath } from "./build-state.ts";
import { cat, u32, u48, u8, withByte } from "./bytes.ts";
import { accepted, refused } from "./expectations.ts";
import { blockAt, BLOCKS, BLOCKS_BEFORE_GROWTH, EPOCH_0, FOUNDERS, GROWN } from "./history.ts";
import type { HeaderFields } from "./parts.ts";
import { SOLO, withLinks } from "./signers.ts";

type Files = Readonly<Record<string, Buffer>>;

const nameOf = (first: number): string => `${String(first).padStart(15, "0")}.blocks`;

function segmentBytes(
  start: number,
  first: number,
  blocks: readonly Block[],
  magic = "NARSES ARCHIVE\n",
  format = 1,
): Buffer {
  const prelude = cat(magic, u8(format), u48(start));
  const frames = blocks.map(({ bytes }, i) => cat(u32(bytes.length), u32(crc32(cat(String(first + i), bytes))), bytes));
  return cat(prelude, u32(crc32(prelude)), ...frames);
}

/** Returns the segment with the blocks from `first` up to, but without, `end`. */
const segment = (start: number, first: number, end: number): Files => ({
  [nameOf(first)]: segmentBytes(start, first, BLOCKS.slice(first, end)),
});
const archive = (files: Files, cluster = FOUNDERS.text): Input => ({ form: "archive", cluster, files });

export function archiveVectors(): readonly Vector[] {
  const two = BLOCKS.slice(0, 2);
  const only = (bytes: Buffer): Input => archive({ [nameOf(0)]: bytes });
  const confirmed = (header: Partial<HeaderFields>): Input => ({
    form: "archive",
    cluster: FOUNDERS.text,
    files: segment(0, 0, 2),
    receiptFile: cat(receiptDocument(receipt(FOUNDERS, { header }).bytes)),
  });
  const fork = withLinks(FOUNDERS, link(FOUNDERS, recordPath(FOUNDERS, 128)));
  return [
    accepted(
      "archive-with-later-epochs",
      archive({ ...segment(0, 0, 3), ...segment(0, 3, 8), "cluster.json": cat(EPOCH_0.text), "notes.txt": cat("x") }),
      chainFacts(BLOCKS),
    ),
    accepted("archive-that-starts-late", archive(segment(1, 1, 3)), chainFacts(BLOCKS.slice(1, 3))),
    accepted(
      "archive-with-unused-segment",
      archive({ [nameOf(0)]: cat("x"), ...segment(1, 1, 2) }),
      chainFacts([blockAt(1)]),
    ),
    accepted("archive-confirmed-by-receipt", confirmed(blockAt(1).header), chainFacts(two)),
    accepted(
      "archive-that-confirms-a-receipt-of-the-founder",
      {
        form: "archive",
        cluster: GROWN,
        files: { [nameOf(0)]: segmentBytes(0, 0, BLOCKS_BEFORE_GROWTH) },
        receiptFile: cat(receiptDocument(receipt(FOUNDERS, { header: blockAt(1).header }).bytes)),
      },
      chainFacts(BLOCKS_BEFORE_GROWTH),
    ),
    refused("E7-archive-of-the-founder", archive(segment(0, 0, 2), GROWN)),
    refused("A1-no-segment", archive({}), "There is no block to report."),
    refused("A2-no-blocks", archive({ ...segment(0, 0, 2), ...segment(0, 2, 2) })),
    refused("A3-checksum", only(withByte(segmentBytes(0, 0, two), 25, 0))),
    refused("A4-text", only(segmentBytes(0, 0, two, "NARSES ARCHIVE\r"))),
    refused("A4-format", only(segmentBytes(0, 0, two, undefined, 2))),
    refused("A5-checksum", only(segmentBytes(0, 1, two))),
    refused("A6-missing-number", archive({ ...segment(0, 0, 2), [nameOf(3)]: segmentBytes(0, 3, [blockAt(2)]) })),
    refused("A6-empty-span", archive(segment(1_000, 1, 2)), "There is no block to verify."),
    refused("A7-other-start", archive({ [nameOf(1)]: segmentBytes(1, 1, [blockAt(2)]) })),
    refused("A8-other-cluster", archive({ ...segment(0, 0, 2), "cluster.json": cat(SOLO.text) })),
    refused("A9-other-history", archive({ ...segment(0, 0, 2), "cluster.json": cat(fork) }, EPOCH_0.text)),
    refused("A10-other-block", confirmed({ seq: 1 })),
    refused("A10-later-block", confirmed(blockAt(2).header)),
  ];
}
