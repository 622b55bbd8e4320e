/**
 * The simulated network of directed links. Each link has delay, loss, duplication, reordering and a bandwidth with a
 * queue. It can be cut, or clogged so that messages wait. A delivered message is unaltered and its sender is authentic,
 * as on the production channels.
 */
import type { Random } from "../base/random.ts";
import type { Scheduler } from "../base/scheduler.ts";

/**
 * The distributions of the delay above the minimum. With `spiky`, it is usually a tenth of the mean and occasionally
 * ten times the mean.
 */
export const DELAY_SHAPES = ["exponential", "constant", "uniform", "spiky"] as const;
export type DelayShape = (typeof DELAY_SHAPES)[number];

export interface Conditions {
  /** The minimum delay, and the mean of the additional delay, in microseconds. */
  readonly delayMinUs: number;
  readonly delayMeanUs: number;
  readonly shape: DelayShape;
  /** The probabilities that a message is lost or duplicated. */
  readonly loss: number;
  readonly duplication: number;
  /** If false, a link delivers messages in the order in which they were sent. */
  readonly reordering: boolean;
}

/** A healthy local network. */
export const CALM: Conditions = {
  delayMinUs: 200,
  delayMeanUs: 300,
  shape: "exponential",
  loss: 0,
  duplication: 0,
  reordering: false,
};

/** The maximum delay of a message, not counting time in a queue. It is the Δ of partial synchrony on bad links. */
const DELAY_MAX_US = 2_000_000;
/** The maximum number of bytes queued at a narrow or clogged link. Further messages are lost. */
export const LINK_QUEUE_BYTES_MAX: number = 1 << 20;

/** The link faults that coverage counts. Each is counted when it affects a message. */
export const LINK_FAULTS = [
  "messages are lost",
  "messages come twice",
  "messages overtake each other",
  "links differ",
  "halves",
  "one replica alone",
  "one link",
  "one-way cut",
  "ring",
  "star",
  "bridge",
  "flapping links",
  "a narrow replica",
  "a clogged link",
] as const;
export type LinkFault = (typeof LINK_FAULTS)[number];

class Link {
  /** The name of the link's tape in a recording. */
  readonly name: string;
  isCut = false;
  /** The fault that cut the link, for coverage. */
  cutBy: LinkFault | undefined;
  /** The delay that the distance adds to every message. */
  distanceUs = 0;
  /** Multiplies the other delays. */
  slowness = 1;
  /** The bandwidth in bytes per second, or undefined if it is unlimited. */
  bandwidth: number | undefined;
  /** The time at which a narrow link will have transmitted everything in its queue. */
  freeAtUs = 0;
  /** The deliveries in transit on a narrow link, in order. `beforeUs` is the last arrival that precedes them. */
  readonly crossing: Set<() => void> = new Set();
  beforeUs = 0;
  clogged = false;
  lastArrivalUs = 0;
  /** The latest scheduled arrival of any message, in order or not. */
  latestUs = 0;
  /** The messages that wait for the clog to end, in order. */
  readonly waiting: { readonly bytes: number; readonly go: () => void }[] = [];
  waitingBytes = 0;

  constructor(name: string) {
    this.name = name;
  }
}

export class Network {
  conditions: Conditions = CALM;
  /** Conditions for individual links, which override the general ones. */
  private readonly own = new Map<number, Conditions>();
  private readonly scheduler: Scheduler;
  private readonly random: Random;
  private readonly links = new Map<number, Link>();
  private readonly effective: (fault: LinkFault) => void;

  /** @param effective called whenever a fault affects a message. */
  constructor(scheduler: Scheduler, random: Random, effective: (fault: LinkFault) => void = NOTHING) {
    this.scheduler = scheduler;
    this.random = random;
    this.effective = effective;
  }

  /** Cuts or restores the directed link `from` → `to`. Endpoints are small integers. */
  setCut(from: number, to: number, isCut: boolean, by?: LinkFault): void {
    const link = this.link(from, to);
    link.isCut = isCut;
    link.cutBy = by;
  }

  isCut(from: number, to: number): boolean {
    return this.links.get(key(from, to))?.isCut ?? false;
  }

  setDistance(from: number, to: number, delayUs: number): void {
    this.link(from, to).distanceUs = delayUs;
  }

  /** Multiplies the delays of a link by `factor`. The normal value is 1. */
  setSlowness(from: number, to: number, factor: number): void {
    this.link(from, to).slowness = factor;
  }

  /** Limits a link to this many bytes per second. Undefined removes the limit. */
  setBandwidth(from: number, to: number, bytesPerSecond: number | undefined): void {
    const link = this.link(from, to);
    if (bytesPerSecond === undefined) this.widen(link);
    else link.bandwidth = bytesPerSecond;
  }

  /**
   * Removes a link's bandwidth limit and delivers its queue promptly, in order. Otherwise a repaired link would stay
   * slow until its long queue had drained.
   */
  private widen(link: Link): void {
    const { scheduler } = this;
    link.bandwidth = undefined;
    if (link.crossing.size === 0) return;
    let at = Math.max(link.beforeUs, scheduler.now + CALM.delayMinUs);
    for (const arrive of link.crossing) scheduler.after(++at - scheduler.now, arrive);
    // These messages are no longer queued. If they stayed in the set, a second widening would lose track of later ones.
    link.crossing.clear();
    link.freeAtUs = scheduler.now;
    link.lastArrivalUs = at;
    link.latestUs = at;
  }

  /** Clogs or frees a link. A clogged link queues messages up to a limit, and sends them in order once it is free. */
  setClogged(from: number, to: number, clogged: boolean): void {
    const link = this.link(from, to);
    link.clogged = clogged;
    if (clogged) return;
    link.waitingBytes = 0;
    for (const { go } of link.waiting.splice(0)) go();
  }

  setConditions(from: number, to: number, conditions: Conditions | undefined): void {
    if (conditions === undefined) this.own.delete(key(from, to));
    else this.own.set(key(from, to), conditions);
  }

  /** Removes all cuts, clogs and slowdowns, and restores calm conditions. Messages in transit still arrive. */
  heal(): void {
    this.conditions = CALM;
    this.own.clear();
    for (const link of this.links.values()) {
      link.isCut = false;
      link.slowness = 1;
      link.distanceUs = 0;
      this.widen(link);
      link.clogged = false;
      link.waitingBytes = 0;
      for (const { go } of link.waiting.splice(0)) go();
    }
  }

  /** Sends one message. `arrive` runs zero, one or two times. The message is lost if the link is cut on arrival. */
  send(from: number, to: number, bytes: number, arrive: () => void): void {
    const conditions = this.conditionsOf(from, to);
    const link = this.link(from, to);
    if (link.isCut) return this.severed(link);
    if (this.happens(link, conditions.loss)) return this.effective("messages are lost");
    this.enter(link, bytes, conditions, arrive);
    if (!this.happens(link, conditions.duplication)) return;
    this.effective("messages come twice");
    this.enter(link, bytes, conditions, arrive);
  }

  /**
   * Sends a piece of a byte stream. Pieces arrive in order and once, and a loss only delays them. If the link is cut or
   * its queue is full, `broken` is called instead.
   */
  stream(from: number, to: number, bytes: number, arrive: () => void, broken: () => void): void {
    const conditions = this.conditionsOf(from, to);
    const link = this.link(from, to);
    // A lost segment is sent again, after a timeout that doubles.
    let retransmitted = 0;
    for (let timeoutUs = RETRANSMIT_US; timeoutUs < DELAY_MAX_US && this.happens(link, conditions.loss); timeoutUs *= 2)
      retransmitted += timeoutUs;
    if (retransmitted > 0) this.effective("messages are lost");
    this.enter(
      link,
      bytes,
      { ...conditions, delayMinUs: conditions.delayMinUs + retransmitted, reordering: false },
      arrive,
      broken,
    );
  }

  /** Sends from a machine to itself. No fault affects this, and the order is kept. */
  loopback(endpoint: number, arrive: () => void): void {
    const link = this.link(endpoint, endpoint);
    link.lastArrivalUs = Math.max(this.scheduler.now + LOOPBACK_US, link.lastArrivalUs + 1);
    this.scheduler.after(link.lastArrivalUs - this.scheduler.now, arrive);
  }

  private conditionsOf(from: number, to: number): Conditions {
    const own = this.own.get(key(from, to));
    if (own !== undefined) this.effective("links differ");
    return own ?? this.conditions;
  }

  private severed({ cutBy }: Link): void {
    if (cutBy !== undefined) this.effective(cutBy);
  }

  /** Draws whether an event happens. A probability of 0 consumes no draw. */
  private happens({ name }: Link, probability: number): boolean {
    return probability > 0 && this.random.within(name, () => this.random.chance(probability));
  }

  private enter(
    link: Link,
    bytes: number,
    conditions: Conditions,
    arrive: () => void,
    lost: () => void = NOTHING,
  ): void {
    const go = (): void => this.dispatch(link, bytes, conditions, arrive, lost);
    if (!link.clogged) return go();
    this.effective("a clogged link");
    if (link.waitingBytes + bytes > LINK_QUEUE_BYTES_MAX) return lost();
    link.waitingBytes += bytes;
    link.waiting.push({ bytes, go });
  }

  private dispatch(link: Link, bytes: number, conditions: Conditions, arrive: () => void, lost: () => void): void {
    const { scheduler } = this;
    let leaves = scheduler.now;
    if (link.bandwidth !== undefined) {
      if (link.crossing.size === 0) link.beforeUs = link.lastArrivalUs;
      const startsAt = Math.max(scheduler.now, link.freeAtUs);
      if (startsAt > scheduler.now) this.effective("a narrow replica");
      if (((startsAt - scheduler.now) * link.bandwidth) / 1_000_000 > LINK_QUEUE_BYTES_MAX) return lost();
      leaves = startsAt + (bytes * 1_000_000) / link.bandwidth;
      link.freeAtUs = leaves;
    }
    const delay = Math.min(
      DELAY_MAX_US,
      link.distanceUs +
        (conditions.delayMinUs + this.random.within(link.name, () => this.spread(conditions))) * link.slowness,
    );
    let at = leaves + delay;
    if (!conditions.reordering) {
      at = Math.max(at, link.lastArrivalUs + 1);
      link.lastArrivalUs = at;
    }
    if (at < link.latestUs) this.effective("messages overtake each other");
    link.latestUs = Math.max(at, link.latestUs);
    const deliver = (): void => {
      if (!link.isCut) return arrive();
      this.severed(link);
      lost();
    };
    scheduler.after(at - scheduler.now, link.bandwidth === undefined ? deliver : this.onceAcross(link, deliver));
  }

  /** Wraps a delivery so that it runs only once, because {@link widen} may run it ahead of its schedule. */
  private onceAcross(link: Link, deliver: () => void): () => void {
    let arrived = false;
    const cross = (): void => {
      if (arrived) return;
      arrived = true;
      link.crossing.delete(cross);
      deliver();
    };
    link.crossing.add(cross);
    return cross;
  }

  private spread({ shape, delayMeanUs }: Conditions): number {
    const { random } = this;
    switch (shape) {
      case "exponential":
        return random.exponential(delayMeanUs);
      case "constant":
        return delayMeanUs;
      case "uniform":
        return random.float() * 2 * delayMeanUs;
      case "spiky":
        return random.exponential(random.chance(0.09) ? 10 * delayMeanUs : delayMeanUs / 10);
    }
  }

  private link(from: number, to: number): Link {
    const id = key(from, to);
    let link = this.links.get(id);
    if (link === undefined) this.links.set(id, (link = new Link(`${from}>${to}`)));
    return link;
  }
}

const NOTHING = (): void => undefined;
const LOOPBACK_US = 20;
const RETRANSMIT_US = 200_000;
const ENDPOINTS_MAX = 4096;
const key = (from: number, to: number): number => from * ENDPOINTS_MAX + to;
