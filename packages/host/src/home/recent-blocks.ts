/**
 * Records the hashes of the latest blocks before any result is sent, to detect rules that were changed without a new
 * `version`. Blocks reach the disk in batches, so a killed process loses the latest ones. Changed rules would then
 * execute those slots again and silently rewrite blocks that receipts name.
 *
 * The file is a ring of lines, indexed by the slot modulo the number of lines. Each line holds the prefixes of three
 * hashes and their CRC-32:
 *
 *     PARENT BATCH BLOCK CRC        16, 16, 20 and 8 hex digits
 *
 * The same batch after the same parent must give the same block, so a line never becomes outdated. The file is never
 * synced, so it survives a killed process but perhaps not a power cut. Missing or damaged lines are ignored.
 */
import { closeSync, constants, openSync, readSync, writeSync } from "node:fs";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { describeError, type BlockHeader, type Digest, type Logger, toHex } from "@narses/core";
import type { RecentBlocks } from "@narses/runtime";

const FILE = "recent-blocks";
const LINE_BYTES = 64;
const CAUSE_DIGITS = 16;
const BLOCK_DIGITS = 20;

const causeOf = ({ parent, batchDigest }: Pick<BlockHeader, "parent" | "batchDigest">): string =>
  `${parent.slice(0, CAUSE_DIGITS)} ${batchDigest.slice(0, CAUSE_DIGITS)}`;

function sealed(text: string): string {
  const crc = crc32(text);
  return `${text} ${toHex(Uint8Array.of(crc >>> 24, crc >>> 16, crc >>> 8, crc))}\n`;
}

/** Returns the recorded block hashes, keyed by parent hash and batch digest. */
function readLines(fd: number, lines: number): Map<string, string> {
  const bytes = Buffer.alloc(lines * LINE_BYTES);
  const length = readSync(fd, bytes, 0, bytes.length, 0);
  const found = new Map<string, string>();
  for (let at = 0; at + LINE_BYTES <= length; at += LINE_BYTES) {
    const line = bytes.toString("latin1", at, at + LINE_BYTES);
    const text = line.slice(0, line.lastIndexOf(" "));
    if (sealed(text) === line) found.set(text.slice(0, -BLOCK_DIGITS - 1), text.slice(-BLOCK_DIGITS));
  }
  return found;
}

/**
 * Opens the file. `lines` must exceed the number of slots that can be executed but not yet stored. If the file cannot
 * be read or written, one warning is logged and the replica carries on.
 */
export function openRecentBlocks(directory: string, lines: number, logger: Logger): RecentBlocks & { close(): void } {
  const path = join(directory, FILE);
  let fd: number | undefined;
  let before = new Map<string, string>();
  const close = (): void => {
    const open = fd;
    fd = undefined;
    if (open !== undefined) closeSync(open);
  };
  const attempt = (use: () => void): void => {
    try {
      use();
    } catch (error) {
      logger.warn(
        { path, error: describeError(error) },
        `${path} cannot be read or written: after a crash, the replica may not detect ` +
          "that the application's rules changed without a new version",
      );
      attempt(close);
    }
  };
  attempt(() => {
    fd = openSync(path, constants.O_RDWR | constants.O_CREAT, 0o600);
    before = readLines(fd, lines);
  });
  return {
    path,
    close,
    forget: () => before.clear(),
    has: (parent, batchDigest) => before.size > 0 && before.has(causeOf({ parent, batchDigest })),
    note(header: BlockHeader, hash: Digest): string | undefined {
      const cause = causeOf(header);
      const earlier = before.size > 0 ? before.get(cause) : undefined;
      if (earlier !== undefined && !hash.startsWith(earlier)) return earlier;
      attempt(
        () =>
          fd !== undefined &&
          writeSync(fd, sealed(`${cause} ${hash.slice(0, BLOCK_DIGITS)}`), (header.seq % lines) * LINE_BYTES),
      );
      return undefined;
    },
  };
}
