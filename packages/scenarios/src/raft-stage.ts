/**
 * Runs Raft engines in one thread. The scenario decides how long each message takes and whether it is lost. Disk writes
 * take no time.
 */
import {
  type Batch,
  type Bundle,
  clientId,
  DEFAULT_PARAMETERS,
  digest,
  type Digest,
  type Effect,
  type EngineConfig,
  epoch,
  type Input,
  mintVerified,
  NULL_DIGEST,
  type OrderingEngine,
  quorums,
  replicaId,
  requestId,
  seqNum,
  TICK_MS,
} from "@narses/core";
import { createEngine, type Point, type Raft, type RaftMessage, type RaftRecord } from "@narses/raft";

export interface Envelope {
  readonly from: number;
  readonly to: number;
  readonly message: RaftMessage;
}

/** A delivered message and its time of arrival, in milliseconds since the stage was created. */
export interface Arrival extends Envelope {
  readonly atMs: number;
}

/** A replica's log at the start of a scenario. */
export interface Past {
  /** The terms of the entries, in order. */
  readonly terms: readonly number[];
  /** The number of entries that are decided and executed. */
  readonly executed?: number;
  /** The size of the last entry's batch. Without it, that entry is a null batch. */
  readonly bytes?: number;
}

export interface RaftStageOptions {
  /** The initial log of each replica. */
  readonly pasts: readonly Past[];
  /** Returns how long a message takes, in milliseconds. The default is 0. */
  readonly delayMs?: (from: number, to: number) => number;
}

interface Server {
  /** The records on the replica's disk. */
  readonly records: RaftRecord[];
  executed: number;
  /** Undefined while the replica is down. */
  engine: OrderingEngine<Raft> | undefined;
}

interface Event {
  readonly atMs: number;
  readonly act: () => void;
  /** The replica that caused the event, or −1 for a client. The event is dropped if that replica stops. */
  readonly from: number;
}

/** The ticks within which any replica that can win an election has won it. This is a few default election timeouts. */
const ELECTION_TICKS = 400;
/** The wall time of all replicas and batches. Nothing depends on its value. */
const WALL_MS = 0;

function recordsOf({ terms, bytes }: Past, batchOf: (bytes: number) => Batch): RaftRecord[] {
  const entries = terms.map((term, i): RaftRecord => {
    const isLast = i === terms.length - 1;
    return {
      type: "entry",
      seq: seqNum(i + 1),
      term,
      prevTerm: terms[i - 1] ?? 0,
      ...(isLast && bytes !== undefined && { batch: batchOf(bytes) }),
    };
  });
  return [{ type: "term", term: terms.at(-1) ?? 0, vote: undefined }, ...entries];
}

export class RaftStage {
  /** Every delivered message, in order. */
  readonly arrivals: Arrival[] = [];
  /** Every execution of a slot, with the replica, the time, and whether the slot held a null batch. */
  readonly executions: {
    readonly at: number;
    readonly seq: number;
    readonly isNull: boolean;
    readonly atMs: number;
  }[] = [];
  /** Every answered read, with the replica and the time. */
  readonly readsAnswered: { readonly at: number; readonly atMs: number }[] = [];
  nowMs = 0;
  /** Decides on arrival whether a message is delivered. Returning false loses it. */
  arrives: (envelope: Envelope) => boolean = () => true;
  private readonly servers: readonly Server[];
  private readonly delayMs: (from: number, to: number) => number;
  private events: Event[] = [];
  private names = 0;

  constructor({ pasts, delayMs = () => 0 }: RaftStageOptions) {
    this.delayMs = delayMs;
    this.servers = pasts.map((past) => ({
      records: recordsOf(past, (bytes) => this.batch([], bytes)),
      executed: past.executed ?? 0,
      engine: undefined,
    }));
    for (const id of this.servers.keys()) this.start(id);
  }

  /** Starts a replica from its disk, with fresh timers. */
  start(id: number): void {
    const server = this.server(id);
    const config: EngineConfig = {
      self: replicaId(id),
      epoch: epoch(0),
      quorums: quorums(this.servers.length, 0),
      // The stories show the protocol, and not how a leader fits its messages to a link.
      parameters: { ...DEFAULT_PARAMETERS, batchDelayTicks: 0 },
      genesisRoot: NULL_DIGEST,
    };
    const tools = {
      makeBatch: (_: unknown, __: number, bundles: readonly Bundle[]): Batch =>
        this.batch(
          bundles,
          bundles.reduce((sum, { bytes }) => sum + bytes.length, 0),
        ),
    };
    server.engine = createEngine(config, tools, { records: [...server.records], executedSeq: seqNum(server.executed) });
    this.step(id, { type: "start", wallMs: WALL_MS });
  }

  /** Crashes a replica. Its messages that are still in flight are lost. */
  stop(id: number): void {
    this.server(id).engine = undefined;
    this.events = this.events.filter(({ from }) => from !== id);
  }

  /** Delivers messages until none is in flight or `until` holds. Timers do not run. */
  deliver(until: () => boolean = () => false): void {
    while (!until()) {
      const event = this.next();
      if (event === undefined) return;
      this.happen(event);
    }
  }

  /** Advances time by up to `ms`, with timers running, and stops early once `until` holds. Returns whether it holds. */
  pass(ms: number, until: () => boolean = () => false): boolean {
    for (const endMs = this.nowMs + ms; this.nowMs < endMs && !until(); ) {
      const tickMs = this.nowMs + TICK_MS;
      for (const id of this.servers.keys()) this.step(id, { type: "tick", wallMs: WALL_MS });
      for (let event = this.next(); event !== undefined && event.atMs < tickMs && !until(); event = this.next())
        this.happen(event);
      if (!until()) this.nowMs = tickMs;
    }
    return until();
  }

  /**
   * Lets only `id` stand for election, by dropping the other replicas' vote requests. Returns whether it became leader.
   * Its first messages as leader are still in flight then.
   */
  elect(id: number): boolean {
    const { arrives } = this;
    this.arrives = (envelope) =>
      (envelope.message.type !== "vote-request" || envelope.from === id) && arrives(envelope);
    const isElected = this.pass(ELECTION_TICKS * TICK_MS, () => this.leads(id));
    this.arrives = arrives;
    return isElected;
  }

  /** Delivers a client request of `bytes` bytes to `id` after `afterMs`. */
  submit(id: number, { bytes = 0, afterMs = 0 }: { readonly bytes?: number; readonly afterMs?: number } = {}): void {
    const bundle: Bundle = {
      digest: this.name(),
      client: clientId(NULL_DIGEST),
      publicKey: new Uint8Array(0),
      session: 0,
      ridFirst: requestId(1),
      ackLow: 0,
      fifo: false,
      operationCount: 1,
      operations: [],
      bytes: new Uint8Array(bytes),
    };
    this.after(afterMs, () => this.step(id, { type: "request", bundle: mintVerified(bundle) }));
  }

  /** Delivers a linearizable read (ReadIndex) to `id` after `afterMs`. */
  read(id: number, afterMs: number): void {
    this.after(afterMs, () => this.step(id, { type: "read", id: ++this.names }));
  }

  leads(id: number): boolean {
    const status = this.server(id).engine?.status();
    return status !== undefined && status.active && status.primary === id;
  }

  /** Returns the last slot that the replica knows to be decided. It has executed all slots up to that one. */
  decided(id: number): number {
    return this.server(id).executed;
  }

  /** Returns the log on the replica's disk, even while it is down. */
  log(id: number): readonly Point[] {
    const log: Point[] = [];
    for (const record of this.server(id).records)
      if (record.type === "entry") log.splice(record.seq - 1, Infinity, { seq: record.seq, term: record.term });
    return log;
  }

  private server(id: number): Server {
    const server = this.servers[id];
    if (server === undefined) throw new RangeError(`there is no replica ${id}`);
    return server;
  }

  /** Returns a new digest. Digests only have to be distinct here, so they are not hashes. */
  private name(): Digest {
    return digest(String(++this.names).padStart(NULL_DIGEST.length, "0"));
  }

  private batch(bundles: readonly Bundle[], bytes: number): Batch {
    return { digest: this.name(), epoch: epoch(0), timestampMs: WALL_MS, bundles, bytes: new Uint8Array(bytes) };
  }

  private after(ms: number, act: () => void, from = -1): void {
    this.events.push({ atMs: this.nowMs + ms, act, from });
  }

  /** Returns the earliest event. Among simultaneous events, the one scheduled first wins. */
  private next(): Event | undefined {
    return this.events.reduce<Event | undefined>(
      (first, event) => (first === undefined || event.atMs < first.atMs ? event : first),
      undefined,
    );
  }

  private happen(event: Event): void {
    this.events.splice(this.events.indexOf(event), 1);
    this.nowMs = event.atMs;
    event.act();
  }

  private step(id: number, input: Input<Raft>): void {
    for (const effect of this.server(id).engine?.step(input) ?? []) this.run(id, effect);
  }

  private run(id: number, effect: Effect<Raft>): void {
    const server = this.server(id);
    if (effect.type === "persist") server.records.push(effect.record);
    else if (effect.type === "send" && effect.to !== "all")
      this.send({ from: id, to: effect.to, message: effect.message });
    else if (effect.type === "stored") this.after(0, () => this.step(id, { type: "own", signed: effect.at }), id);
    else if (effect.type === "read-at" && effect.seq !== undefined)
      this.readsAnswered.push({ at: id, atMs: this.nowMs });
    else if (effect.type === "execute") {
      server.executed = effect.seq;
      this.executions.push({ at: id, seq: effect.seq, isNull: effect.batch === undefined, atMs: this.nowMs });
      this.after(0, () => this.step(id, { type: "executed", seq: effect.seq, obsolete: [] }), id);
    }
  }

  private send(envelope: Envelope): void {
    const { from, to, message } = envelope;
    this.after(
      this.delayMs(from, to),
      () => {
        if (this.server(to).engine === undefined || !this.arrives(envelope)) return;
        this.arrivals.push({ ...envelope, atMs: this.nowMs });
        this.step(to, { type: "message", from: replicaId(from), message: mintVerified(message) });
      },
      from,
    );
  }
}
