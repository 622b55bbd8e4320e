/** Mutants of the rules by which replicas share decoded values and hash their state. */
import { edit, type Mutation } from "./mutation.ts";

const STATE = { depth: "replica", faults: ["all"], seedsMax: 100 } as const;
const options = { n: 4, parameters: { checkpointRoots: true } };

export const STATE_MUTATIONS: readonly Mutation[] = [
  {
    ...STATE,
    name: "shared values outlive a state transfer",
    options,
    edits: [
      edit(
        "execution/src/executor/executor.ts",
        "tools.table.reset();\n      tools.shared?.clear();",
        "tools.table.reset();",
      ),
    ],
  },
  {
    ...STATE,
    name: "a checkpoint repeats the previous state root",
    options,
    edits: [edit("core/src/parameters.ts", " || seq % checkpointInterval === 0", "")],
  },
];
