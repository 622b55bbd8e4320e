/** Mutants of the rules by which a backup accepts the certificates that the primary relays in linear mode. */
import { edit, type Mutation } from "./mutation.ts";

const LINEAR = { depth: "engine", faults: ["byzantine"], seedsMax: 200 } as const;
const parameters = { linear: true };

export const LINEAR_MUTATIONS: readonly Mutation[] = [
  {
    ...LINEAR,
    name: "linear mode: a relayed prepared certificate is not checked",
    options: { n: 4, parameters, policies: ["false-collector"] },
    edits: [
      edit("pbft/src/linear/relayed-certificates.ts", "checkPrepared(r.config, message.certificate)", "undefined"),
    ],
  },
  {
    ...LINEAR,
    name: "linear mode: a relayed commit certificate is not checked",
    options: { n: 4, parameters, policies: ["false-collector"] },
    edits: [
      edit("pbft/src/linear/relayed-certificates.ts", "checkCommitted(r.config, message.certificate)", "undefined"),
    ],
  },
  {
    ...LINEAR,
    name: "linear mode: a relayed certificate prepares a proposal with another digest",
    options: { n: 4, parameters, policies: ["equivocate"] },
    edits: [edit("pbft/src/normal-case/vote.ts", "&& relayed.prePrepare.body.digest === digest", "")],
  },
];
