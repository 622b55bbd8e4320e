/** The gate. `.ci/run` starts it in the root of the checkout, once the dependencies are installed. */
import { rmSync } from "node:fs";
import { availableParallelism } from "node:os";
import { commitOf, readTree, RECORD } from "./checkout.ts";
import { checksOf, COMPILED, GENERATED, script, variablesOf } from "./checks.ts";
import { gapsOf } from "./coverage.ts";
import { HELP, optionsOf, type Options } from "./options.ts";
import { planOf, planText, type Job, type Plan } from "./plan.ts";
import { runPlan } from "./pool.ts";
import { readRuns, writeRuns } from "./record.ts";
import { RISKS } from "./risks.ts";
import { Stages, type Outcome, type Stage } from "./stages.ts";

/** The installed programs stay here between runs. PostgreSQL's user must be able to read them. */
const PROGRAMS = "/var/cache/narses-ci";
/** The queue gets the time until then. The rest of the fifteen minutes allows for wrong estimates. */
const QUEUE_ENDS_SECONDS = 13 * 60;

const print = (text: string): void => void process.stdout.write(`${text}\n`);
const stages = new Stages(print);

const install = (name: string, ...flags: readonly string[]): Promise<Outcome> =>
  stages.run({ name, command: ["timeout", "1200", ".ci/programs", PROGRAMS, ...flags] });

async function inTurn(...list: readonly Stage[]): Promise<void> {
  for (const stage of list) await stages.run(stage);
}

async function runShortStages(options: Options): Promise<void> {
  // Every later process starts from this bundle. Several would otherwise build it at once.
  const bundle: Stage = { name: "bundle", command: ["node", "packages/narses/bin/narses.js", "--version"] };
  // Most static checks use one core, so two run at a time.
  await Promise.all([
    install("programs for npm test", "--quick"),
    inTurn(script("format"), script("lint"), bundle),
    inTurn(script("shape"), script("dead-code")),
  ]);
  if (stages.failures.length > 0) return;
  await Promise.all([
    stages.run({ name: "npm test", command: ["npm", "test"], variables: variablesOf(options), tests: [] }),
    stages.run({ name: "pack", command: ["node", "--import", "tsx", "test/package/pack.ts"] }),
    install("programs for the long tests"),
  ]);
}

/** Runs a plan, reports each finished check, and returns the notes for the summary. */
async function run(plan: Plan, options: Options, finished: (job: Job, outcome: Outcome) => void): Promise<string[]> {
  process.env["PATH"] = `${PROGRAMS}/bin:${process.env["PATH"]}`;
  await runShortStages(options);
  if (stages.failures.length > 0) return ["The later checks did not run, because an earlier stage failed."];
  rmSync(COMPILED, { recursive: true, force: true });
  const postponed = new Set(plan.postponed);
  await runPlan(plan, {
    // Many tests wait for real time or for other processes.
    slots: availableParallelism() + 1,
    secondsLeft: () => (stages.failures.length > 0 ? -1 : QUEUE_ENDS_SECONDS - process.uptime()),
    run: async (job) => {
      const outcome = await stages.run(job.check);
      postponed.delete(job);
      finished(job, outcome);
      return outcome.seconds;
    },
  });
  const more = `The change concerns ${postponed.size} more checks than fit into one run. The next run begins with them.`;
  return [`Commit ${RECORD}, so that the next gate knows what has passed.`, ...(postponed.size > 0 ? [more] : [])];
}

async function gate(options: Options): Promise<number> {
  const tree = readTree();
  const runs = readRuns(RECORD);
  const lastMutated = runs.of(GENERATED, "small");
  const base = options.change?.base ?? (lastMutated && commitOf(lastMutated.commit));
  const checks = checksOf(tree, options, base);
  stages.failures.push(...gapsOf(RISKS, checks, tree.paths));
  if (stages.failures.length > 0) {
    print(stages.summary());
    return 1;
  }
  const plan = planOf({ checks, risks: RISKS, tree, runs }, options);
  const repeat = options.seed === undefined ? [] : [`To repeat these seeds: .ci/run --all --seed ${options.seed}`];
  print([planText(plan), ...repeat].join("\n"));
  if (options.isList) return 0;

  const commit = commitOf("HEAD")?.slice(0, 10) ?? "none";
  // All checks of a run get one date. If a later change concerns too many of them, the shortest then come first.
  const date = `${new Date().toISOString().slice(0, 19)}Z`;
  const names = new Set([{}, { seed: 1 }].flatMap((size) => checksOf(tree, size).map(({ name }) => name)));
  const notes = await run(plan, options, ({ check, inputs }, { hasPassed, seconds }) => {
    if (!hasPassed) runs.failed(check.name);
    else runs.passed({ check: check.name, size: plan.size, commit, date, seconds: Math.ceil(seconds) }, inputs);
    writeRuns(RECORD, runs, names);
  });
  const took = `The stages took ${process.uptime().toFixed(0)} s. Most of them overlap.`;
  print(`\n${stages.summary([took, ...repeat, ...notes])}`);
  return stages.failures.length === 0 ? 0 : 1;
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
  return gate(options);
}

process.exitCode = await main(process.argv.slice(2));
