/** Runs one replica of a sketch, and checks everything that the sketch asks of its host. */
import type { Quorums, Sketch, SketchHost, SketchMessage } from "@narses/core";

/** One event may cause this many messages, timers, values and decisions at a replica. */
const ACTIONS_MAX = 10_000;
const TIMERS_MAX = 10_000;
const NAME = /^\P{Cc}{1,64}$/u;

/** A sketch has broken a rule of its host. */
export class SketchError extends RangeError {}

export interface Sent {
  /** The index of the sending node. */
  readonly from: number;
  readonly to: number | "all";
  readonly message: SketchMessage;
  /** Names the message by its view, its type and the number of such messages that the node has sent before. */
  readonly name: string;
}

export interface Timer {
  readonly name: string;
  readonly delays: number;
  readonly callback: () => void;
}

/** The world around a node. */
export interface Carrier extends Pick<SketchHost, "leaderOf" | "newValue" | "mayLie" | "decide"> {
  readonly send: (sent: Sent) => void;
  readonly setTimer: (timer: Timer) => void;
}

function demand(condition: boolean, problem: string): void {
  if (!condition) throw new SketchError(problem);
}

const demandSynchronous = (code: object): void =>
  demand(code.constructor.name === "Function", "its functions must be synchronous");

const isCount = (value: number): boolean => Number.isSafeInteger(value) && value >= 0;
const isName = (value: unknown): boolean => typeof value === "string" && NAME.test(value);
const frozenParts = new WeakSet<object>();

/** All receivers share one message, so a change by one of them would reach the others. */
function freeze(data: object): void {
  demand(
    Array.isArray(data) || Object.prototype.toString.call(data) === "[object Object]",
    "a message may hold plain objects and arrays, but no Set, Map, byte array or function",
  );
  for (const part of Object.values(Object.freeze(data)) as object[]) {
    if ((typeof part !== "object" && typeof part !== "function") || part === null || frozenParts.has(part)) continue;
    frozenParts.add(part);
    freeze(part);
  }
}

export class SketchNode {
  /** The indexes from n on belong to twins, which share their id with one of the first replicas. */
  readonly index: number;
  readonly id: number;
  readonly log: { readonly slot: number; readonly value: string }[] = [];
  readonly timers: Set<Timer> = new Set();
  /** The highest view in which the node has sent a message. */
  view = 1;
  shown: string | undefined;
  private readonly sizes: Quorums;
  private readonly carrier: Carrier;
  private readonly own: SketchMessage[] = [];
  private readonly decided = new Map<number, string>();
  private readonly uses = new Map<string, number>();
  private actions = 0;
  private handle: (from: number, message: SketchMessage) => unknown = () => undefined;

  constructor(index: number, sizes: Quorums, carrier: Carrier) {
    this.index = index;
    this.id = index % sizes.n;
    this.sizes = sizes;
    this.carrier = carrier;
  }

  start(sketch: Sketch): void {
    demandSynchronous(sketch);
    this.handle = sketch({
      id: this.id,
      sizes: { ...this.sizes },
      leaderOf: this.carrier.leaderOf,
      mayLie: this.carrier.mayLie,
      send: (to, message) => this.send(to, message),
      setTimer: (delays, callback) => this.setTimer(delays, callback),
      decide: (slot, value) => this.decide(slot, value),
      newValue: () => {
        this.countAction();
        return this.carrier.newValue();
      },
      show: (text) => {
        this.shown = text;
      },
    });
    demand(typeof this.handle === "function", "it must return its message handler");
    demandSynchronous(this.handle);
    this.finishEvent();
  }

  /** Returns whether a message travels to this node over the network. */
  isReceiverOf({ from, to }: Sent): boolean {
    return from % this.sizes.n !== this.id && (to === "all" || to === this.id);
  }

  receive(from: number, message: SketchMessage): void {
    this.handle(from % this.sizes.n, message);
    this.finishEvent();
  }

  /** Fires a timer. However a clock drifts, the timers that are older and no longer than this one fire before it. */
  fire(last: Timer): void {
    for (const timer of this.timers) {
      if (!this.timers.has(last)) return;
      if (timer.delays > last.delays) continue;
      this.timers.delete(timer);
      timer.callback();
      this.finishEvent();
    }
  }

  private finishEvent(): void {
    for (let message = this.own.shift(); message !== undefined; message = this.own.shift())
      this.handle(this.id, message);
    this.actions = 0;
  }

  private countAction(): void {
    if (++this.actions > ACTIONS_MAX)
      throw new SketchError(`it floods its host with over ${ACTIONS_MAX} messages, timers or values in one event`);
  }

  private numbered(kind: string): string {
    const uses = this.uses.get(kind) ?? 0;
    this.uses.set(kind, uses + 1);
    return `${kind} ${uses}`;
  }

  private send(to: number | "all", message: SketchMessage): void {
    this.countAction();
    demand(to === "all" || (isCount(to) && to < this.sizes.n), 'a receiver must be "all" or the id of a replica');
    demand(isName(message?.type), "a message needs a type of 1 to 64 printable characters");
    const { type, view, value = "", signatures = 0 } = message;
    demand(isCount(view) && isCount(signatures), "a message's view and signatures must be whole numbers");
    demand(typeof value === "string", "a message's value must be a string");
    freeze(message);
    this.view = Math.max(this.view, view);
    if (to === "all" || to === this.id) this.own.push(message);
    this.carrier.send({ from: this.index, to, message, name: this.numbered(`${view} ${type}`) });
  }

  private setTimer(delays: number, callback: () => void): void {
    this.countAction();
    demand(isCount(delays - 1) && typeof callback === "function", "setTimer takes 1 or more delays, and a function");
    demandSynchronous(callback);
    demand(this.timers.size < TIMERS_MAX, "it floods its host with timers");
    const timer: Timer = { name: this.numbered(String(this.view)), delays, callback };
    this.timers.add(timer);
    this.carrier.setTimer(timer);
  }

  private decide(slot: number, value: string): void {
    demand(isCount(slot) && isName(value), "decide takes a slot's number, and a value of 1 to 64 printable characters");
    if (this.decided.get(slot) === value) return;
    this.countAction();
    this.decided.set(slot, value);
    this.log.push({ slot, value });
    this.carrier.decide(slot, value);
  }
}
