/** Tests that a ledger on rules 1 produces byte for byte the same results, refusals and state as release 0.1. */
import { encodePayload } from "@narses/wire";
import { describe, expect, it } from "vitest";
import type { LedgerQuestion } from "../src/state-machine/operations.ts";
import { GENESIS, hasher, LedgerOnABench, publicKeyOf } from "./bench-ledger.ts";

const PEOPLE = ["bank", "alice", "bob", "mallory"] as const;
const ACCOUNTS = ["a", "b", "c", "d", "issuance.EUR"] as const;
const AMOUNTS = ["1", "2.50", "40", "7.25", "0", "-1", "0.001", "1e3", "1000000000000000000"] as const;
/** Operations that release 0.1 did not know. They must be refused with the same messages. */
const UNKNOWN = [
  { type: "transfer.legs", legs: [{ from: "a", to: "b", asset: "EUR", amount: "1" }], idempotencyKey: "x" },
  {
    type: "transfer.reserve",
    from: "a",
    to: "b",
    asset: "EUR",
    amount: "1",
    expiresInSeconds: 60,
    idempotencyKey: "x",
  },
  { type: "transfer", from: "a", to: "b", asset: "EUR", amount: "1", memo: "for the boat", idempotencyKey: "x" },
  { type: "account.freeze", id: "a", frozen: true },
  { type: "rules.set", rules: 3 },
  { type: "approve", operation: { type: "account.freeze", id: "a", frozen: true } },
  { type: "toString" },
  "transfer",
] as const;

/**
 * Returns a reproducible history. It uses its own linear congruential generator, because a library's output may change.
 */
function history(length: number): readonly (readonly [who: string, operation: unknown])[] {
  let seed = 7;
  const pick = <T>(list: readonly T[]): T => {
    seed = (seed * 16_807) % 2_147_483_647;
    return list[seed % list.length] as T;
  };
  const payment = (): object => ({
    asset: pick(["EUR", "EUR", "YEN", "USD"]),
    amount: pick(AMOUNTS),
    idempotencyKey: `k${pick([1, 2, 3, 4, 5, 6, 7, 8, 9])}${pick(["", "", "a", "b"])}`,
  });
  const makers: readonly (() => object | string)[] = [
    () => ({ type: "transfer", from: pick(ACCOUNTS), to: pick(ACCOUNTS), ...payment() }),
    () => ({ type: "transfer", from: "a", to: "b", reference: "🛶 שכר", ...payment() }),
    () => ({ type: "issue", to: pick(ACCOUNTS), ...payment() }),
    () => ({ type: "redeem", from: pick(ACCOUNTS), ...payment() }),
    () => ({
      type: "account.create",
      id: pick(ACCOUNTS),
      ...(pick([true, false]) && { opening: [{ asset: "EUR", amount: pick(AMOUNTS) }] }),
    }),
    () => ({ type: "account.overdraft", id: pick(ACCOUNTS), asset: "EUR", limit: pick(AMOUNTS) }),
    () => ({ type: "asset.create", code: pick(["XAU", "EUR", "USD"]), decimals: pick([2, 8, 9]) }),
    () => ({
      type: "member.set",
      publicKey: publicKeyOf(pick(["bob", "carol"])),
      roles: pick([["member"], ["member", "admin"], []]),
    }),
    () => pick(UNKNOWN),
  ];
  return Array.from({ length }, () => [pick(PEOPLE), pick(makers)()]);
}

const QUESTIONS = [
  { type: "account", id: "a" },
  { type: "account", id: "z" },
  { type: "accounts", offset: 0, limit: 50 },
  { type: "assets" },
  { type: "summary" },
  { type: "member", publicKey: publicKeyOf("bob") },
  { type: "sum", asset: "EUR", offset: 0, limit: 50 },
  { type: "reservation", reservation: 1 },
  { type: "approvals" },
];

const digest = (value: unknown): string => Buffer.from(hasher.sha256(encodePayload(value))).toString("hex");

describe("the first rules", () => {
  it("give the results, answers and state that release 0.1 gave", () => {
    const ledger = new LedgerOnABench(GENESIS);
    const outcomes = history(3_000).map(([who, operation]) => ledger.apply(who, operation));
    const answers = QUESTIONS.map((question) => {
      try {
        return ledger.ask(question as LedgerQuestion);
      } catch (error) {
        return (error as Error).message;
      }
    });
    expect(outcomes.filter(({ ok }) => ok).length).toBeGreaterThan(200);
    expect(new Set(outcomes.map((outcome) => (outcome.ok ? "" : outcome.code))).size).toBeGreaterThan(12);
    // These digests come from running this test with the state machine of release 0.1.
    expect({
      outcomes: digest(outcomes),
      answers: digest(answers),
      state: digest([...ledger.state].sort(([a], [b]) => (a < b ? -1 : 1))),
    }).toEqual({
      outcomes: "c33edb2893f06800dfb15740a6b3003a4fffc6c196795abe975174bfa342c652",
      answers: "7d0f6bb339afcce37245035844df2ba419bc7d9c565112367be6bd9b6f3786bb",
      state: "5241fdc28e1e6da79b4bba00b6811ca222b715fb8e8a9841c71f40e2ce41a4dc",
    });
  });
});
