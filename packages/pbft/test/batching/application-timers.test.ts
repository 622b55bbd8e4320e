/**
 * Tests the application's timers. The primary proposes a slot for due work without any request, and may not fill the
 * log with empty slots.
 */
import { describe, expect, test } from "vitest";
import type { Effect } from "@narses/core";
import {
  acts,
  batchOf,
  bench,
  codes,
  committedOf,
  complaintOf,
  configOf,
  EPOCH,
  leaving,
  makeBatch,
  prePrepare,
  type Bench,
  WALL_MS,
} from "../support/helpers.ts";

const PRECISION = 500;
const limits = { timestampPrecisionMs: PRECISION, requestTimeoutTicks: 10 };
const due = (b: Bench, atMs: number | undefined): readonly Effect[] => b.step({ type: "due", atMs });
const tickAt = (b: Bench, wallMs: number): readonly Effect[] =>
  b.step({ type: "tick", wallMs }).filter((e) => !(e.type === "send" && e.message.type === "status"));
const proposed = (effects: readonly Effect[]): readonly number[] =>
  effects.flatMap((e) => (e.type === "pre-prepare" ? [e.batch?.bundles.length ?? -1] : []));

/** Decides slot 1 with this batch and executes it. */
function executes(b: Bench, batch: ReturnType<typeof makeBatch>): void {
  b.from(1, { type: "decision", certificate: committedOf(0, 1, batch.digest, [1, 2, 3]), batch });
  b.executed(1);
}

describe("the primary", () => {
  test("proposes an empty batch once its clock reaches the deadline, and another only after that one is executed", () => {
    const b = bench(configOf(0, 4, limits));
    due(b, WALL_MS + 100);
    expect(proposed(tickAt(b, WALL_MS + 99))).toEqual([]);
    expect(proposed(tickAt(b, WALL_MS + 100))).toEqual([0]);
    expect(proposed(tickAt(b, WALL_MS + 200))).toEqual([]);
    executes(b, makeBatch(EPOCH, WALL_MS + 100, []));
    expect(proposed(tickAt(b, WALL_MS + 210))).toEqual([0]);
  });

  test("proposes no empty batch when nothing is due any more or a request's batch already advances the time", () => {
    const b = bench(configOf(0, 4, limits));
    due(b, WALL_MS);
    expect(proposed(b.request("a"))).toEqual([1]);
    expect(proposed(tickAt(b, WALL_MS + 1))).toEqual([]);
    due(b, undefined);
    executes(b, batchOf("a"));
    expect(proposed(tickAt(b, WALL_MS + 9))).toEqual([]);
  });
});

describe("a backup", () => {
  test("accepts an empty batch if work is due by its timestamp, and otherwise leaves the view", () => {
    const early = bench(configOf(1, 4, limits));
    due(early, WALL_MS + 1);
    expect(codes(early.from(0, prePrepare(0, 1, makeBatch(EPOCH, WALL_MS, []))))).toEqual(["BATCH_INVALID"]);
    expect(early.status().view).toBe(1);
    const right = bench(configOf(1, 4, limits));
    due(right, WALL_MS);
    expect(acts(right.from(0, prePrepare(0, 1, makeBatch(EPOCH, WALL_MS, [])))).map((e) => e.type)).toEqual([
      "persist",
      "vote",
    ]);
  });

  test("does not reject an empty batch before it has executed the previous slot", () => {
    const b = bench(configOf(1, 4, limits));
    expect(codes(b.from(0, prePrepare(0, 2, makeBatch(EPOCH, WALL_MS, []))))).toEqual([]);
  });

  test("complains about a primary that proposes nothing for a timeout after the work is due on every clock", () => {
    const b = bench(configOf(1, 4, limits));
    due(b, WALL_MS);
    for (let i = 0; i < 50; i++) expect(acts(tickAt(b, WALL_MS + PRECISION - 1))).toEqual([]);
    for (let i = 0; i < 10; i++) expect(acts(tickAt(b, WALL_MS + PRECISION))).toEqual([]);
    expect(acts(tickAt(b, WALL_MS + PRECISION))).toEqual([]);
    expect(b.status().complaint?.code).toBe("PRIMARY_SILENT");
    expect(acts(b.from(2, complaintOf(0, 0)))).toEqual(leaving(1));
  });

  test("does not complain while the primary works through more due work than one slot can run", () => {
    const b = bench(configOf(1, 4, limits));
    due(b, WALL_MS);
    for (let n = 1; n <= 3; n++) {
      for (let i = 0; i < 8; i++) tickAt(b, WALL_MS + PRECISION);
      const batch = makeBatch(EPOCH, WALL_MS + n, []);
      b.from(0, { type: "decision", certificate: committedOf(0, n, batch.digest, [0, 2, 3]), batch });
      b.executed(n); // The remaining work has the same deadline, so the runtime reports nothing new.
    }
    expect(b.status().complaint).toBeUndefined();
  });

  test("does not hold the primary responsible for work that is no longer due", () => {
    const b = bench(configOf(1, 4, limits));
    due(b, WALL_MS);
    for (let i = 0; i < 8; i++) tickAt(b, WALL_MS + PRECISION);
    due(b, undefined);
    for (let i = 0; i < 30; i++) expect(acts(tickAt(b, WALL_MS + PRECISION))).toEqual([]);
  });
});
