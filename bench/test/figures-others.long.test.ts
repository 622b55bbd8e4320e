/** Checks all parts of `bench figures` that no other file checks. */
import { expect, test } from "vitest";
import { PARTS, RATIO_PARTS } from "../src/figures/parts.ts";
import { measureFigures, SERVICE_PARTS, stored } from "./tiny-runs.ts";

measureFigures(
  Object.keys(PARTS).filter((name) => ![...RATIO_PARTS, ...SERVICE_PARTS].includes(name)),
  ["sizes: linear, n = 4, pause", "worst: longest wait"],
);

test("worst gets a refusal for a range over many large values", () => {
  const [table] = stored("figures").sections.find(({ title }) => title === "All expensive requests")?.tables ?? [];
  expect(table?.rows.find(([, request]) => String(request).startsWith("a range"))?.[2]).toBe("WORK_EXCEEDED");
});

test("no message bypasses the delay", () => {
  const { metrics } = stored("figures");
  expect(metrics["distance: PBFT, 50 ms apart, p50"]?.value).toBeGreaterThan(5 * 50);
  expect(metrics["distance: Raft, 50 ms apart, p50"]?.value).toBeGreaterThan(4 * 50);
});
