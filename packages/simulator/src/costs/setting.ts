/** Describes a cluster whose work and traffic take time, and the load on it. */
import type { ClusterConfig, Parameters } from "@narses/core";
import type { Distances } from "../links/distances.ts";
import type { Job } from "./jobs.ts";

/** The time that work takes on a replica's only thread, in microseconds. The work of clients is free. */
export const PRICES = {
  operation: 100,
  block: 200,
  signature: 25,
  signatureCheck: 60,
  /** The sender and the receiver each pay for a frame and for its bytes. */
  frame: 25,
  frameByte: 0.0025,
  logByte: 0.002,
  /** This is a mean, of which a quarter is random. */
  sync: 2_000,
} as const;

/** A group of equal clients. Each has its own key and machine, and replaces every operation that is answered. */
export interface Load {
  readonly clients: number;
  /** The operations that each client keeps in flight. The default is 1. */
  readonly inFlight?: number;
  /** The default is 128. */
  readonly payloadBytes?: number;
  /** If it is set, each operation is this job instead of plain bytes. */
  readonly job?: Job | undefined;
  /** The mean pause after an answer. By default there is none. */
  readonly thinkMs?: number;
  /** The uplink of each client in Mbit/s. The default is that of the replicas. */
  readonly mbit?: number;
  /** If any group names a party, the cluster admits by party. All other keys then belong to one further party. */
  readonly party?: string;
}

export interface Setting {
  /** The default is 1. */
  readonly seed?: number | string;
  /** The default is "pbft". "classic" is PBFT without `compactViewChange`. */
  readonly protocol?: "pbft" | "linear" | "classic" | "raft" | "paxos";
  /** The default is 4. */
  readonly n?: number;
  /** These replace parameters that a new cluster gets. */
  readonly parameters?: Partial<Parameters>;
  /** The default is a local network. */
  readonly distances?: Distances;
  /** The uplink of each machine in Mbit/s. The default is 1,000. */
  readonly mbit?: number;
  /** The factor by which all work takes longer, for each replica. The default is 1. */
  readonly slowness?: readonly number[];
  /** The keys that approve reconfigurations. */
  readonly admins?: ClusterConfig["admins"];
  readonly load: readonly [Load, ...Load[]];
}
