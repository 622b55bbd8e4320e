/**
 * Writes the type declarations of each entry, without the names of the internal packages. They are generated file by
 * file (`isolatedDeclarations`), so nothing is type-checked here. `npm test` does that.
 */
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, isAbsolute, join } from "node:path";
import { rollup } from "rollup";
import { dts } from "rollup-plugin-dts";
import ts from "typescript";
import { withPrivateAliases } from "./private-types.mjs";

const OWN = "@narses/";
/** The command kit exports commander, which is bundled. Its declarations are therefore bundled too. */
const COMMANDER_TYPES = "packages/cli/node_modules/commander/typings/index.d.ts";
/** A member that is marked `@internal` serves only our own tests and tools, so users get no type for it. */
const OPTIONS = {
  compilerOptions: { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.NodeNext, stripInternal: true },
};

/** Writes the declarations of all packages under `target`, at the same paths as their sources under `root`. */
function declare(root, target) {
  for (const name of readdirSync(join(root, "packages"))) {
    const src = join("packages", name, "src");
    for (const file of readdirSync(join(root, src), { recursive: true }).filter((path) => path.endsWith(".ts"))) {
      const path = join(target, src, file.replace(/\.ts$/, ".d.ts"));
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(
        path,
        ts.transpileDeclaration(readFileSync(join(root, src, file), "utf8"), { ...OPTIONS, fileName: file }).outputText,
      );
    }
  }
}

/** Returns the source file that an entry of `exports` or `imports` names for Node. */
const sourceOf = (target) =>
  typeof target === "string" ? target : sourceOf(target["@narses/source"] ?? target.default);

/** Resolves imports of our packages to the declarations under `target`. */
const own = (root, target) => ({
  name: "own",
  resolveId(id, importer) {
    if (id === "commander") return join(target, "commander.d.ts");
    if (id.startsWith(".")) return join(dirname(importer), id.replace(/\.ts$/, ".d.ts"));
    if (!id.startsWith("#") && !id.startsWith(OWN)) return null;
    const [name, ...rest] = id.startsWith("#")
      ? [/[\\/]packages[\\/]([\w-]+)[\\/]src[\\/]/.exec(importer)[1]]
      : id.slice(OWN.length).split("/");
    const manifest = JSON.parse(readFileSync(join(root, "packages", name, "package.json"), "utf8"));
    const entry = id.startsWith("#") ? manifest.imports[id] : manifest.exports[[".", ...rest].join("/")];
    return join(target, "packages", name, sourceOf(entry).replace(/\.ts$/, ".d.ts"));
  },
});

/**
 * Writes NAME.d.ts for each of `entries` (names and sources) into `outdir`.
 * @throws TypeError for a type that users could not name.
 */
export async function writeTypes(root, outdir, entries) {
  const target = mkdtempSync(join(tmpdir(), "narses-types-"));
  try {
    declare(root, target);
    copyFileSync(join(root, COMMANDER_TYPES), join(target, "commander.d.ts"));
    const bundle = await rollup({
      input: Object.fromEntries(
        Object.entries(entries).map(([name, source]) => [name, join(target, source.replace(/\.ts$/, ".d.ts"))]),
      ),
      plugins: [own(root, target), dts(), { name: "private-types", renderChunk: withPrivateAliases }],
      external: (id) => !/^[./#]|^@narses\/|^commander$/.test(id) && !isAbsolute(id),
      onwarn: ({ message }) => {
        throw new TypeError(message);
      },
    });
    const { output } = await bundle.write({ dir: outdir, format: "es", chunkFileNames: "types-[hash].d.ts" });
    const foreign = output.flatMap(({ fileName, imports }) =>
      imports
        .filter((id) => !output.some((chunk) => chunk.fileName === id))
        .map((id) => `${fileName} needs the types of ${id}`),
    );
    if (foreign.length > 0)
      throw new TypeError(`${foreign.join("; ")}, which users do not have: export only what does not depend on them`);
  } finally {
    rmSync(target, { recursive: true, force: true });
  }
}
