/** Tests that admin operations can require several approvals, and that this never locks the admins out. */
import { describe, expect, it } from "vitest";
import { APPROVAL_MS, APPROVALS_NOTICE_MS, APPROVALS_OPEN_MAX } from "../src/state-machine/limits.ts";
import { applied, GENESIS, LedgerOnABench, openBench, openNewBench, publicKeyOf, refused } from "./bench-ledger.ts";

type Fields = Record<string, unknown>;
const FREEZE = { type: "account.freeze", id: "a", frozen: true };
const approve = (operation: Fields = FREEZE): Fields => ({ type: "approve", operation });
const need = (needed: number): Fields => ({ type: "approvals.set", needed });
const member = (who: string, ...roles: readonly string[]): Fields => ({
  type: "member.set",
  publicKey: publicKeyOf(who),
  roles,
});
const isFrozen = (ledger: LedgerOnABench): boolean =>
  (ledger.ask({ type: "account", id: "a" }) as { frozen?: true }).frozen === true;

/** Opens a ledger with the admins bank, carol and dan, two of whom must approve. */
function openBoardUnder(rules: number): LedgerOnABench {
  const ledger = new LedgerOnABench({ ...GENESIS, ledger: rules });
  for (const who of ["carol", "dan"]) applied(ledger.apply("bank", member(who, "admin")));
  applied(ledger.apply("bank", need(2)));
  return ledger;
}

describe.each([2, 3])("when two admins must approve under rules %i", (rules) => {
  const openBoard = (): LedgerOnABench => openBoardUnder(rules);

  it("an operation is refused from one admin and applied on the second approval", () => {
    const ledger = openBoard();
    const refusal = refused(ledger.apply("bank", FREEZE));
    expect([refusal.code, refusal.data["needed"]]).toEqual(["APPROVAL_NEEDED", 2]);
    expect(applied(ledger.apply("bank", approve()))).toEqual({
      approvals: 1,
      needed: 2,
      expires: ledger.time + APPROVAL_MS,
    });
    // A repeated approval counts once.
    expect(applied(ledger.apply("bank", approve()))).toMatchObject({ approvals: 1 });
    expect([isFrozen(ledger), ledger.ask({ type: "approvals" })]).toMatchObject([
      false,
      { needed: 2, admins: 3, pending: [{ operation: FREEZE, by: [publicKeyOf("bank")] }] },
    ]);
    expect(applied(ledger.apply("carol", approve({ frozen: true, id: "a", type: "account.freeze" })))).toEqual({
      approvals: 2,
      needed: 2,
      result: { id: "a", frozen: true },
    });
    expect([isFrozen(ledger), ledger.ask({ type: "approvals" })]).toMatchObject([true, { pending: [] }]);
  });

  it.each([
    member("bob"),
    { type: "account.overdraft", id: "a", asset: "EUR", limit: "5" },
    { type: "asset.create", code: "XAU", decimals: 2 },
    { type: "account.create", id: "c", owner: publicKeyOf("bob") },
    { type: "account.owner", id: "a", owner: publicKeyOf("bank") },
    { type: "asset.issuer", code: "EUR", issuer: publicKeyOf("carol") },
  ])("approval is required for %j", (op) => {
    const ledger = openBoard();
    const before = new Map(ledger.state);
    expect(refused(ledger.apply("carol", op)).code).toBe("APPROVAL_NEEDED");
    expect(ledger.state).toEqual(before);
  });

  it("owners and issuers need no approval for their own accounts and assets", () => {
    const ledger = openBoard();
    applied(ledger.apply("bank", { type: "account.create", id: "c" }));
    applied(ledger.apply("bank", { type: "issue", to: "c", asset: "EUR", amount: "1", idempotencyKey: "i" }));
    applied(ledger.apply("alice", { type: "account.owner", id: "a", owner: publicKeyOf("bob") }));
  });

  it("an approval does not count once it has lapsed or its key is no longer an admin", () => {
    const lapsed = openBoard();
    applied(lapsed.apply("bank", approve()));
    lapsed.advance(APPROVAL_MS);
    expect(applied(lapsed.apply("carol", approve()))).toMatchObject({ approvals: 1 });
    const gone = openBoard();
    applied(gone.apply("dan", approve()));
    for (const who of ["bank", "carol"]) applied(gone.apply(who, approve(member("dan", "member"))));
    expect(applied(gone.apply("carol", approve()))).toMatchObject({ approvals: 1 });
    expect(isFrozen(gone)).toBe(false);
  });

  it("an operation that the ledger refuses keeps its earlier approvals", () => {
    const ledger = openBoard();
    const missing = approve({ ...FREEZE, id: "z" });
    applied(ledger.apply("bank", missing));
    const refusal = refused(ledger.apply("carol", missing));
    expect([refusal.code, refusal.data["field"]]).toEqual(["ACCOUNT_UNKNOWN", "operation.id"]);
    expect(ledger.ask({ type: "approvals" })).toMatchObject({ pending: [{ by: [publicKeyOf("bank")] }] });
  });

  it.each([
    [{ type: "transfer", from: "a", to: "b", asset: "EUR", amount: "1", idempotencyKey: "k" }, "operation.type"],
    [approve(), "operation.type"],
    ["freeze", "operation.type"],
    [{ type: "account.create", id: "c" }, "operation.owner"],
    [{ type: "asset.create", code: "XAU", decimals: 2 }, "operation.issuer"],
    [{ ...FREEZE, frozen: 1 }, "operation.frozen"],
  ])("an approval is refused unless it wraps a fully specified admin operation: %j", (operation, field) => {
    const refusal = refused(openBoard().apply("bank", approve(operation as Fields)));
    expect([refusal.code, refusal.data["field"]]).toEqual(["OPERATION_INVALID", field]);
  });

  it("members cannot approve, and one admin cannot fill the pending list", () => {
    const ledger = openBoard();
    for (const op of [approve(), need(1)]) expect(refused(ledger.apply("alice", op)).code).toBe("NOT_ALLOWED");
    const other = (i: number): Fields => approve({ ...FREEZE, id: `x${i}` });
    for (let i = 0; i < APPROVALS_OPEN_MAX; i++) applied(ledger.apply("bank", other(i)));
    expect(refused(ledger.apply("bank", other(99))).code).toBe("LIMIT_REACHED");
    applied(ledger.apply("carol", other(99)));
  });
});

describe("protection against lockout under rules 2", () => {
  const openBoard = (): LedgerOnABench => openBoardUnder(2);

  it("the ledger keeps at least as many admins as must approve", () => {
    expect(refused(openNewBench().apply("bank", need(2))).code).toBe("ADMINS_TOO_FEW");
    const ledger = openBoard();
    for (const who of ["bank", "carol"]) applied(ledger.apply(who, approve(member("dan"))));
    applied(ledger.apply("bank", approve(member("carol"))));
    expect(refused(ledger.apply("carol", approve(member("carol")))).code).toBe("ADMINS_TOO_FEW");
    expect(refused(ledger.apply("carol", need(0))).data["field"]).toBe("needed");
  });

  it("a single remaining admin can lower the number after a notice period", () => {
    const ledger = openBoard();
    const notice = applied(ledger.apply("dan", need(1)));
    expect(notice).toEqual({
      replayed: false,
      needed: 2,
      lowered: { needed: 1, at: ledger.time + APPROVALS_NOTICE_MS },
    });
    ledger.advance(APPROVALS_NOTICE_MS / 2);
    expect(applied(ledger.apply("dan", need(1)))).toEqual({ ...notice, replayed: true });
    expect(refused(ledger.apply("dan", FREEZE)).code).toBe("APPROVAL_NEEDED");
    expect(ledger.advance(APPROVALS_NOTICE_MS / 2)).toMatchObject([{ ok: true }]);
    applied(ledger.apply("dan", FREEZE));
    expect(ledger.state.has("approvals")).toBe(false);
  });

  it("another admin can object to the lowering by setting the current number", () => {
    const ledger = openBoard();
    applied(ledger.apply("dan", need(1)));
    expect(applied(ledger.apply("carol", need(2)))).toEqual({ replayed: false, needed: 2 });
    expect(ledger.advance(2 * APPROVALS_NOTICE_MS)).toEqual([]);
    expect(refused(ledger.apply("dan", need(3))).code).toBe("APPROVAL_NEEDED");
    for (const who of ["bank", "carol"]) applied(ledger.apply(who, approve(need(1))));
    applied(ledger.apply("dan", FREEZE));
  });
});

it("an approval applies at once if one admin is enough, and rules 1 refuse approvals", () => {
  const ledger = openNewBench();
  expect(applied(ledger.apply("bank", approve()))).toMatchObject({ approvals: 1, needed: 1, result: { frozen: true } });
  expect(refused(openBench().apply("bank", approve())).data["field"]).toBe("type");
});
