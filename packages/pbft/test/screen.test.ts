/** Tests which messages a replica drops before it verifies their signatures. */
import type { PeerMessage } from "@narses/core";
import { describe, expect, test } from "vitest";
import {
  type Bench,
  checkpointOf,
  commit,
  digestOf,
  prePrepare,
  rootOf,
  sign,
  stableOf,
  toPrimary,
  viewChangeOf,
} from "./support/helpers.ts";
import { leave } from "./support/changing.ts";
import { A, backup, beginningOf, decisionOf, enter, recalledOf, recalling, stabilise } from "./support/steps.ts";

const viewChange = (v: number): PeerMessage => toPrimary(viewChangeOf(0, v));
const newView = (v: number): PeerMessage => ({ type: "new-view", signed: beginningOf(v) });

describe("a replica in view 2 whose checkpoint 2 is stable", () => {
  test.each<[string, PeerMessage, string]>([
    ["a CHECKPOINT for that slot", { type: "checkpoint", signed: checkpointOf(0, 2, rootOf(2)) }, "SEQ_BELOW_WINDOW"],
    ["another proof of that checkpoint", { type: "stable", stable: stableOf(2, [1, 2, 3]) }, "SEQ_BELOW_WINDOW"],
    ["a proposal of an earlier view", prePrepare(1, 3, A), "VIEW_OLD"],
    ["a proposal at the low watermark", prePrepare(2, 2, A), "SEQ_BELOW_WINDOW"],
    ["a vote at the low watermark", commit(0, 2, 2, A.digest), "DUPLICATE"],
    ["a vote more than two windows ahead", commit(0, 2, 11, A.digest), "DUPLICATE"],
    ["a VIEW-CHANGE for an earlier view", viewChange(1), "VIEW_OLD"],
    ["a VIEW-CHANGE for its view", viewChange(2), "VIEW_OLD"],
    ["the NEW-VIEW of an earlier view", newView(1), "VIEW_OLD"],
    ["the NEW-VIEW of its view", newView(2), "VIEW_OLD"],
    [
      "a NEW-VIEW that a backup signed",
      { type: "new-view", signed: sign({ ...beginningOf(4).body, sender: beginningOf(5).body.sender }) },
      "NOT_PRIMARY",
    ],
    ["a decision that it has executed", decisionOf(2), "DUPLICATE"],
    ["a decision more than two windows ahead", decisionOf(11), "SEQ_ABOVE_WINDOW"],
  ])("drops %s", (_what, message, code) => {
    const b = backup();
    enter(b, 2);
    stabilise(b, 2);
    expect(b.engine.screen(message)?.code).toBe(code);
  });
});

test.each<[string, (b: Bench) => unknown, PeerMessage, string]>([
  ["a proposal that comes before its NEW-VIEW", leave, prePrepare(1, 1, A), "VIEW_INACTIVE"],
  ["a proposal at the base of the view", (b) => enter(b, 1, [], 1), prePrepare(1, 1, A), "SEQ_BELOW_WINDOW"],
  [
    "a copy of a proposal that waits above the window",
    (b) => b.from(0, prePrepare(0, 5, A)),
    prePrepare(0, 5, A),
    "DUPLICATE",
  ],
  [
    "a VIEW-CHANGE whose sender has asked for a later view",
    (b) => b.from(0, viewChange(2)),
    viewChange(1),
    "DUPLICATE",
  ],
])("a replica drops %s", (_what, arrange, message, code) => {
  const b = backup();
  arrange(b);
  expect(b.engine.screen(message)?.code).toBe(code);
});

test("an answer to RECALL passes only with the nonce of this start and a valid checkpoint", () => {
  const { engine } = recalling();
  expect(engine.screen(recalledOf())).toBeUndefined();
  expect(engine.screen(recalledOf({ nonce: digestOf("earlier") }))?.code).toBe("UNSOLICITED");
  expect(engine.screen(recalledOf({ stable: stableOf(2, [0, 1]) }))?.code).toBe("CERTIFICATE_INVALID");
});
