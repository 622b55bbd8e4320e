/**
 * The base of the in-memory clusters of crash-tolerant replicas. A replica reads all messages of a round in one turn,
 * and a turn that writes anything waits for the disk once. Nothing is signed, so no signatures are counted.
 */
import { InvariantViolation, replicaId, type ReplicaId } from "@narses/core";
import { type Envelope, LockStepCluster } from "./lock-step.ts";

export interface CrashCount {
  messages: number;
  /** This stays 0 for a protocol without a wire format. */
  bytes: number;
  fsyncs: number;
}

export const newCount = (): CrashCount => ({ messages: 0, bytes: 0, fsyncs: 0 });

/**
 * The ticks within which every timer of an engine has fired more than once, with default parameters and 100 replicas.
 */
const TICKS_MAX = 5_000;

export abstract class CrashCluster<M> extends LockStepCluster<M, () => void> {
  readonly n: number;
  count: CrashCount = newCount();
  /** For each operation in order, the round in which its answer reaches the client. */
  readonly answered: number[] = [];
  readonly ids: readonly ReplicaId[];

  constructor(n: number) {
    super();
    this.n = n;
    this.ids = Array.from({ length: n }, (_, id) => replicaId(id));
  }

  /** Lets a replica process everything that arrives in a round. */
  protected abstract turn(id: ReplicaId, inbox: readonly Envelope<M>[]): void;

  /** Schedules a client's request, which arrives in the next round. */
  protected ask(act: () => void): void {
    this.requests.push(act);
  }

  protected answer(): void {
    this.answered.push(this.round + 1);
  }

  protected send(from: ReplicaId, to: ReplicaId, message: M, bytes = 0): void {
    this.count.messages++;
    this.count.bytes += bytes;
    this.flying.push({ from, to, message });
  }

  protected deliver(inboxOf: (id: ReplicaId) => readonly Envelope<M>[], requests: readonly (() => void)[]): void {
    for (const id of this.ids) {
      const inbox = inboxOf(id);
      if (inbox.length > 0) this.turn(id, inbox);
    }
    for (const act of requests) act();
  }

  /** Ticks one replica until it sends something or `done` holds. */
  protected tickUntil(tick: () => void, done: () => boolean): void {
    for (let ticks = 0; this.isSettled && !done(); ticks++) {
      if (ticks === TICKS_MAX) throw new InvariantViolation(`the replica sent nothing within ${TICKS_MAX} ticks`);
      tick();
    }
  }
}

/** A cluster with a leader and a log. */
export abstract class LogCluster<M> extends CrashCluster<M> {
  /** Returns whether a message acknowledges a batch. */
  abstract readonly acknowledges: (message: M) => boolean;
  /** Submits a batch, which reaches the leader in the next round. */
  abstract submit(): void;
  /** Submits a linearizable read, which reaches the leader in the next round. */
  abstract read(): void;
  /** Makes the replicas forget the leader, so none refuses a vote because it has just heard from one. */
  abstract forgetLeader(): void;
  /** Lets the election timer of `id` fire. */
  abstract stand(id: ReplicaId): void;
  /** Returns whether `id` leads and everything in its log is decided. */
  abstract leads(id: ReplicaId): boolean;
  /** Lets the leader send a heartbeat. */
  abstract beat(): void;
  /** The last slot executed, by replica. */
  abstract get executed(): readonly number[];
}
