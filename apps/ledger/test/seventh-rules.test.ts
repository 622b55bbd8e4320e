/** What rules 7 add on a bench, and that rules 6 have none of it. */
import { seqNum } from "@narses/core";
import { expect, test } from "vitest";
import { applied, publicKeyOf, refused, type LedgerOnABench } from "./bench-ledger.ts";
import { found } from "./four-parties.ts";
import { foundManaged } from "./managed-parties.ts";

const pays = (from: string, to: string) => ({ from, to, asset: "EUR", amount: "1" });
const transfer = (from: string, to: string, idempotencyKey: string) => ({
  type: "transfer",
  ...pays(from, to),
  idempotencyKey,
});
const linksOf = (bench: LedgerOnABench, op: object) => applied(bench.apply("a", op))["earlier"];

test("every kind of payment names the previous block of each of its accounts", () => {
  const bench = found(6);
  expect(linksOf(bench, transfer("a", "b", "1"))).toBeUndefined();
  bench.upgrade(7);
  expect(linksOf(bench, transfer("a", "b", "2"))).toEqual([null, null]);
  expect(linksOf(bench, transfer("a", "c", "import-run:x:3"))).toEqual([2, null]);
  const opening = [{ asset: "EUR", amount: "5" }];
  expect(linksOf(bench, { type: "account.create", id: "x", opening })).toEqual([null, 0]);
  const legs = [pays("x", "b"), pays("x", "c")];
  expect(linksOf(bench, { type: "transfer.legs", legs, idempotencyKey: "5" })).toEqual([4, 2, 5, 3]);
  const reserve = { ...transfer("a", "x", "6"), type: "transfer.reserve", expiresInSeconds: 60 };
  expect(linksOf(bench, reserve)).toBeUndefined();
  expect(linksOf(bench, { type: "transfer.post", reservation: 1 })).toEqual([3, 5]);
  expect(linksOf(bench, { type: "issue", to: "b", asset: "EUR", amount: "1", idempotencyKey: "8" })).toEqual([4, 5]);
  expect(linksOf(bench, { type: "redeem", from: "a", asset: "EUR", amount: "1", idempotencyKey: "9" })).toEqual([7, 8]);
  expect(linksOf(bench, transfer("a", "b", "2"))).toBeUndefined();
  expect(["a", "b", "d"].map((id) => bench.ask({ type: "account", id }))).toMatchObject([
    { lastBlock: 9 },
    { lastBlock: 8 },
    expect.not.objectContaining({ lastBlock: expect.anything() as unknown }),
  ]);
});

test("only rules 7 refuse an IBAN with wrong check digits, and they take ids that merely have its form", () => {
  const create = (id: string) => ({ type: "account.create", id });
  applied(found(6).apply("a", create("DE23100000020000000010")));
  const bench = found(7);
  for (const id of ["DE23100000020000000010", "DE99370400440000000024"])
    expect(refused(bench.apply("a", create(id))).code).toBe("IBAN_INVALID");
  for (const id of ["DE23100000020000000001", "AC0000000000001", "RAVENN:IT33RAVE4433510006"])
    applied(bench.apply("a", create(id)));
});

test("only rules 7 admit the keys that can replace the admins, and give them no other right", () => {
  const partyOf = (bench: LedgerOnABench, who: string) => {
    const { version, time, membership } = bench;
    const context = { store: bench.store(), version, time, seq: seqNum(0), membership };
    return bench.machine.partyOf?.(Buffer.from(publicKeyOf(who), "hex"), context);
  };
  const bench = foundManaged(6);
  expect(partyOf(bench, "replica a")).toBeUndefined();
  bench.upgrade(7);
  expect(["replica a", "stranger", "a"].map((who) => partyOf(bench, who))).toEqual([
    publicKeyOf("replica a"),
    undefined,
    "a",
  ]);
  expect(refused(bench.apply("replica a", { type: "account.create", id: "a:2" })).code).toBe("NOT_A_MEMBER");
});

test("the upgrade of a strict ledger with rules 6 changes only the version", () => {
  const bench = foundManaged(6);
  const before = new Map(bench.state);
  bench.upgrade(7);
  expect(bench.state).toEqual(before.set("rules", 7));
});

test("only rules 7 answer many lookups at once, and only up to their limit", () => {
  const lookups = (length: number) => Array.from({ length }, () => ({ type: "account", id: "x" }) as const);
  expect(() => found(6).ask({ type: "lookups", lookups: [] })).toThrow(/type must be one of/);
  expect(found(7).ask({ type: "lookups", lookups: lookups(200) })).toEqual(Array(200).fill(null));
  expect(() => found(7).ask({ type: "lookups", lookups: lookups(201) })).toThrow(/at most 200/);
});
