/** `Transport` over libp2p: a link to each other replica, and a listener for theirs and for clients. */
import type { Libp2p } from "@libp2p/interface";
import {
  checkCluster,
  digest,
  NarsesError,
  REPLICAS_MAX,
  toHex,
  unawaited,
  unawaitedLogger,
  type ClusterConfig,
  type Digest,
  type Logger,
  type ReplicaId,
  type TransportHandlers,
} from "@narses/core";
import { ignore, shielded } from "../connections/describe.ts";
import { decodeHeartbeat, encodeHeartbeat, HEARTBEAT_BYTES_MAX } from "../framing/heartbeat.ts";
import { newInstance } from "../framing/instance.ts";
import {
  decodeEpochMark,
  encodeEpochMark,
  PROTOCOL_VERSION,
  REPLICA_PROTOCOL,
  type Hello,
  type Role,
} from "../framing/hello.ts";
import { Inbound, type ClientTotals } from "./inbound.ts";
import { resolveLimits } from "../limits.ts";
import { firstDialMs, Link } from "../connections/link.ts";
import { addressesMax, isSameMember, membersOf, parseAddress, type Member } from "../connections/members.ts";
import { identityFromSeed } from "../libp2p/identity.ts";
import { createNode, startNode, stopNode } from "../libp2p/node.ts";
import { peerOf, type Peer } from "./peer.ts";
import {
  MovedAddresses,
  decodeAddresses,
  withoutKey,
  encodeAddresses,
  type AddressMap,
} from "../connections/moved-addresses.ts";
import type { LastingTransport, PeerState, TransportOptions } from "./transport-types.ts";
import { Clock, Turn } from "../connections/turn.ts";
import type { StreamContext } from "../connections/framed-stream.ts";

/**
 * A connection from a peer in another epoch is closed after this time. Each new handshake then shows the lagging side
 * that it is behind.
 */
const APART_MS = 3_000;

const COPY_CURE =
  "Stop one of them; if the home directory was copied or restored, the copy must never run with this key";

const SILENT: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };

export const silentUnless = (logger: Logger | undefined): Logger => unawaitedLogger(logger ?? SILENT);

/** Builds the handshake frame of this process. */
export function helloOf(role: Role, replica: ReplicaId | undefined, cluster: ClusterConfig, clusterId: Digest): Hello {
  return {
    version: PROTOCOL_VERSION,
    role,
    clusterId: digest(clusterId),
    epoch: cluster.epoch,
    replica,
    instance: newInstance(),
    signatureSuite: cluster.signatureSuite,
  };
}

/**
 * Creates the transport of replica `self`. It does nothing until `start`, which resolves once the transport listens.
 * Dialling continues in the background. A transport is used once: `stop` is final, and no handler is called after it.
 *
 * `start` rejects with KEY_INVALID when the seed does not belong to `replicas[self]`, and with PORT_IN_USE when a
 * listen address is taken.
 *
 * @throws NarsesError CONFIG_INVALID for a cluster file, address or limit that cannot be used.
 * @throws RangeError when `self` is not a replica of the cluster.
 */
export function createTransport(options: TransportOptions): LastingTransport {
  return new Libp2pTransport(options);
}

class Libp2pTransport implements LastingTransport {
  #options: TransportOptions;
  readonly #logger: Logger;
  readonly #context: StreamContext;
  #own: Hello;
  readonly #peers = new Map<ReplicaId, Peer>();
  readonly #inbound: Inbound;
  #moved: MovedAddresses;
  /** The last known addresses of replicas that have moved away from their addresses in the cluster file. */
  readonly #known: Map<number, readonly string[]>;
  #handlers: TransportHandlers | undefined;
  #node: Libp2p | undefined;
  #started: Promise<void> | undefined;
  #stopped: Promise<void> | undefined;

  constructor(options: TransportOptions) {
    const { cluster, self } = options;
    checkCluster(cluster);
    options.listen.forEach((address, i) => parseAddress(address, `listen[${i}]`));
    const members = membersOf(cluster, options.tunnels);
    if (members[self] === undefined && options.standby !== true)
      throw new RangeError(`self must be a replica of the cluster, 0 to ${members.length - 1}, got ${self}`);
    this.#options = options;
    this.#logger = silentUnless(options.logger);
    this.#context = {
      limits: resolveLimits(options.limits),
      clock: new Clock(),
      turn: new Turn(),
      framedStreams: new Set(),
    };
    this.#own = helloOf("replica", self, cluster, options.clusterId);
    const others = options.standby === true ? [] : members.filter(({ replica }) => replica !== self);
    for (const member of others) this.#peers.set(member.replica, peerOf(member));
    this.#inbound = this.#createInbound(others);
    this.#known = new Map(decodeAddresses(options.places?.read() ?? new Uint8Array(0)));
    this.#moved = new MovedAddresses(members, cluster.f, new Map(this.#known));
  }

  start(handlers: TransportHandlers): Promise<void> {
    if (this.#started !== undefined) throw new TypeError("a transport can be started only once; create another one");
    this.#handlers = handlers;
    this.#started = this.#start();
    return this.#started;
  }

  leave(): void {
    this.#handlers = undefined;
  }

  enter({ cluster, listen }: Pick<TransportOptions, "cluster" | "listen">, handlers: TransportHandlers): boolean {
    const node = this.#node;
    const members = membersOf(cluster, this.#options.tunnels);
    const fits =
      listen.join() === this.#options.listen.join() &&
      addressesMax(members) === addressesMax(membersOf(this.#options.cluster));
    if (node === undefined || this.#stopped !== undefined || !fits) return false;
    const before = new Map(this.#peers);
    const peers = members
      .filter(({ replica }) => replica !== this.#options.self)
      .map((member) => {
        const held = before.get(member.replica);
        return held !== undefined && isSameMember(held.member, member) ? held : peerOf(member);
      });
    for (const peer of before.values()) if (!peers.includes(peer)) void peer.link?.stop();
    this.#inbound.admit(peers.map(({ member }) => member));
    this.#options = { ...this.#options, cluster };
    this.#own = { ...this.#own, epoch: cluster.epoch };
    this.#moved = new MovedAddresses(members, cluster.f, new Map(this.#known));
    this.#peers.clear();
    for (const peer of peers) {
      this.#peers.set(peer.member.replica, peer);
      peer.connected = false;
      // The mark must separate the frames of the two epochs. A handshake in progress named the old epoch, so it is
      // dropped.
      if (peer.link?.sendInOrder(encodeEpochMark(cluster.epoch)) === false) peer.link.drop("another epoch has begun");
      (peer.link ??= this.#createLink(node, peer)).start();
    }
    this.#handlers = handlers;
    for (const peer of peers) this.#update(peer);
    return true;
  }

  send(to: ReplicaId, frame: Uint8Array, bulk = false): boolean {
    const peer = this.#peers.get(to);
    if (peer === undefined) throw new RangeError(`send: replica ${String(to)} is not another replica of the cluster`);
    if (frame.length === 0) throw new RangeError("send: an empty frame is a ping, not a message");
    const { replicaFrameBytesMax } = this.#context.limits;
    if (frame.length > replicaFrameBytesMax) {
      this.#logger.error(
        { replica: to },
        `dropped a frame of ${frame.length} bytes: the cap is ${replicaFrameBytesMax}`,
      );
    }
    // A peer counts as connected only when both directions are up, so `send` agrees with the last `onPeer`.
    return peer.connected && peer.link?.send(frame, bulk) === true;
  }

  flush(): void {
    this.#context.turn.flush();
  }

  addresses(): readonly string[] {
    if (this.#node === undefined) return [];
    // libp2p omits DNS names and unconfirmed public addresses, so they are added from `listen`.
    const listening = this.#node.getMultiaddrs().map(String);
    const portOf = (address: string): string | undefined => /\/tcp\/(\d+)/.exec(address)?.[1];
    const ports = new Set(listening.map(portOf));
    return [
      ...listening,
      ...this.#options.listen.filter((address) => portOf(address) !== "0" && !ports.has(portOf(address))),
    ];
  }

  peers(): readonly PeerState[] {
    const { ms } = this.#context.clock;
    return [...this.#peers.values()].map(({ member, counters, link, connected, instances, heartbeats }) => ({
      ...counters,
      replica: member.replica,
      connected,
      queuedBytes: link?.queuedBytes ?? 0,
      problem: link === undefined ? "not started" : link.problem,
      place: link?.place,
      clockAheadMs: heartbeats.aheadMs,
      copied: instances.areTwo(ms),
      saysCopied: heartbeats.saysCopied(ms),
    }));
  }

  clients(): ClientTotals {
    return this.#inbound.totals;
  }

  stop(): Promise<void> {
    this.#handlers = undefined;
    this.#stopped ??= this.#stop();
    return this.#stopped;
  }

  async #start(): Promise<void> {
    const { cluster, self, listen } = this.#options;
    const { limits, clock } = this.#context;
    const privateKey = await identityFromSeed(this.#options.networkSeed);
    const key = toHex(privateKey.publicKey.raw);
    const expected = cluster.replicas[self]?.networkKey;
    if (key !== expected && this.#options.standby !== true) {
      const owner = cluster.replicas.find((replica) => replica.networkKey === key);
      throw new NarsesError(
        "KEY_INVALID",
        `the network key ${key} ${owner === undefined ? "is not in the cluster file" : `belongs to replica ${owner.id}`}; ` +
          `replica ${self} needs the key of ${String(expected)}: check "replica" and "key" in replica.json`,
        { replica: self, networkKey: key },
      );
    }
    const node = await createNode({
      privateKey,
      listen,
      limits,
      addressesMax: addressesMax([...this.#peers.values()].map(({ member }) => member)),
      // This allows both directions with every replica of any epoch, and every client. `Inbound` enforces the real
      // limits.
      connectionsMax: 8 * REPLICAS_MAX + 2 * limits.clientConnectionsMax + limits.pendingConnectionsMax,
      gater: { denyInboundEncryptedConnection: (peer) => this.#inbound.denies(peer) },
      onMisbehaviour: (reason) => this.#inbound.refuse(`a connection that ${reason}`),
    });
    await this.#inbound.attach(node);
    if (this.#stopped !== undefined) return;
    await startNode(node, listen);
    this.#node = node;
    if (this.#stopped !== undefined) return;
    clock.start(() => this.#tick());
    for (const peer of this.#peers.values()) {
      peer.link = this.#createLink(node, peer);
      peer.link.start(firstDialMs(self, peer.member.replica, cluster.replicas.length));
    }
    const addresses = this.addresses().join(" ");
    this.#logger.info({ replica: self, addresses }, `replica ${self} listens on ${listen.join(", ") || "no address"}`);
  }

  async #stop(): Promise<void> {
    await this.#started?.catch(ignore);
    const links = [...this.#peers.values()].map((peer) => peer.link?.stop());
    const framedStreams = [...this.#context.framedStreams].map((framed) => framed.finish("stopped"));
    await stopNode(this.#node, Promise.all([...links, ...framedStreams]), this.#logger);
    this.#context.clock.stop();
  }

  #tick(): void {
    for (const framed of this.#context.framedStreams) framed.tick();
    this.#inbound.tick();
    const { ms } = this.#context.clock;
    for (const peer of this.#peers.values()) {
      if (peer.inbound === undefined || peer.inboundEpoch === this.#own.epoch) peer.sameEpochMs = ms;
      else if (ms - peer.sameEpochMs > APART_MS)
        peer.inbound.close(`it is in epoch ${peer.inboundEpoch}, but this replica is in epoch ${this.#own.epoch}`);
    }
  }

  #createLink(node: Libp2p, peer: Peer): Link {
    const { limits } = this.#context;
    const { member } = peer;
    const pinned = this.#options.fixedPlaces === true || this.#options.tunnels !== undefined;
    return new Link({
      node,
      context: this.#context,
      member,
      protocol: REPLICA_PROTOCOL,
      own: () => this.#own,
      counters: peer.counters,
      queueBytesMax: limits.replicaQueueBytesMax,
      sendBytesMax: limits.replicaFrameBytesMax,
      // A peer sends messages on its own link. On ours it sends only its handshake and heartbeats.
      receiveBytesMax: HEARTBEAT_BYTES_MAX,
      moved: () => (pinned ? [] : this.#moved.of(member.replica)),
      logger: this.#logger,
      onUp: (instance) => {
        this.#identify(peer, instance);
        peer.link?.send(this.#heartbeat(peer, new Map([[this.#options.self, this.addresses().map(withoutKey)]])));
        const address = peer.link?.place;
        this.#storeAddress(member.replica, address);
        if (address !== undefined) {
          this.#logger.info(
            { replica: member.replica, address },
            `replica ${member.replica} has moved: it is reached at ${address}`,
          );
          // Announce the new address now. A connection that is busy with replies would otherwise get no heartbeat.
          for (const framed of this.#context.framedStreams) framed.beat();
        }
        // The inbound connection of a replaced process is dead, even if TCP has not noticed yet.
        if (peer.inboundInstance !== undefined && peer.inboundInstance !== instance)
          peer.inbound?.close("the peer restarted");
        this.#update(peer);
      },
      onDown: () => {
        peer.heartbeats.lost();
        this.#update(peer);
      },
      onFrame: () => peer.link?.drop("it sent a message on the connection that carries only its heartbeats"),
      onHeartbeat: (frame) => this.#onHeartbeat(peer, frame),
      onAhead: () => unawaited(this.#options.onAhead?.()),
    });
  }

  #createInbound(others: readonly Member[]): Inbound {
    return new Inbound({
      context: this.#context,
      members: others,
      own: () => this.#own,
      toClients: { ...this.#own, epoch: this.#options.clientEpoch ?? this.#own.epoch },
      onAhead: () => unawaited(this.#options.onAhead?.()),
      logger: this.#logger,
      countersOf: (member) => this.#peer(member).counters,
      onReplica: (member, framed, instance) => {
        const peer = this.#peer(member);
        this.#identify(peer, instance);
        const previous = peer.inbound;
        peer.inbound = framed;
        peer.inboundInstance = instance;
        peer.inboundEpoch = this.#own.epoch;
        previous?.close("replaced by a newer connection");
        const outgoing = peer.link?.instance;
        if (outgoing !== undefined && outgoing !== instance) peer.link?.drop("the peer restarted");
        peer.link?.poke();
        this.#update(peer);
      },
      heartbeatFor: (member) => {
        const elsewhere = [...this.#peers.values()].flatMap((peer): [number, string[]][] =>
          peer.link?.place === undefined ? [] : [[peer.member.replica, [peer.link.place]]],
        );
        return this.#heartbeat(member === undefined ? undefined : this.#peer(member), new Map(elsewhere));
      },
      onHeartbeat: (member, frame, from) =>
        this.#moved.recordInbound(member.replica, from, decodeHeartbeat(frame)?.moved.get(member.replica) ?? []),
      onReplicaFrame: (member, frame) => this.#onFrame(this.#peer(member), frame),
      onReplicaGone: (member, framed, reason) => {
        const peer = this.#peer(member);
        this.#logger.debug(
          { replica: member.replica, reason },
          `replica ${member.replica} closed its connection: ${reason}`,
        );
        if (peer.inbound !== framed) return;
        peer.inbound = undefined;
        peer.inboundInstance = undefined;
        this.#update(peer, reason);
      },
      onClientFrame: (client, frame) => this.#handlers?.onClientFrame(client, frame),
      onClientGone: (client) => shielded(() => this.#handlers?.onClientGone(client)),
    });
  }

  #onFrame(peer: Peer, frame: Uint8Array): void {
    const epoch = decodeEpochMark(frame);
    if (epoch === undefined)
      return peer.inboundEpoch === this.#own.epoch
        ? this.#handlers?.onPeerFrame(peer.member.replica, frame)
        : undefined;
    // A peer's epoch may only rise. Otherwise a Byzantine replica could disconnect and reconnect with one frame each.
    if (epoch <= peer.inboundEpoch)
      return peer.inbound?.close(`it announced epoch ${epoch} when it was already in epoch ${peer.inboundEpoch}`);
    peer.inboundEpoch = epoch;
    this.#update(peer);
    if (epoch > this.#own.epoch && this.#handlers !== undefined) unawaited(this.#options.onAhead?.());
  }

  #storeAddress(replica: ReplicaId, address: string | undefined): void {
    if (this.#known.get(replica)?.[0] === address) return;
    if (address === undefined) this.#known.delete(replica);
    else this.#known.set(replica, [address]);
    this.#options.places?.keep(encodeAddresses(this.#known));
  }

  #identify({ member, instances }: Peer, instance: string): void {
    if (!instances.seen(instance, this.#context.clock.ms)) return;
    const { replica } = member;
    this.#logger.error(
      { replica },
      `two live processes use the key of replica ${replica}: each replaces the other's connections. ${COPY_CURE}`,
    );
  }

  #heartbeat(peer: Peer | undefined, moved: AddressMap): Uint8Array {
    return encodeHeartbeat({
      wallMs: this.#wallMs(),
      copied: peer?.instances.areTwo(this.#context.clock.ms) === true,
      moved,
    });
  }

  /**
   * Records a peer's heartbeat. Logs an error only when f + 1 replicas report that this replica's key is used twice.
   */
  #onHeartbeat({ member, heartbeats }: Peer, frame: Uint8Array): void {
    const heartbeat = decodeHeartbeat(frame);
    if (heartbeat === undefined) return;
    this.#moved.recordReport(member.replica, heartbeat.moved);
    const { self, cluster } = this.#options;
    const now = { wallMs: this.#wallMs(), nowMs: this.#context.clock.ms };
    const reporters = (): readonly ReplicaId[] =>
      [...this.#peers.values()].flatMap((peer) => (peer.heartbeats.saysCopied(now.nowMs) ? [peer.member.replica] : []));
    const known = reporters().length > cluster.f;
    heartbeats.record(heartbeat, now);
    const who = reporters();
    if (known || who.length <= cluster.f) return;
    this.#logger.error(
      { replicas: who.join(" ") },
      `replicas ${who.join(", ")} report that another process uses the ` +
        `key of this replica (${self}). ${COPY_CURE}`,
    );
  }

  #wallMs(): number {
    return (this.#options.wallMs ?? Date.now)();
  }

  #peer(member: Member): Peer {
    const peer = this.#peers.get(member.replica);
    if (peer === undefined) throw new RangeError(`replica ${member.replica} is not a peer`);
    return peer;
  }

  /** Recomputes whether the peer is connected, and notifies the handlers only if that has changed. */
  #update(peer: Peer, reason: string | undefined = peer.link?.problem): void {
    const connected = peer.link?.up === true && peer.inbound !== undefined && peer.inboundEpoch === this.#own.epoch;
    if (connected === peer.connected) return;
    peer.connected = connected;
    const { replica } = peer.member;
    if (connected) this.#logger.info({ replica }, `connected to replica ${replica}`);
    else if (peer.inboundEpoch > this.#own.epoch)
      this.#logger.info({ replica }, `replica ${replica} has advanced to epoch ${peer.inboundEpoch}`);
    else if (this.#handlers !== undefined)
      this.#logger.warn({ replica, reason }, `lost replica ${replica}: ${reason ?? "unknown"}`);
    shielded(() => this.#handlers?.onPeer(replica, connected));
  }
}
