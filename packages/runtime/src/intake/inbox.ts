/**
 * Queues everything that waits for the next turn.
 *
 * Local inputs are read first. Frames follow, round-robin over one channel per peer and one channel for all clients.
 * Within the client channel, connections take turns. A flood from one source therefore delays the others by at most
 * that source's share of a turn, which is measured in frames, bytes and verified signatures.
 */
import type { ClientConnection, ReplicaId } from "@narses/core";
import type { Input } from "../base/port.ts";
import type { Counters } from "../telemetry/counters.ts";
import {
  CLIENT_QUEUE_BYTES_MAX,
  CLIENT_QUEUE_FRAMES_MAX,
  PEER_QUEUE_BYTES_MAX,
  PEER_QUEUE_FRAMES_MAX,
  STATEMENTS_PER_SLOT,
  STATEMENTS_PER_TICK,
} from "../limits.ts";
import { Allowance, isStatement, Queue, Share, Source, type Frame } from "./source.ts";

export type Item = { readonly type: "input"; readonly input: Input } | Frame;

interface Channel {
  readonly ready: boolean;
  /** The next frame of this turn, if there is one. */
  next(): Frame | undefined;
  begin(): void;
  charge(item: Frame, signatures: number): void;
}

class PeerChannel implements Channel {
  readonly source: Source = new Source();
  readonly allowance: Allowance = new Allowance();
  /**
   * Statements that exceeded the allowance. They are read first once it refills, and they do not block other frames.
   */
  readonly #late = new Queue();
  readonly #share = new Share();
  readonly #counters: Counters;

  constructor(counters: Counters) {
    this.#counters = counters;
  }

  get ready(): boolean {
    return this.source.ready || (this.#late.length > 0 && !this.allowance.spent && !this.source.closed);
  }

  begin(): void {
    this.#share.begin();
  }

  next(): Frame | undefined {
    if (!this.ready) return undefined;
    const { queue } = this.source;
    if (this.allowance.spent) this.#deferStatements(queue);
    const first = this.allowance.spent || this.#late.length === 0 ? queue : this.#late;
    const item = first.peek();
    return item !== undefined && this.#share.allows(item) ? first.shift() : undefined;
  }

  #deferStatements(queue: Queue): void {
    for (let item = queue.peek(); item !== undefined && isStatement(item); item = queue.peek()) {
      if (!this.#late.push(item, PEER_QUEUE_FRAMES_MAX, PEER_QUEUE_BYTES_MAX)) this.#counters.inboxDropped++;
      queue.shift();
    }
  }

  charge(item: Frame, signatures: number): void {
    this.#share.charge(item, signatures);
    this.source.charge(signatures);
    if (isStatement(item)) this.allowance.charge(item, signatures);
  }
}

class ClientChannel implements Channel {
  readonly sources: Map<ClientConnection, Source> = new Map();
  readonly #share = new Share();
  /** The connections that have unread frames, in the order in which they are served. */
  readonly #rotation = new Set<ClientConnection>();
  #frames = 0;
  #bytes = 0;

  get ready(): boolean {
    if (this.#frames === 0) return false;
    for (const connection of this.#rotation) if (this.sources.get(connection)?.ready === true) return true;
    return false;
  }

  /**
   * Queues a frame. If the channel is full, the longest queue loses its newest frame, provided that it is at least two
   * frames longer than the sender's queue. Otherwise the new frame is dropped and the result is false.
   */
  push(item: Frame & { readonly type: "client" }): boolean {
    const { connection } = item;
    let source = this.sources.get(connection);
    if (source === undefined) this.sources.set(connection, (source = new Source()));
    while (
      this.#frames > 0 &&
      (this.#frames >= CLIENT_QUEUE_FRAMES_MAX || this.#bytes + item.frame.length > CLIENT_QUEUE_BYTES_MAX)
    ) {
      const largest = this.#largest();
      if (largest === undefined || largest.queue.length <= source.queue.length + 1) return false;
      this.#count(largest.queue.pop(), -1);
    }
    source.queue.push(item, CLIENT_QUEUE_FRAMES_MAX, CLIENT_QUEUE_BYTES_MAX);
    this.#count(item, 1);
    this.#rotation.add(connection);
    return true;
  }

  forget(connection: ClientConnection): void {
    const source = this.sources.get(connection);
    if (source === undefined) return;
    for (let item = source.queue.shift(); item !== undefined; item = source.queue.shift()) this.#count(item, -1);
    this.sources.delete(connection);
    this.#rotation.delete(connection);
  }

  begin(): void {
    this.#share.begin();
  }

  next(): Frame | undefined {
    if (this.#frames === 0) return undefined;
    for (const connection of this.#rotation) {
      const source = this.sources.get(connection);
      const item = source?.ready === true ? source.queue.peek() : undefined;
      if (source === undefined || item === undefined) continue;
      if (!this.#share.allows(item)) return undefined;
      this.#rotation.delete(connection);
      this.#count(source.queue.shift(), -1);
      if (source.queue.length > 0) this.#rotation.add(connection);
      return item;
    }
    return undefined;
  }

  charge(item: Frame, signatures: number): void {
    this.#share.charge(item, signatures);
    if (item.type === "client") this.sources.get(item.connection)?.charge(signatures);
  }

  #count(item: Frame | undefined, sign: 1 | -1): void {
    if (item === undefined) return;
    this.#frames += sign;
    this.#bytes += sign * item.frame.length;
  }

  #largest(): Source | undefined {
    let largest: Source | undefined;
    for (const source of this.sources.values())
      if (largest === undefined || source.queue.length > largest.queue.length) largest = source;
    return largest;
  }
}

const endsEpoch = (item: Item): boolean => item.type === "input" && item.input.type === "last-slot";

export class Inbox {
  readonly #counters: Counters;
  readonly #peers = new Map<ReplicaId, PeerChannel>();
  readonly #clients = new ClientChannel();
  /** The channels in the order in which they are read. The clients come last. */
  #channels: readonly Channel[] = [this.#clients];
  readonly #penalised = new Set<Source>();
  #inputs: Item[] = [];
  #tick = 0;

  constructor(counters: Counters) {
    this.#counters = counters;
  }

  /** True if nothing may be read now. Throttled frames may still be queued. */
  get empty(): boolean {
    return this.#inputs.length === 0 && !this.#channels.some(isReady);
  }

  /** The number of sources that are currently penalised. */
  get penalised(): number {
    return this.#penalised.size;
  }

  /** Returns whether a source is throttled, so that only a tick lets more of its frames be read. */
  needsTicks(): boolean {
    for (const { allowance } of this.#peers.values()) if (allowance.spent) return true;
    return this.#penalised.size > 0;
  }

  input(input: Input): void {
    if (input.type === "tick") this.#onTick(input.ticks ?? 1);
    if (input.type === "executed") this.#refillAllowances(STATEMENTS_PER_SLOT);
    const inputs = this.#inputs;
    const added: Item = { type: "input", input };
    // The engine must learn of an installed state before any other input. Otherwise it could name a target for a
    // transfer that has already ended.
    // Only `last-slot` goes first. The installed state may be this replica's first sign that the epoch ends, and the
    // last slot limits how the engine reacts to that state.
    if (input.type === "transferred")
      this.#inputs = [...inputs.filter(endsEpoch), added, ...inputs.filter((item) => !endsEpoch(item))];
    // These ticks passed before the input that ended the sleep, and must not count towards its timers.
    else if (input.type === "tick" && input.ticks !== undefined) inputs.unshift(added);
    else inputs.push(added);
  }

  /** Queues a peer's frame. A frame that exceeds the bounds of its source's queue is dropped and counted. */
  peer(from: ReplicaId, frame: Uint8Array): void {
    const { queue } = this.#channelOf(from).source;
    if (!queue.push({ type: "peer", from, frame }, PEER_QUEUE_FRAMES_MAX, PEER_QUEUE_BYTES_MAX))
      this.#counters.inboxDropped++;
  }

  client(connection: ClientConnection, frame: Uint8Array): void {
    if (!this.#clients.push({ type: "client", connection, frame })) this.#counters.inboxDropped++;
  }

  /** Discards the unread frames of a closed connection. */
  forget(connection: ClientConnection): void {
    const source = this.#clients.sources.get(connection);
    if (source !== undefined) this.#penalised.delete(source);
    this.#clients.forget(connection);
  }

  /** Throttles a source that sent something no correct sender sends. */
  penalise(from: ReplicaId | ClientConnection): void {
    const source = typeof from === "number" ? this.#channelOf(from).source : this.#clients.sources.get(from);
    if (source === undefined) return;
    if (!source.penalised) this.#counters.penalties++;
    source.penalise(this.#tick);
    this.#penalised.add(source);
  }

  /** Passes the items of one turn to `read`, local inputs first. A source pays for the signatures that `read` checks. */
  take(read: (item: Item) => void): void {
    const local = this.#inputs;
    this.#inputs = [];
    for (const item of local) read(item);
    let channels = this.#channels;
    for (const channel of channels) channel.begin();
    while (channels.length > 0) channels = channels.filter((channel) => this.#readOne(channel, read));
  }

  /** Returns false if the channel is empty or has used its share. */
  #readOne(channel: Channel, read: (item: Item) => void): boolean {
    const item = channel.next();
    if (item === undefined) return false;
    const before = this.#counters.signaturesVerified;
    read(item);
    channel.charge(item, this.#counters.signaturesVerified - before);
    return true;
  }

  #channelOf(from: ReplicaId): PeerChannel {
    let channel = this.#peers.get(from);
    if (channel === undefined) {
      channel = new PeerChannel(this.#counters);
      this.#peers.set(from, channel);
      this.#channels = [...this.#peers.values(), this.#clients];
    }
    return channel;
  }

  #refillAllowances(signatures: number): void {
    for (const { allowance } of this.#peers.values()) allowance.refill(signatures);
  }

  #onTick(ticks: number): void {
    this.#tick += ticks;
    this.#refillAllowances(ticks * STATEMENTS_PER_TICK);
    for (const source of this.#penalised) {
      source.tick(this.#tick);
      if (!source.penalised) this.#penalised.delete(source);
    }
  }
}

const isReady = (channel: Channel): boolean => channel.ready;
