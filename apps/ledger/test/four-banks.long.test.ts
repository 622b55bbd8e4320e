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
  decide,
  found,
  prune,
  register,
  site,
  statement,
  stop,
  textOf,
} from "./consortium.ts";
import { PARTIES } from "./four-parties.ts";
import { pain001 } from "./pain001-file.ts";

const ROWS = 30;
const accountsOf = (bank: string) => [1, 2].map((number) => `${bank}:${number}`);
/** All payments so far, as `date,id,from,to,amount,asset,reference`. */
const books: string[] = [];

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
    expect(await as(bank, `import @${bank}/day-${day}.csv`)).toMatchObject({ applied: ROWS });
  }
  await archive();
}

afterAll(stop);

describe.runIf(hasPrograms("hledger"))("after three days of payments in a ledger that is not strict", () => {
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
      expect(await as(bank, `import @${bank}/day-${day}.csv`)).toMatchObject({ applied: 0, replayed: ROWS });
    await archive();
  });

  test("the new key cannot pay an edit of a line that the old key paid in a pruned block", async () => {
    site.file("d/edited.csv", textOf("d/day-0.csv").replace(/[\d.]+,EUR/, "0.01,EUR"));
    expect(await as("d", "import @d/edited.csv", 4)).toMatchObject({ applied: 0, refused: 1 });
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

  test("a row that is skipped on a guess is reported, and a report pays nothing", async () => {
    const [header, rent] = textOf("b/day-0.csv").split("\n");
    const file = site.file("b/next.csv", `${header}\n${rent}\nnew,b:1,a:1,1.00,EUR,New\n`);
    const { rows } = await as("b", "import @b/next.csv --report-only", 4);
    expect(rows).toMatchObject([{ status: "replayed", code: "GUESSED" }, { status: "unpaid" }]);
    const { exit, err } = await site.run("import", file, "--dir", site.path("b"));
    expect(exit).toBe(0);
    expect(err).toMatch(/warning: .*next\.csv:2: payment b-0-0 was not paid/);
  });

  test("the files stay paid when the banks make the ledger strict, also those in pruned blocks", async () => {
    const wages = [
      { id: "007", to: "a:1", amount: "5.00" },
      { to: "a:2", amount: "6.00" },
    ];
    site.file("wages.xml", pain001("b:1", wages, dateOf(2)));
    site.file("named.csv", "id,from,to,amount,asset\nP1,b:1,c:1,7.00,EUR\n");
    const proven = ["import @wages.xml", "import @named.csv --batch-id march"];
    for (const line of proven) await as("b", line);
    const bonus = (id: string, amount: string) => ({ id, to: "a:1", amount });
    site.file("bonus.xml", pain001("b:1", [bonus("B1", "8.00")], dateOf(2), "EXPORT-1"));
    site.file("bonus-2.xml", pain001("b:1", [bonus("B1", "8.00"), bonus("B2", "9.00")], dateOf(2), "EXPORT-2"));
    await as("b", "import @bonus.xml --batch-id bonus");
    await decide("upgrade --strict");
    const { rows } = await as("b", "import @bonus-2.xml");
    expect(rows).toMatchObject([{ status: "replayed", code: "PAID_BY_OTHER_RUN" }, { status: "paid" }]);
    for (const step of [archive, prune]) {
      await step();
      for (const line of proven) expect(await as("b", line)).toMatchObject({ applied: 0 });
      for (const day of [0, 2])
        expect(await as("d", `import @d/day-${day}.csv --batch-id old`, 4)).toMatchObject({
          applied: 0,
          refused: ROWS,
        });
    }
    expect(await as("d", "import @d/day-0.csv --batch-id april --repeat")).toMatchObject({ applied: ROWS });
    expect(await as("d", "import @d/day-0.csv --batch-id april")).toMatchObject({ replayed: ROWS });
  });
});
