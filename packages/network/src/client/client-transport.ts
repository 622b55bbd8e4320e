/**
 * Implements `ClientTransport` over libp2p, with one link to each replica, authenticated by the replica's key. It also
 * runs in browsers, where it dials /ws addresses.
 */
import type { Libp2p } from "@libp2p/interface";
import {
  checkCluster,
  NarsesError,
  REPLICAS_MAX,
  type ClientTransport,
  type ClusterConfig,
  type Digest,
  type Logger,
  type ReplicaId,
} from "@narses/core";
import { tcpTransport } from "#tcp";
import { ignore, shielded } from "../connections/describe.ts";
import { decodeHeartbeat } from "../framing/heartbeat.ts";
import { CLIENT_PROTOCOL, type Hello } from "../framing/hello.ts";
import { resolveLimits, type NetworkLimits } from "../limits.ts";
import { Link } from "../connections/link.ts";
import { addressesMax, isSameMember, membersOf, type Member, type Tunnels } from "../connections/members.ts";
import { identityFromSeed, SEED_BYTES } from "../libp2p/identity.ts";
import { createNode, startNode, stopNode } from "../libp2p/node.ts";
import { MovedAddresses } from "../connections/moved-addresses.ts";
import { helloOf, silentUnless } from "../replica/transport.ts";
import type { PeerState } from "../replica/transport-types.ts";
import { Clock, Turn } from "../connections/turn.ts";
import { newCounters, type Counters, type StreamContext } from "../connections/framed-stream.ts";

/** The options of `createClientTransport`. */
export interface ClientTransportOptions {
  /** The cluster file. If it has links, `connect` verifies them and points the transport at the current replicas. */
  readonly cluster: ClusterConfig;
  /**
   * The cluster id, which is the hash of the first epoch's configuration. The handshake fails if a replica has another
   * id.
   */
  readonly clusterId: Digest;
  /**
   * The 32-byte seed of the connection's key, random by default. A client is identified by its signatures, not by this
   * key.
   */
  readonly networkSeed?: Uint8Array;
  /** The number of the first epoch. Set it when `cluster` describes a later epoch. */
  readonly clientEpoch?: number;
  /** Only these replicas are dialled; all by default. */
  readonly only?: readonly number[];
  /** Addresses to dial in place of those in the cluster file. With it, no learned address is ever dialled. */
  readonly tunnels?: Tunnels | undefined;
  /** The logger. By default nothing is logged. */
  readonly logger?: Logger;
  /** The network limits that differ from their defaults. */
  readonly limits?: Partial<NetworkLimits>;
}

/** A client transport over libp2p, which also reports the state of its connections. */
export interface NetworkClientTransport extends ClientTransport {
  /** The replicas, in order of id. */
  peers(): readonly PeerState[];
}

type Handlers = Parameters<ClientTransport["start"]>[0];

interface Peer {
  readonly member: Member;
  readonly counters: Counters;
  link: Link | undefined;
}

const peerOf = (member: Member): Peer => ({ member, counters: newCounters(), link: undefined });

/** A replica that kept its key is also dialled at the addresses that the caller gave, such as those of `moved`. */
function withGivenAddresses(member: Member, given: readonly Peer[]): Member {
  const earlier = given[member.replica]?.member;
  if (earlier?.peerId.equals(member.peerId) !== true) return member;
  const others = earlier.addresses.filter((address) => !member.addresses.some((listed) => listed.equals(address)));
  return { ...member, addresses: [...member.addresses, ...others] };
}

function requireWebSockets(members: readonly Member[]): void {
  if (members.some(({ addresses }) => addresses.some((address) => /\/wss?\//.test(address.toString())))) return;
  throw new NarsesError(
    "CONFIG_INVALID",
    "a browser can dial only WebSocket addresses, and the cluster file has none; " +
      "create the cluster with `narses init --websocket-port`, or use connectGateway",
    { field: "addresses" },
  );
}

/**
 * Creates a client's connections to the replicas. `start` does not wait for any replica, and dialling continues in the
 * background. A transport is used once: `stop` is final.
 *
 * @throws NarsesError CONFIG_INVALID for a cluster file, address or limit that cannot be used.
 * @example
 * ```ts
 * import { clusterIdOf, connect, createClientTransport } from "narses/client";
 *
 * const transport = createClientTransport({ cluster, clusterId: clusterIdOf(cluster) });
 * const client = await connect({ cluster, key, transport });
 * ```
 */
export function createClientTransport(options: ClientTransportOptions): NetworkClientTransport {
  return new Libp2pClientTransport(options);
}

class Libp2pClientTransport implements NetworkClientTransport {
  readonly #options: ClientTransportOptions;
  readonly #logger: Logger;
  readonly #context: StreamContext;
  readonly #own: Hello;
  /** The epoch of the configuration from which `#peers` was made. */
  #epoch: number;
  #peers: readonly Peer[];
  #moved: MovedAddresses;
  #handlers: Handlers | undefined;
  #node: Libp2p | undefined;
  #started: Promise<void> | undefined;
  #stopped: Promise<void> | undefined;

  constructor(options: ClientTransportOptions) {
    checkCluster(options.cluster);
    this.#options = options;
    this.#logger = silentUnless(options.logger);
    this.#context = {
      limits: resolveLimits(options.limits),
      clock: new Clock(),
      turn: new Turn(),
      framedStreams: new Set(),
    };
    this.#own = {
      ...helloOf("client", undefined, options.cluster, options.clusterId),
      epoch: options.clientEpoch ?? options.cluster.epoch,
    };
    const members = membersOf(options.cluster, options.tunnels);
    if (tcpTransport === undefined) requireWebSockets(members);
    this.#epoch = options.cluster.epoch;
    this.#peers = members.map(peerOf);
    this.#moved = new MovedAddresses(members, options.cluster.f);
  }

  start(handlers: Handlers): Promise<void> {
    if (this.#started !== undefined)
      throw new TypeError("a client transport can be started only once; create another one");
    this.#handlers = handlers;
    this.#started = this.#start();
    return this.#started;
  }

  /**
   * Switches to the replicas of a later epoch. Connections to replicas with unchanged keys and addresses stay open. The
   * transport ignores an epoch that it already has, because its creator may have chosen other addresses for that epoch.
   */
  follow(cluster: ClusterConfig): void {
    if (cluster.epoch <= this.#epoch) return;
    this.#epoch = cluster.epoch;
    const before = this.#peers;
    const listed = membersOf(cluster, this.#options.tunnels);
    const members = this.#node === undefined ? listed.map((member) => withGivenAddresses(member, before)) : listed;
    this.#moved = new MovedAddresses(members, cluster.f);
    this.#peers = members.map((member) => {
      const held = before[member.replica];
      return held !== undefined && isSameMember(held.member, member) ? held : peerOf(member);
    });
    for (const { member, link } of before.filter((peer) => !this.#peers.includes(peer))) {
      const wasUp = link?.up === true;
      void link?.stop();
      // A stopped link reports nothing, and the client must notice the connection to the next replica as a new one.
      if (wasUp) shielded(() => this.#handlers?.onReplica(member.replica, false));
    }
    if (this.#node === undefined || this.#stopped !== undefined) return;
    this.#dial(this.#node);
  }

  send(to: ReplicaId, frame: Uint8Array): boolean {
    const peer = this.#peers[to];
    if (peer === undefined) throw new RangeError(`send: the cluster has no replica ${String(to)}`);
    if (frame.length === 0) throw new RangeError("send: an empty frame is a ping, not a message");
    return peer.link?.send(frame) ?? false;
  }

  networkKeyOf(replica: ReplicaId): string | undefined {
    return this.#peers[replica]?.member.networkKey;
  }

  peers(): readonly PeerState[] {
    return this.#peers.map(({ member, counters, link }) => ({
      ...counters,
      replica: member.replica,
      connected: link?.up ?? false,
      queuedBytes: link?.queuedBytes ?? 0,
      problem: link === undefined ? "not started" : link.problem,
      place: link?.place,
    }));
  }

  stop(): Promise<void> {
    this.#handlers = undefined;
    this.#stopped ??= this.#stop();
    return this.#stopped;
  }

  async #start(): Promise<void> {
    const { limits, clock } = this.#context;
    const privateKey = await identityFromSeed(
      this.#options.networkSeed ?? crypto.getRandomValues(new Uint8Array(SEED_BYTES)),
    );
    const node = await createNode({
      privateKey,
      listen: [],
      limits,
      addressesMax: addressesMax(this.#peers.map(({ member }) => member)),
      connectionsMax: 4 * REPLICAS_MAX,
      onMisbehaviour: (reason) => this.#logger.warn({ reason }, `dropped a replica's connection that ${reason}`),
    });
    if (this.#stopped !== undefined) return;
    await startNode(node, []);
    this.#node = node;
    if (this.#stopped !== undefined) return;
    clock.start(() => {
      for (const framed of this.#context.framedStreams) framed.tick();
    });
    this.#dial(node);
  }

  #dial(node: Libp2p): void {
    for (const peer of this.#peers) {
      if (peer.link !== undefined || this.#options.only?.includes(peer.member.replica) === false) continue;
      peer.link = this.#createLink(node, peer);
      peer.link.start();
    }
  }

  async #stop(): Promise<void> {
    await this.#started?.catch(ignore);
    const flushed = Promise.all(this.#peers.map(async (peer) => peer.link?.stop()));
    await stopNode(this.#node, flushed, this.#logger);
    this.#context.clock.stop();
  }

  #createLink(node: Libp2p, { member, counters }: Peer): Link {
    const { limits } = this.#context;
    const { replica } = member;
    return new Link({
      node,
      context: this.#context,
      member,
      protocol: CLIENT_PROTOCOL,
      own: () => this.#own,
      counters,
      queueBytesMax: limits.clientQueueBytesMax,
      sendBytesMax: limits.clientFrameBytesMax,
      receiveBytesMax: limits.replicaFrameBytesMax,
      moved: () => (this.#options.tunnels === undefined ? this.#moved.of(replica) : []),
      logger: this.#logger,
      onUp: () => shielded(() => this.#handlers?.onReplica(replica, true)),
      onDown: () => shielded(() => this.#handlers?.onReplica(replica, false)),
      onFrame: (frame) => {
        // The last frames of a replaced replica must not pass for those of its successor.
        if (this.#peers[replica]?.member === member) this.#handlers?.onFrame(replica, frame);
      },
      onHeartbeat: (frame) => this.#moved.recordReport(replica, decodeHeartbeat(frame)?.moved ?? new Map()),
    });
  }
}
