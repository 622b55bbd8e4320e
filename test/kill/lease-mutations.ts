/**
 * Mutants of a leader's lease reads, and of the rules that protect the leases of the services from a faulty primary. The
 * crash engines' lease mutants are in their own tests, which run faster.
 */
import { edit, type Mutation } from "./mutation.ts";

const FAULTY_PRIMARY = {
  depth: "replica",
  faults: ["none"],
  oracle: "leases",
  seedsMax: 200,
  options: { n: 4, mirrors: 0, chaosMs: 500, drawsFeatures: true, oracles: ["leases"] },
} as const;

export const LEASE_MUTATIONS: readonly Mutation[] = [
  {
    name: "a leader answers from its lease without checking the clock",
    seedsMax: 200,
    depth: "replica",
    faults: ["network"],
    options: {
      engine: "raft",
      n: 3,
      parameters: { requestTimeoutTicks: 50, disconnectTimeoutTicks: 5, statusIntervalTicks: 3, leaseTicks: 12 },
    },
    edits: [edit("runtime/src/reads/read-index.ts", "until !== undefined && isOver(clock, until)", "until === null")],
  },
  {
    ...FAULTY_PRIMARY,
    name: "leases: empty slots excuse a starving request",
    edits: [edit("pbft/src/liveness/term.ts", "if (oldest !== undefined) term.workAtMs = r.monotonicMs;", "")],
  },
  {
    ...FAULTY_PRIMARY,
    name: "leases: a proposal may be twice the precision ahead",
    edits: [
      edit("pbft/src/normal-case/timestamps.ts", "ahead > timestampPrecisionMs", "ahead > 2 * timestampPrecisionMs"),
    ],
  },
  {
    ...FAULTY_PRIMARY,
    name: "leases: a proposal may be dated back without limit",
    edits: [edit("pbft/src/normal-case/timestamps.ts", "-ahead > allowed", "-ahead > Infinity")],
  },
];
