/** Creates and runs a command line of the simulator, and turns its errors into exit codes. */
import process from "node:process";
import { CommandError } from "@narses/core";
import { Command, CommanderError, InvalidArgumentError } from "commander";
import { EXIT, type ExitCode } from "./exit.ts";
import { ToolError } from "./tool-error.ts";

export const print = (line: string): void => void process.stdout.write(`${line}\n`);

/** Wraps a flag's parser so that its errors are reported as usage errors. */
export const checked =
  <T>(parse: (text: string) => T) =>
  (text: string): T => {
    try {
      return parse(text);
    } catch (error) {
      throw new InvalidArgumentError(error instanceof Error ? error.message : String(error));
    }
  };

function report(error: unknown): ExitCode {
  if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.ok : EXIT.usage;
  if (error instanceof ToolError || error instanceof CommandError || error instanceof RangeError) {
    print(error.message);
    return EXIT.usage;
  }
  if (error instanceof Error && "syscall" in error) {
    print(`${error.message}: check the path`);
    return EXIT.usage;
  }
  const cause = error instanceof Error ? (error.stack ?? error.message) : String(error);
  print(`the simulator itself failed, so there is no result for the code under test: ${cause}`);
  return EXIT.tool;
}

/** Runs the program that `define` describes on the arguments of this process. An action passes its code to `done`. */
export async function runCommand(
  name: string,
  define: (program: Command, done: (code: ExitCode) => void) => void,
): Promise<void> {
  const done = (code: ExitCode): void => {
    process.exitCode = code;
  };
  const program = new Command(name)
    .exitOverride()
    .showHelpAfterError(`(run ${name} --help for usage)`)
    .configureOutput({ writeErr: (text) => void process.stdout.write(text) });
  define(program, done);
  try {
    await program.parseAsync(process.argv.slice(2), { from: "user" });
  } catch (error) {
    done(report(error));
  }
}
