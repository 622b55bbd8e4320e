/**
 * Bundles the programs and entries into a few files that load fast, for the installed package and for a checkout alike.
 * Third-party JavaScript goes into the bundle. Packages with native parts stay outside, as `dependencies` of the root
 * package.json.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { DirectImports } from "./direct.mjs";
import { finishedFiles } from "./finish.mjs";

/** The root of the checkout or of the installed package. */
export const root = fileURLToPath(new URL("../../../", import.meta.url));

const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
const external = Object.keys({ ...manifest.dependencies, ...manifest.optionalDependencies });

/** The entries that applications import, as file names with their sources. */
export const ENTRIES = {
  index: "packages/narses/src/index.ts",
  client: "packages/narses/src/client.ts",
  register: "packages/narses/src/register.ts",
  simulator: "packages/narses/src/simulator.ts",
  testing: "packages/narses/src/testing.ts",
  admin: "packages/narses/src/admin.ts",
  cli: "packages/narses/src/cli.ts",
  protocol: "packages/narses/src/protocol.ts",
};
const NAMES = Object.fromEntries(
  Object.keys(ENTRIES).map((entry) => [entry === "index" ? "narses" : `narses/${entry}`, `./${entry}.js`]),
);
/** The programs that `start` in bin/start.js runs, by name. */
export const PROGRAMS = {
  "program-narses": "packages/narses/src/main.ts",
  "program-narses-etcd": "apps/etcd/src/main.ts",
  "program-narses-zookeeper": "apps/zookeeper/src/main.ts",
  "program-narses-consul": "apps/consul/src/main.ts",
  "program-narses-ledger": "apps/ledger/src/main.ts",
  "program-narses-sim": "packages/simulator/src/main.ts",
  "program-demo": "apps/ledger/src/demo/main.ts",
};

/** Returns the text of all our source files, by path. */
const readSources = () =>
  new Map(
    ["packages", "apps"].flatMap((group) =>
      readdirSync(join(root, group)).flatMap((name) => {
        const src = join(root, group, name, "src");
        if (!existsSync(src)) return [];
        return readdirSync(src, { recursive: true })
          .filter((file) => file.endsWith(".ts"))
          .map((file) => [join(src, file), readFileSync(join(src, file), "utf8")]);
      }),
    ),
  );

/**
 * `new URL("./x.js", import.meta.url)` of a module that exists names a module to load on its own, not a file to read.
 */
const MODULE = /new URL\("\.\/([\w-]+)\.js", import\.meta\.url\)/g;
const modulesOf = (sources) =>
  Object.fromEntries(
    [...sources].flatMap(([path, text]) =>
      [...text.matchAll(MODULE)]
        .map(([, name]) => [name, join(dirname(path), `${name}.ts`)])
        .filter(([, module]) => sources.has(module)),
    ),
  );

/**
 * Makes `import.meta.url` point to the module's source again, so that files beside the sources (samples, bin) are still
 * found from a bundle. URLs of the named `modules` stay as they are, because those are in the bundle.
 */
function withSourceUrl(path, text, outdir, modules) {
  const source = relative(outdir, path).split(sep).join("/").replace(/\.ts$/, ".js");
  return text.replace(/(new URL\("\.\/([\w-]+)\.js", )?import\.meta\.url/g, (found, _, name) =>
    name in modules
      ? found
      : found.replace("import.meta.url", `/* @__PURE__ */ new URL(${JSON.stringify(source)}, import.meta.url).href`),
  );
}

const ours = (sources, outdir, modules) => ({
  name: "ours",
  setup({ onLoad, onResolve, resolve }) {
    // OpenTelemetry is optional and loaded only for spans. The part that prom-client imports statically is bundled.
    onResolve({ filter: /^@opentelemetry\// }, ({ path, kind }) =>
      kind === "dynamic-import" ? { path, external: true } : undefined,
    );
    // The gateway's library imports all of zod, which every program would then load. Half of it is unused translations.
    onLoad({ filter: /[\\/]zod[\\/]v4[\\/]locales[\\/]index\.js$/ }, () => ({
      contents: 'export { default as en } from "./en.js";',
    }));
    // The main file of zod-to-openapi is CommonJS, and would bring a second copy of zod.
    onResolve({ filter: /^@asteasolutions\/zod-to-openapi$/ }, ({ path, kind, resolveDir }) =>
      resolve(`${path}/dist/index.mjs`, { kind, resolveDir }),
    );
    // libp2p's locks open a channel for good. Deno's global channel lacks `unref`, and would keep the process alive.
    onLoad({ filter: /[\\/]mortice[\\/]dist[\\/]src[\\/]node\.js$/ }, ({ path }) => ({
      contents: `import { BroadcastChannel } from "node:worker_threads";\n${readFileSync(path, "utf8")}`,
    }));
    // An `import` of this module evaluates all its exports, and its `WebSocket` loads Node's whole HTTP client.
    onResolve({ filter: /^node:http$/ }, ({ path, kind }) =>
      kind === "import-statement" ? { path, namespace: "built-in", sideEffects: false } : undefined,
    );
    onLoad({ filter: /./, namespace: "built-in" }, ({ path }) => ({
      contents: `module.exports = process.getBuiltinModule(${JSON.stringify(path)});`,
    }));
    const imports = new DirectImports(root);
    onLoad({ filter: /\.ts$/ }, ({ path }) => {
      const text = sources.get(path);
      return text === undefined
        ? undefined
        : { contents: withSourceUrl(path, imports.rewrite(text, path), outdir, modules), loader: "ts" };
    });
  },
});

/**
 * Bundles for Node into the flat directory `outdir`, and returns esbuild's metafile. `entries` maps file names to
 * sources. `names` maps further module names that an application may import to their files.
 */
export async function bundleForNode(outdir, entries, names = {}) {
  const sources = readSources();
  const entryPoints = { ...entries, ...modulesOf(sources) };
  const result = await build({
    absWorkingDir: root,
    entryPoints,
    outdir,
    bundle: true,
    splitting: true,
    chunkNames: "[name]-[hash]",
    format: "esm",
    platform: "node",
    target: "node26",
    // Node parses all files before it runs one, so an older Node would report this syntax instead of the refusal.
    supported: { using: false },
    conditions: ["@narses/source"],
    define: { NARSES_MODULES: JSON.stringify({ ...NAMES, ...names }), "import.meta.url": "BUNDLE_URL" },
    external,
    // No `keepNames`: it defines the name of a closure each time one is made.
    legalComments: "none",
    metafile: true,
    write: false,
    plugins: [ours(sources, outdir, entryPoints)],
    logLevel: "silent",
  });
  const entryFiles = Object.keys(entryPoints).map((name) => `${name}.js`);
  for (const [name, text] of await finishedFiles(result, entryFiles)) writeFileSync(join(outdir, name), text);
  return result.metafile;
}

/** Bundles the entries that browsers may load. An import of a Node module fails the build. */
export async function bundleForBrowsers(outdir) {
  const { metafile } = await build({
    absWorkingDir: root,
    // Nobody imports the entries after `protocol`. They make the bundler split the code, so that a page that only
    // verifies or uses a gateway loads no libp2p.
    entryPoints: {
      client: ENTRIES.client,
      register: ENTRIES.register,
      protocol: ENTRIES.protocol,
      offline: "packages/client/src/index.ts",
      connect: "packages/connect/src/anywhere.ts",
      receipts: "packages/client/src/verify/receipt.ts",
      network: "packages/network/src/client/client-transport.ts",
    },
    outdir,
    bundle: true,
    splitting: true,
    chunkNames: "[name]-[hash]",
    format: "esm",
    platform: "browser",
    target: "es2022",
    conditions: ["@narses/source"],
    keepNames: true,
    legalComments: "none",
    metafile: true,
    logLevel: "silent",
  });
  return metafile;
}
