/** Collects the licence texts of the bundled packages, as those licences require. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

const LICENCE = /^(?:licen[cs]e|notice|copying)/i;

/** Our sources hold this text of another project, and the bundler drops the comment that credits it. */
const ETCD = `etcd 3.6.0 (Apache-2.0)

The protobuf definitions of etcd's client API, without options and comments. Copyright The etcd Authors.
The text of the licence is in this file, under @grpc/grpc-js.
`;

/** Returns the directory of the package that a bundled file belongs to. */
function homeOf(path) {
  for (let directory = dirname(path); ; directory = dirname(directory)) {
    const manifest = join(directory, "package.json");
    // Some packages have an inner package.json without a version, which only sets a module type or an entry.
    if (existsSync(manifest) && JSON.parse(readFileSync(manifest, "utf8")).version !== undefined) return directory;
  }
}

/** Returns the licence notice for the bundled `files`. Packages with the same text share one copy of it. */
export function thirdParty(root, files) {
  const homes = new Set(files.filter((path) => path.includes("node_modules/")).map((path) => homeOf(join(root, path))));
  const byText = new Map();
  for (const home of [...homes].sort()) {
    const { name, version, license } = JSON.parse(readFileSync(join(home, "package.json"), "utf8"));
    const texts = readdirSync(home)
      .filter((file) => LICENCE.test(file) && !file.endsWith(".js"))
      .sort()
      .map((file) => readFileSync(join(home, file), "utf8").trim());
    const text = texts.join("\n\n") || `Its package has no licence text; it declares: ${license}`;
    byText.set(text, [...new Set([...(byText.get(text) ?? []), `${name} ${version} (${license})`])]);
  }
  const parts = [...byText].map(([text, names]) => `${names.sort().join("\n")}\n\n${text}\n`);
  parts.push(ETCD);
  return `The files in this directory contain the following third-party software, under these licences.\n\n${parts.join(`\n${"-".repeat(80)}\n\n`)}`;
}
