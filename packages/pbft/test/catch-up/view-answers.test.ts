/** Tests which messages of a view change a replica repeats in answer to a STATUS. */
import { describe, expect, test } from "vitest";
import { type PeerMessage, type Signed, view, type ViewChange } from "@narses/core";
import {
  batchOf,
  type Bench,
  bench,
  BOTH_FORMS,
  newViewOf,
  prepareSlot,
  statusOf,
  toPrimary,
  under,
} from "../support/helpers.ts";
import { leave, sent } from "../support/changing.ts";

const parameters = { statusIntervalTicks: 2, viewChangeTimeoutTicks: 1_000 };

/** Lets a tick pass, so that the peer may get another answer, and returns that answer. */
function ask(b: Bench, from: number, v: number, active = false, held = 0): readonly PeerMessage[] {
  b.tickAlone();
  const effects = b.from(from, statusOf({ view: view(v), active, viewChanges: Uint8Array.of(held) }));
  return sent(effects).filter(({ type }) => type === "view-change" || type === "new-view");
}
const authors = (messages: readonly PeerMessage[]): readonly number[] =>
  messages.flatMap((message) => ("signed" in message ? [message.signed.body.sender] : []));

describe.each(BOTH_FORMS)("repeating the messages of a view change (release %s)", (release) => {
  const { configOf, viewChangeOf } = under(release);

  /** Returns replica 2, which waits for view 5 with replicas 0 and 3. Replica 1 has asked only for view 4. */
  function waiting(): { b: Bench; own: Signed<ViewChange> } {
    const b = bench(configOf(2, 4, parameters));
    const own = viewChangeOf(2, 5, [prepareSlot(b, 2, 0, 1, batchOf("a"))]);
    b.from(1, toPrimary(viewChangeOf(1, 4)));
    for (const id of [3, 0]) b.from(id, toPrimary(viewChangeOf(id, 5)));
    b.own(own);
    return { b, own };
  }

  test.each([
    ["is in a later view gets nothing", 6, false, 0, []],
    ["has begun the view gets nothing", 5, true, 0, []],
    ["waits too gets neither its own VIEW-CHANGE nor an outdated one", 5, false, 0, [2, 3]],
    ["lists a VIEW-CHANGE does not get it again", 5, false, 0b0100, [3]],
    ["lists those of an earlier view gets the current ones", 4, false, 0b1111, [2, 3]],
    ["is active in an earlier view gets the current ones", 0, true, 0, [2, 3]],
  ])("a peer that %s", (_name, v, active, held, expected) => {
    expect(authors(ask(waiting().b, 0, v, active, held))).toEqual(expected);
  });

  test("certificates go only to the new primary, and only with the replica's own report for that view", () => {
    const { b, own } = waiting();
    expect(ask(b, 1, 5)).toEqual([viewChangeOf(0, 5), own, viewChangeOf(3, 5)].map(toPrimary));
    expect(ask(b, 0, 5, false, 0b1000)).toEqual([{ type: "view-change", signed: own }]);
    const later = toPrimary(viewChangeOf(2, 9));
    b.from(3, later);
    expect(ask(b, 1, 5, false, 0b1001)).toEqual([later]);
  });

  test("the first view has no NEW-VIEW to repeat", () => {
    expect(ask(bench(configOf(2, 4, parameters)), 0, 0)).toEqual([]);
  });

  test.each([
    [2, 7, 7],
    [2, 8, 1],
    [1, 8, 8],
  ])("replica %i of %i repeats the NEW-VIEW of replica 1 in %i of n answers", (self, n, count) => {
    const b = bench(configOf(self, n, parameters));
    const ids = Array.from({ length: n }, (_, id) => id);
    b.from(3, {
      type: "new-view",
      signed: newViewOf(
        1,
        ids.map((id) => viewChangeOf(id, 1)),
        n,
      ),
    });
    b.from(3, toPrimary(viewChangeOf(3, 2)));
    expect(authors(ids.flatMap(() => ask(b, 0, 1)))).toEqual(Array.from({ length: count }, () => 1));
  });

  test("in a large cluster, a replica repeats its signed VIEW-CHANGE always, and the others once in n answers", () => {
    const b = bench(configOf(2, 8, parameters));
    const round = () => authors(Array.from({ length: 8 }, () => ask(b, 0, 1)).flat());
    leave(b);
    b.from(3, toPrimary(viewChangeOf(3, 1)));
    expect(round()).toEqual([3]);
    b.own(viewChangeOf(2, 1));
    expect(round()).toEqual([2, 2, 3, 2, 2, 2, 2, 2, 2]);
  });
});
