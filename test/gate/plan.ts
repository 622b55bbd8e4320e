/** Turns the arguments of `.ci/run` into the plan of one run. */
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { changedSince, commitOf, defaultBase, longFiles } from "./checkout.ts";
import { groupOf, select, SHARES, type Case } from "./select.ts";

export const HELP = `Usage: .ci/run [--since COMMIT] [--share K] [--list]
       .ci/run --all [--part K/N] [--seed SEED] [--list]

  --since COMMIT  where the change begins (default: the fork from origin/main, or else the parent commit)
  --share K       the rotating share, from 1 to ${SHARES} (default: chosen by the run number or the commit)
  --all           run all long tests at full size, all mutants, and fresh seeds
  --part K/N      run one of N parts, such as 2/8; only part 1 has the static checks and npm test
  --seed SEED     repeat the seeds of an earlier run
  --list          print the plan and run no check`;

export interface Plan {
  /** Whether the run has the static checks, `npm test`, the proof and the addon. */
  readonly hasBasics: boolean;
  /** Whether the run has the Rust tests of the addon, which compile all its crates a second time. */
  readonly hasRustTests: boolean;
  readonly cases: readonly Case[];
  /** The part of the mutants, as K/N. */
  readonly mutants: string;
  /** The arguments of `pnpm mutate`, which choose the generated mutants. Without them, none runs. */
  readonly generated?: string;
  /** The first of the fresh seeds. Only `--all` has them. */
  readonly seed?: number;
  /** The arguments that repeat this run. */
  readonly repeat: string;
}

const MUTANT_PARTS = 8;
const GENERATED_MAX = 100;
const PARTS_MAX = 32;
const SEED_MAX = 2 ** 30;
const OPTIONS = {
  all: { type: "boolean" },
  list: { type: "boolean" },
  part: { type: "string" },
  seed: { type: "string" },
  share: { type: "string" },
  since: { type: "string" },
} as const;

function integer(name: string, text: string | undefined, max: number): number {
  if (/^[1-9]\d*$/.test(text ?? "") && Number(text) <= max) return Number(text);
  throw new RangeError(`${name} must be a whole number from 1 to ${max}`);
}

function everything(partText = "1/1", seedText = String(randomInt(1, SEED_MAX))): Plan {
  const [, number, count] = /^(\d+)\/(\d+)$/.exec(partText) ?? [];
  const parts = integer("N in --part K/N", count, PARTS_MAX);
  const part = integer("K in --part K/N", number, parts);
  const seed = integer("--seed", seedText, SEED_MAX);
  const cases = groupOf(longFiles(), part, parts).map((file) => ({ file }));
  return {
    hasBasics: part === 1,
    hasRustTests: part === 1,
    cases,
    mutants: partText,
    ...(part === parts && { generated: "--fresh" }),
    seed,
    repeat: `--all --part ${partText} --seed ${seed}`,
  };
}

function quick(since: string | undefined, shareText: string | undefined): Plan {
  const base = since === undefined ? defaultBase() : commitOf(since);
  if (since !== undefined && base === undefined) throw new RangeError(`--since: this checkout has no commit ${since}`);
  const turn = Number(process.env["GITHUB_RUN_NUMBER"] ?? `0x${commitOf("HEAD")?.slice(0, 6) ?? 0}`);
  const share = integer("--share", shareText ?? String((turn % SHARES) + 1), SHARES);
  const changed = base === undefined ? [] : changedSince(base);
  return {
    hasBasics: true,
    hasRustTests: share === SHARES || changed.some((path) => path.startsWith("packages/crypto/addon/")),
    cases: select(longFiles(), changed, share),
    mutants: `${(share % MUTANT_PARTS) + 1}/${MUTANT_PARTS}`,
    ...(base !== undefined && { generated: `--fresh --since ${base.slice(0, 10)} --max ${GENERATED_MAX}` }),
    repeat: `--share ${share}${base === undefined ? "" : ` --since ${base.slice(0, 10)}`}`,
  };
}

/** @throws RangeError or TypeError if an argument is wrong. */
export function planOf(args: readonly string[]): Plan {
  const { all, part, seed, share, since } = parseArgs({ args: [...args], options: OPTIONS }).values;
  if (all && (share ?? since) !== undefined) throw new RangeError("--all takes neither --share nor --since");
  if (!all && (part ?? seed) !== undefined) throw new RangeError("--part and --seed need --all");
  return all ? everything(part, seed) : quick(since, share);
}

export function planText({ cases, mutants }: Plan): string {
  const left = longFiles().filter((file) => !cases.some((chosen) => chosen.file === file));
  return [
    `This run has part ${mutants} of the mutants, and these long tests:`,
    ...cases.map(({ file, title }) => `  ${file}${title === undefined ? "" : `, only "${title}"`}`),
    `It leaves out ${left.length} files of long tests.`,
    ...left.map((file) => `  ${file}`),
  ].join("\n");
}
