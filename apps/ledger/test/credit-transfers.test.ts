/**
 * Tests pain.001 files as banking software writes them: on one line or many, in old and new versions, intact and
 * damaged.
 */
import { describe, expect, it } from "vitest";
import type { Payment } from "../src/csv/formats.ts";
import type { PaymentFile } from "../src/csv/payment-table.ts";
import { formatProblem } from "../src/csv/problem.ts";
import { readPaymentFile } from "../src/files/payment-file.ts";

const DEBTOR = "DE89370400440532013000";
const FIRST = "BE68539007547034";
const SECOND = "CH9300762011623852957";
const options = {
  asset: "CZK",
  decimals: new Map([
    ["EUR", 2],
    ["CHF", 2],
  ]),
};

interface Transfer {
  readonly id?: string;
  readonly amount?: string;
  readonly ccy?: string;
  readonly to?: string;
  readonly text?: string;
  readonly bank?: string;
}

const transfer = ({
  id = "<EndToEndId>INV-1</EndToEndId>",
  amount = "10.00",
  ccy = "EUR",
  to = `<IBAN>${FIRST}</IBAN>`,
  text = "<Ustrd>Invoice 1</Ustrd>",
  bank = "",
}: Transfer): string =>
  `<CdtTrfTxInf><PmtId>${id}</PmtId><Amt><InstdAmt Ccy="${ccy}">${amount}</InstdAmt></Amt>${bank}<Cdtr><Nm>Müller &amp; Søn</Nm></Cdtr><CdtrAcct><Id>${to}</Id></CdtrAcct><RmtInf>${text}</RmtInf></CdtTrfTxInf>`;

/** A payment to an account without an IBAN. */
const at = (institution: string, branch = "", number = "4711"): Transfer => ({
  to: `<Othr><Id>${number}</Id></Othr>`,
  bank: `<CdtrAgt><FinInstnId>${institution}</FinInstnId>${branch}</CdtrAgt>`,
});

interface Message {
  readonly version?: string;
  readonly count?: string;
  readonly sum?: string;
  readonly date?: string;
  readonly account?: string;
}

const message = (
  transfers: readonly Transfer[],
  {
    version = "pain.001.001.03",
    count = String(transfers.length),
    sum,
    date = "2026-12-31",
    account = DEBTOR,
  }: Message = {},
): string =>
  `<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:${version}">
<CstmrCdtTrfInitn>
<GrpHdr><MsgId>M1</MsgId><CreDtTm>2026-12-23T10:00:00</CreDtTm><NbOfTxs>${count}</NbOfTxs>${sum === undefined ? "" : `<CtrlSum>${sum}</CtrlSum>`}<InitgPty><Nm>Firm</Nm></InitgPty></GrpHdr>
<PmtInf><PmtInfId>P1</PmtInfId><PmtMtd>TRF</PmtMtd><ReqdExctnDt>${date}</ReqdExctnDt><Dbtr><Nm>Firm</Nm></Dbtr><DbtrAcct><Id><IBAN>${account}</IBAN></Id></DbtrAcct>
${transfers.map(transfer).join("\n")}
</PmtInf>
</CstmrCdtTrfInitn>
</Document>
`;

const read = (file: string | Uint8Array): PaymentFile =>
  readPaymentFile(typeof file === "string" ? Buffer.from(file) : file, options);
const problemsOf = (file: string | Uint8Array): readonly string[] =>
  read(file).problems.map((problem) => formatProblem("f.xml", problem));

const TWO: readonly Transfer[] = [
  {},
  {
    id: "<InstrId>I-2</InstrId><EndToEndId>NOTPROVIDED</EndToEndId>",
    amount: "1234.5",
    ccy: "CHF",
    to: `<Othr><Id>0815-4711</Id></Othr>`,
    text: "<Strd><CdtrRefInf><Ref>RF18539007547034</Ref></CdtrRefInf></Strd>",
  },
];
const PAID = [
  {
    line: 6,
    id: "INV-1",
    from: DEBTOR,
    to: FIRST,
    asset: "EUR",
    amount: "10.00",
    minor: 1_000n,
    reference: "Invoice 1",
  },
  {
    line: 7,
    id: "I-2",
    from: DEBTOR,
    to: "0815-4711",
    asset: "CHF",
    amount: "1234.5",
    minor: 123_450n,
    reference: "RF18539007547034",
  },
];

describe("credit transfers", () => {
  it.each([
    ["version 3", message(TWO, { sum: "1244.5" })],
    [
      "version 9, with its date in an element",
      message(TWO, { version: "pain.001.001.09", date: "<Dt>2026-12-31</Dt>" }),
    ],
    [
      "a national version, IBAN in groups",
      message(TWO, { version: "pain.001.003.03", account: "DE89 3704 0044 0532 0130 00" }),
    ],
    [
      "names with a prefix",
      message(TWO)
        .replace(/<(\/?)(?=[A-Z])/g, "<$1p:")
        .replace("xmlns=", "xmlns:p="),
    ],
    ["a byte order mark and lines that end as in Windows", `\uFEFF${message(TWO).replaceAll("\n", "\r\n")}`],
  ])("are read: %s", (_, file) => {
    const { format, payments, problems } = read(file);
    expect({ format, payments, problems }).toMatchObject({ format: "pain.001", payments: PAID, problems: [] });
    expect(payments.map(({ date }) => date)).toEqual(["2026-12-31", "2026-12-31"]);
  });

  it.each([
    ["UTF-16", Buffer.from(`\uFEFF${message([{ text: "<Ustrd>Kaffee für Zoë</Ustrd>" }])}`, "utf16le")],
    [
      "ISO-8859-1, as declared",
      Buffer.from(message([{ text: "<Ustrd>Kaffee für Zoë</Ustrd>" }]).replace("UTF-8", "ISO-8859-1"), "latin1"),
    ],
    [
      "UTF-8 that calls itself UTF-16, as programs for .NET do",
      Buffer.from(message([{ text: "<Ustrd>Kaffee für Zoë</Ustrd>" }]).replace("UTF-8", "utf-16")),
    ],
  ])("keep their letters in %s", (_, file) => {
    expect(read(file)).toMatchObject({ problems: [], payments: [{ reference: "Kaffee für Zoë" }] });
  });

  it("without ids get stable ids from their content, and identical ones are numbered", () => {
    const none = { id: "<EndToEndId>NOTPROVIDED</EndToEndId>" };
    const file = message([none, none, { ...none, text: "<Ustrd>Invoice 2</Ustrd>" }]);
    const ids = read(file).payments.map(({ id }) => id);
    expect(new Set(ids).size).toBe(3);
    expect(ids[0]).toMatch(/^2026-12-31\.[0-9a-f]{16}\.[0-9a-f]{16}\.1$/);
    expect(read(file.replaceAll("\n", "")).payments.map(({ id }) => id)).toEqual(ids);
  });

  it.each([
    ["a clearing code", at("<BIC>NORDGB2L</BIC><ClrSysMmbId><MmbId>220022</MmbId></ClrSysMmbId>"), "220022:4711"],
    ["a BIC", at("<BIC>NORDGB2LXXX</BIC>"), "NORDGB2L:4711"],
    ["a BIC in a later version", at("<BICFI>NORDGB2L123</BICFI>"), "NORDGB2L123:4711"],
    ["a branch", at("<Othr><Id>0005</Id></Othr>", "<BrnchId><Id>12</Id></BrnchId>"), "0005:12:4711"],
    ["no bank", at("<Othr><Id>NOTPROVIDED</Id></Othr>"), "4711"],
    ["an IBAN as its number", at("<BIC>NORDGB2L</BIC>", "", SECOND), SECOND],
  ])("name the bank of an account that has %s", (_, payment, to) => {
    expect(read(message([payment]))).toMatchObject({ problems: [], payments: [{ to }] });
  });

  it("keep invoice numbers and additional texts in the reference", () => {
    const invoice = (number: string): string => `<Strd><RfrdDocInf><Nb>${number}</Nb></RfrdDocInf></Strd>`;
    const text = `${invoice("INV-1")}${invoice("INV-2")}<Strd><AddtlRmtInf>less 2%</AddtlRmtInf></Strd>`;
    expect(read(message([{ text }])).payments).toMatchObject([{ reference: "INV-1 INV-2 less 2%" }]);
  });

  it("that repeat an id get ids that do not depend on their order", () => {
    const idsOf = (transfers: readonly Transfer[]): readonly string[] =>
      read(message(transfers)).payments.map(({ id }) => id);
    const transfers = [{}, { to: `<IBAN>${SECOND}</IBAN>` }, { amount: "11.00" }];
    expect(new Set(idsOf([...transfers, {}])).size).toBe(4);
    expect(idsOf([...transfers].reverse())).toEqual([...idsOf(transfers)].reverse());
  });

  it("keep a long text in the memo, and texts that are too long even for that stay different", () => {
    const paymentOf = (text: string): Payment | undefined =>
      read(message([{ text: `<Ustrd>${text}</Ustrd>` }])).payments[0];
    expect(paymentOf("x".repeat(141))).toMatchObject({
      reference: "x".repeat(140),
      memo: `Requested for 2026-12-31. ${"x".repeat(141)}`,
    });
    const [one = "", other] = ["a", "b"].map((end) => paymentOf("x".repeat(600) + end)?.memo);
    expect(one.length).toBeLessThanOrEqual(500);
    expect(one).not.toBe(other);
  });

  it("have spaces and colons in their ids percent-encoded", () => {
    expect(read(message([{ id: "<EndToEndId>INV 7:2026 100%</EndToEndId>" }]))).toMatchObject({
      problems: [],
      payments: [{ id: "INV%207%3A2026%20100%25" }],
    });
  });

  it.each([
    [
      "a payment that got lost",
      message(TWO, { count: "3" }),
      'f.xml:4: NbOfTxs: says "3" payments, but there are 2: payments were lost, added or changed; export the file again',
    ],
    [
      "another sum",
      message(TWO, { sum: "1244.05" }),
      'f.xml:4: CtrlSum: says "1244.05", but the amounts add up to 1244.50: payments were lost, added or changed; export the file again',
    ],
    [
      "an IBAN with two digits swapped",
      message([{ to: "<IBAN>BE68539007547043</IBAN>" }]),
      'f.xml:6: payment 1, CdtrAcct/Id/IBAN: "BE68539007547043" is not a valid IBAN: a digit or letter is wrong, missing or extra',
    ],
    [
      "an asset that the ledger lacks",
      message([{}, { id: "<EndToEndId>2</EndToEndId>", ccy: "USD" }]),
      /f\.xml:7: payment 2, Amt\/InstdAmt@Ccy: is USD, which this ledger does not have/,
    ],
    [
      "a decimal comma",
      message([{ amount: "10,00" }]),
      /f\.xml:6: payment 1, Amt\/InstdAmt: "10,00" has a separator other than one decimal point/,
    ],
    ["a negative amount", message([{ amount: "-10.00" }]), /"-10.00" is negative/],
    [
      "an account that pays itself",
      message([{ to: `<IBAN>${DEBTOR}</IBAN>` }]),
      /payment 1, CdtrAcct: is DE89370400440532013000, the account that pays/,
    ],
    [
      "no account",
      message([{ to: "" }]),
      "f.xml:6: payment 1, CdtrAcct: is missing: the account needs an IBAN, or another number in Othr",
    ],
    [
      "cheques",
      message([{}]).replace("TRF", "CHK"),
      'f.xml:5: PmtMtd: is "CHK"; only transfers (TRF or TRA) can be paid here',
    ],
    [
      "direct debits",
      message([{}]).replaceAll("CstmrCdtTrfInitn", "CstmrDrctDbtInitn"),
      "f.xml:3: is pain.008, a file of direct debits; only credit transfers (pain.001) can be imported",
    ],
    [
      "a bank's statement",
      "<Document><BkToCstmrStmt/></Document>",
      "f.xml:1: is camt.053, a bank's statement; export it as CSV and read that with --guess",
    ],
    ["a web page", "<!DOCTYPE html><html></html>", /declares a document type/],
    [
      "one account number at two banks that have only names",
      message([at("<Nm>North</Nm>"), at("<Nm>South</Nm>")]),
      /payment 2, CdtrAgt: the accounts at "North" and "South" would both become 4711/,
    ],
    ["no payments", message([]), "f.xml:4: the file has no payments"],
    [
      "an unescaped ampersand",
      message([{ text: "<Ustrd>Smith & Co</Ustrd>" }]),
      /f\.xml:6: has "trd>Smith & Co.*: in XML text, & must be written as &amp;$/,
    ],
  ])("with %s are refused with line and reason", (_, file, expected) => {
    expect(problemsOf(file)).toEqual([
      typeof expected === "string" ? expected : (expect.stringMatching(expected) as string),
    ]);
  });

  it("that are truncated anywhere are refused, never read as fewer payments", () => {
    const file = message(TWO).trimEnd();
    for (let end = 60; end < file.length; end += 7)
      expect(problemsOf(file.slice(0, end))).toEqual([
        expect.stringMatching(/^f\.xml:\d+: (is not well-formed XML|has .*&amp;$)/),
      ]);
  });

  it("with entities or deep nesting are refused before anything is expanded", () => {
    const bomb = '<!DOCTYPE d [<!ENTITY a "aaaaaaaaaa"><!ENTITY b "&a;&a;&a;&a;">]>';
    expect(problemsOf(message([{ text: "<Ustrd>&b;</Ustrd>" }]).replace("<Document", `${bomb}<Document`))).toEqual([
      expect.stringMatching(/f\.xml:2: declares a document type/),
    ]);
    expect(problemsOf(message([{ text: "<Ustrd>&b;</Ustrd>" }]))).toEqual([
      expect.stringMatching(/is not well-formed XML: undefined entity/),
    ]);
    expect(problemsOf("<a>".repeat(100_000))).toHaveLength(1);
    expect(problemsOf(`<Document><CstmrCdtTrfInitn><PmtInf>${"<a>".repeat(100_000)}`)).toEqual([
      "f.xml:1: has more than 32 levels of nested elements, which is too many for a credit transfer",
    ]);
  });
});

it("reads the payment method TRA as it reads TRF", () => {
  expect(read(message(TWO).replace("TRF", "TRA"))).toMatchObject({ problems: [], payments: PAID });
});
