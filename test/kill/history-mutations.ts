/** Mutants of the rules that keep the history. The first three behave like release 0.5. */
import { edit, type Mutation } from "./mutation.ts";

const PRUNING = {
  depth: "replica",
  faults: ["crash"],
  seedsMax: 300,
  oracle: "history",
  // With a short log and many epochs, a replica that was away often needs a state transfer, which leaves a gap.
  options: {
    n: 4,
    changes: 3,
    chaosMs: 4_000,
    clients: 2,
    mirrors: 0,
    habits: [],
    drawsFeatures: true,
    parameters: { checkpointInterval: 2, logWindow: 4, pipelineDepth: 2 },
  },
} as const;

export const HISTORY_MUTATIONS: readonly Mutation[] = [
  {
    ...PRUNING,
    name: "history: the blocks below a gap count as old",
    edits: [
      edit(
        "runtime/src/transfer/pruner.ts",
        "Math.min(first - 1, await limit())",
        'Math.min(Math.max(first - 1, "days" in policy ? (blocks.gaps.at(-1)?.last ?? 0) : 0), await limit())',
      ),
    ],
  },
  {
    ...PRUNING,
    name: "history: a state transfer drops blocks without a certificate",
    edits: [edit("runtime/src/transfer/transfer.ts", "if (blocks.discard === undefined) return", "return")],
  },
  {
    ...PRUNING,
    name: "history: a replica leaves without handing its blocks over",
    edits: [edit("runtime/src/epochs/epoch-manager.ts", "instance.core.offer,", "undefined,")],
  },
  {
    ...PRUNING,
    name: "history: the pruner does not wait for the archive",
    edits: [edit("runtime/src/transfer/pruner.ts", "Math.min(old, expendable)", "old")],
  },
];
