/**
 * Pages share slabs and move between them. No page may lose a byte, and the space that pages leave must be reclaimed.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { PageArena } from "../src/state/page-arena.ts";

const BUCKETS = 64;

test("pages keep their bytes while their neighbours grow, shrink and disappear", async () => {
  // Slabs of so few buckets have 4 KiB: pages above 455 bytes get their own, and one of 3,641 fills a slab exactly.
  const length = fc.oneof({ weight: 12, arbitrary: fc.nat(500) }, fc.constantFrom(0, 3_641, 9_000));
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(BUCKETS - 1), length), { minLength: 600, maxLength: 600 }), (changes) => {
      const arena = new PageArena(BUCKETS);
      const model = Array.from({ length: BUCKETS }, () => Buffer.alloc(0));
      changes.forEach(([bucket, bytes], step) => {
        const before = model[bucket] ?? Buffer.alloc(0);
        arena.resize(bucket, bytes);
        arena.view(bucket).fill(step, before.length);
        model[bucket] = Buffer.concat([before, Buffer.alloc(bytes, step)], bytes);
        if (arena.capacity(bucket) > 2 * bytes) expect.fail(`${arena.capacity(bucket)} bytes of room for ${bytes}`);
        if (step % 20 === 19) expect(model.findIndex((page, i) => !page.equals(arena.view(i)))).toBe(-1);
      });
    }),
    { numRuns: 30 },
  );
});

test("growing pages take less than twice their size, and free their memory when they are dropped", () => {
  const buckets = 4_096;
  const arena = new PageArena(buckets);
  for (let round = 1; round <= 30; round++) {
    // Those that stay behind keep every slab from emptying by itself.
    for (let bucket = 0; bucket < buckets; bucket++) if (bucket % 50 >= round) arena.resize(bucket, 200 * round);
  }
  const bytes = Array.from({ length: buckets }, (_, bucket) => arena.length(bucket)).reduce(
    (sum, length) => sum + length,
  );
  expect(arena.bytesHeld).toBeLessThan(2 * bytes);
  for (let bucket = 0; bucket < buckets; bucket++) if (bucket % 20 !== 0) arena.resize(bucket, 0);
  arena.shrink();
  expect(arena.bytesHeld).toBeLessThan(bytes / 7);
});
