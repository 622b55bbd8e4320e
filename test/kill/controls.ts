/**
 * Negative controls, which run correct code with more faults than it tolerates. Each enables a single oracle, which
 * must report a violation.
 */
import type { OracleName } from "../../packages/simulator/src/oracles/index.ts";
import type { FaultKind, SimOptions } from "../../packages/simulator/src/options.ts";
import type { Mutation } from "./mutation.ts";

export interface Control extends Mutation {
  readonly oracle: OracleName;
}

function control(
  name: string,
  oracle: OracleName,
  faults: FaultKind,
  options: Mutation["options"],
  depth: "engine" | "replica",
  seedsMax: number,
): Control {
  return {
    name: `${name}: ${oracle} alone`,
    oracle,
    edits: [],
    seedsMax,
    depth,
    faults: [faults],
    options: { ...options, oracles: [oracle] },
  };
}

/** Two of four replicas are Byzantine. They do not break agreement, but give clients the same false answer. */
const LIE_TO_CLIENTS: Omit<SimOptions, "seed"> = { n: 4, byzantine: 2, policies: ["status-liar"] };

export const NEGATIVE_CONTROLS: readonly Control[] = [
  control("f + 1 equivocate", "agreement", "byzantine", { n: 4, byzantine: 2, policies: ["equivocate"] }, "engine", 40),
  control("f + 1 twins", "agreement", "byzantine", { n: 4, byzantine: 2, policies: ["twins"] }, "engine", 40),
  control("f + 1 equivocate", "state", "byzantine", { n: 4, byzantine: 2, policies: ["equivocate"] }, "replica", 40),
  control("f + 1 give clients the same false answer", "validity", "byzantine", LIE_TO_CLIENTS, "replica", 20),
  control("f + 1 give clients the same false answer", "linearizability", "byzantine", LIE_TO_CLIENTS, "replica", 20),
  control(
    "f + 1 give clients the same false answer",
    "linearizability-search",
    "byzantine",
    LIE_TO_CLIENTS,
    "replica",
    20,
  ),
  control(
    "three of four disks lose synced data or corrupt it",
    "linearizability",
    "disk",
    { n: 4, byzantine: 3 },
    "replica",
    200,
  ),
];
