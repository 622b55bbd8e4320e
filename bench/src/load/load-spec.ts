/** Defines the load generator's requests and reports. They are plain data, because they cross a process boundary. */
import type { ClusterConfig } from "@narses/core";

export interface OpenRequest {
  readonly cluster: ClusterConfig;
  /** The number of clients. Each has its own session, key and connections. */
  readonly clients: number;
  /** Bundles a client may have in flight. */
  readonly bundlesInFlight: number;
}

export interface FollowRequest {
  readonly cluster: ClusterConfig;
  /** The number of mirrors, which replace the earlier ones. Each has its own key and connections. */
  readonly mirrors: number;
}

export interface PeerRequest {
  /** "etcd" is the leanest client of etcd, and "etcd-keys" uses many keys through the usual gRPC library. */
  readonly client: "etcd" | "etcd-keys" | "cometbft" | "zookeeper" | "consul";
  /** host:port of the server to load. */
  readonly address: string;
  /** The number of clients. Each etcd client has its own connection. */
  readonly clients: number;
}

export interface LoadRequest {
  /**
   * Under closed load, every client keeps `inFlight` units outstanding. Under open load, units arrive at a fixed rate
   * whether or not earlier ones were answered.
   */
  readonly arrival:
    | { readonly type: "closed"; readonly inFlight: number }
    | { readonly type: "open"; readonly operationsPerSecond: number };
  /** The number of operations that are submitted together, under one signature. */
  readonly unit: number;
  readonly payloadBytes: number;
  readonly durationMs: number;
  /** Ends the run early once this many operations have been submitted. */
  readonly operationsMax?: number;
  /**
   * Makes each unit a query, which the clients have ordered, or the mirrors or a peer answer. With "event", each unit is
   * a write that ends when its watchers hear of it. With "dns", each unit is a question to a peer's DNS port.
   */
  readonly reads?: "ordered" | "mirror" | "peer" | "event" | "dns";
}

export const TIMELINE_PART_MS = 50;

export interface LoadReport {
  readonly operations: number;
  readonly failed: number;
  /** The operations that were not submitted because the backlog was full. They indicate an overloaded cluster. */
  readonly shed: number;
  readonly firstFailure: string | undefined;
  /** The time from the first arrival to the last answer. */
  readonly seconds: number;
  /**
   * The latency in milliseconds. It counts from the time at which a unit was due, so a stalled generator hides nothing.
   */
  readonly latency: Percentiles;
  /** The longest time without an answer during the run, in milliseconds. */
  readonly longestGapMs: number;
  readonly retransmissions: number;
  /** The operations answered in each `TIMELINE_PART_MS` since the start. */
  readonly timeline: readonly number[];
}

export interface Percentiles {
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly p999: number;
  readonly max: number;
  readonly mean: number;
}

export interface BaselineRequest {
  readonly payloadBytes: number;
  readonly unit: number;
  readonly durationMs: number;
  /** Whether each unit is appended to a log and synced before it is applied. */
  readonly durable: boolean;
}

export interface BaselineReport {
  readonly operations: number;
  readonly seconds: number;
  readonly cpuUs: number;
}
