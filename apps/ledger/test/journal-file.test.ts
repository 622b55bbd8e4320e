/** Tests the import of hledger journals. Transactions become payments, and unsupported content is reported. */
import { describe, expect, it } from "vitest";
import type { PaymentFile } from "../src/csv/payment-table.ts";
import { formatProblem } from "../src/csv/problem.ts";
import { readPaymentFile } from "../src/files/payment-file.ts";

const options = {
  asset: "CZK",
  decimals: new Map([
    ["EUR", 2],
    ["USD", 2],
    ["JPY", 0],
  ]),
};
const read = (text: string | Uint8Array): PaymentFile =>
  readPaymentFile(typeof text === "string" ? Buffer.from(text) : text, options);
const problemsOf = (text: string): readonly string[] =>
  read(text).problems.map((problem) => formatProblem("f.journal", problem));
/** `payer > payee amount: text` */
const moved = (text: string | Uint8Array): readonly string[] => {
  const { payments, problems, format } = read(text);
  expect({ problems, format }).toEqual({ problems: [], format: "journal" });
  return payments.map(
    ({ from, to, amount, asset, reference }) =>
      `${from} > ${to} ${amount} ${asset}${reference === "" ? "" : `: ${reference}`}`,
  );
};

const HOUSEHOLD = `; household
comment
2026-01-01 not this
    a  1 EUR
end comment
account assets:bank  ; type: cash
P 2026-01-01 USD 0.9 EUR

2026-01-01=2026-01-02 * (7) Opening  ; a comment
    ; another
    assets:bank      1500.00 EUR
    equity:opening

2026/1/5 ! Groceries | market
    expenses:food      12.50 EUR  ; tea
    expenses:gifts      7.25 EUR
    assets:bank       -19.75 EUR = 1480.25 EUR
`;

describe("a journal", () => {
  it("becomes payments, each transaction split into pairs", () => {
    expect(moved(HOUSEHOLD)).toEqual([
      "equity:opening > assets:bank 1500.00 EUR: Opening",
      "assets:bank > expenses:food 12.50 EUR: Groceries | market",
      "assets:bank > expenses:gifts 7.25 EUR: Groceries | market",
    ]);
  });

  it.each([
    ["Windows, with a byte order mark", Buffer.from(`\uFEFF${HOUSEHOLD.replaceAll("\n", "\r\n")}`)],
    ["UTF-16", Buffer.from(`\uFEFF${HOUSEHOLD}`, "utf16le")],
  ])("has the same payments when saved as %s", (_, bytes) => {
    expect(read(bytes).payments).toEqual(read(HOUSEHOLD).payments);
  });

  const one = (...postings: readonly string[]): string =>
    `2026-01-01 x\n${postings.map((posting) => `  ${posting}\n`).join("")}`;
  it.each([
    ["a symbol before it", one("a  $-10.00", "b"), ["a > b 10.00 USD: x"]],
    ["a sign before the symbol", one("a  -€10.00", "b"), ["a > b 10.00 EUR: x"]],
    ["no space, small letters", one("a  -10eur", "b"), ["a > b 10.00 EUR: x"]],
    ["unambiguous thousands separators", one("a  -1,234.50 EUR", "b"), ["a > b 1234.50 EUR: x"]],
    ["a decimal comma by directive", `decimal-mark ,\n${one("a  -1.234 EUR", "b")}`, ["a > b 1234.00 EUR: x"]],
    ["a decimal comma by commodity", `commodity 1.000,00 EUR\n${one("a  -1.234 EUR", "b")}`, ["a > b 1234.00 EUR: x"]],
    [
      "a decimal comma by the format of a commodity",
      `commodity EUR\n  format 1.000,00 EUR\n${one("a  -1.234 EUR", "b")}`,
      ["a > b 1234.00 EUR: x"],
    ],
    ["a default commodity", `D 1,000.00 EUR\n${one("a  -1,234", "b")}`, ["a > b 1234.00 EUR: x"]],
    [
      "two commodities, and one posting that takes the rest",
      one("a  -5 EUR", "a  -7 JPY", "b"),
      ["a > b 5.00 EUR: x", "a > b 7 JPY: x"],
    ],
    [
      "two payers and two payees",
      one("a  -5 EUR", "b  -7 EUR", "c  4 EUR", "d  8 EUR"),
      ["a > c 4.00 EUR: x", "a > d 1.00 EUR: x", "b > d 7.00 EUR: x"],
    ],
    ["an account with a space", one("my bank  -5 EUR", "b"), ["my_bank > b 5.00 EUR: x"]],
    ["two tabs behind the account", one("a\t\t-5 EUR", "b"), ["a > b 5.00 EUR: x"]],
    [
      "a slash or accents",
      one("equity:opening/closing balances  -5 EUR", "Frühstück"),
      ["equity:opening_closing_balances > Fruhstuck 5.00 EUR: x"],
    ],
    [
      "a default commodity that changes",
      `D 1000.00 EUR\n${one("a  -4.20", "b")}D 1000.00 USD\n${one("a  -18.00", "b")}`,
      ["a > b 4.20 EUR: x", "a > b 18.00 USD: x"],
    ],
    [
      "a decimal mark that overrides that of the commodity",
      `decimal-mark ,\ncommodity 1,000.00 EUR\n${one("a  -1,250 EUR", "b")}`,
      ["a > b 1.25 EUR: x"],
    ],
    ["an assertion in a transaction of its own", one("a  -5 EUR", "b") + one("b  0 = 5 EUR"), ["a > b 5.00 EUR: x"]],
    [
      "a posting that counts only from its own date",
      one("a  -5 EUR  ; date:2026-01-02", "b") + one("a  -1 EUR = -1 EUR", "b"),
      ["a > b 5.00 EUR: x", "a > b 1.00 EUR: x"],
    ],
    ["a default year", `Y2026\n1/31 x\n  a  -5 EUR\n  b\n`, ["a > b 5.00 EUR: x"]],
    ["money that is issued", one("issuance.EUR  -5 EUR", "b"), ["issuance.EUR > b 5.00 EUR: x"]],
  ])("may write amounts and accounts with %s", (_, text, expected) => {
    expect(moved(text)).toEqual(expected);
  });

  it.each([
    [
      "does not balance",
      one("a  -5 EUR", "b  4 EUR"),
      "f.journal:1: does not balance: its postings add up to -1.00 EUR",
    ],
    [
      "lacks two amounts",
      one("a  -5 EUR", "b", "c"),
      'f.journal:4: "c" is the second posting without an amount; only one amount can be inferred from the others',
    ],
    [
      "has an amount that hledger reads with three decimals, whatever is beside it",
      `${one("a  -5.50 EUR", "b")}${one("a  -1,000 EUR", "b")}`,
      /^f\.journal:5: .*decimal-mark/,
    ],
    ["has one posting", one("a  -5 EUR"), /^f\.journal:1: does not balance/],
    [
      "declares its decimal mark only below an amount",
      `${one("a  -1,250 EUR", "b")}commodity 1,000.00 EUR\n`,
      /^f\.journal:2: "1,250" can be 1250 or 1\.250/,
    ],
    [
      "declares a commodity again without its decimal mark",
      `commodity 1,000.00 EUR\ncommodity EUR\n${one("a  -1,250 EUR", "b")}`,
      /^f\.journal:4: "1,250" can be 1250 or 1\.250/,
    ],
    [
      "has both $ and USD",
      one("a  $-80.00", "b") + one("a  -20.00 USD", "b"),
      /^f\.journal:5: "USD" and "\$" are two commodities in hledger/,
    ],
    [
      "gives USD a price in $",
      `P 2026-01-01 USD $1.37\n${one("a  $-80.00", "b")}`,
      /^f\.journal:3: "\$" and "USD" are two commodities in hledger/,
    ],
    [
      "has a failing assertion about subaccounts",
      one("a:x  5 EUR", "a  0 EUR =* 9 EUR", "b"),
      /^f\.journal:3: asserts that "a" with its subaccounts has 9\.00 EUR, but .* add up to 5\.00 EUR/,
    ],
    [
      "has a failing assertion about all commodities",
      one("a  7 JPY", "a  5 EUR == 5 EUR", "b"),
      /^f\.journal:3: asserts that "a" has only 5\.00 EUR, but .* add up to 7 JPY/,
    ],
    [
      "has a posting below a blank line",
      `${one("a  -5 EUR", "b")}\n  c  2 EUR\n`,
      /^f\.journal:5: "c {2}2 EUR" is indented, but belongs to no transaction/,
    ],
    ["has one tab before the amount", one("a\t-5 EUR", "b"), /^f\.journal:2: .* put two spaces before it$/],
    ["has one space before a comment", one("a  -5 EUR", "b ; tea"), /^f\.journal:3: "b ; tea" is read as an account/],
    ["exchanges money", one("a  -5 EUR @ 1.10 USD", "b"), /^f\.journal:2: "a" has a price, which exchanges/],
    ["has a virtual posting", one("(a)  -5 EUR", "b"), /^f\.journal:2: "\(a\)" is in brackets/],
    ["has a balance and no amount", one("a  = 5 EUR", "b"), /^f\.journal:2: "a" has a balance and no amount/],
    ["has an ambiguous amount", one("a  -1,234 EUR", "b"), /^f\.journal:2: "1,234" can be 1234 or 1\.234/],
    [
      "has an amount that contradicts its directive",
      `decimal-mark ,\n${one("a  -12.50 EUR", "b")}`,
      /^f\.journal:3: "12\.50" uses "\." as its decimal mark, but the journal declares/,
    ],
    ["has too many decimals", one("a  -1.005 JPY", "b"), /^f\.journal:2: "1.005" /],
    [
      "has one space before the amount",
      one("a -5 EUR", "b  5 EUR"),
      /^f\.journal:2: "a -5 EUR" is read as an account with "-5 EUR" in its name/,
    ],
    ["has no commodity", one("a  -5", "b"), /^f\.journal:2: "5" has no commodity/],
    [
      "has a commodity that the ledger lacks",
      one("a  -5 AAPL", "b"),
      /^f\.journal:2: "AAPL" is not an asset of this ledger \(it has EUR, USD, JPY\)/,
    ],
    [
      "has an account with letters that are not Latin",
      one("Расходы  -5 EUR", "b"),
      /^f\.journal:2: "Расходы" is not a valid account id/,
    ],
    [
      "has two accounts that become one",
      one("my bank  -5 EUR", "my_bank"),
      /^f\.journal:3: "my_bank" and "my bank" would both become the account/,
    ],
    ["has an impossible date", "2026-02-30 x\n  a  -5 EUR\n  b\n", /^f\.journal:1: "2026-02-30" is not a valid date/],
    [
      "includes others",
      `include 2025.journal\n${one("a  -5 EUR", "b")}`,
      /^f\.journal:1: "include 2025\.journal" includes another file/,
    ],
    [
      "has an unknown kind of line",
      `${one("a  -5 EUR", "b")}\nTotal 5\n`,
      /^f\.journal:5: "Total 5" is not a valid journal line/,
    ],
    [
      "has a failing balance assertion",
      HOUSEHOLD.replace("1500.00 EUR", "1500.01 EUR"),
      /^f\.journal:17: asserts that "assets:bank" has 1480\.25 EUR, but the journal's postings add up to 1480\.26 EUR/,
    ],
    ["moves nothing", one("a  0 EUR", "b"), "f.journal:1: no transaction of the journal moves anything"],
  ])("that %s is refused with line and reason", (_, text, expected) => {
    expect(problemsOf(text)).toEqual([
      typeof expected === "string" ? expected : (expect.stringMatching(expected) as string),
    ]);
  });

  it("keeps a long description in the memo", () => {
    const text = "x".repeat(141);
    expect(read(one("a  -5 EUR", "b").replace("x", text)).payments).toMatchObject([
      { reference: text.slice(0, 140), memo: text },
    ]);
  });

  it("reports the posting rules that it skips", () => {
    expect(read(`~ monthly\n  a  -5 EUR\n  b\n\n= a\n  c  1 EUR\n\n${HOUSEHOLD}`).remarks).toEqual([
      expect.stringContaining("its 2 rules for periodic or automatic postings are skipped"),
    ]);
  });

  it("reports an error at the end of 100,000 lines, and refuses an overlong line", () => {
    const many = "2026-01-01 x\n  a  -5 EUR\n  b\n\n".repeat(25_000);
    expect(problemsOf(`${many}2026-01-01 x\n  a  -5 EUR\n  b  6 EUR`)).toEqual([
      "f.journal:100001: does not balance: its postings add up to 1.00 EUR",
    ]);
    expect(problemsOf(`${HOUSEHOLD}  ${"a b".repeat(1 << 20)}`)).toEqual([
      expect.stringMatching(/^f\.journal:18: is longer than 4096 characters$/),
    ]);
  });
});
