/** Finds the tests that no run would reach, and the names that the gate lists in vain. */
import { posix } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { parse } from "yaml";
import type { Tree } from "./checkout.ts";
import { smallChecks } from "./checks.ts";
import { LONG_TESTS } from "./folders.ts";
import { FIXED, isNamedBy } from "./plan.ts";
import slow from "./slow.json" with { type: "json" };

interface Job {
  readonly with?: { readonly arguments?: string };
  readonly strategy?: { readonly matrix?: unknown };
}

function strayLongTests({ paths }: Tree): readonly string[] {
  return paths
    .filter((path) => /\.long\.test\.\w+$/.test(path))
    .filter((path) => !LONG_TESTS.some((pattern) => posix.matchesGlob(path, pattern)))
    .map((path) => `no shard runs ${path}; a long test must match one of ${LONG_TESTS.join(", ")}`);
}

function staleNames(tree: Tree): readonly string[] {
  const checks = smallChecks(tree);
  const fixed = FIXED.filter((entry) => !checks.some((check) => isNamedBy(entry, check)));
  const missing = slow.filter((path) => !tree.paths.includes(path));
  return [
    ...fixed.map((entry) => `no check is named ${entry}; correct the fixed list in test/gate/plan.ts`),
    ...missing.map((path) => `${path} does not exist; correct test/gate/slow.json`),
  ];
}

function hasEveryShard({ with: inputs, strategy }: Job): boolean {
  const count = /--shard \$\{\{ matrix\.shard \}\}\/(\d+)/.exec(inputs?.arguments ?? "")?.[1];
  if (count === undefined) return false;
  return isDeepStrictEqual(strategy?.matrix, { shard: Array.from({ length: Number(count) }, (_, index) => index + 1) });
}

function missingShards(tree: Tree): readonly string[] {
  const jobs = tree.paths
    .filter((path) => posix.matchesGlob(path, ".github/workflows/*.yml"))
    .flatMap((path) => {
      const workflow = parse(tree.text(path)) as { readonly jobs: Readonly<Record<string, Job>> };
      return Object.values(workflow.jobs).map((job) => ({ path, job, flags: job.with?.arguments?.split(" ") ?? [] }));
    });
  const incomplete = jobs.filter(({ job, flags }) => flags.includes("--shard") && !hasEveryShard(job));
  const unused = ["--all", "--search"].filter((flag) => !jobs.some(({ flags }) => flags.includes(flag)));
  return [
    ...incomplete.map(({ path }) => `${path} leaves out a shard; its matrix must list every shard from 1 to N`),
    ...unused.map((flag) => `no workflow in .github/workflows runs .ci/run ${flag}`),
  ];
}

/** Returns a message for each gap, which says how to close it. */
export const gapsOf = (tree: Tree): readonly string[] => [
  ...strayLongTests(tree),
  ...staleNames(tree),
  ...missingShards(tree),
];
