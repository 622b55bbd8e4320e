/** The command line of `pnpm sim:twins`, and its workers. */
import { checked, print, runCommand } from "../../packages/simulator/src/cli/command.ts";
import { integer } from "../../packages/simulator/src/cli/values.ts";
import { isWorker, serve } from "../../packages/simulator/src/cli/worker.ts";
import { twins, type TwinsFlags } from "./command.ts";
import { LEADERS, type Leaders } from "./enumerate.ts";
import { runTwinsJob } from "./job.ts";

function leaders(text: string): Leaders {
  const found = LEADERS.find((one) => one === text);
  if (found === undefined) throw new RangeError(`--leaders must be one of ${LEADERS.join(", ")}, got ${text}`);
  return found;
}

if (isWorker()) serve(runTwinsJob);
else
  await runCommand("pnpm sim:twins", (program, done) =>
    program
      .description("Tries all two-way partitions of a cluster in which some replicas run as two copies (twins).")
      .option("--n <N>", "the number of replicas", checked(integer("--n", 1)), 4)
      .option(
        "--twins <T>",
        "how many replicas run as two copies; more than f is expected to break agreement",
        checked(integer("--twins", 0)),
        1,
      )
      .option("--classic", "run the view change of the paper, in place of the compact one", false)
      .option("--rounds <R>", "the number of rounds in each scenario", checked(integer("--rounds", 1)), 7)
      .option(
        "--leaders <who>",
        "who leads each round: in-turn (the next replica), same-or-next (a view may last several rounds) or any",
        checked(leaders),
        "in-turn",
      )
      .option("--workers <N>", "the number of worker processes", checked(integer("--workers", 1)))
      .option("--state <file>", "the file that saves finished parts, so that an interrupted run can resume")
      .action(async (flags: Omit<TwinsFlags, "print">) => done(await twins({ ...flags, print }))),
  );
