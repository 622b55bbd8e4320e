/** Finds the source from which this program was installed, as a dependency specifier for package.json. */
import { basename, dirname, isAbsolute, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { readProjectFile } from "../project-file.ts";

interface Manifest {
  readonly name?: string;
  readonly dependencies?: { readonly narses?: string };
  readonly devDependencies?: { readonly narses?: string };
}

const manifestIn = (directory: string): Manifest => readProjectFile(join(directory, "package.json")) ?? {};

/** Returns the directory and all that are above it. */
const upFrom = (directory: string): readonly string[] =>
  directory === dirname(directory) ? [directory] : [directory, ...upFrom(dirname(directory))];

/** Returns the source that npm recorded for `narses`. `modules` is the node_modules directory. */
function notedBy(modules: string): string | undefined {
  const lock = readProjectFile(join(modules, ".package-lock.json")) as
    | { readonly packages?: Readonly<Record<string, { readonly resolved?: string }>> }
    | undefined;
  return lock?.packages?.["node_modules/narses"]?.resolved;
}

/** Returns the file, folder or address from which a project takes `narses`. A version range is no such source. */
function sourceIn(project: string): string | undefined {
  const { dependencies, devDependencies } = manifestIn(project);
  const source = notedBy(join(project, "node_modules")) ?? dependencies?.narses ?? devDependencies?.narses ?? "";
  if (/^(?:git|https?:)/.test(source)) return source;
  const isPath = isAbsolute(source) || /^(?:file:|link:|\.)|\.tgz$/.test(source);
  return isPath ? `file:${resolve(project, source.replace(/^(?:file|link):/, ""))}` : undefined;
}

/**
 * For a checkout it returns the Git URL, which provides only committed changes. It never returns a version range,
 * because a registry may have somebody else's package under our name.
 */
export function installable(from: string = dirname(fileURLToPath(import.meta.url))): string {
  const own = upFrom(from).find((directory) => manifestIn(directory).name === "narses") ?? from;
  if (basename(dirname(own)) !== "node_modules") return `git+${pathToFileURL(own).href}`;
  // Only a project that holds the package counts. A folder further up may belong to somebody else.
  const holders = upFrom(own).filter((directory) => ["node_modules", ".yarn"].includes(basename(directory)));
  for (const holder of holders) {
    const source = sourceIn(dirname(holder));
    if (source !== undefined) return source;
  }
  return `file:${own}`;
}
