/** Tests that a payment file is refused as soon as it exceeds a limit, and that a large sound one needs little memory. */
import { execFileSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { readMapping } from "../src/csv/mapping.ts";
import { csvCell, csvRows } from "../src/csv/parse.ts";
import type { PaymentFile } from "../src/csv/payment-table.ts";
import { formatProblem, PROBLEMS_MAX } from "../src/csv/problem.ts";
import { readPaymentFile } from "../src/files/payment-file.ts";

const HEADER = "id,from,to,amount,asset,reference\n";
const OBJECT = '{"id":"1","from":"a","to":"b","amount":"1","asset":"EUR"}\n';
const GROUP = "<Document><CstmrCdtTrfInitn><GrpHdr/>\n<PmtInf>";
const END = "</PmtInf></CstmrCdtTrfInitn></Document>";
const ENTRY = "2026-01-01 Rent\n  a  -1 EUR\n  b\n";

const many = (count: number, each: (i: number) => string): string =>
  Array.from({ length: count }, (_, i) => each(i)).join("");
const read = (text: string): PaymentFile => readPaymentFile(Buffer.from(text), { decimals: new Map([["EUR", 2]]) });

describe("a file over a limit", () => {
  it.each([
    ["2: column 6: is longer than 4096 characters; is a quote", `${HEADER}1,a,b,1,EUR,"${"x\n".repeat(1e5)}"\n`],
    ["2: column 6: is longer than 4096 characters", `${HEADER}1,a,b,1,EUR,${"x".repeat(4_097)}\n`],
    ["2: column 16385: the line has more than 16384 cells", HEADER + ",".repeat(1e5)],
    ["2: the row is longer than 1048576 characters", HEADER + `${"x".repeat(999)},`.repeat(2_000)],
    ["2: has more than 32 levels", `${OBJECT}{"a":${"[".repeat(1e5)}${"]".repeat(1e5)}}`],
    ["2: has an object that is longer than 1048576", `${OBJECT}{"a":"${"x".repeat(1 << 20)}"}`],
    ["2: has an object with more than 4096 values", `${OBJECT}{"a":[${"{},".repeat(5_000)}{}]}`],
    ["whose name is longer than 512", `${OBJECT}{"${"n".repeat(513)}":1}`],
    ["253: the objects have more than 256 different fields", OBJECT + many(300, (i) => `{"k${i}":1}\n`)],
    ["whose path is longer than 512", `${GROUP}<${"N".repeat(1e5)}>`],
    ["2: has more than 32 levels", GROUP + "<a>".repeat(1e5)],
    ["2: PmtInf has more than 1000 different values", GROUP + many(2_000, (i) => `<a${i}>x</a${i}>`)],
    ["2: has a tag, text or comment that is longer", `${GROUP}<!--${"x".repeat(2e6)}-->${END}`],
  ])("is refused with: %s", (problem, text) => {
    expect(read(text).problems.map((one) => formatProblem("f", one))).toEqual([expect.stringContaining(problem)]);
  });

  it("may be a mapping", () => {
    expect(readMapping("[".repeat(1e6))).toEqual({ problem: expect.stringContaining("longer than 65536") as string });
  });
});

describe.each<[string, (problems: number) => string]>([
  ["a table", (problems) => HEADER + "x\n".repeat(problems)],
  ["a table with stray quotes", (problems) => HEADER + '"a"b\n'.repeat(problems)],
  ["a table with one id", (problems) => HEADER + "1,a,b,1,EUR,\n".repeat(problems + 1)],
  ["JSON", (problems) => OBJECT + "x\n".repeat(problems)],
  ["pain.001", (problems) => GROUP + "<CdtTrfTxInf/>".repeat(problems) + END],
  ["a journal", (problems) => ENTRY + "x\n".repeat(problems)],
])("the problems of %s", (_, textOf) => {
  it("are kept up to a limit, and the file says if it has more", () => {
    const atLimit = read(textOf(PROBLEMS_MAX));
    const above = read(textOf(PROBLEMS_MAX + 50));
    expect([atLimit.problems.length, atLimit.hasMoreProblems]).toEqual([PROBLEMS_MAX, undefined]);
    expect([above.problems, above.hasMoreProblems]).toEqual([atLimit.problems, true]);
  });
});

describe("the rows of a long table", () => {
  const rows = Array.from({ length: 3_000 }, (_, i) => [
    `r${i}`,
    `a${'"\r\n,'.repeat(i % 7)}z`,
    `${"é".repeat(i % 50)}"`,
  ]);
  const text = rows.map((cells) => `${cells.map(csvCell).join(",")}\r`).join("\n");

  it.each([7, 1_000, text.length])("keep their cells and lines in pieces of %i characters", (length) => {
    const pieces = Array.from({ length: Math.ceil(text.length / length) }, (_, i) =>
      text.slice(i * length, (i + 1) * length),
    );
    let next = 1;
    const expected = rows.map((cells, i) => {
      const line = next;
      next += 1 + (i % 7);
      return { line, cells };
    });
    expect([...csvRows(pieces)]).toEqual(expected);
  });

  it("are not read further than they are taken", () => {
    let pieces = 0;
    const endless = function* (): Generator<string> {
      for (; ; pieces++) yield "a,b\n".repeat(1_000);
    };
    expect([...csvRows(endless()).take(3)].map(({ line }) => line)).toEqual([1, 2, 3]);
    expect(pieces).toBeLessThan(10);
  });
});

/** Each file has 16 MB, and consists of a beginning and a part that repeats with a number for `#`. */
const READ_LARGE_FILES = `
import { readFileSync } from "node:fs";
import { readPaymentFile } from ${JSON.stringify(new URL("../src/files/payment-file.ts", import.meta.url).href)};
const results = JSON.parse(readFileSync(0, "utf8")).map(([beginning, part]) => {
  const bytes = Buffer.alloc(16_000_000, "\\n");
  let at = bytes.write(beginning);
  if (!part.includes("#")) bytes.fill(part, at);
  else for (let i = 0; at < bytes.length - 1_000; i++) at += bytes.write(part.replaceAll("#", i), at);
  const { payments, problems } = readPaymentFile(bytes, { decimals: new Map([["EUR", 2]]) });
  return problems[0]?.line ?? \`\${payments.length} payments\`;
});
console.log(JSON.stringify(results));
`;

it("broken files of 16 MB are refused within a heap that a sound one needs", { timeout: 120_000 }, () => {
  const row = "P#,alice,bob,12.50,EUR,Invoice # for the goods of May\n";
  const files: readonly (readonly [beginning: string, part: string, expected: number | string])[] = [
    [HEADER, row, "253457 payments"],
    [`${HEADER}P,a,b,1,EUR,"Rent\n`, row, 2],
    [HEADER, ",", 2],
    [HEADER, '"a', 2],
    [HEADER, "x\n", 2],
    [`${OBJECT}{"a":`, "[", 2],
    [`${OBJECT}{"a":"`, "\\n", 2],
    [`${OBJECT}{${many(250, (i) => `"k${i}":1,`)}"id":2}\n`, "{}\n", 1_000_001],
    [`${GROUP}<a>`, "&lt;", 2],
    [`${GROUP}<a `, 'a#="" ', 2],
    [ENTRY, "x\n", 4],
  ];
  const output = execFileSync(
    process.execPath,
    ["--conditions=@narses/source", "--max-old-space-size=128", "--input-type=module", "--eval", READ_LARGE_FILES],
    { input: JSON.stringify(files), encoding: "utf8" },
  );
  expect(JSON.parse(output)).toEqual(files.map(([, , expected]) => expected));
});
