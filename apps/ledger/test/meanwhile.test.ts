/** A sum that is read page by page, between payments, is corrected to the sum of one moment. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { ReadPage } from "../src/client/pages.ts";
import type { LedgerBlock } from "../src/postings/block.ts";
import { gainsOf, stepsOf } from "../src/postings/meanwhile.ts";

/** Accounts 0 to 5 lie on three pages. Account 6 is opened later, and lies on none. */
const account = fc.integer({ min: 0, max: 6 });
const payment = fc.tuple(account, account, fc.integer({ min: 1, max: 9 }));
const payments = fc.array(payment, { maxLength: 4 });

test("the correction removes exactly what the payments between the pages have caused", async () => {
  let uncorrected = 0;
  const history = fc.tuple(
    fc.shuffledSubarray([0, 2, 4], { minLength: 3 }),
    fc.array(payments, { minLength: 4, maxLength: 4 }),
  );
  await fc.assert(
    fc.property(history, fc.integer({ min: -1, max: 1 }), ([offsets, gaps], forged) => {
      const balances = [forged, 0, 0, 0, 0, 0, 0];
      const pages: ReadPage<number>[] = [];
      const operations: object[] = [];
      for (const [i, gap] of gaps.entries()) {
        for (const [from, to, amount] of gap) {
          balances[from] = (balances[from] ?? 0) - amount;
          balances[to] = (balances[to] ?? 0) + amount;
          const idempotencyKey = String(operations.length);
          const operation = {
            type: "transfer",
            from: `${from}`,
            to: `${to}`,
            asset: "YEN",
            amount: `${amount}`,
            idempotencyKey,
          };
          operations.push({ kind: "apply", operation, result: { status: "ok", value: { replayed: false } } });
        }
        const offset = offsets[i];
        if (offset === undefined) continue;
        const page = { question: { offset, limit: 2 }, answer: (balances[offset] ?? 0) + (balances[offset + 1] ?? 0) };
        pages.push(page);
        operations.push({ kind: "query", operation: page.question, result: { status: "ok", value: page.answer } });
      }
      // A primary may order a bundle twice, which repeats its results.
      const block = { seq: 1, time: 1, operations: [...operations, ...operations] } as unknown as LedgerBlock;
      const pageOf = new Map(
        pages.flatMap((page) => [0, 1].map((i) => [`${page.question.offset + i}`, page] as const)),
      );
      const sum = pages.reduce((all, { answer }) => all + answer, 0);
      if (sum !== forged) uncorrected++;
      expect(sum + Number(gainsOf(stepsOf(block, pages), pageOf, new Map([["YEN", 0]])).get("YEN") ?? 0)).toBe(forged);
    }),
    { numRuns: 300 },
  );
  expect(uncorrected).toBeGreaterThan(100);
});
