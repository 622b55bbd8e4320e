/** Reads the arguments of `.ci/run`. */
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { changedSince, commitOf } from "./checkout.ts";

export const HELP = `Usage: .ci/run [--since COMMIT] [--list]
       .ci/run --all [--fresh] [--seed SEED] [--list]

  --since COMMIT  select by the change since this commit (default: by what has changed since each check last passed)
  --all           run every check at full size, and fresh seeds; skip what has already passed so on this code
  --fresh         with --all, skip nothing
  --seed SEED     repeat the seeds of an earlier run
  --list          print the plan and run no check`;

export interface Options {
  /** The commit of `--since`, and the paths that have changed since. */
  readonly change?: { readonly base: string; readonly paths: readonly string[] };
  /** The first of the fresh seeds. Only `--all` has it. */
  readonly seed?: number;
  readonly isFresh?: boolean;
  readonly isList?: boolean;
}

const SEED_MAX = 2 ** 30;
const FLAG = { type: "boolean", default: false } as const;
const OPTIONS = { all: FLAG, fresh: FLAG, list: FLAG, seed: { type: "string" }, since: { type: "string" } } as const;

function seedOf(text = String(randomInt(1, SEED_MAX))): number {
  if (/^[1-9]\d*$/.test(text) && Number(text) <= SEED_MAX) return Number(text);
  throw new RangeError(`--seed must be a whole number from 1 to ${SEED_MAX}`);
}

/** @throws RangeError or TypeError if an argument is wrong. */
export function optionsOf(args: readonly string[]): Options {
  const { all, fresh, list, seed, since } = parseArgs({ args: [...args], options: OPTIONS }).values;
  if (all && since !== undefined) throw new RangeError("--all does not take --since");
  if (!all && (fresh || seed !== undefined)) throw new RangeError("--fresh and --seed need --all");
  if (all) return { seed: seedOf(seed), isFresh: fresh, isList: list };
  if (since === undefined) return { isList: list };
  const base = commitOf(since);
  if (base === undefined) throw new RangeError(`--since: this checkout has no commit ${since}`);
  return { change: { base, paths: changedSince(base) }, isList: list };
}
