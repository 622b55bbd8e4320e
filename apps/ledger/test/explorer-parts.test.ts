/** Tests the logic of the gateway and the explorer page in isolation: lists, running balances, CSV files and limits. */
import { describe, expect, test } from "vitest";
import { csvOf, linesOf } from "../explorer/statement.ts";
import type { Movement } from "../src/gateway/api.ts";
import { Arrows, SLOTS_DRAWN_MAX } from "../src/gateway/arrows.ts";
import { BLOCKS_REMEMBERED_MAX, History } from "../src/gateway/history.ts";

const moved = (seq: number, more: Partial<Movement> = {}): Movement => ({
  seq,
  position: 0,
  timestampMs: 1_000 * seq,
  kind: "transfer",
  from: "alice",
  to: "bob",
  asset: "EUR",
  amount: "1.00",
  ...more,
});

/** Returns a history with one payment per block. */
function filled(blocks: number, more: (seq: number) => Partial<Movement> = () => ({})): History {
  const history = new History();
  for (let seq = 1; seq <= blocks; seq++) {
    const summary = {
      seq,
      hash: seq.toString(16).padStart(64, "0"),
      timestampMs: 1_000 * seq,
      operations: 1,
      payments: 1,
      questions: 0,
      refused: 0,
    };
    history.add({ summary, movements: [moved(seq, more(seq))], opened: [`account-${seq}`] });
  }
  return history;
}

describe("a statement", () => {
  const movements = [
    moved(3, { amount: "0.50", balance: "8.50" }),
    moved(2, { from: "bob", to: "alice", amount: "4.00" }),
    moved(1, { amount: "5.00", balance: "5.00" }),
  ];

  test("computes its balances backwards and matches those that the replicas reported", () => {
    expect(
      linesOf("alice", movements, new Map([["EUR", "8.50"]])).map(({ change, after, differs }) => [
        change,
        after,
        differs,
      ]),
    ).toEqual([
      ["-0.50", "8.50", false],
      ["+4.00", "9.00", false],
      ["-5.00", "5.00", false],
    ]);
  });

  test("shows that a line was left out", () => {
    const without = movements.filter(({ seq }) => seq !== 2);
    expect(linesOf("alice", without, new Map([["EUR", "8.50"]])).map(({ differs }) => differs)).toEqual([false, true]);
  });

  test("escapes formulas in its CSV and keeps numbers as numbers", () => {
    const references = ['=HYPERLINK("x")', "+1+1", "@SUM(A1)", "-5 back", 'plain, with "quotes"'];
    const csv = csvOf(
      linesOf(
        "alice",
        references.map((reference, i) => moved(9 - i, { reference })),
        new Map([["EUR", "100.00"]]),
      ),
    );
    const lines = csv.trimEnd().split("\r\n").slice(1);
    expect(lines.map((line) => line.split(",100.00,")[1] ?? line.replace(/^(?:[^,]*,){7}/, ""))).toEqual([
      `"'=HYPERLINK(""x"")"`,
      `"'+1+1"`,
      `"'@SUM(A1)"`,
      `"'-5 back"`,
      '"plain, with ""quotes"""',
    ]);
    expect(lines[0]).toContain(",-1.00,EUR,");
  });
});

describe("the history", () => {
  test("returns every movement once across pages, even when several share a position", () => {
    const history = new History();
    const summary = { seq: 1, hash: "ab", timestampMs: 0, operations: 1, payments: 0, questions: 0, refused: 0 };
    history.add({ summary, movements: ["EUR", "CZK", "USD"].map((asset) => moved(1, { asset })), opened: [] });
    history.add({ summary: { ...summary, seq: 2 }, movements: [moved(2)], opened: [] });
    const first = history.movements({ limit: 2 });
    expect(first).toMatchObject({ movements: [{ seq: 2 }, { seq: 1 }, { seq: 1 }, { seq: 1 }], since: 1 });
    expect(first.before).toBeUndefined();
    expect(history.movements({ limit: 1 })).toMatchObject({ movements: [{ seq: 2 }], before: "2.0" });
    expect(
      history.movements({ limit: 1, before: { seq: 2, position: 0 } }).movements.map(({ asset }) => asset),
    ).toEqual(["USD", "CZK", "EUR"]);
  });

  test("drops the oldest blocks with their movements and reports its first block", () => {
    const history = filled(Math.ceil(1.1 * BLOCKS_REMEMBERED_MAX) + 1);
    const oldest = history.movements({ limit: 1, before: { seq: history.since + 1, position: 0 } });
    expect(oldest.movements.map(({ seq }) => seq)).toEqual([history.since]);
    expect(history.since).toBeGreaterThan(1);
    expect(history.blocks({ before: history.since + 1, limit: 5 }).map(({ seq }) => seq)).toEqual([history.since]);
  });

  test("finds blocks, accounts and references in any letter case", () => {
    const history = filled(9, (seq) => (seq === 4 ? { reference: "Invoice ÄÖ 7", from: "Carol" } : {}));
    expect(history.search("ACCOUNT-5")).toEqual([{ kind: "account", account: "account-5", text: "account-5" }]);
    expect(history.search("invoice äö")).toMatchObject([{ kind: "movement", seq: 4 }]);
    expect(history.search("4").map(({ kind }) => kind)).toEqual(["block", "account"]);
    expect(history.search("carol")).toMatchObject([{ kind: "account", account: "Carol" }]);
  });
});

test("the reports of sender and receiver merge into one arrow, and only the latest slots are kept", () => {
  const arrows = new Arrows();
  const about = { from: 0, to: 1, type: "prepare", view: 0, digest: "aa" };
  for (let seq = 1; seq <= SLOTS_DRAWN_MAX + 2; seq++) {
    arrows.take(0, { last: seq, messages: [{ n: seq, atMs: seq, seq, ...about }] });
    expect(arrows.take(1, { last: 100, messages: [{ n: seq, atMs: seq + 0.5, seq, ...about }] })).toEqual({
      changed: true,
      more: true,
    });
  }
  expect(arrows.list()).toHaveLength(SLOTS_DRAWN_MAX);
  expect(arrows.list()[0]).toEqual({ ...about, seq: 3, sentMs: 3, receivedMs: 3.5 });
  expect(arrows.after(0)).toBe(SLOTS_DRAWN_MAX + 2);
  arrows.take(0, { last: 0, messages: [] }); // A restarted replica counts from 1 again.
  expect(arrows.after(0)).toBe(0);
});
