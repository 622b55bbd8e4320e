/** Allows each thing that the manual's page on one party denies, and runs the test that must notice it. */
import { afterAll, expect, test } from "vitest";
import { ClaimCheck } from "../mutation/claims.ts";
import { DENIALS } from "./powers.ts";

const check = new ClaimCheck(DENIALS);
afterAll(() => check.close());

test.each(DENIALS)("a test fails when one party can do this: $name", async (claim) => {
  expect(await check.problemOf(claim)).toBeUndefined();
});
