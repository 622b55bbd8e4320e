/** Tests that an invalid range is refused, because treating it as unbounded would select every key. */
import { describe, expect, it } from "vitest";
import { keyBounds, RANGE_LIMIT_MAX, type KeyRange } from "../../src/index.ts";

describe("a range", () => {
  it.each<[unknown, RegExp]>([
    ["tmp/", /give { prefix }.*got string/],
    [undefined, /got undefined/],
    [null, /got null/],
    [{ prefx: "a" }, /no "prefx"; there are prefix, from, to, after, limit, reverse/],
    [{ prefix: 1 }, /prefix must be a string/],
    [{ prefix: "a", from: "b" }, /not both/],
    [{ reverse: 1 }, /true or false/],
    [{ limit: 0 }, /limit/],
    [{ limit: RANGE_LIMIT_MAX + 1 }, /limit/],
    [{ from: "\ud800" }, /surrogate/],
  ])("is refused if it is %j", (range, problem) => {
    expect(() => keyBounds(range as KeyRange)).toThrow(problem);
  });

  it("selects all keys if it is an empty object", () => {
    expect(keyBounds({})).toMatchObject({ from: "", limit: RANGE_LIMIT_MAX + 1, whole: true, reverse: false });
  });
});
