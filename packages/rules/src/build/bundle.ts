/**
 * Bundles an application with fixed settings. Every file is loaded under a name of our own, so the bundler finds
 * imports as the project does, but sees neither the project's compiler settings nor its place on the disk.
 */
import { readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { basename, dirname, extname, join } from "node:path";
import { refusal } from "../refusal.ts";
import type { BuildFailure, Loader, Message, OnLoadResult, OnResolveArgs, OnResolveResult, PluginBuild } from "esbuild";
import { FROM_NARSES, FROM_NODE } from "../provided.ts";
import { REGISTER, REGISTER_FOLDER, sourceAt, type Source } from "./names.ts";
import { patchZod } from "./patches.ts";

export interface Bundle {
  /** The output of the bundler. `arithmetic.ts` completes it. */
  readonly text: string;
  /** The source map. Its `sources` are the names of `sources`. */
  readonly map: { readonly sources: readonly string[]; readonly sourcesContent?: readonly (string | null)[] };
  readonly sources: ReadonlyMap<string, Source>;
}

const NAMESPACE = "rules";
const PROBLEMS_SHOWN_MAX = 5;
const LOADERS: Readonly<Record<string, Loader>> = {
  ".js": "js",
  ".mjs": "js",
  ".cjs": "js",
  ".ts": "ts",
  ".mts": "ts",
  ".cts": "ts",
  ".tsx": "tsx",
  ".json": "json",
};
/** Only the names that the application uses stay in the file, so a longer list changes no hash. */
const NARSES = Object.keys(FROM_NARSES)
  .map((name) => `export const ${name} = /* @__PURE__ */ (() => require("narses").${name})();`)
  .join("\n");

const refused = (text: string): OnResolveResult => ({ errors: [{ text }] });

/** Returns the result for a module that is not bundled, or undefined for any other. */
function resolveProvided({ path, importer, resolveDir }: OnResolveArgs): OnResolveResult | undefined {
  if (importer === "narses") return { path, external: true };
  if (["narses", "narses/client", "narses/protocol"].includes(path)) return { path: "narses", namespace: NAMESPACE };
  if (resolveDir === REGISTER_FOLDER && path.startsWith("@narses/")) return { path: "narses", namespace: NAMESPACE };
  if (path === REGISTER) return undefined;
  if (/^@?narses\//.test(path)) return refused(`rules cannot import ${path}; move that import to another module`);
  if (!isBuiltin(path)) return undefined;
  const name = path.replace(/^node:/, "");
  if (FROM_NODE.includes(name)) return { path: `node:${name}`, external: true };
  return refused(
    `rules cannot import node:${name}, because each machine would give other answers. Let a client do that work`,
  );
}

/** The entry leaves out what only tests and the simulator use, so that a change to those needs no new version. */
const ENTRY = "entry";
const ENTRY_TEXT = 'import * as source from "narses:source"; export const app = source.app ?? source.default;';

/** The bundler keeps the comments inside objects, and a corrected comment should need no new version either. */
async function withoutComments(text: string, loader: Loader, sourcefile: string): Promise<string> {
  const { transform } = await import("esbuild");
  return (await transform(text, { loader, sourcefile, minifyWhitespace: true, sourcemap: "inline" })).code;
}

class Sources {
  /** The files by the path that the bundler knows. */
  readonly byPath = new Map<string, Source>();
  readonly #entry: string;
  readonly #keepsLines: boolean;

  /** With `keepsLines`, the project's files stay as they are, so that the bundler's errors name their lines. */
  constructor(entry: string, keepsLines: boolean) {
    this.#entry = entry;
    this.#keepsLines = keepsLines;
  }

  async resolve(build: PluginBuild, args: OnResolveArgs): Promise<OnResolveResult | undefined> {
    if (args.pluginData === this) return undefined;
    if (args.kind === "entry-point") return { path: ENTRY, namespace: NAMESPACE };
    const provided = resolveProvided(args);
    if (provided !== undefined) return provided;
    const { kind } = args;
    const { path, resolveDir } =
      args.importer === ENTRY ? { path: this.#entry, resolveDir: dirname(this.#entry) } : args;
    const target = path === REGISTER ? join(REGISTER_FOLDER, "index.ts") : path;
    const found = await build.resolve(target, { kind, resolveDir, pluginData: this });
    if (found.errors.length > 0) return { errors: found.errors };
    if (!Object.hasOwn(LOADERS, extname(found.path)))
      return refused(`rules cannot import ${path}, because it is a native module, or is neither code nor JSON`);
    const source = sourceAt(found.path, this.#entry);
    // Only the ending tells the bundler that a default import from CommonJS must work as it does in Node.
    const own = source.isInModulePackage && /\.[jt]s$/.test(source.name) ? `${source.name}.mjs` : source.name;
    const known = this.byPath.get(own) ?? source;
    if (known.path !== source.path && !readFileSync(known.path).equals(readFileSync(source.path)))
      return refused(
        `${known.path} and ${source.path} differ, but both are ${source.name}; install the packages again`,
      );
    this.byPath.set(own, known);
    // A checkout and an installed package have different manifests above the register, and must give the same file.
    return { path: own, namespace: NAMESPACE, sideEffects: source.dependency === REGISTER || found.sideEffects };
  }

  setup(build: PluginBuild): void {
    build.onResolve({ filter: /./ }, (args) => this.resolve(build, args));
    build.onLoad({ filter: /./, namespace: NAMESPACE }, ({ path }) => this.#load(path));
  }

  async #load(own: string): Promise<OnLoadResult> {
    const source = this.byPath.get(own);
    if (source === undefined) return { contents: own === ENTRY ? ENTRY_TEXT : NARSES };
    const { path, name, dependency } = source;
    const text = readFileSync(path, "utf8").replaceAll("\r\n", "\n");
    const loader = LOADERS[extname(path)] ?? "js";
    const resolveDir = dirname(path);
    const isLibrary = dependency !== undefined && dependency !== REGISTER;
    if (isLibrary || loader === "json" || this.#keepsLines)
      return { contents: dependency?.startsWith("zod@") === true ? patchZod(text) : text, loader, resolveDir };
    return { contents: await withoutComments(text, loader, basename(name)), loader: "js", resolveDir };
  }

  /** Converts a path in the bundler's output. */
  nameOf(path: string): string {
    const own = path.replace(`${NAMESPACE}:`, "");
    return this.byPath.get(own)?.name ?? own;
  }

  describe({ text, location }: Message): string {
    const missing = /^No matching export in "rules:narses" for import "(.*)"$/.exec(text)?.[1];
    const problem =
      missing === undefined ? text : `rules cannot import ${missing} from narses; move that import to another module`;
    return location === null ? problem : `${this.nameOf(location.file)}:${location.line}: ${problem}`;
  }
}

/** `entry` is a real path. @throws CommandError APP_INVALID, which names each file and line at fault. */
export function bundleRules(entry: string): Promise<Bundle> {
  return bundle(entry, false).catch(async (error: unknown) => {
    await bundle(entry, true); // It fails in the same way, but names the lines.
    throw error;
  });
}

async function bundle(entry: string, keepsLines: boolean): Promise<Bundle> {
  const { build } = await import("esbuild");
  const sources = new Sources(entry, keepsLines);
  const built = await build({
    entryPoints: [ENTRY],
    absWorkingDir: dirname(entry),
    outfile: "rules.cjs", // This only names the outputs. Nothing is written.
    write: false,
    bundle: true,
    format: "cjs",
    platform: "node",
    target: "es2022",
    supported: { "exponent-operator": false },
    define: { "process.env.NODE_ENV": '"production"' },
    logOverride: { "empty-import-meta": "error", "unsupported-dynamic-import": "error" },
    banner: { js: "// `narses build` made this file. The parties approve its hash, so never edit it." },
    sourcemap: "external",
    logLevel: "silent",
    plugins: [{ name: NAMESPACE, setup: (plugin) => sources.setup(plugin) }],
  }).catch((error: Partial<BuildFailure>) => {
    if (error.errors === undefined) throw error;
    const problems = error.errors.slice(0, PROBLEMS_SHOWN_MAX).map((message) => sources.describe(message));
    throw refusal([`${entry} cannot be built:`, ...problems].join("\n  "));
  });
  const output = (ending: string): string => built.outputFiles.find(({ path }) => path.endsWith(ending))?.text ?? "";
  const map = JSON.parse(output(".map")) as Bundle["map"];
  return {
    text: output(".cjs"),
    map: { ...map, sources: map.sources.map((path) => sources.nameOf(path)) },
    sources: new Map([...sources.byPath.values()].map((source) => [source.name, source])),
  };
}
