/** Tests the hooks that load an application from its TypeScript sources. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, test } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { load, resolve } from "../src/module/typescript-hooks.ts";

describe("TypeScript applications", () => {
  const context = {
    conditions: [],
    importAttributes: {},
    importAssertions: {},
    format: undefined,
    parentURL: "file:///app/my-app.ts",
  };

  test("load as ES modules, with enums and parameter properties, whatever their package.json says", async () => {
    const dir = temporaryDirectory();
    writeFileSync(join(dir, "package.json"), '{"type":"commonjs"}');
    const file = join(dir, "my-app.ts");
    writeFileSync(
      file,
      "enum Fee { None }\nclass Rule { constructor(readonly fee: Fee) {} }\nexport const fee: number = new Rule(Fee.None).fee;\n",
    );
    const { format, source } = load(pathToFileURL(file).href, context, () => expect.unreachable("left to Node"));
    expect(format).toBe("module");
    expect(await import(`data:text/javascript,${encodeURIComponent(String(source))}`)).toMatchObject({ fee: 0 });
  });

  test("dependencies and JavaScript are left to Node", () => {
    const left = { format: "module", source: "left to Node" };
    for (const url of ["file:///app/node_modules/x/index.ts", "file:///app/x.js", "node:fs"])
      expect(load(url, context, () => left)).toBe(left);
  });

  test("may import each other without an extension or with a .js extension", () => {
    const here = new Set(["./rules.ts", "./ledger/index.ts"]);
    const next = (specifier: string): { readonly url: string } => {
      if (!here.has(specifier)) throw new TypeError(`no ${specifier}`);
      return { url: specifier };
    };
    for (const [written, meant] of [
      ["./rules.js", "./rules.ts"],
      ["./rules", "./rules.ts"],
      ["./ledger", "./ledger/index.ts"],
      ["./rules.ts", "./rules.ts"],
    ] as const) {
      expect(resolve(written, context, next)).toEqual({ url: meant });
    }
    expect(() => resolve("./nothing.js", context, next)).toThrow("no ./nothing.js");
    expect(() => resolve("./rules.js", { ...context, parentURL: "file:///app/x.js" }, next)).toThrow("no ./rules.js");
  });
});
