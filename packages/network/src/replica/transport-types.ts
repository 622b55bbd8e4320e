/** The options of a replica's transport, and the diagnostics that it adds to the `Transport` port. */
import type { ClusterConfig, Digest, Logger, ReplicaId, Transport, TransportHandlers } from "@narses/core";
import type { ClientTotals } from "./inbound.ts";
import type { NetworkLimits } from "../limits.ts";
import type { Tunnels } from "../connections/members.ts";
import type { KnownPlaces } from "../connections/moved-addresses.ts";
import type { Counters } from "../connections/framed-stream.ts";

export interface TransportOptions {
  readonly cluster: ClusterConfig;
  /** The cluster id. Peers and clients that present another id are refused. */
  readonly clusterId: Digest;
  readonly self: ReplicaId;
  /** Ed25519 seed of the libp2p identity, 32 bytes: its public key must be `replicas[self].networkKey`. */
  readonly networkSeed: Uint8Array;
  /** Multiaddrs to listen on: /ip4/…/tcp/… for replicas and clients, /ip4/…/tcp/…/ws for browsers. */
  readonly listen: readonly string[];
  readonly logger?: Logger;
  readonly limits?: Partial<NetworkLimits>;
  /** Dial only the addresses in the cluster file, and never one that was learned from other replicas. */
  readonly fixedPlaces?: boolean;
  /** Addresses to dial in place of those in the cluster file, in every epoch. Implies `fixedPlaces`. */
  readonly tunnels?: Tunnels | undefined;
  /** Stores the addresses of replicas that have moved, so that they survive a restart. */
  readonly places?: KnownPlaces;
  /**
   * The wall clock in Unix milliseconds, which heartbeats carry so that replicas can compare clocks. Defaults to
   * `Date.now`.
   */
  readonly wallMs?: () => number;
  /** The number of the first epoch, which clients name in their handshake. Defaults to `cluster.epoch`. */
  readonly clientEpoch?: number;
  /** Called when another replica is seen in a later epoch than this replica. May be called often. */
  readonly onAhead?: () => void;
  /**
   * Set for a joining replica that is not a member yet. It has no peers, and it listens for clients as replica `self`,
   * even if `cluster` lists another key under that id.
   */
  readonly standby?: boolean;
}

/** The state of one peer, for metrics and the `why` command. */
export interface PeerState extends Readonly<Counters> {
  /** The id of the peer. */
  readonly replica: ReplicaId;
  /** True when both directions are up. `send` accepts frames only then. */
  readonly connected: boolean;
  /** The bytes that wait in this process to be sent to the peer. The kernel's buffer may hold more. */
  readonly queuedBytes: number;
  /** The reason why the outgoing connection is down. Undefined while it is up. */
  readonly problem: string | undefined;
  /** The address at which the peer is reached if it has moved. Undefined if that address is in the cluster file. */
  readonly place?: string | undefined;
  /** How far the peer's reported clock is ahead of the local clock. Undefined until two heartbeats have arrived. */
  readonly clockAheadMs?: number | undefined;
  /** True when two live processes use the peer's key, as after its home directory was copied or restored. */
  readonly copied?: boolean;
  /** True when the peer reports that another live process uses this replica's key. */
  readonly saysCopied?: boolean;
}

export interface NetworkTransport extends Transport {
  /** Returns the listen addresses with their actual ports. Empty before `start`. */
  addresses(): readonly string[];
  /** The other replicas, in order of id. */
  peers(): readonly PeerState[];
  clients(): ClientTotals;
}

/**
 * A transport whose connections between replicas survive an epoch change. Reconnecting would cost n(n − 1) handshakes,
 * during which nothing is ordered.
 */
export interface LastingTransport extends NetworkTransport {
  /**
   * Leaves the current epoch. No handler is called any more, and incoming frames are dropped. Call `enter` or `stop`
   * next.
   */
  leave(): void;
  /**
   * Continues in a later epoch, in which this replica must have the same key. A peer counts as connected again once it
   * is in that epoch too, so no frame crosses between epochs. Clients are disconnected, which makes them discover the
   * new epoch.
   * @returns false, without changing anything, when the transport is not running or the new addresses need a new
   * transport.
   */
  enter(next: Pick<TransportOptions, "cluster" | "listen">, handlers: TransportHandlers): boolean;
}
