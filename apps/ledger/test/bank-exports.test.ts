/** Tests the mappings that are proposed for typical bank statements, and how they read them. All data is invented. */
import { describe, expect, it } from "vitest";
import { guessMapping, type Guess } from "../src/csv/guess.ts";
import { readMapping, type Mapping } from "../src/csv/mapping.ts";
import type { PaymentFile } from "../src/csv/payment-table.ts";
import { readPaymentFile } from "../src/files/payment-file.ts";

const decimals = new Map([
  ["EUR", 2],
  ["GBP", 2],
  ["USD", 2],
  ["CZK", 2],
]);
const fileOf = (...lines: readonly string[]): string => `${lines.join("\r\n")}\r\n`;

function guessOf(bytes: Uint8Array, encoding?: string): Guess {
  const guess = guessMapping(bytes, encoding);
  if (guess === undefined || "problem" in guess) throw new TypeError(guess?.problem ?? "no mapping is proposed");
  return guess;
}

function mappingOf(value: Readonly<Record<string, unknown>>): Mapping {
  const read = readMapping(JSON.stringify(value));
  if ("problem" in read) throw new TypeError(read.problem);
  return read.mapping;
}

const readBy = (bytes: Uint8Array, mapping: Readonly<Record<string, unknown>>): PaymentFile =>
  readPaymentFile(bytes, { asset: "CZK", decimals, mapping: mappingOf(mapping) });
const moves = ({ payments }: PaymentFile): readonly string[] =>
  payments.map(({ from, to, minor, asset, reference }) => `${from} ${to} ${minor} ${asset} ${reference}`);

interface Export {
  readonly text: string;
  readonly encoding?: BufferEncoding;
  /** What the user fills in. */
  readonly given?: Readonly<Record<string, unknown>>;
  readonly toFillIn?: readonly string[];
  readonly moves: readonly string[];
}

const OWN = { account: { value: "OWN:1" } };

const EXPORTS: Readonly<Record<string, Export>> = {
  "signed amounts, the own account in a column, ISO-8859-1": {
    text: fileOf(
      "Auftragskonto;Buchungstag;Buchungstext;Verwendungszweck;Kontonummer;BLZ;Betrag;Waehrung",
      "12345;16.01.26;LASTSCHRIFT;Gebühr;678;00000000;-12,30;EUR",
      "12345;17.01.26;GUTSCHRIFT;Lohn;679;00000001;1.012,30;EUR",
    ),
    encoding: "latin1",
    moves: ["12345 00000000:678 1230 EUR Gebühr", "00000001:679 12345 101230 EUR Lohn"],
  },
  "titles above the header, pending rows, a balance that proves the decimal comma": {
    text: fileOf(
      '"Girokonto";"DE00"',
      '"Kontostand vom 31.01.2026:";"1.234,56 €"',
      '""',
      '"Buchungsdatum";"Status";"Verwendungszweck";"IBAN";"Betrag (€)"',
      '"16.01.26";"Gebucht";"Miete";"DE00 0000 0002";"-1.000"',
      '"17.01.26";"Vorgemerkt";"Strom";"DE00 0000 0003";"-50"',
    ),
    given: OWN,
    toFillIn: ["account"],
    moves: ["OWN:1 DE0000000002 100000 EUR Miete"],
  },
  "a column for debits with a minus, one for credits": {
    text: fileOf(
      "Buchungstag;Verwendungszweck;IBAN / Kontonummer;Soll;Haben;Währung",
      "6.1.2026;Miete;DE02;-600,00;;EUR",
      "7.1.2026;Lohn;DE03;;1.750,50;EUR",
    ),
    given: OWN,
    toFillIn: ["account"],
    moves: ["OWN:1 DE02 60000 EUR Miete", "DE03 OWN:1 175050 EUR Lohn"],
  },
  "a column that says debit or credit": {
    text: fileOf(
      '"Datum","Rekening","Tegenrekening","Af Bij","Bedrag (EUR)","Mededelingen"',
      '"20260116","NL01","NL02","Af","12,50","Huur"',
      '"20260117","NL01","NL03","Bij","7,00","Terug"',
    ),
    moves: ["NL01 NL02 1250 EUR Huur", "NL03 NL01 700 EUR Terug"],
  },
  "money out and money in, and no other account": {
    text: fileOf(
      "Date,Description,Paid out,Paid in,Balance",
      "16/01/2026,Rent,600.00,,400.00",
      "17/01/2026,Wages,,1500.00,1900.00",
    ),
    given: { ...OWN, other: { value: "OUTSIDE:1" }, asset: { value: "GBP" } },
    toFillIn: ["account", "other", "asset"],
    moves: ["OWN:1 OUTSIDE:1 60000 GBP Rent", "OUTSIDE:1 OWN:1 150000 GBP Wages"],
  },
  "dates that can be read in two ways": {
    text: fileOf("Date,Description,Amount,Currency", "01/02/2026,Rent,-600.00,USD"),
    given: { ...OWN, other: { value: "OUTSIDE:1" }, dateFormat: "MM/DD/YYYY" },
    toFillIn: ["account", "other", "dateFormat: DD/MM/YYYY or MM/DD/YYYY"],
    moves: ["OWN:1 OUTSIDE:1 60000 USD Rent"],
  },
  "beneficiaries, who are paid": {
    text: fileOf("beneficiary_name,beneficiary_iban,amount,currency,reference", "Paper Ltd,DE31,600.00,EUR,Invoice"),
    given: { from: { value: "OWN:1" } },
    toFillIn: ["from: who pays?"],
    moves: ["OWN:1 DE31 60000 EUR Invoice"],
  },
  "amounts that do not say who pays": {
    text: fileOf("Name,IBAN,Amount,Currency", "Orla,DE31,6.00,EUR", "Tobias,DE32,7.00,EUR"),
    given: { from: { value: "OWN:1" }, to: "IBAN" },
    toFillIn: ["from: who pays?", "to: who is paid?"],
    moves: ["OWN:1 DE31 600 EUR ", "OWN:1 DE32 700 EUR "],
  },
  "the names of payees beside their account numbers": {
    text: fileOf("Payee,Sort code,Account number,Amount,Currency", "Orla,220022,7000,6.00,GBP"),
    given: { from: { value: "OWN:1" }, to: ["Sort code", "Account number"] },
    toFillIn: [
      "from",
      'to: who is paid? The file does not say: give one account for all rows, or a column such as "Acc',
    ],
    moves: ["OWN:1 220022:7000 600 GBP "],
  },
  "the holder's IBAN in a column": {
    text: fileOf("Buchungstext;Betrag;Währung;IBAN Kontoinhaber", "Papier;-41,20;EUR;DE33", "Reise;75,50;EUR;DE33"),
    given: { other: { value: "OUTSIDE:1" } },
    toFillIn: ["other"],
    moves: ["DE33 OUTSIDE:1 4120 EUR Papier", "OUTSIDE:1 DE33 7550 EUR Reise"],
  },
  "the same IBAN in every row": {
    text: fileOf("IBAN,Amount,Currency", "DE33,-4.00,EUR", "DE33,7.00,EUR"),
    given: { account: "IBAN", other: { value: "OUTSIDE:1" } },
    toFillIn: ["account", "other"],
    moves: ["DE33 OUTSIDE:1 400 EUR ", "OUTSIDE:1 DE33 700 EUR "],
  },
  "unknown words for debit and credit": {
    text: fileOf("Rekening,Tegenrekening,Debit/Credit,Bedrag (EUR)", "NL01,NL02,Uit,1.50", "NL01,NL03,In,7.00"),
    given: { pays: { "Debit/Credit": ["Uit"] } },
    toFillIn: ["pays"],
    moves: ["NL01 NL02 150 EUR ", "NL03 NL01 700 EUR "],
  },
  "two amounts, an unknown status, and a currency only in a reference": {
    text: fileOf("From,To,Amount sent,Amount,Memo,Status", "a,b,1.00,2.00,In EUR,Booked", "a,c,3.00,4.00,Tea,Returned"),
    given: { amount: "Amount", asset: { value: "USD" }, skipRows: { Status: ["Returned"] } },
    toFillIn: ["amount", "asset", 'skipRows: those of "Returned"'],
    moves: ["a b 200 USD In EUR"],
  },
  "our own format with one more column": {
    text: fileOf(
      "payment_id,time,debtor_bank,debtor_account,creditor_bank,creditor_account,amount,currency,reference,note",
      "P1,09:00,NORD,1,SUED,2,12.50,EUR,Miete,x",
    ),
    moves: ["NORD:1 SUED:2 1250 EUR Miete"],
  },
  "standing orders with one more column": {
    text: fileOf("order_id;account_from;bank_to;account_to;amount;purpose;note", "7;1;YZ;500;245,20;HH;x"),
    given: { asset: { value: "CZK" } },
    toFillIn: ["asset"],
    moves: ["HOME:1 YZ:500 24520 CZK order 7 HH"],
  },
};

describe("a proposed mapping", () => {
  it.each(Object.entries(EXPORTS))(
    "reads a bank export with %s",
    (_, { text, encoding = "utf8", given = {}, toFillIn = [], moves: expected }) => {
      const bytes = Buffer.from(text, encoding);
      const guess = guessOf(bytes, encoding);
      expect(guess.toFillIn).toEqual(toFillIn.map((field) => expect.stringContaining(field) as string));
      if (toFillIn.length > 0)
        expect(readMapping(JSON.stringify(guess.mapping))).toMatchObject({
          problem: expect.stringMatching(/still to be filled in|"dateFormat" must be one of/) as string,
        });
      const file = readBy(bytes, { ...guess.mapping, ...given });
      expect(file.problems).toEqual([]);
      expect(moves(file)).toEqual(expected);
    },
  );
});

describe("payments without an id", () => {
  const mapping = {
    account: "a",
    other: "b",
    amount: "sum",
    asset: { value: "EUR" },
    date: "day",
    dateFormat: "YYYY-MM-DD",
    reference: "text",
  };
  const idsOf = (...lines: readonly string[]): readonly string[] =>
    readBy(Buffer.from(fileOf("day,a,b,sum,text", ...lines)), mapping).payments.map(({ id }) => id);
  const [coffee, tea] = ["2026-01-16,X1,Y1,-2.50,Coffee", "2026-01-16,X1,Y1,-2.00,Tea"] as const;

  it("get the same derived id in every file, and identical lines are numbered", () => {
    const [first, second, third] = idsOf(coffee, coffee, tea);
    expect(new Set([first, second, third]).size).toBe(3);
    expect(idsOf(tea, "2026-01-17,X1,Y1,-2.50,Coffee", coffee, coffee)).toEqual([
      third,
      expect.any(String),
      first,
      second,
    ]);
    expect(idsOf("2026-01-17,X1,Y1,-2.50,Coffee")).not.toEqual([first]);
  });

  it.each([
    ["00123", "123"],
    ["01/2026", "Jan-26"],
    ["Nákup č. 5", "Nakup c. 5"],
  ])("keep their id when a spreadsheet turns %s into %s", (before, after) => {
    const line = (text: string): string => `2026-01-16,X1,Y1,-2.50,${text}`;
    expect(idsOf(line(after))).toEqual(idsOf(line(before)));
  });
});

describe("an invalid mapping", () => {
  it.each<[Readonly<Record<string, unknown>>, string]>([
    [{ from: "a", to: "b", amount: "c", asset: 5 }, '"asset" must be the name of a column'],
    [{ from: "a", amount: "c", asset: "d" }, 'give either "from" and "to", or "account"'],
    [{ account: "a", other: "b", debit: "c", asset: "d" }, 'give either "amount", or "debit" and "credit"'],
    [{ from: "a", to: "b", debit: "c", credit: "e", asset: "d" }, '"debit" and "credit" need "account"'],
    [{ from: "a", to: "b", amount: "c", asset: "d", date: "e" }, '"date" and "dateFormat" go together'],
    [{ from: "a", to: "b", amount: "c", asset: "d", separator: "x" }, '"separator" must be one of ",", ";"'],
    [{ from: "a", to: "b", amount: "c", asset: "d", encoding: "klingon" }, '"encoding" is not an encoding'],
    [{ from: "a", to: "b", amount: "c", asset: "d", colour: "red" }, '"colour" is not a known field'],
    [{ from: 5, to: "b", amount: "c", asset: "d" }, '"from" must be the name of a column'],
  ])("%j is refused with the name of the field", (value, problem) => {
    expect(readMapping(JSON.stringify(value))).toEqual({ problem: expect.stringContaining(problem) as string });
  });

  it("is reported with the columns that the file lacks", () => {
    const file = readBy(Buffer.from("a,b,sum\n1,2,3\n"), {
      from: "a",
      to: "b",
      amount: "total",
      asset: { value: "EUR" },
    });
    expect(file.problems).toEqual([
      expect.objectContaining({ line: 1, reason: 'the header lacks "total", which the mapping names' }),
    ]);
  });
});

it("an amount in another currency is refused, and the asset's own sign is accepted in any position", () => {
  const mapping = { account: "a", other: "b", amount: "sum", asset: { value: "EUR" } };
  const read = (sum: string): readonly unknown[] => {
    const { payments, problems } = readBy(Buffer.from(`a;b;sum\nX1;Y1;${sum}\n`), mapping);
    return [...payments.map(({ from, minor }) => `${from} ${minor}`), ...problems.map(({ reason }) => reason)];
  };
  for (const own of ["-12,50 €", "€ -12.50", "-€12.50", "EUR -12,50", "(12,50 €)", "−12,50"])
    expect(read(own)).toEqual(["X1 1250"]);
  for (const other of ["-12,50 $", "$-12.50", "-£12.50"])
    expect(read(other)).toEqual([expect.stringContaining("beside the digits, but the asset is EUR")]);
  expect(read("USD -12,50")).toEqual([expect.stringContaining("is not a decimal number")]);
});

it("a mark for debits in another letter case is refused, because it would reverse the payment", () => {
  const mapping = { account: "a", other: "b", amount: "sum", pays: { way: ["Debit"] }, asset: { value: "EUR" } };
  expect(readBy(Buffer.from("a,b,sum,way\nX1,Y1,5.00,DEBIT\n"), mapping).problems).toMatchObject([{ field: "way" }]);
});

it.each([
  ["MT940", fileOf(":20:STARTUMS", ":25:12345678/1", ":28C:1", ":60F:C260301EUR5,00")],
  ["MT940", fileOf("{1:F01NORDDEFFXXXX}{4:", ":20:1", ":21:NONREF", ":25:12345678/1")],
  ["OFX", fileOf("OFXHEADER:100", "DATA:OFXSGML", "", "<OFX></OFX>")],
  ["OFX", fileOf('<?xml version="1.0"?>', '<?OFX OFXHEADER="200"?>', "<OFX></OFX>")],
])("a statement in %s is refused by its name, also by --guess", (name, text) => {
  const reason = `the file is ${name}, a bank's statement; export it as CSV and read that with --guess`;
  expect(readPaymentFile(Buffer.from(text), { asset: "EUR", decimals }).problems).toMatchObject([{ reason }]);
  expect(guessMapping(Buffer.from(text))).toEqual({ line: 1, problem: reason });
});

it("a reversal, or a line with two amounts or none, is refused", () => {
  const mapping = { account: "a", other: "b", debit: "out", credit: "in", asset: { value: "EUR" } };
  const { problems } = readBy(Buffer.from("a,b,out,in\nX1,Y1,5.00,6.00\nX1,Y1,,\nX1,Y1,,-5.00\n"), mapping);
  expect(problems.map(({ line, reason }) => `${line} ${reason}`)).toEqual([
    "2 and in both have an amount",
    "3 and in are both empty",
    expect.stringMatching(/^4 .*if it is a reversal/),
  ]);
});

it.each([
  "PayeeName,AccountNumber,Amount,Currency",
  "payeeName,accountNo,paymentAmount,currencyCode",
  "PAYEENAME,ACCOUNTNUMBER,AMOUNT,CURRENCY",
  "Payee.Name,Account.Number,Transaction.Amount,Currency",
  "Who,Where,Amount,Currency",
])("a mapping is proposed for the header %s", (header) => {
  const bytes = Buffer.from(fileOf("Amount,12.50", header, "Ann Lee,4711,12.50,EUR"));
  const { mapping } = guessOf(bytes);
  expect(mapping).toMatchObject({ from: { value: "?" }, to: { value: "?" } });
  const filled = { ...mapping, from: { value: "OWN" }, to: header.split(",")[1] };
  expect(moves(readBy(bytes, filled))).toEqual(["OWN 4711 1250 EUR "]);
});

it.each([
  ["ČSOB", "U+010C"],
  ["C\u030CSOB", "U+010C"],
  ["K\u0412", "U+0412"],
  ["A&B", '"&"'],
  ["-KB", '"-"'],
])("the bank code %s is refused in its own column, because of %s", (code, cause) => {
  const bytes = Buffer.from(fileOf("order_id,account_from,bank_to,account_to,amount,purpose", `1,2,${code},3,4.00,`));
  const mapping = { ...guessOf(bytes).mapping, asset: { value: "CZK" } };
  for (const { problems } of [readPaymentFile(bytes, { asset: "CZK", decimals }), readBy(bytes, mapping)])
    expect(problems).toMatchObject([{ line: 2, field: "bank_to", reason: expect.stringContaining(cause) as string }]);
});
