/** Tests the pure logic that finds likely typos in account ids. */
import { describe, expect, it } from "vitest";
import { SimilarIds, typosInFile } from "../src/import/similar.ts";

describe("an account that does not exist", () => {
  const known = ["TENANT:T1", "HOME:1", "HOME:12", "RAVENN:IT45", "alice", "YZ:500", "NORD:1001", "QR:13943797"];
  const find = (id: string) => SimilarIds.among(known, [id]).find(id);
  it.each([
    ["TENANT:T1X", "TENANT:T1"],
    ["HOME:1.0", "HOME:1"],
    ["HOME:012", "HOME:12"],
    ["QR:13.943.797", "QR:13943797"],
    ["ravenn:it45", "RAVENN:IT45"],
    ["RAVEN:IT45", "RAVENN:IT45"],
    ["RAVENM:IT45", "RAVENN:IT45"],
    ["alice..", "alice"],
    ["alice:", "alice"],
    ["ailce", "alice"],
    ["N0RD:1001", "NORD:1001"],
  ])("%s is a likely typo of %s", (id, near) => expect(find(id)).toBe(near));

  it.each(["TENANT:T2", "TENANT:T12", "HOME:2", "HOME:13", "YX:500", "NORD:1002", "bob"])(
    "%s is an ordinary new account",
    (id) => {
      expect(find(id)).toBeUndefined();
    },
  );
});

describe("the accounts of one file", () => {
  const typosOf = (payers: string, existing: readonly string[] = []) => [
    ...typosInFile(
      payers.split(" ").map((from) => ({ from, to: "shop" })),
      existing,
    ),
  ];
  it.each(["HOUSE.", "HOUSE-", "HOUSE:", "HOUSE..", "House", "HOUES", "HOUSSE", "H0USE"])(
    "%s is a likely typo of the usual payer, even in the first line",
    (id) => expect(typosOf(`${id} HOUSE HOUSE HOUSE`)).toEqual([[id, "HOUSE"]]),
  );

  it("stray punctuation is noticed in two lines, and in a bank code", () => {
    expect(typosOf("HOUSE. HOUSE")).toEqual([["HOUSE.", "HOUSE"]]);
    expect(typosOf("HOUSE.:1 HOUSE:2")).toEqual([["HOUSE.:1", "HOUSE"]]);
    expect(typosOf("HOUSE.:1", ["HOUSE:2"])).toEqual([["HOUSE.:1", "HOUSE"]]);
    expect(typosOf("HOUSE.:1", ["HOUSE:2", "HOUSE.:3"])).toEqual([]);
  });

  it.each(["anna anne", "anna anna anna anne anne", "flat1 flat1 flat1 flat2", "1-23 12-3"])(
    "%s are all meant",
    (ids) => expect(typosOf(ids)).toEqual([]),
  );
});
