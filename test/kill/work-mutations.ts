/** Mutants of the budget of work. */
import { edit, type Mutation } from "./mutation.ts";

const BUDGETED = {
  depth: "replica",
  faults: ["none"],
  seedsMax: 100,
  options: { n: 4, changes: 0, mirrors: 0, habits: [], drawsFeatures: true },
} as const;

export const WORK_MUTATIONS: readonly Mutation[] = [
  {
    ...BUDGETED,
    name: "a cached value costs no work",
    edits: [edit("execution/src/state/shared-values.ts", "spendOnRead(meter, entry.price);", "")],
  },
  {
    ...BUDGETED,
    name: "a FIFO bundle overtakes deferred operations",
    edits: [edit("execution/src/executor/bundle.ts", "= wouldOvertake(session, bundle);", "= false;")],
  },
];
