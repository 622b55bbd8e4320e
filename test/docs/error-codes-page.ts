/** Generates the page of error codes from the comments of `ERROR_CODES`. */
import { readFileSync } from "node:fs";
import { failureOf } from "@narses/cli";
import { ERROR_CODES, NarsesError } from "@narses/core";
import { page, table } from "./markdown.ts";

/** Returns the comment of a code, which stands either behind it or on the lines above it. */
export function meaningOf(code: string): string {
  const source = readFileSync(new URL("../../packages/core/src/errors/errors.ts", import.meta.url), "utf8");
  const [, above = "", behind] = new RegExp(`^((?: *//.*\\n)*) *"${code}",(?: // (.*))?$`, "m").exec(source) ?? [];
  return (behind ?? above.replaceAll(/\s*\/\/ /g, " ")).trim();
}

export const errorCodesPage = (): string =>
  page(
    "Error codes",
    "A `NarsesError` has one of these codes. A command that fails with it exits with the given status.\n" +
      "[Errors](../build/errors.md) explains what a program should do, and the [runbooks](../runbooks/index.md) what an\n" +
      "operator should do.",
    table(
      ["code", "exit status", "meaning"],
      ERROR_CODES.map((code) => [`\`${code}\``, String(failureOf(new NarsesError(code, "")).exit), meaningOf(code)]),
    ),
  );
