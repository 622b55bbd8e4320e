/** Keeps the notes on old releases in one page, so that all other pages describe only today's product. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { RELEASES } from "@narses/core";
import { expect, test } from "vitest";
import { pages, root } from "./pages.ts";

const MAY_NAME_OLD_RELEASES = [
  "apps/docs/operate/upgrades.md",
  // It lists each release with its commit.
  "apps/docs/contributing/releases.md",
  // Each figure names the version that was measured.
  "apps/docs/performance/figures.md",
  "apps/docs/performance/long-history.md",
];
const GENERATED = "This page is generated from the source";

const OLD = `(?:${RELEASES.slice(0, -1).join("|").replaceAll(".", "\\.")})(?!\\d)`;
/** A number such as 0.5 can also be a quantity, so only the words around it show that it is a release. */
const MENTION = new RegExp(
  [
    `\\b(?:releases?|versions?|Narses|profile)[\\s=:"\`]+${OLD}`,
    `\\b(?:of|from|since|before|until|up to)\\s+${OLD}(?!%|\\s+(?:to \\d|(?:[mµ]?s|seconds|[KMG]i?B|Mbit)\\b))`,
    `${OLD}\\s+(?:and|or)\\s+(?:earlier|older|later|newer)`,
    `"${OLD}"`,
  ].join("|"),
  "gi",
);

const mentionsIn = (text: string): readonly string[] => text.match(MENTION) ?? [];

test("the search tells a release from a quantity", () => {
  const releases = ["Release\n0.3 ignores it", "a gateway of 0.6 stops", "0.2 or older", 'pass `"0.4"`'];
  const quantities = ["a delay of 0.5 ms", "a share of 0.25", "from 0.1 to 2 seconds", "(0.5 Mbit/s)"];
  expect([...releases, ...quantities].filter((text) => mentionsIn(text).length > 0)).toEqual(releases);
});

test("only the page on upgrades names an old release", () => {
  const manual = pages.filter((page) => page === "README.md" || page.startsWith("apps/docs/"));
  const found = manual
    .filter((page) => !MAY_NAME_OLD_RELEASES.includes(page))
    .flatMap((page) => {
      const text = readFileSync(join(root, page), "utf8");
      return text.includes(GENERATED) ? [] : mentionsIn(text).map((mention) => `${page}: ${mention}`);
    });
  expect(found, "move these notes to apps/docs/operate/upgrades.md").toEqual([]);
});
