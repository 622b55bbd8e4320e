/**
 * The network of the in-memory clusters of engines. One round is one message delay. Everything sent in round t arrives
 * in round t + 1, in the order in which it was sent. Client requests also take one round.
 */
import type { Input, ReplicaId } from "@narses/core";
import { addTo, type Traffic, type Volume } from "./traffic.ts";

type Checkpointed = Extract<Input, { type: "checkpointed" }>;

export interface Envelope<M> {
  readonly from: ReplicaId;
  readonly to: ReplicaId | "all";
  readonly message: M;
}

/** `M` is a message between replicas, and `R` is a client's request. */
export abstract class LockStepCluster<M, R> {
  /** The number of rounds so far. */
  round = 0;
  /** Selects the messages to drop in transit. They still count as sent. */
  lose: (message: M) => boolean = () => false;
  /** The replicas from this id on have crashed. Messages to them still count as sent. */
  crashedFrom: number = Infinity;
  /** These replicas have crashed too. */
  readonly crashed: Set<number> = new Set();
  /** What each replica has sent to the others. */
  readonly sent: Map<ReplicaId, Traffic> = new Map();
  /** While this is set, it collects the reports of durable checkpoints, and the engines do not get them. */
  heldCheckpoints: (readonly [ReplicaId, Checkpointed])[] | undefined;
  protected flying: Envelope<M>[] = [];
  protected requests: R[] = [];

  /** Lets the replicas process what arrives in a round. `inboxOf` returns the messages for one replica. */
  protected abstract deliver(inboxOf: (id: ReplicaId) => readonly Envelope<M>[], requests: readonly R[]): void;

  protected isDown(id: ReplicaId): boolean {
    return id >= this.crashedFrom || this.crashed.has(id);
  }

  protected countSent(from: ReplicaId, type: string, volume: Volume): void {
    const traffic = this.sent.get(from) ?? {};
    addTo(traffic, type, volume);
    this.sent.set(from, traffic);
  }

  /** Whether no message or request is in flight. */
  get isSettled(): boolean {
    return this.flying.length === 0 && this.requests.length === 0;
  }

  /** Runs one round. */
  step(): void {
    this.round++;
    const { requests } = this;
    const arriving = this.flying.filter(({ message }) => !this.lose(message));
    this.flying = [];
    this.requests = [];
    const inboxOf = (id: ReplicaId): readonly Envelope<M>[] =>
      this.isDown(id) ? [] : arriving.filter(({ from, to }) => from !== id && (to === "all" || to === id));
    this.deliver(inboxOf, requests);
  }

  /** Runs rounds until nothing is in flight. */
  settle(): void {
    while (!this.isSettled) this.step();
  }
}
