/** Tests payments in JSON, as one object per line, as an array or pretty-printed. They are validated like tables. */
import { describe, expect, it } from "vitest";
import { readMapping } from "../src/csv/mapping.ts";
import type { PaymentFile } from "../src/csv/payment-table.ts";
import { formatProblem } from "../src/csv/problem.ts";
import { readPaymentFile } from "../src/files/payment-file.ts";

const options = {
  asset: "CZK",
  decimals: new Map([
    ["EUR", 2],
    ["BTC", 8],
  ]),
};
const read = (text: string): PaymentFile => readPaymentFile(Buffer.from(text), options);
const problemsOf = (text: string): readonly string[] =>
  read(text).problems.map((problem) => formatProblem("f.jsonl", problem));

const OBJECTS = [
  {
    id: "P1",
    from: "alice",
    to: "shop:1",
    amount: 12.5,
    asset: "EUR",
    reference: 'Tea, "green"; {two} [packs]\n=HYPERLINK("x") 🍵',
  },
  { id: 2, from: "alice", to: "bob", amount: "0.10", asset: "EUR", reference: null },
];
const LINES = OBJECTS.map((object) => JSON.stringify(object));
const EXPECTED = [
  { id: "P1", from: "alice", to: "shop:1", minor: 1_250n, reference: 'Tea, "green"; {two} [packs] =HYPERLINK("x") 🍵' },
  { id: "2", from: "alice", to: "bob", minor: 10n, reference: "" },
];

describe("JSON", () => {
  it.each([
    ["one object a line", LINES.join("\n"), [1, 2]],
    ["the same in Windows, with a byte order mark and an empty line", `\uFEFF${LINES.join("\r\n\r\n")}\r\n`, [1, 3]],
    ["a list in one line", JSON.stringify(OBJECTS), [1, 1]],
    ["a list over many lines", JSON.stringify(OBJECTS, null, 2), [2, 10]],
    [
      "objects over many lines, one after the other",
      OBJECTS.map((object) => JSON.stringify(object, null, 2)).join("\n"),
      [1, 9],
    ],
  ])("is read: %s", (_, text, lines) => {
    const { format, payments, problems } = read(text);
    expect(problems).toEqual([]);
    expect(format).toBe("transfers");
    expect(payments).toMatchObject(EXPECTED.map((payment, i) => ({ ...payment, line: lines[i] })));
  });

  it("reads numbers with a decimal point, even if string amounts use a decimal comma", () => {
    const line = (id: string, amount: string): string =>
      `{"id":"${id}","from":"a","to":"b","amount":${amount},"asset":"EUR"}`;
    expect(
      read([line("1", '"1,50"'), line("2", "1.250"), line("3", "2.000")].join("\n")).payments.map(({ minor }) => minor),
    ).toEqual([150n, 125n, 200n]);
    expect(problemsOf([line("1", '"1,50"'), line("2", "1.234")].join("\n"))).toEqual([
      expect.stringMatching(/^f\.jsonl:2: .*3 decimals/),
    ]);
  });

  it("may use the fields of the built-in formats or of a mapping, including nested fields", () => {
    const order =
      '{"order_id":29401,"account_from":1,"bank_to":"YZ","account_to":87144583,"amount":245.20,"purpose":"HH"}';
    const inCrowns = { asset: "CZK", decimals: new Map([["CZK", 2]]) };
    expect(readPaymentFile(Buffer.from(order), inCrowns)).toMatchObject({
      format: "orders",
      problems: [],
      payments: [{ from: "HOME:1", minor: 24_520n }],
    });
    const mapping = readMapping(
      '{"from":"payer.id","to":"payee.id","amount":"value.amount","asset":"value.currency","id":"ref"}',
    );
    const inner =
      '[{"ref":"R1","payer":{"id":"a"},"payee":{"id":"b","name":"B"},"value":{"amount":"7.00","currency":"EUR"}}]';
    if (!("mapping" in mapping)) throw new TypeError(mapping.problem);
    expect(readPaymentFile(Buffer.from(inner), { ...options, mapping: mapping.mapping })).toMatchObject({
      problems: [],
      payments: [{ id: "R1", from: "a", to: "b", minor: 700n }],
    });
  });

  it("numbers are never rounded", () => {
    const paid = (amount: string): unknown =>
      read(`{"id":"1","from":"a","to":"b","amount":${amount},"asset":"BTC"}`).payments[0]?.minor;
    expect([paid("1234567890.12345678"), paid("9007199.254740993"), paid("0.10")]).toEqual([
      123_456_789_012_345_678n,
      undefined,
      10_000_000n,
    ]);
  });

  const object = (fields: object): string => JSON.stringify({ ...OBJECTS[0], ...fields });
  it.each([
    [
      "a line that is cut off",
      `${LINES[0]}\n{"id":"P2","from":"al`,
      /^f\.jsonl:2: is not valid JSON: Unterminated string/,
    ],
    ["a first line that is damaged", `{"id":"P1",\n${LINES[1]}\n${LINES[0]}`, /^f\.jsonl:1: is not valid JSON: /],
    ["a comment above it", `// payments\n${LINES.join("\n")}`, /^f\.jsonl:1: is not valid JSON: /],
    [
      "a list that is cut off",
      JSON.stringify(OBJECTS, null, 2).slice(0, -2),
      "f.jsonl:17: the list never ends: the file is cut off",
    ],
    [
      "an object that is cut off in a list",
      JSON.stringify(OBJECTS, null, 2).slice(0, -12),
      "f.jsonl:10: begins an object that never ends: the file is cut off, or a brace is missing",
    ],
    [
      "an amount with too many decimals",
      `${LINES[0]}\n${object({ id: 3, amount: 1.005 })}`,
      'f.jsonl:2: amount: "1.005" has 3 decimals, the asset has 2',
    ],
    ["an exponent", object({ amount: 1e21 }), /^f\.jsonl:1: amount: "1e\+21" uses exponent notation/],
    [
      "no account",
      `${LINES[1]}\n${object({ to: undefined })}`,
      /^f\.jsonl:2: to: is "", which is not a valid account id/,
    ],
    ["an invalid account id", object({ to: "b ö" }), /^f\.jsonl:1: to: is "b ö", which is not a valid account id/],
    [
      "an unknown field",
      object({ cancelled: true }),
      /^f\.jsonl:1: cancelled: is not a column of the transfers format \(id,from,to,amount,asset,reference\)/,
    ],
    [
      "the id of another payment",
      [LINES[0], LINES[0]].join("\n"),
      "f.jsonl:2: id: P1 was used on line 1 already; every payment needs its own id",
    ],
    ["other fields", '{"sum":1}', /^f\.jsonl:1: the objects must have the fields order_id,/],
    ["a list of numbers", `[{}, 5]`, /^f\.jsonl:1: /],
    ["a long text", object({ reference: "x".repeat(4_097) }), "f.jsonl:1: reference: is longer than 4096 characters"],
  ])("with %s is refused with line and reason", (_, text, expected) => {
    expect(problemsOf(text)).toEqual([
      typeof expected === "string" ? expected : (expect.stringMatching(expected) as string),
    ]);
  });

  it("reports an error in the last of 100,000 lines", () => {
    const lines = Array.from(
      { length: 100_000 },
      (_, i) => `{"id":"${i}","from":"a","to":"b","amount":"${i === 99_999 ? "NaN" : "1.00"}","asset":"EUR"}`,
    );
    expect(problemsOf(lines.join("\n"))).toEqual(['f.jsonl:100000: amount: "NaN" is not a finite number']);
  });
});
