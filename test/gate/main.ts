/** The gate. `.ci/run` starts it in the root of the checkout, once the dependencies are installed. */
import { writeFileSync } from "node:fs";
import manifest from "../../package.json" with { type: "json" };
import { filterOf } from "./checkout.ts";
import durations from "./durations.json" with { type: "json" };
import { HELP, planOf, planText, type Plan } from "./plan.ts";
import slow from "./slow.json" with { type: "json" };
import { Stages } from "./stages.ts";

/** The installed programs stay here between runs. PostgreSQL's user must be able to read them. */
const PROGRAMS = "/var/cache/narses-ci";
const PNPM = ["npx", "--yes", manifest.packageManager, "run"] as const;
/** Only its own stage and the installed package use the addon, so the other tests show that Narses works without it. */
const NO_ADDON = { NARSES_ADDON: "off" };

const stages = new Stages();
const print = (text: string): unknown => process.stdout.write(`${text}\n`);
const install = (name: string, tests: readonly string[]): Promise<void> =>
  stages.step(name, ["timeout", "1200", ".ci/programs", PROGRAMS, ...tests]);

async function scripts(...lines: readonly string[]): Promise<void> {
  for (const line of lines) await stages.step(line, [...PNPM, ...line.split(" ")]);
}

async function checkAddon({ hasRustTests }: Plan): Promise<void> {
  await scripts("addon");
  const crate = "--manifest-path=packages/crypto/addon/Cargo.toml";
  // Other compiler flags would replace the compiled crates, which the installation test reuses.
  const target = "--target-dir=packages/crypto/addon/target/test";
  if (hasRustTests)
    await stages.step("the addon's own tests", ["cargo", "test", "--quiet", "--release", "--locked", crate, target]);
  await stages.tests("tests with the addon", ["npx", "vitest", "run", "packages/crypto"], { NARSES_ADDON: "required" });
}

async function simulate({ hasBasics, mutants, seed }: Plan): Promise<void> {
  if (hasBasics) await scripts("prove", "sim:ci");
  await scripts(`sim kill --part ${mutants}`);
  if (seed === undefined) return;
  await scripts(
    `sim run ${seed} --seeds 500`,
    `sim run ${seed} --seeds 2000 --depth engine`,
    `sim run ${seed} --seeds 100 --profile current`,
    `sim run ${seed} --seeds 100 --aged`,
    `sim:crash ${seed} 2000`,
  );
}

async function runShortTests(variables: NodeJS.ProcessEnv): Promise<void> {
  await stages.tests("npm test", ["npm", "test"], variables);
  const cases = slow.map((file) => ({ file }));
  await stages.tests("slow tests", ["npx", "vitest", "run", ...slow], variables, cases);
}

async function runLongTests({ cases, seed }: Plan): Promise<void> {
  const size = seed === undefined ? {} : { NARSES_E2E: "full", NARSES_E2E_SEED: String(seed) };
  const seconds = await stages.tests(
    "long tests",
    [...PNPM, "test:long", ...cases.map(filterOf)],
    { ...NO_ADDON, ...size },
    cases,
  );
  if (process.env["DURATIONS_REWRITE"] !== "1" || stages.failures.length > 0) return;
  for (const { file, title } of cases) if (title !== undefined) delete seconds[file];
  const sorted = Object.fromEntries(Object.entries({ ...durations, ...seconds }).sort());
  writeFileSync(new URL("durations.json", import.meta.url), `${JSON.stringify(sorted, null, 2)}\n`);
}

async function run(plan: Plan): Promise<void> {
  process.env["PATH"] = `${PROGRAMS}/bin:${process.env["PATH"]}`;
  // Most static checks use one core, so two run at a time. No test runs if one of them fails.
  const checks = plan.hasBasics ? [scripts("format", "lint", "shape", "dead-code"), scripts("docs:check")] : [];
  await Promise.all([install("programs for npm test", ["--quick"]), ...checks]);
  if (stages.failures.length > 0) return;

  const installed = install(
    "programs for the long tests",
    plan.cases.map(({ file }) => file),
  );
  const fuzzing = plan.seed === undefined ? {} : { NARSES_FUZZ_SEED: String(plan.seed) };
  if (plan.hasBasics) await runShortTests({ ...NO_ADDON, ...fuzzing });
  const mutated = plan.generated === undefined ? [] : [scripts(`mutate ${plan.generated}`)];
  await Promise.all([installed, simulate(plan), ...mutated, ...(plan.hasBasics ? [checkAddon(plan)] : [])]);
  await runLongTests(plan);
}

async function main(args: readonly string[]): Promise<number> {
  if (args.includes("--help") || args.includes("-h")) {
    print(HELP);
    return 0;
  }
  let plan: Plan;
  try {
    plan = planOf(args);
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\n\n${HELP}\n`);
    return 2;
  }
  const repeat = `To repeat this run: .ci/run ${plan.repeat}`;
  print(`${planText(plan)}\n${repeat}`);
  if (args.includes("--list")) return 0;
  await run(plan);
  print(`\n${repeat}\nThe stages took ${process.uptime().toFixed(0)} s. Some of them overlap.\n${stages.summary()}`);
  return stages.failures.length === 0 ? 0 : 1;
}

process.exitCode = await main(process.argv.slice(2));
