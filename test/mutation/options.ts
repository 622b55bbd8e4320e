/** Turns the arguments of `pnpm mutate` into a choice of mutants. */
import { parseArgs } from "node:util";
import { changedSince, commitOf } from "../gate/checkout.ts";
import type { Mutant } from "./generate.ts";
import { hashOf } from "./journal.ts";

export const HELP = `Usage: pnpm mutate [PATH...] [--since COMMIT] [--max N] [--fresh] [--list] [--json]

  PATH            mutate only the sources whose path begins like this (default: all in test/mutation/targets.ts)
  --since COMMIT  mutate only the sources that have changed since this commit
  --max N         try at most N mutants; the commit of --since decides which
  --fresh         neither read nor write the results of other runs
  --list          print the mutants and run no test
  --json          print one line of JSON for each package, or for each listed mutant

Examples:
  pnpm mutate packages/pbft/src/view-change/backing.ts
  pnpm mutate --since main --max 100`;

export interface Options {
  readonly paths: readonly string[];
  readonly base: string | undefined;
  readonly max: number;
  readonly isFresh: boolean;
  readonly isList: boolean;
  readonly isJson: boolean;
}

const FLAG = { type: "boolean", default: false } as const;
const OPTIONS = { since: { type: "string" }, max: { type: "string" }, fresh: FLAG, list: FLAG, json: FLAG } as const;

/** @throws RangeError or TypeError if an argument is wrong. */
export function optionsOf(args: readonly string[]): Options {
  const { values, positionals: paths } = parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  const { since, max } = values;
  const base = since === undefined ? undefined : commitOf(since);
  if (since !== undefined && base === undefined) throw new RangeError(`--since: this checkout has no commit ${since}`);
  if (max !== undefined && !/^[1-9]\d*$/.test(max)) throw new RangeError("--max must be a whole number above 0");
  return { paths, base, max: Number(max ?? Infinity), isFresh: values.fresh, isList: values.list, isJson: values.json };
}

/** @throws RangeError if a path has no mutants, because a misspelt path would otherwise pass. */
export function choose(all: readonly Mutant[], { paths, base, max }: Options): readonly Mutant[] {
  const empty = paths.find((path) => !all.some(({ file }) => file.startsWith(path)));
  if (empty !== undefined) throw new RangeError(`${empty} has no mutants; test/mutation/targets.ts lists the sources`);
  const changed = base === undefined ? undefined : changedSince(base);
  const wanted = all
    .filter(({ file }) => paths.length === 0 || paths.some((path) => file.startsWith(path)))
    .filter(({ file }) => changed?.includes(file) ?? true);
  if (wanted.length <= max) return wanted;
  return wanted.toSorted((a, b) => (hashOf(base, a.id) < hashOf(base, b.id) ? -1 : 1)).slice(0, max);
}
