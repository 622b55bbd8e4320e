/**
 * Bundles each measured program into one file, from the packages' sources, as a daemon would be shipped. Without
 * bundling, Node spends half of a replica's start-up time finding and reading some 770 modules, which then stay in
 * memory.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build, type Plugin } from "esbuild";

const HERE = fileURLToPath(new URL("./", import.meta.url));
const OUT = fileURLToPath(new URL("../../dist/bundle", import.meta.url));
const STORAGE = new URL("../../../packages/storage/package.json", import.meta.url);

/** Lets bundled code find its native modules relative to its original location. */
const inPlace: Plugin = {
  name: "in-place",
  setup(bundler) {
    bundler.onResolve({ filter: /^classic-level$/ }, () => ({ path: createRequire(STORAGE).resolve("classic-level") }));
    bundler.onLoad({ filter: /[\\/]classic-level[\\/]binding\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8").replaceAll("__dirname", JSON.stringify(dirname(path))),
      loader: "js",
    }));
    bundler.onLoad({ filter: /[\\/]packages[\\/][^\\/]+[\\/]src[\\/].{1,99}\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8").replaceAll("import.meta.url", JSON.stringify(pathToFileURL(path).href)),
      loader: "ts",
    }));
  },
};

/**
 * Bundles the named programs of this directory.
 * @throws the bundler's errors.
 */
export async function bundle(names: readonly string[]): Promise<void> {
  for (const name of names) {
    await build({
      entryPoints: [`${HERE}${name}.ts`],
      outdir: OUT,
      outExtension: { ".js": ".mjs" },
      conditions: ["@narses/source"],
      bundle: true,
      format: "esm",
      platform: "node",
      target: "node20",
      plugins: [inPlace],
      legalComments: "none",
      logLevel: "silent",
      // Names are kept for profiles and stack traces. Minifying the rest makes loading a third faster. Dynamic imports
      // stay in separate files.
      minifyWhitespace: true,
      minifySyntax: true,
      splitting: true,
      banner: {
        js: 'import { createRequire as requireFrom } from "node:module"; const require = requireFrom(import.meta.url);',
      },
    });
  }
}
