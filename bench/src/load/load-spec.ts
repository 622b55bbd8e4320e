/** Defines the load generator's requests and reports. They are plain data, because they cross a process boundary. */
import type { Load } from "@narses/lab/load";
import type { ClusterConfig } from "@narses/core";

export interface OpenRequest {
  readonly cluster: ClusterConfig;
  /** The number of clients. Each has its own session, key and connections. */
  readonly clients: number;
  /** Bundles a client may have in flight. */
  readonly bundlesInFlight: number;
}

export interface UsersRequest {
  /** The address of the gateway. */
  readonly url: string;
  readonly cluster: ClusterConfig;
  readonly clients: number;
  /** The users who share the work of one client. */
  readonly usersPerClient: number;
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

export interface LoadRequest extends Load {
  readonly payloadBytes: number;
  /**
   * Makes each unit a query, which the clients have ordered, or the mirrors or a peer answer. With "event", each unit is
   * a write that ends when its watchers hear of it. With "dns", each unit is a question to a peer's DNS port.
   */
  readonly reads?: "ordered" | "mirror" | "peer" | "event" | "dns";
}

export type { LoadReport } from "@narses/lab/load";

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
