/** Rules 6 on a bench: a party owns its accounts, and its manager changes its keys. */
import { fromHex } from "narses/client";
import { seqNum } from "@narses/core";
import { expect, test } from "vitest";
import { GRANT_ENTRIES_MAX, MEMBERS_MAX } from "../src/state-machine/limits.ts";
import { grantsProblem } from "../src/state-machine/names.ts";
import { applied, publicKeyOf, refused, type LedgerOnABench } from "./bench-ledger.ts";
import { approve, member, owner, passes } from "./four-parties.ts";
import { consentOf, foundManaged, grantOf, grants } from "./managed-parties.ts";

const pay = (from: string, to: string, idempotencyKey = "k") => ({
  type: "transfer",
  from,
  to,
  asset: "EUR",
  amount: "1",
  idempotencyKey,
});
const add = (who: string, party: string, manager?: string) => ({
  type: "keys.change",
  add: consentOf(who, party, manager),
});
const remove = (who: string) => ({ type: "keys.change", remove: publicKeyOf(who) });
const codeOf = (ledger: LedgerOnABench, who: string, op: object) => refused(ledger.apply(who, op)).code;

function payerOf(ledger: LedgerOnABench, who: string) {
  const { time, seq, version } = ledger;
  const context = { store: ledger.store(), time, seq: seqNum(seq), version };
  const payer = ledger.machine.partyOf?.(fromHex(publicKeyOf(who)), context);
  expect(ledger.machine.mayRead(fromHex(publicKeyOf(who)), context)).toBe(payer !== undefined);
  return payer;
}

test("one operation replaces a key for all accounts, and is safe to repeat", () => {
  const ledger = foundManaged();
  const change = { ...add("new d", "d"), ...remove("d") };
  expect(applied(ledger.apply("manager d", change))).toEqual({ replayed: false, party: "d" });
  expect(applied(ledger.apply("manager d", change))).toEqual({ replayed: true, party: "d" });
  applied(ledger.apply("new d", pay("d:1", "a:1")));
  applied(ledger.apply("new d", { type: "account.create", id: "d:2" }));
  applied(ledger.apply("a", pay("a:1", "d:1")));
  applied(ledger.apply("a", pay("a:1", "d:2", "k2")));
  const ofOldKey = [
    pay("d:1", "a:1", "k3"),
    { type: "account.create", id: "d:3" },
    { type: "account.close", id: "d:1" },
  ];
  for (const op of ofOldKey) expect(codeOf(ledger, "d", op)).toBe("NOT_ALLOWED");
  expect(codeOf(ledger, "d", owner("d:1", "new d"))).toBe("APPROVAL_NEEDED");
  expect(ledger.ask({ type: "grants" })).toMatchObject({
    parties: [{}, {}, {}, { activeKeys: [publicKeyOf("new d")] }],
  });
});

test("a removed key is not admitted, unless it is an admin, and then it does not spend its party's share", () => {
  const ledger = foundManaged();
  for (const op of [add("new 1", "d"), add("new 2", "d"), remove("new 1"), remove("d")])
    applied(ledger.apply("manager d", op));
  expect(["new 1", "new 2", "d", "manager d", "a", "stranger"].map((who) => payerOf(ledger, who))).toEqual([
    undefined,
    "d",
    publicKeyOf("d"),
    publicKeyOf("manager d"),
    "a",
    undefined,
  ]);
});

test("a stolen key changes no keys, and a manager pays nothing and decides nothing", () => {
  const ledger = foundManaged();
  applied(ledger.apply("manager d", add("new d", "d")));
  for (const op of [remove("d"), add("new thief", "d", "new d")])
    expect(codeOf(ledger, "new d", op)).toBe("NOT_ALLOWED");
  expect(codeOf(ledger, "new d", approve(member("x", "admin")))).toBe("NOT_ALLOWED");
  for (const op of [pay("d:1", "a:1"), approve(member("x", "admin"))])
    expect(codeOf(ledger, "manager d", op)).toBe("NOT_A_MEMBER");
  applied(ledger.apply("manager a", add("new a", "a")));
  const issue = { type: "issue", to: "a:1", asset: "EUR", amount: "1", idempotencyKey: "i" };
  expect(codeOf(ledger, "new a", issue)).toBe("NOT_ALLOWED");
});

test("no party takes or disputes the accounts of another by adding, removing or reusing a key", () => {
  const ledger = foundManaged();
  for (const op of [add("new a", "a"), add("new gone", "a")]) applied(ledger.apply("manager a", op));
  applied(ledger.apply("new gone", { type: "account.create", id: "a:2" }));
  applied(ledger.apply("manager a", remove("new gone")));
  passes(ledger, member("new loner", "member"), "a", "b");
  const stolenConsent = { type: "keys.change", add: consentOf("new next", "a") };
  const ofAnotherCluster = { type: "keys.change", add: consentOf("new next", "d", "manager d", "another cluster") };
  const noKey = { type: "keys.change", add: { publicKey: "f".repeat(64), signature: "0".repeat(128) } };
  const attacks = [
    add("new a", "d"),
    add("new gone", "d"),
    add("new loner", "d"),
    remove("a"),
    remove("new a"),
    remove("manager a"),
    remove("manager d"),
  ];
  for (const op of [...attacks, stolenConsent, ofAnotherCluster, noKey])
    expect(codeOf(ledger, "manager d", op)).toBe("NOT_ALLOWED");
  expect(codeOf(ledger, "manager a", add("new gone", "a"))).toBe("NOT_ALLOWED");
  for (const moved of [
    grantOf("d", "manager d", "new gone"),
    grantOf("d", "new a"),
    grantOf("d", "manager d2", "manager d"),
  ])
    expect(codeOf(ledger, "d", approve(grants(moved)))).toBe("NOT_ALLOWED");
  expect(codeOf(ledger, "d", pay("a:2", "d:1"))).toBe("NOT_ALLOWED");
  expect(codeOf(ledger, "new a", owner("a:2", "d"))).toBe("NOT_ALLOWED");
  applied(ledger.apply("d", pay("d:1", "a:2")));
  applied(ledger.apply("new a", pay("a:2", "a:1")));
});

test("a new manager ends all keys that the old one has added, and the old one never returns", () => {
  const ledger = foundManaged();
  for (const op of [add("new thief", "d"), remove("d")]) applied(ledger.apply("manager d", op));
  applied(ledger.apply("new thief", owner("d:1", "new thief")));
  expect(passes(ledger, grants(grantOf("d", "manager d2")), "a", "b")).toBe(true);
  expect(codeOf(ledger, "new thief", pay("d:1", "a:1"))).toBe("NOT_ALLOWED");
  expect(codeOf(ledger, "manager d", add("new other", "d"))).toBe("NOT_ALLOWED");
  expect([payerOf(ledger, "new thief"), payerOf(ledger, "manager d")]).toEqual([undefined, undefined]);
  applied(ledger.apply("manager d2", add("new d", "d", "manager d2")));
  applied(ledger.apply("new d", pay("d:1", "a:1")));
  expect(codeOf(ledger, "a", approve(grants()))).toBe("NOT_ALLOWED");
});

const PAYMENTS = [
  pay("d:1", "a:1"),
  pay("d:1", "a:1", "import-run:x:1"),
  { type: "transfer.legs", legs: [{ from: "d:1", to: "a:1", asset: "EUR", amount: "1" }], idempotencyKey: "k" },
  { ...pay("d:1", "a:1"), type: "transfer.reserve", expiresInSeconds: 60 },
];

test.each(PAYMENTS)("a retry of $type $idempotencyKey with a second key of the bank pays once", (payment) => {
  const ledger = foundManaged();
  for (const who of ["new 1", "new 2"]) applied(ledger.apply("manager d", add(who, "d")));
  expect(applied(ledger.apply("new 1", payment))).toMatchObject({ replayed: false });
  for (const who of ["new 2", "d"]) expect(applied(ledger.apply(who, payment))).toMatchObject({ replayed: true });
  passes(ledger, grants(grantOf("d", undefined)), "a", "b");
  expect(applied(ledger.apply("d", payment))).toMatchObject({ replayed: true });
  passes(ledger, grants({ ...grantOf("d", undefined), prefixes: [] }), "a", "b");
  expect(passes(ledger, owner("d:1", "c"), "a", "b")).toBe(true);
  expect(applied(ledger.apply("c", payment))).toMatchObject({ replayed: true });
});

test.each(PAYMENTS)("$type $idempotencyKey stays paid when the ledger is upgraded and gets managers", (payment) => {
  const ledger = foundManaged(5);
  applied(ledger.apply("d", payment));
  for (const op of [approve(grants()), remove("d")]) expect(codeOf(ledger, "a", op)).toBe("OPERATION_INVALID");
  ledger.upgrade(6);
  expect(
    codeOf(
      ledger,
      "a",
      approve(grants({ ...grantOf("c", "manager c", "d") }, { ...grantOf("d", undefined), keys: [] })),
    ),
  ).toBe("NOT_ALLOWED");
  passes(ledger, grants(), "a", "b");
  applied(ledger.apply("manager d", { ...add("new d", "d"), ...remove("d") }));
  expect(applied(ledger.apply("new d", payment))).toMatchObject({ replayed: true });
});

test("without a manager, a key still acts only for the accounts that it owns", () => {
  const ledger = foundManaged();
  passes(ledger, member("clerk", "member"), "a", "b");
  passes(ledger, grants(grantOf("d", undefined, "clerk")), "a", "b");
  expect(codeOf(ledger, "clerk", pay("d:1", "a:1"))).toBe("NOT_ALLOWED");
  applied(ledger.apply("d", owner("d:1", "clerk")));
  applied(ledger.apply("clerk", pay("d:1", "a:1")));
});

test("a party cannot escape a reservation by removing keys, and the settler's party can change its own", () => {
  const ledger = foundManaged();
  applied(
    ledger.apply("d", {
      ...pay("d:1", "b:1"),
      type: "transfer.reserve",
      expiresInSeconds: 60,
      settler: publicKeyOf("b"),
    }),
  );
  for (const party of ["b", "d"])
    applied(ledger.apply(`manager ${party}`, { ...add(`new ${party}`, party), ...remove(party) }));
  for (const who of ["d", "new d", "b"])
    expect(codeOf(ledger, who, { type: "transfer.void", reservation: 1 })).toBe("NOT_ALLOWED");
  applied(ledger.apply("new b", { type: "transfer.post", reservation: 1 }));
  expect(ledger.balance("b:1", "EUR")).toBe("101.00");
});

test("a party's keys fill only its own limit, and a full party can still replace one", () => {
  const ledger = foundManaged();
  for (let i = 0; i < GRANT_ENTRIES_MAX; i++) applied(ledger.apply("manager d", add(`new ${i}`, "d")));
  expect(codeOf(ledger, "manager d", add("new last", "d"))).toBe("LIMIT_REACHED");
  applied(ledger.apply("manager d", { ...add("new last", "d"), ...remove("new 0") }));
  applied(ledger.apply("manager a", add("new a", "a")));
  expect(ledger.ask({ type: "summary" })).toMatchObject({ members: 4 });
});

test.each([
  [5, false],
  [6, true],
])("under rules %i, a key without roles makes room for its successor: %s", (rules, makesRoom) => {
  const ledger = foundManaged(rules);
  passes(ledger, member("old", "member"), "a", "b");
  ledger.state.set("counters", { ...(ledger.state.get("counters") as object), members: MEMBERS_MAX });
  passes(ledger, member("old"), "a", "b");
  applied(ledger.apply("a", approve(member("next", "member"))));
  expect(ledger.apply("b", approve(member("next", "member"))).ok).toBe(makesRoom);
  applied(ledger.apply("a", approve(member("old", "member"))));
  expect(ledger.apply("b", approve(member("old", "member"))).ok).toBe(!makesRoom);
});

test("the IBANs of Lithuania and Italy can both be granted, and each bank keeps its own", () => {
  const alike = grants(
    { ...grantOf("a", "manager a"), prefixes: ["LT??40100"] },
    { ...grantOf("b", "manager b"), prefixes: ["IT???01005"] },
  );
  expect(grantsProblem(alike.parties, 5)).toMatch(/look alike/);
  const ledger = foundManaged();
  expect(passes(ledger, alike, "a", "b")).toBe(true);
  const ids = { a: "LT124010051000000001", b: "IT12401005000000000000000001" };
  for (const [who, id] of Object.entries(ids)) {
    expect(codeOf(ledger, who === "a" ? "b" : "a", { type: "account.create", id })).toBe("NOT_ALLOWED");
    applied(ledger.apply(who, { type: "account.create", id }));
    applied(ledger.apply("c", pay("c:1", id, who)));
  }
});
