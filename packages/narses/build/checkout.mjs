/**
 * Bundles the programs of a checkout from the sources, and again whenever a source changes. A stale bundle never runs.
 * Checking that a bundle is fresh costs a few hundred `stat` calls.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

const root = fileURLToPath(new URL("../../../", import.meta.url));
const cache = join(root, "node_modules/.cache/narses");
const stampPath = join(cache, "stamp.json");

/** A bundle also depends on the bundling scripts and on the installed dependencies. */
const ALSO = [
  "packages/narses/bin/node-refusal.js",
  "packages/narses/build/bundle.mjs",
  "packages/narses/build/direct.mjs",
  "packages/narses/build/finish.mjs",
  "package.json",
  "node_modules/.modules.yaml",
];

const stateOf = (path) => {
  const state = statSync(join(root, path), { throwIfNoEntry: false });
  return state === undefined ? "gone" : `${state.mtimeMs} ${state.size}`;
};

/** Returns the name and the inputs of the latest bundle. */
function stamp() {
  try {
    const { name, inputs } = JSON.parse(readFileSync(stampPath, "utf8"));
    return { name, inputs };
  } catch {
    return {}; // The stamp is missing or has another format.
  }
}

/** Returns the name of the latest bundle, if no source has changed since. */
function heldBundle() {
  const { name, inputs } = stamp();
  return name !== undefined &&
    Object.entries(inputs).every(([path, state]) => stateOf(path) === state) &&
    existsSync(join(cache, name))
    ? name
    : undefined;
}

const isAlive = (pid) => {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return error.code !== "ESRCH"; // EPERM means that the process belongs to another user.
  }
};

/** Returns no files if another process has just renamed or removed the directory. */
function filesIn(directory) {
  try {
    return readdirSync(directory);
  } catch (error) {
    if (error.code === "ENOENT") return [];
    throw error;
  }
}

/**
 * Removes bundles that no process runs from any more. A running process loads parts of its bundle on demand, so its
 * bundle must stay.
 */
function sweep(kept) {
  for (const { name } of readdirSync(cache, { withFileTypes: true }).filter(
    (entry) => entry.isDirectory() && !kept.includes(entry.name),
  )) {
    const users = [name, ...filesIn(join(cache, name))].flatMap((file) => /^(?:new|run)-(\d+)$/.exec(file)?.[1] ?? []);
    if (!users.some((pid) => isAlive(Number(pid)))) rmSync(join(cache, name), { recursive: true, force: true });
  }
}

/** Returns [name, file, source] for each entry of the internal packages, which code in a checkout may import. */
const packageEntries = () =>
  readdirSync(join(root, "packages")).flatMap((directory) => {
    const { name, exports } = JSON.parse(readFileSync(join(root, "packages", directory, "package.json"), "utf8"));
    return Object.entries(exports).map(([entry, target]) => [
      name + entry.slice(1),
      `package-${directory}${entry.slice(1).replaceAll("/", "-")}`,
      join("packages", directory, target["@narses/source"]),
    ]);
  });

/** Returns the path of the file that marks a bundle as used by this process. */
const markIn = (directory) => join(directory, `run-${process.pid}`);

async function newBundle() {
  const { bundleForNode, ENTRIES, PROGRAMS } = await import("./bundle.mjs");
  const startedMs = Date.now();
  const fresh = join(cache, `new-${process.pid}`);
  mkdirSync(fresh, { recursive: true });
  // Under node_modules the root's manifest does not count, and Node would try each file as CommonJS first.
  writeFileSync(join(fresh, "package.json"), '{ "type": "module" }\n');
  const packages = packageEntries();
  const entries = {
    ...ENTRIES,
    ...PROGRAMS,
    ...Object.fromEntries(packages.map(([, file, source]) => [file, source])),
  };
  const metafile = await bundleForNode(
    fresh,
    entries,
    Object.fromEntries(packages.map(([name, file]) => [name, `./${file}.js`])),
  );
  const sources = Object.keys(metafile.inputs).filter((path) => !path.includes("node_modules/"));
  const inPackages = sources.filter((path) => path.includes("/"));
  const manifests = new Set(inPackages.map((path) => `${path.split("/", 2).join("/")}/package.json`));
  // A file saved while it was read may be in the bundle as it was before: its state is not known.
  const savedMeanwhile = (path) => (statSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs ?? 0) >= startedMs;
  const inputs = Object.fromEntries(
    [...sources, ...manifests, ...ALSO].map((path) => [path, savedMeanwhile(path) ? "unknown" : stateOf(path)]),
  );
  const name = createHash("sha256")
    .update(JSON.stringify([inputs, startedMs, process.pid]))
    .digest("hex")
    .slice(0, 16);
  const previous = stamp().name; // Another process may be about to start from it.
  writeFileSync(markIn(fresh), ""); // Mark the bundle before other processes can see it and remove it.
  renameSync(fresh, join(cache, name));
  writeFileSync(`${stampPath}-${process.pid}`, JSON.stringify({ name, inputs }));
  renameSync(`${stampPath}-${process.pid}`, stampPath);
  sweep([name, previous]);
  return name;
}

/**
 * Returns the directory of the programs. If the sources cannot be bundled, it prints the reason, sets exit status 1 and
 * returns undefined.
 */
export async function freshBundle() {
  try {
    const directory = join(cache, heldBundle() ?? (await newBundle()));
    const mark = markIn(directory);
    try {
      writeFileSync(mark, "");
      process.once("exit", () => rmSync(mark, { force: true }));
    } catch (error) {
      // Another user may run the bundle that the checkout's owner has made.
      if (error.code !== "EACCES" && error.code !== "EROFS") throw error;
    }
    return pathToFileURL(`${directory}/`);
  } catch (error) {
    const missing = error.code === "ERR_MODULE_NOT_FOUND" ? "; install the dependencies: npx pnpm@12.31.0 install" : "";
    process.stderr.write(
      `cannot bundle the sources in ${relative(process.cwd(), root) || "."}: ${error.message}${missing}\n`,
    );
    process.exitCode = 1;
    return undefined;
  }
}
