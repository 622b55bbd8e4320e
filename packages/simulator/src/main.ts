/**
 * The simulator's command line: `pnpm sim [seed] …`, `pnpm sim minimise` and `pnpm sim replay FILE`. A run prints its
 * plan, its outcome and the command that repeats it. The exit code names the class of failure (see `cli/exit.ts`).
 */
import type { EngineName } from "@narses/core";
import { type Command, Option } from "commander";
import { POLICY_NAMES } from "./adversaries/index.ts";
import { checked, print, runCommand } from "./cli/command.ts";
import type { ExitCode } from "./cli/exit.ts";
import { defaultWorkers } from "./cli/pool.ts";
import { HELP_AFTER } from "./cli/help.ts";
import { PROGRAM } from "./cli/program.ts";
import { minimiseSeed, replayFile } from "./cli/replay.ts";
import { run } from "./cli/run.ts";
import { runSeeds } from "./cli/seeds.ts";
import { depth, engine, faultKind, integer, oracles, policies } from "./cli/values.ts";
import { isWorker, serve } from "./cli/worker.ts";
import type { FeatureOptions } from "./features/draw.ts";
import { FAULT_KINDS, refuseOtherProfile, type FaultKind, type SimOptions } from "./options.ts";
import type { Depth } from "./base/depth.ts";

interface RunCommand {
  readonly engine?: EngineName | "pbft";
  readonly seeds: number;
  readonly trace: number;
  readonly faults?: FaultKind;
  readonly n?: number;
  readonly byzantine?: number;
  readonly policies?: NonNullable<SimOptions["policies"]>;
  readonly oracles?: NonNullable<SimOptions["oracles"]>;
  readonly chaos?: number;
  readonly changes?: number;
  readonly mirrors?: number;
  readonly features: boolean;
  readonly upgrade?: boolean;
  readonly aged?: boolean;
  readonly linear?: boolean;
  readonly classic?: boolean;
  readonly checkpointRoots?: boolean;
  readonly workers?: number;
  readonly depth?: Depth;
  readonly seed?: number;
  readonly app?: string;
  readonly chart?: string;
  readonly from: number;
  readonly to?: number;
  readonly state?: string;
}

/** `--profile current` names the default, so it changes nothing. */
const profileOption = (): Option => new Option("--profile <name>").argParser(checked(refuseOtherProfile)).hideHelp();

function addRun(program: Command, done: (code: ExitCode) => void): Command {
  return program
    .command("run", { isDefault: true })
    .description("run one seed or many (this is the default command, so `run` may be omitted)")
    .argument("[seed]", "the seed that determines every random decision (default: 1)", checked(integer("seed", 0)))
    .option("--seed <S>", "the seed, as an alternative to the argument", checked(integer("--seed", 0)))
    .option("--app <file>", "a module that exports a state machine as `app`, and `operation(random, client)`")
    .addOption(profileOption())
    .option("--seeds <N>", "run N seeds: seed, seed+1, …", checked(integer("--seeds", 1)), 1)
    .option("--engine <name>", "the consensus engine: pbft, raft or paxos (default: pbft)", checked(engine))
    .option("--faults <kind>", `the faults to inject: ${FAULT_KINDS.join(", ")} (default: random)`, checked(faultKind))
    .option(
      "--n <N>",
      "the number of replicas, 1 … 13 (default: random, and at least 4 with --app and Byzantine faults)",
      checked(integer("--n", 1)),
    )
    .option(
      "--byzantine <B>",
      "the number of Byzantine replicas; more than f may break safety (default: f with Byzantine faults)",
      checked(integer("--byzantine", 0)),
    )
    .option(
      "--policies <names>",
      `how the Byzantine replicas misbehave: ${POLICY_NAMES.slice(0, 3).join(",")}, …, twins`,
      checked(policies),
    )
    .option(
      "--oracles <names>",
      "the oracles that check the run, for testing one in isolation (default: all)",
      checked(oracles),
    )
    .option(
      "--chaos <ms>",
      "how long faults are injected, in virtual time (default: random)",
      checked(integer("--chaos", 1)),
    )
    .option(
      "--changes <C>",
      "how many reconfigurations of members, keys or parameters to attempt (default: random)",
      checked(integer("--changes", 0)),
    )
    .option("--no-features", "do not draw features such as linear mode or mirrors; runs with --app never draw them")
    .addOption(
      new Option("--aged", "begin in an old cluster, just below 2^20, 2^31, 2^32 or 2^33 slots and views").conflicts(
        "app",
      ),
    )
    .option("--linear", "run PBFT in linear mode, in which the primary relays the votes")
    .option("--classic", "run PBFT with the view change of the paper, in place of the compact one")
    .option("--checkpoint-roots", "hash the state only at checkpoints, and vary the sizes of the page caches")
    .option("--upgrade", "upgrade the rules of --app from its oldestVersion to its version during each run")
    .option(
      "--mirrors <M>",
      "how many mirrors follow the built-in counter and read from it",
      checked(integer("--mirrors", 0)),
    )
    .option("--trace <lines>", "print the last lines of the trace (60 on failure)", checked(integer("--trace", 0)), 0)
    .option(
      "--depth <what>",
      "replica runs whole replicas; engine runs only the PBFT engine, which is faster (default: replica)",
      checked(depth),
    )
    .option("--chart <file>", "draw the messages between --from and --to as an SVG chart")
    .option("--from <ms>", "the virtual time at which the chart begins", checked(integer("--from", 0)), 0)
    .option(
      "--to <ms>",
      "the virtual time at which the chart ends (default: the end of the run)",
      checked(integer("--to", 1)),
    )
    .option(
      "--workers <N>",
      `the number of worker processes for --seeds (default: ${defaultWorkers()})`,
      checked(integer("--workers", 1)),
    )
    .option("--state <file>", "the file that saves the progress of --seeds, so that an interrupted run can resume")
    .action(async (argument: number | undefined, o: RunCommand) => {
      if (o.aged === true && o.depth === "engine") program.error("error: --aged needs whole replicas; omit --depth");
      const seed = argument ?? o.seed ?? 1;
      const repeated: Readonly<Record<string, unknown>> = {
        engine: o.engine,
        faults: o.faults,
        n: o.n,
        byzantine: o.byzantine,
        policies: o.policies?.join(","),
        oracles: o.oracles?.join(","),
        chaos: o.chaos,
        changes: o.changes,
        mirrors: o.mirrors,
        upgrade: o.upgrade,
        aged: o.aged,
        linear: o.linear,
        classic: o.classic,
        "checkpoint-roots": o.checkpointRoots,
        "no-features": o.features ? undefined : true,
        depth: o.depth,
        app: o.app,
      };
      done(
        await run({
          seed,
          seeds: o.seeds,
          depth: o.depth ?? "replica",
          appPath: o.app,
          lines: o.trace,
          workers: o.workers,
          state: o.state,
          print,
          chart: o.chart === undefined ? undefined : { path: o.chart, fromMs: o.from, toMs: o.to },
          flags: Object.entries(repeated)
            .filter(([, value]) => value !== undefined)
            .map(([key, value]) => (value === true ? ` --${key}` : ` --${key} ${String(value)}`))
            .join(""),
          options: simOptions(o),
        }),
      );
    });
}

function addScenarios(program: Command, done: (code: ExitCode) => void): void {
  program
    .command("replay")
    .description("replay a scenario file, which records the random decisions of a run")
    .argument("<file>")
    .option("--app <file>", "the application's module, if it has moved since the scenario was written")
    .option("--trace <lines>", "print the last lines of the trace", checked(integer("--trace", 0)), 60)
    .option("--chart <file>", "draw the messages between --from and --to as an SVG chart")
    .option("--from <ms>", "the virtual time at which the chart begins", checked(integer("--from", 0)), 0)
    .option("--to <ms>", "the virtual time at which the chart ends", checked(integer("--to", 1)))
    .action(
      async (
        file: string,
        o: {
          readonly app?: string;
          readonly trace: number;
          readonly chart?: string;
          readonly from: number;
          readonly to?: number;
        },
      ) => {
        done(
          await replayFile({
            file,
            appPath: o.app,
            lines: o.trace,
            chart: o.chart === undefined ? undefined : { path: o.chart, fromMs: o.from, toMs: o.to },
            print,
          }),
        );
      },
    );
  program
    .command("minimise")
    .description("reduce a failing seed to the decisions that cause the failure, and write them to a scenario file")
    .argument("<seed>", "the failing seed", checked(integer("seed", 0)))
    .requiredOption("--out <file>", "the scenario file to write")
    .option("--app <file>", "the same value as in the failing run")
    .addOption(profileOption())
    .option("--faults <kind>", "the same value as in the failing run", checked(faultKind))
    .option("--n <N>", "the same value as in the failing run", checked(integer("--n", 1)))
    .option("--byzantine <B>", "the same value as in the failing run", checked(integer("--byzantine", 0)))
    .option("--policies <names>", "the same value as in the failing run", checked(policies))
    .option("--oracles <names>", "the same value as in the failing run", checked(oracles))
    .option("--chaos <ms>", "the same value as in the failing run", checked(integer("--chaos", 1)))
    .option("--changes <C>", "the same value as in the failing run", checked(integer("--changes", 0)))
    .option("--no-features", "as in the failing run")
    .option("--upgrade", "as in the failing run")
    .option("--linear", "as in the failing run")
    .option("--classic", "as in the failing run")
    .option("--checkpoint-roots", "as in the failing run")
    .option("--mirrors <M>", "the same value as in the failing run", checked(integer("--mirrors", 0)))
    .option("--depth <what>", "the same value as in the failing run", checked(depth))
    .action(async (seed: number, o: Partial<RunCommand> & { readonly out: string }) => {
      done(
        await minimiseSeed({
          options: { seed, ...simOptions(o) },
          depth: o.depth ?? "replica",
          appPath: o.app,
          out: o.out,
          print,
        }),
      );
    });
}

const simOptions = (o: Partial<RunCommand>): Omit<FeatureOptions, "seed"> => ({
  drawsFeatures: o.features !== false && o.app === undefined,
  ...(o.engine !== undefined && o.engine !== "pbft" && { engine: o.engine }),
  ...(o.faults !== undefined && { faults: o.faults }),
  ...(o.n !== undefined && { n: o.n }),
  ...(o.byzantine !== undefined && { byzantine: o.byzantine }),
  ...(o.policies !== undefined && { policies: o.policies }),
  ...(o.chaos !== undefined && { chaosMs: o.chaos }),
  ...(o.oracles !== undefined && { oracles: o.oracles }),
  ...(o.changes !== undefined && { changes: o.changes }),
  ...(o.upgrade === true && { upgrade: true }),
  ...(o.aged === true && { aged: true }),
  ...((o.linear === true || o.classic === true || o.checkpointRoots === true) && {
    parameters: {
      ...(o.linear === true && { linear: true }),
      ...(o.classic === true && { compactViewChange: false }),
      ...(o.checkpointRoots === true && { checkpointRoots: true }),
    },
  }),
  ...(o.mirrors !== undefined && { mirrors: o.mirrors }),
});

if (isWorker()) serve(runSeeds);
else
  await runCommand(PROGRAM, (program, done) => {
    program.description(
      "Simulates a whole Narses cluster in one thread, injects faults and checks the run with oracles. " +
        "The same seed gives the same trace, byte for byte.",
    );
    const runs = addRun(program, done);
    program.addHelpText("after", () => `\n${runs.helpInformation()}${HELP_AFTER}`);
    addScenarios(program, done);
  });
