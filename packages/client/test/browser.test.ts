/** Checks that the client's sources use no Node module and no Node global, so that they load in a browser. */
import { readFileSync, readdirSync } from "node:fs";
import { describe, expect, it } from "vitest";

const directory = new URL("../../", import.meta.url);
const files = ["client/src/", "membership/src/"]
  .flatMap((home) =>
    readdirSync(new URL(home, directory), { recursive: true, encoding: "utf8" }).map((file) => home + file),
  )
  .filter((file) => file.endsWith(".ts"));
/** Returns a file's source without comments, because comments may mention Node's globals. */
const source = (file: string): string =>
  readFileSync(new URL(file, directory), "utf8").replaceAll(/\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm, "");

describe.each(files)("%s", (file) => {
  it("imports only core, crypto, wire, membership and its neighbours", () => {
    const imports = [...source(file).matchAll(/(?<!")\b(?:from|import)\s*\(?\s*"([^"]+)"/g)].map(
      ([, specifier]) => specifier ?? "",
    );
    for (const specifier of imports)
      expect(specifier).toMatch(/^(@narses\/(core|crypto|wire|membership)|\.{1,2}\/[a-z-]+(\/[a-z-]+)?\.ts)$/);
  });

  it("uses no global that browsers lack", () => {
    expect(source(file)).not.toMatch(
      /\bBuffer\b|\bprocess\.|\brequire\(|\b__dirname\b|\b__filename\b|(?<!Reflect\.get\(globalThis, ")\bsetImmediate\b|\bglobal\./,
    );
  });
});

it("finds the sources", () => {
  expect(files).toContain("client/src/connect.ts");
  expect(files.length).toBeGreaterThan(15);
});
