/** Parses a command line, runs one command, and returns its exit status. */
import { setMaxListeners } from "node:events";
import { Command, CommanderError } from "commander";
import { EXIT, type Exit } from "./failure.ts";
import { createOutput, toJson, type Stream } from "./output.ts";
import { createRunner, type Runner } from "./context.ts";
import { groupItems } from "./help-groups.ts";

/** The streams, environment and stop signal of a program. `runProcess` provides those of the current process. */
export interface Surroundings {
  readonly stdout: Stream;
  readonly stderr: Stream;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Aborted when the command is to stop. */
  readonly signal: AbortSignal;
}

/** A function that adds commands to `program`, and attaches their handlers with `runner`. */
export type Register = (program: Command, runner: Runner) => void;

/**
 * Registers a command or group whose options are loaded only when it is called. The top-level help needs only its name
 * and description, so the program starts quickly. `usage` is the command's name, followed by its arguments.
 * @example
 * // vote.ts exports `addVote(command, runner)`, which adds the options and calls `runner.run`.
 * const commands = [lazily("vote <NAME>", "cast a vote", async () => (await import("./vote.ts")).addVote)];
 */
export const lazily =
  (usage: string, description: string, load: () => Promise<(command: Command, runner: Runner) => void>): Register =>
  (program, runner) => {
    const command = program.command(usage).description(description);
    program.hook("preSubcommand", async (_program, called) => {
      if (called === command) (await load())(command, runner);
    });
  };

/** Describes a command-line program for `runProgram`: its name, its help text and its commands. */
export interface Program {
  readonly name: string;
  readonly description: string;
  readonly version: string;
  /** The help text below the list of commands, such as exit statuses and first steps. */
  readonly epilogue: string;
  /** The commands. The help groups them by purpose, and keeps this order within a group. */
  readonly commands: readonly Register[];
}

/**
 * Shows the usage line after an error. Commander always reports the last argument as missing, even if the user omitted
 * an earlier one.
 */
function withUsage(command: Command): void {
  const path = (of: Command): string => (of.parent === null ? of.name() : `${path(of.parent)} ${of.name()}`);
  command.showHelpAfterError(`usage: ${path(command)} ${command.usage()}; --help has examples`);
  command.hook("preSubcommand", (_command, called) => withUsage(called));
}

/**
 * Runs the command line `argv` (without node and script) and returns the exit status. A failed command is reported on
 * `stderr` and does not throw.
 * @example
 * const product: Product = { name: "tally", operation: "vote", directory: "./tally", loadApp: async () => () => app };
 * const commands: Register[] = [
 *   (program, runner) => registerStart(program, runner, product),
 *   (program, runner) => registerStatus(program, runner, product),
 * ];
 * const tally = { name: "tally", description: "Counts votes.", version: "1.0.0", epilogue: "", commands };
 * await runProcess((argv, surroundings) => runProgram(argv, surroundings, tally));
 */
export async function runProgram(
  argv: readonly string[],
  { stdout, stderr, env, signal }: Surroundings,
  parts: Program,
): Promise<Exit> {
  setMaxListeners(0, signal); // Every operation in flight adds a listener.
  const wantsJson = argv.includes("--json");
  const program = new Command(parts.name)
    .description(parts.description)
    .version(parts.version)
    .option("--json", "print one JSON document on stdout, errors as JSON on stderr")
    .showSuggestionAfterError()
    .configureHelp({ subcommandTerm: (command) => command.name(), groupItems })
    .exitOverride()
    .configureOutput({
      writeOut: (text) => void stdout.write(text),
      writeErr: (text) => void (wantsJson ? undefined : stderr.write(text)),
    })
    .addHelpText("after", parts.epilogue);
  const runner = createRunner((json) => ({ output: createOutput({ json, stdout, stderr, env }), env, signal }));
  for (const register of parts.commands) register(program, runner);
  // This hook must run after the hooks that load commands.
  program.hook("preSubcommand", (_program, called) => withUsage(called));
  try {
    // Rewrite `help COMMAND` as `COMMAND --help`, because commander's own help would not load lazy options.
    const [first, ...words] = argv;
    await program.parseAsync(first === "help" && words.length > 0 ? [...words, "--help"] : argv, { from: "user" });
    return runner.exit;
  } catch (error) {
    // The parser of an option may read a file, and fails like a command then.
    if (!(error instanceof CommanderError)) return createOutput({ json: wantsJson, stdout, stderr, env }).fail(error);
    if (error.exitCode === 0) return EXIT.ok;
    if (wantsJson)
      stderr.write(
        `${toJson({ error: { code: "USAGE", message: error.message.replace(/^error: /, ""), exit: EXIT.usage, data: { reason: error.code } } })}\n`,
      );
    return EXIT.usage;
  }
}
