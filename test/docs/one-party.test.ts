/** Checks that each "cannot" in the manual's table of powers has a mutant. `one-party.long.test.ts` tries them. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { sourcesWithMutants } from "../mutation/claims.ts";
import { DENIALS } from "./powers.ts";

test("every denial in the table of powers has a mutant that fits the sources", () => {
  const page = readFileSync(new URL("../../apps/docs/concepts/one-party.md", import.meta.url), "utf8");
  const denials = [...page.matchAll(/\| ([^|]+)\. \|$/gm)].flatMap(([, cell = ""]) => cell.split(". "));
  expect(DENIALS.map(({ name }) => name)).toEqual(denials);
  expect(() => sourcesWithMutants(DENIALS)).not.toThrow();
});
