/**
 * Finishes the files into which esbuild has split a bundle. esbuild makes a file for each combination of lazy imports
 * that share code, so a command would begin by loading more than a hundred, which costs more than running them.
 */
import { basename } from "node:path";
import { build } from "esbuild";
import { nodeRefusal } from "../bin/node-refusal.js";

/** Nearly every command loads these modules, so the files behind them are joined. */
const COMMON = [
  "packages/narses/src/main.ts",
  "packages/client/src/connect.ts",
  "packages/network/src/client/client-transport.ts",
];

/** Each file refuses an older Node, because any of them may be the first to run. */
const REFUSAL = `{ const refusal = (${nodeRefusal})(); if (refusal !== undefined) throw new Error(refusal); }`;
/**
 * Bundled CommonJS code loads Node's modules with `require`. `import.meta` is empty once a user has bundled these files
 * as CommonJS.
 */
const LOCATION = [
  'import { createRequire as requireFrom } from "node:module";',
  'import { pathToFileURL as urlOfBundle } from "node:url";',
  "const BUNDLE_URL = import.meta.url ?? urlOfBundle(__filename).href;",
  "const require = requireFrom(BUNDLE_URL);",
].join(" ");
const NEEDS_LOCATION = /\bBUNDLE_URL\b|\btypeof require\b|(?<![\w.])require[(.]/;
const CHUNK_IMPORT = /^import (?:\{([^{}]*)\} from )?"\.\/(chunk-\w+\.js)";$/gm;

/** Returns the files that are loaded together with the file `name`. */
function loadedWith(name, outputs, loaded = new Set()) {
  for (const { path, kind, external } of outputs.get(name).imports) {
    if (kind !== "import-statement" || external || loaded.has(basename(path))) continue;
    loadedWith(basename(path), outputs, loaded.add(basename(path)));
  }
  return loaded;
}

/**
 * Returns the joined file of each chunk that gets one. Chunks are joined only if the same entries load them, so no
 * program, library entry or thread starts with more code than before.
 */
function joinedFiles(outputs, entries) {
  const isCommon = (name) => COMMON.includes(outputs.get(name).entryPoint);
  const starts = [...outputs.keys()].filter((name) => isCommon(name) || entries.includes(name));
  const loaded = starts.map((name) => loadedWith(name, outputs));
  const chunks = new Set(starts.flatMap((name, i) => (isCommon(name) ? [...loaded[i]] : [])));
  const groups = Map.groupBy(chunks, (chunk) => loaded.map((files) => files.has(chunk)).join());
  const joins = groups.values().filter((group) => group.length > 1);
  return new Map(joins.flatMap((group) => group.map((chunk) => [chunk, group[0].replace("chunk", "joined")])));
}

/** Two chunks may export the same name, so a joined file adds the chunk's hash to it. */
const nameInJoined = (name, chunk) => `${name}_${chunk.slice("chunk-".length, -".js".length)}`;

/** Points the imports of a file to the joined files. Those within one joined file stay, for esbuild to resolve. */
function redirected(name, text, joined) {
  return text.replace(CHUNK_IMPORT, (found, names = "", chunk) => {
    if (!joined.has(chunk) || joined.get(chunk) === joined.get(name)) return found;
    const bindings = [...names.matchAll(/([\w$]+)(?: as ([\w$]+))?/g)].map(
      ([, exported, local = exported]) => `${nameInJoined(exported, chunk)} as ${local}`,
    );
    return `import { ${bindings.join(", ")} } from "./${joined.get(chunk)}";`;
  });
}

async function joinedText(chunks, outputs, texts) {
  const exportsOf = (chunk) => outputs.get(chunk).exports.map((name) => `${name} as ${nameInJoined(name, chunk)}`);
  const setup = ({ onResolve, onLoad }) => {
    onResolve({ filter: /./ }, ({ path }) =>
      chunks.includes(basename(path)) ? { path: basename(path), namespace: "chunk" } : { path, external: true },
    );
    onLoad({ filter: /./ }, ({ path }) => ({ contents: texts.get(path) }));
  };
  const { outputFiles } = await build({
    stdin: {
      contents: chunks.map((chunk) => `export { ${exportsOf(chunk).join(", ")} } from "./${chunk}";`).join("\n"),
    },
    bundle: true,
    format: "esm",
    platform: "node",
    write: false,
    plugins: [{ name: "chunks", setup }],
    logLevel: "silent",
  });
  return outputFiles[0].text;
}

/** Returns the final text of each file by its name. `entries` names the files that are loaded from outside. */
export async function finishedFiles({ outputFiles, metafile }, entries) {
  const outputs = new Map(Object.entries(metafile.outputs).map(([path, output]) => [basename(path), output]));
  const joined = joinedFiles(outputs, entries);
  const texts = new Map(
    outputFiles.map(({ path, text }) => [basename(path), redirected(basename(path), text, joined)]),
  );
  for (const [name, chunks] of Map.groupBy(joined.keys(), (chunk) => joined.get(chunk))) {
    texts.set(name, await joinedText(chunks, outputs, texts));
    for (const chunk of chunks) texts.delete(chunk);
  }
  return [...texts].map(([name, text]) => [name, `${NEEDS_LOCATION.test(text) ? LOCATION : ""}${REFUSAL}\n${text}`]);
}
