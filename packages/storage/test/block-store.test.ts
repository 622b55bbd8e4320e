import { randomBytes } from "node:crypto";
import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ClassicLevel } from "classic-level";
import { seqNum, type BlockStore } from "@narses/core";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { memoryBlockStore, openBlockStore, type MemoryBlockStore } from "../src/index.ts";
import { blockCompliance, type Harness } from "./compliance.ts";
import { block, copyOfFiles, expectCode, jsonCodec, temporaryDirectory } from "./helpers.ts";

blockCompliance(
  "memory",
  (): Harness<BlockStore> => ({
    ends: ["close", "kill", "power-cut"],
    open: () => Promise.resolve(memoryBlockStore()),
    reopen: async (blocks, end) => {
      if (end === "close") await blocks.close();
      return (blocks as MemoryBlockStore).reopen();
    },
  }),
);

blockCompliance("LevelDB", (): Harness<BlockStore> => {
  let directory = "";
  return {
    ends: ["close", "kill"],
    open: () => {
      directory = join(temporaryDirectory(), "blocks");
      return openBlockStore({ directory, codec: jsonCodec });
    },
    reopen: async (blocks, end) => {
      if (end === "kill") directory = copyOfFiles(directory);
      await blocks.close();
      return openBlockStore({ directory, codec: jsonCodec });
    },
  };
});

test("in memory, blocks that were not synced are gone after a crash", async () => {
  const blocks = memoryBlockStore();
  blocks.put(block(0));
  await blocks.sync();
  blocks.put(block(1));
  expect(blocks.reopen().head).toBe(0);
});

describe("LevelDB", () => {
  test("frees the disk space of pruned blocks", async () => {
    const directory = join(temporaryDirectory(), "blocks");
    const blocks = await openBlockStore({ directory, codec: jsonCodec });
    onTestFinished(() => blocks.close());
    const size = (): number =>
      readdirSync(directory).reduce((sum, name) => sum + statSync(join(directory, name)).size, 0);
    const sizes: number[] = [];
    for (let seq = 0; seq < 600; seq++) {
      blocks.put({ ...block(seq), results: [[randomBytes(20_000)]] });
      if (seq % 100 !== 99) continue;
      await blocks.sync();
      if (seq > 100) await blocks.prune(seqNum(seq - 100), new Set());
      sizes.push(size());
    }
    // 600 blocks were written, and never more than 200 kept
    expect(Math.max(...sizes)).toBeLessThan(3 * (sizes[1] ?? 0));
  });

  test("many large blocks are written in the background, and each sync covers all blocks put before it", async () => {
    const directory = join(temporaryDirectory(), "blocks");
    const blocks = await openBlockStore({ directory, codec: jsonCodec });
    const big = (seq: number) => ({ ...block(seq), results: [[new Uint8Array(150_000).fill(seq)]] });
    const expectBig = async (store: BlockStore, seq: number): Promise<void> => {
      const found = (await store.get(seqNum(seq)))?.results[0]?.[0];
      expect([found?.length, found?.every((byte) => byte === seq)]).toEqual([150_000, true]);
    };
    const syncs: Promise<void>[] = [];
    for (let seq = 0; seq < 30; seq++) {
      blocks.put(big(seq));
      if (seq % 7 === 0) syncs.push(blocks.sync());
      await expectBig(blocks, Math.floor(seq / 2));
    }
    await Promise.all(syncs);
    await blocks.close();
    const again = await openBlockStore({ directory, codec: jsonCodec });
    expect(again.head).toBe(29);
    for (const seq of [0, 15, 29]) await expectBig(again, seq);
    await again.close();
  });

  test("backfilled blocks are synced before they count as present, so a power cut leaves no hole", async () => {
    const write = vi.spyOn(ClassicLevel.prototype, "batch");
    onTestFinished(() => write.mockRestore());
    const blocks = await openBlockStore({ directory: join(temporaryDirectory(), "blocks"), codec: jsonCodec });
    blocks.put(block(0));
    await blocks.skip(seqNum(0), seqNum(3));
    write.mockClear();
    await blocks.fill([block(3), block(2)]);
    expect([write.mock.calls, blocks.gaps]).toEqual([[[expect.anything(), { sync: true }]], [{ first: 1, last: 1 }]]);
    await blocks.close();
  });

  test("sync covers what was put while another batch was under way", async () => {
    const directory = join(temporaryDirectory(), "blocks");
    const blocks = await openBlockStore({ directory, codec: jsonCodec });
    blocks.put(block(0));
    const first = blocks.sync();
    blocks.put(block(1));
    const second = blocks.sync();
    await Promise.all([first, second]);
    const copy = await openBlockStore({ directory: copyOfFiles(directory), codec: jsonCodec });
    expect(copy.head).toBe(1);
    await copy.close();
    await blocks.close();
  });

  test("a scrub reports a flipped bit anywhere in a table, but not a table that a killed process left unfinished", async () => {
    const options = { directory: join(temporaryDirectory(), "blocks"), codec: jsonCodec, scrub: true };
    const blocks = await openBlockStore(options);
    for (let seq = 0; seq < 20; seq++) blocks.put(block(seq));
    await blocks.close();
    await (await openBlockStore(options)).close(); // makes a table of its log
    const file = join(options.directory, readdirSync(options.directory).find((name) => name.endsWith(".ldb")) ?? "");
    const whole = readFileSync(file);
    const padding = whole.subarray(0, -8).findLastIndex((byte) => byte !== 0) + 1;
    for (let at = 0; at < padding; at++) {
      writeFileSync(file, whole.with(at, (whole[at] ?? 0) ^ (1 << (at % 8))), { flag: "r+" });
      const { data } = await expectCode("DATA_CORRUPT", () => openBlockStore(options));
      expect([data["file"], Number(data["offset"]) <= at], `byte ${at}`).toEqual([file, true]);
    }
    writeFileSync(file, whole);
    writeFileSync(join(options.directory, "000099.ldb"), whole.subarray(0, 500));
    const again = await openBlockStore(options);
    expect(await again.get(seqNum(19))).toEqual(block(19));
    await again.close();
  });

  test("a scrub reports and keeps a damaged log but accepts a torn one, and tables are kept when CURRENT is lost", async () => {
    const options = { directory: join(temporaryDirectory(), "blocks"), codec: jsonCodec, scrub: true };
    const blocks = await openBlockStore(options);
    for (let seq = 0; seq < 300; seq++) {
      blocks.put(block(seq));
      if (seq % 100 === 99) await blocks.sync();
    }
    await blocks.close();
    const named = (end: string): string =>
      join(options.directory, readdirSync(options.directory).find((name) => name.endsWith(end)) ?? "none");
    const file = named(".log");
    const whole = readFileSync(file);
    for (const at of [0, 5, 6, 100, 32_768, 40_000, whole.length - 2]) {
      writeFileSync(file, whole.with(at, (whole[at] ?? 0) ^ 128));
      expect((await expectCode("DATA_CORRUPT", () => openBlockStore(options))).data["file"], `byte ${at}`).toBe(
        named(".log"),
      );
    }
    for (const torn of [whole.subarray(0, -100), Buffer.from(whole).fill(0, whole.length - 100)]) {
      writeFileSync(file, torn);
      const copy = await openBlockStore({ ...options, directory: copyOfFiles(options.directory) });
      expect(copy.head).toBe(199);
      await copy.close();
    }
    await (await openBlockStore(options)).close();
    rmSync(named("CURRENT"));
    await expectCode("DATA_CORRUPT", () => openBlockStore({ ...options, scrub: false }));
    expect(existsSync(named(".ldb"))).toBe(true);
  });

  test("a missing store is not created if it must exist", async () => {
    const directory = join(temporaryDirectory(), "blocks");
    await expectCode("DATA_CORRUPT", () => openBlockStore({ directory, codec: jsonCodec, mustExist: true }));
    expect(existsSync(directory)).toBe(false);
    await (await openBlockStore({ directory, codec: jsonCodec })).close();
    await (await openBlockStore({ directory, codec: jsonCodec, mustExist: true })).close();
  });

  test("damaged, swapped, undecodable and missing blocks are DATA_CORRUPT with their slot", async () => {
    const directory = join(temporaryDirectory(), "blocks");
    const blocks = await openBlockStore({ directory, codec: jsonCodec });
    for (let seq = 0; seq <= 4; seq++) blocks.put(block(seq));
    await blocks.close();
    const key = (seq: number): Uint8Array => Uint8Array.of(0, 0, 0, 0, 0, 0, 0, seq);
    const db = new ClassicLevel<Uint8Array, Uint8Array>(directory, { keyEncoding: "view", valueEncoding: "view" });
    const value = new Uint8Array((await db.get(key(1))) ?? new Uint8Array(0));
    await db.put(key(1), value.with(30, (value[30] ?? 0) ^ 1));
    await db.put(key(2), value);
    await db.del(key(3));
    await db.put(key(0), new Uint8Array(3));
    await db.close();
    const again = await openBlockStore({ directory, codec: jsonCodec });
    for (const seq of [0, 1, 2, 3]) {
      const error = await expectCode("DATA_CORRUPT", () => again.get(seqNum(seq)));
      expect([error.data["seq"], error.message.includes(`block ${seq} `)]).toEqual([seq, true]);
    }
    expect(await again.get(seqNum(4))).toEqual(block(4));
    await again.close();
    const confused = await openBlockStore({ directory, codec: { ...jsonCodec, decodeBlock: () => block(2) } });
    await expectCode("DATA_CORRUPT", () => confused.get(seqNum(4)));
    await confused.close();
    const broken = await openBlockStore({
      directory,
      codec: {
        ...jsonCodec,
        decodeBlock: () => {
          throw new RangeError("no block");
        },
      },
    });
    await expectCode("DATA_CORRUPT", () => broken.get(seqNum(4)));
    await broken.close();
  });
});
