/** Breaks each rule of pbft-rules.md with its mutant, and runs the tests that the rule's row names. */
import { afterAll, expect, test } from "vitest";
import { ClaimCheck } from "../mutation/claims.ts";
import { RULE_CLAIMS } from "./rules.ts";

const check = new ClaimCheck(RULE_CLAIMS);
afterAll(() => check.close());

test.each(RULE_CLAIMS)("a test of rule $name fails when the rule is broken", async (claim) => {
  expect(await check.problemOf(claim)).toBeUndefined();
});
