/** A strict ledger on a bench, which keeps no blocks: orders, runs, grants of IBANs and stale plans. */
import { expect, test } from "vitest";
import { requireRun } from "../src/import/announce.ts";
import type { FileOptions } from "../src/import/file.ts";
import { resultsCsv } from "../src/import/results.ts";
import { grantsProblem } from "../src/state-machine/names.ts";
import { RULES } from "../src/state-machine/rules.ts";
import { applied, GENESIS, LedgerOnABench, publicKeyOf, refused } from "./bench-ledger.ts";
import { importOn, outcomesOf } from "./fake-client.ts";
import { approve, DAY_MS, found, passes } from "./four-parties.ts";
import { iban, pain001 } from "./pain001-file.ts";
import { FUNDS, PAYEES, PAYERS } from "./year-of-files.ts";

const opening = [{ asset: "EUR", amount: String(FUNDS / 100) }];
const STRICT = {
  ...GENESIS,
  ledger: RULES,
  accounts: [
    ...PAYERS.map((id) => ({ id, owner: publicKeyOf("bank"), opening })),
    ...PAYEES.map((id) => ({ id, owner: publicKeyOf("bob") })),
  ],
};

const pay = (bench: LedgerOnABench, text: string, flags: Partial<FileOptions> = {}, who = "bank") =>
  importOn(bench, who, text, flags);
const table = (...rows: readonly string[]) => ["id,from,to,amount,asset,reference", ...rows].join("\n");
const wages = (run: string, id = "E1") => pain001("d:1", [{ id, to: "b:1", amount: "5.00" }], "2023-11-14", run);
const PAID = [{ status: "paid" }];

test("a table needs a run, and not even the issuer's file creates money unasked", async () => {
  const bench = new LedgerOnABench(STRICT);
  const file = table("1,d:7,b:1,5,EUR,", "2,issuance.EUR,b:1,5,EUR,");
  await expect(pay(bench, file)).rejects.toMatchObject({ code: "RUN_MISSING" });
  await expect(pay(bench, file, { batchId: "x" })).rejects.toThrow(/file:2: there is no account d:7.*--new-accounts/);
  const rows = await pay(bench, file, { batchId: "x", newAccounts: "checked" });
  expect(outcomesOf(rows)).toEqual(["OVERDRAFT", "ACCOUNT_RESERVED"]);
  expect(await pay(bench, table("1,d:8,b:1,5,EUR,"), { batchId: "x", openingBalance: "5" })).toMatchObject(PAID);
});

test.each([6, 7])("with --issue, a dated row creates its money once under any run (rules %i)", async (ledger) => {
  const bench = new LedgerOnABench({ ...STRICT, ledger, strict: true });
  const entry = (day: string) => `2023-11-${day} capital\n  d:1  5.00 EUR\n  issuance.EUR\n\n`;
  const importAs = async (batchId: string, text: string, flags = {}) =>
    outcomesOf(await pay(bench, text, { batchId, issue: true, ...flags }));
  expect(await importAs("first", entry("01"))).toEqual(["paid"]);
  expect(await importAs("first", entry("01"), { reportOnly: true })).toEqual(["replayed"]);
  expect(await importAs("grown", entry("01") + entry("02"))).toEqual(["replayed", "paid"]);
  const row = table("1,issuance.EUR,d:1,7,EUR,");
  expect(await importAs("table", row)).toEqual(["paid"]);
  await expect(importAs("table again", row)).rejects.toMatchObject({ code: "RUN_REPEATED" });
  expect(bench.balance("d:1", "EUR")).toBe("1000017.00");
});

test.each(["DE23100000020000000010", "de23100000020000000010", "BANK:DE23100000020000000010"])(
  "no option opens %s, whose check digits are wrong, but an older account of that id is paid",
  async (id) => {
    const bench = new LedgerOnABench({ ...STRICT, ledger: 6, strict: true });
    const file = table(`1,d:1,${id},5,EUR,`);
    await expect(pay(bench, file, { batchId: "x", newAccounts: "any" })).rejects.toThrow(/file:2: .*check digits/);
    applied(bench.apply("bob", { type: "account.create", id }));
    bench.upgrade(7);
    expect(await pay(bench, file, { batchId: "x" })).toMatchObject(PAID);
  },
);

test("an equal table is refused, whichever of its payers the first import has opened or told", async () => {
  const bench = new LedgerOnABench(STRICT);
  const rows = (payers: string, amount: number) =>
    payers.split(" ").flatMap((name) => [..."12345678"].map((i) => `1,${name}${i},b:1,${amount},EUR,`));
  const opening = { openingBalance: "100", newAccounts: "any" } as const;
  await pay(bench, table(...rows("old", 1)), { batchId: "first", ...opening });
  const dues = table(...rows("new old", 2));
  await pay(bench, dues, { batchId: "dues", ...opening });
  await expect(pay(bench, dues, { batchId: "again" })).rejects.toMatchObject({ code: "RUN_REPEATED" });
  // An earlier importer told other payers about the file than today's would.
  for (const key of [...bench.state.keys()].filter((name) => /^run-content\/new\d\/[0-9a-f]+$/.test(name))) {
    bench.state.set(key.replace("new", "old"), bench.state.get(key));
    bench.state.delete(key);
  }
  await expect(pay(bench, dues, { batchId: "again" })).rejects.toMatchObject({ code: "RUN_REPEATED" });
  expect(bench.balance("b:1", "EUR")).toBe("40.00");
});

test.each([
  [4, false],
  [5, true],
  [6, false],
])("an import names the upgrade under rules %i (strict: %s)", async (ledger, strict) => {
  const bench = new LedgerOnABench({ ...STRICT, ledger, ...(strict && { strict }) });
  const refusal = { code: "RULES_OLD", message: expect.stringContaining("--upgrade") as string };
  await expect(pay(bench, wages("A"))).rejects.toMatchObject(refusal);
  bench.upgrade(RULES);
  expect(await pay(bench, wages("A"))).toMatchObject(PAID);
});

test("an equal run needs a confirmation for 14 days, and new ids in the same run always do", async () => {
  const bench = new LedgerOnABench(STRICT);
  const race = await Promise.allSettled([pay(bench, wages("A")), pay(bench, wages("B", "E2"))]);
  expect(race).toMatchObject([{ value: PAID }, { reason: { code: "RUN_REPEATED" } }]);
  bench.advance(13 * DAY_MS);
  await expect(pay(bench, wages("B"))).rejects.toMatchObject({ code: "RUN_REPEATED" });
  expect(await pay(bench, wages("B"), { repeat: true })).toMatchObject(PAID);
  expect(await pay(bench, wages("B"), { repeat: true })).toMatchObject([{ status: "replayed" }]);
  bench.advance(14 * DAY_MS);
  await expect(pay(bench, wages("B", "E2"))).rejects.toMatchObject({ code: "RUN_REPEATED" });
  expect(await pay(bench, wages("ü: ".repeat(11), "E".repeat(64)))).toMatchObject(PAID);
});

test("a second export can join the run of the first, whatever characters its MsgId has", async () => {
  const bench = new LedgerOnABench(STRICT);
  await pay(bench, wages("MSG/2026 08:00"));
  expect(await pay(bench, wages("B"), { batchId: "MSG/2026 08:00" })).toMatchObject([{ status: "replayed" }]);
});

test.each(["Lohn Jan 2027", "100%", "%25 :", "ü ".repeat(17).trim()])(
  "the printed name of the run %s names that run again",
  (messageId) => {
    const printed = requireRun(messageId);
    expect(requireRun(printed)).toBe(printed);
  },
);

test("a corrected export whose ids are all new needs a confirmation", async () => {
  const bench = new LedgerOnABench(STRICT);
  const run = { batchId: "x" };
  await pay(bench, table("A1,d:1,b:1,5,EUR,", "A2,d:1,b:1,999999999,EUR,"), run);
  const corrected = "B2,d:1,b:1,9,EUR,";
  await expect(pay(bench, table("B1,d:1,b:1,5,EUR,", corrected), run)).rejects.toThrow(/began with other ids/);
  await pay(bench, table(corrected), { ...run, repeat: true });
  await pay(bench, table(corrected, "B3,d:1,b:1,1,EUR,"), run);
  expect(bench.balance("b:1", "EUR")).toBe("15.00");
});

test("a report on a second export names the first run, instead of calling its rows unpaid", async () => {
  const bench = new LedgerOnABench(STRICT);
  await pay(bench, wages("A"));
  await expect(pay(bench, wages("B"), { reportOnly: true })).rejects.toThrow(/as run A/);
});

test("rows without ids may be equal or change places, but cannot change within their run", async () => {
  const bench = new LedgerOnABench(STRICT);
  const file = (...amounts: readonly string[]) =>
    pain001(
      "d:1",
      amounts.map((amount) => ({ to: "b:1", amount })),
      "2023-11-14",
    );
  await pay(bench, file("1.00", "1.00", "2.00"));
  await pay(bench, file("2.00", "1.00", "1.00"));
  await expect(pay(bench, file("1.00", "1.00", "3.00"), { repeat: true })).rejects.toMatchObject({
    code: "RUN_CHANGED",
  });
  expect(bench.balance("b:1", "EUR")).toBe("4.00");
});

test("a member cannot use up the ids or the runs of another", async () => {
  const bench = new LedgerOnABench(STRICT);
  expect(await pay(bench, wages("A"), {}, "bob")).toMatchObject([{ code: "NOT_ALLOWED" }]);
  const digest = "0".repeat(24);
  const file = { account: "d:1", run: "A", content: digest, ids: digest, withoutIds: digest, confirmed: true };
  expect(refused(bench.apply("bob", { type: "run.begin", ...file })).code).toBe("NOT_ALLOWED");
  expect(await pay(bench, wages("A"))).toMatchObject(PAID);
});

test("a formula stays text in the result file", async () => {
  const rows = await pay(
    new LedgerOnABench(STRICT),
    pain001("d:1", [{ id: "=A1", to: "b:1", amount: "1", text: "x;@B2" }]),
  );
  expect([...resultsCsv("+C3", rows)].join("")).toContain(`"'+C3",4,"'=A1",d:1,b:1,1,EUR,"x;'@B2",paid,`);
});

const transfer = (idempotencyKey: string) => ({
  type: "transfer",
  from: "a",
  to: "b",
  asset: "EUR",
  amount: "1",
  idempotencyKey,
});

test("after a joint decision, the older import only replays, and a conflict shows both contents", () => {
  const bench = found(6);
  applied(bench.apply("a", transfer("import:x:1")));
  expect(refused(bench.apply("a", { type: "strict.set" })).code).toBe("APPROVAL_NEEDED");
  expect(passes(bench, { type: "strict.set" }, "a", "b")).toBe(true);
  expect(applied(bench.apply("a", transfer("import:x:1")))).toMatchObject({ replayed: true });
  expect(refused(bench.apply("a", transfer("import:x:2"))).code).toBe("RUN_MISSING");
  const order = transfer("import-run:x:2");
  applied(bench.apply("a", order));
  expect(applied(bench.apply("a", { ...order, amount: "1.0" }))).toMatchObject({ replayed: true });
  expect(refused(bench.apply("a", { ...order, to: "c" })).message).toMatch(/1\.00 EUR to b.*1\.00 EUR to c/);
  for (const edit of [{ amount: "2" }, { reference: "x" }, { memo: "x" }])
    expect(refused(bench.apply("a", { ...order, ...edit })).code).toBe("IDEMPOTENCY_CONFLICT");
  expect(bench.balance("a", "EUR")).toBe("98.00");
});

const party = (name: string, ...prefixes: string[]) => ({ name, keys: [publicKeyOf(name)], prefixes, accountsMax: 9 });
const IBANS = { type: "grants.set", parties: [party("a", "DE??12345678"), party("b", "DE??12345679")] };

test("rules 4 know neither the strict choice nor grants of IBANs until they are upgraded", () => {
  const bench = found(4);
  const decisions = [{ type: "strict.set" }, IBANS];
  for (const op of decisions) expect(refused(bench.apply("a", approve(op))).code).toBe("OPERATION_INVALID");
  bench.upgrade(5);
  for (const op of decisions) expect(passes(bench, op, "a", "b")).toBe(true);
});

test("one grant covers a bank's IBANs, and one that another bank opened earlier cannot be paid", () => {
  const bench = found();
  applied(bench.apply("b", { type: "account.create", id: iban(1) }));
  passes(bench, IBANS, "a", "b");
  for (const id of [iban(2), iban(3)]) {
    expect(refused(bench.apply("b", { type: "account.create", id })).code).toBe("NOT_ALLOWED");
    applied(bench.apply("a", { type: "account.create", id }));
  }
  expect(refused(bench.apply("a", { ...transfer("k"), to: iban(1) })).code).toBe("ACCOUNT_DISPUTED");
});

test.each(["D", "de89", "DE89123456780", "DE??1234", "DE???2345678", "DE??I2345678"])(
  "no other party gets %s beside a grant of IBANs",
  (prefix) => expect(grantsProblem([party("a", "DE??12345678"), party("b", prefix)])).toBeDefined(),
);

test("a plan for grants is stale after any other, even if the grants have returned to what it saw", () => {
  const bench = found();
  const first = { ...IBANS, replaces: 0 };
  expect(passes(bench, first, "a", "b", "c")).toBe(true);
  expect(passes(bench, { type: "grants.set", parties: [], replaces: 1 }, "a", "b")).toBe(true);
  expect(refused(bench.apply("a", approve(first))).code).toBe("GRANTS_STALE");
});
