/** Replays a run of a sketch step by step. The search shortens its forks here, and the playground shows them. */
import {
  replicaId,
  seqNum,
  view as toView,
  type EngineStatus,
  type Quorums,
  type Sketch,
  type SketchMessage,
} from "@narses/core";
import type { Flight, Stage, StageEvent } from "../stage.ts";
import type { Sent } from "./node.ts";
import { type Cast, Twins } from "./twins.ts";

/** A sketch has no clock, so a tick only has to look long enough for every timer. */
const TICK_MS = 1_000;

/** Node `to` gets the message that `from` has sent under this name. Without `from`, its timer of this name fires. */
export interface SketchStep {
  readonly to: number;
  readonly name: string;
  readonly from?: number | undefined;
  /** This Byzantine replica sends a copy of the message as its own. */
  readonly copier?: number | undefined;
}

export interface Trace extends Cast {
  readonly steps: readonly SketchStep[];
}

export class SketchStage implements Stage<SketchMessage> {
  readonly sizes: Quorums;
  readonly twins: Twins;
  /** Every message that has been sent, with the nodes that have sent or received it. The first of them is its author. */
  readonly holders: Map<SketchMessage, Set<number>> = new Map();
  nowMs = 0;
  arrives: (flight: Flight<SketchMessage>) => boolean = () => true;
  watch: (event: StageEvent<SketchMessage>) => void = () => undefined;
  private readonly flights = new Map<string, Flight<SketchMessage>>();
  private readonly inFlight = new Set<Flight<SketchMessage>>();
  private readonly down = new Set<number>();

  constructor(sketch: Sketch, cast: Cast) {
    this.twins = new Twins(cast, { onSent: (sent) => this.post(sent) });
    this.sizes = this.twins.sizes;
    this.twins.start(sketch);
  }

  /** Returns the message that a step delivers or copies, once it has been sent. */
  flightOf({ from, to, name }: SketchStep): Flight<SketchMessage> | undefined {
    return this.flights.get(`${from} ${to} ${name}`);
  }

  /** Takes a step and returns true, unless its message or timer does not exist. */
  play(step: SketchStep): boolean {
    const { from, to, name, copier } = step;
    if (from === undefined) return this.fireTimer(to, name);
    const flight = this.flightOf(step);
    // A copy for the liar itself comes from its twin, so that the page can draw its path.
    const sender = copier === to ? to + this.sizes.n : copier;
    if (flight !== undefined) this.arrive(sender === undefined ? flight : { ...flight, from: sender });
    return flight !== undefined;
  }

  /** Fires the named timer of a node, or else its newest one. Returns whether that timer exists. */
  fireTimer(id: number, name?: string): boolean {
    const node = this.twins.nodes[id];
    const timer = [...(node?.timers ?? [])].findLast((each) => name === undefined || each.name === name);
    if (timer === undefined) return false;
    this.watch({ type: "timeout", id });
    node?.fire(timer);
    return true;
  }

  pending(): readonly Flight<SketchMessage>[] {
    return [...this.inFlight];
  }

  isLost(flight: Flight<SketchMessage>): boolean {
    return this.down.has(flight.to) || !this.arrives(flight);
  }

  arrive(flight: Flight<SketchMessage>): void {
    this.watch({ type: "message", flight });
    this.drop(flight);
    if (this.isLost(flight)) return;
    this.holders.get(flight.message)?.add(flight.to);
    this.twins.nodes[flight.to]?.receive(flight.from, flight.message);
  }

  drop(flight: Flight<SketchMessage>): void {
    this.inFlight.delete(flight);
  }

  tick(): void {
    this.watch({ type: "tick" });
    this.nowMs += TICK_MS;
    for (const node of this.twins.nodes.filter(({ index }) => !this.down.has(index)))
      for (const timer of Array.from(node.timers)) node.fire(timer);
  }

  /** A sketch has no disk, so a replica keeps its memory while it is down. */
  crash(id: number): void {
    this.watch({ type: "crash", id });
    this.down.add(id);
    for (const flight of this.inFlight) if (flight.from === id) this.drop(flight);
  }

  start(id: number): void {
    this.watch({ type: "restart", id });
    this.down.delete(id);
  }

  status(id: number): EngineStatus | undefined {
    const node = this.twins.nodes[id];
    if (node === undefined || this.down.has(id)) return undefined;
    const leader = this.twins.leaderOf(node.view);
    return {
      view: toView(node.view),
      active: true,
      primary: replicaId(leader === node.id ? id : leader),
      stableSeq: seqNum(0),
      executedSeq: seqNum(node.log.length),
      highWatermark: seqNum(0),
      pendingBundles: 0,
      openSlots: 0,
      waitingFor: node.shown === undefined ? [] : [node.shown],
    };
  }

  private post(sent: Sent): void {
    const { from, message, name } = sent;
    if (!this.holders.has(message)) this.holders.set(message, new Set([from]));
    for (const { index: to } of this.twins.nodes.filter((node) => node.isReceiverOf(sent))) {
      const flight = { from, to, message };
      this.flights.set(`${from} ${to} ${name}`, flight);
      this.inFlight.add(flight);
    }
  }
}
