import { expect, test } from "vitest";
import type { Outcome } from "@narses/lab";
import { combineRuns } from "../src/figures/runs.ts";

const runOf = (value: number, note = "etcd had version 3.4."): Outcome => ({
  summary: [{ title: "Calls", columns: ["call", "replicas", "rate", "none"], rows: [["put", 4, value, NaN]], note }],
  sections: [
    { title: "", plots: [{ id: "a", title: "", x: "", y: "", series: [{ name: "", points: [{ x: 1, y: value }] }] }] },
  ],
  metrics: { rate: { value, unit: "calls/s", kind: "time", better: "higher" } },
});

test("a figure is the median of the runs, with their range", () => {
  const { summary, sections, metrics } = combineRuns([1_200, 90, 300, 500, 400].map((value) => runOf(value)));
  expect(summary?.[0]?.rows).toEqual([["put", 4, "400 (90–1,200)", NaN]]);
  expect(sections?.[0]?.plots?.[0]?.series[0]?.points).toEqual([{ x: 1, y: 400 }]);
  expect(metrics?.["rate"]?.value).toBe(400);
});

test("the warning of a single run stays", () => {
  const { summary } = combineRuns([runOf(1), runOf(NaN, "etcd had version 3.4. Raft failed."), runOf(3), runOf(2)]);
  expect(summary?.[0]?.note).toBe("etcd had version 3.4. Raft failed in 1 of 4 runs.");
  expect(summary?.[0]?.rows[0]?.[2]).toBe("2 (1–3)");
});

test("runs with different tables are refused", () => {
  expect(() => combineRuns([runOf(1), { ...runOf(1), summary: [] }])).toThrow(RangeError);
});

test("two runs give their mean, and not the better one", () => {
  expect(combineRuns([runOf(10), runOf(20)]).summary?.[0]?.rows[0]?.[2]).toBe("15 (10–20)");
});
