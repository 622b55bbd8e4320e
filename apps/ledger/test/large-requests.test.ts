/** Requests at and beyond the ledger's limits. */
import { NarsesError } from "narses/client";
import { expect, test } from "vitest";
import * as z from "zod";
import { eachPage, inParts } from "../src/client/pages.ts";
import { listOf } from "../src/state-machine/fields.ts";

test.each([0, 3, 4, 500, 1_000])(
  "a long list that is invalid from entry %i on has the first problem of the whole list",
  (valid) => {
    const item = z.strictObject({ id: z.number() });
    const entries = Array.from({ length: 1_000 }, (_, id) => (id < valid ? { id } : {}));
    const whole = z.array(item).max(3, { error: "must have at most 3 entries" }).safeParse(entries);
    const issues = listOf(item, 3).safeParse(entries).error?.issues;
    expect(issues?.[0]).toEqual(whole.error?.issues[0]);
    expect(issues?.length).toBeLessThan(6);
  },
);

test("a page that exceeds the budget of work is read in parts that cover each account once", async () => {
  const ask = async ({ offset, limit }: { offset: number; limit: number }) => {
    if (limit > 2) throw new NarsesError("APP_REJECTED", "too much", { code: "WORK_EXCEEDED" });
    return { result: Array.from({ length: limit }, (_, i) => offset + i) };
  };
  expect((await inParts(ask, { offset: 10, limit: 7 })).flatMap(({ answer }) => answer)).toEqual([
    10, 11, 12, 13, 14, 15, 16,
  ]);
});

test("a long list is read a few pages at a time, so that no page waits behind all the others", async () => {
  let [waiting, most] = [0, 0];
  const offsets = await eachPage(195, 10, async ({ offset }) => {
    most = Math.max(most, ++waiting);
    await Promise.resolve();
    waiting--;
    return offset;
  });
  expect([offsets, most]).toEqual([Array.from({ length: 20 }, (_, i) => 10 * i), 8]);
});
