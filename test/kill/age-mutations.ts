/** Mutants that only an old cluster exposes. All but the last behave like release 0.6. */
import { edit, type Mutation } from "./mutation.ts";

const AGED = {
  depth: "replica",
  faults: ["crash"],
  seedsMax: 60,
  options: { n: 4, changes: 3, mirrors: 0, habits: [], aged: true },
} as const;

export const AGE_MUTATIONS: readonly Mutation[] = [
  {
    ...AGED,
    name: "age: a noted view counts for any epoch",
    edits: [edit("runtime/src/vote-history/noted.ts", "(noted.epoch ?? epoch) < epoch ?", "epoch < 0 ?")],
  },
  {
    ...AGED,
    name: "age: the marker never names its epoch",
    edits: [
      edit("runtime/src/vote-history/open.ts", "const { sharedFrom } = current;", "const sharedFrom = Infinity;"),
    ],
  },
  {
    ...AGED,
    name: "age: the superblock keeps 32 bits of a view",
    edits: [edit("storage/src/superblock.ts", "putU64(bytes, 84, view);", "putU64(bytes, 84, view % 2 ** 32);")],
  },
  {
    ...AGED,
    name: "age: a session number has 53 bits",
    edits: [
      edit(
        "core/src/protocol/session-number.ts",
        "SESSION_ANCHORS: number = 2 ** 44",
        "SESSION_ANCHORS: number = 2 ** 33",
      ),
    ],
  },
  {
    ...AGED,
    name: "age: an epoch begins in the views of the one before",
    oracle: "vote-history",
    edits: [
      edit("execution/src/reconfiguration/change.ts", "view(start.firstView + VIEWS_PER_EPOCH)", "start.firstView"),
    ],
  },
];
