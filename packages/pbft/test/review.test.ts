/** Regression tests for message sequences with which an adversarial review broke the engine. */
import { NULL_DIGEST, seqNum, view, type Effect } from "@narses/core";
import { describe, expect, test } from "vitest";
import {
  acts,
  batchOf,
  bench,
  BOTH_FORMS,
  checkpointOf,
  codes,
  commit,
  committedOf,
  configOf,
  decideSlot,
  digestOf,
  GENESIS,
  groundsFor,
  newViewOf,
  persistPrePrepared,
  preparedOf,
  prepareSlot,
  prePrepare,
  prePrepareOf,
  recoveredOf,
  rootOf,
  stableOf,
  statusOf,
  toPrimary,
  types,
  under,
  viewChangeOf,
} from "./support/helpers.ts";

const B1 = batchOf("a");
const B2 = batchOf("b");
const EVIL = batchOf("evil");

describe.each(BOTH_FORMS)(
  "a replica remembers its votes while its own checkpoint lags behind a certified one (release %s)",
  (release) => {
    const { configOf } = under(release);
    /** Replica 3 has executed 1 and 2; the others certified checkpoint 2 while its own state is still being written. */
    function waiting(): ReturnType<typeof bench> {
      const b = bench(configOf(3));
      decideSlot(b, 3, 0, 1, B1);
      decideSlot(b, 3, 0, 2, B2);
      for (const id of [0, 1, 2]) b.from(id, { type: "checkpoint", signed: checkpointOf(id, 2, rootOf(2)) });
      expect(b.status()).toMatchObject({ stableSeq: 0, executedSeq: 2 });
      return b;
    }

    test("a second proposal for a slot it voted in is equivocation, not a new slot", () => {
      const effects = waiting().from(0, prePrepare(0, 2, EVIL));
      expect(codes(effects)).toEqual(["EQUIVOCATION"]);
      expect(types(effects)).not.toContain("vote");
    });

    test("its view-change still covers the slots above its stable checkpoint", () => {
      const b = waiting();
      const left = acts(b.from(0, prePrepare(0, 1, EVIL))).find(
        (e): e is Extract<Effect, { type: "view-change" }> => e.type === "view-change",
      );
      expect(left?.stable).toEqual(GENESIS);
      const listed = [
        [1, B1.digest],
        [2, B2.digest],
      ];
      const prepared = left?.prepared.map((p) => [p.prePrepare.body.seq, p.prePrepare.body.digest]);
      expect([left?.done, prepared]).toEqual(release === "current" ? [2, []] : [undefined, listed]);
    });
  },
);

test("slots that it only learnt, and that a certified checkpoint covers, are dropped while it catches up", () => {
  const b = bench(configOf(3));
  b.from(1, { type: "stable", stable: stableOf(4, [0, 1, 2]) });
  b.from(1, { type: "decision", certificate: committedOf(0, 1, B1.digest, [0, 1, 2]), batch: B1 });
  b.executed(1);
  // The slot was dropped, so its payload is no longer served.
  expect(b.from(1, { type: "fetch-batch", digest: B1.digest })).toEqual([]);
});

test("a view that executes nothing doubles the next timeout", () => {
  const b = bench(configOf(1));
  b.from(2, { type: "forward", bundle: B1.bundles[0] as (typeof B1.bundles)[number] });
  expect(types(b.tick(10))).toContain("view-left");
  for (const id of [2, 3]) b.from(id, { type: "view-change", signed: viewChangeOf(id, 2) });
  b.from(2, {
    type: "new-view",
    signed: newViewOf(
      2,
      [0, 2, 3].map((id) => viewChangeOf(id, 2)),
    ),
  });
  expect(b.status()).toMatchObject({ view: 2, active: true });
  expect(types(b.tick(19))).not.toContain("view-left");
  expect(types(b.tick(1))).toContain("view-left");
});

test("decisions are stored and handed over only a bounded distance ahead of execution", () => {
  const b = bench(configOf(3));
  for (let n = 1; n <= 20; n++)
    b.from(1, { type: "decision", certificate: committedOf(0, n, NULL_DIGEST, [0, 1, 2]), batch: undefined });
  const before = b.status();
  expect(before.executedSeq).toBe(0);
  const handed = (effects: readonly Effect[]): readonly number[] =>
    effects.flatMap((e) => (e.type === "execute" ? [e.seq] : []));
  expect(handed(b.executed(1))).toEqual([5]);
  expect(
    codes(b.from(1, { type: "decision", certificate: committedOf(0, 10, NULL_DIGEST, [0, 1, 2]), batch: undefined })),
  ).toEqual(["SEQ_ABOVE_WINDOW"]);
});

test("after a restart, an own proposal is never paired with the pre-prepare of an older view", () => {
  const old = persistPrePrepared(0, 1, B1, prePrepareOf(0, 1, B1.digest));
  const own = persistPrePrepared(1, 1, B1);
  const records = [old, own].flatMap((e) => (e.type === "persist" ? [e.record] : []));
  const newView = {
    type: "new-view" as const,
    view: view(1),
    ...groundsFor([0, 1, 2].map((id) => viewChangeOf(id, 1))),
    signed: newViewOf(
      1,
      [0, 1, 2].map((id) => viewChangeOf(id, 1)),
    ),
  };
  const b = bench(configOf(1), recoveredOf(0, ...records, newView));
  expect(types(b.from(2, commit(2, 1, 1, B1.digest)))).toEqual([]);
  expect(types(b.started)).toContain("pre-prepare");
});

describe.each(BOTH_FORMS)("screening, before any signature is checked (release %s)", (release) => {
  const { configOf, viewChangeOf } = under(release);

  test("drops invalid certificates and messages about settled slots", () => {
    const b = bench(configOf(3));
    const screen = (message: Parameters<typeof b.engine.screen>[0]): string | undefined =>
      b.engine.screen(message)?.code;
    const short = preparedOf(0, 1, B1.digest, [1]);
    expect(screen(toPrimary(viewChangeOf(1, 3, [short])))).toBe(
      release === "current" ? "CERTIFICATE_INVALID" : "VIEW_CHANGE_INVALID",
    );
    expect(screen(toPrimary(viewChangeOf(1, 3, [preparedOf(0, 1, B1.digest, [1, 2])])))).toBeUndefined();
    expect(screen({ type: "decision", certificate: committedOf(0, 1, B1.digest, [0, 0, 1]), batch: B1 })).toBe(
      "CERTIFICATE_INVALID",
    );
    expect(screen({ type: "stable", stable: { ...stableOf(2, [0, 1]), root: rootOf(2) } })).toBe("CERTIFICATE_INVALID");
    expect(screen(prePrepare(4, 1, B1, 0))).toBe("VIEW_FUTURE");
    expect(screen(prePrepare(0, 1, B1, 1))).toBe("NOT_PRIMARY");
    expect(screen(prePrepare(0, 99, B1))).toBe("SEQ_ABOVE_WINDOW");
    decideSlot(b, 3, 0, 1, B1);
    expect(screen(commit(2, 0, 1, B1.digest))).toBe("DUPLICATE");
    expect(screen(prePrepare(0, 1, B1))).toBe("DUPLICATE");
    expect(screen(prePrepare(0, 1, EVIL))).toBeUndefined(); // Equivocation must reach the engine.
  });

  test("two digests certified for one view in unverified bytes are refused, not an invariant violation", () => {
    const b = bench(configOf(3));
    const conflicting = [
      viewChangeOf(0, 5, [preparedOf(0, 1, B1.digest, [1, 2])]),
      viewChangeOf(1, 5, [preparedOf(0, 1, B2.digest, [1, 2])]),
      viewChangeOf(2, 5),
    ];
    const honest = newViewOf(
      5,
      [0, 1, 2].map((id) => viewChangeOf(id, 5)),
    );
    const certificates = [B1, B2].map(({ digest }) => preparedOf(0, 1, digest, [1, 2]));
    const grounds = { viewChanges: conflicting, ...(release === "current" && { certificates }) };
    const forged = { ...honest, body: { ...honest.body, ...grounds } };
    expect(b.engine.screen({ type: "new-view", signed: forged })?.code).toBe("NEW_VIEW_INVALID");
  });

  test("changes no state", () => {
    const b = bench(configOf(3));
    prepareSlot(b, 3, 0, 1, B1);
    const before = JSON.stringify(b.status());
    b.engine.screen(prePrepare(0, 2, B2));
    b.engine.screen(commit(1, 0, 3, digestOf("x")));
    b.engine.screen(statusOf({ executedSeq: seqNum(9) }));
    b.engine.screen({
      type: "new-view",
      signed: newViewOf(
        2,
        [0, 1, 2].map((id) => viewChangeOf(id, 2)),
      ),
    });
    expect(JSON.stringify(b.status())).toBe(before);
  });
});

test("a primary that missed a view change and follows by decisions does not propose below them", () => {
  const b = bench(configOf(0));
  for (let n = 1; n <= 3; n++) {
    b.from(1, { type: "decision", certificate: committedOf(1, n, NULL_DIGEST, [1, 2, 3]), batch: undefined });
    b.executed(n);
  }
  const proposed = b.request("late").flatMap((e) => (e.type === "pre-prepare" ? [e.seq] : []));
  expect(proposed).toEqual([4]);
});
