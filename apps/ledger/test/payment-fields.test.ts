/** Tests the requested day, the asset, the accounts and the id of a payment in each kind of file. */
import { describe, expect, it } from "vitest";
import type { Mapping } from "../src/csv/mapping.ts";
import type { PaymentFile, PaymentFileOptions } from "../src/csv/payment-table.ts";
import { formatProblem } from "../src/csv/problem.ts";
import { readPaymentFile } from "../src/files/payment-file.ts";
import { iban, pain001 } from "./pain001-file.ts";

const ledgerOf = (...codes: readonly string[]): ReadonlyMap<string, number> => new Map(codes.map((code) => [code, 2]));
const read = (text: string, options: Partial<PaymentFileOptions> = {}): PaymentFile =>
  readPaymentFile(Buffer.from(text), { decimals: ledgerOf("EUR"), ...options });
const problemsOf = ({ problems }: PaymentFile): readonly string[] => problems.map((one) => formatProblem("f", one));

const TRANSFERS = "id,from,to,amount,asset\n";
const ORDERS = "order_id,account_from,bank_to,account_to,amount,purpose\n";
const PAYMENTS =
  "payment_id,time,debtor_bank,debtor_account,creditor_bank,creditor_account,amount,currency,reference\n";
const MAPPING: Mapping = { from: "from", to: "to", amount: "sum" };

const timed = (time: string): PaymentFile => read(`${PAYMENTS}P1,${time},A,1,B,2,1.00,EUR,\n`);
const requested = (date: string): string => pain001(iban(1), [{ id: "E1", to: iban(2), amount: "1.00" }], date, "M");
const mapped = (day: string, more: Partial<Mapping> = {}): PaymentFile =>
  read(`no,day,from,to,sum\n7,${day},a,b,1.00\n`, {
    mapping: { ...MAPPING, date: "day", dateFormat: "DD.MM.YYYY", ...more },
  });

describe("the requested day", () => {
  it.each<[string, PaymentFile, string | undefined]>([
    ["pain.001", read(requested("2027-12-24")), "2027-12-24"],
    ["pain.001 with a zone", read(requested("2027-12-24+01:00")), "2027-12-24"],
    ["pain.001 with a time", read(requested("<DtTm>2027-12-24T09:00:00Z</DtTm>")), "2027-12-24"],
    ["pain.001 for as soon as possible", read(requested("1999-01-01")), undefined],
    ["pain.001 without a date", read(requested("")), undefined],
    ["a mapped row", mapped("24.12.2027"), "2027-12-24"],
    ["a mapped row with an id", mapped("24.12.2027", { id: "no" }), "2027-12-24"],
    ["a mapped row of the year 1", mapped("01.01.0001"), "0001-01-01"],
    ["a time alone", timed("09:00"), undefined],
    ["a time with an ISO date", timed("2027-12-24T09:00Z"), "2027-12-24"],
    ["a time with points", timed("1.2.27 09:00"), "2027-02-01"],
    ["a time with the month first", timed("12/24/2027 9:00 AM"), "2027-12-24"],
    ["a time with the day first", timed("24/12/2027 09:00"), "2027-12-24"],
    ["a journal", read("2027/12/24 Rent\n  a  -1.00 EUR\n  b\n"), "2027-12-24"],
  ])("of %s", (_, file, date) => {
    expect(file.problems).toEqual([]);
    expect(file.payments.map((payment) => payment.date)).toEqual([date]);
    expect(file.remarks).toBeUndefined();
  });

  it.each(["01/02/2027", "02/01/2027"])("of %s is the later reading, with a remark", (day) => {
    expect(timed(`${day} 09:00`)).toMatchObject({
      payments: [{ date: "2027-02-01" }],
      remarks: [expect.stringContaining("can be 2027-01-02 or 2027-02-01")],
    });
  });

  it.each([
    ["<DtTm>2027-12-24T24:00:00</DtTm>", "2027-12-25"],
    ["<DtTm>2027-12-24T23:30:00-12:00</DtTm>", expect.stringMatching(/^2027-12-2[56]$/)],
    ["<DtTm>2027-12-24T00:00:00+14:00</DtTm>", "2027-12-24"],
    ["<Date>2027-12-24</Date>", "2027-12-24"],
  ])("is not earlier than %s", (written, date) => {
    const file = requested("2027-12-24").replace("<ReqdExctnDt>2027-12-24", `<ReqdExctnDt>${written}`);
    expect(read(file).payments).toMatchObject([{ date }]);
  });

  it("adds no memo to a mapped row, because the ledger compares memos", () => {
    expect(mapped("24.12.2027", { id: "no" }).payments[0]).not.toHaveProperty("memo");
  });

  it("and the payer may stand below the transfers of their group", () => {
    const usual = requested("2027-12-24");
    const [values = ""] = /<ReqdExctnDt>.*<\/DbtrAcct>/.exec(usual) ?? [];
    expect(read(usual.replace(values, "").replace("</PmtInf>", `${values}</PmtInf>`))).toEqual(read(usual));
  });

  it.each<[string, PaymentFile]>([
    ['3: ReqdExctnDt: is "2027-02-30", but there is no such day', read(requested("2027-02-30"))],
    ['3: ReqdExctnDt: is "2027-13-45", but there is no such day', read(requested("2027-13-45"))],
    ['3: ReqdExctnDt: is "24.12.2027"; write the date as YYYY-MM-DD', read(requested("24.12.2027"))],
    ['2: column 2 (time): is "2027-02-30 09:00", but there is no such day', timed("2027-02-30 09:00")],
    ['2: column 2 (time): is "30/02/2027 09:00", but there is no such day', timed("30/02/2027 09:00")],
    ['2: column 2 (day): is "30.02.2027", but there is no such day', mapped("30.02.2027")],
    ['set "dateFormat" in the mapping to YYYY-MM-DD', mapped("2027-12-24")],
    ['save the dates in a format that "dateFormat" can name', mapped("24 Dec 2027")],
    ['use "skipRows"', mapped("Total")],
  ])("is refused with: %s", (problem, file) => {
    expect(problemsOf(file)).toEqual([expect.stringContaining(problem)]);
  });
});

describe.each<[string, string, Mapping | undefined]>([
  ["standing orders", `${ORDERS}1,1,B,2,1.00,\n2,1,B,2,2.00,\n`, undefined],
  ["a table whose mapping has no asset", "from,to,sum\na,b,1.00\na,b,2.00\n", MAPPING],
])("the asset of %s", (_, text, mapping) => {
  const decimals = ledgerOf("CZK", "EUR");

  it("is the given one, or the ledger's only one", () => {
    expect(read(text, { mapping, decimals, asset: "EUR" }).payments).toMatchObject([
      { asset: "EUR" },
      { asset: "EUR" },
    ]);
    expect(read(text, { mapping, decimals: ledgerOf("USD") }).payments).toMatchObject([
      { asset: "USD" },
      { asset: "USD" },
    ]);
  });

  it("is not chosen among several", () => {
    expect(problemsOf(read(text, { mapping, decimals }))).toEqual([
      "f:1: the file names no currency, and the ledger has several assets; choose one with --asset: CZK, EUR",
    ]);
  });
});

describe("an IBAN in groups of four", () => {
  // The check digits are wrong, which a table may have for an existing account.
  const GROUPED = "DE00 3704 0044 0532 0130 00";
  const ID = "DE00370400440532013000";

  it.each<[string, string, Mapping | undefined, string]>([
    ["transfers", `${TRANSFERS}1,a,${GROUPED},1.00,EUR`, undefined, ID],
    ["orders", `${ORDERS}1,1,B,${GROUPED},1.00,`, undefined, `B:${ID}`],
    ["payments", `${PAYMENTS}1,09:00,A,1,B,${GROUPED},1.00,EUR,`, undefined, `B:${ID}`],
    ["JSON", JSON.stringify({ id: 1, from: "a", to: GROUPED, amount: 1, asset: "EUR" }), undefined, ID],
    ["a mapped table", `from,to,sum\na,${GROUPED},1.00`, { ...MAPPING, to: [{ value: "B" }, "to"] }, `B:${ID}`],
  ])("loses its spaces in %s", (_, text, mapping, to) => {
    expect(read(text, { mapping })).toMatchObject({ problems: [], payments: [{ to }] });
  });
});

it("rows of different payers may share an id, and rows of one payer may not", () => {
  expect(problemsOf(read(`${TRANSFERS}7,a,x,1,EUR\n7,b,x,1,EUR\n007,b,y,2,EUR\n`))).toEqual([
    "f:4: column 1 (id): 007 was used on line 3 already; every payment needs its own id",
  ]);
});
