/** Tests which old blocks the pruner removes and which it keeps. */
import { digest, seqNum, type Block, type SeqNum } from "@narses/core";
import { hasher } from "@narses/crypto";
import { memoryBlockStore, memoryStateStore, type MemoryBlockStore, type MemoryState } from "@narses/storage";
import { describe, expect, test } from "vitest";
import { putReply, replyBytes } from "../../execution/src/sessions/reply-record.ts";
import { genesisHeader } from "../src/startup/genesis.ts";
import { PRUNE_BLOCKS_MAX, PRUNE_BYTES, PRUNE_INTERVALS } from "../src/limits.ts";
import type { KeepBlocks } from "../src/base/stores.ts";
import { createPruner, type Pruner } from "../src/transfer/pruner.ts";
import { newCounters } from "../src/telemetry/counters.ts";
import { recordingLogger } from "./support/fakes.ts";

const INTERVAL = 4;
const STEP = PRUNE_INTERVALS * INTERVAL;
const DAY_MS = 86_400_000;
const id = digest("11".repeat(32));

interface Rig {
  readonly pruner: Pruner;
  readonly blocks: MemoryBlockStore;
  readonly state: MemoryState;
  /** Adds blocks up to `head`, one per hour, and makes a checkpoint at `head`. */
  grow(head: number): Promise<void>;
  /** Ticks until nothing more is removed. */
  run(): Promise<void>;
  stable: number;
  paused: boolean;
  wallMs: number;
  readonly archiveMark: { seq: number | undefined };
  /** The free bytes of a frozen disk with a reserve of 1,000. */
  frozenWith: number | undefined;
  readonly logger: ReturnType<typeof recordingLogger>;
}

async function setUp(keep: KeepBlocks | undefined, timeOf = (seq: number) => (seq * DAY_MS) / 24): Promise<Rig> {
  const blocks = memoryBlockStore();
  const state = await memoryStateStore({ hasher, bucketBits: 8 });
  const root = state.root();
  const archiveMark = { seq: undefined };
  const logger = recordingLogger();
  const rig: Rig = {
    archiveMark,
    logger,
    wallMs: Date.now(),
    frozenWith: undefined,
    blocks,
    state,
    stable: 0,
    paused: false,
    pruner: createPruner({
      keep,
      state,
      blocks,
      checkpointInterval: INTERVAL,
      counters: newCounters(),
      logger,
      archiveMark,
      wallMs: () => rig.wallMs,
      diskSpace: {
        get frozen() {
          return rig.frozenWith !== undefined;
        },
        get status() {
          return {
            directory: "",
            freeBytes: rig.frozenWith ?? 1e9,
            reserveBytes: 1_000,
            resumeBytes: 2_000,
            frozenMs: 0,
          };
        },
      },
      settled: { seq: async () => seqNum(rig.stable) },
      paused: () => rig.paused,
      stopped: () => false,
      fatal: (error) => {
        throw error;
      },
    }),
    async grow(head) {
      for (let seq = (blocks.head ?? -1) + 1; seq <= head; seq++) {
        blocks.put({
          header: { ...genesisHeader(root), seq: seqNum(seq), timestampMs: timeOf(seq) },
          batch: undefined,
          results: [],
          certificate: undefined,
        } satisfies Block);
      }
      await state.checkpoint(seqNum(head - 1));
      await state.checkpoint(seqNum(head));
      rig.stable = head;
    },
    async run() {
      for (let i = 0; i < 20; i++) {
        rig.pruner.tick();
        await rig.pruner.idle();
      }
    },
  };
  return rig;
}

/** Stores a record with unacknowledged replies in the blocks `seq` and `seq + 2`. */
function keepReply(state: MemoryState, client: string, seq: number): void {
  const reply = { bundleDigest: id, seq: seqNum(seq), leafIndex: 0, results: [Uint8Array.of(1, 2, 3)] };
  const bytes = new Uint8Array(2 * replyBytes(reply.results));
  putReply(bytes, 0, reply);
  putReply(bytes, bytes.length / 2, { ...reply, seq: seqNum(seq + 2) });
  state.put(`r/${client}/0/1`, bytes);
}

const has = async (blocks: MemoryBlockStore, seq: number): Promise<boolean> =>
  (await blocks.get(seqNum(seq))) !== undefined;

describe("old blocks", () => {
  test("are removed without waiting for a whole batch if they are large", async () => {
    const rig = await setUp({ blocks: 10 });
    rig.blocks.bytesOf = async (first, last) => ((last - first + 1) * PRUNE_BYTES) / 20;
    await rig.grow(28);
    await rig.run();
    expect(rig.blocks.pruned).toBeUndefined();
    await rig.grow(32);
    await rig.run();
    expect(rig.blocks.pruned).toBe(22);
  });

  test("are kept if no retention policy is set", async () => {
    const rig = await setUp(undefined);
    await rig.grow(3 * STEP);
    await rig.run();
    expect(rig.blocks.pruned).toBeUndefined();
  });

  test("are removed in batches once there are enough, and the configured number is kept", async () => {
    const rig = await setUp({ blocks: 100 });
    await rig.grow(STEP + 99);
    await rig.run();
    expect(rig.blocks.pruned).toBeUndefined();
    await rig.grow(STEP + 102);
    await rig.run();
    expect([rig.blocks.pruned, await has(rig.blocks, 0), await has(rig.blocks, STEP + 3)]).toEqual([
      STEP + 2,
      true,
      true,
    ]);
  });

  test("are all removed even if the initial backlog is large", async () => {
    const rig = await setUp({ blocks: 10 });
    await rig.grow(2 * PRUNE_BLOCKS_MAX + 500);
    await rig.run();
    expect(rig.blocks.pruned).toBe(2 * PRUNE_BLOCKS_MAX + 490);
  });

  test("are kept from the second-last stable checkpoint onwards, whatever the policy", async () => {
    const rig = await setUp({ blocks: 1 });
    await rig.grow(3 * STEP);
    rig.stable = 2 * STEP;
    await rig.run();
    expect(rig.blocks.pruned).toBe(2 * STEP - INTERVAL - 1);
  });

  test("are aged by the cluster's time and not by this machine's clock", async () => {
    const rig = await setUp({ days: 10 });
    await rig.grow(600); // The head is 25 days after genesis, in 1970.
    await rig.run();
    expect(rig.blocks.pruned).toBe(358); // Block 360 is exactly 10 days old, and block 359 stays as the proof.
  });

  test("are not aged by an agreed time that is ahead of this machine's clock", async () => {
    const rig = await setUp({ days: 10 });
    rig.wallMs = 20 * DAY_MS;
    await rig.grow(600);
    await rig.run();
    expect(rig.blocks.pruned).toBe(238);
  });

  test("are removed even in a small batch when the disk is full, if there is room to do so", async () => {
    const rig = await setUp({ blocks: 10 });
    await rig.grow(40);
    await rig.run();
    rig.frozenWith = 100;
    await rig.run();
    expect(rig.blocks.pruned).toBeUndefined();
    rig.frozenWith = 900;
    await rig.run();
    expect(rig.blocks.pruned).toBe(30);
  });

  test("are kept until the archive has them, and the replica says once that it waits", async () => {
    const rig = await setUp({ blocks: 10 });
    rig.archiveMark.seq = 0;
    for (const head of [2 * STEP, 3 * STEP]) {
      await rig.grow(head);
      await rig.run();
    }
    expect(rig.blocks.pruned).toBeUndefined();
    expect(rig.logger.lines.map(({ message }) => message)).toEqual([expect.stringContaining("has not reported them")]);
    rig.archiveMark.seq = STEP + 7;
    await rig.run();
    expect(rig.blocks.pruned).toBe(STEP + 7);
  });

  test("are kept while pruning is paused, and those that were removed before are not wanted again", async () => {
    const rig = await setUp({ blocks: 10, isPaused: true });
    await rig.grow(3 * STEP);
    await rig.blocks.prune(seqNum(20), new Set());
    await rig.run();
    expect([rig.blocks.pruned, rig.pruner.keepsFrom]).toEqual([20, 21]);
  });

  test("are kept while they hold an unacknowledged reply, although their neighbours are removed", async () => {
    const rig = await setUp({ blocks: 10 });
    keepReply(rig.state, "aa", 50);
    keepReply(rig.state, "bb", 70);
    await rig.grow(STEP + 100);
    await rig.run();
    expect(await Promise.all([49, 50, 51, 52, 70, 72, 73].map((seq) => has(rig.blocks, seq)))).toEqual([
      false,
      true,
      false,
      true,
      true,
      true,
      false,
    ]);
    rig.state.delete("r/aa/0/1"); // The client acknowledges its replies.
    await rig.grow(2 * STEP + 200);
    await rig.run();
    expect(await Promise.all([50, 52, 70, 72].map((seq) => has(rig.blocks, seq)))).toEqual([false, false, true, true]);
  });

  test("are kept while the state is being replaced", async () => {
    const rig = await setUp({ blocks: 10 });
    rig.paused = true;
    await rig.grow(2 * STEP);
    await rig.run();
    expect(rig.blocks.pruned).toBeUndefined();
    rig.paused = false;
    await rig.run();
    expect(rig.blocks.pruned satisfies SeqNum | undefined).toBe(2 * STEP - 10);
  });
});

describe("the age of blocks", () => {
  test.each([
    ["no block is old", 90, undefined, 1],
    ["the old blocks end below the gap", 15, 238, 1],
    ["the old blocks end inside the gap", 10, 299, 1],
    ["a block above the gap is old", 5, 478, 0],
  ])("is never taken from a gap, when %s", async (_when, days, pruned, gaps) => {
    const rig = await setUp({ days });
    await rig.grow(300);
    await rig.blocks.skip(seqNum(300), seqNum(400));
    await rig.grow(600);
    await rig.run();
    expect([rig.blocks.pruned, rig.blocks.gaps.length]).toEqual([pruned, gaps]);
  });

  test("is not taken from blocks that only repeat an old time", async () => {
    const rig = await setUp({ days: 10 }, (seq) => (seq > 500 ? 100 * DAY_MS : Math.min(seq, 200)));
    await rig.grow(600);
    await rig.run();
    expect(rig.blocks.pruned).toBe(199);
  });

  test("is not taken from an earlier pruning, so blocks that were removed too early are wanted again", async () => {
    const rig = await setUp({ days: 90 });
    await rig.grow(600);
    await rig.blocks.prune(seqNum(400), new Set());
    await rig.run();
    expect(rig.pruner.holdings).toEqual({ held: [{ first: 401, last: 600 }], keepsFrom: 1, keepsAll: false });
  });

  test("stays known after a correct pruning, so nothing is wanted again", async () => {
    const rig = await setUp({ days: 10 });
    await rig.grow(600);
    await rig.blocks.prune(seqNum(358), new Set());
    await rig.run();
    expect(rig.pruner.keepsFrom).toBe(359);
  });
});
