/** `pnpm mutate` generates mutants, and fails if one of them has neither a test that kills it nor an excuse. */
import { join } from "node:path";
import { mutantsOf, readExcuses } from "./catalogue.ts";
import type { Mutant } from "./generate.ts";
import { Hunt } from "./hunt.ts";
import { Journal } from "./journal.ts";
import { choose, HELP, optionsOf, type Options } from "./options.ts";
import { ROOT, TARGETS, type Target } from "./targets.ts";

const PROGRESS_STEP = 50;

interface Result {
  readonly target: string;
  readonly killed: number;
  readonly excused: number;
  readonly survivors: readonly string[];
  readonly failures: readonly string[];
}

const print = (text: string): unknown => process.stdout.write(`${text}\n`);
const describe = ({ id, line }: Mutant): string => `line ${line} of ${id}`;

async function runTarget(target: Target, mutants: readonly Mutant[], { isFresh }: Options): Promise<Result> {
  const excuses = readExcuses();
  const open = mutants.filter(({ id }) => !excuses.has(id));
  const path = join(ROOT, "node_modules/.cache/mutants", `${target.name}.jsonl`);
  const hunt = new Hunt(target, new Journal(isFresh ? undefined : path));
  try {
    process.stderr.write(`${target.name}: running the tests without a mutant\n`);
    const failures = await hunt.survey();
    const survivors: string[] = [];
    for (const [i, mutant] of open.entries()) {
      if (i % PROGRESS_STEP === 0) process.stderr.write(`${target.name}: ${i} of ${open.length} mutants are done\n`);
      const verdict = await hunt.judge(mutant.id);
      if (verdict !== "killed") survivors.push(`${verdict}: ${describe(mutant)}`);
    }
    const excused = mutants.length - open.length;
    return { target: target.name, killed: open.length - survivors.length, excused, survivors, failures };
  } finally {
    await hunt.close();
  }
}

function report({ target, killed, excused, survivors, failures }: Result): void {
  for (const line of [...survivors, ...failures]) print(line);
  print(`${target}: ${killed} killed, ${excused} excused, ${survivors.length} alive`);
  if (survivors.length > 0) print("Add a test for each mutant that is alive, or a reason in test/mutation/excused.");
}

async function main(args: readonly string[]): Promise<number> {
  if (args.includes("--help") || args.includes("-h")) {
    print(HELP);
    return 0;
  }
  const catalogue = TARGETS.map((target) => ({ target, mutants: mutantsOf(target) }));
  let options: Options;
  let chosen: ReadonlySet<Mutant>;
  try {
    options = optionsOf(args);
    chosen = new Set(
      choose(
        catalogue.flatMap(({ mutants }) => mutants),
        options,
      ),
    );
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\n\n${HELP}\n`);
    return 2;
  }
  if (chosen.size === 0) process.stderr.write("The chosen files have no mutants.\n");
  if (options.isList) {
    for (const mutant of chosen) print(options.isJson ? JSON.stringify(mutant) : describe(mutant));
    return 0;
  }
  let status = 0;
  for (const { target, mutants } of catalogue) {
    const own = mutants.filter((mutant) => chosen.has(mutant));
    if (own.length === 0) continue;
    const result = await runTarget(target, own, options);
    if (options.isJson) print(JSON.stringify(result));
    else report(result);
    if (result.survivors.length + result.failures.length > 0) status = 1;
  }
  return status;
}

process.exitCode = await main(process.argv.slice(2));
