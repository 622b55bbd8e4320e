/**
 * Gives each source file a name that is the same on every machine. The names appear in the rules file, so they must not
 * show where the project lies, or how its packages are laid out.
 */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";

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
  const manifests = manifestsAbove(dirname(path));
  // A folder within a package may have a manifest that only sets the type of its modules.
  const owner = manifests.find(({ name }) => name !== undefined);
  const isInModulePackage = manifests[0]?.type === "module";
  if (owner === undefined || entry.startsWith(join(owner.folder, sep)))
    return { name: between(dirname(entry), path), path, dependency: undefined, isInModulePackage };
  const dependency = `${owner.name}@${owner.version ?? "0"}`;
  return { name: `${dependency}/${between(owner.folder, path)}`, path, dependency, isInModulePackage };
}
