import { describe, expect, test } from "vitest";
import { SubpageCache } from "../src/split/subpage-cache.ts";
import { PageCache } from "../src/state/page-cache.ts";

const PAGE = new Uint8Array(1_200);

const held = (cache: PageCache, count: number): number[] =>
  Array.from({ length: count }, (_, i) => i).filter((bucket) => cache.use(bucket));

describe("page cache", () => {
  test("evicts clean pages above its byte limit, and recently used pages last", () => {
    const cache = new PageCache(100, 30_000, new SubpageCache(() => expect.unreachable()));
    for (let bucket = 0; bucket < 100; bucket++) {
      cache.add(bucket, PAGE);
      cache.use(7);
    }
    const kept = held(cache, 100);
    expect(kept.length).toBeGreaterThan(15);
    expect(kept.length).toBeLessThan(30);
    expect(kept).toContain(7);
  });

  test("never evicts a dirty page before it is frozen, and treats it like any other afterwards", () => {
    const cache = new PageCache(100, 5_000, new SubpageCache(() => expect.unreachable()));
    for (let bucket = 0; bucket < 50; bucket++) {
      cache.add(bucket, PAGE);
      cache.changed(bucket);
    }
    for (let bucket = 50; bucket < 100; bucket++) cache.add(bucket, PAGE);
    expect(held(cache, 50)).toHaveLength(50);
    cache.freeze();
    expect(held(cache, 100).length).toBeLessThan(6);
  });

  test("counts a page once, however often it is frozen", () => {
    const cache = new PageCache(100, 30_000, new SubpageCache(() => expect.unreachable()));
    for (let bucket = 0; bucket < 10; bucket++) cache.add(bucket, PAGE);
    for (let round = 0; round < 50; round++) {
      cache.changed(round % 10);
      cache.freeze();
    }
    cache.add(99, PAGE);
    expect(held(cache, 10)).toHaveLength(10);
  });
});
