/** Finds the files that concern a check. An import graph would name nearly every source, and miss child processes. */
import { posix } from "node:path";
import type { Tree } from "./checkout.ts";
import type { Check } from "./checks.ts";
import type { Risk } from "./risks.ts";

const RELATIVE_PATH = /"((?:\.{1,2}\/)*[\w-][\w./-]*\.\w+)"/g;
/** The risks decide about these files. */
const PRODUCT = /\/(?:src|bin)\/|(?:^|\/)(?:package\.json|README\.md)$/;

const isProse = (path: string): boolean => /\.(?:md|png|svg)$/.test(path);

/** No code imports these files, so they can change the result only of the checks that read them. */
export const standsAlone = (path: string): boolean =>
  isProse(path) || path.endsWith(".long.test.ts") || path === "bench/figures.json";

/** Returns the test files, and the helpers, samples and pages that they name by a relative path, to any depth. */
function filesOf(tests: readonly string[], tree: Tree): ReadonlySet<string> {
  const existing = new Set(tree.paths);
  const found = new Set(tests);
  for (const file of found) {
    if (!/\.(?:ts|mjs)$/.test(file)) continue;
    for (const [, name = ""] of tree.text(file).matchAll(RELATIVE_PATH)) {
      const path = posix.join(posix.dirname(file), name);
      if (existing.has(path) && !PRODUCT.test(path)) found.add(path);
    }
  }
  return found;
}

export const namesCheck = ({ run }: Risk, { name }: Check): boolean => run.some((start) => name.startsWith(start));

/** Prose matches only a start that says so, because a package's README does not endanger its tests. */
export const startsWithAny = (path: string, starts: readonly string[]): boolean =>
  starts.some(
    (start) => path.startsWith(start) && (!isProse(path) || start === path || start.startsWith("apps/docs/")),
  );

export function concerns(check: Check, risks: readonly Risk[], tree: Tree): (path: string) => boolean {
  const own = filesOf(check.tests ?? [], tree);
  const starts = [
    ...(check.when ?? []),
    ...risks.filter((risk) => namesCheck(risk, check)).flatMap(({ when }) => when),
  ];
  return (path) => own.has(path) || startsWithAny(path, starts);
}
