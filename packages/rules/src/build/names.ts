/**
 * Gives each source file a name that is the same on every machine. The names appear in the rules file, so they must not
 * show where the project lies, or how its packages are laid out.
 */
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";

interface Manifest {
  readonly folder: string;
  readonly name?: string;
  readonly version?: string;
  readonly type?: string;
}

export interface Source {
  /** A path from the entry's folder, or a path behind the name and the version of a package. */
  readonly name: string;
  readonly path: string;
  /** The name and the version of the package, unless the file belongs to the project itself. */
  readonly dependency: string | undefined;
  /** Whether Node takes the file for an ES module because of its package.json. */
  readonly isInModulePackage: boolean;
}

/** Rules get this entry of Narses bundled, like a library, so that their hash covers its code. */
export const REGISTER = "narses/register";
export const REGISTER_FOLDER: string = join(fileURLToPath(new URL("../../", import.meta.url)), "src", "register");

/** Returns the manifests above a folder, nearest first. */
function manifestsAbove(folder: string): readonly Manifest[] {
  const path = join(folder, "package.json");
  const own = existsSync(path)
    ? [{ ...(JSON.parse(readFileSync(path, "utf8").replace(/^\uFEFF/, "")) as object), folder }]
    : [];
  return dirname(folder) === folder ? own : [...own, ...manifestsAbove(dirname(folder))];
}

const between = (from: string, to: string): string => relative(from, to).split(sep).join("/");

/** `entry` and `path` are real paths. */
export function sourceAt(path: string, entry: string): Source {
  // The name has no version, so a release that leaves the register alone changes no hash.
  if (dirname(path) === REGISTER_FOLDER)
    return { name: `${REGISTER}/${basename(path)}`, path, dependency: REGISTER, isInModulePackage: true };
  const manifests = manifestsAbove(dirname(path));
  // A folder within a package may have a manifest that only sets the type of its modules.
  const owner = manifests.find(({ name }) => name !== undefined);
  const isInModulePackage = manifests[0]?.type === "module";
  if (owner === undefined || entry.startsWith(join(owner.folder, sep)))
    return { name: between(dirname(entry), path), path, dependency: undefined, isInModulePackage };
  const dependency = `${owner.name}@${owner.version ?? "0"}`;
  return { name: `${dependency}/${between(owner.folder, path)}`, path, dependency, isInModulePackage };
}
