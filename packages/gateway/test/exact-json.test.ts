/** A number that JavaScript cannot represent is refused with a message that names it. All others are accepted. */
import { describe, expect, it } from "vitest";
import { parseExactJson, toJson } from "../src/http/exact-json.ts";
import { parseJson } from "../../cli/src/json-argument.ts";
import { readLine } from "../../cli/src/dev/prompt.ts";

describe("a number", () => {
  it.each([
    ['{"id": 9007199254740993}', "9007199254740993 would become 9007199254740992"],
    ["[1, [-9007199254740993]]", "-9007199254740993"],
    ['{"a\\\\": 1152921504606847000}', "1152921504606847000 would become 1152921504606846976"],
    ["0.12345678901234567891", "0.12345678901234567891"],
    ["0.10000000000000000001", "would become 0.1"],
    ["1180591620717411303424", "would become 1.1805916207174113e+21"],
    ["1e400", "1e400 would become Infinity"],
    ["1e-400", "1e-400 would become 0"],
    ["90071992547409930e-1", "90071992547409930e-1"],
  ])("in %s is refused", (text, message) => expect(() => parseExactJson(text)).toThrow(message));

  it.each([
    "9007199254740992",
    "-9007199254740991",
    "1152921504606846976",
    "0.1",
    "0.10000000000000001",
    "-2.9999999999999999e-01",
    "8.0000152587890625",
    "0.50000381469726562",
    "-0",
    "0.0",
    "0e5",
    "1.50",
    "100.0",
    "1e21",
    "1E+2",
    "1.7976931348623157e308",
    "5e-324",
    "12.5e-3",
    "1e23",
    '"9007199254740993"',
    '{"9007199254740993": "say \\"9007199254740993\\""}',
    "[true, null, 7]",
  ])("that can be represented is accepted: %s", (text) => expect(parseExactJson(text)).toEqual(JSON.parse(text)));

  it("that would be rounded is named in the error for an argument or a prompt line", () => {
    expect(() => parseJson('{"id": 9007199254740993}', "OPERATION")).toThrow(
      /^OPERATION: the number 9007199254740993 .*in quotes: "9007199254740993"$/,
    );
    expect(() => readLine("? 9007199254740993")).toThrow(/^question: the number 9007199254740993/);
  });
});

it("a large integer comes back with the same digits", () => {
  const text = '{"id":1845493760516050944,"rest":[-1152921504606846976,"1845493760516051000",0.1,1e+21]}';
  expect(toJson(parseExactJson(text))).toBe(text);
});

it("text that is not JSON is refused with a suggestion", () =>
  expect(() => readLine("hello")).toThrow(/Did you mean "hello"\?$/));
