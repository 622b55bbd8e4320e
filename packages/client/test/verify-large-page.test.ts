/** Fetches a page in slices from a replica that may lie about its size or its slices. */
import { randomBytes } from "node:crypto";
import { STATE_CHUNK_BYTES_MAX as CHUNK, STATE_PAGE_BYTES_MAX } from "@narses/core";
import { expect, test, vi } from "vitest";
import { fetchLargePage } from "../src/verify/large-page.ts";

const INVALID = { code: "SNAPSHOT_INVALID", data: { bucket: 7 } };

test("full slices and a shorter last one make the page", async () => {
  const page = randomBytes(2 * CHUNK + 5);
  const ask = async ({ offset = 0 }: { offset?: number }) => [page.subarray(offset, offset + CHUNK)];
  expect(page.equals(await fetchLargePage({ bucket: 7, size: page.length }, ask))).toBe(true);
});

test.each([0, STATE_PAGE_BYTES_MAX + 1])("a size of %i bytes is refused before any slice is fetched", async (size) => {
  const ask = vi.fn(async () => []);
  await expect(fetchLargePage({ bucket: 7, size }, ask)).rejects.toMatchObject(INVALID);
  expect(ask).not.toHaveBeenCalled();
});

test.each([
  ["is missing", []],
  ["is longer than the page", [new Uint8Array(11)]],
  ["would drag the page out", [new Uint8Array(1)]],
])("a slice that %s is refused", async (_what, answer) => {
  await expect(fetchLargePage({ bucket: 7, size: 10 }, async () => answer)).rejects.toMatchObject(INVALID);
});
