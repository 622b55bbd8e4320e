/**
 * Accepts inbound connections. Replicas are identified by their keys, and clients may use any key. A connection is
 * dropped if it misses the handshake deadline or exceeds a limit. The reason is logged here, because the other side may
 * see only EOF.
 */
import type { Connection, Libp2p, PeerId, Stream } from "@libp2p/interface";
import type { Multiaddr } from "@multiformats/multiaddr";
import type { ClientConnection, Logger, Rejection } from "@narses/core";
import { ignore, reset } from "../connections/describe.ts";
import { HEARTBEAT_BYTES_MAX } from "../framing/heartbeat.ts";
import {
  CLIENT_PROTOCOL,
  answerTo,
  decodeHello,
  encodeHello,
  helloMismatch,
  HELLO_BYTES_MAX,
  isAhead,
  REPLICA_PROTOCOL,
  type Hello,
  type Role,
} from "../framing/hello.ts";
import { releaseIn } from "../framing/instance.ts";
import { Budget } from "../limits.ts";
import type { Member } from "../connections/members.ts";
import { newCounters, FramedStream, type Counters, type StreamContext } from "../connections/framed-stream.ts";

/**
 * The most connections that one replica's key may hold: its link, another while it reconnects, and clients that share
 * the key. Beyond it, the oldest is dropped.
 */
const CONNECTIONS_PER_MEMBER_MAX = 4;
/** Refusals logged in one second; the rest are counted. */
const REFUSALS_LOGGED_MAX = 10;

interface InboundOptions {
  readonly context: StreamContext;
  readonly members: readonly Member[];
  readonly own: () => Hello;
  /** The handshake frame that clients receive. */
  readonly toClients: Hello;
  /** Called when a handshake comes from a replica in a later epoch. */
  readonly onAhead: () => void;
  readonly logger: Logger;
  readonly countersOf: (member: Member) => Counters;
  /** Called when a replica's sending connection has completed its handshake. */
  readonly onReplica: (member: Member, framed: FramedStream, instance: string) => void;
  readonly onReplicaFrame: (member: Member, frame: Uint8Array) => void;
  /** Builds the heartbeat for the process with this instance id. `member` is undefined for a client. */
  readonly heartbeatFor: (member: Member | undefined) => Uint8Array;
  readonly onHeartbeat: (member: Member, frame: Uint8Array, from: Multiaddr) => void;
  readonly onReplicaGone: (member: Member, framed: FramedStream, reason: string) => void;
  readonly onClientFrame: (client: ClientConnection, frame: Uint8Array) => void;
  readonly onClientGone: (client: ClientConnection) => void;
}

export interface ClientTotals {
  readonly connections: number;
  readonly queuedBytes: number;
  readonly dropped: number;
  /** The number of replica and client connections that were refused or dropped before their handshake completed. */
  readonly refused: number;
}

interface Entry {
  readonly connection: Connection;
  readonly stranger: boolean;
  readonly openedMs: number;
  hasStream: boolean;
}

export class Inbound {
  readonly #options: InboundOptions;
  readonly #entries = new Map<string, Entry>();
  readonly #clients = new Set<FramedStream>();
  readonly #clientCounters: Counters = newCounters();
  readonly #queueBudget: Budget;
  readonly #partialBudget: Budget;
  /** The other replicas, by libp2p peer id. */
  #members: ReadonlyMap<string, Member> = new Map();
  #node: Libp2p | undefined;
  #refused = 0;
  #logged = 0;
  #loggedSecond = -1;
  #suppressed = 0;

  constructor(options: InboundOptions) {
    this.#options = options;
    this.#queueBudget = new Budget(options.context.limits.clientQueueBytesTotalMax);
    this.#partialBudget = new Budget(options.context.limits.clientPartialBytesTotalMax);
    this.admit(options.members);
  }

  /**
   * Replaces the set of replicas. Only replicas in both the old and the new set stay connected, so a removed key cannot
   * send under the id of its replacement. Clients are disconnected too.
   */
  admit(members: readonly Member[]): void {
    for (const framed of this.#options.context.framedStreams) {
      const was = this.#members.get(framed.connection.remotePeer.toString());
      if (was === undefined || !members.includes(was) || this.#clients.has(framed))
        void framed.finish("another epoch has begun");
    }
    this.#members = new Map(members.map((member) => [member.peerId.toString(), member]));
  }

  get totals(): ClientTotals {
    return {
      connections: this.#clients.size,
      queuedBytes: this.#queueBudget.used,
      dropped: this.#clientCounters.dropped,
      refused: this.#refused,
    };
  }

  async attach(node: Libp2p): Promise<void> {
    this.#node = node;
    node.addEventListener("connection:open", ({ detail }) => this.#opened(detail));
    node.addEventListener("connection:close", ({ detail }) => this.#gone(detail));
    const perConnection = { maxInboundStreams: 1, maxOutboundStreams: 1 };
    await node.handle(
      REPLICA_PROTOCOL,
      (stream, connection) => this.#onStream("replica", stream, connection),
      perConnection,
    );
    await node.handle(
      CLIENT_PROTOCOL,
      (stream, connection) => this.#onStream("client", stream, connection),
      perConnection,
    );
  }

  /** Returns whether libp2p's gater should refuse a connection. Only the peer's key is known at this point. */
  denies(peer: PeerId): boolean {
    if (this.#members.has(peer.toString())) return false;
    const max = this.#options.context.limits.clientConnectionsMax;
    if (this.#strangers() < max) return false;
    this.refuse(`client ${shortId(peer)}: all ${max} client connections are taken`);
    return true;
  }

  /** Drops connections that have not opened a stream in time. */
  tick(): void {
    const { clock, limits } = this.#options.context;
    for (const entry of this.#entries.values()) {
      const { status } = entry.connection;
      // A closing connection still has its socket, so it still counts.
      if (status !== "open" && status !== "closing") this.#gone(entry.connection);
      else if (!entry.hasStream && clock.ms - entry.openedMs >= 2 * limits.handshakeMs) {
        this.#drop(entry.connection, `opened no stream within ${2 * limits.handshakeMs} ms`);
      }
    }
  }

  refuse(reason: string): void {
    this.#refused += 1;
    const second = Math.floor(this.#options.context.clock.ms / 1_000);
    if (second !== this.#loggedSecond) {
      this.#loggedSecond = second;
      this.#logged = 0;
    }
    if (this.#logged >= REFUSALS_LOGGED_MAX) {
      this.#suppressed += 1;
      return;
    }
    this.#logged += 1;
    this.#options.logger.warn({ reason, suppressed: this.#suppressed }, `refused ${reason}`);
    this.#suppressed = 0;
  }

  #opened(connection: Connection): void {
    if (connection.direction !== "inbound") return;
    const member = this.#members.get(connection.remotePeer.toString());
    const { clock, limits } = this.#options.context;
    this.#entries.set(connection.id, {
      connection,
      stranger: member === undefined,
      openedMs: clock.ms,
      hasStream: false,
    });
    if (member === undefined) {
      // Concurrent handshakes can all pass the gater, so the limit is checked again.
      if (this.#strangers() > limits.clientConnectionsMax)
        this.#drop(connection, "arrived when all client connections were taken");
      return;
    }
    const own = [...this.#entries.values()].filter((entry) =>
      entry.connection.remotePeer.equals(connection.remotePeer),
    );
    const oldest = own[0];
    if (own.length > CONNECTIONS_PER_MEMBER_MAX && oldest !== undefined) {
      this.#drop(
        oldest.connection,
        `replica ${member.replica} holds more than ${CONNECTIONS_PER_MEMBER_MAX} connections`,
      );
    }
  }

  #gone(connection: Connection): void {
    const entry = this.#entries.get(connection.id);
    if (entry === undefined) return;
    this.#entries.delete(connection.id);
    // libp2p stores every peer it has met. Clients may use a new key each time, so the store would grow without bound.
    if (entry.stranger) this.#node?.peerStore.delete(connection.remotePeer).catch(ignore);
  }

  #strangers(): number {
    let count = 0;
    for (const entry of this.#entries.values()) if (entry.stranger) count += 1;
    return count;
  }

  #drop(connection: Connection, reason: string): void {
    this.refuse(`${connection.remoteAddr.toString()}: ${reason}`);
    this.#gone(connection);
    reset(connection, reason);
  }

  #onStream(role: Role, stream: Stream, connection: Connection): void {
    const entry = this.#entries.get(connection.id);
    if (entry === undefined || entry.hasStream)
      return this.#drop(connection, "opened a second stream, or a stream on a connection that this replica dialled");
    entry.hasStream = true;
    if (role === "client") return this.#greetClient(stream, connection);
    const member = this.#members.get(connection.remotePeer.toString());
    if (member === undefined)
      return this.#drop(connection, "its key is not in the cluster file, so it cannot be a replica");
    this.#greetReplica(member, stream, connection);
  }

  #greetReplica(member: Member, stream: Stream, connection: Connection): void {
    const { context } = this.#options;
    let open = false;
    const framed = new FramedStream(
      context,
      {
        connection,
        stream,
        counters: this.#options.countersOf(member),
        // Nothing but the handshake and heartbeats goes back on a replica's sending connection.
        heartbeat: () => this.#options.heartbeatFor(member),
        queueBytesMax: 2 * HEARTBEAT_BYTES_MAX,
        sendBytesMax: HEARTBEAT_BYTES_MAX,
        onClose: (reason, byPeer) => {
          if (open) this.#options.onReplicaGone(member, framed, reason);
          else if (!byPeer) this.refuse(`replica ${member.replica}: ${reason}`);
        },
      },
      HELLO_BYTES_MAX,
    );
    framed.onFrame = (frame) => {
      const theirs = this.#check(framed, frame, "replica", member);
      if (theirs === undefined) return;
      open = true;
      framed.open(context.limits.replicaFrameBytesMax);
      framed.onFrame = (next) => this.#options.onReplicaFrame(member, next);
      framed.onHeartbeat = (next) => this.#options.onHeartbeat(member, next, connection.remoteAddr);
      this.#options.onReplica(member, framed, theirs.instance);
      framed.beat();
    };
  }

  #greetClient(stream: Stream, connection: Connection): void {
    const { context, onClientFrame, onClientGone } = this.#options;
    const label = `${hostOf(connection)} ${shortId(connection.remotePeer)}`;
    let client: ClientConnection | undefined;
    const framed = new FramedStream(
      context,
      {
        connection,
        stream,
        counters: this.#clientCounters,
        queueBytesMax: context.limits.clientQueueBytesMax,
        queueBudget: this.#queueBudget,
        partialBudget: this.#partialBudget,
        sendBytesMax: context.limits.replicaFrameBytesMax,
        heartbeat: () => this.#options.heartbeatFor(undefined),
        onClose: (reason, byPeer) => {
          this.#clients.delete(framed);
          this.#options.logger.debug({ client: label, reason }, `client ${label} left: ${reason}`);
          if (client !== undefined) onClientGone(client);
          else if (!byPeer) this.refuse(`client ${label}: ${reason}`);
        },
      },
      HELLO_BYTES_MAX,
    );
    framed.onFrame = (frame) => {
      const theirs = this.#check(framed, frame, "client", undefined);
      if (theirs === undefined) return;
      const close = (reason: string): void => void framed.finish(reason);
      const opened: ClientConnection = {
        label,
        release: releaseIn(theirs.instance),
        send: (next) => framed.send(next),
        close,
      };
      client = opened;
      this.#clients.add(framed);
      framed.open(context.limits.clientFrameBytesMax);
      framed.onFrame = (next) => onClientFrame(opened, next);
      framed.beat();
    };
  }

  /**
   * Checks a handshake and answers with our own. A refused peer also gets the answer, so that it can log which field
   * differs.
   */
  #check(framed: FramedStream, frame: Uint8Array, role: Role, member: Member | undefined): Hello | undefined {
    const own = role === "client" ? this.#options.toClients : this.#options.own();
    const decoded = decodeHello(frame);
    const expected = { role, replica: member?.replica };
    const refusal: Rejection | undefined = decoded.ok ? helloMismatch(own, decoded.hello, expected) : decoded.rejection;
    framed.send(encodeHello(decoded.ok ? answerTo(decoded.hello, own) : own));
    if (decoded.ok && refusal === undefined) return decoded.hello;
    if (decoded.ok && role === "replica" && isAhead(own, decoded.hello)) this.#options.onAhead();
    void framed.finish(refusal?.detail ?? "handshake");
    return undefined;
  }
}

const shortId = (peer: PeerId): string => peer.toString().slice(-8);

const hostOf = (connection: Connection): string => connection.remoteAddr.toString().replace(/\/p2p\/.*/, "");
