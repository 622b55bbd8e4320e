/** Reads the arguments of `.ci/run`. */
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { changedSince, commitOf } from "./checkout.ts";
import type { Shard } from "./shards.ts";

export const HELP = `Usage: .ci/run [--since COMMIT] [--list]
       .ci/run --all [--shard K/N] [--list]
       .ci/run --search [--seed SEED] [--shard K/N] [--list]

Without arguments, the gate runs its fixed list.

  --since COMMIT  add the long and slow tests of the packages that have changed since this commit
  --all           run every check at its small size
  --search        run fresh seeds, all mutants, and the tests at full size
  --seed SEED     repeat the seeds of an earlier search
  --shard K/N     run only part K of N, such as 2/6
  --list          print the checks and run none`;

export type Options = { readonly isList: boolean } & (
  | { readonly kind: "plain"; readonly changed: readonly string[] }
  | { readonly kind: "all"; readonly shard: Shard }
  | { readonly kind: "search"; readonly shard: Shard; readonly seed: number }
);

const SEED_MAX = 2 ** 30;
const SHARDS_MAX = 256;
const FLAG = { type: "boolean", default: false } as const;
const TEXT = { type: "string" } as const;
const OPTIONS = { all: FLAG, search: FLAG, list: FLAG, seed: TEXT, shard: TEXT, since: TEXT } as const;

function seedFrom(text = String(randomInt(1, SEED_MAX))): number {
  if (/^[1-9]\d*$/.test(text) && Number(text) <= SEED_MAX) return Number(text);
  throw new RangeError(`--seed must be a whole number from 1 to ${SEED_MAX}`);
}

function shardFrom(text = "1/1"): Shard {
  const match = /^([1-9]\d*)\/([1-9]\d*)$/.exec(text);
  const shard = { number: Number(match?.[1]), count: Number(match?.[2]) };
  if (shard.number <= shard.count && shard.count <= SHARDS_MAX) return shard;
  throw new RangeError(`--shard must be K/N, where K is from 1 to N, and N is at most ${SHARDS_MAX}`);
}

function changedFrom(commit: string | undefined): readonly string[] {
  if (commit === undefined) return [];
  const base = commitOf(commit);
  if (base === undefined) throw new RangeError(`--since: this checkout has no commit ${commit}`);
  return changedSince(base);
}

/** @throws RangeError or TypeError if an argument is wrong. */
export function optionsOf(args: readonly string[]): Options {
  const { all, search, list: isList, seed, shard, since } = parseArgs({ args: [...args], options: OPTIONS }).values;
  if ([all, search, since !== undefined].filter(Boolean).length > 1)
    throw new RangeError("--since, --all and --search exclude each other");
  if (search) return { kind: "search", shard: shardFrom(shard), seed: seedFrom(seed), isList };
  if (seed !== undefined) throw new RangeError("--seed needs --search");
  if (all) return { kind: "all", shard: shardFrom(shard), isList };
  if (shard !== undefined) throw new RangeError("--shard needs --all or --search");
  return { kind: "plain", changed: changedFrom(since), isList };
}
