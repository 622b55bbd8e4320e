/** Decides what a run does. The plan depends only on the files of the checkout and on the arguments. */
import { posix } from "node:path";
import type { Tree } from "./checkout.ts";
import { homeOf, searchChecks, smallChecks, type Check } from "./checks.ts";
import type { Options } from "./options.ts";
import { heaviestFirst, shardOf } from "./shards.ts";

/** Every plain run has these checks, after the static checks and `npm test`. An entry may hold a `*`. */
export const FIXED: readonly string[] = [
  "a few seeds",
  "test/stored/clusters*.long.test.ts",
  "test/releases/rolling-upgrade.long.test.ts",
  "test/package/install.long.test.ts",
  "test/package/manuals.long.test.ts",
  "apps/ledger/test/recommended.long.test.ts",
  // Any source can change the counted costs, or gain a slow regular expression.
  "bench (slow tests)",
  "test/gate (slow tests)",
];

export interface Plan {
  readonly hasStaticChecks: boolean;
  readonly hasQuickTests: boolean;
  /** The fixed list needs only a few of the programs that `.ci/programs` can install. */
  readonly needsAllPrograms: boolean;
  /** The checks begin in this order. */
  readonly checks: readonly Check[];
}

export const isNamedBy = (entry: string, { name }: Check): boolean => posix.matchesGlob(name, entry);

const isFixed = (check: Check): boolean => FIXED.some((entry) => isNamedBy(entry, check));

export function planOf(tree: Tree, options: Options): Plan {
  if (options.kind === "plain") {
    const homes = new Set<string | undefined>(options.changed.map(homeOf));
    const checks = heaviestFirst(smallChecks(tree).filter((check) => isFixed(check) || homes.has(check.home)));
    return { hasStaticChecks: true, hasQuickTests: true, needsAllPrograms: !checks.every(isFixed), checks };
  }
  const checks = options.kind === "all" ? smallChecks(tree) : searchChecks(tree, options.seed);
  const isFirst = options.shard.number === 1;
  return {
    hasStaticChecks: isFirst && options.kind === "all",
    // The search has the quick tests too, because their fuzzers take its seed.
    hasQuickTests: isFirst,
    needsAllPrograms: true,
    checks: shardOf(checks, options.shard),
  };
}

export function planText({ hasStaticChecks, hasQuickTests, checks }: Plan): string {
  return [
    ...(hasStaticChecks ? ["the static checks"] : []),
    ...(hasQuickTests ? ["npm test"] : []),
    ...checks.map(({ name }) => name),
  ].join("\n");
}
