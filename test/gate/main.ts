/** The gate. `.ci/run` starts it in the root of the checkout, once the dependencies are installed. */
import { rmSync } from "node:fs";
import { availableParallelism } from "node:os";
import { readTree } from "./checkout.ts";
import { COMPILED, script, variablesOf } from "./checks.ts";
import { gapsOf } from "./coverage.ts";
import { HELP, optionsOf, type Options } from "./options.ts";
import { planOf, planText, type Plan } from "./plan.ts";
import { runChecks } from "./pool.ts";
import { Stages, type Stage } from "./stages.ts";

/** The installed programs stay here between runs. PostgreSQL's user must be able to read them. */
const PROGRAMS = "/var/cache/narses-ci";
/** Every later process starts from this bundle. Several would otherwise build it at once. */
const BUNDLE: Stage = { name: "bundle", command: ["node", "packages/narses/bin/narses.js", "--version"] };
const PACK: Stage = { name: "pack", command: ["node", "test/package/pack.ts"] };

const print = (text: string): void => void process.stdout.write(`${text}\n`);
const stages = new Stages(print);

async function inTurn(list: readonly Stage[]): Promise<void> {
  for (const stage of list) await stages.run(stage);
}

/** Installs the programs and builds the bundle, beside the static checks. */
async function prepare({ hasStaticChecks, needsAllPrograms }: Plan): Promise<void> {
  const flags = needsAllPrograms ? [] : ["--fixed-list"];
  const staticChecks = (...names: readonly string[]): readonly Stage[] =>
    hasStaticChecks ? names.map((name) => script(name)) : [];
  // Most static checks use one core, so two run at a time.
  await Promise.all([
    stages.run({ name: "programs", command: ["timeout", "1200", ".ci/programs", PROGRAMS, ...flags] }),
    inTurn([...staticChecks("format", "lint"), BUNDLE]),
    // Some tests import the compiled packages, which both `shape` and `types` write.
    inTurn(hasStaticChecks ? staticChecks("shape", "dead-code") : [script("types")]),
  ]);
}

/** Returns false if the run has stopped before its last check. */
async function run(plan: Plan, options: Options): Promise<boolean> {
  // A plain run answers early. A shard goes on, because no other shard has its checks.
  const mustStop = (): boolean => options.kind === "plain" && stages.failures.length > 0;
  if (mustStop()) return false;
  process.env["PATH"] = `${PROGRAMS}/bin:${process.env["PATH"]}`;
  await prepare(plan);
  if (mustStop()) return false;

  const variables = variablesOf(options.kind === "search" ? options.seed : undefined);
  const quickTests: Stage = { name: "npm test", command: ["npm", "test"], variables, tests: [] };
  await Promise.all([inTurn(plan.hasQuickTests ? [quickTests] : []), stages.run(PACK)]);
  if (mustStop()) return false;

  rmSync(COMPILED, { recursive: true, force: true });
  // Many tests wait for real time or for other processes, so there is one more slot than there are cores.
  await runChecks(plan.checks, availableParallelism() + 1, (check) => stages.run(check));
  return true;
}

function howToRepeat(options: Options): readonly string[] {
  if (options.kind !== "search") return [];
  const { seed, shard } = options;
  return [`To repeat this search: .ci/run --search --seed ${seed} --shard ${shard.number}/${shard.count}`];
}

async function gate(options: Options): Promise<void> {
  const tree = readTree();
  const plan = planOf(tree, options);
  stages.failures.push(...gapsOf(tree));
  if (options.isList) {
    print([planText(plan), ...stages.failures.map((gap) => `FAILED ${gap}`)].join("\n"));
    return;
  }
  const notes = [...howToRepeat(options)];
  print([planText(plan), ...notes].join("\n"));
  if (!(await run(plan, options))) notes.push("The later checks did not run, because an earlier one failed.");
  notes.push(`The run took ${process.uptime().toFixed(0)} s. Most of its stages overlap.`);
  print(`\n${stages.summary(notes)}`);
}

async function main(args: readonly string[]): Promise<number> {
  if (args.includes("--help") || args.includes("-h")) {
    print(HELP);
    return 0;
  }
  let options: Options;
  try {
    options = optionsOf(args);
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\n\n${HELP}\n`);
    return 2;
  }
  await gate(options);
  return stages.failures.length === 0 ? 0 : 1;
}

process.exitCode = await main(process.argv.slice(2));
