/** Tests the logic of the gateway and the explorer page in isolation: lists, running balances, CSV files and limits. */
import { describe, expect, test } from "vitest";
import { csvOf, linesOf } from "../src/postings/statement.ts";
import type { Movement } from "../src/gateway/api.ts";
import { Arrows, SLOTS_DRAWN_MAX } from "../src/gateway/arrows.ts";
import { rateOf, withGaps } from "../explorer/series.ts";
import { byStep } from "../explorer/arrow-layout.ts";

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

  test("shows no balance, and blames nobody, for a line before a known gap", () => {
    const without = movements.filter(({ seq }) => seq !== 2);
    expect(linesOf("alice", without, new Map([["EUR", "8.50"]]), 3)).toMatchObject([
      { after: "8.50" },
      { after: "", differs: false },
    ]);
  });

  test("escapes formulas in its CSV and keeps numbers as numbers", () => {
    const references = ['=HYPERLINK("x")', "+1+1", "@SUM(A1)", "-5 back", " =1", "x;=2", "＝3", 'plain, with "quotes"'];
    const csv = csvOf(
      linesOf(
        "alice",
        references.map((reference, i) => moved(9 - i, { reference })),
        new Map([["EUR", "100.00"]]),
      ),
    );
    const lines = csv
      .replace(/^.*\r\n/, "")
      .split(",\r\n")
      .slice(0, -1);
    expect(lines.map((line) => line.split(",100.00,")[1] ?? line.replace(/^(?:[^,]*,){7}/, ""))).toEqual([
      `"'=HYPERLINK(""x"")"`,
      `"'+1+1"`,
      `"'@SUM(A1)"`,
      `"'-5 back"`,
      `"' =1"`,
      `"x;'=2"`,
      `"'＝3"`,
      '"plain, with ""quotes"""',
    ]);
    expect(lines[0]).toContain(",-1.00,EUR,");
  });
});

test("the broadcasts of a view change do not overlap, however close in time they are", () => {
  const sent = (from: number, sentMs: number, type = "view-change") => ({ from, to: 0, type, sentMs });
  const { placed, ticks } = byStep([sent(1, 900.1, "new-view"), sent(2, 900), sent(1, 0), sent(3, 900)]);
  expect(ticks.map(({ ms }) => ms)).toEqual([0, 900, 900, 900.1]);
  const edges = placed.flatMap(({ start, end }) => [start, end]);
  expect(edges).toEqual([...new Set(edges)].sort((a, b) => a - b));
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

test("during an outage the rate falls to zero, and no line joins the decisions around it", () => {
  const blocks = [1_000, 2_000, 3_000].map((timestampMs) => ({ timestampMs, payments: 4 }));
  const points = rateOf(blocks, 3_000);
  expect(points.map(([, payments]) => payments)).toEqual([4, 4, 0, 0]);
  expect(withGaps(points.toSpliced(2, 1), 1_500).map(([, value]) => value)).toEqual([4, 4, null, 0]);
});
