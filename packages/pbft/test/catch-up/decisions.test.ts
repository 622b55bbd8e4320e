/** Tests when a replica asks for decided slots, and which ones it sends to its peers. */
import { type Batch, type Effect, type LogRecord, type Parameters, seqNum, view } from "@narses/core";
import { describe, expect, test } from "vitest";
import {
  type Bench,
  bench,
  committedOf,
  configOf,
  decideSlot,
  frameOf,
  GENESIS,
  prepare,
  recoveredOf,
  statusOf,
  toPrimary,
  under,
  viewChangeOf,
  vote,
} from "../support/helpers.ts";
import { leave, sent } from "../support/changing.ts";
import {
  A,
  backup,
  decisionOf,
  enter,
  executeTo,
  only,
  proveCheckpoint,
  stabilise,
  startTransfer,
  upTo,
  WIDE_WINDOW,
} from "../support/steps.ts";

const decided = (effects: readonly Effect[]): readonly number[] =>
  only("decision", sent(effects)).map(({ certificate }) => certificate.seq);
const pulls = (effects: readonly Effect[]): readonly Effect[] =>
  only("send", effects).filter(({ to, message }) => to !== "all" && message.type === "status");
const ofMebibytes = (count: number): Batch => ({ ...A, bytes: new Uint8Array(count << 20) });
const FAR_AHEAD = statusOf({ executedSeq: seqNum(200) });

describe("a replica that is far behind", () => {
  test("repeats an unanswered pull every third tick, until it fetches the state", () => {
    const b = backup();
    for (const id of [1, 2]) b.from(id, FAR_AHEAD);
    expect(upTo(6).map(() => pulls(b.tickAlone()).length)).toEqual([0, 0, 1, 0, 0, 1]);
    startTransfer(b);
    expect(pulls(b.tickAlone(6))).toEqual([]);
  });

  test("pulls only from peers that are connected", () => {
    const b = backup();
    for (const id of [1, 2]) b.from(id, FAR_AHEAD);
    b.peer(1, false);
    expect(pulls(b.tickAlone(6))).toMatchObject([{ to: 2 }, { to: 2 }]);
  });

  test("pulls after 32 slots, counted from the state with which it restarted", () => {
    const b = bench(configOf(3), recoveredOf(40));
    b.from(2, FAR_AHEAD);
    const pulledAfter = upTo(33).filter((count) => {
      b.from(2, decisionOf(40 + count));
      return pulls(b.executed(40 + count)).length > 0;
    });
    expect(pulledAfter).toEqual([32]);
  });
});

describe("when a report claims slots that are not executed here", () => {
  function changing(self: number): Bench {
    const b = bench(configOf(self));
    leave(b);
    b.own(viewChangeOf(self, 1));
    b.from(0, toPrimary(viewChangeOf(0, 1, [], GENESIS, 2)));
    b.from(2, toPrimary(viewChangeOf(2, 1)));
    return b;
  }

  test.each<[string, (b: Bench) => unknown]>([
    ["has built its NEW-VIEW from other reports", (b) => b.from(3, toPrimary(viewChangeOf(3, 1)))],
    ["fetches the state", startTransfer],
    ["has a slot to execute", (b) => b.from(0, decisionOf(1))],
  ])("the new primary asks for them until it %s", (_what, act) => {
    const b = changing(1);
    expect(pulls(b.tickAlone())).toMatchObject([{ to: 0 }]);
    act(b);
    expect(pulls(b.tickAlone())).toEqual([]);
  });

  test("the new primary does not ask a peer whose report is for a later view", () => {
    const b = changing(1);
    b.from(3, toPrimary(viewChangeOf(3, 5, [], GENESIS, 2)));
    expect(pulls(b.tickAlone(2))).toMatchObject([{ to: 0 }, { to: 0 }]);
  });

  test("a restarted primary whose state is behind its own report does not ask itself", () => {
    const left: LogRecord = { type: "view-left", view: view(1), stable: GENESIS, prepared: [], done: seqNum(2) };
    const b = bench(configOf(1), recoveredOf(0, left));
    b.own(viewChangeOf(1, 1, [], GENESIS, 2));
    b.from(0, toPrimary(viewChangeOf(0, 1, [], GENESIS, 2)));
    b.from(2, toPrimary(viewChangeOf(2, 1)));
    expect(pulls(b.tickAlone(2))).toMatchObject([{ to: 0 }, { to: 0 }]);
  });

  test("a backup does not ask for them", () => {
    expect(pulls(changing(3).tickAlone())).toEqual([]);
  });
});

test("a backup that enters a view asks the primary for decisions only if it lacks the base", () => {
  expect(pulls(enter(backup(), 1, [], 2))).toMatchObject([{ to: 1 }]);
  expect(pulls(enter(backup(), 1))).toEqual([]);
});

describe("the answer to a peer that is behind", () => {
  test("is not repeated for a pull that shows no progress", () => {
    const b = backup();
    executeTo(b, 40);
    expect(decided(b.from(2, statusOf()))).toEqual(upTo(40));
    expect(decided(b.from(2, statusOf()))).toEqual([]);
  });

  test("is sent for at most four pulls in one tick", () => {
    const b = bench(configOf(3), recoveredOf(200));
    const isAnswered = (seq: number): boolean => b.from(2, statusOf({ executedSeq: seqNum(seq) })).length > 0;
    expect([0, 32, 64, 96, 128].filter(isAnswered)).toEqual([0, 32, 64, 96]);
    b.tickAlone();
    expect(isAnswered(128)).toBe(true);
  });

  test("has a reported slot for the new primary once per status interval", () => {
    const b = backup({ statusIntervalTicks: 2 });
    executeTo(b, 1);
    leave(b);
    const waiting = statusOf({ view: view(1), active: false });
    expect(decided(b.from(1, waiting))).toEqual([1]);
    b.tickAlone();
    expect(decided(b.from(1, waiting))).toEqual([]);
    b.tickAlone();
    expect(decided(b.from(1, waiting))).toEqual([1]);
  });

  test("has nothing but decisions if the peer pulls", () => {
    const b = backup();
    stabilise(b, 40);
    expect(b.from(2, statusOf())).toEqual([{ type: "send-decisions", to: 2, first: 1, last: 40 }]);
  });

  test("leaves out a reported slot that the new primary holds already", () => {
    const b = backup();
    executeTo(b, 1);
    leave(b);
    const waiting = { view: view(1), active: false };
    expect(decided(b.from(1, statusOf({ ...waiting, slots: Uint8Array.of(0b111) })))).toEqual([]);
    expect(decided(b.from(1, statusOf(waiting)))).toEqual([1]);
  });

  test.each([
    ["comes out of turn from a replica that has long been idle", "current", 12, [1]],
    ["does not come out of turn from a replica that was busy lately", "current", 4, []],
    ["never comes out of turn under release 0.3", "0.3", 12, []],
  ] as const)("%s", (_what, release, ticks, slots) => {
    const b = bench(under(release).configOf(3, 4, { statusIntervalTicks: 1 }));
    executeTo(b, 1);
    // In every fourth status interval, it is not the turn of replica 3 to answer replica 0.
    b.tickAlone(ticks);
    expect(decided(b.from(0, statusOf()))).toEqual(slots);
  });

  test("has a slot that was just proposed only if the peer is in another view", () => {
    const b = backup();
    decideSlot(b, 3, 0, 1, A);
    expect(decided(b.from(1, statusOf()))).toEqual([]);
    expect(decided(b.from(2, statusOf({ view: view(1) })))).toEqual([1]);
  });

  test("ends before a slot that the log has dropped", () => {
    const b = backup();
    decideSlot(b, 3, 0, 1, A);
    executeTo(b, 3);
    proveCheckpoint(b, 2);
    expect(decided(b.from(2, statusOf({ view: view(1) })))).toEqual([1]);
  });

  test("ends before a slot whose payload the log lacks", () => {
    const record = (seq: number): LogRecord => ({
      type: "committed",
      certificate: committedOf(0, seq, A.digest, [0, 1, 2]),
      ...(seq === 1 && { batch: A }),
    });
    const b = bench(configOf(3), recoveredOf(2, record(1), record(2)));
    expect(decided(b.from(2, statusOf()))).toEqual([1]);
  });

  test("ends before the batch that takes it over 4 MiB", () => {
    const b = backup();
    for (const seq of upTo(5)) {
      b.from(2, decisionOf(seq, ofMebibytes(1)));
      b.executed(seq);
    }
    expect(decided(b.from(2, statusOf()))).toEqual(upTo(4));
  });
});

describe("with fast reads, a replica forwards", () => {
  /** Returns replica 6 of seven, which has seen these slots decided without a COMMIT of replica 5. */
  function deciding(last: number, parameters: Partial<Parameters> = {}): Bench {
    const b = bench(configOf(6, 7, { ...parameters, fastReads: true }));
    const votes = upTo(last).map((seq) => vote("commit", 0, seq, A.digest));
    for (const id of [0, 1, 2, 3, 4]) b.from(id, { type: "votes", signed: frameOf(id, ...votes) });
    return b;
  }

  test("a decision only once it has the payload", () => {
    const b = deciding(1);
    expect(decided(b.tickAlone())).toEqual([]);
    b.from(0, { type: "batch", batch: A });
    expect(decided(b.tickAlone())).toEqual([1]);
  });

  test.each([
    ["64 decisions", 64, A, 0],
    ["1 MiB", 1, ofMebibytes(1), 30],
  ])("%s in one tick, and the rest in the next", (_what, count, batch, travelTicks) => {
    const b = deciding(count + 1, { ...WIDE_WINDOW, statusIntervalTicks: 10 });
    b.from(0, { type: "batch", batch });
    expect(decided(b.tickAlone(travelTicks))).toEqual([]);
    expect(decided(b.tickAlone())).toEqual(upTo(count));
    expect(decided(b.tickAlone())).toEqual([count + 1]);
  });

  test("no decision a second time because of a late vote", () => {
    const b = deciding(1);
    b.from(0, { type: "batch", batch: A });
    expect(decided(b.tickAlone(2))).toEqual([1]);
    b.from(1, prepare(1, 0, 1, A.digest));
    expect(decided(b.tickAlone(2))).toEqual([]);
  });

  test("only the window of slots after the last one that the peer has executed", () => {
    const b = deciding(6);
    b.from(0, { type: "batch", batch: A });
    b.from(5, statusOf({ executedSeq: seqNum(1) }));
    expect(decided(b.tickAlone())).toEqual([2, 3, 4, 5]);
  });
});
