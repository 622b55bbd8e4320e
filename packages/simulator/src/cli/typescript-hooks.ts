/**
 * Module hooks that load a TypeScript application on every version of Node. Some versions cannot strip types, and those
 * that can refuse enums and parameter properties. The application always loads as an ES module, because as CommonJS it
 * would get a second copy of `@narses/core`. `app-module.ts` registers the hooks with `module.register`. Node loads the
 * dependencies itself.
 */
import { readFile } from "node:fs/promises";
import type { LoadHook, ResolveHook } from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";
import { transform } from "esbuild";
import { aliasedPaths } from "./tsconfig.ts";

/** Returns whether a URL names one of the application's own TypeScript files. */
const isTypeScript = (url: string): boolean =>
  url.startsWith("file:") && /\.m?tsx?$/.test(url) && !url.includes("/node_modules/");

/** Returns other names to try, because TypeScript code may import `./ledger.ts` as `./ledger` or `./ledger.js`. */
const otherNames = (specifier: string): readonly string[] => [
  specifier.replace(/\.(m?)js$/, ".$1ts"),
  `${specifier}.ts`,
  `${specifier}/index.ts`,
];

/**
 * Defined in the bundled build. It maps an application's imports of Narses to the running copy, wherever the
 * application is located.
 */
declare const NARSES_MODULES: Readonly<Record<string, string>> | undefined;
const modules = typeof NARSES_MODULES === "undefined" ? {} : NARSES_MODULES;

export const resolve: ResolveHook = async (specifier, context, next) => {
  const own = modules[specifier];
  if (own !== undefined)
    return { url: new URL(own, new URL("./typescript-hooks.js", import.meta.url)).href, shortCircuit: true };
  try {
    return await next(specifier, context);
  } catch (error) {
    if (context.parentURL === undefined || !isTypeScript(context.parentURL)) throw error;
    const meant = specifier.startsWith(".")
      ? [specifier]
      : aliasedPaths(specifier, fileURLToPath(context.parentURL)).map((path) => pathToFileURL(path).href);
    for (const other of meant.flatMap(otherNames)) {
      try {
        return await next(other, context);
      } catch {
        // Ignore this error. The original one names the import as the user wrote it.
      }
    }
    throw error;
  }
};

export const load: LoadHook = async (url, context, next) => {
  if (!isTypeScript(url)) return next(url, context);
  const sourcefile = fileURLToPath(url);
  const loader = url.endsWith("x") ? "tsx" : "ts";
  const { code } = await transform(await readFile(sourcefile, "utf8"), {
    loader,
    format: "esm",
    target: "node20",
    sourcefile,
    sourcemap: "inline",
  });
  return { format: "module", source: code, shortCircuit: true };
};
