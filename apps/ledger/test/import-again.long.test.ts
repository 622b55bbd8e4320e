/**
 * Tests payment files that are imported again after being corrected, re-saved or misspelt. Money must move once,
 * between the right accounts. It also tests the receipts of imports.
 */
import { keepReceipt, openReceiptFile } from "@narses/cli";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { existsSync, readFileSync, writeFileSync, writeSync } from "node:fs";
import { openConnection } from "../src/cli/connection.ts";
import { RunningBank } from "./running-bank.ts";

const HEADER = "payment_id,time,debtor_bank,debtor_account,creditor_bank,creditor_account,amount,currency,reference";
const fileOf = (...lines: readonly string[]): string => `${[HEADER, ...lines].join("\n")}\n`;
/** Rewrites a file as a German spreadsheet on Windows would save it. */
const savedAgain = (text: string): string =>
  `\uFEFF${text.replaceAll(",", ";").replaceAll(".", ",").replaceAll("\n", "\r\n")}`;

const bank = await RunningBank.start();
afterAll(() => bank.stop());

/** Each test has its own payers, so they can share a run. Later flags replace these. */
const FLAGS = ["--batch-id", "january", "--opening-balance", "10000.00"];
const pay = (file: string, ...flags: readonly string[]) => bank.ledger("import", file, ...FLAGS, ...flags);

describe("wages that were paid", () => {
  const wage = (n: number, amount: string, payee = `100${n}`): string =>
    `W${n},09:00,HOUSE,MAIN,NORD,${payee},${amount},EUR,Wage January`;
  const wages = fileOf(wage(1, "1500.00"), wage(2, "1750.50"), wage(3, "1320.00"));

  beforeAll(async () => {
    expect(await pay(bank.file("wages.csv", wages))).toMatchObject({
      exit: 0,
      applied: 3,
      refused: 0,
    });
  });

  it("are not paid again after a spreadsheet has re-saved the file", async () => {
    const again = await pay(
      bank.file("wages-resaved.csv", savedAgain(wages)),
      "--receipts",
      bank.path("again.receipts"),
    );
    expect(again).toMatchObject({ exit: 0, applied: 0, replayed: 3, refused: 0, opens: [], issues: {}, paidBefore: 3 });
    expect(await bank.balance("HOUSE:MAIN")).toBe("5429.50");
    expect(await bank.ledger("verify", "receipt", bank.path("again.receipts"))).toMatchObject({
      exit: 0,
      valid: true,
      payments: 3,
    });
  });

  it("are refused if their lines were edited, while a new line is paid", async () => {
    const file = bank.file(
      "wages-corrected.csv",
      fileOf(wage(3, "1330.00"), wage(2, "1750.50", "2002"), wage(1, "1500.00"), wage(4, "10.00")),
    );
    const refusals = [
      {
        line: 2,
        id: "W3",
        code: "IDEMPOTENCY_CONFLICT",
        message: expect.stringMatching(/as 1320\.00 EUR to NORD:1003, .* but now it is 1330\.00 EUR/) as string,
      },
      {
        line: 3,
        id: "W2",
        code: "IDEMPOTENCY_CONFLICT",
        message: expect.stringContaining("but now it is 1750.50 EUR to NORD:2002") as string,
      },
    ];
    expect(await pay(file, "--dry-run")).toMatchObject({
      exit: 4,
      applied: 0,
      paidBefore: 1,
      refusals,
    });
    expect(await pay(file)).toMatchObject({
      exit: 4,
      payments: 4,
      applied: 1,
      replayed: 1,
      refused: 2,
      refusals,
    });
    expect(await bank.balance("HOUSE:MAIN")).toBe("5419.50");
    expect(await bank.balance("NORD:2002")).toBeUndefined();
  });

  it("are paid again under another run only with --repeat, and only once", async () => {
    expect(await pay(bank.path("wages.csv"), "--batch-id", "bonus")).toMatchObject({ exit: 4, code: "RUN_REPEATED" });
    const first = await pay(bank.path("wages.csv"), "--batch-id", "bonus", "--repeat");
    expect(first).toMatchObject({ exit: 0, applied: 3, batchId: "bonus" });
    expect(await pay(bank.path("wages-resaved.csv"), "--batch-id", "bonus")).toMatchObject({
      exit: 0,
      applied: 0,
      replayed: 3,
    });
    expect(await bank.balance("HOUSE:MAIN")).toBe("849.00");
  });
});

it("a corrected file pays only the line that lacked funds before", async () => {
  const rent = (third: string): string =>
    fileOf(
      ...["600.00", "700.00", third].map((amount, i) => `R${i + 1},09:00,TENANT,T${i + 1},LAND,L1,${amount},EUR,Rent`),
    );
  const opening = ["--opening-balance", "1000.00"];
  const first = await pay(bank.file("rent.csv", rent("1800.00")), ...opening);
  expect(first).toMatchObject({
    exit: 4,
    applied: 2,
    refused: 1,
    refusals: [{ line: 4, id: "R3", code: "OVERDRAFT" }],
  });
  expect(await pay(bank.file("rent-mended.csv", rent("800.00")), ...opening)).toMatchObject({
    exit: 0,
    applied: 1,
    replayed: 2,
    refused: 0,
  });
  expect(await Promise.all(["TENANT:T1", "TENANT:T2", "TENANT:T3", "LAND:L1"].map((id) => bank.balance(id)))).toEqual([
    "400.00",
    "300.00",
    "200.00",
    "2100.00",
  ]);
});

it("an interrupted import that reuses last month's ids is finished by the same command, and refused under another batch id", async () => {
  const wages = (month: string, each: number): string =>
    fileOf(
      ...Array.from(
        { length: 3_000 },
        (_, i) => `P${i + 1},09:00,MONTHS,A,MONTHS,B${i % 3},${each}.00,EUR,Wage ${month}`,
      ),
    );
  expect(await pay(bank.file("months-1.csv", wages("January", 1)))).toMatchObject({
    exit: 0,
    applied: 3_000,
  });
  const file = bank.file("months-2.csv", wages("February", 2));
  const { exit, err } = await bank.interrupted(
    /payments .* [1-9][\d,]* of 3,000/,
    "import",
    file,
    "--batch-id",
    "february",
  );
  expect([exit, err]).toEqual([
    130,
    expect.stringContaining("run the same command again to apply the rest without paying anything twice"),
  ]);
  const first = (7_000 - Number(await bank.balance("MONTHS:A"))) / 2;
  expect(first).toBeGreaterThan(0);
  expect(first).toBeLessThan(3_000);
  expect(await pay(file, "--batch-id", "renamed")).toMatchObject({ exit: 4, code: "RUN_REPEATED" });
  expect(await pay(file, "--batch-id", "february")).toMatchObject({
    exit: 0,
    applied: 3_000 - first,
    replayed: first,
    refused: 0,
  });
  expect(await bank.balance("MONTHS:A")).toBe("1000.00");
});

it("wages whose references were all corrected are paid again only with --repeat in another run", async () => {
  const wages = (text: string): string =>
    fileOf(...Array.from({ length: 12 }, (_, i) => `T${i},09:00,TEXTS,A,TEXTS,B${i},1.00,EUR,${text} ${i}`));
  const corrected = bank.file("texts-2.csv", wages("Wages January"));
  expect(await pay(bank.file("texts-1.csv", wages("Wage January")))).toMatchObject({
    exit: 0,
    applied: 12,
  });
  expect(await pay(corrected)).toMatchObject({ exit: 4, applied: 0, refused: 12 });
  expect(await bank.balance("TEXTS:A")).toBe("9988.00");
  expect(await pay(corrected, "--batch-id", "bonus")).toMatchObject({ exit: 4, code: "RUN_REPEATED" });
  expect(await pay(corrected, "--batch-id", "bonus", "--repeat")).toMatchObject({ exit: 0, applied: 12 });
});

it("two concurrent imports of differently saved copies pay each payment once", async () => {
  const text = fileOf(...Array.from({ length: 40 }, (_, i) => `D${i},11:00,DUO,A,DUO,B${i % 3},1.00,EUR,Share`));
  const files = [bank.file("mine.csv", text), bank.file("yours.csv", savedAgain(text))];
  const ran = await Promise.all(files.map((file) => pay(file)));
  expect(ran.map(({ exit }) => exit)).toEqual([0, 0]);
  expect(ran.reduce((sum, { applied }) => sum + Number(applied), 0)).toBe(40);
  expect(await bank.balance("DUO:A")).toBe("9960.00");
});

it("overlapping bank statements in two runs pay their common lines once, using the mapping proposed for the first", async () => {
  const day = (n: number, amount: string): string => `${n}.1.2026;Kaffee;SHOP:1;${amount};;EUR`;
  const statement = (...lines: readonly string[]): string =>
    ["Buchungstag;Verwendungszweck;IBAN;Soll;Haben;Währung", ...lines, ""].join("\r\n");
  const first = bank.file("january-1.csv", statement(day(14, "2,50"), day(15, "2,50"), day(15, "2,50")));
  const second = bank.file(
    "january-2.csv",
    statement(day(15, "2,50"), day(15, "2,50"), day(16, "2,50"), "16.1.2026;Erstattung;SHOP:1;;1,00;EUR"),
  );
  const guess = await bank.ledger("import", first, "--guess");
  expect(guess).toMatchObject({
    exit: 0,
    map: `${first}.map.json`,
    // The IBAN is the same in every row, so it could be the holder's.
    toFillIn: [expect.stringMatching(/^account:/) as string, expect.stringMatching(/^other:/) as string],
    payments: 3,
  });
  const map = ["--map", `${first}.map.json`];
  expect(await pay(first, ...map)).toMatchObject({
    exit: 2,
    code: "MAPPING_INVALID",
    message: expect.stringContaining('"account" is still to be filled in') as string,
  });
  writeFileSync(
    `${first}.map.json`,
    JSON.stringify({ ...(guess["mapping"] as object), account: { value: "OWN:1" }, other: "IBAN" }),
  );
  expect(await pay(first, ...map)).toMatchObject({ exit: 0, applied: 3 });
  expect(await pay(second, ...map, "--batch-id", "second")).toMatchObject({ exit: 0, applied: 2, replayed: 2 });
  expect(await bank.balance("SHOP:1")).toBe("9.00");
  const turned = bank.file(
    "january-3.csv",
    statement(day(16, "2,50"), day(15, "2,50"), day(15, "2,50").replace("Kaffee", "Kaffee, SHOP")),
  );
  expect(await pay(turned, ...map)).toMatchObject({ exit: 4, code: "RUN_CHANGED" });
  expect(await bank.ledger("import", first, "--guess")).toMatchObject({ exit: 3, code: "EEXIST" });
});

it("--overdrafts grants the limits that the file needs, given the current balances", async () => {
  const year = (n: number, salary: string): string =>
    bank.file(
      `y${n}.journal`,
      `${n}-01-31 pay\n  assets:bank  ${salary} EUR\n  income:salary\n\n${n}-02-01 gift\n  friend  4.00 EUR\n  rich\n`,
    );
  expect((await bank.ledger("account", "create", "rich", "--asset", "EUR", "--opening", "1000.00")).exit).toBe(0);
  const limits = async (): Promise<unknown> =>
    Promise.all(
      ["rich", "income:salary"].map(async (id) => {
        const { holdings } = (await bank.ledger("account", "show", id)) as unknown as {
          readonly holdings: readonly { readonly balance: string; readonly overdraft: string }[];
        };
        return [holdings[0]?.balance, Number(holdings[0]?.overdraft)];
      }),
    );
  expect(await pay(year(2025, "20.00"), "--overdrafts")).toMatchObject({ exit: 0, applied: 2 });
  expect(await limits()).toEqual([
    ["996.00", 0],
    ["-20.00", 20],
  ]);
  expect(await pay(year(2026, "21.00"), "--overdrafts", "--batch-id", "2026")).toMatchObject({ exit: 0, applied: 2 });
  expect(await limits()).toEqual([
    ["992.00", 0],
    ["-41.00", 41],
  ]);
});

describe("an account that does not exist", () => {
  const rentOf = (payer: string, id: string): string => fileOf(`${id},09:00,TENANT,${payer},LAND,L1,60.00,EUR,Rent`);

  it("is refused as a likely typo if it resembles an existing one, unless the user insists", async () => {
    const file = bank.file("payer-misspelled.csv", rentOf("T1X", "X1"));
    for (const more of [[], ["--dry-run"]]) {
      const refused = await pay(file, ...more);
      expect(refused).toMatchObject({
        exit: 7,
        code: "FILE_INVALID",
        message: expect.stringContaining(
          "payer-misspelled.csv:2: there is no account TENANT:T1X, which pays, but there is TENANT:T1, so this may be a typo.",
        ) as string,
      });
    }
    expect(await bank.balance("TENANT:T1X")).toBeUndefined();
    expect(await pay(file, "--new-accounts", "any", "--dry-run")).toMatchObject({ exit: 0 });
  });

  const paidBy = (payers: readonly string[]): string => {
    const rows = payers.map((payer, index) => `${payer.slice(0, 4)}${index},${payer},kiosk,1.0${index},EUR`);
    return bank.file("payers.csv", ["id,from,to,amount,asset", ...rows, ""].join("\n"));
  };

  it.each([
    ["mario", "maria"],
    ["VILLA.", "VILLA"],
    ["west:2", "WEST:1"],
    ["kiosk..", "somebody"],
  ])("%s is opened with a warning beside %s", async (rare, usual) => {
    const { err } = await bank.run("import", paidBy([usual, usual, usual, rare]), ...FLAGS, "--dir", bank.path("bank"));
    expect(err).toMatch(/warning: .*payers\.csv:5: /);
    expect(await bank.balance(rare)).toBe("9998.97");
  });

  it("is refused if the file also names it in another letter case", async () => {
    expect(await pay(paidBy(["petra", "Petra"]))).toMatchObject({ exit: 7, code: "FILE_INVALID" });
  });

  it("is refused if its number looks reformatted by a spreadsheet", async () => {
    const refused = await pay(bank.file("numbers.csv", fileOf("X9,09:00,NEW,1.0,NEW,87.144.583,1.00,EUR,Fee")));
    const reasons = ["NEW:1.0, which pays", "NEW:87.144.583, which is paid"].map(
      (who) => `there is no account ${who}, and its number looks changed by a spreadsheet`,
    );
    expect(refused).toMatchObject({ exit: 7, message: expect.stringContaining(reasons[0] ?? "") as string });
    expect(refused["message"]).toContain(reasons[1]);
  });

  it("is listed before it is opened, with the money issued to it", async () => {
    const file = bank.file("new-tenant.csv", rentOf("T9", "X2"));
    const opens = { opens: [{ id: "TENANT:T9", asset: "EUR", opening: "10000.00" }], issues: { EUR: "10000.00" } };
    expect(await pay(file, "--dry-run")).toMatchObject({ exit: 0, applied: 0, ...opens });
    const { out } = await bank.run("import", file, ...FLAGS, "--dry-run", "--dir", bank.path("bank"));
    expect(out).toContain(
      "opens 1 account and issues 10000.00 EUR:\n  TENANT:T9 (a payer): 10000.00 EUR is issued to it",
    );
    expect(await bank.balance("TENANT:T9")).toBeUndefined();
    const { err } = await bank.run("import", file, ...FLAGS, "--dir", bank.path("bank"));
    expect(err.indexOf("opens 1 account and issues 10000.00 EUR")).toBeLessThan(err.indexOf("payments ["));
    expect(err).toContain("opens 1 account and issues 10000.00 EUR");
  });

  it("is not opened when --new-accounts forbids it", async () => {
    const payer = bank.file("new-payer.csv", rentOf("T8", "X3"));
    const payee = bank.file("new-payee.csv", fileOf("X4,09:00,TENANT,T2,LAND,L7,1.00,EUR,Rent"));
    expect(await pay(payer, "--new-accounts", "payees")).toMatchObject({
      exit: 7,
      message: expect.stringContaining("there is no account TENANT:T8, which pays") as string,
    });
    expect(await pay(payee, "--batch-id", "february", "--new-accounts", "none")).toMatchObject({
      exit: 7,
      message: expect.stringContaining("there is no account LAND:L7, which is paid") as string,
    });
    expect(await pay(payee, "--batch-id", "february", "--new-accounts", "payees")).toMatchObject({
      exit: 0,
      applied: 1,
    });
  });
});

describe("receipts on a disk that fills up", () => {
  /** A disk that accepts `room` more bytes, so it can fill up in the middle of a line. */
  const disk = {
    freeBytes: Infinity,
    write(descriptor: number, bytes: Uint8Array, at: number): number {
      if (disk.freeBytes === 0) throw Object.assign(new RangeError("no space left on device"), { code: "ENOSPC" });
      const written = writeSync(descriptor, bytes.subarray(at, at + disk.freeBytes));
      disk.freeBytes -= written;
      return written;
    },
  };

  it("are written as whole lines or fail with an error, and the written lines verify", async () => {
    const connection = await openConnection({ dir: bank.path("bank"), timeout: 30 });
    const receipts = await Promise.all(
      ["full-1", "full-2"].map((id) => connection.ledger.submit({ type: "account.create", id })),
    );
    await connection.close();
    const [first, second] = receipts.map(({ receipt }) => receipt);
    if (first === undefined || second === undefined) throw new TypeError("two operations have two receipts");
    const file = bank.path("full.receipts");
    const writer = openReceiptFile(file, connection.cluster, disk.write);
    writer.add(first, undefined);
    disk.freeBytes = 100;
    expect(() => writer.add(second, undefined)).toThrow(
      /full\.receipts: the disk is full; it has 1 whole line of receipts/,
    );
    writer.close();
    const text = readFileSync(file, "utf8");
    expect(text.split("\n")).toEqual([expect.stringMatching(/^\{.*\}$/), ""]);
    expect(await bank.ledger("verify", "receipt", file)).toMatchObject({ exit: 0, valid: true });
  });

  it("are printed if the operation was applied but its receipt cannot be saved", async () => {
    const connection = await openConnection({ dir: bank.path("bank"), timeout: 30 });
    const { receipt } = await connection.ledger.submit({ type: "account.create", id: "full-3" });
    await connection.close();
    disk.freeBytes = 100;
    const file = bank.path("single.receipt");
    const lost = keepReceipt(file, receipt, connection.cluster, disk.write);
    expect(lost).toMatchObject({
      code: "RECEIPT_NOT_SAVED",
      exit: 3,
      data: { applied: true, block: receipt.header.seq },
    });
    expect(lost?.message).toMatch(
      /is applied, in block \d+: do not submit it again\. .*single\.receipt cannot be written: the disk is full/,
    );
    expect(existsSync(file)).toBe(false);
    const shown = lost?.message.split("\n").find((line) => line.startsWith("{")) ?? "";
    expect(await bank.ledger("verify", "receipt", bank.file("shown.receipt", shown))).toMatchObject({
      exit: 0,
      valid: true,
    });
  });

  it("still verify when an older release truncated the last line", async () => {
    const lines = fileOf(...Array.from({ length: 3 }, (_, i) => `C${i},09:00,CUT,A,CUT,B,1.00,EUR,Cut`));
    expect(await pay(bank.file("cut.csv", lines), "--receipts", bank.path("cut.receipts"))).toMatchObject({ exit: 0 });
    const whole = readFileSync(bank.path("cut.receipts"), "utf8");
    const verified = await bank.ledger(
      "verify",
      "receipt",
      bank.file("cut-off.receipts", whole + whole.slice(0, whole.length / 2)),
    );
    expect(verified).toMatchObject({
      exit: 0,
      valid: true,
      payments: 3,
      problems: [expect.stringContaining("is cut off") as string],
    });
    expect(await bank.ledger("verify", "receipt", bank.file("damaged.receipts", whole.slice(9) + whole))).toMatchObject(
      { exit: 6, code: "RECEIPT_FILE" },
    );
  });
});
