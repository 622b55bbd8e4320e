/** Tests that damage in LevelDB's files is found before LevelDB reads it, and that a salvage loses little. */
import { randomBytes } from "node:crypto";
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { seqNum, type Block, type BlockStore, type NarsesError } from "@narses/core";
import { hasher } from "@narses/crypto";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import {
  openBlockStore,
  openStateStore,
  salvageBlocks,
  salvageFiles,
  scrubBlocks,
  scrubFiles,
  stageAllPages,
} from "../src/index.ts";
import { CHECKED_AT_OPEN_BYTES } from "../src/level/guard.ts";
import { encodeLog, readLog } from "../src/level/log-file.ts";
import { block, expectCode, hex, jsonCodec as codec, temporaryDirectory } from "./helpers.ts";
import { TABLE_TRUSTED_MS } from "../src/level/guard.ts";

const BLOCKS = 200;

function flip(file: string, at: number, mask = 1): void {
  const bytes = readFileSync(file);
  writeFileSync(file, bytes.with(at, (bytes.at(at) ?? 0) ^ mask), { flag: "r+" });
}

const named = (directory: string, pattern: RegExp): string =>
  join(
    directory,
    readdirSync(directory)
      .sort()
      .find((name) => pattern.test(name)) ?? "none",
  );

/** Returns a closed store, whose blocks are in a log. Opening it once more turns the log into a table. */
async function stored(inTable: boolean): Promise<string> {
  const directory = join(temporaryDirectory(), "blocks");
  const blocks = await openBlockStore({ directory, codec });
  for (let seq = 0; seq < BLOCKS; seq++) {
    blocks.put(block(seq));
    if (seq % 10 === 9) await blocks.sync();
  }
  await blocks.close();
  if (inTable) await (await openBlockStore({ directory, codec })).close();
  return directory;
}

/** Returns the slots that a salvage has lost. All other blocks must be right. */
async function lostIn(directory: string): Promise<readonly number[]> {
  await expectCode("DATA_CORRUPT", () => openBlockStore({ directory, codec }));
  const { hasGenesis } = await salvageBlocks(directory);
  const blocks = await openBlockStore({ directory, codec, scrub: true });
  const lost = hasGenesis ? [] : [0];
  for (let seq = lost.length; seq < BLOCKS; seq++) {
    const found = await blocks.get(seqNum(seq));
    if (found === undefined) lost.push(seq);
    else expect(found).toEqual(block(seq));
  }
  await blocks.close();
  return lost;
}

describe("a salvage of the block store", () => {
  test.for([
    ["the first data block of a table", /ldb$/, 10, true],
    ["a later data block", /ldb$/, 3_000, true],
    ["the index", /ldb$/, -60, false],
    ["the footer", /ldb$/, -47, false],
    ["the magic number", /ldb$/, -1, false],
    ["the manifest", /^MANIFEST/, -3, false],
    ["the length of a record in the manifest", /^MANIFEST/, 5, false],
    ["CURRENT", /^CURRENT/, 12, false],
  ] as const)("after a flip in %s keeps the intact blocks", async ([, pattern, at, losesBlocks]) => {
    const directory = await stored(true);
    flip(named(directory, pattern), at);
    const lost = await lostIn(directory);
    expect(lost.length > 0).toBe(losesBlocks);
    expect(lost.length).toBeLessThan(20);
  });

  test("after a flip in the log keeps the blocks before and after the damage, and the damaged file", async () => {
    const directory = await stored(false);
    const log = named(directory, /\.log$/);
    flip(log, 20_000);
    const damaged = readFileSync(log);
    const lost = await lostIn(directory);
    expect(lost, "the blocks of one write").toHaveLength(10);
    expect(readFileSync(named(`${directory}.damaged`, /\.log$/)).equals(damaged)).toBe(true);
  });

  test("is repeated if a crash has interrupted it", async () => {
    const directory = await stored(true);
    writeFileSync(join(directory, "REBUILDING"), "");
    rmSync(named(directory, /^MANIFEST/));
    expect(await lostIn(directory)).toEqual([]);
  });

  test("does not bring back blocks that a state transfer has removed", async () => {
    const directory = await stored(true);
    const blocks = await openBlockStore({ directory, codec });
    await blocks.skip(seqNum(99), seqNum(300));
    await blocks.close();
    for (const name of readdirSync(directory)) if (name.endsWith(".log")) rmSync(join(directory, name));
    await salvageBlocks(directory);
    const again = await openBlockStore({ directory, codec });
    expect(again.head).toBe(99);
    await again.close();
  });
});

test("a flipped length in the last record of a log is not taken for a torn write", () => {
  const records = [Buffer.alloc(32_768 - 14, 1), Buffer.alloc(70_000, 2), Buffer.from("last\0")];
  const log = encodeLog(records);
  expect(readLog(log).records.map(hex)).toEqual(records.map(hex));
  const last = log.length - 12;
  expect(readLog(log.subarray(0, -2)).damage).toBeUndefined();
  for (let bit = 8 * last; bit < 8 * log.length; bit++) {
    const flipped = Buffer.from(log.with(bit >>> 3, log.readUInt8(bit >>> 3) ^ (1 << (bit & 7))));
    expect(readLog(flipped).damage, `bit ${bit}`).toBe(last);
  }
});

async function readAll(blocks: BlockStore): Promise<void> {
  for await (const _bytes of scrubBlocks(blocks));
}

test("a table that is damaged while its store is open is reported by a read and by a scrub", async () => {
  const directory = await stored(true);
  const reported: NarsesError[] = [];
  const blocks = await openBlockStore({ directory, codec, onDamage: (error) => reported.push(error) });
  await readAll(blocks);
  const file = named(directory, /ldb$/);
  // LevelDB has read the footer already, so only the guard can notice this.
  flip(file, -1);
  await expectCode("DATA_CORRUPT", () => [...scrubFiles(directory)]);
  const laterMs = performance.now() + TABLE_TRUSTED_MS;
  const now = vi.spyOn(performance, "now").mockReturnValue(laterMs);
  onTestFinished(() => now.mockRestore());
  await expectCode("DATA_CORRUPT", () => blocks.get(seqNum(7)));
  expect(reported.map(({ data }) => data["file"])).toEqual([file]);
  await blocks.close();
});

test("an old table of a large store is verified when it is read, or at the start after an early crash", async () => {
  const directory = join(temporaryDirectory(), "blocks");
  const padding = randomBytes(2 << 20);
  const large = {
    encodeBlock: (one: Block) => Buffer.concat([padding, codec.encodeBlock(one)]),
    decodeBlock: (bytes: Uint8Array) => codec.decodeBlock(bytes.subarray(padding.length)),
  };
  const last = CHECKED_AT_OPEN_BYTES / padding.length + 16;
  const blocks = await openBlockStore({ directory, codec: large });
  for (let seq = 0; seq <= last; seq++) {
    blocks.put(block(seq));
    await blocks.sync();
  }
  await blocks.close();
  const file = named(directory, /ldb$/);
  flip(file, -60);

  const again = await openBlockStore({ directory, codec: large });
  expect(await again.get(seqNum(last))).toEqual(block(last));
  expect((await expectCode("DATA_CORRUPT", () => again.get(seqNum(1)))).data["file"]).toBe(file);
  const crashed = join(temporaryDirectory(), "blocks");
  cpSync(directory, crashed, { recursive: true });
  await again.close();
  await expectCode("DATA_CORRUPT", () => openBlockStore({ directory: crashed, codec: large }));
});

test("a rebuilt state has its newest values, and its pages can be staged for a transfer", async () => {
  const options = { directory: join(temporaryDirectory(), "state"), hasher };
  let oldest = "";
  for (let seq = 0; seq < 3; seq++) {
    const state = await openStateStore(options);
    for (let key = 0; key < 50; key++) state.put(`a/${key}`, Uint8Array.of(seq));
    await state.checkpoint(seqNum(seq));
    await state.close();
    oldest = named(options.directory, /ldb$/);
  }
  flip(oldest, 10);
  await expectCode("DATA_CORRUPT", () => openStateStore(options));
  await salvageFiles(options.directory);
  const state = await openStateStore(options);
  for (let key = 0; key < 50; key++) expect(state.get(`a/${key}`)).toEqual(Uint8Array.of(2));
  await state.close();

  await stageAllPages(options.directory);
  const empty = await openStateStore(options);
  expect([empty.fresh, empty.get("a/0"), (await empty.stage()).staged.size]).toEqual([true, undefined, 50]);
  await empty.close();
});
