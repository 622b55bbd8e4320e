/**
 * Rewrites imports so that they lead to the module that defines a name, and not to the entry of its package. A command
 * that only reads a cluster file then loads no libp2p. The bundler cannot do this alone, because it keeps together
 * everything that the different programs use of one entry.
 */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";

const OWN = /^(?:@narses\/|narses$|narses\/)/;
const NAMED = /^export \{([^{}]*)\} from "([^"]+)";/gm;
const STAR = /^export \* from "([^"]+)";/gm;
const IMPORT = /\bimport \{([^{}]*)\} from "(@narses\/[^"]+|narses(?:\/\w+)*)"/g;
/** Marks the end of a file's imports. Text that looks like an import after it belongs to a template or a comment. */
const FIRST_DECLARATION = /^(?:export )?(?:const|let|function|async|class) /m;
const LATER = /\bconst \{ (\w+) \} = await import\("(@narses\/[^"]+|narses(?:\/\w+)*)"\)/g;

const listed = (names) =>
  names
    .split(",")
    .map((name) => name.trim())
    .filter((name) => name !== "" && !name.startsWith("type "));

export class DirectImports {
  #root;
  /** For each source file that was read: the file from which it re-exports each name. */
  #reexports = new Map();

  constructor(root) {
    this.#root = root;
  }

  /** Returns the source `text` with direct imports. Every line keeps its number. */
  rewrite(text) {
    const importsEnd = FIRST_DECLARATION.exec(text)?.index ?? text.length;
    return text
      .replace(IMPORT, (found, names, entry, offset) => {
        if (offset > importsEnd) return found;
        const byModule = new Map();
        for (const name of listed(names)) {
          const module = this.#moduleOf(this.#sourceOf(entry), name.split(" ")[0]);
          byModule.set(module, [...(byModule.get(module) ?? []), name]);
        }
        const imports = [...byModule].map(
          ([module, own]) => `import { ${own.join(", ")} } from ${JSON.stringify(module)}`,
        );
        return imports.join("; ") + "\n".repeat(names.split("\n").length - 1);
      })
      .replace(LATER, (_, name, entry) => {
        const module = this.#moduleOf(this.#sourceOf(entry), name);
        return `const { ${name} } = await import(${JSON.stringify(module)})`;
      });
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
