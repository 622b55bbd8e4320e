/**
 * Finds the classes and functions to which the bundler has given another name. It numbers equal names of different
 * modules, so an added import can change a `name` that is part of a key. Keeping the names would change every hash.
 */
import { SourceMap, type SourceMapPayload, type SourceMapping } from "node:module";
import type { Bundle } from "./bundle.ts";

interface Renamed {
  readonly kind: "class" | "function";
  /** The name in the source, and the value of `name` in the bundle. */
  readonly before: string;
  readonly after: string;
  /** The variable through which the bundle refers to it. */
  readonly variable: string;
  readonly source: string;
  readonly line: number;
}

/** The bundler begins a line with each declaration. A later variable of a list follows the brace of the one before it. */
const ASSIGNED = String.raw`(?:var|let|const|\},) (?<variable>[\w$]+) = `;
const KEYWORD = String.raw`(?<keyword>class|function)\b\*?(?: (?!extends )(?<own>[\w$]+))?`;
const ARROW = String.raw`(?:\([^()]*\)|[\w$]+) =>`;
const DECLARATION = new RegExp(`^ *(?:${ASSIGNED})?(?:async )?(?:${KEYWORD}|${ARROW})`);
/** A build names this many, and counts the rest. */
const SHOWN_MAX = 10;

/** The source map records the former name of every identifier that the bundler has changed. */
function renamedIn({ text, map }: Bundle): readonly Renamed[] {
  const positions = new SourceMap(map as SourceMapPayload);
  function entryAt(line: number, column: number): Partial<SourceMapping & { name: string }> {
    const entry: Partial<SourceMapping> = positions.findEntry(line, column);
    return entry.generatedLine === line && entry.generatedColumn === column ? entry : {};
  }
  return text.split("\n").flatMap((row, index): readonly Renamed[] => {
    const match = DECLARATION.exec(row);
    const { variable, keyword, own } = match?.groups ?? {};
    const after = own ?? variable;
    if (match === null || after === undefined) return [];
    const ofVariable = variable === undefined ? {} : entryAt(index, row.indexOf(` ${variable} = `) + 1);
    const entry = own === undefined ? ofVariable : entryAt(index, match[0].length - own.length);
    const { name = after, originalSource: source, originalLine = 0 } = entry;
    // The map does not count the underscore of `var Account = class _Account` as a change.
    const before = name === `_${ofVariable.name ?? variable}` ? name.slice(1) : name;
    if (source === undefined || before === after) return [];
    const kind = keyword === "class" ? "class" : "function";
    return [{ kind, before, after, variable: variable ?? after, source, line: originalLine + 1 }];
  });
}

/** Returns a warning for each changed name that the project's own code may read. */
export function renamingWarnings(bundle: Bundle): readonly string[] {
  const { text, map, sources } = bundle;
  const isOwn = (source: string): boolean => sources.has(source) && sources.get(source)?.dependency === undefined;
  const ownCode = map.sources.map((source, i) => (isOwn(source) ? map.sourcesContent?.[i] : "")).join("\n");
  const readsNames = /\.name\b|\[["']name["']\]/.test(ownCode);
  const uses = (variable: string, ending: string): number =>
    text.match(new RegExp(String.raw`(?<![\w$.])${variable.replaceAll("$", "\\$")}(?![\w$])${ending}`, "g"))?.length ??
    0;

  function mayBeRead({ kind, before, after, variable, source }: Renamed): boolean {
    if (!isOwn(source))
      return ownCode.includes(`${before}.name`) || (kind === "class" && /\bconstructor\.name\b/.test(ownCode));
    // Every class that refers to itself gets an underscore, and most never show their name.
    if (kind === "class") return after !== `_${before}` || readsNames;
    // A function that is only ever called cannot show its name.
    return readsNames && (uses(variable, String.raw`(?!\(| = )`) > 0 || text.includes(`new ${variable}(`));
  }

  const warnings = renamedIn(bundle)
    .filter(mayBeRead)
    .map(
      ({ kind, before, after, source, line }) =>
        `${source}:${line}: the ${kind} ${before} has the name ${after} in the rules file, and may get another in the ` +
        "next version. If a key, a value or a result contains that name, write it as a string instead",
    );
  const rest = warnings.length - SHOWN_MAX;
  return rest > 0 ? [...warnings.slice(0, SHOWN_MAX), `${rest} more classes or functions have another name`] : warnings;
}
