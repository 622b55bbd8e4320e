/**
 * Bundles each measured program into one file, from the packages' sources, as a daemon would be shipped. Without
 * bundling, Node spends half of a replica's start-up time finding and reading some 770 modules, which then stay in
 * memory.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build, type BuildOptions, type Plugin } from "esbuild";
import { ROOT } from "./variant.ts";

const HERE = fileURLToPath(new URL("./", import.meta.url));
const OUT = fileURLToPath(new URL("../../dist/bundle", import.meta.url));

/** Lets bundled code find its native modules relative to its original location. */
const inPlace = (checkout: string): Plugin => ({
  name: "in-place",
  setup(bundler) {
    const storage = createRequire(join(checkout, "packages/storage/package.json"));
    bundler.onResolve({ filter: /^classic-level$/ }, () => ({ path: storage.resolve("classic-level") }));
    bundler.onLoad({ filter: /[\\/]classic-level[\\/]binding\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8").replaceAll("__dirname", JSON.stringify(dirname(path))),
      loader: "js",
    }));
    bundler.onLoad({ filter: /[\\/]packages[\\/][^\\/]+[\\/]src[\\/].{1,99}\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8").replaceAll("import.meta.url", JSON.stringify(pathToFileURL(path).href)),
      loader: "ts",
    }));
  },
});

/** Makes the files of this benchmark import the packages of a checkout, whose own benchmark may depend on fewer. */
const packagesOf = (checkout: string): Plugin => ({
  name: "packages-of",
  setup(bundler) {
    bundler.onResolve({ filter: /^(@narses\/|zod$)/ }, ({ path, importer, kind }) => {
      if (!importer.startsWith(join(ROOT, "bench"))) return undefined;
      const dependent = /^(@narses\/execution|zod)$/.test(path) ? "packages/runtime" : "bench";
      return bundler.resolve(path, { kind, resolveDir: join(checkout, dependent) });
    });
  },
});

const FOR_NODE = {
  conditions: ["@narses/source"],
  bundle: true,
  format: "esm",
  platform: "node",
  target: "node26",
  legalComments: "none",
  logLevel: "silent",
  banner: {
    js: 'import { createRequire as requireFrom } from "node:module"; const require = requireFrom(import.meta.url);',
  },
} satisfies BuildOptions;

/** Bundles one program of this benchmark with the packages of a checkout. */
export async function bundleWith(checkout: string, entry: URL, outfile: string): Promise<void> {
  const plugins = [inPlace(checkout), packagesOf(checkout)];
  await build({ ...FOR_NODE, entryPoints: [fileURLToPath(entry)], outfile, plugins });
}

/**
 * Bundles the named programs of this directory.
 * @throws the bundler's errors.
 */
export async function bundle(names: readonly string[]): Promise<void> {
  for (const name of names) {
    await build({
      ...FOR_NODE,
      entryPoints: [`${HERE}${name}.ts`],
      outdir: OUT,
      outExtension: { ".js": ".mjs" },
      plugins: [inPlace(ROOT)],
      // Names are kept for profiles and stack traces. Minifying the rest makes loading a third faster. Dynamic imports
      // stay in separate files.
      minifyWhitespace: true,
      minifySyntax: true,
      splitting: true,
    });
  }
}
