/** Four banks of one country pay each other with SEPA files in a strict ledger, and run their commands twice. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { hasPrograms } from "../../../test/support/programs.ts";
import {
  archive,
  as,
  bankCodeOf,
  beginDay,
  changeKey,
  dateOf,
  decide,
  found,
  prune,
  register,
  run,
  site,
  statement,
  stop,
  textOf,
} from "./consortium.ts";
import { PARTIES } from "./four-parties.ts";
import { iban, pain001 } from "./pain001-file.ts";

const ROWS = 30;
const accountOf = (bank: string, number = 1) => iban(number, bankCodeOf(bank));
/** All payments so far, as `date,from,to,amount,reference`. hledger reads these, and not the ledger. */
const books: string[] = [];

/** Runs a command twice, with the number of the attempt in place of each #. */
async function twice(bank: string, line: string, exit = 0) {
  const first = await as(bank, line.replaceAll("#", "1"), exit);
  return [first, await as(bank, line.replaceAll("#", "2"), exit)];
}

/** All banks use the same message ids and the same ids. */
async function payDay(day: number): Promise<void> {
  beginDay(day);
  for (const bank of PARTIES) {
    const others = PARTIES.filter((other) => other !== bank);
    const transfers = Array.from({ length: ROWS }, (_, i) => ({
      id: `00${i}`,
      to: accountOf(others[i % others.length] ?? ""),
      amount: ((((books.length + i) * 7_919) % 9_000) / 100 + 1).toFixed(2),
      text: `Invoice ${i}`,
    }));
    books.push(...transfers.map(({ to, amount, text }) => [dateOf(day), accountOf(bank), to, amount, text].join()));
    site.file(`${bank}/${day}.xml`, pain001(accountOf(bank), transfers, dateOf(day)));
    expect(await twice(bank, `import @${bank}/${day}.xml`)).toMatchObject([{ applied: ROWS }, { replayed: ROWS }]);
    await archive();
  }
}

afterAll(stop);

describe.runIf(hasPrograms("hledger"))("after three days of SEPA files, a new key and pruning", () => {
  beforeAll(async () => {
    beginDay(0);
    await found();
    await twice("a", "grants plan @early-#.json --grant a=EARLY:");
    for (const bank of PARTIES) {
      await twice(bank, `account create ${accountOf(bank)}`);
      await twice("a", `issue ${accountOf(bank)} 9000.00 EUR --reference Funding --idempotency-key ${bank}`);
      books.push(`${dateOf(0)},issuance.EUR,${accountOf(bank)},9000.00,Funding`);
    }
    await payDay(0);
    await changeKey("d", [accountOf("d")]);
    await payDay(1);
    await prune();
    await payDay(2);
    site.file("books.csv", `${books.join("\n")}\n`);
    site.file("books.csv.rules", "fields date, account2, account1, amount, description\n");
  }, 900_000);

  test("a table's row to the bank's own IBAN with a wrong digit opens no account", async () => {
    const typo = accountOf("a", 2).replace(/2$/, "3");
    site.file("a/typo.csv", `id,from,to,amount,asset\n1,${accountOf("a")},${typo},5.00,EUR\n`);
    expect(JSON.stringify(await as("a", "import @a/typo.csv --batch-id typo --new-accounts any", 7))).toContain(
      "check digits",
    );
  });

  test.each(PARTIES)("bank %s pays no old file again, and hledger agrees with its statement", async (bank) => {
    expect(await as(bank, `import @${bank}/0.xml`)).toMatchObject({ applied: 0, replayed: ROWS });
    const lines = await statement(bank, `${accountOf(bank)} --archive @history`);
    expect(lines).toHaveLength(6 * ROWS + 1);
    expect(lines).toEqual(register("books.csv", accountOf(bank)));
  });

  test("a statement carries the run and the id", async () => {
    for (const { lines } of await twice("b", `statement ${accountOf("b")} --from ${dateOf(2)} --csv @b/#.csv`))
      expect(lines[0]).toMatchObject({ run: dateOf(2), id: "000" });
    expect(textOf("b/2.csv")).toMatch(new RegExp(`,run,id\r\n.*,${dateOf(2)},000\r\n`));
  });

  test("a report gives results and receipts, and does not pay a row that had bounced", async () => {
    const rows = [`P1,${accountOf("a")},${accountOf("b")},1.00,EUR`, `P2,a:empty,${accountOf("b")},2.00,EUR`];
    site.file("day.csv", `id,from,to,amount,asset\n${rows.join("\n")}\n`);
    await twice("a", "import @day.csv", 2);
    await twice("a", "import @day.csv --batch-id day --new-accounts --results @paid-#.csv", 4);
    expect(textOf("paid-1.csv")).toMatch(/,paid,.*\r\n.*,refused,,OVERDRAFT,/);
    await as("a", "issue a:empty 2.00 EUR");
    for (const report of await twice("a", "import @day.csv --batch-id day --report-only --receipts @#.receipts", 4))
      expect(report.rows).toMatchObject([{ status: "replayed" }, { status: "unpaid" }]);
    await run("verify receipt @2.receipts --dir @a");
    expect(await twice("a", "import @day.csv --batch-id day")).toMatchObject([{ applied: 1 }, { applied: 0 }]);
  });

  test("each export of the journal has the latest payment", async () => {
    await archive();
    for (const name of ["first", "second"]) {
      await twice("c", `transfer ${accountOf("c")} a:empty 1.00 EUR --reference ${name} --idempotency-key ${name}`);
      await as("c", `journal export @${name}.journal --archive @history`);
      expect(register(`${name}.journal`, "a:empty", `desc:${name}`)).toHaveLength(1);
    }
  });

  test("an older plan cannot take the new key out of the grants", async () => {
    for (const refusal of await twice("b", "grants approve @early-1.json", 4))
      expect(refusal.code).toBe("GRANTS_STALE");
  });

  test("the other commands of the ledger can run twice", async () => {
    const lines = [
      "account create a:spare",
      "reservation create a:empty a:spare 1.00 EUR --expires-in 1h --idempotency-key hold-#",
      "reservation post 1",
      "reservation void 2",
      "redeem a:spare 1.00 EUR --idempotency-key back",
      "account close a:spare",
      "account show a:empty",
      "account list",
      "reservation list",
      "asset list",
      "approvals show",
      "grants show",
      "upgrade --strict",
      "totals",
      "audit",
      "status",
      "snapshot save @#.snapshot",
    ];
    for (const line of lines) await twice("a", line);
    const { publicKey } = JSON.parse(textOf("a/admin.key"));
    await decide(`asset create USD --decimals 2 --issuer ${publicKey}`);
    await decide("account overdraft a:empty --limit 5.00 --asset EUR");
    await decide("account freeze a:empty");
    await decide("account unfreeze a:empty");
  });

  test("each start of the gateway shows the latest balance", async () => {
    for (const balance of ["2.00", "3.00"]) {
      await as("a", "issue a:empty 1.00 EUR");
      const url = await site.serve("--dir", site.path("b"), "--state", site.path(`gateway-${balance}`));
      const headers = { authorization: `Bearer ${textOf(`gateway-${balance}/gateway.token`).trim()}` };
      const answer = await (await fetch(`${url}/api/v1/accounts/a:empty`, { headers })).json();
      expect(answer).toMatchObject({ result: { holdings: [{ balance }] } });
    }
  });
});
