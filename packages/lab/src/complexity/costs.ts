/** Names what is counted, and for which clusters. */

/** "classic" is PBFT without the parameter `compactViewChange`. */
export type Protocol = "pbft" | "linear" | "raft" | "paxos" | "classic";

export const PROTOCOLS: Readonly<Record<Protocol, { readonly title: string; readonly messages: string }>> = {
  pbft: { title: "PBFT", messages: "2n(n − 1)" },
  linear: { title: "PBFT, linear mode", messages: "5(n − 1)" },
  raft: { title: "Raft", messages: "2(n − 1)" },
  paxos: { title: "Multi-Paxos", messages: "2(n − 1)" },
  classic: { title: "PBFT, classic", messages: "2n(n − 1)" },
};

/** Any other name in a report is that of a sketch. */
export const isEngine = (name: string): name is Protocol => Object.hasOwn(PROTOCOLS, name);

export type CostName = "messages" | "bytes" | "signaturesMade" | "signaturesChecked" | "diskWaits" | "delays";

/** The costs of one batch between the replicas, summed over all of them. Requests and replies are not included. */
export type Costs = Readonly<Record<CostName, number>>;

export const COSTS: readonly (readonly [name: CostName, title: string])[] = [
  ["messages", "messages"],
  ["bytes", "bytes"],
  ["signaturesMade", "signatures made"],
  ["signaturesChecked", "signatures checked"],
  ["diskWaits", "disk waits"],
  ["delays", "message delays"],
];

export interface Load {
  /** The operations of a batch, which one client signs together. */
  readonly operations: number;
  readonly payloadBytes: number;
}

export interface Cluster {
  readonly protocol: Protocol;
  readonly n: number;
  /** The number of backups that have crashed. The others still send to them. */
  readonly crashed: number;
}

export interface Row extends Cluster, Load {
  readonly counted: Costs;
  readonly closedForm: Costs;
}
