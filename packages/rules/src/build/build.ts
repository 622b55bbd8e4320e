/** Builds the rules file of an application's version, and never changes an existing one by accident. */
import { existsSync, mkdirSync, readFileSync, realpathSync, renameSync, statSync, writeFileSync } from "node:fs";
import { SourceMap, type SourceMapPayload } from "node:module";
import { dirname, join, relative, resolve, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { CommandError, EXIT, rulesFileName, toHex, versionOf, type Application } from "@narses/core";
import { sha256 } from "@narses/crypto";
import { isolated, noteWhileLoading, UNKNOWN } from "@narses/execution";
import { evaluatorOf } from "../evaluate.ts";
import { withFixedMath, withMathOfNode } from "./arithmetic.ts";
import { refusal } from "../refusal.ts";
import { bundleRules, type Bundle } from "./bundle.ts";
import { withNeededRelease } from "./needed-release.ts";
import { renamingWarnings } from "./renamed.ts";
import { syncNames } from "./sync-names.ts";

export interface BuiltRules {
  readonly file: string;
  readonly version: number;
  /** SHA-256 of the file, in hex. */
  readonly hash: string;
  /** False if the folder had this very file already. */
  readonly isNew: boolean;
  /** The packages that are inside, with their versions. */
  readonly packages: readonly string[];
  readonly warnings: readonly string[];
}

/** Git must not convert line endings, because that would change the hash. */
const ATTRIBUTES = "* -text\n";

/**
 * Loads the bundle under the determinism guard. A finding in a dependency is only a warning, because the user cannot
 * change that code, and libraries often read a clock without any effect.
 */
function tryLoading(entry: string, { text, map, sources }: Bundle): { app: Application; warnings: readonly string[] } {
  const positions = new SourceMap(map as SourceMapPayload);
  const evaluate = evaluatorOf(withNeededRelease(withFixedMath(text)), entry);
  const { value: app, findings } = noteWhileLoading(() => isolated(evaluate).value);
  const placed = findings.flatMap(({ api, why, caller }) => {
    if (caller.file !== pathToFileURL(entry).href) return [];
    const origin = positions.findEntry(caller.line - 1, caller.column - 1);
    const { originalSource = "", originalLine = 0 } = origin as { originalSource?: string; originalLine?: number };
    const text = `${originalSource}:${originalLine + 1} uses ${api} while it loads: ${why}`;
    const isOwn = sources.get(originalSource)?.dependency === undefined;
    // Most libraries look for newer built-ins while they load, and have their own code for a Node without them.
    if (why === UNKNOWN && !isOwn) return [];
    return [{ text, isRefused: isOwn && why !== UNKNOWN }];
  });
  const own = placed.filter(({ isRefused }) => isRefused).map(({ text }) => text);
  if (own.length > 0) throw refusal([`${entry} would not give the same rules on every machine:`, ...own].join("\n  "));
  const advice = "This is harmless unless a result or a stored value depends on it";
  return { app, warnings: placed.map(({ text }) => `${text}. ${advice}`) };
}

function writeWhole(path: string, text: string): void {
  writeFileSync(`${path}.new`, text, { flush: true });
  renameSync(`${path}.new`, path);
}

/**
 * Builds the module at `source` into the folder. With `replace`, it overwrites a different file of the same version.
 * @throws CommandError APP_INVALID or FILE_EXISTS. Nothing is written in that case.
 */
export async function buildRules(
  source: string,
  folder: string,
  { replace = false }: { readonly replace?: boolean } = {},
): Promise<BuiltRules> {
  if (statSync(source, { throwIfNoEntry: false })?.isFile() !== true)
    throw refusal(`there is no file ${source}; name the module that exports your application as \`app\``);
  const bundle = await bundleRules(realpathSync(source));
  const { app, warnings } = tryLoading(source, bundle);
  const version = versionOf(app);
  if (!Number.isSafeInteger(version) || version < 1 || version > 0xffff_ffff)
    throw refusal(`the version in ${source} must be an integer of at least 1, got ${String(version)}`);
  const name = rulesFileName(version);
  const file = join(folder, name);
  const ending = `//# sourceMappingURL=${name}.map\n`;
  const found = existsSync(file) ? readFileSync(file, "utf8") : undefined;
  const unmarked = withFixedMath(bundle.text) + ending;
  // A cluster may have approved the file that release 0.5 or 0.6 has made of this very source.
  const isOfOlderRelease = found === withMathOfNode(bundle.text) + ending || found === unmarked;
  const text = isOfOlderRelease ? found : withNeededRelease(unmarked);
  const isNew = found !== text;
  if (isNew && found !== undefined && !replace) {
    const problem =
      `${file} differs from what ${source} and its packages give now. If a cluster has run that file, keep it, and ` +
      `set \`version: ${version + 1}\`. If no cluster has, run: narses build --replace`;
    throw new CommandError("FILE_EXISTS", EXIT.setup, problem, { file });
  }
  if (isNew) {
    const firstMade = mkdirSync(resolve(folder), { recursive: true });
    if (!existsSync(join(folder, ".gitattributes"))) writeWhole(join(folder, ".gitattributes"), ATTRIBUTES);
    const sourceRoot = `${relative(folder, dirname(source)).split(sep).join("/") || "."}/`;
    writeWhole(`${file}.map`, JSON.stringify({ ...bundle.map, sourceRoot }));
    writeWhole(file, text);
    syncNames(resolve(folder), firstMade);
  }
  const packages = [...new Set([...bundle.sources.values()].flatMap(({ dependency }) => dependency ?? []))].sort();
  const hash = toHex(sha256(Buffer.from(text)));
  return { file, version, hash, isNew, packages, warnings: [...warnings, ...renamingWarnings(bundle)] };
}
