/**
 * Module hooks that load a TypeScript application. Node itself refuses enums, parameter properties and imports without
 * an extension. The application always loads as an ES module, because as CommonJS it would get a second copy of
 * `@narses/core`. `import-module.ts` registers the hooks. Node loads the dependencies itself.
 */
import { readFileSync } from "node:fs";
import type { LoadHookSync, ResolveFnOutput, ResolveHookContext, ResolveHookSync } from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";
import { transformSync } from "esbuild";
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

function ownModule(specifier: string): ResolveFnOutput | undefined {
  const own = modules[specifier];
  if (own === undefined) return undefined;
  return { url: new URL(own, new URL("./typescript-hooks.js", import.meta.url)).href, shortCircuit: true };
}

/** Yields the import as the user wrote it, and then what TypeScript could mean by it. */
function* candidates(specifier: string, { parentURL }: ResolveHookContext): Generator<string> {
  yield specifier;
  if (parentURL === undefined || !isTypeScript(parentURL)) return;
  const meant = specifier.startsWith(".")
    ? [specifier]
    : aliasedPaths(specifier, fileURLToPath(parentURL)).map((path) => pathToFileURL(path).href);
  yield* meant.flatMap(otherNames);
}

export const resolve: ResolveHookSync = (specifier, context, next) => {
  let firstError: unknown;
  for (const candidate of candidates(specifier, context)) {
    try {
      return ownModule(candidate) ?? next(candidate, context);
    } catch (error) {
      firstError ??= error;
    }
  }
  throw firstError;
};

export const load: LoadHookSync = (url, context, next) => {
  if (!isTypeScript(url)) return next(url, context);
  const sourcefile = fileURLToPath(url);
  const { code } = transformSync(readFileSync(sourcefile, "utf8"), {
    loader: url.endsWith("x") ? "tsx" : "ts",
    format: "esm",
    target: "node26",
    sourcefile,
    sourcemap: "inline",
  });
  return { format: "module", source: code, shortCircuit: true };
};
