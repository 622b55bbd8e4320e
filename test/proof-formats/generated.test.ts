/** Compares the shipped vectors with those of the generator. `VECTORS_REWRITE=1` writes them. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { generateVectors } from "./generator/all.ts";
import { VECTORS_FILE, vectorsText } from "./vectors-file.ts";

test("the shipped vectors are those of the generator", () => {
  const text = vectorsText(generateVectors());
  if (process.env["VECTORS_REWRITE"] === "1") writeFileSync(VECTORS_FILE, text);
  expect(readFileSync(VECTORS_FILE, "utf8").split("\n")).toEqual(text.split("\n"));
});
