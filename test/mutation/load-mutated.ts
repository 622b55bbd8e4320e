/** Loads our sources into the test's own process, with some of their text replaced: a mutant. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { anchorOf } from "../kill/anchor.ts";

export interface Edit {
  /** The path from `packages/`. */
  readonly file: string;
  /** The file must hold this text exactly once. White space does not matter. */
  readonly find: string;
  readonly replace: string;
}

type Exports = Record<string, unknown>;

export const PACKAGES = fileURLToPath(new URL("../../packages/", import.meta.url));

const compile = (text: string): string =>
  ts.transpileModule(text, { compilerOptions: { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022 } })
    .outputText;

const compiled = new Map<string, string>();
function compileUnchanged(path: string): string {
  const text = compiled.get(path) ?? compile(readFileSync(path, "utf8"));
  compiled.set(path, text);
  return text;
}

/**
 * Returns a function that loads a file, given by its path from `packages/`, with the edits applied.
 * `real` holds the modules that are used as they are. Every other package of ours is loaded from its sources.
 * @throws RangeError when the sources have changed so that an edit no longer fits.
 */
export function mutatedSources(
  edits: readonly Edit[],
  real: Readonly<Record<string, unknown>>,
): (file: string) => Exports {
  const changed = new Map<string, string>();
  for (const { file, find, replace } of edits) {
    const path = join(PACKAGES, file);
    const text = changed.get(path) ?? readFileSync(path, "utf8");
    const anchor = anchorOf(find);
    if (text.match(anchor)?.length !== 1) throw new RangeError(`${file} does not have this text exactly once: ${find}`);
    changed.set(
      path,
      text.replace(anchor, () => replace),
    );
  }

  const loaded = new Map<string, Exports>();
  function load(path: string): Exports {
    const known = loaded.get(path);
    if (known !== undefined) return known;
    const exports = {};
    loaded.set(path, exports);
    const require = (target: string): unknown => {
      if (target.startsWith(".")) return load(join(dirname(path), target));
      if (target.startsWith("node:")) return createRequire(import.meta.url)(target);
      const [, home = "", entry = "index"] = target.split("/");
      return real[target] ?? load(join(PACKAGES, home, "src", `${entry}.ts`));
    };
    const text = changed.get(path);
    new Function("exports", "require", text === undefined ? compileUnchanged(path) : compile(text))(exports, require);
    return exports;
  }
  return (file) => load(join(PACKAGES, file));
}
