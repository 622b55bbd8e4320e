/** Defines the context that every command receives, and runs command handlers as commander actions. */
import { dirname } from "node:path";
import type { Command } from "commander";
import { NarsesError } from "@narses/core";
import { keepingOwners } from "./as-root.ts";
import { survivingHangUp } from "./hang-up.ts";
import { EXIT, type Exit } from "./failure.ts";
import type { Output } from "./output.ts";

/** What a command handler receives from its program. A handler uses it instead of the global `process`. */
export interface CommandContext {
  /** Prints results, notes and progress, and respects `--json`. */
  readonly output: Output;
  /** The environment variables. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Aborted by SIGINT or SIGTERM. */
  readonly signal: AbortSignal;
}

/** The positional arguments of a command. An optional one that was left out is undefined. */
export type Args = readonly (string | undefined)[];

/** Creates the context for one command run. `json` is known only after the options are parsed. */
export type OpenContext = (json: boolean) => CommandContext;

/** What a command declares about itself. */
interface CommandTraits<Flags> {
  /** The command runs until it is stopped, so SIGHUP ends it only if its terminal has closed. */
  readonly isServer?: boolean;
  /** Returns the homes whose stores the command opens. If root runs it, new files there go to the homes' owners. */
  readonly homes?: (flags: Flags, args: Args) => readonly (string | undefined)[];
}

/** Connects command handlers to commands. It prints whatever a handler throws, and records the exit status. */
export interface Runner {
  /**
   * Makes `handler` the action of `command`. The handler receives the positional arguments in `args`, and the options
   * of the command and its parents in `flags`. It returns the exit status, or undefined for success.
   */
  run<Flags>(
    command: Command,
    handler: (context: CommandContext, args: Args, flags: Flags) => Promise<Exit | undefined>,
    traits?: CommandTraits<Flags>,
  ): void;
  /** The exit status of the command that ran. */
  readonly exit: Exit;
}

/** Adds the matching `stop` command to a DATA_DIR_LOCKED error, if the program has that command. */
function explainLocked(error: unknown, command: Command, home: string | undefined): unknown {
  if (!(error instanceof NarsesError) || error.code !== "DATA_DIR_LOCKED") return error;
  let program = command;
  while (program.parent !== null) program = program.parent;
  if (!program.commands.some((each) => each.name() === "stop")) return error;
  const advice = `${program.name()} stop --home ${home ?? dirname(String(error.data["path"]))}`;
  return new NarsesError(error.code, `${error.message}. To stop it: ${advice}`, error.data, { cause: error });
}

/** Creates a `Runner`. `runProgram` does this itself, so call it only if you build the root command yourself. */
export function createRunner(openContext: OpenContext): Runner {
  let exit: Exit = EXIT.ok;
  return {
    get exit() {
      return exit;
    },
    run: <Flags>(
      command: Command,
      handler: (context: CommandContext, args: Args, flags: Flags) => Promise<Exit | undefined>,
      { isServer = false, homes }: CommandTraits<Flags> = {},
    ) => {
      command.action(async () => {
        const flags: Flags & { readonly json?: boolean; readonly home?: string } = command.optsWithGlobals();
        const context = openContext(flags.json === true);
        const args = command.processedArgs as Args;
        const work = (): Promise<Exit | undefined> => {
          const opened = homes?.(flags, args).filter((home) => home !== undefined) ?? [];
          return keepingOwners(opened, () => handler(context, args, flags));
        };
        try {
          exit = (await (isServer ? survivingHangUp(work) : work())) ?? EXIT.ok;
        } catch (error) {
          exit = context.output.fail(explainLocked(error, command, flags.home));
        }
      });
    },
  };
}

/**
 * Returns the required positional argument at `index`. The parser has already checked that the user passed it.
 * @throws RangeError when the argument is absent, which means that the command does not declare it as required.
 */
export function argument(args: Args, index: number): string {
  const value = args[index];
  if (value === undefined) throw new RangeError(`argument ${index} is missing`);
  return value;
}
