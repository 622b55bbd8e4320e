/**
 * Module hooks that load a TypeScript application on every version of Node. Some versions cannot strip types, and those
 * that can refuse enums and parameter properties. The application always loads as an ES module, because as CommonJS it
 * would get a second copy of `@narses/core`. `import-module.ts` registers the hooks. Node loads the dependencies itself.
 */
import { readFileSync } from "node:fs";
import type {
  LoadFnOutput,
  LoadHook,
  LoadHookContext,
  ResolveFnOutput,
  ResolveHook,
  ResolveHookContext,
} from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";
import { transform, transformSync, type TransformOptions } from "esbuild";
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

function compilation(url: string): [source: string, options: TransformOptions] {
  const sourcefile = fileURLToPath(url);
  const loader = url.endsWith("x") ? "tsx" : "ts";
  return [
    readFileSync(sourcefile, "utf8"),
    { loader, format: "esm", target: "node20", sourcefile, sourcemap: "inline" },
  ];
}

export const resolve: ResolveHook = async (specifier, context, next) => {
  let firstError: unknown;
  for (const candidate of candidates(specifier, context)) {
    try {
      return ownModule(candidate) ?? (await next(candidate, context));
    } catch (error) {
      firstError ??= error;
    }
  }
  throw firstError;
};

export const load: LoadHook = async (url, context, next) => {
  if (!isTypeScript(url)) return next(url, context);
  return { format: "module", source: (await transform(...compilation(url))).code, shortCircuit: true };
};

type Hook<Context, Output> = (
  name: string,
  context: Context,
  next: (name: string, context: Context) => Output,
) => Output;

interface SynchronousHooks {
  readonly resolve: Hook<ResolveHookContext, ResolveFnOutput>;
  readonly load: Hook<LoadHookContext, LoadFnOutput>;
}

/** The same hooks for `module.registerHooks`. */
export const synchronousHooks: SynchronousHooks = {
  resolve(specifier, context, next) {
    let firstError: unknown;
    for (const candidate of candidates(specifier, context)) {
      try {
        return ownModule(candidate) ?? next(candidate, context);
      } catch (error) {
        firstError ??= error;
      }
    }
    throw firstError;
  },
  load(url, context, next) {
    if (!isTypeScript(url)) return next(url, context);
    return { format: "module", source: transformSync(...compilation(url)).code, shortCircuit: true };
  },
};
