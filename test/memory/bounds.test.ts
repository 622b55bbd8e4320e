/** Compares what each cache and queue counts with the memory that is freed when it is dropped. */
import { setImmediate as turn } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { toHex } from "@narses/core";
import { expect, test } from "vitest";
import { HOLDERS } from "./holders.ts";

/** Covers the fixed parts of a holder, and what the test runner allocates meanwhile. */
const SLACK_BYTES = 512 << 10;

setFlagsFromString("--expose-gc");
// A collection must free no code, and no compiler thread may keep a holder alive.
setFlagsFromString("--no-flush-bytecode");
setFlagsFromString("--max-optimized-bytecode-size=0");
const collect = runInNewContext("gc") as () => void;

async function usedBytes(): Promise<number> {
  await turn();
  collect();
  // Buffers are freed in the background, and the next collection waits for that.
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

test.each(Object.entries(HOLDERS))("the count covers the memory of %s", async (_, fill) => {
  const kept = new Set<unknown>();
  const countedBytes = await Promise.resolve()
    .then(fill)
    .then(([holder, bytes]) => {
      kept.add(holder);
      return bytes;
    });
  const withHolder = await usedBytes();
  kept.clear();
  const heldBytes = withHolder - (await usedBytes());
  expect(heldBytes).toBeLessThan(countedBytes + SLACK_BYTES);
  expect(heldBytes).toBeGreaterThan(countedBytes / 16);
});

// These are the lengths of a subpage's name on the wire and in the database, and of a signature.
test.each([33, 37, 64])("the hexadecimal form of %i bytes takes little more memory than its digits", async (length) => {
  const count = 20_000;
  const texts = Array.from({ length: count }, (_, i) => toHex(new Uint8Array(length).fill(i)));
  const withTexts = await usedBytes();
  texts.length = 0;
  const bytesOfOne = (withTexts - (await usedBytes())) / count;
  expect(bytesOfOne).toBeLessThan(4 * length);
  expect(bytesOfOne).toBeGreaterThan(length);
});
