/** Tests what a silent replica asks and withholds, and what must hold before it votes again. */
import { type Effect, type LogRecord, seqNum, view } from "@narses/core";
import { describe, expect, test } from "vitest";
import {
  bench,
  castVote,
  codes,
  complaintOf,
  configOf,
  EPOCH,
  frameOf,
  groundsFor,
  makeBatch,
  newViewOf,
  PARAMETERS,
  prepare,
  prePrepare,
  recoveredOf,
  stableOf,
  viewChangeOf,
  vote,
  WALL_MS,
} from "../support/helpers.ts";
import { certified, sent } from "../support/changing.ts";
import {
  A,
  beginningOf,
  enter,
  enteredRecord,
  leftRecord,
  NONCE,
  only,
  recalledOf,
  recalling,
  stabilise,
  startTransfer,
} from "../support/steps.ts";

const LOST = { lost: { view: view(0) } };
const amnesiaRecord = (v: number, seq: number): LogRecord => ({
  type: "amnesia",
  view: view(v),
  floor: { view: view(v), seq: seqNum(seq) },
});
const asked = (effects: readonly Effect[]): readonly unknown[] =>
  only("send", effects).flatMap(({ to, message }) => (message.type === "recall" ? [to] : []));

describe("RECALL is repeated", () => {
  test.each([
    ["only to the peers that have not answered, if the log is intact", {}, [1, 2], false],
    ["to a peer with amnesia, if this replica has amnesia too", LOST, [0, 1, 2], false],
    ["to no peer that has answered from an intact log", LOST, [1, 2], true],
  ])("%s", (_what, memory, peers, sure) => {
    const b = recalling([], memory);
    b.from(0, recalledOf({ sure }));
    expect(asked(b.tickAlone(2))).toEqual(peers);
  });

  test("on a new connection, unless that peer has answered", () => {
    const b = recalling();
    b.from(0, recalledOf());
    expect([0, 1].flatMap((id) => asked(b.peer(id, true)))).toEqual([1]);
  });

  test("to a peer whose answer had an invalid checkpoint", () => {
    const b = recalling();
    expect(codes(b.from(0, recalledOf({ stable: stableOf(2, [0]) })))).toEqual(["CERTIFICATE_INVALID"]);
    expect(asked(b.tickAlone(2))).toEqual([0, 1, 2]);
  });
});

test("the answer to a RECALL has the asker's own VIEW-CHANGE from the NEW-VIEW", () => {
  const b = bench(configOf(3));
  enter(b, 1);
  expect(sent(b.from(2, { type: "recall", nonce: NONCE, view: view(0) }))).toEqual([
    recalledOf({ view: view(1), viewChange: viewChangeOf(2, 1) }),
  ]);
});

test.each([
  [
    "names the survivors and the other peers if the survivors are too few",
    [0, 1],
    { have: [0, 1], missing: [2], needed: 3 },
  ],
  ["names no survivors if they are a quorum", [0, 1, 2], undefined],
])("the status of a replica with amnesia %s", (_what, intact, survivors) => {
  const b = recalling([], LOST);
  for (const id of [0, 1, 2]) b.from(id, recalledOf({ sure: intact.includes(id) }));
  expect(b.status().silence?.cause).toBe("amnesia");
  expect(b.status().silence?.survivors).toEqual(survivors);
});

describe("a silent replica", () => {
  test("has no read mark until its peers have answered", () => {
    const b = recalling();
    expect(b.engine.readMark?.()).toBeUndefined();
    for (const id of [0, 1, 2]) b.from(id, recalledOf());
    expect(b.engine.readMark?.()).toBe(0);
  });

  test("logs no proposal as primary", () => {
    expect(recalling([], {}, 0).request("a")).toEqual([]);
  });

  test("afterwards prepares only the proposals whose payload it has", () => {
    const b = recalling();
    enter(b, 1, [certified(0, 1), certified(0, 2, "b")]);
    b.from(0, { type: "batch", batch: A });
    const effects = [0, 1, 2].flatMap((id) => b.from(id, recalledOf()));
    expect(only("vote", effects)).toEqual([castVote("prepare", 1, 1, A.digest)]);
  });

  test("does not back off when a peer joins its earlier complaint", () => {
    const b = recalling();
    for (const id of [0, 1]) b.from(id, recalledOf());
    b.request("a");
    b.tickAlone(14);
    expect(b.status().complaint?.code).toBe("REQUEST_LATE");
    b.from(2, recalledOf({ votes: [frameOf(3, vote("prepare", 0, 2, A.digest))] }));
    b.from(1, complaintOf(0, 0));
    // A backoff would also double the age that a proposal may have.
    const ageMs = PARAMETERS.timestampDelayMs + PARAMETERS.timestampPrecisionMs + 1;
    const old = makeBatch(EPOCH, WALL_MS - ageMs, A.bundles);
    expect(codes(b.from(0, prePrepare(0, 1, old)))).toEqual(["TIMESTAMP_OUT_OF_RANGE"]);
  });
});

describe("a replica that has lost its votes of view 2", () => {
  test.each<[string, LogRecord]>([
    ["VIEW-CHANGE", leftRecord(1)],
    ["unsigned NEW-VIEW", { type: "new-view", view: view(1), ...groundsFor(beginningOf(1).body.viewChanges) }],
  ])("asks only for view 3, although its log has its %s for view 1", (_what, record) => {
    const b = recalling([record, amnesiaRecord(2, 2)], {}, 1);
    expect(b.status()).toMatchObject({ view: 2, active: false });
    expect(only("view-change", stabilise(b, 2))).toMatchObject([{ view: 3 }]);
  });

  test("answers a RECALL like a replica that has left view 1 and dropped its NEW-VIEW", () => {
    const b = recalling([enteredRecord(beginningOf(1)), amnesiaRecord(2, 2)]);
    expect(sent(b.from(0, { type: "recall", nonce: NONCE, view: view(0) }))).toEqual([
      recalledOf({ sure: false, view: view(2) }),
    ]);
  });
});

describe("in a view above its floor, a replica with amnesia stays silent", () => {
  test("until its state transfer has ended", () => {
    const b = recalling([amnesiaRecord(0, 100)]);
    startTransfer(b);
    enter(b, 1);
    expect(b.status().silence?.cause).toBe("amnesia");
    b.step({ type: "transferred", stable: stableOf(10, [0, 1, 2]), obsolete: [] });
    expect(b.status().silence).toBeUndefined();
  });

  test("until it has reached the checkpoint that an answer proved", () => {
    const b = recalling([amnesiaRecord(0, 100)]);
    b.from(0, recalledOf({ stable: stableOf(2, [0, 1, 2]) }));
    enter(b, 1);
    expect(b.status().silence?.cause).toBe("amnesia");
    stabilise(b, 2);
    expect(b.status().silence).toBeUndefined();
  });

  test("until it has prepared each slot that the view carried over", () => {
    const b = recalling([amnesiaRecord(0, 100)]);
    enter(b, 1, [certified(0, 1)]);
    b.from(0, { type: "batch", batch: A });
    b.from(0, prepare(0, 1, 1, A.digest));
    expect(b.status().silence?.cause).toBe("amnesia");
    b.from(2, prepare(2, 1, 1, A.digest));
    expect(b.status().silence).toBeUndefined();
  });

  test("if that view is the first of the epoch, which has no NEW-VIEW", () => {
    const b = bench({ ...configOf(3), firstView: view(1) }, recoveredOf(0, amnesiaRecord(0, 100)));
    expect(b.status()).toMatchObject({ view: 1, active: true, silence: { cause: "amnesia" } });
  });
});

describe("when an operator trusts the survivors, a replica with amnesia", () => {
  test.each([
    ["votes again if it completes their quorum", 2, [0, 1], undefined],
    ["stays silent if a replica with a lower id completes their quorum", 3, [0, 1], "amnesia"],
    ["stays silent if a whole quorum has amnesia", 0, [1], "amnesia"],
  ])("%s", (_what, self, survivors, cause) => {
    const b = recalling([], { ...LOST, trustSurvivors: true }, self);
    for (const id of [0, 1, 2, 3]) if (id !== self) b.from(id, recalledOf({ sure: survivors.includes(id) }));
    expect(b.status().silence?.cause).toBe(cause);
  });

  test("asks for no view below the one that it has followed the others into", () => {
    const b = recalling([], { ...LOST, trustSurvivors: true }, 2);
    b.from(0, {
      type: "new-view",
      signed: newViewOf(
        4,
        [0, 1, 3].map((id) => viewChangeOf(id, 4)),
      ),
    });
    const effects = [0, 1, 3].flatMap((id) => b.from(id, recalledOf({ sure: id < 2, view: view(4) })));
    expect(b.status().silence).toBeUndefined();
    expect(only("view-change", effects).filter((effect) => effect.view <= 4)).toEqual([]);
  });
});
