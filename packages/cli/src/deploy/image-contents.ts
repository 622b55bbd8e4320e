/** Names the files of the user's project that its image needs. No other file is copied, so no secret is by accident. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import type { HomeFiles } from "@narses/host";
import { readSources } from "@narses/rules/sources";
import { readProjectFile } from "../project-file.ts";
import { usage } from "../failure.ts";
import { isInside, pathsOf, type HostDeployment, type JobFile } from "./deployment.ts";

type Packages = Readonly<Record<string, { readonly resolved?: string; readonly link?: boolean }>>;

const SECRET_NAME = /\.(key|pem|tokens?|snapshot)$|(^|\/)\.(env[^/]*|npmrc)$|(^|\/)pass(phrase|word)?(\.txt)?$/;
/** Matches the secret of a Narses key file, plain or encrypted, and a private key in PEM. */
const SECRET_TEXT = /"seed": ?"[0-9a-f]{64}"|"encrypted": ?\{\s{0,16}"kdf"|PRIVATE KEY-----\r?\n[A-Za-z0-9]/;
/** The largest file that is searched for a key. A larger one is judged by its name alone. */
const SEARCHED_BYTES_MAX = 64 << 10;
/** Docker reads these characters as patterns, quotes or variables, so such a name could match other files. */
const SPECIAL = /[\\*?[\]$"'\p{Cc}]/u;
const CODE = /\.[cm]?[jt]sx?$|\.(node|wasm)$|(^|[\\/])package\.json$/;

/** Returns what package-lock.json lists, or nothing if it cannot be read. */
export function lockedPackages(): Packages {
  return (readProjectFile("package-lock.json") as { readonly packages?: Packages } | undefined)?.packages ?? {};
}

function filesIn(path: string, skipped?: string): readonly string[] {
  if (path === skipped) return [];
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path, { withFileTypes: true })
    .filter((entry) => !entry.isSymbolicLink() && entry.name !== "node_modules" && entry.name !== ".git")
    .flatMap(({ name }) => filesIn(join(path, name), skipped));
}

function looksSecret(file: string): boolean {
  if (SECRET_NAME.test(file)) return true;
  const stats = statSync(file);
  return stats.isFile() && stats.size <= SEARCHED_BYTES_MAX && SECRET_TEXT.test(readFileSync(file, "latin1"));
}

/** Returns the secrets in a home that its replica does not use, such as a founder's admin key and gateway keys. */
export function foreignSecretsIn(home: HomeFiles): readonly string[] {
  const own = pathsOf(home).map((path) => resolve(path));
  return filesIn(resolve(home.home), resolve(home.dataDirectory)).filter(
    (file) => !own.includes(file) && looksSecret(file),
  );
}

/** Returns the tarballs, and the code of the folders, that npm installs from within the project. */
function localPackages(): readonly string[] {
  return Object.values(lockedPackages()).flatMap(({ resolved = "", link }) => {
    const path = resolved.replace(/^file:/, "");
    if ((link !== true && path === resolved) || !isInside(".", path) || !existsSync(path)) return [];
    return filesIn(path).filter((file) => file === path || CODE.test(file));
  });
}

/** Node reads the nearest package.json to learn the module type of a file. */
function manifestsAbove(file: string): readonly string[] {
  const folder = dirname(file);
  if (folder === file || !isInside(".", folder)) return [];
  return [join(folder, "package.json"), ...manifestsAbove(folder)].filter((path) => existsSync(path));
}

async function sourcesOf(app: string | undefined): Promise<readonly string[]> {
  if (app === undefined || app.startsWith("narses:")) return [];
  if (statSync(app).isDirectory()) return filesIn(app).filter((file) => /\.cjs(\.map)?$/.test(file));
  const sources = await readSources(realpathSync(app));
  if ("problem" in sources) throw usage(`the imports of --app ${app} cannot be listed: ${sources.problem}`, "app");
  // The bundler appends import attributes to a file's name.
  const files = sources.files.map((file) => file.replace(/ with \{[^{]*\}$/, "")).filter((file) => existsSync(file));
  return [app, ...files, ...files.flatMap(manifestsAbove)];
}

function included(path: string): readonly string[] {
  if (existsSync(path) && isInside(".", path)) return filesIn(path);
  throw usage(`--include ${path} is not in the working directory; name a file or a folder of your project`, "include");
}

/** Returns the paths within the project, with forward slashes. @throws CommandError if one of them is a secret. */
export async function imageContents(
  { flags, homes }: Pick<HostDeployment, "flags" | "homes">,
  jobFiles: readonly JobFile[],
): Promise<readonly string[]> {
  const wanted = [...localPackages(), ...(await sourcesOf(flags.app)), ...(flags.include ?? []).flatMap(included)];
  const files = wanted.filter((path) => isInside(".", path)).map((path) => relative(".", path).split(sep).join("/"));
  const secrets = [
    flags.passphraseFile ?? [],
    jobFiles.filter(({ name }) => !name.startsWith("cluster")).map(({ source }) => source),
    homes.flatMap((home) => pathsOf(home).filter((path) => path !== home.markerDirectory)),
  ]
    .flat()
    .filter((path) => existsSync(path))
    .map((path) => realpathSync(path));
  for (const file of files) {
    const real = realpathSync(file);
    if (SECRET_NAME.test(file) || looksSecret(real) || secrets.some((secret) => isInside(secret, real)))
      throw usage(
        `${file} looks like a secret, which must not be in an image; mount it into the container instead`,
        "include",
      );
    if (SPECIAL.test(file)) throw usage(`Docker would read the name ${file} as a pattern; rename the file`, "include");
  }
  return [...new Set(["package.json", "package-lock.json", ...files])].sort();
}
