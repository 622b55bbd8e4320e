/**
 * Tests the boundaries of an epoch. It starts after a block that the previous epoch certified, in a view above all of
 * that epoch's views. It ends at a slot that the state names.
 */
import { seqNum, view, type Effect, type EngineConfig } from "@narses/core";
import { describe, expect, test } from "vitest";
import {
  acts,
  batchOf,
  bench,
  type Bench,
  codes,
  committedOf,
  configOf,
  GENESIS_ROOT,
  prePrepare,
  recoveredOf,
  stableOf,
  under,
} from "../support/helpers.ts";

/** Returns the configuration of an epoch that starts after slot 8, in view 16, whose primary is replica 0. */
const later = (self: number): EngineConfig => ({ ...configOf(self), baseSeq: seqNum(8), firstView: view(16) });
const proposed = (effects: readonly Effect[]): readonly number[] =>
  effects.flatMap((e) => (e.type === "pre-prepare" ? [e.seq] : []));
const ends = (b: Bench, seq: number): readonly Effect[] => b.step({ type: "last-slot", seq: seqNum(seq) });

/** Executes slot `n` from a decision that the others made. */
function executes(b: Bench, n: number, v = 0): void {
  const batch = batchOf(`slot ${n}`);
  b.from(1, { type: "decision", certificate: committedOf(v, n, batch.digest, [1, 2, 3]), batch });
  b.executed(n);
}

describe("an epoch begins", () => {
  test("after the last slot of the previous epoch", () => {
    const b = bench(later(0), recoveredOf(8));
    expect(b.status()).toMatchObject({
      view: 16,
      active: true,
      primary: 0,
      stableSeq: 8,
      executedSeq: 8,
      highWatermark: 12,
    });
    expect(proposed(b.request("a"))).toEqual([9]);
  });

  test("with a state transfer at a replica that lacks the starting state", () => {
    const b = bench(later(1), recoveredOf(0));
    expect(b.started).toContainEqual({
      type: "transfer",
      target: { seq: 8, root: GENESIS_ROOT, proof: [] },
      reason: "behind",
    });
    b.step({ type: "transferred", stable: { seq: seqNum(8), root: GENESIS_ROOT, proof: [] }, obsolete: [] });
    expect(acts(b.from(0, prePrepare(16, 9, batchOf("a"), 0))).map(({ type }) => type)).toEqual(["persist", "vote"]);
  });

  test("and accepts no view-change with a checkpoint from an earlier epoch (release 0.3)", () => {
    const { configOf, viewChangeOf } = under("0.3");
    const b = bench({ ...later(1), parameters: configOf(1).parameters }, recoveredOf(8));
    const stable = { seq: seqNum(8), root: GENESIS_ROOT, proof: [] };
    expect(codes(b.from(2, { type: "view-change", signed: viewChangeOf(2, 17, [], stableOf(6, [0, 1, 2])) }))).toEqual([
      "VIEW_CHANGE_INVALID",
    ]);
    expect(codes(b.from(2, { type: "view-change", signed: viewChangeOf(2, 17, [], stable) }))).toEqual([]);
  });
});

describe("an epoch ends", () => {
  test("at its last slot, above which the primary proposes nothing and a backup votes for nothing", () => {
    const primary = bench(configOf(0));
    const backup = bench(configOf(1));
    for (const b of [primary, backup]) {
      for (const n of [1, 2, 3]) executes(b, n);
      b.checkpointed(2);
      b.from(2, { type: "stable", stable: stableOf(2, [1, 2, 3]) });
      ends(b, 4);
    }
    expect(proposed(primary.request("a"))).toEqual([4]);
    expect(proposed(primary.request("b"))).toEqual([]);
    expect(acts(backup.from(0, prePrepare(0, 5, batchOf("b")))).map(({ type }) => type)).toEqual([]);
    expect(acts(backup.from(0, prePrepare(0, 4, batchOf("a")))).map(({ type }) => type)).toEqual(["persist", "vote"]);
  });

  test("at the slot in the log when the state that named it is lost", () => {
    const b = bench(
      configOf(1),
      recoveredOf(0, { type: "last-slot", seq: seqNum(4) }, { type: "stable", stable: stableOf(2, [0, 1, 2]) }),
    );
    expect(b.status().highWatermark).toBe(4);
    expect(ends(b, 4)).toEqual([]);
    expect(() => ends(b, 8)).toThrow(/the last slot of the epoch is 4, but 8 was reported too/);
  });
});
