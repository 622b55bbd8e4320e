/** When a stream of blocks may end because replicas say that they lack a block. */
import { NarsesError, quorums } from "@narses/core";
import { expect, onTestFinished, test, vi } from "vitest";
import { streamBlocks } from "../src/blocks/block-stream.ts";
import type { Epochs } from "../src/epochs/epochs.ts";
import { systemTimers } from "../src/support/timers.ts";

/** Waits for block 6 of an idle cluster for a minute, while some replicas claim to lack it. */
async function outcomeWith(denying: number): Promise<unknown> {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const epochs = { current: { quorums: quorums(4), replyQuorum: 2, replicas: [0, 1, 2, 3] } } as unknown as Epochs;
  const call = async (replica: number) => {
    if (replica < denying) throw new NarsesError("CALL_FAILED", "refused", { answer: { code: "BLOCKS_MISSING" } });
    await new Promise((resolve) => setTimeout(resolve, 2_000));
    return { epoch: 0, head: 5, hashes: [], blocks: [] };
  };
  const stop = new AbortController();
  const next = streamBlocks({ epochs, call, timers: systemTimers }, { from: 6, signal: stop.signal }).next();
  const outcome = next.catch((error: unknown) => error);
  await vi.advanceTimersByTimeAsync(60_000);
  stop.abort("still waiting");
  return outcome;
}

test("one replica cannot end a stream by claiming that the next block is missing", async () => {
  expect(await outcomeWith(1)).toBe("still waiting");
});

test("f + 1 such replicas end it, if the others do not deliver the block", async () => {
  expect(await outcomeWith(2)).toHaveProperty("code", "BLOCKS_PRUNED");
});
