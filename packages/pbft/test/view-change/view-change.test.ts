/** Tests VIEW-CHANGE: leaving a view, validating the message, and joining others (PBFT §4.4). */
import { describe, expect, test } from "vitest";
import {
  epoch,
  type Input,
  type PreparedCertificate,
  rejection,
  replicaId,
  type Signed,
  view,
  type ViewChange,
} from "@narses/core";
import {
  acts,
  batchOf,
  bench,
  type Bench,
  BOTH_FORMS,
  codes,
  decideSlot,
  digestOf,
  frameOf,
  GENESIS,
  newViewOf,
  preparedOf,
  prepareSlot,
  prePrepare,
  sign,
  stableOf,
  types,
  under,
  vote,
} from "../support/helpers.ts";

const a = batchOf("a");
const viewChange = (
  b: Bench,
  signed: Signed<ViewChange>,
  from: number = signed.body.sender,
): ReturnType<Bench["from"]> => b.from(from, { type: "view-change", signed });

describe.each(BOTH_FORMS)("leaving (release %s)", (release) => {
  const { configOf, leaving } = under(release);

  test("the departure is persisted before VIEW-CHANGE reports every prepared certificate above the low watermark, in order", () => {
    const b = bench(configOf(2));
    const second = prepareSlot(b, 2, 0, 2, batchOf("b"));
    const first = prepareSlot(b, 2, 0, 1, a);
    expect(acts(b.tick(10))).toEqual(leaving(1, [first, second]));
  });

  test("a slot that is only pre-prepared is not reported", () => {
    const b = bench(configOf(2));
    b.from(0, prePrepare(0, 1, a));
    expect(acts(b.tick(10))).toEqual(leaving(1, []));
  });

  test("a decided slot above the low watermark is still reported, because others may not know of it", () => {
    const b = bench(configOf(2));
    const certificate = decideSlot(b, 2, 0, 1, a);
    b.request("x");
    expect(acts(b.tick(10))).toEqual(release === "current" ? leaving(1, [], GENESIS, 1) : leaving(1, [certificate]));
  });

  test("the stable checkpoint is reported with its proof, and the slots at or below it are not", () => {
    const b = bench(configOf(2));
    for (const n of [1, 2]) decideSlot(b, 2, 0, n, batchOf(`s${n}`));
    const third = prepareSlot(b, 2, 0, 3, a);
    b.checkpointed(2);
    b.from(0, { type: "stable", stable: stableOf(2, [0, 1, 3]) });
    expect(acts(b.tick(10))).toEqual(leaving(1, [third], stableOf(2, [0, 1, 3])));
  });

  test("every slot above the reported checkpoint is included, even if a later checkpoint is certified but not durable here", () => {
    // A proof covers the executed slots 1 and 2, but the local state is not on disk. Whichever checkpoint is reported,
    // the certificates above it must be complete.
    const b = bench(configOf(2));
    for (const n of [1, 2]) decideSlot(b, 2, 0, n, batchOf(`s${n}`));
    b.from(0, { type: "stable", stable: stableOf(2, [0, 1, 3]) });
    b.request("x");
    const [left] = b.tick(10).flatMap((e) => (e.type === "view-change" ? [e] : []));
    const reported = left?.prepared.map((p) => p.prePrepare.body.seq) ?? [];
    expect((left?.done ?? left?.stable.seq) === 2 ? [1, 2] : reported).toEqual([1, 2]);
  });

  test("proven misbehaviour ends the view if it is the primary's, and not if it is another replica's", () => {
    const misbehaviour = (id: number): Input => ({
      type: "misbehaviour",
      replica: replicaId(id),
      rejection: rejection("SIGNATURE_INVALID", "forged"),
    });
    const b = bench(configOf(2));
    expect(types(b.step(misbehaviour(3)))).toEqual(["rejected"]);
    expect(acts(b.step(misbehaviour(0)))).toEqual(leaving(1));
    expect(types(b.step(misbehaviour(1)))).toEqual(["rejected"]);
  });
});

describe.each(BOTH_FORMS)("validity: an invalid VIEW-CHANGE is discarded whole (release %s)", (release) => {
  const { configOf, leaving, viewChangeOf } = under(release);
  const p = (v: number, n: number): PreparedCertificate =>
    preparedOf(v, n, a.digest, [0, 1, 2, 3].filter((id) => id !== v % 4).slice(0, 2));
  const forged = (change: Partial<ViewChange>): Signed<ViewChange> => sign({ ...viewChangeOf(3, 5).body, ...change });

  type Case = readonly [string, Signed<ViewChange>];
  // Only the classic form holds proofs. backing.test.ts covers the certificates of the compact form.
  const invalidProofs: readonly Case[] = [
    ["a certificate that does not add up", viewChangeOf(3, 5, [{ ...p(0, 1), prepares: p(0, 1).prepares.slice(1) }])],
    ["a checkpoint proof that does not add up", viewChangeOf(3, 5, [], stableOf(2, [0, 1]))],
    ["the genesis of another cluster", viewChangeOf(3, 5, [], { ...GENESIS, root: digestOf("other") })],
  ];

  test.each<Case>([
    ...(release === "0.3" ? invalidProofs : []),
    ["a position above which slots are not exact numbers", viewChangeOf(3, 5, [], stableOf(2 ** 52 + 2, [0, 1, 3]))],
    ["a certificate of the view it goes to", viewChangeOf(3, 5, [p(5, 1)])],
    ["a certificate of a later view", viewChangeOf(3, 5, [p(6, 1)])],
    ["two certificates for one slot", viewChangeOf(3, 5, [p(0, 1), p(1, 1)])],
    ["certificates out of order", viewChangeOf(3, 5, [p(0, 2), p(0, 1)])],
    ["a certificate at or below its checkpoint", viewChangeOf(3, 5, [p(0, 2)], stableOf(2, [0, 1, 3]))],
    ["a certificate beyond its window", viewChangeOf(3, 5, [p(0, 5)])],
    ["view 0", forged({ view: view(0) })],
  ])("%s", (_name, signed) => {
    const b = bench(configOf(2));
    expect(acts(viewChange(b, signed))).toEqual([]);
    // The invalid message does not count, so one valid VIEW-CHANGE more makes nobody join.
    expect(acts(viewChange(b, viewChangeOf(1, 5)))).toEqual([]);
    expect(b.status().view).toBe(0);
  });

  test("the rejection code is VIEW_CHANGE_INVALID", () => {
    expect(codes(viewChange(bench(configOf(2)), viewChangeOf(3, 5, [p(5, 1)])))).toEqual(["VIEW_CHANGE_INVALID"]);
  });

  test("one from another epoch or an old view is merely ignored", () => {
    const b = bench(configOf(2));
    expect(codes(viewChange(b, forged({ epoch: epoch(1) })))).toEqual(["EPOCH_FOREIGN"]);
    b.from(1, {
      type: "new-view",
      signed: newViewOf(
        1,
        [0, 1, 3].map((id) => viewChangeOf(id, 1)),
      ),
    });
    expect(codes(viewChange(b, viewChangeOf(3, 1)))).toEqual(["VIEW_OLD"]);
  });

  test("one with a full window of certificates, up to the previous view, is valid", () => {
    const b = bench(configOf(2));
    expect(
      viewChange(
        b,
        viewChangeOf(
          3,
          5,
          [1, 2, 3, 4].map((n) => p(n, n)),
        ),
      ),
    ).toEqual([]);
    expect(acts(viewChange(b, viewChangeOf(1, 5)))).toEqual(leaving(5));
  });
});

describe.each(BOTH_FORMS)(
  "the join rule takes the (f + 1)-th highest view among the others (release %s)",
  (release) => {
    const { configOf, leaving, viewChangeOf } = under(release);

    test("a single other replica moves nobody, whichever views it asks for", () => {
      const b = bench(configOf(2));
      for (const v of [1, 7, 1_000_000, Number.MAX_SAFE_INTEGER]) expect(viewChange(b, viewChangeOf(3, v))).toEqual([]);
      expect(b.status().view).toBe(0);
    });

    test("f + 1 others move the replica to the lowest of their views", () => {
      const b = bench(configOf(2));
      viewChange(b, viewChangeOf(3, 9));
      expect(acts(viewChange(b, viewChangeOf(1, 3)))).toEqual(leaving(3));
    });

    test("only the highest VIEW-CHANGE of a sender counts", () => {
      const b = bench(configOf(2));
      viewChange(b, viewChangeOf(3, 9));
      expect(viewChange(b, viewChangeOf(3, 4))).toEqual([]);
      expect(acts(viewChange(b, viewChangeOf(1, 12)))).toEqual(leaving(9));
    });

    test("the replica's own VIEW-CHANGE does not count towards f + 1", () => {
      const b = bench(configOf(2));
      b.request("x");
      b.tick(10);
      b.own(viewChangeOf(2, 1));
      expect(viewChange(b, viewChangeOf(3, 5))).toEqual([]);
      expect(b.status().view).toBe(1);
    });

    test("with n = 7, two Byzantine replicas move nobody", () => {
      const b = bench(configOf(2, 7));
      for (const id of [5, 6]) viewChange(b, viewChangeOf(id, 8));
      expect(b.status().view).toBe(0);
      viewChange(b, viewChangeOf(4, 3));
      expect(b.status().view).toBe(3);
    });

    test("a relayed VIEW-CHANGE counts for its signer", () => {
      const b = bench(configOf(2));
      viewChange(b, viewChangeOf(3, 1), 0);
      viewChange(b, viewChangeOf(3, 1), 1);
      expect(b.status().view).toBe(0);
      viewChange(b, viewChangeOf(0, 1), 3);
      expect(b.status().view).toBe(1);
    });
  },
);

describe("learning from a VIEW-CHANGE", () => {
  test("its checkpoint proof counts (release 0.3)", () => {
    const { configOf, viewChangeOf } = under("0.3");
    const b = bench(configOf(2));
    for (const n of [1, 2]) decideSlot(b, 2, 0, n, batchOf(`s${n}`));
    b.checkpointed(2);
    expect(types(viewChange(b, viewChangeOf(3, 1, [], stableOf(2, [0, 1, 3]))))).toEqual(["persist", "truncate"]);
    expect(b.status().stableSeq).toBe(2);
  });
});

describe.each(BOTH_FORMS)("after leaving a view (release %s)", (release) => {
  const { configOf } = under(release);

  test("a replica votes neither in that view nor in the next before its NEW-VIEW", () => {
    const b = bench(configOf(2));
    b.from(0, prePrepare(0, 1, a));
    b.own(frameOf(2, vote("prepare", 0, 1, a.digest)));
    b.request("x");
    b.tick(10);
    expect(acts(b.from(0, prePrepare(0, 2, batchOf("b"))))).toEqual([]);
    expect(acts(b.from(1, prePrepare(1, 1, batchOf("c"))))).toEqual([]);
  });
});
