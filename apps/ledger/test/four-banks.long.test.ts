/**
 * Four banks with separate folders exchange three days of payments. One changes its key, the replicas prune, and every
 * file is imported twice. hledger reads the banks' own files, so its figures do not come from the ledger.
 */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { hasPrograms } from "../../../test/support/programs.ts";
import {
  archive,
  as,
  beginDay,
  changeKey,
  dateOf,
  found,
  prune,
  register,
  site,
  statement,
  stop,
  textOf,
} from "./consortium.ts";
import { PARTIES } from "./four-parties.ts";

const ROWS = 30;
const accountsOf = (bank: string) => [1, 2].map((number) => `${bank}:${number}`);
/** All payments so far, as `date,id,from,to,amount,asset,reference`. */
const books: string[] = [];

const importOf = (bank: string, day: number) => `import @${bank}/day-${day}.csv --batch-id day-${day}`;

async function payDay(day: number): Promise<void> {
  for (const bank of PARTIES) {
    const payees = PARTIES.filter((other) => other !== bank).flatMap(accountsOf);
    const rows = Array.from({ length: ROWS }, (_, i) => {
      const amount = ((((books.length + i) * 7_919) % 9_000) / 100 + 1).toFixed(2);
      const id = `${bank}-${day}-${i}`;
      return `${id},${accountsOf(bank)[i % 2]},${payees[(i >> 1) % payees.length]},${amount},EUR,Invoice ${id}`;
    });
    books.push(...rows.map((row) => `${dateOf(day)},${row}`));
    site.file(`${bank}/day-${day}.csv`, `id,from,to,amount,asset,reference\n${rows.join("\n")}\n`);
    expect(await as(bank, importOf(bank, day))).toMatchObject({ applied: ROWS });
  }
  await archive();
}

afterAll(stop);

describe.runIf(hasPrograms("hledger"))("after three days of payments", () => {
  beforeAll(async () => {
    beginDay(0);
    await found();
    for (const bank of PARTIES) {
      for (const id of accountsOf(bank)) {
        await as(bank, `account create ${id}`);
        await as("a", `issue ${id} 9000.00 EUR --reference Funding`);
        books.push(`${dateOf(0)},,issuance.EUR,${id},9000.00,EUR,Funding`);
      }
    }
    await payDay(0);
    beginDay(1);
    await changeKey("d", accountsOf("d"));
    await payDay(1);
    await prune();
    beginDay(2);
    await payDay(2);
    site.file("books.csv", `${books.join("\n")}\n`);
    site.file("books.csv.rules", "fields date, id, account2, account1, amount, asset, description\n");
  }, 900_000);

  test("a statement of the last day needs no archive, and a longer one says that it does", async () => {
    expect(await statement("b", `b:1 --from ${dateOf(2)}`)).toEqual(register("books.csv", "b:1", "-b", dateOf(2)));
    expect(await as("b", "statement b:1", 5)).toMatchObject({ code: "BLOCKS_PRUNED" });
  });

  test.each(PARTIES)("no file of bank %s is paid again", async (bank) => {
    for (const day of [0, 1, 2])
      expect(await as(bank, importOf(bank, day))).toMatchObject({ applied: 0, replayed: ROWS });
    await archive();
  });

  test("the new key cannot pay an edit of a line that the old key paid in a pruned block", async () => {
    site.file("d/edited.csv", textOf("d/day-0.csv").replace(/[\d.]+,EUR/, "0.01,EUR"));
    expect(await as("d", "import @d/edited.csv --batch-id day-0", 4)).toMatchObject({ applied: 0, refused: 1 });
  });

  test.each(PARTIES)("the statements of bank %s agree with hledger", async (bank) => {
    for (const id of accountsOf(bank)) {
      const all = await statement(bank, `${id} --archive @history`);
      expect(all.length).toBeGreaterThan(2 * ROWS);
      expect(all).toEqual(register("books.csv", id));
      const oneDay = await statement(bank, `${id} --archive @history --from ${dateOf(1)} --to ${dateOf(1)}`);
      expect(oneDay).toEqual(register("books.csv", id, "-p", dateOf(1)));
    }
  });

  test("the journal from the archive agrees too", async () => {
    await as("c", "journal export @all.journal --archive @history");
    expect(register("all.journal", "c:2", "not:desc:balances")).toEqual(register("books.csv", "c:2"));
  });
});
