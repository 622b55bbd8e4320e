/**
 * Rewrites imports so that they lead to the module that defines a name, and not to the entry of its package. A command
 * that only reads a cluster file then loads no libp2p. The bundler cannot do this alone, because it keeps together
 * everything that the different programs use of one entry. The asynchronous functions of the main entry load their
 * modules only when they are called.
 */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";

const OWN = /^(?:@narses\/|narses$|narses\/)/;
const NAMED = /^export \{([^{}]*)\} from "([^"]+)";/gm;
const STAR = /^export \* from "([^"]+)";/gm;
const IMPORT = /\bimport \{([^{}]*)\} from "(@narses\/[^"]+|narses(?:\/\w+)*)"/g;
/** Marks the end of a file's imports. Text that looks like an import after it belongs to a template or a comment. */
const FIRST_DECLARATION = /^(?:export )?(?:const|let|function|async|class) /m;
const LATER = /\bconst \{([\w\s,:]+)\} =\s+await import\("(@narses\/[^"]+|narses(?:\/\w+)*)"\)/g;
/** The entry `narses`. Most programs that import it call few of its functions, and some only define an application. */
const MAIN_ENTRY = /[\\/]packages[\\/]narses[\\/]src[\\/](?:index|vocabulary)\.ts$/;

const listed = (names) =>
  names
    .split(",")
    .map((name) => name.trim())
    .filter((name) => name !== "" && !name.startsWith("type "));

const lineBreaksOf = (text) => "\n".repeat(text.split("\n").length - 1);

/**
 * Returns the text of a function that loads `module` when it is first called. Only an asynchronous function can wait for
 * that, so the result is undefined for any other export.
 */
function loadedOnCall(name, module) {
  const declaration = new RegExp(`^export (?:async function(\\*?) ${name}\\b|const ${name} = async\\b)`, "m");
  const found = declaration.exec(readFileSync(module, "utf8"));
  if (found === null) return undefined;
  const call = `(await import(${JSON.stringify(module)})).${name}(...args)`;
  return found[1] === "*"
    ? `export async function* ${name}(...args) { return yield* ${call}; }`
    : `export async function ${name}(...args) { return ${call}; }`;
}

export class DirectImports {
  #root;
  /** For each source file that was read: the file from which it re-exports each name. */
  #reexports = new Map();

  constructor(root) {
    this.#root = root;
  }

  /** Returns the source `text` of the file `path` with direct imports. Every line keeps its number. */
  rewrite(text, path) {
    const importsEnd = FIRST_DECLARATION.exec(text)?.index ?? text.length;
    return text
      .replace(IMPORT, (found, names, entry, offset) => {
        if (offset > importsEnd) return found;
        const imports = this.#byModule(entry, names).map(
          ([module, own]) => `import { ${own.join(", ")} } from ${JSON.stringify(module)}`,
        );
        return imports.join("; ") + lineBreaksOf(found);
      })
      .replace(LATER, (found, names, entry) => {
        const imports = this.#byModule(entry, names).map(
          ([module, own]) => `const { ${own.join(", ")} } = await import(${JSON.stringify(module)})`,
        );
        return imports.join("; ") + lineBreaksOf(found);
      })
      .replace(NAMED, (found, names, entry) => {
        if (!MAIN_ENTRY.test(path) || !OWN.test(entry)) return found;
        const exports = this.#byModule(entry, names).flatMap(([module, own]) =>
          own.map((name) => loadedOnCall(name, module) ?? `export { ${name} } from ${JSON.stringify(module)};`),
        );
        return exports.join(" ") + lineBreaksOf(found);
      });
  }

  /** Returns pairs of a module and those of the listed `names` of `entry` that it defines. */
  #byModule(entry, names) {
    const source = this.#sourceOf(entry);
    return [...Map.groupBy(listed(names), (name) => this.#moduleOf(source, name.split(/[ :]/)[0]))];
  }

  /** Follows the re-exports of `name` from the file `source`, and returns the last file. */
  #moduleOf(source, name) {
    const from = this.#reexportsOf(source).get(name);
    return from === undefined ? source : this.#moduleOf(from, name);
  }

  /** Returns the source file of an entry, such as "@narses/mirror/core" or "narses/cli". */
  #sourceOf(entry) {
    const [directory, ...rest] = entry.replace(/^@narses\//, "").split("/");
    const home = join(this.#root, "packages", directory);
    const { exports } = JSON.parse(readFileSync(join(home, "package.json"), "utf8"));
    return join(home, exports[[".", ...rest].join("/")]["@narses/source"]);
  }

  #reexportsOf(source) {
    const known = this.#reexports.get(source);
    if (known !== undefined) return known;
    const text = readFileSync(source, "utf8");
    const isOwn = (from) => from.startsWith(".") || OWN.test(from);
    const fileOf = (from) => (from.startsWith(".") ? join(dirname(source), from) : this.#sourceOf(from));
    const files = new Map();
    for (const [, from] of text.matchAll(STAR)) {
      if (!isOwn(from)) continue;
      for (const [name, file] of this.#reexportsOf(fileOf(from))) files.set(name, file);
    }
    for (const [, names, from] of text.matchAll(NAMED)) {
      if (!isOwn(from)) continue;
      // A name that is exported under another name stays with this file.
      for (const name of listed(names).filter((each) => !each.includes(" "))) files.set(name, fileOf(from));
    }
    this.#reexports.set(source, files);
    return files;
  }
}
