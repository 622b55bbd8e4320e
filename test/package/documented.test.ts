/** A program that follows the manual of release 0.7 keeps working, so each name that the manual showed must stay. */
import { expect, test } from "vitest";
import { root } from "../docs/pages.ts";
import documented from "./documented-0.7.json" with { type: "json" };
import { exportedNames } from "./exported-names.ts";

const exported = exportedNames(root);

test.each(Object.entries<readonly string[]>(documented))("%s exports every documented name", (entry, names) => {
  expect(names.filter((name) => exported[entry]?.includes(name) !== true)).toEqual([]);
});
