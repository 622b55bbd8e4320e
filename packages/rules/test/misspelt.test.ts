import { expect, test } from "vitest";
import { misspeltMembers } from "../src/module/misspelt.ts";

test("a member that resembles a missing known member gets a warning, and other members do not", () => {
  const named = misspeltMembers({
    apply: 1,
    operations: 1,
    verison: 2,
    oldestversion: 1,
    question: 1,
    questions: 1,
    limit: 1,
    open: 1,
  });
  expect(named.map((text) => text.match(/"\w+"/g)?.join())).toEqual([
    '"operations","operation"',
    '"verison","version"',
    '"oldestversion","oldestVersion"',
  ]);
});
