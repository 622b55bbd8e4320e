/** Finds a path of this program that still leads to it after an upgrade. */
import { existsSync, realpathSync } from "node:fs";
import { dirname, join, resolve } from "node:path";

const MODULES = "/node_modules/";

const ancestorsOf = (path: string): string[] =>
  path === dirname(path) ? [path] : [...ancestorsOf(dirname(path)), path];

/** pnpm keeps each version in a folder of its own, so only the project's link to the package outlasts an upgrade. */
export function lastingPathOf(program: string, workingDirectory: string): string {
  const real = realpathSync(program);
  if (!real.includes(MODULES)) return real;
  const inProject = real.slice(real.lastIndexOf(MODULES));
  const links = [workingDirectory, resolve(program), real]
    .flatMap(ancestorsOf)
    .map((folder) => join(folder, inProject));
  return links.find((link) => existsSync(link) && realpathSync(link) === real) ?? real;
}
