/** Lists the bundled packages: with their licence texts, as those licences require, and for security scanners. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

const LICENCE = /^(?:licen[cs]e|notice|copying)/i;
/** Many packages only name one of these licences, so the notice ends with their texts. */
const STANDARD = ["Apache-2.0", "ISC", "MIT"];

/** Our sources hold this text of another project, and the bundler drops the comment that credits it. */
const ETCD = `etcd 3.6.0 (Apache-2.0)

The protobuf definitions of etcd's client API, without options and comments. Copyright The etcd Authors.
`;

const STDLIB = `@stdlib/math-base-special (Apache-2.0)

The functions of Math that \`narses build\` puts into rules files. packages/rules/math/LICENSES.txt has their licences.
`;

/** Returns the directory of the package that a bundled file belongs to. */
function homeOf(path) {
  for (let directory = dirname(path); ; directory = dirname(directory)) {
    const manifest = join(directory, "package.json");
    // Some packages have an inner package.json without a version, which only sets a module type or an entry.
    if (existsSync(manifest) && JSON.parse(readFileSync(manifest, "utf8")).version !== undefined) return directory;
  }
}

/** Returns the manifest and the directory of each package that one of the `files` belongs to. */
function packagesOf(root, files) {
  const homes = new Set(files.filter((path) => /node_modules[\\/]/.test(path)).map((path) => homeOf(join(root, path))));
  return [...homes].sort().map((home) => ({ ...JSON.parse(readFileSync(join(home, "package.json"), "utf8")), home }));
}

/** @throws TypeError if neither the package nor the folder `licences` has the text. */
function licenceOf({ home, name, license, author }) {
  const texts = readdirSync(home, { withFileTypes: true })
    .filter((file) => file.isFile() && LICENCE.test(file.name) && !file.name.endsWith(".js"))
    .map((file) => readFileSync(join(home, file.name), "utf8").trim());
  if (texts.length > 0) return texts.join("\n\n");
  const choices = String(license).split(" OR ");
  if (!choices.some((choice) => STANDARD.includes(choice)))
    throw new TypeError(`${name} has no text of its licence ${license}; add one to packages/narses/build/licences`);
  return `Copyright ${author?.name ?? (author || "the authors of each package")}. The licence is at the end of this file.`;
}

/** Returns a notice in which packages with the same text share one copy of it. */
export function noticeOf(packages, others = []) {
  const byText = new Map();
  for (const each of packages) {
    const text = licenceOf(each);
    byText.set(text, new Set([...(byText.get(text) ?? []), `${each.name} ${each.version} (${each.license})`]));
  }
  return [
    "The files in this directory contain the following third-party software, under these licences.\n",
    ...[...byText].map(([text, names]) => `${[...names].sort().join("\n")}\n\n${text}\n`),
    ...others,
    ...STANDARD.map((id) => `${id}\n\n${readFileSync(new URL(`licences/${id}.txt`, import.meta.url), "utf8")}`),
  ].join(`\n${"-".repeat(80)}\n\n`);
}

export const thirdParty = (root, files) => noticeOf(packagesOf(root, files), [ETCD, STDLIB]);

/** Returns the bundled packages in CycloneDX format. A user's `npm audit` cannot see them. */
export function billOfMaterials(root, files) {
  const components = new Map();
  for (const { name, version } of packagesOf(root, files)) {
    const purl = `pkg:npm/${name.replace("@", "%40")}@${version}`;
    components.set(purl, { type: "library", name, version, purl });
  }
  const bill = { bomFormat: "CycloneDX", specVersion: "1.5", version: 1, components: [...components.values()] };
  return `${JSON.stringify(bill, undefined, 1)}\n`;
}
