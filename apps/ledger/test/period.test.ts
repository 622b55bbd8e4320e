/** A statement has each payment of its period once, whatever a primary has put into the blocks. */
import { expect, test } from "vitest";
import type { LedgerBlock } from "../src/postings/block.ts";
import { statementOf } from "../src/postings/period.ts";
import { applied } from "./bench-ledger.ts";
import { found } from "./four-parties.ts";

const entry = (operation: object, value: object, kind = "apply") => ({
  kind,
  operation,
  result: { status: "ok", value },
});
const OPENING = { type: "account.create", id: "x", opening: [{ asset: "EUR", amount: "5" }] };
const undatedOpening = entry(OPENING, { replayed: false });
const income = (seq: number, amount: string) =>
  entry(
    { type: "transfer", from: "y", to: "x", asset: "EUR", amount, idempotencyKey: amount },
    { replayed: false, seq },
  );
const account = { id: "x", holdings: [{ asset: "EUR", balance: "8.00" }] };
const question = entry({ type: "account", id: "x" }, account, "query");

/** The time of a block is its number. Returns the opening balance, each line's block and balance, and the closing one. */
async function read(chain: readonly object[][], fromMs = -Infinity, untilMs = Infinity, first = 1) {
  async function* backwards() {
    for (let seq = chain.length; seq >= first; seq--)
      yield { seq, time: seq, operations: chain[seq - 1] } as unknown as LedgerBlock;
  }
  const { opening, lines, closing } = await statementOf(account as never, backwards(), { fromMs, untilMs });
  return [opening.get("EUR"), ...lines.map(({ seq, after }) => `${seq}: ${after}`), closing.get("EUR")];
}

const CHAIN = [
  [undatedOpening],
  [income(2, "1")],
  [income(2, "1"), undatedOpening],
  [income(4, "2"), question, income(4, "7")],
];

test("repeated results and the payments behind the question are left out", async () => {
  expect(await read(CHAIN)).toEqual(["0.00", "1: 5.00", "2: 6.00", "4: 8.00", "8.00"]);
});

test("a repeated opening is recognised within the period and after it", async () => {
  expect(await read(CHAIN, 3)).toEqual(["6.00", "4: 8.00", "8.00"]);
  expect(await read(CHAIN, 2, 3)).toEqual(["5.00", "2: 6.00", "6.00"]);
});

test("a period that reaches into pruned blocks is refused", async () => {
  expect(await read(CHAIN, 4, Infinity, 3)).toEqual(["6.00", "4: 8.00", "8.00"]);
  await expect(read(CHAIN, 4, Infinity, 4)).rejects.toHaveProperty("code", "BLOCKS_PRUNED");
});

test.each([3, 4])("only rules 4 date an opening and keep the memo of a reservation (rules %i)", (rules) => {
  const ledger = found(rules);
  expect("seq" in applied(ledger.apply("a", OPENING))).toBe(rules === 4);
  const terms = { from: "a", to: "b", asset: "EUR", amount: "1", memo: "rent", idempotencyKey: "r" };
  applied(ledger.apply("a", { type: "transfer.reserve", expiresInSeconds: 600, ...terms }));
  expect("memo" in applied(ledger.apply("a", { type: "transfer.post", reservation: 1 }))).toBe(rules === 4);
});
