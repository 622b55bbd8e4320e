/** Tests two-phase transfers. Reserved money cannot be spent, moves at most once, and is released when it expires. */
import { describe, expect, it } from "vitest";
import { RESERVATION_SECONDS_MAX } from "../src/state-machine/limits.ts";
import { applied, openNewBench, publicKeyOf, refused, type LedgerOnABench } from "./bench-ledger.ts";

type Fields = Record<string, unknown>;
const reserve = (amount: string, more: Fields = {}): Fields => ({
  type: "transfer.reserve",
  from: "a",
  to: "b",
  asset: "EUR",
  amount,
  expiresInSeconds: 60,
  idempotencyKey: "r1",
  ...more,
});
const pay = (amount: string): Fields => ({
  type: "transfer",
  from: "a",
  to: "b",
  asset: "EUR",
  amount,
  idempotencyKey: `p${amount}`,
});
const post = (more: Fields = {}): Fields => ({ type: "transfer.post", reservation: 1, ...more });
const VOID = { type: "transfer.void", reservation: 1 };

const holding = (ledger: LedgerOnABench): unknown =>
  (ledger.ask({ type: "account", id: "a" }) as { holdings: unknown[] }).holdings[0];
const stateOf = (ledger: LedgerOnABench): unknown => ledger.ask({ type: "reservation", reservation: 1 });

/** Of alice's 100.00 EUR, 70.00 are reserved for bob. */
function openReserved(more: Fields = {}): LedgerOnABench {
  const ledger = openNewBench();
  applied(ledger.apply("alice", reserve("70", more)));
  return ledger;
}

describe("reserved money", () => {
  it("stays on the account, and cannot be spent", () => {
    const ledger = openNewBench();
    const made = applied(ledger.apply("alice", reserve("70", { reference: "room 7" })));
    expect(made).toEqual({
      replayed: false,
      seq: 1,
      time: ledger.time,
      reservation: 1,
      expires: ledger.time + 60_000,
      available: "30.00",
    });
    expect(applied(ledger.apply("alice", reserve("70.00", { reference: "room 7" })))).toEqual({
      ...made,
      replayed: true,
    });
    expect(holding(ledger)).toEqual({ asset: "EUR", balance: "100.00", overdraft: "0.00", reserved: "70.00" });
    const refusal = refused(ledger.apply("alice", pay("30.01")));
    expect([refusal.code, refusal.message]).toEqual([
      "OVERDRAFT",
      expect.stringContaining(
        "has 100.00 EUR, of which 70.00 are reserved, and may go 0.00 below zero: paying 30.01 lacks 0.01",
      ),
    ]);
    expect(refused(ledger.apply("alice", reserve("30.01", { idempotencyKey: "r2" }))).code).toBe("OVERDRAFT");
    applied(ledger.apply("alice", pay("30")));
    expect(stateOf(ledger)).toMatchObject({ status: "reserved", amount: "70.00", reference: "room 7" });
  });

  it("counts against the overdraft limit, which cannot be lowered below it", () => {
    const ledger = openNewBench();
    const limit = (amount: string): Fields => ({ type: "account.overdraft", id: "a", asset: "EUR", limit: amount });
    applied(ledger.apply("bank", limit("50")));
    applied(ledger.apply("alice", reserve("120")));
    const refusal = refused(ledger.apply("bank", limit("19.99")));
    expect([refusal.code, refusal.data["field"], refusal.message]).toEqual([
      "OVERDRAFT",
      "limit",
      expect.stringContaining("at least 20.00"),
    ]);
    applied(ledger.apply("bank", limit("20")));
    applied(ledger.apply("alice", post()));
    expect(ledger.balance("a", "EUR")).toBe("-20.00");
  });

  it.each([
    [{ amount: "0" }, "AMOUNT_INVALID", "amount"],
    [{ amount: "-1" }, "AMOUNT_INVALID", "amount"],
    [{ amount: "100.01" }, "OVERDRAFT", "amount"],
    [{ amount: (2n ** 127n).toString() }, "AMOUNT_INVALID", "amount"],
    [{ to: "a" }, "SAME_ACCOUNT", "to"],
    [{ from: "b" }, "NOT_ALLOWED", "from"],
    [{ to: "issuance.EUR" }, "ACCOUNT_RESERVED", "to"],
    [{ expiresInSeconds: 0 }, "OPERATION_INVALID", "expiresInSeconds"],
    [{ expiresInSeconds: RESERVATION_SECONDS_MAX + 1 }, "OPERATION_INVALID", "expiresInSeconds"],
    [{ expiresInSeconds: 1.5 }, "OPERATION_INVALID", "expiresInSeconds"],
    [{ settler: publicKeyOf("nobody") }, "NOT_A_MEMBER", "settler"],
    [{ memo: "a\nb" }, "OPERATION_INVALID", "memo"],
  ])("with %j is refused as %s, naming %s", (change, code, field) => {
    const ledger = openNewBench();
    const before = new Map(ledger.state);
    const refusal = refused(ledger.apply("alice", reserve("1", change)));
    expect([refusal.code, refusal.data["field"]]).toEqual([code, field]);
    expect([ledger.state, ledger.timers.size]).toEqual([before, 0]);
  });
});

describe("a reservation", () => {
  it("is posted once, in full or in part, and the remainder is released", () => {
    const ledger = openReserved({ reference: "room 7" });
    expect(refused(ledger.apply("alice", post({ amount: "70.01" }))).data["field"]).toBe("amount");
    expect(refused(ledger.apply("alice", post({ amount: "0" }))).code).toBe("AMOUNT_INVALID");
    const paid = applied(ledger.apply("alice", post({ amount: "50" })));
    expect(paid).toMatchObject({
      replayed: false,
      balance: "50.00",
      from: "a",
      to: "b",
      asset: "EUR",
      amount: "50.00",
      reference: "room 7",
    });
    expect([ledger.balance("b", "EUR"), holding(ledger), ledger.sum("EUR")]).toEqual([
      "50.00",
      { asset: "EUR", balance: "50.00", overdraft: "0.00" },
      "0",
    ]);
    expect(applied(ledger.apply("alice", post({ amount: "50.00" })))).toEqual({
      ...paid,
      replayed: true,
      earlier: undefined,
    });
    for (const again of [post(), post({ amount: "20" }), VOID])
      expect(refused(ledger.apply("alice", again)).code).toBe("RESERVATION_ENDED");
    expect(ledger.advance(120_000)).toEqual([]);
    expect(stateOf(ledger)).toMatchObject({ status: "posted", posted: "50.00" });
  });

  it("leaves the account unchanged when it is voided", () => {
    const ledger = openNewBench();
    const before = ledger.state.get("account/a");
    applied(ledger.apply("alice", reserve("70")));
    const ended = applied(ledger.apply("alice", VOID));
    expect(applied(ledger.apply("alice", VOID))).toEqual({ ...ended, replayed: true });
    expect(refused(ledger.apply("alice", post())).code).toBe("RESERVATION_ENDED");
    expect([ledger.state.get("account/a"), ledger.advance(120_000)]).toEqual([before, []]);
  });

  it("expires by agreed time, not a millisecond before", () => {
    const ledger = openReserved();
    expect(ledger.advance(59_999)).toEqual([]);
    expect(ledger.advance(1)).toMatchObject([{ ok: true, value: { reservation: 1 } }]);
    expect([stateOf(ledger), holding(ledger)]).toMatchObject([{ status: "expired" }, { balance: "100.00" }]);
    for (const late of [post(), VOID]) expect(refused(ledger.apply("alice", late)).code).toBe("RESERVATION_ENDED");
    applied(ledger.apply("alice", pay("100")));
  });

  it("cannot be posted after it expires, even if its timer has not fired yet", () => {
    const ledger = openReserved();
    ledger.time += 60_000;
    expect(refused(ledger.apply("alice", post())).message).toContain("expired at");
    applied(ledger.apply("alice", VOID)); // It can still be voided before the timer fires.
    expect(holding(ledger)).toEqual({ asset: "EUR", balance: "100.00", overdraft: "0.00" });
  });

  it("can be settled only by its settler, who defaults to the account's current owner", () => {
    const named = openReserved({ settler: publicKeyOf("bob") });
    for (const op of [post(), VOID]) expect(refused(named.apply("alice", op)).code).toBe("NOT_ALLOWED");
    applied(named.apply("bob", post()));
    const handedOn = openReserved();
    expect(refused(handedOn.apply("bob", VOID)).code).toBe("NOT_ALLOWED");
    applied(handedOn.apply("alice", { type: "account.owner", id: "a", owner: publicKeyOf("bob") }));
    applied(handedOn.apply("bob", VOID));
  });

  it("of a frozen account cannot be posted but can be voided", () => {
    const ledger = openReserved();
    applied(ledger.apply("bank", { type: "account.freeze", id: "a", frozen: true }));
    expect(refused(ledger.apply("alice", post())).code).toBe("ACCOUNT_FROZEN");
    expect(refused(ledger.apply("alice", reserve("1", { idempotencyKey: "r2" }))).code).toBe("ACCOUNT_FROZEN");
    applied(ledger.apply("alice", VOID));
  });

  it.each([
    [2, "RESERVATION_UNKNOWN"],
    [0, "OPERATION_INVALID"],
    ["1", "OPERATION_INVALID"],
  ])("with number %j is refused as %s", (reservation, code) => {
    const refusal = refused(openReserved().apply("alice", post({ reservation })));
    expect([refusal.code, refusal.data["field"]]).toEqual([code, "reservation"]);
  });

  it("is listed with the others", () => {
    const ledger = openReserved();
    applied(ledger.apply("alice", reserve("1", { idempotencyKey: "r2" })));
    expect(ledger.ask({ type: "reservations", offset: 1, limit: 10 })).toMatchObject({
      total: 2,
      reservations: [{ reservation: 2, amount: "1.00" }],
    });
    expect(ledger.ask({ type: "reservations", offset: 7, limit: 10 })).toEqual({ total: 2, reservations: [] });
  });
});
