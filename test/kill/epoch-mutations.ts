/** Mutants of the handover from one epoch to the next. */
import { edit, type Mutation } from "./mutation.ts";

const CHANGES = { n: 4, changes: 3 } as const;

export const EPOCH_MUTATIONS: readonly Mutation[] = [
  {
    name: "votes go on above the last slot of an epoch",
    seedsMax: 40,
    options: CHANGES,
    edits: [
      edit(
        "pbft/src/state/state.ts",
        "Math.min(r.stable.seq + r.config.parameters.logWindow, r.lastSlot ?? Infinity)",
        "r.stable.seq + r.config.parameters.logWindow",
      ),
    ],
  },
  {
    name: "an epoch ends right after the slot that decides it",
    seedsMax: 40,
    depth: "replica",
    options: CHANGES,
    edits: [
      edit(
        "membership/src/change.ts",
        "Math.ceil((decided + current.logWindow) / step)",
        "Math.ceil((decided + 1) / step)",
      ),
    ],
  },
  {
    name: "a replica does not ask for the epochs that it missed",
    seedsMax: 40,
    depth: "replica",
    options: CHANGES,
    edits: [edit("runtime/src/epochs/next-epoch-watch.ts", "if (!this.#busy) this.#askAfter(EPOCH_GRACE_MS);", "")],
  },
  {
    name: "f + 1 answers of none end the search for the next epoch",
    seedsMax: 200,
    depth: "replica",
    options: { engine: "raft", n: 3, changes: 3 },
    edits: [
      edit("client/src/epochs/fetch-links.ts", "confirming.size >= quorums.strong", "confirming.size >= quorums.weak"),
    ],
  },
  {
    name: "replicas answer fast reads after the last slot of their epoch",
    seedsMax: 400,
    depth: "replica",
    faults: ["byzantine", "network"],
    options: { n: 7, changes: 3, parameters: { fastReads: true } },
    edits: [edit("runtime/src/reads/fast-read.ts", "if (hasEnded()) {", "if (hasEnded() && seq < 0) {")],
  },
  {
    name: "a second change moves the end of an epoch",
    seedsMax: 40,
    depth: "replica",
    options: CHANGES,
    edits: [
      edit(
        "execution/src/reconfiguration/change.ts",
        "if (planned !== undefined) return",
        "if (planned !== undefined && planned.from < 0) return",
      ),
    ],
  },
  {
    name: "an epoch keeps f and Q of the first one",
    seedsMax: 40,
    depth: "replica",
    options: CHANGES,
    edits: [
      edit(
        "runtime/src/wiring/ordering.ts",
        "epoch, quorums: quorums(replicas.length, f),",
        "epoch, quorums: epochs?.first.quorums ?? quorums(replicas.length, f),",
      ),
    ],
  },
];
