/** Tests whom a replica answers, and which votes it resends in answer to a STATUS. */
import { type Effect, seqNum, type Status, view } from "@narses/core";
import { describe, expect, test } from "vitest";
import { type Bench, prepare, prepareSlot, prePrepare, statusOf, types } from "../support/helpers.ts";
import { certified, sent } from "../support/changing.ts";
import { A, backup, enter, NONCE, only, recalling, stabilise, upTo, WIDE_WINDOW } from "../support/steps.ts";

/** Returns the slots for which replica 2 gets votes in answer to this STATUS. */
function resent(b: Bench, status: Partial<Status>): readonly number[] {
  const votes = only("votes", sent(b.from(2, statusOf(status)))).flatMap(({ signed }) => signed.body.votes);
  return [...new Set(votes.map(({ seq }) => seq))];
}

test.each<[string, Partial<Status>, readonly number[]]>([
  ["in the same view gets the votes of at most 32 slots", { view: view(1) }, upTo(32)],
  ["that waits for the NEW-VIEW gets no votes", { view: view(1), active: false }, []],
  ["in another view gets no votes", { view: view(2) }, []],
])("a peer %s", (_what, status, slots) => {
  const b = backup(WIDE_WINDOW);
  enter(b, 1);
  for (const seq of upTo(33)) prepareSlot(b, 3, 1, seq, A);
  expect(resent(b, status)).toEqual(slots);
});

test("a replica that waits for the NEW-VIEW does not resend a forgotten vote that a peer has replayed", () => {
  const b = recalling([], { lost: { view: view(1) } });
  b.from(0, prepare(3, 1, 1, A.digest));
  expect(resent(b, { view: view(1) })).toEqual([]);
});

describe("for slots that it has executed, a peer", () => {
  const amnesia = { viewChanges: Uint8Array.of(1 << 2) };

  test.each<[string, Partial<Status>, readonly number[]]>([
    ["with amnesia gets the PREPAREs of those that the view carried over", amnesia, [1]],
    ["with amnesia gets no PREPAREs below its low watermark", { ...amnesia, stableSeq: seqNum(2) }, []],
    ["with an intact log gets no PREPAREs", {}, []],
  ])("%s", (_what, status, slots) => {
    const b = backup();
    enter(b, 1, [certified(0, 1)]);
    for (const seq of [1, 2]) prepareSlot(b, 3, 1, seq, A);
    expect(resent(b, { view: view(1), executedSeq: seqNum(2), ...status })).toEqual(slots);
  });

  test("with amnesia gets no PREPAREs of an earlier view", () => {
    const b = backup();
    enter(b, 1, [prepareSlot(b, 3, 0, 1, A)]);
    expect(resent(b, { view: view(1), executedSeq: seqNum(2), ...amnesia })).toEqual([]);
  });
});

test.each<[string, (b: Bench, id: number) => readonly Effect[]]>([
  ["a request for a payload", (b, id) => b.from(id, { type: "fetch-batch", digest: A.digest })],
  ["a RECALL", (b, id) => b.from(id, { type: "recall", nonce: NONCE, view: view(0) })],
  ["a new connection", (b, id) => b.peer(id, true)],
])("a replica answers %s from a peer, but not from itself or from outside the cluster", (_what, act) => {
  const b = backup();
  b.from(0, prePrepare(0, 1, A));
  expect([2, 3, 4].map((id) => types(act(b, id)))).toEqual([["send"], [], []]);
});

describe("a peer that is ahead gets a STATUS in return", () => {
  const answerOf = (b: Bench): readonly string[] =>
    sent(b.from(2, statusOf({ executedSeq: seqNum(3) }))).map(({ type }) => type);

  test("once per status interval", () => {
    const b = backup({ statusIntervalTicks: 2 });
    expect(answerOf(b)).toEqual(["status"]);
    b.tickAlone();
    expect(answerOf(b)).toEqual([]);
    b.tickAlone();
    expect(answerOf(b)).toEqual(["status"]);
  });

  test("unless it gets something that it lacks", () => {
    const b = backup();
    stabilise(b, 2);
    expect(answerOf(b)).toEqual(["stable"]);
  });
});
