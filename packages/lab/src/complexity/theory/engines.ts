/** A table that compares the costs of consensus protocols, including some that Narses does not implement. */

export interface EngineForm {
  readonly name: string;
  readonly formula: string;
  readonly messages: (n: number) => number;
  /** Signatures made per batch. */
  readonly signatures: string;
  readonly delays: string;
  readonly faults: "Byzantine" | "crash";
  /** Set if Narses implements this engine and the benchmark counts its messages. */
  readonly counted?: true;
}

const times =
  (factor: number) =>
  (n: number): number =>
    factor * (n - 1);

/**
 * The point-to-point messages between replicas per decided batch, with one leader and no faults. "Alone" means that no
 * batch follows, so announcing the decision takes extra messages.
 */
export const ENGINES: readonly EngineForm[] = [
  {
    name: "PBFT",
    formula: "2n(n−1)",
    messages: (n) => 2 * n * (n - 1),
    signatures: "2n",
    delays: "5",
    faults: "Byzantine",
    counted: true,
  },
  {
    name: "Tendermint",
    formula: "(n−1)(2n+1)",
    messages: (n) => (n - 1) * (2 * n + 1),
    signatures: "2n+1",
    delays: "5",
    faults: "Byzantine",
  },
  {
    name: "HotStuff basic",
    formula: "8(n−1)",
    messages: times(8),
    signatures: "3n+1",
    delays: "9",
    faults: "Byzantine",
  },
  {
    name: "Linear PBFT",
    formula: "5(n−1)",
    messages: times(5),
    signatures: "2n",
    delays: "7",
    faults: "Byzantine",
  },
  {
    name: "SBFT fast path",
    formula: "3(n−1), +2(n−1) with execution proofs",
    messages: times(3),
    signatures: "n BLS (+n, +n)",
    delays: "5 (6)",
    faults: "Byzantine",
  },
  {
    name: "HotStuff chained",
    formula: "2(n−1)",
    messages: times(2),
    signatures: "n+1",
    delays: "9",
    faults: "Byzantine",
  },
  {
    name: "Basic Paxos",
    formula: "5(n−1)",
    messages: times(5),
    signatures: "0",
    delays: "6",
    faults: "crash",
    counted: true,
  },
  {
    name: "Raft, alone",
    formula: "4(n−1)",
    messages: times(4),
    signatures: "0",
    delays: "4",
    faults: "crash",
    counted: true,
  },
  {
    name: "Multi-Paxos, alone",
    formula: "4(n−1)",
    messages: times(4),
    signatures: "0",
    delays: "4",
    faults: "crash",
    counted: true,
  },
  { name: "ZAB", formula: "3(n−1)", messages: times(3), signatures: "0", delays: "4", faults: "crash" },
  { name: "Raft", formula: "2(n−1)", messages: times(2), signatures: "0", delays: "4", faults: "crash", counted: true },
  {
    name: "Multi-Paxos",
    formula: "2(n−1)",
    messages: times(2),
    signatures: "0",
    delays: "4",
    faults: "crash",
    counted: true,
  },
];
