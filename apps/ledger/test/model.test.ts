/** Tests the features of rules 2: legs, memos, frozen accounts and key replacement. */
import { describe, expect, it } from "vitest";
import { ISSUER_NOTICE_MS } from "../src/state-machine/limits.ts";
import { applied, openBench, openNewBench, publicKeyOf, refused, type LedgerOnABench } from "./bench-ledger.ts";

type Fields = Record<string, unknown>;
const leg = (from: string, to: string, amount: string, asset = "EUR"): Fields => ({ from, to, asset, amount });
const legs = (list: readonly Fields[], more: Fields = {}): Fields => ({
  type: "transfer.legs",
  legs: list,
  idempotencyKey: "l1",
  ...more,
});
const pay = (more: Fields = {}): Fields => ({
  type: "transfer",
  from: "a",
  to: "b",
  asset: "EUR",
  amount: "1",
  idempotencyKey: "k1",
  ...more,
});

/** Opens a ledger in which alice owns account a with 100.00 EUR and the empty account s. */
function openShop(): LedgerOnABench {
  const ledger = openNewBench();
  applied(ledger.apply("alice", { type: "account.create", id: "s" }));
  return ledger;
}
const balancesOf = (ledger: LedgerOnABench): readonly string[] =>
  ["a", "b", "s"].map((id) => ledger.balance(id, "EUR"));

describe("a transfer with legs", () => {
  it("applies them in order, reports each balance, and counts as one payment", () => {
    const ledger = openShop();
    const split = legs([leg("a", "s", "60"), leg("s", "b", "25.50"), leg("a", "b", "0.50")], {
      reference: "rent",
      memo: "two flats",
    });
    const first = applied(ledger.apply("alice", split));
    expect(first).toMatchObject({ replayed: false, balance: "39.50", balances: ["40.00", "34.50", "39.50"] });
    expect([balancesOf(ledger), ledger.sum("EUR")]).toEqual([["39.50", "26.00", "34.50"], "0"]);
    expect(applied(ledger.apply("alice", split))).toEqual({ ...first, replayed: true, earlier: undefined });
    expect(ledger.ask({ type: "summary" })).toMatchObject({ transfers: 1 });
  });

  it.each([
    ["one that lacks funds", [leg("a", "b", "60"), leg("a", "s", "60")], "OVERDRAFT", "legs.1.amount"],
    ["one that only a later leg would fund", [leg("s", "b", "1"), leg("a", "s", "1")], "OVERDRAFT", "legs.0.amount"],
    ["one from somebody else's account", [leg("a", "b", "1"), leg("b", "a", "1")], "NOT_ALLOWED", "legs.1.from"],
    ["an amount of zero", [leg("a", "b", "1"), leg("a", "s", "0")], "AMOUNT_INVALID", "legs.1.amount"],
    ["a negative amount", [leg("a", "b", "-1")], "AMOUNT_INVALID", "legs.0.amount"],
    ["2^127", [leg("a", "b", (2n ** 127n).toString())], "AMOUNT_INVALID", "legs.0.amount"],
    ["an amount that is a number", [{ ...leg("a", "b", "1"), amount: 1 }], "OPERATION_INVALID", "legs.0.amount"],
    ["an account that is not there", [leg("a", "b", "1"), leg("a", "nobody", "1")], "ACCOUNT_UNKNOWN", "legs.1.to"],
    ["an asset that is not there", [leg("a", "b", "1", "USD")], "ASSET_UNKNOWN", "legs.0.asset"],
    ["money out of nothing", [leg("issuance.EUR", "a", "1")], "ACCOUNT_RESERVED", "legs.0.from"],
    ["one account twice", [leg("a", "a", "1")], "SAME_ACCOUNT", "legs.0.to"],
    ["no leg", [], "OPERATION_INVALID", "legs"],
    ["101 legs", Array.from({ length: 101 }, () => leg("a", "b", "0.01")), "OPERATION_INVALID", "legs"],
    ["a leg that is text", ["a"], "OPERATION_INVALID", "legs.0"],
  ])("moves nothing and names the field when it has %s", (_, list, code, field) => {
    const ledger = openShop();
    const before = new Map(ledger.state);
    const refusal = refused(ledger.apply("alice", legs(list as Fields[])));
    expect([refusal.code, refusal.data["field"]]).toEqual([code, field]);
    expect(ledger.state).toEqual(before);
  });

  it("conflicts with its idempotency key when a leg, the order or a text differs", () => {
    const ledger = openShop();
    applied(ledger.apply("alice", legs([leg("a", "b", "1"), leg("a", "s", "2")])));
    for (const other of [
      legs([leg("a", "s", "2"), leg("a", "b", "1")]),
      legs([leg("a", "b", "1")]),
      legs([leg("a", "b", "1"), leg("a", "s", "2")], { memo: "x" }),
      pay({ idempotencyKey: "l1" }),
    ]) {
      expect(refused(ledger.apply("alice", other)).code).toBe("IDEMPOTENCY_CONFLICT");
    }
  });
});

describe("a memo", () => {
  it.each([
    "für das Boot 🛶",
    "שכר דירה",
    "\u202Eevil",
    "<script>alert(1)</script>",
    '=HYPERLINK("x")',
    "x".repeat(500),
  ])("may be any text, and is bound to the idempotency key: %s", (memo) => {
    const ledger = openNewBench();
    applied(ledger.apply("alice", pay({ memo, reference: "R1" })));
    expect(applied(ledger.apply("alice", pay({ memo, reference: "R1" })))["replayed"]).toBe(true);
    expect(refused(ledger.apply("alice", pay({ memo: `${memo.slice(1)}!`, reference: "R1" }))).code).toBe(
      "IDEMPOTENCY_CONFLICT",
    );
  });

  it.each(["", "x".repeat(501), "two\nlines", 5, null])("of %j is refused", (memo) => {
    const refusal = refused(openNewBench().apply("alice", pay({ memo })));
    expect([refusal.code, refusal.data["field"]]).toEqual(["OPERATION_INVALID", "memo"]);
  });

  it("makes a different payment than the same text as a reference", () => {
    const ledger = openNewBench();
    applied(ledger.apply("alice", pay({ memo: "x" })));
    expect(refused(ledger.apply("alice", pay({ reference: "x" }))).code).toBe("IDEMPOTENCY_CONFLICT");
  });
});

describe("a frozen account", () => {
  const freeze = (frozen: boolean): Fields => ({ type: "account.freeze", id: "a", frozen, memo: "court order 7" });

  it("can receive money but cannot pay", () => {
    const ledger = openShop();
    const before = new Map(ledger.state);
    applied(ledger.apply("bank", freeze(true)));
    expect(ledger.ask({ type: "account", id: "a" })).toMatchObject({ frozen: true });
    const refusal = refused(ledger.apply("alice", pay()));
    expect([refusal.code, refusal.data["field"], refusal.data["account"]]).toEqual(["ACCOUNT_FROZEN", "from", "a"]);
    expect(refused(ledger.apply("alice", legs([leg("a", "b", "1")]))).data["field"]).toBe("legs.0.from");
    expect(refused(ledger.apply("alice", { type: "account.owner", id: "a", owner: publicKeyOf("bob") })).code).toBe(
      "ACCOUNT_FROZEN",
    );
    applied(ledger.apply("bank", freeze(false)));
    expect([...ledger.state]).toEqual([...before]); // The record is exactly as it was before the freeze.
    applied(ledger.apply("bank", freeze(true)));
    applied(ledger.apply("bank", { type: "issue", to: "a", asset: "EUR", amount: "5", idempotencyKey: "i" }));
    expect(ledger.balance("a", "EUR")).toBe("105.00");
    applied(ledger.apply("bank", freeze(false)));
    applied(ledger.apply("alice", pay({ amount: "105" })));
  });

  it.each([
    ["alice", freeze(true), "NOT_ALLOWED", undefined],
    ["bank", { ...freeze(true), id: "issuance.EUR" }, "ACCOUNT_RESERVED", "id"],
    ["bank", { ...freeze(true), id: "nobody" }, "ACCOUNT_UNKNOWN", "id"],
    ["bank", { ...freeze(true), frozen: "yes" }, "OPERATION_INVALID", "frozen"],
  ])("requires an admin and a valid operation on a customer account (%s, %j)", (who, op, code, field) => {
    const refusal = refused(openNewBench().apply(who, op));
    expect([refusal.code, refusal.data["field"]]).toEqual([code, field]);
  });
});

describe("the owner's key of an account", () => {
  const handOver = (to: string, id = "a"): Fields => ({ type: "account.owner", id, owner: publicKeyOf(to) });

  it("can be replaced by the owner, who can then no longer pay", () => {
    const ledger = openNewBench();
    expect(applied(ledger.apply("alice", handOver("bob")))).toEqual({
      replayed: false,
      id: "a",
      owner: publicKeyOf("bob"),
    });
    // The old owner retries, as it would after a lost reply.
    expect(applied(ledger.apply("alice", handOver("bob")))["replayed"]).toBe(true);
    expect(refused(ledger.apply("alice", pay())).code).toBe("NOT_ALLOWED");
    applied(ledger.apply("bob", pay()));
  });

  it("can be replaced by an admin, but not by other members", () => {
    const ledger = openNewBench();
    expect(refused(ledger.apply("bob", handOver("bob"))).code).toBe("NOT_ALLOWED");
    applied(ledger.apply("bank", handOver("bob")));
    expect(refused(ledger.apply("bank", handOver("bob", "issuance.EUR"))).code).toBe("ACCOUNT_RESERVED");
    expect(refused(ledger.apply("bank", { ...handOver("bob"), owner: "AB" })).data["field"]).toBe("owner");
  });

  it("is reported when the account's creation is replayed after a replacement", () => {
    const ledger = openNewBench();
    applied(ledger.apply("alice", { type: "account.create", id: "c" }));
    applied(ledger.apply("alice", handOver("bob", "c")));
    expect(applied(ledger.apply("alice", { type: "account.create", id: "c" }))).toEqual({
      replayed: true,
      id: "c",
      owner: publicKeyOf("bob"),
    });
  });
});

describe("the issuer's key of an asset", () => {
  const make = (who: string): Fields => ({ type: "asset.issuer", code: "EUR", issuer: publicKeyOf(who) });
  const issue = { type: "issue", to: "b", asset: "EUR", amount: "1", idempotencyKey: "i" };
  /** Opens a ledger in which carol is an admin but not an issuer. */
  function openWithCarol(): LedgerOnABench {
    const ledger = openNewBench();
    applied(ledger.apply("bank", { type: "member.set", publicKey: publicKeyOf("carol"), roles: ["admin"] }));
    return ledger;
  }

  it("can be replaced by the issuer at once", () => {
    const ledger = openNewBench();
    expect(applied(ledger.apply("bank", make("alice")))).toEqual({
      replayed: false,
      code: "EUR",
      issuer: publicKeyOf("alice"),
    });
    expect(refused(ledger.apply("bank", issue)).code).toBe("NOT_ALLOWED");
    applied(ledger.apply("alice", issue));
    expect(ledger.ask({ type: "account", id: "issuance.EUR" })).toMatchObject({ owner: publicKeyOf("alice") });
  });

  it("can be replaced by an admin after a notice period without objection", () => {
    const ledger = openWithCarol();
    const notice = applied(ledger.apply("carol", make("bob")));
    const successor = { issuer: publicKeyOf("bob"), at: ledger.time + ISSUER_NOTICE_MS };
    expect(notice).toEqual({ replayed: false, code: "EUR", issuer: publicKeyOf("bank"), successor });
    expect(ledger.advance(ISSUER_NOTICE_MS / 2)).toEqual([]);
    // Repeating the operation does not postpone the deadline.
    expect(applied(ledger.apply("carol", make("bob")))).toEqual({ ...notice, replayed: true });
    expect(refused(ledger.apply("bob", issue)).code).toBe("NOT_ALLOWED");
    expect(ledger.advance(ISSUER_NOTICE_MS / 2).map(({ ok }) => ok)).toEqual([true]);
    applied(ledger.apply("bob", issue));
    expect(refused(ledger.apply("bank", issue)).code).toBe("NOT_ALLOWED");
  });

  it("stays if the issuer objects by naming itself", () => {
    const ledger = openWithCarol();
    const before = new Map(ledger.state);
    applied(ledger.apply("carol", make("carol")));
    applied(ledger.apply("bank", make("bank")));
    expect([ledger.advance(2 * ISSUER_NOTICE_MS), [...ledger.state]]).toEqual([[], [...before]]);
  });

  it("cannot be replaced by a member", () => {
    expect(refused(openNewBench().apply("alice", make("alice"))).code).toBe("NOT_ALLOWED");
    expect(refused(openNewBench().apply("alice", { type: "asset.issuer.due", code: "EUR" })).data["field"]).toBe(
      "type",
    );
  });
});

describe("a ledger created by release 0.1", () => {
  it("refuses new operations with the old messages until an admin upgrades its rules", () => {
    const ledger = openBench();
    const words = refused(ledger.apply("alice", { type: "steal" })).message;
    expect(refused(ledger.apply("alice", legs([leg("a", "b", "1")]))).message).toBe(words);
    expect(refused(ledger.apply("alice", { type: "rules.set", rules: 2 })).message).toBe(words);
    expect(refused(ledger.apply("bank", { type: "rules.set", rules: 3 })).message).toBe(words);
    expect(applied(ledger.apply("bank", { type: "rules.set", rules: 2 }))).toEqual({ replayed: false, rules: 2 });
    applied(ledger.apply("alice", legs([leg("a", "b", "1")])));
    expect(applied(ledger.apply("bank", { type: "rules.set", rules: 2 }))["replayed"]).toBe(true);
  });
});
