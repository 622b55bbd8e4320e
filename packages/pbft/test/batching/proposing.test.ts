/** Tests when a primary proposes or holds back, and when a backup relays a bundle to it. */
import { type Effect, mintVerified } from "@narses/core";
import { describe, expect, test } from "vitest";
import { batchOf, type Bench, bench, bundle, configOf, prepareSlot, recoveredOf, WALL_MS } from "../support/helpers.ts";
import { certified, leave, sent } from "../support/changing.ts";
import {
  A,
  acceptedRecord,
  backup,
  beginningOf,
  enter,
  enteredRecord,
  executeTo,
  only,
  stabilise,
  startTransfer,
  WIDE_WINDOW,
} from "../support/steps.ts";

const proposed = (effects: readonly Effect[]): readonly number[] => only("pre-prepare", effects).map(({ seq }) => seq);

describe("the primary", () => {
  test.each<[string, (b: Bench) => unknown]>([
    ["it fetches the state", startTransfer],
    ["its window is full", (b) => executeTo(b, 4)],
  ])("proposes neither due work nor a request while %s", (_what, arrange) => {
    const b = bench(configOf(0));
    arrange(b);
    b.step({ type: "due", atMs: WALL_MS });
    expect(proposed(b.tickAlone())).toEqual([]);
    expect(proposed(b.request("b"))).toEqual([]);
  });

  test("sends no heartbeat while half of its window is used", () => {
    const b = bench(configOf(0, 4, { heartbeatTicks: 5 }));
    executeTo(b, 2);
    expect(proposed(b.tickAlone(5))).toEqual([]);
    stabilise(b, 2);
    expect(proposed(b.tickAlone())).toEqual([3]);
  });

  test("stops gathering when more than a full batch waits", () => {
    const b = bench(configOf(0, 4, { batchDelayTicks: 5, batchBytesMax: 150 }));
    b.step({ type: "request", bundle: mintVerified(bundle("in flight", 10)) });
    expect(proposed(b.request("a"))).toEqual([]);
    expect(proposed(b.request("b"))).toEqual([2]);
  });

  test("proposes a bundle again that still waits after its carried slot was executed", () => {
    const b = bench(configOf(1));
    prepareSlot(b, 1, 0, 1, A);
    leave(b);
    executeTo(b, 1);
    b.request("a");
    expect(proposed(b.own(beginningOf(1, [certified(0, 1)])))).toEqual([2]);
  });

  test("holds back only the bundles that its NEW-VIEW carried over", () => {
    const recovered = recoveredOf(
      0,
      acceptedRecord(0, 1, batchOf("stale")),
      enteredRecord(beginningOf(1, [certified(0, 2, "carried")], 1)),
      acceptedRecord(1, 2, batchOf("carried")),
      acceptedRecord(1, 3, batchOf("later")),
    );
    const b = bench(configOf(1, 4, WIDE_WINDOW), recovered);
    expect(["stale", "carried", "later"].map((name) => proposed(b.request(name)))).toEqual([[4], [], [5]]);
  });
});

test.each([
  ["leaves no gap for a proposal of an earlier view", [acceptedRecord(0, 2, A)], 1],
  [
    "continues after its highest proposal, wherever the log has it",
    [acceptedRecord(1, 2, A), acceptedRecord(1, 1, A)],
    3,
  ],
])("a restarted primary %s", (_what, records, seq) => {
  const b = bench(configOf(1, 4, WIDE_WINDOW), recoveredOf(0, enteredRecord(beginningOf(1)), ...records));
  expect(proposed(b.request("b"))).toEqual([seq]);
});

test("a backup relays a bundle again when the primary connects, but not when another backup does", () => {
  const b = backup();
  b.request("a");
  expect(only("forward", sent(b.peer(1, true)))).toEqual([]);
  expect(only("forward", sent(b.peer(0, true)))).toHaveLength(1);
});

describe("when the primary connects, a backup", () => {
  test("relays nothing until the view has begun", () => {
    const b = backup();
    leave(b);
    b.request("a");
    expect(only("forward", sent(b.peer(1, true)))).toEqual([]);
    expect(only("forward", sent(enter(b, 1)))).toHaveLength(1);
  });

  test("relays a large bundle only after it has waited for a status interval", () => {
    const b = backup({ largeBundleBytes: 50, statusIntervalTicks: 2 });
    b.request("a");
    expect(only("forward", sent(b.peer(0, true)))).toEqual([]);
    expect(only("forward", sent(b.tickAlone(3)))).toHaveLength(1);
  });
});
