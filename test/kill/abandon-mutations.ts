/** Mutants of the rule by which an operation is abandoned. Only two contradictory receipts count as a kill. */
import { edit, type Mutation } from "./mutation.ts";

const AUDITED = {
  depth: "replica",
  faults: ["byzantine"],
  oracle: "receipts",
  seedsMax: 400,
  options: { n: 4, changes: 0, mirrors: 0, chaosMs: 200, habits: [], drawsFeatures: true, oracles: ["receipts"] },
} as const;

export const ABANDON_MUTATIONS: readonly Mutation[] = [
  {
    ...AUDITED,
    name: "a quorum of stuck replicas suffices to abandon an operation",
    edits: [
      edit(
        "client/src/epochs/abandon-rule.ts",
        "const waived =",
        "if (pledged.length > 2 * epoch.cluster.f) return []; const waived =",
      ),
    ],
  },
  {
    ...AUDITED,
    name: "a replica pledges to abandon an operation that it finished before a crash",
    edits: [edit("runtime/src/supervision/finished-slots.ts", "seq <= this.#highest || ", "")],
  },
];
