/** Tests the messages of a view change that come twice, too late, too early or during a silence. */
import { describe, expect, test } from "vitest";
import {
  type Effect,
  InvariantViolation,
  type LogRecord,
  NULL_DIGEST,
  type PeerMessage,
  type PreparedCertificate,
  view,
} from "@narses/core";
import { freshReplica } from "../../src/restart/recover.ts";
import { checkViewChange, nextReport } from "../../src/view-change/view-change.ts";
import {
  acts,
  batchOf,
  bench,
  type Bench,
  BOTH_FORMS,
  codes,
  committedOf,
  digestOf,
  newViewOf,
  persistPrePrepared,
  preparedOf,
  prepareSlot,
  prePrepare,
  recoveredOf,
  send,
  stableOf,
  tools,
  toPrimary,
  types,
  under,
} from "../support/helpers.ts";
import { certified, leave } from "../support/changing.ts";

const a = batchOf("a");
const memory = { nonce: digestOf("nonce") };
const recordsOf = (effects: readonly Effect[]): readonly LogRecord[] =>
  effects.flatMap((e) => (e.type === "persist" ? [e.record] : []));

describe.each(BOTH_FORMS)("holding VIEW-CHANGEs (release %s)", (release) => {
  const { configOf, viewChangeOf } = under(release);

  test("a copy is ignored, and a different one for the same view is evidence that is verified once", () => {
    const b = bench(configOf(2));
    const [first, second] = [viewChangeOf(3, 1), viewChangeOf(3, 1, [certified(0, 1)])];
    const conflicting: PeerMessage = { type: "view-change", signed: second };
    b.from(3, toPrimary(first));
    expect(b.from(0, toPrimary(first))).toEqual([]);
    expect(b.engine.screen(conflicting)).toBeUndefined();
    expect(b.from(3, conflicting)).toMatchObject([
      { rejection: { code: "EQUIVOCATION" }, evidence: { type: "pair", first, second } },
    ]);
    expect(b.engine.screen(conflicting)?.code).toBe("DUPLICATE");
  });

  test("a replica's own replayed one does not count towards the f + 1 that it follows", () => {
    const b = bench(configOf(2));
    for (const id of [2, 3]) expect(b.from(3, toPrimary(viewChangeOf(id, 5)))).toEqual([]);
    b.from(0, toPrimary(viewChangeOf(0, 5)));
    expect(b.status().view).toBe(5);
  });

  test("a replica does not accuse itself", () => {
    const b = bench(configOf(2));
    leave(b);
    b.own(viewChangeOf(2, 1));
    expect(b.from(3, toPrimary(viewChangeOf(2, 1, [certified(0, 1)])))).toEqual([]);
  });

  test("one for a view below the awaited one is refused, and the replica's own is dropped without a rejection", () => {
    const b = bench(configOf(2));
    for (const id of [0, 1]) b.from(id, toPrimary(viewChangeOf(id, 5)));
    expect(codes(b.from(3, toPrimary(viewChangeOf(3, 4))))).toEqual(["VIEW_OLD"]);
    expect(b.own(viewChangeOf(2, 4))).toEqual([]);
    b.from(1, {
      type: "new-view",
      signed: newViewOf(
        5,
        [0, 1, 3].map((id) => viewChangeOf(id, 5)),
      ),
    });
    expect(b.own(viewChangeOf(2, 5))).toEqual([]);
  });

  test("one for the first view of the epoch, or for an earlier view, is invalid", () => {
    const r = freshReplica({ ...configOf(2), firstView: view(16) }, tools, undefined);
    expect([15, 16, 17].filter((v) => checkViewChange(r, viewChangeOf(3, v).body) === undefined)).toEqual([17]);
  });

  test("an invalid one is evidence only in the classic form", () => {
    const signed = viewChangeOf(3, 1, [certified(1, 1)]);
    const evidence = bench(configOf(2))
      .from(3, toPrimary(signed))
      .map((e) => e.type === "rejected" && e.evidence);
    expect(evidence).toEqual([release === "0.3" ? { type: "forged", signed } : undefined]);
  });

  test.each([1, 2])("replica %i sends its certificates separately only as a backup with a compact report", (self) => {
    const b = bench(configOf(self));
    const signed = viewChangeOf(self, 1, [prepareSlot(b, self, 0, 1, a)]);
    leave(b);
    expect(b.own(signed)).toEqual(release === "current" && self === 2 ? [send(1, toPrimary(signed))] : []);
  });

  test("a replica that has prepared nothing sends no attachment", () => {
    const b = bench(configOf(2));
    leave(b);
    expect(b.own(viewChangeOf(2, 1))).toEqual([]);
  });

  test("a replica reports no certificate beyond its window, which would make the whole report invalid", () => {
    const log = [4, 5].map((seq): LogRecord => ({ type: "prepared", certificate: certified(0, seq) }));
    const effects = leave(bench(configOf(2), recoveredOf(0, ...log)));
    expect(effects.find((e) => e.type === "view-change")?.prepared).toEqual([certified(0, 4)]);
  });

  test("a silent replica has no report, and does not leave its view", () => {
    const recovered = { ...recoveredOf(0), memory };
    expect(nextReport(freshReplica(configOf(2), tools, undefined))).toEqual({ done: 0, claims: [] });
    expect(nextReport(freshReplica(configOf(2), tools, recovered))).toBeUndefined();
    expect(types(leave(bench(configOf(2), recovered)))).toEqual(["rejected"]);
  });
});

describe.each(BOTH_FORMS)("building a NEW-VIEW (release %s)", (release) => {
  const { configOf, leaving, viewChangeOf } = under(release);
  const hear = (b: Bench, v: number, ids: readonly number[]) =>
    ids.flatMap((id) => b.from(id, toPrimary(viewChangeOf(id, v))));

  test("the primary waits for its own VIEW-CHANGE of that view, and then uses exactly a quorum", () => {
    const b = bench(configOf(1));
    leave(b);
    b.own(viewChangeOf(1, 1));
    expect(acts(hear(b, 5, [3, 2, 0]))).toEqual(leaving(5));
    const built = b.own(viewChangeOf(1, 5)).find((e) => e.type === "new-view");
    expect(built?.viewChanges.map(({ body }) => body.sender)).toEqual([0, 1, 2]);
  });

  test("neither a backup nor a silent primary builds one", () => {
    const left = recoveredOf(0, ...recordsOf(leaving(1)));
    expect(types(hear(bench(configOf(1), left), 1, [1, 2, 3]))).toEqual(["persist", "new-view"]);
    expect(hear(bench(configOf(2), left), 1, [1, 2, 3])).toEqual([]);
    expect(hear(bench(configOf(1), { ...left, memory }), 1, [1, 2, 3])).toEqual([]);
  });
});

describe.each(BOTH_FORMS)("the bounds of installing a NEW-VIEW (release %s)", (release) => {
  const { configOf, leaving, viewChangeOf } = under(release);
  const stable = (seq: number) => stableOf(seq, [0, 1, 3]);
  // The null batch has no payload to wait for.
  const empty = (seq: number) => preparedOf(0, seq, NULL_DIGEST, [1, 3]);
  const begin = (b: Bench, prepared: readonly PreparedCertificate[] = [], base = 0) =>
    b.from(1, {
      type: "new-view",
      signed: newViewOf(
        1,
        [0, 1, 3].map((id) => viewChangeOf(id, 1, prepared, stable(base))),
      ),
    });
  const accepted = (effects: readonly Effect[]) =>
    recordsOf(effects).flatMap((record) => (record.type === "pre-prepared" ? [record.seq] : []));

  /** Moves the window up by one checkpoint, to `seq`. */
  function reach(b: Bench, seq: number): readonly Effect[] {
    for (const next of [seq - 1, seq]) {
      b.from(0, { type: "decision", certificate: committedOf(0, next, a.digest, [0, 1, 3]), batch: a });
      b.executed(next);
    }
    return [...b.checkpointed(seq), ...b.from(0, { type: "stable", stable: stable(seq) })];
  }

  test("a proposal at or below the stable checkpoint is skipped", () => {
    const b = bench(configOf(2));
    reach(b, 2);
    expect(accepted(begin(b, [empty(3)]))).toEqual([3]);
  });

  test("proposals above the window are accepted only when it reaches them", () => {
    const b = bench(configOf(2));
    expect(accepted(begin(b, [empty(9)], 6))).toEqual([]);
    const effects =
      release === "current"
        ? [2, 4, 6].flatMap((seq) => reach(b, seq))
        : b.step({ type: "transferred", stable: stable(6), obsolete: [] });
    expect(accepted(effects)).toEqual([7, 8, 9]);
  });

  test("a proposal above the window is not accepted after the replica has left that view", () => {
    const b = bench(configOf(3));
    expect(accepted(begin(b, [empty(5)], 2))).toEqual([3, 4]);
    leave(b);
    expect(accepted(reach(b, 2))).toEqual([]);
  });

  test("a slot that the same view has decided differently gets no vote", () => {
    const b = bench(configOf(2));
    b.from(0, { type: "decision", certificate: committedOf(1, 1, a.digest, [0, 1, 3]), batch: a });
    expect(types(begin(b, [certified(0, 1, "b")]))).toEqual(["persist", "view-entered"]);
  });

  test("a proposal that the log holds is not accepted twice, and another one for its slot stops the replica", () => {
    const log = recoveredOf(0, ...recordsOf([...leaving(1), persistPrePrepared(1, 1, a)]));
    expect(accepted(begin(bench(configOf(1), log), [certified(0, 1)]))).toEqual([]);
    expect(() => begin(bench(configOf(1), log), [certified(0, 1, "b")])).toThrow(InvariantViolation);
  });

  test("a proposal that is not carried over is dropped", () => {
    const b = bench(configOf(2));
    b.from(0, prePrepare(0, 1, a));
    begin(b);
    expect(b.status().openSlots).toBe(0);
  });

  test("a VIEW-CHANGE for a later view still counts afterwards", () => {
    const b = bench(configOf(2));
    b.from(3, toPrimary(viewChangeOf(3, 4)));
    begin(b);
    expect(acts(b.from(0, toPrimary(viewChangeOf(0, 4))))).toEqual(leaving(4));
  });
});
