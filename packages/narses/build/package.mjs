/**
 * Builds dist/ of the package `narses`: programs, entries, declarations and licences, and the manual's API pages. It
 * does nothing when dist/ is newer than the sources.
 */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, isAbsolute, join, relative } from "node:path";
import { pathToFileURL } from "node:url";
import { bundleForBrowsers, bundleForNode, ENTRIES, PROGRAMS, root } from "./bundle.mjs";
import { billOfMaterials, thirdParty } from "./licences.mjs";
import { writeTypes } from "./types.mjs";

const dist = join(root, "dist");
const licences = join(dist, "THIRD-PARTY.txt");
const page = join(root, "apps/ledger/dist/verify-page.html");
const playground = join(dist, "playground.html");
const explorer = join(root, "apps/ledger/explorer");

const manifestOf = (directory) => JSON.parse(readFileSync(join(root, directory, "package.json"), "utf8"));
const homes = ["packages", "apps"]
  .flatMap((group) => readdirSync(join(root, group)).map((name) => `${group}/${name}`))
  .filter((home) => existsSync(join(root, home, "package.json")));

/** Checks that users install the same versions of the dependencies that the tests ran with. */
function checkVersions() {
  const { dependencies, optionalDependencies } = manifestOf(".");
  for (const [name, version] of Object.entries({ ...dependencies, ...optionalDependencies })) {
    for (const home of homes) {
      const own = manifestOf(home);
      const used = own.dependencies?.[name] ?? own.optionalDependencies?.[name] ?? version;
      if (used !== version)
        throw new TypeError(
          `package.json asks for ${name} ${version}, ${home}/package.json for ${used}: make them equal`,
        );
    }
  }
}

/** The licences are written last. If they are newer than every source, so is the whole build. */
function isFresh() {
  const built = statSync(licences, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const sources = homes
    .flatMap((home) => ["src", "build", "page", "verify-page", "explorer"].map((part) => join(root, home, part)))
    .filter(existsSync);
  const files = sources.flatMap((src) => readdirSync(src, { recursive: true }).map((file) => join(src, file)));
  return [...files, join(root, "package.json"), join(root, "pnpm-lock.yaml")].every(
    (path) => statSync(path).mtimeMs < built,
  );
}

/** Builds the explorer page, and returns the paths of its sources, relative to the root. */
async function buildExplorer() {
  const vite = createRequire(join(explorer, "vite.config.ts")).resolve("vite");
  const { build } = await import(pathToFileURL(vite).href);
  const { output } = await build({ root: explorer, configFile: join(explorer, "vite.config.ts"), logLevel: "error" });
  return output.flatMap(({ moduleIds = [] }) =>
    moduleIds.filter((id) => isAbsolute(id) && existsSync(id)).map((id) => relative(root, id)),
  );
}

async function buildPackage() {
  checkVersions();
  rmSync(dist, { recursive: true, force: true });
  mkdirSync(dist, { recursive: true });
  const bundles = [
    await bundleForNode(dist, { ...ENTRIES, ...PROGRAMS }),
    await bundleForBrowsers(join(dist, "browser")),
  ];
  await writeTypes(root, dist, ENTRIES);
  // The page for auditors and the playground are made from sources, which are not packed.
  rmSync(page, { force: true });
  mkdirSync(dirname(page), { recursive: true });
  execFileSync(process.execPath, [join(dist, "program-narses-ledger.js"), "verify", "page", page]);
  execFileSync(process.execPath, [join(dist, "program-narses.js"), "scenario", "--html", playground]);
  execFileSync(process.execPath, [join(root, "apps/docs/generate-api.mjs")], { stdio: "inherit" });
  const parts = await buildExplorer();
  const bundled = [...bundles.flatMap(({ inputs }) => Object.keys(inputs)), ...parts];
  writeFileSync(join(dist, "bundled.cdx.json"), billOfMaterials(root, bundled));
  writeFileSync(licences, thirdParty(root, bundled));
}

if (!isFresh() || !existsSync(join(root, "apps/docs/reference/api/index.md"))) await buildPackage();
