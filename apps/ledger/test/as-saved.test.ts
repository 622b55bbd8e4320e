/**
 * Tests payment files as spreadsheets, Windows and people save them. Each is read correctly or refused with the cause.
 */
import { describe, expect, it } from "vitest";
import type { Mapping } from "../src/csv/mapping.ts";
import type { PaymentFile } from "../src/csv/payment-table.ts";
import { readPaymentFile } from "../src/files/payment-file.ts";
import { csvCell } from "../src/csv/parse.ts";
import { rowsOf } from "./csv-rows.ts";
import { formatProblem } from "../src/csv/problem.ts";

const HEADER = "payment_id,time,debtor_bank,debtor_account,creditor_bank,creditor_account,amount,currency,reference";
const LINE = "P1,09:00,NORD,1,SUED,2,12.50,EUR,Miete für Mai";
const PLAIN = `${HEADER}\n${LINE}\n`;
const options = {
  asset: "CZK",
  decimals: new Map([
    ["EUR", 2],
    ["CZK", 2],
    ["JPY", 0],
    ["XAU", 8],
  ]),
};

const read = (content: string | Uint8Array, encoding?: string): PaymentFile =>
  readPaymentFile(typeof content === "string" ? Buffer.from(content) : content, { ...options, encoding });
const problemsOf = (content: string | Uint8Array): readonly string[] =>
  read(content).problems.map((problem) => formatProblem("f.csv", problem));
const semicolons = (text: string): string => text.replaceAll(",", ";").replaceAll("12.50", "12,50");
const utf16 = (text: string): Uint8Array => Buffer.from(`\uFEFF${text}`, "utf16le");
const latin1 = (text: string): Uint8Array => Buffer.from(text, "latin1");

const expected = {
  id: "P1",
  from: "NORD:1",
  to: "SUED:2",
  asset: "EUR",
  amount: "12.50",
  minor: 1250n,
  reference: "Miete für Mai",
};

describe("a re-saved payment file", () => {
  it.each<[string, string | Uint8Array]>([
    ["with a byte order mark and CRLF", `\uFEFF${PLAIN.replaceAll("\n", "\r\n")}`],
    ["with the line ends of old Macs", PLAIN.replaceAll("\n", "\r")],
    ["with semicolons and a decimal comma", semicolons(PLAIN)],
    ["with two carriage returns before each line feed", PLAIN.replaceAll("\n", "\r\r\n")],
    ["with tabs", PLAIN.replaceAll(",", "\t")],
    ["with a sep= line", `sep=;\n${semicolons(PLAIN)}`],
    ["with a header in capitals", PLAIN.replace(HEADER, HEADER.toUpperCase())],
    ["with spaces in the header", PLAIN.replace(HEADER, HEADER.replaceAll("_", " "))],
    ["below a title and an empty row", `Payments of May;;;\n;;;\n${semicolons(PLAIN)}`],
    ["with empty columns and rows at the end", `${HEADER},,\n${LINE},,\n,,,,,,,,,,\n\n`],
    ["with a time of 9:00", PLAIN.replace("09:00", "9:00")],
    ["with a time of 9:00:00 AM", PLAIN.replace("09:00", "9:00:00 AM")],
    ["as UTF-16", utf16(PLAIN)],
    ["with spaces around cells", PLAIN.replaceAll(",", " , ")],
    ["with the currency behind the amount", PLAIN.replace("12.50", "12.50 €")],
    ["with the currency in small letters", PLAIN.replace("EUR", "eur")],
    ["with a line break in a cell", PLAIN.replace("Miete für Mai", '"Miete\nfür Mai"')],
    [
      "by a spreadsheet that showed each line in one cell",
      `${HEADER}\n"${LINE.replace("Miete für Mai", '""Miete für Mai""')}"\n`,
    ],
    ["with decomposed accents", PLAIN.normalize("NFD")],
  ])("has the same payment when saved %s", (_, content) => {
    const file = read(content);
    expect(file.problems).toEqual([]);
    expect(file.payments).toEqual([{ ...expected, line: file.payments[0]?.line }]);
  });

  it("reports the encoding, decimal mark and header line", () => {
    expect(read(latin1(`Payments\n${semicolons(PLAIN)}`), "latin1").remarks).toEqual([
      "its text was read as windows-1252",
      "its amounts use a decimal comma",
      "its table begins on line 2",
    ]);
    expect(read(PLAIN).remarks).toBeUndefined();
  });
});

type Rows = readonly (readonly string[])[];
const join = (rows: Rows, separator: string): string => rows.map((cells) => `${cells.join(separator)}\n`).join("");
const decimalCommas = (rows: Rows): Rows =>
  rows.map((cells) => cells.map((cell) => (/^-?\d+\.\d\d$/.test(cell) ? cell.replace(".", ",") : cell)));

describe.each<[string, Rows, Mapping | undefined]>([
  [
    "standing orders",
    [
      ["order_id", "account_from", "bank_to", "account_to", "amount", "purpose"],
      ["7", "1", "YZ", "500", "1032.70", "HH"],
      ["8", "1", "YZ", "501", "5.00", ""],
    ],
    undefined,
  ],
  [
    "a statement",
    [
      ["day", "other", "text", "sum"],
      ["2026-01-16", "SHOP:1", "Müller", "-1032.70"],
      ["2026-01-17", "SHOP:1", "Müller", "5.00"],
    ],
    {
      account: { value: "OWN:1" },
      other: "other",
      amount: "sum",
      asset: { value: "EUR" },
      reference: "text",
      date: "day",
      dateFormat: "YYYY-MM-DD",
    },
  ],
])("a re-saved file of %s", (_, rows, mapping) => {
  const paymentsOf = (content: string | Uint8Array): readonly object[] => {
    const { payments, problems } = readPaymentFile(typeof content === "string" ? Buffer.from(content) : content, {
      ...options,
      mapping,
      encoding: typeof content === "string" ? undefined : "windows-1252",
    });
    return [...payments.map((payment) => ({ ...payment, line: undefined })), ...problems];
  };
  const plain = join(rows, ",");
  it.each<[string, string | Uint8Array]>([
    ["by Excel as CSV UTF-8", `\uFEFF${plain.replaceAll("\n", "\r\n")}`],
    ["by Excel as Unicode text", utf16(join(rows, "\t"))],
    ["by Excel in German", latin1(join(decimalCommas(rows), ";"))],
    ["with points between thousands", join(decimalCommas(rows), ";").replace("1032,70", "1.032,70")],
    [
      "with quotes around all cells",
      join(
        rows.map((cells) => cells.map((cell) => `"${cell}"`)),
        ",",
      ),
    ],
    ["with a comma behind each line", plain.replaceAll("\n", ",\n")],
    ["with remarks above and empty rows below", `# Exported: 2026-01-18\n\n${plain},,,\n\n`],
    [
      "with its columns in another order",
      join(
        rows.map((cells) => [...cells].reverse()),
        ",",
      ),
    ],
    ["with its header in capitals", plain.replace(/.*/, (header) => header.toUpperCase())],
    ["without a line end", plain.trimEnd()],
  ])("has the same payments when saved %s", (__, content) => {
    expect(paymentsOf(plain)).toMatchObject([{ minor: 103270n }, { minor: 500n }]);
    expect(paymentsOf(content)).toEqual(paymentsOf(plain));
  });
});

const ORDERS = "order_id,account_from,bank_to,account_to,amount,purpose\n7,1,YZ,500,32.70,\n";

/** These files are ambiguous or malformed, so their payments cannot be determined safely. */
describe("an invalid file", () => {
  it.each<[string, string | Uint8Array, string]>([
    [
      "no column for the amount",
      PLAIN.replace(",amount", "").replace(",12.50", ""),
      '1: the header lacks "amount", which the payments format needs',
    ],
    [
      "an extra column",
      PLAIN.replace("reference", "reference,cancelled").replace("Mai", "Mai,yes"),
      "1: column 10 (cancelled): is not a column of the payments format",
    ],
    [
      "a decimal comma without quotes",
      PLAIN.replace("12.50", "12,50"),
      "2: column 10: the line has 10 cells, but the header has 9; a cell with a comma needs quotes",
    ],
    [
      "a decimal comma without quotes, where the last cell is empty",
      ORDERS.replace("32.70", "32,70"),
      "2: column 7: the line has 7 cells, but the header has 6; a cell with a comma needs quotes",
    ],
    [
      "a line with the total",
      `${PLAIN}Total,,,,,,12.50,,\n`,
      "3: column 4 (debtor_account): is empty; if the line is not a payment (a total, for example), remove it",
    ],
    [
      "a line of units below the header",
      PLAIN.replace("\n", "\n,,,,,,€,,\n"),
      "2: column 1 (payment_id): is empty; if the line is not a payment",
    ],
    [
      "amounts that a spreadsheet shortened",
      PLAIN.replace("12.50", "1.2E+05"),
      '2: column 7 (amount): "1.2E+05" uses exponent notation; write plain digits',
    ],
    ["a formula error", PLAIN.replace("12.50", "#DIV/0!"), '2: column 7 (amount): "#DIV/0!" is not a decimal number'],
    [
      "another currency beside the digits",
      PLAIN.replace("12.50", "$12.50"),
      '2: column 7 (amount): "$12.50" has $ beside the digits, but the asset is EUR',
    ],
    [
      "an account that a spreadsheet shortened",
      PLAIN.replace("SUED,2", "SUED,8.71E+12"),
      '2: column 6 (creditor_account): is "8.71E+12", which is not a valid id: it has "+"; use only A-Z a-z 0-9 . _ -',
    ],
    [
      "terminal colour codes in a cell",
      PLAIN.replace("Miete", "\u001b[32mMiete"),
      "2: column 9 (reference): has the control character \\u{1b}; remove it",
    ],
    [
      "a carriage return behind the header",
      PLAIN.replace("\n", "\r"),
      "1: column 9: is followed by a carriage return that is not part of a line break",
    ],
    [
      "a space before an opening quote",
      PLAIN.replace("Miete für Mai", ' "Miete"'),
      "2: column 9: has a quote in the middle",
    ],
    [
      "one letter in another encoding",
      Buffer.concat([Buffer.from(PLAIN), latin1("P2,09:00,NORD,1,SUED,2,1.00,EUR,Gebühr\n")]),
      '3: the file is not UTF-8 text after ",SUED,2,1.00,EUR,Geb"; name its encoding with --encoding',
    ],
    [
      "a workbook in it",
      Buffer.from("PK\u0003\u0004\u0014\0\u0006\0"),
      "1: the file is a workbook, an archive or a PDF, not text; open it and save it as CSV",
    ],
  ])("is refused with the cause when it has %s", (_, content, problem) => {
    const [first, ...more] = problemsOf(content);
    expect(first).toContain(`f.csv:${problem}`);
    expect(more).toEqual([]);
  });
});

describe("amounts", () => {
  const amounts = (cells: readonly string[], asset = "EUR"): readonly (string | bigint)[] => {
    const lines = cells.map((cell, i) => `P${i};09:00;NORD;1;SUED;2;${cell};${asset};`);
    const file = read([HEADER.replaceAll(",", ";"), ...lines].join("\n"));
    return [...file.payments.map(({ minor }) => minor), ...file.problems.map(({ reason }) => reason)];
  };
  it.each<[readonly string[], readonly number[]]>([
    [["1.234,56"], [123456]],
    [["1,234.56"], [123456]],
    [["1 234,50"], [123450]],
    [["1'234.50"], [123450]],
    [["1.234.567"], [123456700]],
    [
      ["1.000", "12,50"],
      [100000, 1250],
    ],
    [
      ["1,000", "12.50"],
      [100000, 1250],
    ],
    [
      ["0,5", "7"],
      [50, 700],
    ],
  ])("%j are %j cents", (cells, minor) => expect(amounts(cells)).toEqual(minor.map(BigInt)));

  it.each(["1.234", "1,234"])("%s alone is not guessed", (cell) => {
    expect(amounts([cell])).toEqual([
      expect.stringContaining(`"${cell}" can be 1234 or 1.234, and no other amount in the file shows which`),
    ]);
    expect(amounts([cell], "XAU")).toEqual([expect.stringContaining("can be 1234 or 1.234")]);
  });

  it("treat a point as the decimal mark in a comma-separated file", () => {
    expect(read(PLAIN.replace("12.50,EUR", "1.234,XAU")).payments[0]?.minor).toBe(123_400_000n);
    expect(problemsOf(PLAIN.replace("12.50", "1.234"))[0]).toContain('"1.234" has 3 decimals, the asset has 2');
  });
});

describe("text", () => {
  it("that looks like a formula is escaped on writing and restored on reading", () => {
    for (const text of ["=1+1", "+49 30 1", "-Rabatt", "@SUM(A1)"]) {
      expect(csvCell(text)).toBe(`"'${text}"`);
      expect(rowsOf(`${csvCell(text)},x\n`)[0]?.cells).toEqual([text, "x"]);
    }
    expect(["-12.50", "+3", "plain"].map(csvCell)).toEqual(["-12.50", "+3", "plain"]);
  });

  it("from a file cannot send control characters to the terminal", () => {
    const steering = "\u001b[2J\u202e";
    const problems = [
      problemsOf(PLAIN.replace("P1", steering)),
      problemsOf(PLAIN.replace("reference", `reference,${steering}`)),
      problemsOf(PLAIN.replace("12.50", steering)),
    ];
    for (const problem of problems.flat()) expect(problem).not.toMatch(/[\p{Cc}\p{Cf}]/u);
    expect(problems[0]?.[0]).toContain('is "\\u{1b}[2J\\u{202e}"');
  });
});
