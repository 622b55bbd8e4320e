/** The examples and exit codes that `--help` prints after the options. */
import { EXIT } from "./exit.ts";
import { PROGRAM } from "./program.ts";

const EXAMPLES: readonly (readonly [string, string])[] = [
  ["--app ./my-app.ts --seed 42 --faults byzantine", "run your application with one seed"],
  ["--app ./my-app.ts --seeds 1000", "run a thousand seeds on all cores; an interrupted run resumes"],
  [
    "--app ./my-app.ts --seed 42 --chart out.svg --from 200 --to 260",
    "draw the messages between 200 and 260 ms as an SVG chart",
  ],
  ["42 --trace 100", "run the built-in counter and print the last 100 lines of the trace"],
  [
    "7 --n 4 --byzantine 2 --faults byzantine",
    "run with more than f Byzantine replicas, so that an oracle may report a violation",
  ],
  [
    "minimise 7 --n 4 --byzantine 2 --faults byzantine --out bug.json",
    "reduce a failing seed to a small scenario file",
  ],
  ["replay bug.json", "replay that scenario file"],
];

const EXIT_CODES: readonly (readonly [number, string])[] = [
  [EXIT.ok, "success"],
  [EXIT.crash, "crash: an exception or a broken invariant in a correct replica"],
  [EXIT.safety, "safety: an oracle saw replicas or answers that contradict each other"],
  [EXIT.liveness, "liveness: the cluster did not make progress in time after the faults ended"],
  [EXIT.coverage, "coverage: nothing failed, but the run did not exercise everything that it should"],
  [EXIT.usage, "wrong usage, or a file that cannot be read, written or loaded"],
  [EXIT.tool, "the simulator itself failed"],
  [EXIT.interrupted, "interrupted: if there is a state file, the same command resumes the run"],
];

export const HELP_AFTER: string = [
  "",
  "Examples:",
  ...EXAMPLES.map(([args, what]) => `  ${PROGRAM} ${args}\n      ${what}`),
  "",
  "Exit codes:",
  ...EXIT_CODES.map(([code, what]) => `  ${String(code).padStart(3)}  ${what}`),
].join("\n");
