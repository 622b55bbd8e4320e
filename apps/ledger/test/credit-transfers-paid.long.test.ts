/** Pays pain.001 files that resemble each other. Every payment must be made once, or be refused with a reason. */
import { afterAll, expect, it } from "vitest";
import { iban, pain001 } from "./pain001-file.ts";
import { RunningBank } from "./running-bank.ts";

const bank = await RunningBank.start();
afterAll(() => bank.stop());

const pay = (file: string, ...flags: readonly string[]): Promise<object> =>
  bank.ledger("import", bank.file("payments.xml", file), "--opening-balance", "10000.00", ...flags);

it("one account number at two banks makes two accounts", async () => {
  const file = pain001("110011:5000", [
    { id: "UK-1", to: "220022:7000", amount: "100.00" },
    { id: "UK-2", to: "330033:7000", amount: "250.00" },
  ]);
  expect(await pay(file)).toMatchObject({ exit: 0, applied: 2 });
  expect(await pay(file)).toMatchObject({ exit: 0, applied: 0, replayed: 2 });
  expect([await bank.balance("220022:7000"), await bank.balance("330033:7000")]).toEqual(["100.00", "250.00"]);
});

it("two invoices that differ only in their numbers are each paid once", async () => {
  const invoice = (number: string): string =>
    pain001(iban(1), [{ to: iban(2), amount: "90.00", invoice: number }], "2026-03-27", number);
  expect(await pay(invoice("INV-1"))).toMatchObject({ exit: 0, applied: 1 });
  expect(await pay(invoice("INV-2"))).toMatchObject({ exit: 4, code: "RUN_REPEATED" });
  expect(await pay(invoice("INV-2"), "--repeat")).toMatchObject({ exit: 0, applied: 1 });
  expect(await pay(invoice("INV-1"))).toMatchObject({ exit: 0, applied: 0 });
  expect(await bank.balance(iban(2))).toBe("180.00");
});

it("next month's wages are paid once, although they have the same ids", async () => {
  const staff = [4, 5].map((n) => ({ id: `STAFF-${n}`, to: iban(n), amount: "100.00", text: "Wages" }));
  const april = pain001(iban(3), staff, "2026-04-28");
  expect(await pay(pain001(iban(3), staff.slice(0, 1), "2026-03-27"))).toMatchObject({ exit: 0, applied: 1 });
  expect(await pay(april)).toMatchObject({ exit: 0, applied: 2 });
  expect(await pay(april)).toMatchObject({ exit: 0, applied: 0, replayed: 2 });
  expect([await bank.balance(iban(4)), await bank.balance(iban(5))]).toEqual(["200.00", "100.00"]);
});

it("a payment that lacked funds is paid once when it is exported again for a later date", async () => {
  const large = (date: string): string => pain001(iban(6), [{ id: "L", to: iban(7), amount: "15000.00" }], date);
  expect(await pay(large("2026-03-27"))).toMatchObject({ exit: 4, applied: 0 });
  await bank.ledger("issue", iban(6), "30000.00", "EUR");
  expect(await pay(large("2026-03-28"))).toMatchObject({ exit: 4, code: "RUN_REPEATED" });
  expect(await pay(large("2026-03-28"), "--batch-id", "2026-03-27")).toMatchObject({ exit: 0, applied: 1 });
  expect(await pay(large("2026-03-27"))).toMatchObject({ exit: 0, applied: 0, replayed: 1 });
});

it("payments that share an id are each paid once, in any order and selection", async () => {
  const lines = [9, 10, 10, 11].map((n) => ({ id: "BONUS", to: iban(n), amount: "30.00" }));
  expect(await pay(pain001(iban(8), lines))).toMatchObject({ exit: 0, applied: 4 });
  expect(await pay(pain001(iban(8), lines.toReversed()))).toMatchObject({ exit: 0, applied: 0, replayed: 4 });
  expect(await pay(pain001(iban(8), lines.slice(3)))).toMatchObject({ exit: 4, code: "RUN_CHANGED" });
  expect(await pay(pain001(iban(8), lines, "2026-03-28"))).toMatchObject({ exit: 4, code: "RUN_REPEATED" });
  const raised = lines.map((line, i) => (i === 0 ? { ...line, amount: "31.00" } : line));
  expect(await pay(pain001(iban(8), raised))).toMatchObject({ exit: 4, code: "RUN_CHANGED" });
  expect(await bank.balance(iban(8))).toBe("9880.00");
});

it("a long text is paid once, and one that differs only at its end is not a replay", async () => {
  const long = (end: string): string =>
    pain001(iban(12), [{ to: iban(13), amount: "5.00", text: "x".repeat(600) + end }]);
  expect(await pay(long("a"))).toMatchObject({ exit: 0, applied: 1 });
  expect(await pay(long("a"))).toMatchObject({ exit: 0, replayed: 1 });
  expect(await pay(long("b"))).toMatchObject({ exit: 4, replayed: 0 });
});
