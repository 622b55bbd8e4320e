/** Mutants of the rule that says which blocks hold a new state root. */
import { edit, type Mutation } from "./mutation.ts";

export const STATE_MUTATIONS: readonly Mutation[] = [
  {
    name: "a checkpoint repeats the previous state root",
    depth: "replica",
    faults: ["all"],
    seedsMax: 100,
    options: { n: 4, parameters: { checkpointRoots: true } },
    edits: [edit("core/src/config/parameters.ts", " || seq % checkpointInterval === 0", "")],
  },
];
