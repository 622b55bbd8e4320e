/** Compares the snapshots of the state's backend with copies of a plain map, while pages change and move. */
import { expect, onTestFinished, test } from "vitest";
import type { BackendSnapshot } from "../src/state/backend.ts";
import { openLevelBackend, temporaryDirectory } from "./helpers.ts";

const BUCKETS = 120;
const SIZES = [0, 40, 20_000, 60_000];

test("each snapshot keeps its pages until it is closed", async () => {
  let seed = 1;
  const below = (limit: number) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % limit;
  };
  // So little space makes the page log clean all the time.
  const space = { spareBytes: () => 8 << 20, reserveBytes: 8 << 20 };
  const backend = await openLevelBackend({ directory: temporaryDirectory(), ...space });
  onTestFinished(() => backend.close());
  const live = new Map<number, Buffer>();
  const open: { snapshot: BackendSnapshot; pages: typeof live }[] = [];
  for (let step = 1; step < 60; step++) {
    const pages = new Map<number, Buffer>();
    for (let i = 0; i < 20; i++) pages.set(below(BUCKETS), Buffer.alloc(SIZES[below(4)] ?? 0, `${step}.${i} `));
    const written = backend.write({ pages });
    for (const { snapshot, pages: then } of open.length > 4 ? open.splice(below(5), 1) : []) {
      for (let bucket = 0; bucket < BUCKETS; bucket++)
        expect(Buffer.compare((await snapshot.page(bucket)) ?? Buffer.of(), then.get(bucket) ?? Buffer.of())).toBe(0);
      await snapshot.close();
      await expect(snapshot.page(0)).rejects.toMatchObject({ code: "CLOSED" });
    }
    await written;
    for (const [bucket, page] of pages) live.set(bucket, page);
    open.push({ snapshot: backend.snapshot(), pages: new Map(live) });
  }
});
