/** Tests NEW-VIEW: choosing its proposals O, validating it and installing it (PBFT §4.4). */
import { describe, expect, test } from "vitest";
import * as fc from "fast-check";
import {
  epoch,
  InvariantViolation,
  type NewView,
  NULL_DIGEST,
  type PreparedCertificate,
  replicaId,
  seqNum,
  type Signed,
  view,
  type ViewChange,
} from "@narses/core";
import { selectProposals } from "../../src/index.ts";
import {
  acts,
  batchOf,
  bench,
  type Bench,
  BOTH_FORMS,
  bundle,
  castVote,
  codes,
  commit,
  committedOf,
  decideSlot,
  digestOf,
  executeOf,
  frameOf,
  groundsFor,
  newViewOf,
  persistPrePrepared,
  preparedOf,
  prepareSlot,
  prePrepareOf,
  send,
  sign,
  stableOf,
  toPrimary,
  types,
  under,
  vote,
} from "../support/helpers.ts";

const a = batchOf("a");
const c = batchOf("c");
const p = (v: number, n: number, digest = a.digest): PreparedCertificate =>
  preparedOf(v, n, digest, [0, 1, 2, 3].filter((id) => id !== v % 4).slice(0, 2));
const select = (...list: readonly Signed<ViewChange>[]): ReturnType<typeof selectProposals> =>
  selectProposals(
    list.map((vc) => vc.body),
    groundsFor(list).certificates,
  );
const newView = (b: Bench, signed: Signed<NewView>, from = 1): ReturnType<Bench["from"]> =>
  b.from(from, { type: "new-view", signed });

describe.each(BOTH_FORMS)("selecting O (release %s)", (release) => {
  const { viewChangeOf } = under(release);

  test("nothing is proposed if nothing was prepared", () => {
    expect(select(viewChangeOf(0, 1), viewChangeOf(1, 1), viewChangeOf(3, 1)).proposals).toEqual([]);
  });

  test("a prepared slot keeps its digest; gaps below the highest become null", () => {
    const { proposals } = select(viewChangeOf(0, 1), viewChangeOf(1, 1, [p(0, 3)]), viewChangeOf(3, 1));
    expect(proposals).toEqual([
      { seq: 1, digest: NULL_DIGEST },
      { seq: 2, digest: NULL_DIGEST },
      { seq: 3, digest: a.digest },
    ]);
  });

  test("a slot that was prepared in several views gets the digest of the highest view", () => {
    const { proposals } = select(
      viewChangeOf(0, 4, [p(1, 1, c.digest)]),
      viewChangeOf(1, 4, [p(2, 1)]),
      viewChangeOf(3, 4, [p(0, 1, c.digest)]),
    );
    expect(proposals).toEqual([{ seq: 1, digest: a.digest }]);
  });

  test("min-s is the highest stable checkpoint of all V; certificates at or below it are settled", () => {
    const stable = stableOf(2, [0, 1, 3]);
    const { stable: chosen, proposals } = select(
      viewChangeOf(0, 1, [p(0, 1), p(0, 2)]),
      viewChangeOf(1, 1, [p(0, 3)], stable),
      viewChangeOf(3, 1),
    );
    // A compact report names its slot, and no checkpoint.
    expect(chosen).toEqual(release === "current" ? { seq: 0, root: NULL_DIGEST, proof: [] } : stable);
    expect(proposals).toEqual([{ seq: 3, digest: a.digest }]);
  });

  test("two digests certified in one view stop the replica, because more than f are faulty", () => {
    const conflicting = [p(0, 1), p(0, 1, c.digest)];
    const reports = conflicting.map((certificate, id) => viewChangeOf(id, 1, [certificate]).body);
    expect(() => selectProposals(reports, release === "current" ? conflicting : undefined)).toThrow(InvariantViolation);
  });

  test("V is never empty", () => {
    expect(() => selectProposals([])).toThrow(InvariantViolation);
  });

  test("does not depend on the order of V; every certified slot is kept, every slot of (min-s, max-s] is there once", async () => {
    const slots = fc.uniqueArray(
      fc.record({ seq: fc.integer({ min: 1, max: 4 }), view: fc.integer({ min: 0, max: 3 }) }),
      { selector: (s) => s.seq, maxLength: 4 },
    );
    const viewChange = fc.record({ sender: fc.integer({ min: 0, max: 3 }), slots });
    // Quorum intersection guarantees one digest per view and slot.
    const digestAt = (v: number, n: number): ReturnType<typeof digestOf> => digestOf(`d ${v} ${n}`);
    await fc.assert(
      fc.property(
        fc.array(viewChange, { minLength: 3, maxLength: 4 }),
        fc.iterator(fc.nat(), { minLength: Infinity }),
        (list, order) => {
          const vcs = list.map((vc) =>
            viewChangeOf(
              vc.sender,
              9,
              [...vc.slots].sort((x, y) => x.seq - y.seq).map((s) => p(s.view, s.seq, digestAt(s.view, s.seq))),
            ),
          );
          const { proposals } = select(...vcs);
          const shuffled = vcs
            .map((vc) => ({ vc, key: order.next().value as number }))
            .sort((x, y) => x.key - y.key)
            .map((x) => x.vc);
          expect(select(...shuffled).proposals).toEqual(proposals);
          const highest = new Map<number, number>();
          for (const { slots: all } of list)
            for (const s of all) highest.set(s.seq, Math.max(s.view, highest.get(s.seq) ?? -1));
          const max = Math.max(0, ...highest.keys());
          expect(proposals).toEqual(
            Array.from({ length: max }, (_, i) => {
              const v = highest.get(i + 1);
              return { seq: i + 1, digest: v === undefined ? NULL_DIGEST : digestAt(v, i + 1) };
            }),
          );
        },
      ),
      { numRuns: 300 },
    );
  });
});

describe.each(BOTH_FORMS)("the new primary (release %s)", (release) => {
  const { configOf, viewChangeOf } = under(release);
  /** Replica 1, which leads view 1, has left view 0. */
  const leader = (): Bench => {
    const b = bench(configOf(1));
    b.request("x");
    b.tick(10);
    return b;
  };

  test("persists V and then sends NEW-VIEW once it holds a quorum of VIEW-CHANGEs, including its own", () => {
    const b = leader();
    b.from(0, toPrimary(viewChangeOf(0, 1, [p(0, 1)])));
    b.from(3, { type: "view-change", signed: viewChangeOf(3, 1) });
    const viewChanges = [viewChangeOf(0, 1, [p(0, 1)]), viewChangeOf(1, 1), viewChangeOf(3, 1)];
    expect(b.own(viewChangeOf(1, 1))).toEqual([
      { type: "persist", lazy: false, record: { type: "new-view", view: view(1), ...groundsFor(viewChanges) } },
      {
        type: "new-view",
        view: view(1),
        ...groundsFor(viewChanges),
        proposals: [{ seq: seqNum(1), digest: a.digest }],
      },
    ]);
  });

  test("makes one NEW-VIEW only, whatever comes after", () => {
    const b = leader();
    b.own(viewChangeOf(1, 1));
    b.from(0, { type: "view-change", signed: viewChangeOf(0, 1) });
    expect(types(b.from(2, { type: "view-change", signed: viewChangeOf(2, 1) }))).toEqual(["persist", "new-view"]);
    expect(b.from(3, { type: "view-change", signed: viewChangeOf(3, 1) })).toEqual([]);
  });

  test("does not count VIEW-CHANGEs for other views", () => {
    const b = leader();
    b.own(viewChangeOf(1, 1));
    b.from(0, { type: "view-change", signed: viewChangeOf(0, 2) });
    expect(b.from(2, { type: "view-change", signed: viewChangeOf(2, 1) })).toEqual([]);
  });

  test("installs its own NEW-VIEW when it is signed, and proposes what waits above max-s", () => {
    const b = leader();
    const vcs = [viewChangeOf(0, 1), viewChangeOf(1, 1), viewChangeOf(3, 1, [p(0, 1)])];
    for (const vc of vcs) if (vc.body.sender !== 1) b.from(vc.body.sender, toPrimary(vc));
    b.own(viewChangeOf(1, 1));
    const signed = newViewOf(1, vcs);
    const effects = b.own(signed);
    expect(effects[0]).toEqual({
      type: "persist",
      lazy: false,
      record: { type: "new-view", view: view(1), ...groundsFor(vcs), signed },
    });
    expect(effects[1]).toEqual({ type: "view-entered", view: view(1), primary: replicaId(1) });
    expect(effects).toContainEqual(send(2, { type: "fetch-batch", digest: a.digest }));
    expect(effects).toContainEqual({
      type: "pre-prepare",
      view: view(1),
      seq: seqNum(2),
      digest: batchOf("x").digest,
      batch: batchOf("x"),
    });
  });
});

describe.each(BOTH_FORMS)("installing (release %s)", (release) => {
  const { configOf, viewChangeOf } = under(release);

  test("the NEW-VIEW is persisted first, and each proposal of O is persisted before its PREPARE", () => {
    const b = bench(configOf(2));
    const certificate = prepareSlot(b, 2, 0, 1, a);
    const vcs = [viewChangeOf(0, 1), viewChangeOf(1, 1), viewChangeOf(2, 1, [certificate])];
    const signed = newViewOf(1, vcs);
    expect(newView(b, signed)).toEqual([
      { type: "persist", lazy: false, record: { type: "new-view", view: view(1), ...groundsFor(vcs), signed } },
      { type: "view-entered", view: view(1), primary: replicaId(1) },
      persistPrePrepared(1, 1, a, prePrepareOf(1, 1, a.digest)),
      castVote("prepare", 1, 1, a.digest),
    ]);
    expect([b.status().view, b.status().active]).toEqual([1, true]);
  });

  test("an executed slot is prepared and committed again, not executed again", () => {
    const b = bench(configOf(2));
    const certificate = decideSlot(b, 2, 0, 1, a);
    newView(b, newViewOf(1, [viewChangeOf(0, 1), viewChangeOf(1, 1), viewChangeOf(3, 1, [certificate])]));
    expect(b.own(frameOf(2, vote("prepare", 1, 1, a.digest)))).toEqual([]);
    expect(types(b.from(3, { type: "votes", signed: frameOf(3, vote("prepare", 1, 1, a.digest)) }))).toEqual([
      "persist",
      "vote",
    ]);
    for (const id of [0, 1, 3]) expect(types(b.from(id, commit(id, 1, 1, a.digest)))).toEqual([]);
  });

  test("a null slot is executed without a batch", () => {
    const b = bench(configOf(2));
    newView(b, newViewOf(1, [viewChangeOf(0, 1), viewChangeOf(1, 1, [p(0, 2)]), viewChangeOf(3, 1)]));
    for (const id of [0, 1]) b.from(id, commit(id, 1, 1, NULL_DIGEST));
    expect(b.from(3, commit(3, 1, 1, NULL_DIGEST))).toContainEqual(
      executeOf(committedOf(1, 1, NULL_DIGEST, [0, 1, 3]), undefined, false),
    );
  });

  test("a NEW-VIEW is accepted from any peer that relays it, and is installed once", () => {
    const b = bench(configOf(2));
    const signed = newViewOf(
      1,
      [0, 1, 3].map((id) => viewChangeOf(id, 1)),
    );
    expect(types(newView(b, signed, 3))).toEqual(["persist", "view-entered"]);
    expect(newView(b, signed)).toEqual([]);
  });

  test("a replica in any older view installs it without having sent a VIEW-CHANGE", () => {
    const b = bench(configOf(2));
    expect(
      types(
        newView(
          b,
          newViewOf(
            5,
            [0, 1, 3].map((id) => viewChangeOf(id, 5)),
          ),
        ),
      ),
    ).toEqual(["persist", "view-entered"]);
    expect(b.status().view).toBe(5);
  });

  test("waiting bundles go to the new primary", () => {
    const b = bench(configOf(2));
    b.request("x");
    expect(
      newView(
        b,
        newViewOf(
          1,
          [0, 1, 3].map((id) => viewChangeOf(id, 1)),
        ),
      ),
    ).toContainEqual(send(1, { type: "forward", bundle: bundle("x") }));
  });

  test("a replica that is behind min-s votes only within its own window", () => {
    const b = bench(configOf(2));
    const stable = stableOf(4, [0, 1, 3]);
    const effects = newView(
      b,
      newViewOf(1, [viewChangeOf(0, 1, [], stable), viewChangeOf(1, 1, [p(0, 6)], stable), viewChangeOf(3, 1)]),
    );
    expect(effects.filter((e) => e.type === "vote")).toEqual([]);
    expect([b.status().stableSeq, b.status().executedSeq]).toEqual([0, 0]);
    expect(b.status().waitingFor.join("; ")).toContain(
      release === "current" ? "decided slots up to 4 from primary 1" : "decided slots up to the stable checkpoint 4",
    );
  });

  test("an O that contradicts a decided slot stops the replica, because more than f are faulty", () => {
    const b = bench(configOf(2));
    decideSlot(b, 2, 0, 1, a);
    expect(() =>
      newView(b, newViewOf(1, [viewChangeOf(0, 1), viewChangeOf(1, 1, [p(0, 1, c.digest)]), viewChangeOf(3, 1)])),
    ).toThrow(/is decided: more than f/);
  });

  test("a late NEW-VIEW does not stop a replica that has seen a later view decide its slots differently", () => {
    const b = bench(configOf(3));
    const certificate = prepareSlot(b, 3, 0, 1, a); // Only this replica has prepared the slot.
    for (const id of [1, 2]) b.from(id, { type: "view-change", signed: viewChangeOf(id, 1) });
    // The NEW-VIEW of view 1 proposes the batch again, but is long delayed. The others move on to view 2 without this
    // replica, and there slot 1 is free.
    const late = newViewOf(1, [viewChangeOf(1, 1), viewChangeOf(2, 1), viewChangeOf(3, 1, [certificate])]);
    expect(selectProposals([0, 1, 2].map((id) => viewChangeOf(id, 2).body)).proposals).toEqual([]);
    b.from(2, { type: "decision", certificate: committedOf(2, 1, c.digest, [0, 1, 2]), batch: c });
    const effects = newView(b, late);
    expect(types(effects)).toEqual(["persist", "view-entered"]);
    expect([b.status().view, b.status().active]).toEqual([1, true]);
    expect(b.executed(1)).toEqual([]);
  });
});

describe.each(BOTH_FORMS)(
  "an invalid NEW-VIEW for the awaited view is refused, and the replica tries the next view at once (release %s)",
  (release) => {
    const { configOf, leaving, viewChangeOf } = under(release);
    const vcs = [viewChangeOf(0, 1), viewChangeOf(1, 1, [p(0, 1), p(0, 2, c.digest)]), viewChangeOf(3, 1)];
    const good = newViewOf(1, vcs).body;
    const pp = (n: number, digest: typeof NULL_DIGEST): NewView["prePrepares"][number] => prePrepareOf(1, n, digest);

    test.each<readonly [string, Partial<NewView>]>([
      ["Q−1 view-changes", { viewChanges: vcs.slice(1) }],
      [
        "one sender twice",
        { viewChanges: [vcs[0] as Signed<ViewChange>, vcs[1] as Signed<ViewChange>, viewChangeOf(0, 1, [p(0, 1)])] },
      ],
      ["one sender twice, beside a quorum", { viewChanges: [...vcs, viewChangeOf(0, 1)] }],
      [
        "an invalid view-change that changes nothing in O",
        {
          viewChanges: [
            viewChangeOf(0, 1, release === "current" ? [p(0, 1), p(0, 1)] : [preparedOf(0, 1, a.digest, [1])]),
            ...vcs.slice(1),
          ],
        },
      ],
      [
        "a view-change of another epoch",
        { viewChanges: [sign({ ...viewChangeOf(0, 1).body, epoch: epoch(1) }), ...vcs.slice(1)] },
      ],
      ["a view-change to another view", { viewChanges: [viewChangeOf(0, 2), ...vcs.slice(1)] }],
      [
        "a view-change whose position leaves no room for O",
        { viewChanges: [viewChangeOf(0, 1, [], stableOf(2, [0, 1])), ...vcs.slice(1)] },
      ],
      ["a certified slot dropped at the end", { prePrepares: good.prePrepares.slice(0, 1) }],
      ["a certified slot dropped at the start", { prePrepares: good.prePrepares.slice(1) }],
      ["null for a certified slot", { prePrepares: [pp(1, a.digest), pp(2, NULL_DIGEST)] }],
      ["another digest for a certified slot", { prePrepares: [pp(1, digestOf("x")), pp(2, c.digest)] }],
      ["O shifted by one", { prePrepares: [pp(2, a.digest), pp(3, c.digest)] }],
      ["one proposal too many", { prePrepares: [...good.prePrepares, pp(3, NULL_DIGEST)] }],
      ["a proposal of another view", { prePrepares: [prePrepareOf(2, 1, a.digest, 1), pp(2, c.digest)] }],
      ["a proposal signed by another", { prePrepares: [prePrepareOf(1, 1, a.digest, 3), pp(2, c.digest)] }],
      [
        "a proposal of another epoch",
        { prePrepares: [sign({ ...pp(1, a.digest).body, epoch: epoch(1) }), pp(2, c.digest)] },
      ],
    ])("%s", (_name, change) => {
      const b = bench(configOf(2));
      b.request("x");
      b.tick(10);
      const effects = newView(b, sign({ ...good, ...change }));
      expect(codes(effects)).toEqual(["NEW_VIEW_INVALID"]);
      expect(acts(effects)).toEqual(leaving(2));
    });

    test("an invalid NEW-VIEW for a view far ahead moves nobody", () => {
      const b = bench(configOf(2));
      const far = sign({ ...good, view: view(1_000_001), viewChanges: [], prePrepares: [] });
      expect(acts(newView(b, far))).toEqual([]);
      expect(b.status().view).toBe(0);
    });

    test("a NEW-VIEW from the wrong sender, another epoch or an old view has no effect", () => {
      const b = bench(configOf(2));
      expect(codes(newView(b, sign({ ...good, sender: replicaId(3) })))).toEqual(["NOT_PRIMARY"]);
      expect(codes(newView(b, sign({ ...good, epoch: epoch(1) })))).toEqual(["EPOCH_FOREIGN"]);
      newView(
        b,
        newViewOf(
          5,
          [0, 1, 3].map((id) => viewChangeOf(id, 5)),
        ),
      );
      expect(newView(b, newViewOf(1, vcs))).toEqual([]);
      expect(b.status().view).toBe(5);
    });
  },
);
