/** Checks that each "cannot" of the manual's page on one party has a mutant. `one-party.long.test.ts` tries them. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { sourcesWithMutants } from "../mutation/claims.ts";
import { DENIALS } from "./powers.ts";

test("every denial on the page about one party has a mutant that fits the sources", () => {
  const page = readFileSync(new URL("../../apps/docs/concepts/one-party.md", import.meta.url), "utf8");
  const lists = [...page.matchAll(/^It cannot:\n\n((?:.+\n)+)/gm)].map(([, list = ""]) => list.trimEnd());
  const denials = lists.flatMap((list) => list.split("\n")).map((item) => item.replace(/^- (.*)\.$/, "$1"));
  expect(DENIALS.map(({ name }) => name)).toEqual(denials);
  expect(() => sourcesWithMutants(DENIALS)).not.toThrow();
});
