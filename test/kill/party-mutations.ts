/** Mutants of admission by party. */
import { edit, type Mutation } from "./mutation.ts";

const AMONG_PARTIES = {
  depth: "replica",
  faults: ["network", "crash"],
  seedsMax: 40,
  options: { n: 4, changes: 0, mirrors: 0, habits: [], drawsFeatures: true, parameters: { admitsByParty: true } },
} as const;

export const PARTY_MUTATIONS: readonly Mutation[] = [
  {
    ...AMONG_PARTIES,
    name: "parties: execution trusts the replica that admitted a bundle",
    edits: [edit("execution/src/executor/bundle.ts", "return result === ADMITTED ? undefined : result;", "return;")],
  },
  {
    ...AMONG_PARTIES,
    name: "parties: a refusal leaves its request id unused",
    edits: [
      edit("execution/src/executor/bundle.ts", "markExecuted(session, rid);\n    if (!ran &&", "if (!ran &&"),
      edit("execution/src/executor/bundle.ts", "const isKeyed =", "markExecuted(session, rid);\nconst isKeyed ="),
    ],
  },
];
