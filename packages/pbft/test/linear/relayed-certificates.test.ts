/** Tests which certificates the primary relays in linear mode, and which ones a backup expects and accepts. */
import { type Batch, type PeerMessage } from "@narses/core";
import { describe, expect, test } from "vitest";
import {
  batchOf,
  bench,
  castVote,
  commit,
  committedOf,
  configOf,
  decideSlot,
  frameOf,
  preparedOf,
  prePrepare,
  send,
  vote,
} from "../support/helpers.ts";
import { Net } from "../support/net.ts";
import { certified, sent } from "../support/changing.ts";
import { A, backup, decisionOf, enter, only, stabilise, upTo } from "../support/steps.ts";

const prepared = (seq: number, v = 0): PeerMessage => ({ type: "prepared", certificate: certified(v, seq) });
const committed = (seq: number, senders = [0, 1, 2]): PeerMessage => ({
  type: "committed",
  certificate: committedOf(0, seq, A.digest, senders),
});

describe("a relayed certificate", () => {
  test.each<[string, PeerMessage]>([
    ["prepares a slot at the low watermark", prepared(2)],
    ["decides a slot at the low watermark", committed(2)],
    ["prepares a slot a second time", prepared(3)],
    ["decides a slot a second time", committed(4)],
    ["prepares a slot in another view", prepared(5, 1)],
  ])("is neither verified nor reported if it %s", (_what, message) => {
    const b = backup({ linear: true });
    stabilise(b, 2);
    b.from(0, prepared(3));
    b.from(0, committed(4));
    expect(b.engine.screen(message)?.code).toBe("DUPLICATE");
    expect(b.from(0, message)).toEqual([]);
  });

  test.each<[string, PeerMessage, string]>([
    ["is more than two windows ahead", committed(9), "SEQ_ABOVE_WINDOW"],
    ["has too few COMMITs", committed(1, [0, 1]), "CERTIFICATE_INVALID"],
    ["has too few PREPAREs", { type: "prepared", certificate: preparedOf(0, 1, A.digest, [1]) }, "CERTIFICATE_INVALID"],
  ])("is rejected if it %s", (_what, message, code) => {
    const b = backup({ linear: true });
    b.from(0, prePrepare(0, 1, A));
    expect(b.from(0, message)).toMatchObject([{ type: "rejected", rejection: { code } }]);
  });

  test.each<[string, number, Batch]>([
    ["batch", 0, batchOf("b")],
    ["view", 1, A],
  ])("does not prepare the proposal of another %s", (_what, v, batch) => {
    const b = backup({ linear: true });
    b.from(0, prepared(1));
    if (v > 0) enter(b, v);
    expect(only("vote", b.from(v, prePrepare(v, 1, batch)))).toEqual([castVote("prepare", v, 1, batch.digest)]);
  });

  test.each([prepared(1), committed(1)])("takes no room in a full log if its slot is truncated ($type)", (message) => {
    const b = backup({ linear: true });
    b.tickAlone();
    decideSlot(b, 3, 0, 1, A);
    stabilise(b, 2);
    for (const ahead of upTo(8)) b.from(1, commit(1, 0, 2 + ahead, A.digest));
    expect(b.from(0, message)).toEqual([]);
    expect(b.engine.screen(message)?.code).toBe("DUPLICATE");
  });
});

test.each<[string, PeerMessage, readonly PeerMessage[]]>([
  ["the decision of its proposal", decisionOf(1), [committed(1)]],
  ["no decision of another view", decisionOf(1, A, 1), []],
  ["no decision of a slot for which it has no proposal", decisionOf(2), []],
])("the primary relays %s", (_what, decision, relayed) => {
  const b = bench(configOf(0, 4, { linear: true }));
  b.request("a");
  expect(sent(b.from(2, decision))).toEqual(relayed);
});

test("a single replica relays nothing", () => {
  const net = new Net({ n: 1, parameters: { linear: true } });
  net.request("a");
  expect(net.has(0, "a")).toBe(true);
  expect(sent(net.effects.map(({ effect }) => effect))).toEqual([]);
});

test("a backup sends its vote for a carried slot to everybody only if the vote is of the current view", () => {
  const b = backup({ linear: true });
  b.from(0, prePrepare(0, 1, A));
  enter(b, 1, [certified(0, 1)]);
  const late = frameOf(3, vote("prepare", 0, 1, A.digest));
  const current = frameOf(3, vote("prepare", 1, 1, A.digest));
  expect(b.own(late)).toEqual([]);
  expect(b.own(current)).toEqual([send("all", { type: "votes", signed: current })]);
});
