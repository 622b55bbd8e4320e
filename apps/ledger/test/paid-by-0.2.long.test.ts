/**
 * Imports files again into a ledger that release 0.2 paid them into. `make-paid-by-0.2.ts` made the sample. Nothing may
 * be paid twice, whether the ledger still has the blocks of those payments or only their state.
 */
import { copyFileSync, readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { RowResult } from "../src/import/results.ts";
import { iban, pain001 } from "./pain001-file.ts";
import { RunningBank } from "./running-bank.ts";

const SAMPLE = fileURLToPath(new URL("paid-by-0.2.tar.gz", import.meta.url));

/** Replaces the ledger with a recovered one, which has its state and none of its blocks. */
async function recover(bank: RunningBank): Promise<void> {
  const [old, fresh] = [bank.path("old"), bank.path("bank")];
  renameSync(fresh, old);
  for (const args of [
    ["plan", fresh, "--survivor", join(old, "replica-0"), "--reason", "test"],
    ["sign", fresh, "--key", join(old, "replica-0/replica.key")],
  ])
    expect(await bank.run("recover", ...args, "--dir", old)).toMatchObject({ exit: 0 });
  copyFileSync(join(old, "admin.key"), join(fresh, "admin.key"));
}

describe.each([
  { age: "in recent blocks", prepare: undefined },
  { age: "before a recovery", prepare: recover },
])("what release 0.2 paid $age", ({ prepare }) => {
  let bank: RunningBank;
  /** Returns the code of each row, or else its status. For a file that is refused as a whole, it returns that code. */
  async function again(name: string, ...flags: readonly string[]): Promise<unknown> {
    const { rows, code } = await bank.ledger("import", bank.path(name), ...flags);
    return (rows as RowResult[] | undefined)?.map((row) => row.code ?? row.status) ?? code;
  }
  function edited(name: string, edit: (text: string) => string, ...flags: readonly string[]): Promise<unknown> {
    bank.file(`edited-${name}`, edit(readFileSync(bank.path(name), "utf8")));
    return again(`edited-${name}`, ...flags);
  }
  const JOURNAL = ["--overdrafts", "--new-accounts", "--batch-id"];

  beforeAll(async () => {
    bank = await RunningBank.open(SAMPLE, prepare);
    expect(await again("wages.xml")).toBe("RULES_OLD");
    const plan = bank.path("upgrade.json");
    for (const args of [
      ["plan", plan, "--upgrade"],
      ["sign", plan, "--home", bank.path("bank/replica-0")],
      ["apply", plan],
    ])
      expect(await bank.ledger("cluster", ...args)).toMatchObject({ exit: 0 });
  });
  afterAll(() => bank.stop());

  it("is not paid again, although its keys name no date", async () => {
    expect(await again("wages.xml")).toEqual(["RUN_REPEATED"]);
    expect(await again("list.csv", "--batch-id", "list")).toEqual(["RUN_REPEATED"]);
    expect([await bank.balance(iban(2)), await bank.balance("bob")]).toEqual(["2100.00", "12.50"]);
  });

  it("is completed if a file was partly paid", async () => {
    await bank.ledger("issue", iban(3), "20000.00", "EUR");
    expect(await again("partly.xml")).toEqual(["RUN_REPEATED", "paid"]);
    expect(await again("partly.xml")).toEqual(["RUN_REPEATED", "replayed"]);
    expect(await bank.balance(iban(4))).toBe("20010.00");
  });

  it("is not paid again to accounts with bank codes, which are opened only on request", async () => {
    expect(await bank.ledger("import", bank.path("banks.xml"), "--new-accounts")).toMatchObject({
      exit: 7,
      message: expect.stringContaining("there is no account 110011:5000, which pays, but there is 5000") as string,
    });
    const flags = ["--new-accounts", "any", "--opening-balance", "30000"];
    expect(await again("banks.xml", ...flags)).toEqual(["RUN_REPEATED", "RUN_REPEATED", "paid"]);
    expect([await bank.balance("110011:5000"), await bank.balance("220022:7000")]).toEqual(["10000.00", undefined]);
  });

  it("is not paid again with its invoice number, and an invoice that it could be needs an id", async () => {
    expect(await again("invoice.xml")).toEqual(["RUN_REPEATED"]);
    expect(await again("named.xml", "--batch-id", "march")).toEqual(["RUN_REPEATED"]);
    const second = (text: string): string => text.replace("INV-1", "INV-2");
    expect(await edited("invoice.xml", second)).toEqual(["RUN_REPEATED"]);
    expect(await edited("invoice.xml", (text) => second(text).replace("NOTPROVIDED", "2"))).toEqual(["paid"]);
  });

  it("is found in a file in which other lines now repeat its id", async () => {
    const bonus = { id: "BONUS", to: iban(10), amount: "30.00" };
    await edited("half.xml", () => pain001(iban(9), [{ ...bonus, to: iban(11) }, bonus]), "--new-accounts");
    expect([await bank.balance(iban(10)), await bank.balance(iban(11))]).toEqual(["30.00", "30.00"]);
  });

  it("is not paid again in the commodity or amount that the journal really has", async () => {
    const trip = ["RUN_REPEATED", "PAID_BY_OTHER_RUN"];
    expect(await edited("trip.journal", (text) => `${text}D 1000.00 EUR\n`, ...JOURNAL, "trip")).toEqual(trip);
    expect(await again("trip.journal", ...JOURNAL, "trip")).toEqual(trip);
    expect(await again("marks.journal", ...JOURNAL, "marks")).toEqual(["RUN_REPEATED"]);
    expect(await again("fuel.journal", ...JOURNAL, "fuel")).toBe("FILE_INVALID");
    const marked = (text: string): string => `decimal-mark ,\n${text}`;
    expect(await edited("fuel.journal", marked, ...JOURNAL, "fuel")).toEqual(["RUN_REPEATED"]);
  });
});
