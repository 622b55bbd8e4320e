/** Under the first rules, a timer that exceeds a budget of work never runs again. */
import type { ClusterConfig } from "@narses/core";
import { expect, test } from "vitest";
import { changeReviewOf } from "../../../../packages/coordination/src/gateway/review-change.ts";

const review = changeReviewOf({} as Parameters<typeof changeReviewOf>[0]);
const config = (appVersion: number, parameters = {}) => ({ appVersion, parameters }) as ClusterConfig;

test("a plan adds a budget of work only together with later rules", async () => {
  const budget = { workMax: 250_000 };
  await expect(review(config(1), config(1, budget))).rejects.toThrow("--upgrade");
  await expect(review(config(1), config(3, budget))).resolves.toContainEqual(expect.stringContaining("gateway"));
  await expect(review(config(1), config(1))).resolves.toEqual([]);
});
