import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { digest, seqNum, type BlockHeader } from "@narses/core";
import { expect, onTestFinished, test } from "vitest";
import { genesisHeader } from "../../runtime/src/startup/genesis.ts";
import { openRecentBlocks } from "../src/home/recent-blocks.ts";
import { recordingLogger } from "../../runtime/test/support/fakes.ts";
import { temporaryDirectory } from "../../../test/support/directories.ts";

const hash = (digit: string): ReturnType<typeof digest> => digest(digit.repeat(64));
const slot = (seq: number, parent = "a", batch = "b"): BlockHeader => ({
  ...genesisHeader(hash("0")),
  seq: seqNum(seq),
  parent: hash(parent),
  batchDigest: hash(batch),
});
/** A stored line in format 1. It records that slot 4, in a ring of four lines, gave the block cccc… */
const STORED = "aaaaaaaaaaaaaaaa bbbbbbbbbbbbbbbb cccccccccccccccccccc 96d5d405\n";

function directoryWith(content: string): string {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, "recent-blocks"), content);
  return directory;
}

function open(directory: string): ReturnType<typeof openRecentBlocks> {
  const recent = openRecentBlocks(directory, 4, recordingLogger());
  onTestFinished(() => recent.close());
  return recent;
}

test("a stored line conflicts only with a different block from the same parent and batch", () => {
  const recent = open(directoryWith(STORED));
  expect(recent.note(slot(4), hash("d"))).toBe("c".repeat(20));
  expect(readFileSync(recent.path, "utf8")).toBe(STORED);
  expect([
    recent.note(slot(4), hash("c")),
    recent.note(slot(4, "e"), hash("d")),
    recent.note(slot(4, "a", "e"), hash("d")),
  ]).toEqual([undefined, undefined, undefined]);
  recent.forget();
  expect(recent.note(slot(4), hash("d"))).toBeUndefined();
});

test("a damaged or truncated line is ignored", () => {
  for (const content of [STORED.replace("ccc", "cec"), STORED.slice(0, -3)])
    expect(open(directoryWith(content)).note(slot(4), hash("d"))).toBeUndefined();
});

test("the file never grows beyond its number of lines", () => {
  const recent = open(directoryWith(""));
  for (let seq = 1; seq <= 20; seq++) recent.note(slot(seq), hash("c"));
  expect(readFileSync(recent.path, "utf8")).toBe(STORED.repeat(4));
});

test("an unwritable file is reported once and stops nothing", () => {
  const logger = recordingLogger();
  const directory = join(directoryWith(""), "missing");
  const recent = openRecentBlocks(directory, 4, logger);
  expect([1, 2].map((seq) => recent.note(slot(seq), hash("c")))).toEqual([undefined, undefined]);
  expect(logger.lines).toHaveLength(1);
});
