/** Tests that the audit checks the invariants over the whole ledger and names those that are violated. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { auditLedger } from "../src/client/audit.ts";
import { applied, openNewBench, refused, type LedgerOnABench } from "./bench-ledger.ts";
import { fakeLedgerClient } from "./fake-client.ts";

const nothingPaid = async () => new Map();
const auditOf = (ledger: LedgerOnABench) => auditLedger(fakeLedgerClient(ledger, "alice"), nothingPaid);

/** Opens a ledger with more reservations than fit on one page, some of which have ended. */
function openFull(): LedgerOnABench {
  const ledger = openNewBench();
  const reserve = { type: "transfer.reserve", from: "a", to: "b", asset: "EUR", amount: "0.10", expiresInSeconds: 60 };
  for (let i = 0; i < 300; i++) applied(ledger.apply("alice", { ...reserve, idempotencyKey: `r${i}` }));
  applied(ledger.apply("alice", { type: "transfer.post", reservation: 1, amount: "0.05" }));
  applied(ledger.apply("alice", { type: "transfer.void", reservation: 299 }));
  return ledger;
}

describe("an audit", () => {
  it("finds nothing in a healthy ledger", async () => {
    expect(await auditOf(openFull())).toEqual({ accounts: 4, reservations: 300, broken: [] });
  });

  it.each([
    ["money that came from nowhere", { balances: { EUR: "10001" } }, [{ invariant: "balanced", asset: "EUR" }]],
    [
      "more reserved than is there",
      { balances: { EUR: "5" } },
      [
        { invariant: "covered", asset: "EUR", account: "a" },
        { invariant: "balanced", asset: "EUR" },
      ],
    ],
    [
      "a reserved amount without a reservation",
      { reserved: { EUR: "3000" } },
      [{ invariant: "reserved", asset: "EUR" }],
    ],
    [
      "a negative reserved amount",
      { reserved: { EUR: "-1" } },
      [
        { invariant: "covered", asset: "EUR", account: "a" },
        { invariant: "reserved", asset: "EUR" },
      ],
    ],
  ])("reports %s", async (_, damage, broken) => {
    const ledger = openFull();
    ledger.state.set("account/a", { ...(ledger.state.get("account/a") as object), ...damage });
    expect((await auditOf(ledger)).broken).toEqual(broken);
  });
});

it("reservations that begin and end during an audit are no fault, and hide none on another account", async () => {
  const ledger = openFull();
  const terms = { type: "transfer.reserve", from: "a", to: "b", asset: "EUR", amount: "0.01", expiresInSeconds: 60 };
  let questions = 0;
  const onQuestion = () => {
    applied(ledger.apply("alice", { ...terms, idempotencyKey: `during-${++questions}` }));
    applied(ledger.apply("alice", { type: "transfer.void", reservation: 1 + questions }));
  };
  const audit = () => auditLedger(fakeLedgerClient(ledger, "alice", { onQuestion }), nothingPaid);
  expect((await audit()).broken).toEqual([]);
  ledger.state.set("account/b", { ...(ledger.state.get("account/b") as object), reserved: { EUR: "1" } });
  expect((await audit()).broken).toEqual([{ invariant: "reserved", asset: "EUR" }]);
});

it("a payment is refused with INVARIANT_BROKEN if it touches an account whose reservations are not covered", () => {
  const ledger = openFull();
  ledger.state.set("account/a", { ...(ledger.state.get("account/a") as object), balances: { EUR: "5" } });
  const refusal = refused(
    ledger.apply("bank", { type: "issue", to: "a", asset: "EUR", amount: "1", idempotencyKey: "i" }),
  );
  expect([refusal.code, refusal.data]).toEqual([
    "INVARIANT_BROKEN",
    { invariant: "covered", account: "a", asset: "EUR" },
  ]);
});

const account = fc.constantFrom("a", "b", "issuance.EUR");
const leg = fc.record({
  from: account,
  to: account,
  asset: fc.constant("EUR"),
  amount: fc.integer({ min: 0, max: 60 }).map(String),
});
const idempotencyKey = fc.integer({ min: 0, max: 20 }).map((n) => `k${n}`);
const reservation = fc.integer({ min: 1, max: 6 });
const step = fc.oneof(
  fc.record({
    type: fc.constant("transfer.legs"),
    legs: fc.array(leg, { minLength: 1, maxLength: 3 }),
    idempotencyKey,
  }),
  fc.tuple(leg, idempotencyKey, fc.integer({ min: 1, max: 9 })).map(([terms, key, expiresInSeconds]) => ({
    type: "transfer.reserve",
    ...terms,
    expiresInSeconds,
    idempotencyKey: key,
  })),
  fc.record({ type: fc.constant("transfer.post"), reservation, amount: fc.integer({ min: 1, max: 60 }).map(String) }),
  fc.record({ type: fc.constant("transfer.void"), reservation }),
  fc.record({
    type: fc.constant("account.overdraft"),
    id: account,
    asset: fc.constant("EUR"),
    limit: fc.integer({ min: 0, max: 90 }).map(String),
  }),
  fc.record({ type: fc.constant("account.freeze"), id: account, frozen: fc.boolean() }),
  fc.integer({ min: 1, max: 5_000 }),
);

it("any history of legs, reservations, limits and time preserves the invariants, and a refusal changes nothing", async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(fc.constantFrom("alice", "bob", "bank"), step), { minLength: 1, maxLength: 40 }),
      async (steps) => {
        const ledger = openNewBench();
        for (const [who, op] of steps) {
          const before = new Map(ledger.state);
          // A number advances the time. Timers that become due must always succeed.
          if (typeof op === "number") expect(ledger.advance(op).every(({ ok }) => ok)).toBe(true);
          else if (!ledger.apply(who, op).ok) expect(ledger.state).toEqual(before);
        }
        expect((await auditOf(ledger)).broken).toEqual([]);
        ledger.advance(10_000);
        expect(JSON.stringify([...ledger.state.values()])).not.toContain('"reserved":{');
      },
    ),
    { numRuns: 60 },
  );
});
