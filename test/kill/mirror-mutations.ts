/** Mutants of the rules by which a mirror trusts blocks and knows that a read is fresh. */
import { edit, type Mutation } from "./mutation.ts";

const MIRRORED = { depth: "replica", faults: ["all", "byzantine", "network"] } as const;

export const MIRROR_MUTATIONS: readonly Mutation[] = [
  {
    ...MIRRORED,
    name: "a replica gives mirrors its executed slot as the read index",
    faults: ["byzantine"],
    seedsMax: 100,
    options: { n: 4, mirrors: 2, changes: 0, chaosMs: 1_000, habits: [], parameters: { fastReads: false } },
    edits: [edit("pbft/src/state/read-mark.ts", "return seqNum(mark);", "return r.executed;")],
  },
  {
    ...MIRRORED,
    name: "a mirror executes a block whose hash only one replica reports",
    seedsMax: 200,
    options: { n: 4, mirrors: 2, changes: 0 },
    edits: [edit("client/src/blocks/tips.ts", "other === hash).length >= needed", "other === hash).length >= 1")],
  },
];
