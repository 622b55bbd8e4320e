/** The command line of `pnpm sim:kill`. */
import { checked, print, runCommand } from "../../packages/simulator/src/cli/command.ts";
import { integer } from "../../packages/simulator/src/cli/values.ts";
import { kill, parsePart, type KillFlags } from "./command.ts";

await runCommand("pnpm sim:kill", (program, done) =>
  program
    .description("Runs mutation testing: the simulator must detect each mutant within its budget of seeds.")
    .option("--only <text>", "run only the mutants whose name contains this text")
    .option("--part <K/N>", "run only part K of N equal parts, such as 3/8", checked(parsePart))
    .option("--out <file>", "write the table to a file as well")
    .option("--state <file>", "the file that saves results, so that an interrupted run can resume")
    .option("--workers <N>", "the number of mutants to test in parallel", checked(integer("--workers", 1)))
    .action(async (flags: Omit<KillFlags, "print">) => done(await kill({ ...flags, print }))),
);
