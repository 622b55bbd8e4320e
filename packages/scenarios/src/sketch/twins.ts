/**
 * Runs a sketch with f Byzantine replicas, and notices a fork. As in Twins (Bano et al.), each of those runs twice
 * under one id, so it equivocates and forgets without any code for that.
 */
import { quorums, type Quorums, type Sketch } from "@narses/core";
import { type Sent, SketchNode, type Timer } from "./node.ts";

/** Everything about a run except the order of its events. */
export interface Cast {
  /** There are letters for the values of at most seven replicas. */
  readonly n: number;
  /** The leaders of the first views. Afterwards the replicas take turns. */
  readonly leaders: readonly number[];
  /** The answers to `mayLie`. Zero means the truth, and k means the k-th lie from the end. */
  readonly lies: readonly number[];
}

interface Listener {
  onSent(sent: Sent): void;
  onTimer?(replica: SketchNode, timer: Timer): void;
  /** An honest replica is the first to decide a slot. */
  onDecided?(replica: SketchNode): void;
}

export class Twins {
  readonly sizes: Quorums;
  readonly nodes: readonly SketchNode[];
  /** The first decision of an honest replica in each slot. */
  readonly decided: Map<number, { readonly id: number; readonly value: string }> = new Map();
  /** Describes the first fork. */
  fork: string | undefined;
  private readonly cast: Cast;

  constructor(cast: Cast, listener: Listener) {
    this.cast = cast;
    this.sizes = quorums(cast.n);
    this.nodes = Array.from({ length: cast.n + this.sizes.f }, (_, index) => this.createNode(index, listener));
  }

  start(sketch: Sketch): void {
    for (const replica of this.nodes) replica.start(sketch);
  }

  isHonest(index: number): boolean {
    return index % this.sizes.n >= this.sizes.f;
  }

  leaderOf(view: number): number {
    return this.cast.leaders[view - 1] ?? (view + this.sizes.n - 1) % this.sizes.n;
  }

  private createNode(index: number, listener: Listener): SketchNode {
    const { n, f } = this.sizes;
    const isHonest = this.isHonest(index);
    const letter = isHonest ? "ABCDE".charAt(index - f) : (index < n ? "XV" : "YW").charAt(index % n);
    let values = 0;
    let answers = index * Math.floor(this.cast.lies.length / (n + f));
    const replica: SketchNode = new SketchNode(index, this.sizes, {
      leaderOf: (view) => this.leaderOf(view),
      newValue: () => `${letter}${++values}`,
      send: (sent) => listener.onSent(sent),
      setTimer: (timer) => listener.onTimer?.(replica, timer),
      mayLie: <T>(truth: T, lies: Iterable<T>): T => {
        const answer = isHonest ? 0 : (this.cast.lies[answers++ % this.cast.lies.length] ?? 0);
        const choices = answer === 0 ? [] : [...lies];
        return choices.length === 0 ? truth : (choices.at(-answer % choices.length) as T);
      },
      decide: (slot, value) => {
        if (!isHonest) return;
        const first = this.decided.get(slot);
        if (first === undefined) {
          this.decided.set(slot, { id: index, value });
          listener.onDecided?.(replica);
        } else if (first.value !== value) {
          this.fork ??= `r${first.id} decides ${first.value} in slot ${slot}, and then r${index} decides ${value} there`;
        }
      },
    });
    return replica;
  }
}
