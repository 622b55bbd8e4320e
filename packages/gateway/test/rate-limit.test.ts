import { expect, test } from "vitest";
import { createRateLimit } from "../src/http/rate-limit.ts";

test("the rate limit delays an address by the reported time and does not affect other addresses", () => {
  let now = 0;
  const limit = createRateLimit({ perSecond: 10, burst: 5 }, () => now);
  expect([limit.take("a", 5), limit.take("a", 1), limit.take("b", 1)]).toEqual([0, 100, 0]);
  now = 100;
  expect([limit.take("a", 1), limit.take("a", 1)]).toEqual([0, 100]);
});
