/** Counts what a decision or a crashed leader costs in a sketch. */
import {
  addTo,
  batchOf,
  type Case,
  type Costs,
  type CountedCase,
  type Traffic,
  type Volume,
  volumeOf,
} from "../../complexity/index.ts";
import { batchBytes } from "../../complexity/theory/index.ts";
import { quorums, type Sketch } from "@narses/core";
import { type Sent, SketchError } from "@narses/scenarios";
import { type Observer, SketchCluster } from "./cluster.ts";
import { SKETCH_BYTES } from "./prices.ts";
import { SHIPPED } from "./shipped.ts";

/** A pipeline fills during the first decisions, so they are not counted. */
export const FIRST_DECISIONS = 2;
export const COUNTED_DECISIONS = 6;
/** The engines' delays include a client's request and its reply. */
const CLIENT_DELAYS = 2;
/** Each type of message gets columns in the CSV file. */
const TYPES_MAX = 64;

/** A sketch has stalled after this many rounds without a decision. Each crashed replica adds some. */
export const patienceOf = (crashed: number): number => 100 + 20 * crashed;

export interface SketchCase extends Omit<Case, "protocol"> {
  readonly protocol: string;
}

/** A figure that a sketch does not have is NaN. */
export interface CountedSketch extends Omit<CountedCase, "protocol">, SketchCase {
  readonly decides: boolean;
  /** It is false if no leader crashed in a view change, or if no crashed replica had its turn during a batch's count. */
  readonly tookPlace: boolean;
}

class Tally {
  readonly byType = Object.create(null) as Traffic;
  made = 0;
  received = 0;
  decisions = 0;
  delays = 0;
}

class Meter implements Observer {
  tally = new Tally();
  private readonly one: SketchCase;
  private readonly cluster: SketchCluster;
  private readonly signed = new WeakSet<object>();
  private readonly types = new Set<string>();
  /** The messages of the current round, which count only if the measurement goes on after it. */
  private unsettled: Sent[] = [];
  private quietRounds = 0;
  /** The view in which the count of decisions began. */
  private firstView = 1;
  private crash: { readonly proposal: number; round: number; isNoticed: boolean; isOver: boolean } | undefined;

  constructor(sketch: Sketch, one: SketchCase) {
    this.one = one;
    this.cluster = new SketchCluster(one.n, this);
    for (let id = one.n - one.crashed; id < one.n; id++) this.cluster.crashed.add(id);
    this.cluster.start(sketch);
  }

  get tookPlace(): boolean {
    const { scenario, crashed, n } = this.one;
    if (scenario === "view-change") return this.crash !== undefined;
    const { cluster, firstView } = this;
    const views = Array.from({ length: Math.min(n, cluster.view - firstView + 1) }, (_, i) => firstView + i);
    return crashed === 0 || views.some((view) => cluster.crashed.has(cluster.leaderOf(view)));
  }

  /** Counts a stretch of decisions, and returns false if the sketch stalls. */
  *decisions(): Generator<void, boolean> {
    if (!(yield* this.runUntil(() => this.tally.decisions >= FIRST_DECISIONS))) return false;
    const { n, crashed } = this.one;
    this.firstView = this.cluster.view;
    const lastView = this.firstView + n;
    this.tally = new Tally();
    // Where the leaders take turns, each crashed replica must get its turn.
    return yield* this.runUntil(() =>
      crashed === 0
        ? this.tally.decisions >= COUNTED_DECISIONS
        : this.tally.decisions >= n || (this.quietRounds === 0 && this.cluster.view >= lastView),
    );
  }

  /** Counts from the first timeout after the leader's crash, until a value of a later leader is decided. */
  *viewChange(): Generator<void, boolean> {
    const isOver = yield* this.runUntil(() => this.crash?.isOver === true);
    this.tally.decisions = 1;
    this.tally.delays = this.cluster.round - (this.crash?.round ?? 0);
    return isOver;
  }

  onProposal(id: number, proposal: number): void {
    if (this.one.scenario !== "view-change" || proposal !== Math.max(1, this.one.slots)) return;
    this.cluster.crashed.add(id);
    this.crash = { proposal, round: this.cluster.round, isNoticed: false, isOver: false };
    this.tally = new Tally();
  }

  onSent(sent: Sent, isFromTimer: boolean): void {
    if (this.types.add(sent.message.type).size > TYPES_MAX)
      throw new SketchError(`it has more than ${TYPES_MAX} types of messages`);
    this.unsettled.push(sent);
    if (!isFromTimer || this.crash?.isNoticed !== false || this.crash.isOver) return;
    this.crash.isNoticed = true;
    this.crash.round = this.cluster.round;
    this.tally = new Tally();
  }

  onDecided(proposal: number, delays: number): void {
    this.quietRounds = 0;
    this.tally.decisions++;
    this.tally.delays += delays + CLIENT_DELAYS;
    if (this.crash !== undefined && proposal > this.crash.proposal) this.crash.isOver = true;
  }

  private *runUntil(isDone: () => boolean): Generator<void, boolean> {
    while (!isDone()) {
      if (++this.quietRounds > patienceOf(this.one.crashed)) return false;
      for (const sent of this.unsettled) this.count(sent);
      this.unsettled = [];
      yield* this.cluster.step();
    }
    return true;
  }

  private count({ from, to, message }: Sent): void {
    const { type, signatures = 0, hasBatch = false } = message;
    const messages = to === "all" ? this.one.n - 1 : Number(to !== from);
    const batch = hasBatch ? batchBytes(batchOf(this.one)) : 0;
    const bytes = messages * (SKETCH_BYTES.message + signatures * SKETCH_BYTES.signature + batch);
    addTo(this.tally.byType, type.toLowerCase(), { messages, bytes });
    this.tally.received += messages * (1 + signatures);
    if (!this.signed.has(message)) this.tally.made++;
    this.signed.add(message);
  }
}

function closedFormOf(one: SketchCase): Partial<Costs> {
  const form = SHIPPED.get(one.protocol)?.costs(quorums(one.n));
  if (form === undefined || one.scenario !== "batch" || one.crashed > 0) return {};
  const certificates = (form.signaturesChecked - form.messages) * SKETCH_BYTES.signature;
  const batches = (one.n - 1) * batchBytes(batchOf(one));
  return { ...form, bytes: form.messages * SKETCH_BYTES.message + certificates + batches };
}

export function* countSketch(sketch: Sketch, one: SketchCase): Generator<void, CountedSketch> {
  const meter = new Meter(sketch, one);
  const decides = yield* one.scenario === "batch" ? meter.decisions() : meter.viewChange();
  const { byType, made, received, delays, decisions } = meter.tally;
  const mean = (sum: number): number => (decides ? sum / decisions : NaN);
  const meanOf = ({ messages, bytes }: Volume): Volume => ({ messages: mean(messages), bytes: mean(bytes) });
  const unknown: Volume = { messages: NaN, bytes: NaN };
  return {
    ...one,
    decides,
    tookPlace: meter.tookPlace,
    f: quorums(one.n).f,
    counted: {
      ...meanOf(volumeOf(byType)),
      signaturesMade: mean(made),
      signaturesChecked: mean(received),
      diskWaits: NaN,
      delays: mean(delays),
    },
    closedForm: closedFormOf(one),
    byType: Object.fromEntries(Object.entries(byType).map(([type, volume]) => [type, meanOf(volume)])),
    busiestBytes: NaN,
    requests: unknown,
    replies: unknown,
  };
}
