/** Checks every TypeScript example of every page against the source of the public entries. No example is exempt. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { compile, examplesOf } from "./examples.ts";
import { pages, root } from "./pages.ts";

const examples = pages.flatMap((page) => examplesOf(page, readFileSync(root + page, "utf8")));

/** Each mistake with the compiler's code for it. They also show that the names of the prelude have real types. */
const MISTAKES = [
  ['import { teleport } from "narses";', "TS2305"],
  ['import { toHex } from "@narses/core";', "TS2307"],
  ['await client.submit({ type: "add", amount: "5" });', "TS2322"],
  ['const text: string = (await mirror.query({ type: "total" })).result;', "TS2322"],
  ["context.teleport();", "TS2339"],
  ["signatures[0].length;", "TS2532"],
  ["const same = (value) => value;", "TS7006"],
  ["undeclared();", "TS2304"],
] as const;

test("every example compiles, and a wrong one is reported with its page and line", async () => {
  const wrong = examplesOf("wrong.md", MISTAKES.map(([code]) => `\`\`\`ts\n${code}\n\`\`\`\n`).join(""));
  const errors = await compile([...examples, ...wrong]);
  expect(errors.filter((error) => !error.startsWith("wrong.md"))).toEqual([]);
  expect(new Set(errors.map((error) => /^\S+ error TS\d+/.exec(error)?.[0]))).toEqual(
    new Set(MISTAKES.map(([, code], index) => `wrong.md:${3 * index + 2}: error ${code}`)),
  );
});

test("no example is overlooked or turns the checks off", () => {
  const fences = pages.flatMap((page) => readFileSync(root + page, "utf8").match(/``` *(?:ts|typescript)/gi) ?? []);
  expect(examples).toHaveLength(fences.length);
  expect(examples.map(({ page }) => page)).toContain("README.md");
  const unchecked = examples.filter(({ code }) => /@ts-|(?:[:<,|]|\bas) ?any\b(?! \w)|\bas never\b/.test(code));
  expect(unchecked.map(({ page, line }) => `${page}:${line}`)).toEqual([]);
});
