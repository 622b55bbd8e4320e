/** Joins the commands of the command kit with those of the lab. */
import { runCommandLine as runCommands, type CommandLineOptions, type Exit, type Surroundings } from "@narses/cli";
import { registerLab } from "@narses/lab";

/**
 * Runs the complete `narses` program on `argv` (without node and script), and returns the exit status. A failed command
 * is reported on `stderr` and does not throw. To choose the name and the commands yourself, use `runProgram`.
 *
 * @example await runProcess((argv, surroundings) => runCommandLine(argv, surroundings, { commands: [registerMine] }));
 */
export function runCommandLine(
  argv: readonly string[],
  surroundings: Surroundings,
  { commands = [] }: CommandLineOptions = {},
): Promise<Exit> {
  return runCommands(argv, surroundings, { commands: [registerLab, ...commands] });
}
