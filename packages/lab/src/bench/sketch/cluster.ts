/** Runs a sketch on a lock-step network like that of the engines, where every message takes one delay. */
import { quorums, type Quorums, type Sketch } from "@narses/core";
import { type Sent, SketchError, SketchNode, type Timer } from "@narses/scenarios";

/** Every replica may send this many messages for each other replica in one round. */
const SENT_PER_PAIR_MAX = 8;
/** It may send this many besides, which covers a vote for each slot of a view change. */
const SENT_PER_REPLICA_MAX = 2_000;

export interface Observer {
  onSent(sent: Sent, isFromTimer: boolean): void;
  /** A replica asks for the value with this number. The first one is 1. */
  onProposal(id: number, number: number): void;
  /** f + 1 replicas have decided that value, so a client would accept it. */
  onDecided(number: number, delays: number): void;
}

export class SketchCluster {
  readonly crashed: Set<number> = new Set();
  round = 0;
  private readonly sizes: Quorums;
  private readonly observer: Observer;
  private readonly nodes: readonly SketchNode[];
  private readonly undecided = new Map<string, { readonly number: number; readonly round: number }>();
  private readonly slots = new Map<number, { readonly value: string; deciders: number }>();
  private readonly timers = new Map<number, (readonly [SketchNode, Timer])[]>();
  private flying: Sent[] = [];
  private proposals = 0;
  private isFiring = false;

  constructor(n: number, observer: Observer) {
    this.sizes = quorums(n);
    this.observer = observer;
    this.nodes = Array.from({ length: n }, (_, id) => this.createNode(id));
  }

  get view(): number {
    return Math.max(...this.nodes.map(({ view }) => view));
  }

  leaderOf(view: number): number {
    return (view + this.sizes.n - 1) % this.sizes.n;
  }

  start(sketch: Sketch): void {
    for (const node of this.nodes) if (!this.crashed.has(node.id)) node.start(sketch);
  }

  /** Runs the next round in which anything happens. Its messages arrive before its timers fire. */
  *step(): Generator<void> {
    const arriving = this.flying;
    this.flying = [];
    this.round = arriving.length > 0 ? this.round + 1 : Math.min(...this.timers.keys());
    for (const sent of arriving) {
      for (const node of this.nodes)
        if (node.isReceiverOf(sent) && !this.crashed.has(node.id)) node.receive(sent.from, sent.message);
      yield;
    }
    this.isFiring = true;
    for (const [node, timer] of this.timers.get(this.round) ?? []) {
      if (!this.crashed.has(node.id)) node.fire(timer);
      yield;
    }
    this.isFiring = false;
    this.timers.delete(this.round);
  }

  private createNode(id: number): SketchNode {
    const node: SketchNode = new SketchNode(id, this.sizes, {
      leaderOf: (view) => this.leaderOf(view),
      mayLie: (truth) => truth,
      send: (sent) => this.post(sent),
      decide: (slot, value) => this.noteDecision(slot, value),
      setTimer: (timer) => {
        const due = this.timers.get(this.round + timer.delays) ?? [];
        due.push([node, timer]);
        this.timers.set(this.round + timer.delays, due);
      },
      newValue: () => {
        const number = ++this.proposals;
        this.undecided.set(`A${number}`, { number, round: this.round });
        this.observer.onProposal(id, number);
        return `A${number}`;
      },
    });
    return node;
  }

  private post(sent: Sent): void {
    if (this.crashed.has(sent.from)) return;
    const most = this.sizes.n * (SENT_PER_REPLICA_MAX + this.sizes.n * SENT_PER_PAIR_MAX);
    if (this.flying.push(sent) > most)
      throw new SketchError(`it floods the network with over ${most} messages at once`);
    this.observer.onSent(sent, this.isFiring);
  }

  private noteDecision(slot: number, value: string): void {
    const decision = this.slots.get(slot) ?? { value, deciders: 0 };
    this.slots.set(slot, decision);
    if (decision.value !== value)
      throw new SketchError(`it decides both ${decision.value} and ${value} in slot ${slot}, although nobody lies`);
    const proposal = this.undecided.get(value);
    if (++decision.deciders !== this.sizes.weak || proposal === undefined) return;
    this.undecided.delete(value);
    this.observer.onDecided(proposal.number, this.round - proposal.round);
  }
}
