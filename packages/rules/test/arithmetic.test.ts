/** The `Math` that new rules files carry. After an update of stdlib, run this file with `--update`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { toHex } from "@narses/core";
import { sha256 } from "@narses/crypto";
import { guardDeterminism } from "@narses/execution";
import { build } from "esbuild";
import { expect, test } from "vitest";
import { context, project, returning } from "./project.ts";

const NAMES =
  "acos acosh asin asinh atan atan2 atanh cbrt cos cosh exp expm1 hypot log log10 log1p log2 pow sin sinh tan tanh".split(
    " ",
  );
const CALLING = { "app.ts": returning('op[0] === "**" ? op[1] ** op[2] : Math[op[0]](...op.slice(1))') };

test("the folder `math` holds what the packages of stdlib give, with their licences", async () => {
  const home = join(import.meta.dirname, "..");
  const lines = NAMES.map(
    (name) => `export { default as ${name} } from "@stdlib/math-base-special-${name === "log" ? "ln" : name}";`,
  );
  const { outputFiles, metafile } = await build({
    stdin: { contents: lines.join("\n"), resolveDir: home },
    absWorkingDir: home,
    banner: { js: "// stdlib: Copyright The Stdlib Authors and others, Apache-2.0. See math/LICENSES.txt in Narses." },
    globalName: "stdlib",
    legalComments: "none",
    bundle: true,
    minify: true,
    metafile: true,
    write: false,
  });
  await expect(outputFiles[0]?.text).toMatchFileSnapshot("../math/stdlib.txt");
  const folders = Object.keys(metafile.inputs).flatMap((path) => /.*node_modules\/@stdlib\/[^/]+/.exec(path) ?? []);
  const texts = folders.flatMap((folder) =>
    ["NOTICE", "LICENSE"].map((name) => readFileSync(join(home, folder, name), "utf8")),
  );
  const parts = texts.flatMap((text) => text.split(/^(?=DEPENDENCIES|\* .* <http)/m)).map((part) => part.trim());
  await expect(`${[...new Set(parts)].join("\n\n")}\n`).toMatchFileSnapshot("../math/LICENSES.txt");
});

test("each function has the special values of the language, and is otherwise close to that of Node", async () => {
  const app = await project(CALLING).load();
  const sizes = [0, 5e-324, 1e-300, 0.5, 1, 2, 3, 10, 27, 1_000, 2 ** 53, 1e22, 1e308, Infinity];
  const values = [...sizes, ...sizes.map((size) => -size), Number.NaN, "2", null, undefined];
  const lists = [[], [3, 4, 12], ...values.flatMap((a) => values.map((b) => [a, b]))];
  const wrong = [...NAMES, "**"].flatMap((name) =>
    lists.flatMap((args) => {
      const own = app.apply([name, ...args], context) as number;
      const native = Reflect.apply(Reflect.get(Math, name === "**" ? "pow" : name), Math, args) as number;
      return Object.is(own, native) || Math.abs(own / native - 1) < 1e-15 ? [] : [[name, ...args, own, native]];
    }),
  );
  expect(wrong).toEqual([]);
});

test("the results are the recorded ones on every machine, and the guard allows each function", async () => {
  const app = await project(CALLING).load();
  const results = [...NAMES, "**"].flatMap((name) => {
    expect(guardDeterminism(app).apply([name, 0.3, 7.1], context)).toBe(app.apply([name, 0.3, 7.1], context));
    return Array.from({ length: 2_000 }, (_, i) => app.apply([name, (i - 500) / 499, i / 7], context));
  });
  expect(toHex(sha256(Buffer.from(results.join())))).toMatchInlineSnapshot(
    `"1f29f0d17488125c2075fb19f16c2e3b37403ba5a8f67a43d08265650b5fa08c"`,
  );
});

test("the same source gives the same file in every later release", async () => {
  expect((await project(CALLING).build()).hash).toMatchInlineSnapshot(
    `"09529ee91e3425e8f0aaf3885455bbe0c9d5fe07a7b1140a9f6924d2d413fd77"`,
  );
});

test("a build keeps the file that release 0.7 has made of the same source", async () => {
  const { build, loadOld } = project(CALLING);
  await loadOld();
  const { hash, isNew, warnings } = await build();
  expect([isNew, warnings]).toEqual([false, [expect.stringContaining("comes from an older release")]]);
  expect(hash).toMatchInlineSnapshot(`"73a16cd056c6078ca9ca9d835bfd5f611a93ee392fe90a623df6c3e64c1474e9"`);
});
